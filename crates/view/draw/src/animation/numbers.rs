//! A shape as a list of numbers, which can be blended, and a structure, which cannot.

use crate::{Outline, Point, Rect, Segment, Shape, id_of, words};
use std::mem::discriminant;

/// What a number of a shape measures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Dimension {
    X,
    Y,
    Width,
    Height,
    /// Something that does not stretch with a strip, such as a radius or an opacity.
    Other,
}

/// Calls `visit` with each number of `shape` that an animation can blend, always in the same order. The first two are
/// the x and the y of a point on it. A group has no numbers of its own.
pub(super) fn for_each_number(shape: &mut Shape, visit: &mut dyn FnMut(Dimension, &mut f64)) {
    type Visit<'v> = &'v mut dyn FnMut(Dimension, &mut f64);
    fn point(point: &mut Point, visit: Visit) {
        visit(Dimension::X, &mut point.x);
        visit(Dimension::Y, &mut point.y);
    }
    fn rect(rect: &mut Rect, corner: &mut f64, visit: Visit) {
        visit(Dimension::X, &mut rect.x);
        visit(Dimension::Y, &mut rect.y);
        visit(Dimension::Width, &mut rect.w);
        visit(Dimension::Height, &mut rect.h);
        visit(Dimension::Other, corner);
    }
    /// Visits the numbers of one segment of a path. `corner` is the corner radius of a box.
    fn segment(segment: &mut Segment, visit: Visit) {
        match segment {
            Segment::Move(to) | Segment::Line(to) => point(to, visit),
            Segment::Quadratic(points) => points.iter_mut().for_each(|one| point(one, visit)),
            Segment::Cubic(points) => points.iter_mut().for_each(|one| point(one, visit)),
            Segment::Arc(arc) => {
                point(&mut arc.centre, visit);
                for number in [&mut arc.radius_x, &mut arc.radius_y, &mut arc.start, &mut arc.sweep] {
                    visit(Dimension::Other, number);
                }
            }
            Segment::Box(bounds, corner) => rect(bounds, corner, visit),
            Segment::Close => {}
        }
    }

    match shape {
        Shape::Painted(outline, paint) => {
            match outline {
                Outline::Rect(bounds, corner) => rect(bounds, corner, visit),
                Outline::Circle(centre, radius) => {
                    point(centre, visit);
                    visit(Dimension::Other, radius);
                }
                Outline::Path(path) => path.0.iter_mut().for_each(|one| segment(one, visit)),
            }
            visit(Dimension::Other, &mut paint.opacity);
            if let Some((_, width)) = &mut paint.stroke {
                visit(Dimension::Other, width);
            }
        }
        Shape::Text(label) => {
            point(&mut label.at, visit);
            visit(Dimension::Other, &mut label.size);
        }
        Shape::Group(_) => {}
    }
}

/// Returns a hash of all that cannot be blended in a shape. Two shapes with the same hash have corresponding numbers,
/// so one can morph into the other. Of a text only the letters count, so that a label stays one shape while a number in
/// it changes.
pub(super) fn structure(shape: &Shape) -> u64 {
    match shape {
        Shape::Painted(outline, paint) => {
            let segments = match outline {
                Outline::Path(path) => Vec::from_iter(path.0.iter().map(discriminant)),
                _ => Vec::new(),
            };
            let style = [
                paint.fill.is_some(),
                paint.stroke.is_some(),
                paint.is_dashed,
                paint.is_flat,
            ];
            id_of((discriminant(outline), segments, style))
        }
        Shape::Text(label) => id_of((words(&label.text), label.align as u8)),
        Shape::Group(group) => group.id,
    }
}

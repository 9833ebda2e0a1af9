//! The geometry of shapes, as straight lines.

use partitura_draw::{Outline, Point, Rect, Segment, Shape, around, between};
use std::f64::consts::TAU;

/// The straight lines that stand for one curve.
const PIECES: u8 = 12;

/// Returns the lines that a shape strokes.
pub(super) fn strokes(shape: &Shape) -> impl Iterator<Item = (Point, Point)> {
    let parts = match shape {
        Shape::Painted(outline, paint) if paint.stroke.is_some() && paint.opacity > 0.0 => polylines(outline),
        _ => Vec::new(),
    };
    let lines = |part: Vec<Point>| Vec::from_iter(part.array_windows().map(|[from, to]| (*from, *to)));
    parts.into_iter().flat_map(lines)
}

/// Whether a point lies within an outline.
pub(super) fn covers(outline: &Outline, point: Point) -> bool {
    let spot = around(point, 0.0, 0.0);
    match outline {
        Outline::Rect(rect, _) => rect.contains(&spot),
        Outline::Circle(centre, radius) => centre.distance(point) <= *radius,
        Outline::Path(path) => {
            path.bounds().is_some_and(|bounds| bounds.contains(&spot))
                && polylines(outline).iter().any(|polygon| encloses(polygon, point))
        }
    }
}

/// Whether a ray from `point` to the right crosses an odd number of the polygon's edges.
fn encloses(polygon: &[Point], point: Point) -> bool {
    let edges = polygon.iter().zip(polygon.iter().cycle().skip(1));
    let crossed = edges.filter(|(a, b)| {
        (a.y > point.y) != (b.y > point.y) && point.x < a.x + (point.y - a.y) / (b.y - a.y) * (b.x - a.x)
    });
    crossed.count() % 2 == 1
}

fn polylines(outline: &Outline) -> Vec<Vec<Point>> {
    let segments = match outline {
        Outline::Rect(rect, _) => return vec![corners(*rect)],
        Outline::Circle(centre, radius) => return vec![curve(|share| on_ellipse(*centre, [*radius; 2], share * TAU))],
        Outline::Path(path) => path.segments(),
    };
    let mut parts = Vec::new();
    let mut part: Vec<Point> = Vec::new();
    for segment in segments {
        let from = part.last().copied();
        let bezier =
            |controls: &[Point]| curve(|share| on_bezier(from.iter().chain(controls).copied().collect(), share));
        match segment {
            Segment::Move(to) => parts.push(std::mem::replace(&mut part, vec![*to])),
            Segment::Line(to) => part.push(*to),
            Segment::Quadratic(controls) => part.extend(bezier(controls)),
            Segment::Cubic(controls) => part.extend(bezier(controls)),
            Segment::Arc(arc) => {
                let radii = [arc.radius_x, arc.radius_y];
                part.extend(curve(|share| {
                    on_ellipse(arc.centre, radii, arc.start + share * arc.sweep)
                }));
            }
            Segment::Box(rect, _) => parts.push(corners(*rect)),
            Segment::Close => part.extend(part.first().copied()),
        }
    }
    parts.push(part);
    parts
}

fn corners(rect: Rect) -> Vec<Point> {
    let (left, top, right, bottom) = (rect.x, rect.y, rect.right(), rect.bottom());
    let corners = [(left, top), (right, top), (right, bottom), (left, bottom), (left, top)];
    corners.map(|(x, y)| Point::new(x, y)).to_vec()
}

fn curve(at: impl Fn(f64) -> Point) -> Vec<Point> {
    (0..=PIECES)
        .map(|piece| at(f64::from(piece) / f64::from(PIECES)))
        .collect()
}

fn on_ellipse(centre: Point, [radius_x, radius_y]: [f64; 2], angle: f64) -> Point {
    Point::new(centre.x + radius_x * angle.cos(), centre.y + radius_y * angle.sin())
}

/// De Casteljau's algorithm.
fn on_bezier(mut points: Vec<Point>, share: f64) -> Point {
    while points.len() > 1 {
        points = points.array_windows().map(|[a, b]| between(*a, *b, share)).collect();
    }
    points[0]
}

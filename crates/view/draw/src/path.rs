//! Paths. They hold numbers, so that two of the same structure can be blended.

use crate::length::write_length;
use crate::{Point, Rect, around, between};
use std::f64::consts::{PI, TAU};

/// One step of a path. All coordinates are absolute.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Segment {
    /// Begins a new part of the path.
    Move(Point),
    /// A straight line.
    Line(Point),
    /// A quadratic Bézier curve: its control point and its end.
    Quadratic([Point; 2]),
    /// A cubic Bézier curve: its two control points and its end.
    Cubic([Point; 3]),
    /// An arc of an ellipse, which begins where the path is.
    Arc(EllipseArc),
    /// A whole rectangle, with its corner radius.
    Box(Rect, f64),
    /// A line back to where this part of the path began.
    Close,
}

/// An arc of an axis-aligned ellipse. Angles are in radians, clockwise from the right.
#[derive(Debug, Clone, Copy, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct EllipseArc {
    pub centre: Point,
    pub radius_x: f64,
    pub radius_y: f64,
    pub start: f64,
    /// The angle that the arc covers. It is negative for an anticlockwise arc.
    pub sweep: f64,
}

impl EllipseArc {
    fn at(&self, share: f64) -> Point {
        let (sin, cos) = (self.start + share * self.sweep).sin_cos();
        Point::new(self.centre.x + self.radius_x * cos, self.centre.y + self.radius_y * sin)
    }
}

/// The direction of an arc.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Sweep {
    Clockwise,
    Anticlockwise,
}

/// A path: lines, curves and rectangles that share one paint.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct PathData(pub(crate) Vec<Segment>);

impl PathData {
    /// Whether nothing was added.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The segments, in drawing order.
    pub fn segments(&self) -> &[Segment] {
        &self.0
    }

    /// Returns a box around the path, with its control points and whole ellipses; `None` if it is empty.
    pub fn bounds(&self) -> Option<Rect> {
        let union = |all: Rect, one: Rect| all.union(&one);
        let of_points = |points: &[Point]| points.iter().map(|point| around(*point, 0.0, 0.0)).reduce(union);
        let of_segment = |segment: &Segment| match segment {
            Segment::Move(to) | Segment::Line(to) => of_points(&[*to]),
            Segment::Quadratic(points) => of_points(points),
            Segment::Cubic(points) => of_points(points),
            Segment::Arc(arc) => Some(around(arc.centre, 2.0 * arc.radius_x, 2.0 * arc.radius_y)),
            Segment::Box(rect, _) => Some(*rect),
            Segment::Close => None,
        };
        self.segments().iter().filter_map(of_segment).reduce(union)
    }

    /// The point at which the path begins.
    pub fn start(&self) -> Option<Point> {
        self.0.first().and_then(Segment::end)
    }

    /// The point at which the path ends.
    pub fn end(&self) -> Option<Point> {
        self.0.iter().rev().find_map(Segment::end)
    }

    fn add(&mut self, segment: Segment) -> &mut Self {
        self.0.push(segment);
        self
    }

    /// Begins a new part of the path.
    pub fn move_to(&mut self, x: f64, y: f64) -> &mut Self {
        self.add(Segment::Move(Point::new(x, y)))
    }

    /// Adds a straight line.
    pub fn line_to(&mut self, x: f64, y: f64) -> &mut Self {
        self.add(Segment::Line(Point::new(x, y)))
    }

    /// Adds a quadratic Bézier curve: its control point, and then its end.
    pub fn quadratic_to(&mut self, [control_x, control_y, x, y]: [f64; 4]) -> &mut Self {
        self.add(Segment::Quadratic([Point::new(control_x, control_y), Point::new(x, y)]))
    }

    /// Adds a cubic Bézier curve: its two control points, and then its end.
    pub fn cubic_to(&mut self, [x1, y1, x2, y2, x, y]: [f64; 6]) -> &mut Self {
        self.add(Segment::Cubic([
            Point::new(x1, y1),
            Point::new(x2, y2),
            Point::new(x, y),
        ]))
    }

    /// Adds the shorter arc of an ellipse that leads to `to`. As in SVG, radii that are too small to get there grow.
    pub fn arc_to(&mut self, (radius_x, radius_y): (f64, f64), sweep: Sweep, to: Point) -> &mut Self {
        let from = self.end().unwrap_or(to);
        // In units of the radii, the ellipse is a circle.
        let (dx, dy) = ((to.x - from.x) / radius_x, (to.y - from.y) / radius_y);
        let half_chord = (dx * dx + dy * dy).sqrt() / 2.0;
        // There is no arc if the two ends coincide, or a radius is zero.
        if !half_chord.is_normal() {
            return self.line_to(to.x, to.y);
        }

        // On the unit circle, half a chord is the sine of half its angle. A chord beyond the diameter scales the radii.
        let sign = if sweep == Sweep::Clockwise { 1.0 } else { -1.0 };
        let half_angle = half_chord.min(1.0).asin();
        let scale = half_chord.max(1.0);
        // Seen from the centre, the middle of the arc is a quarter turn before the direction of the chord. The arc
        // starts half its angle earlier.
        let mut arc = EllipseArc {
            centre: Point::default(),
            radius_x: scale * radius_x,
            radius_y: scale * radius_y,
            start: dy.atan2(dx) - sign * (PI / 2.0 + half_angle),
            sweep: 2.0 * sign * half_angle,
        };
        // Move the ellipse so that the arc begins where the path is.
        let start = arc.at(0.0);
        arc.centre = Point::new(from.x - start.x, from.y - start.y);
        self.add(Segment::Arc(arc))
    }

    /// Adds a line back to where this part of the path began.
    pub fn close(&mut self) -> &mut Self {
        self.add(Segment::Close)
    }

    /// Returns the path in SVG's syntax, to a tenth of a unit.
    pub fn to_svg(&self) -> String {
        let mut text = String::new();
        let mut write = |command: char, numbers: &[f64]| {
            text.push(command);
            for (index, number) in numbers.iter().enumerate() {
                if index > 0 {
                    text.push(' ');
                }
                write_length(&mut text, *number);
            }
        };
        for segment in &self.0 {
            match *segment {
                Segment::Move(to) => write('M', &[to.x, to.y]),
                Segment::Line(to) => write('L', &[to.x, to.y]),
                Segment::Quadratic([control, to]) => write('Q', &[control.x, control.y, to.x, to.y]),
                Segment::Cubic([first, second, to]) => write('C', &[first.x, first.y, second.x, second.y, to.x, to.y]),
                // Two halves, because an SVG arc cannot end where it begins, as a full circle does.
                Segment::Arc(arc) => {
                    for to in [arc.at(0.5), arc.at(1.0)] {
                        let is_clockwise = f64::from(arc.sweep > 0.0);
                        // The zeros are the rotation and the large-arc flag.
                        write('A', &[arc.radius_x, arc.radius_y, 0.0, 0.0, is_clockwise, to.x, to.y]);
                    }
                }
                Segment::Box(rect, r) => {
                    let (w, h) = (rect.w - 2.0 * r, rect.h - 2.0 * r);
                    write('M', &[rect.x + r, rect.y]);
                    // Clockwise from the top: the command and length of a side, and the relative curve of its corner.
                    let sides = [
                        ('h', w, [r, 0.0, r, r]),
                        ('v', h, [0.0, r, -r, r]),
                        ('h', -w, [-r, 0.0, -r, -r]),
                        ('v', -h, [0.0, -r, r, -r]),
                    ];
                    for (side, length, corner) in sides {
                        write(side, &[length]);
                        if r > 0.0 {
                            write('q', &corner);
                        }
                    }
                    write('z', &[]);
                }
                Segment::Close => write('z', &[]),
            }
        }
        text
    }

    /// Creates a polyline through `points`.
    pub fn lines(points: &[(f64, f64)]) -> Self {
        let mut path = Self::default();
        path.add_lines(points);
        path
    }

    /// Adds straight lines through the points.
    pub fn add_lines(&mut self, points: &[(f64, f64)]) {
        for (index, (x, y)) in points.iter().enumerate() {
            let point = Point::new(*x, *y);
            self.add(if index == 0 {
                Segment::Move(point)
            } else {
                Segment::Line(point)
            });
        }
    }

    /// Creates a polyline through `points`, which are relative to `centre` and in units of `size`.
    pub fn scaled_lines(centre: Point, size: f64, points: &[(f64, f64)]) -> Self {
        let position = |(x, y): &(f64, f64)| (centre.x + x * size, centre.y + y * size);
        Self::lines(&points.iter().map(position).collect::<Vec<_>>())
    }

    /// Creates several polylines inside `rect`. Their points are given as fractions of its width and height.
    pub fn within(rect: Rect, lines: &[&[(f64, f64)]]) -> Self {
        let position = |(x, y): &(f64, f64)| (rect.x + x * rect.w, rect.y + y * rect.h);
        let mut path = Self::default();
        for line in lines {
            path.add_lines(&line.iter().map(position).collect::<Vec<_>>());
        }
        path
    }

    /// Closes the outline with a line back to its first point.
    pub fn closed(mut self) -> Self {
        self.close();
        self
    }

    /// Creates a polyline through `points` whose corners are rounded with `radius`.
    pub fn rounded(points: &[Point], radius: f64) -> Self {
        let mut path = Self::default();
        for (index, point) in points.iter().enumerate() {
            let before = index.checked_sub(1).map(|index| points[index]);
            // The two ends of the line are not corners.
            let (Some(before), Some(after)) = (before, points.get(index + 1)) else {
                path.add(if index == 0 {
                    Segment::Move(*point)
                } else {
                    Segment::Line(*point)
                });
                continue;
            };
            // A turn takes at most half of a line, which leaves the other half to the next corner.
            let towards = |other: Point| between(*point, other, (radius / point.distance(other).max(1e-6)).min(0.5));
            let from = towards(before);
            let to = towards(*after);
            path.line_to(from.x, from.y)
                .quadratic_to([point.x, point.y, to.x, to.y]);
        }
        path
    }

    /// Adds a Bézier curve that is horizontal at both ends.
    pub fn add_curve(&mut self, from: Point, to: Point) {
        let middle = (from.x + to.x) / 2.0;
        self.move_to(from.x, from.y)
            .cubic_to([middle, from.y, middle, to.y, to.x, to.y]);
    }

    /// Adds a rectangle with the corner radius `corner`.
    pub fn add_box(&mut self, rect: Rect, corner: f64) {
        self.add(Segment::Box(rect, corner.min(rect.w / 2.0).min(rect.h / 2.0).max(0.0)));
    }

    /// Creates an arc that covers the fraction `share` of a circle, clockwise from its top.
    pub fn arc(centre: Point, radius: f64, share: f64) -> Self {
        let mut path = Self::default();
        path.move_to(centre.x, centre.y - radius);
        path.add(Segment::Arc(EllipseArc {
            centre,
            radius_x: radius,
            radius_y: radius,
            start: -PI / 2.0,
            sweep: share.clamp(0.0, 1.0) * TAU,
        }));
        path
    }

    /// Creates a diagonal cross that extends `radius` to each side of `centre`.
    pub fn cross(centre: Point, radius: f64) -> Self {
        let x = centre.x;
        let y = centre.y;
        let r = radius;
        let mut path = Self::lines(&[(x - r, y - r), (x + r, y + r)]);
        path.add_lines(&[(x + r, y - r), (x - r, y + r)]);
        path
    }

    /// Adds an arrowhead at `tip` that points away from `from`.
    pub fn add_arrow(&mut self, from: Point, tip: Point, size: f64) {
        let length = from.distance(tip).max(1e-6);
        let x = (tip.x - from.x) / length * size;
        let y = (tip.y - from.y) / length * size;
        let wing = |side: f64| (tip.x - x + side * y, tip.y - y - side * x);
        self.add_lines(&[wing(0.8), (tip.x, tip.y), wing(-0.8)]);
    }
}

impl Segment {
    fn end(&self) -> Option<Point> {
        match *self {
            Self::Move(to) | Self::Line(to) | Self::Quadratic([_, to]) | Self::Cubic([.., to]) => Some(to),
            Self::Arc(arc) => Some(arc.at(1.0)),
            Self::Box(rect, _) => Some(Point::new(rect.x, rect.y)),
            Self::Close => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_arc_bulges_to_its_side_and_ends_at_its_goal() {
        let svg = |radii, sweep| {
            PathData::default()
                .move_to(0.0, 0.0)
                .arc_to(radii, sweep, Point::new(8.0, 0.0))
                .to_svg()
        };
        assert_eq!(svg((4.0, 2.0), Sweep::Clockwise), "M0 0A4 2 0 0 1 4 -2A4 2 0 0 1 8 0");
        assert_eq!(
            svg((5.0, 5.0), Sweep::Anticlockwise),
            "M0 0A5 5 0 0 0 4 2A5 5 0 0 0 8 0"
        );
        assert_eq!(svg((2.0, 2.0), Sweep::Clockwise), "M0 0A4 4 0 0 1 4 -4A4 4 0 0 1 8 0");
    }
}

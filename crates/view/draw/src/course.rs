//! The centre line of a band, the thick line that shows a flow of records.

use crate::{PathData, Point, Route, between, on_curve};

/// One segment of the centre line of a band, along which records travel.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Course {
    /// A curve between two points that is horizontal at both ends.
    Horizontal(Point, Point),
    /// A curve between two points that is vertical at both ends.
    Vertical(Point, Point),
    /// An arc between two points that rises by the given number of pixels at its middle. With 0 it is a straight line.
    Arc(Point, Point, f64),
    /// A quarter turn: its start, the corner that it cuts, and its end.
    Turn(Point, Point, Point),
}

impl Course {
    /// Returns the lines through `points`, with turns of at most `radius` at the corners. Some can have no length, so
    /// that the same number of points always gives the same structure, which an animation can blend.
    pub fn through(points: &[Point], radius: f64) -> Vec<Self> {
        let (Some(&first), Some(&last)) = (points.first(), points.last()) else {
            return Vec::new();
        };

        let mut courses = Vec::new();
        let mut line_start = first;
        for (index, window) in points.windows(3).enumerate() {
            let [before, corner, after] = [window[0], window[1], window[2]];
            // The turn must fit on both lines. It leaves half of the next line for the next turn, if there is one.
            let is_last_corner = index + 3 == points.len();
            let share = if is_last_corner { 1.0 } else { 0.5 };
            let radius = radius
                .min(line_start.distance(corner))
                .min(share * corner.distance(after));
            // The point at `radius` from the corner. The lower bound avoids a division by zero for equal points.
            let towards = |other: Point| between(corner, other, radius / corner.distance(other).max(1e-9));
            // An arc that rises by 0 is a straight line.
            courses.extend([
                Self::Arc(line_start, towards(before), 0.0),
                Self::Turn(towards(before), corner, towards(after)),
            ]);
            line_start = towards(after);
        }
        courses.push(Self::Arc(line_start, last, 0.0));
        courses
    }

    /// Returns the point on the curve at `share`, from 0 (the start) to 1 (the end).
    pub fn at(self, share: f64) -> Point {
        let turned = |point: Point| Point::new(point.y, point.x);
        match self {
            Self::Horizontal(from, to) => on_curve(from, to, share),
            Self::Vertical(from, to) => turned(on_curve(turned(from), turned(to), share)),
            Self::Arc(from, to, rise) => {
                let point = between(from, to, share);
                // A parabola that is 0 at both ends, and `rise` in the middle.
                Point::new(point.x, point.y - 4.0 * rise * share * (1.0 - share))
            }
            Self::Turn(from, corner, to) => between(between(from, corner, share), between(corner, to, share), share),
        }
    }

    /// Samples points along the curve, including both ends, as the route of a moving record tile.
    pub fn points(self) -> impl Iterator<Item = Point> {
        let steps: u8 = if matches!(self, Self::Arc(.., 0.0)) { 1 } else { 8 };
        (0..=steps).map(move |step| self.at(f64::from(step) / f64::from(steps)))
    }

    /// The straight-line distance between the ends of the curve.
    pub fn span(self) -> f64 {
        self.at(0.0).distance(self.at(1.0))
    }

    /// Returns the curve as a new SVG path.
    pub fn path(self) -> PathData {
        let mut path = PathData::default();
        self.add_to(&mut path);
        path
    }

    /// Appends the curve to `path`.
    pub fn add_to(self, path: &mut PathData) {
        let start = self.at(0.0);
        self.continue_path(path.move_to(start.x, start.y));
    }

    /// Appends the curve to a path that is at its start already.
    fn continue_path(self, path: &mut PathData) {
        let to = self.at(1.0);
        let from = self.at(0.0);
        let middle = between(from, to, 0.5);
        match self {
            Self::Horizontal(..) => path.cubic_to([middle.x, from.y, middle.x, to.y, to.x, to.y]),
            Self::Vertical(..) => path.cubic_to([from.x, middle.y, to.x, middle.y, to.x, to.y]),
            Self::Arc(.., 0.0) => path.line_to(to.x, to.y),
            // A quadratic curve gets only halfway to its control point.
            Self::Arc(.., rise) => path.quadratic_to([middle.x, middle.y - 2.0 * rise, to.x, to.y]),
            Self::Turn(_, corner, _) => path.quadratic_to([corner.x, corner.y, to.x, to.y]),
        };
    }
}

/// Returns `courses` as one unbroken line. Each must begin where the previous one ends.
pub fn path_along(courses: &[Course]) -> PathData {
    let mut path = courses.first().map_or_else(PathData::default, |first| first.path());
    courses
        .iter()
        .skip(1)
        .for_each(|course| course.continue_path(&mut path));
    path
}

/// Returns the point at the fraction `share`, from 0 to 1, of the length of the polyline through `points`.
pub fn point_along(points: &[Point], share: f64) -> Point {
    let route = Route::new(points.iter().copied());
    route.at(share * route.length())
}

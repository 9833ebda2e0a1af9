//! The centre line of a band, the thick line that shows a flow of records.

use crate::{PathData, Point, between, on_curve};

/// One segment of the centre line of a band, along which records travel.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Course {
    /// A curve between two points that is horizontal at both ends.
    Horizontal(Point, Point),
    /// A curve between two points that is vertical at both ends.
    Vertical(Point, Point),
    /// An arc between two points that rises by the given number of pixels at its middle. With 0 it is a straight line.
    Arc(Point, Point, f64),
}

impl Course {
    /// Returns the point on the curve at `share`, from 0 (the start) to 1 (the end).
    pub fn at(self, share: f64) -> Point {
        let turned = |point: Point| Point::new(point.y, point.x);
        match self {
            Self::Horizontal(from, to) => on_curve(from, to, share),
            Self::Vertical(from, to) => turned(on_curve(turned(from), turned(to), share)),
            Self::Arc(from, to, rise) => {
                let point = between(from, to, share);
                Point::new(point.x, point.y - 4.0 * rise * share * (1.0 - share))
            }
        }
    }

    /// Samples points along the curve, including both ends, as the route of a moving record tile.
    pub fn points(self) -> impl Iterator<Item = Point> {
        const STEPS: u8 = 8;
        (0..=STEPS).map(move |step| self.at(f64::from(step) / f64::from(STEPS)))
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
        match self {
            Self::Horizontal(from, to) => path.add_curve(from, to),
            Self::Vertical(from, to) => {
                let middle = between(from, to, 0.5).y;
                path.add('M', &[from.x, from.y])
                    .add('C', &[from.x, middle, to.x, middle, to.x, to.y]);
            }
            Self::Arc(from, to, rise) => {
                let middle = between(from, to, 0.5);
                path.add('M', &[from.x, from.y])
                    .add('Q', &[middle.x, middle.y - 2.0 * rise, to.x, to.y]);
            }
        }
    }
}

/// Returns the point at the fraction `share`, from 0 to 1, of the length of the polyline through `points`.
pub fn point_along(points: &[Point], share: f64) -> Point {
    let pieces = || {
        points
            .windows(2)
            .map(|ends| (ends[0], ends[1], ends[0].distance(ends[1])))
    };
    let mut rest = share * pieces().map(|(.., length)| length).sum::<f64>();
    for (from, to, length) in pieces() {
        if rest < length {
            return between(from, to, rest / length);
        }
        rest -= length;
    }
    points.last().copied().unwrap_or(Point::new(0.0, 0.0))
}

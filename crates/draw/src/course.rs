//! The line in the middle of a band.

use crate::{PathData, Point, between, on_curve};

/// One piece of the line in the middle of a band.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Course {
    /// A curve that leaves and arrives level.
    Level(Point, Point),
    /// A curve that leaves and arrives upright.
    Upright(Point, Point),
    /// An arc that rises by this much at its middle. With 0 it is a straight line.
    Arc(Point, Point, f64),
}

impl Course {
    /// The point at that share of it, from 0 to 1.
    pub fn at(self, share: f64) -> Point {
        let turned = |point: Point| Point::new(point.y, point.x);
        match self {
            Self::Level(from, to) => on_curve(from, to, share),
            Self::Upright(from, to) => turned(on_curve(turned(from), turned(to), share)),
            Self::Arc(from, to, rise) => {
                let point = between(from, to, share);
                Point::new(point.x, point.y - 4.0 * rise * share * (1.0 - share))
            }
        }
    }

    /// Points along it, with both ends, as the route of a tile.
    pub fn points(self) -> impl Iterator<Item = Point> {
        const STEPS: u8 = 8;
        (0..=STEPS).map(move |step| self.at(f64::from(step) / f64::from(STEPS)))
    }

    /// The distance between its ends.
    pub fn span(self) -> f64 {
        self.at(0.0).distance(self.at(1.0))
    }

    /// As a path of its own.
    pub fn path(self) -> PathData {
        let mut path = PathData::default();
        self.add_to(&mut path);
        path
    }

    /// Adds it to a path.
    pub fn add_to(self, path: &mut PathData) {
        match self {
            Self::Level(from, to) => path.add_curve(from, to),
            Self::Upright(from, to) => {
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

/// The point at that share of the length of a line through these points, from 0 to 1.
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

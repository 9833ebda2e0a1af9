//! The workers behind a consumer: a small person for each, beside the place for its record.

use super::consumer::person;
use crate::{Ink, PathData, Point, Rect, Shape, around};

/// The places of that many workers in a room.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Workers {
    room: Rect,
    count: usize,
    columns: usize,
    /// The height of a row. A worker with its record is twice as wide.
    pitch: f64,
}

impl Workers {
    /// The height of a row, if there is room for it.
    pub const PITCH: f64 = 52.0;
    /// A lower row has only room for the record.
    const MIN_PERSON: f64 = 11.0;

    /// Takes the number of columns with which they are largest. A single column has a line to each of them.
    pub fn new(room: Rect, count: usize) -> Self {
        let pitch = |columns: usize| {
            let rows = count.div_ceil(columns) as f64;
            (room.h / rows).min(room.w / (2.0 * columns as f64)).min(Self::PITCH)
        };
        let largest = (1..=count).rev().max_by(|a, b| pitch(*a).total_cmp(&pitch(*b)));
        let columns = largest.filter(|_| pitch(1) < 15.0).unwrap_or(1);
        Self {
            room,
            count,
            columns,
            pitch: pitch(columns),
        }
    }

    /// Where a worker has its record.
    pub fn place(&self, worker: usize) -> Rect {
        let rows = self.count.div_ceil(self.columns);
        let (column, row) = (worker / rows, worker % rows);
        let x = self.room.right() - self.pitch * (2.0 * (self.columns - 1 - column) as f64 + 0.5);
        let y = self.room.centre().y + self.pitch * (row as f64 - (rows - 1) as f64 / 2.0);
        around(Point::new(x, y), 0.74 * self.pitch, 0.84 * self.pitch)
    }

    /// The workers without their records. `from` is the right edge of their consumer's ring.
    pub fn shapes(&self, from: Point, is_busy: impl Fn(usize) -> bool) -> Vec<Shape> {
        let (mut shapes, mut lines) = (Vec::new(), [PathData::default(), PathData::default()]);
        for worker in (0..self.count).filter(|_| self.pitch >= Self::MIN_PERSON) {
            let centre = self.place(worker).centre();
            let (at, radius) = (Point::new(centre.x - 0.9 * self.pitch, centre.y), 0.32 * self.pitch);
            shapes.extend(person(at, radius, if is_busy(worker) { Ink::Ok } else { Ink::Faint }));
            if self.columns == 1 {
                lines[usize::from(is_busy(worker))].add_curve(from, Point::new(at.x - radius - 2.0, at.y));
            }
        }
        let lines = [Ink::Line, Ink::Ok]
            .into_iter()
            .zip(lines)
            .filter(|(_, path)| !path.is_empty());
        shapes.extend(lines.map(|(ink, path)| ink.stroke(1.2).path(path)));
        let idle = (0..self.count).filter(|worker| !is_busy(*worker));
        shapes.push(super::empty_places(idle.map(|worker| self.place(worker)), Ink::Edge));
        shapes
    }
}

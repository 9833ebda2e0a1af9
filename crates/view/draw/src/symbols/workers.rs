//! The workers behind a consumer, each drawn as a small person beside a slot for its record.

use super::consumer::person;
use crate::{Ink, PathData, Point, Rect, Shape, around};

/// The grid layout of a consumer's workers within a rectangle.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Workers {
    bounds: Rect,
    count: usize,
    columns: usize,
    /// The height of a row. A worker with its record is twice as wide.
    pitch: f64,
}

impl Workers {
    /// The maximum height of a row of workers, in pixels.
    pub const PITCH: f64 = 52.0;
    /// The row height, in pixels, below which the workers may take several columns.
    const MIN_SINGLE_COLUMN_PITCH: f64 = 15.0;
    /// The minimum row height, in pixels, at which a worker's person icon is drawn beside its record.
    const MIN_PERSON: f64 = 11.0;

    /// Lays out `count` workers in `bounds`. Uses one column if its rows are high enough, and otherwise the number of
    /// columns that makes the workers largest.
    pub fn new(bounds: Rect, count: usize) -> Self {
        // The height of a row. A worker with its record is twice as wide as it is high.
        let pitch = |columns: usize| {
            let rows = count.div_ceil(columns) as f64;
            (bounds.h / rows)
                .min(bounds.w / (2.0 * columns as f64))
                .min(Self::PITCH)
        };
        // `max_by` returns the last maximum, so the fewest columns win a tie.
        let best_columns = (1..=count).rev().max_by(|a, b| pitch(*a).total_cmp(&pitch(*b)));
        let columns = if pitch(1) < Self::MIN_SINGLE_COLUMN_PITCH {
            best_columns.unwrap_or(1)
        } else {
            1
        };
        Self {
            bounds,
            count,
            columns,
            pitch: pitch(columns),
        }
    }

    /// Returns the rectangle of the record that the worker with index `worker` processes.
    pub fn slot(&self, worker: usize) -> Rect {
        let rows = self.count.div_ceil(self.columns);
        let column = worker / rows;
        let row = worker % rows;
        let x = self.bounds.right() - self.pitch * (2.0 * (self.columns - 1 - column) as f64 + 0.5);
        let y = self.bounds.centre().y + self.pitch * (row as f64 - (rows - 1) as f64 / 2.0);
        around(Point::new(x, y), 0.74 * self.pitch, 0.84 * self.pitch)
    }

    /// Draws the workers without their records. In a single column, a line leads to each worker from `from`, the right
    /// edge of their consumer's ring.
    pub fn shapes(&self, from: Point, is_busy: impl Fn(usize) -> bool) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut idle_lines = PathData::default();
        let mut busy_lines = PathData::default();
        // `pitch` is the height of a row. If it is high enough, a person stands left of the slot for each record.
        if self.pitch >= Self::MIN_PERSON {
            for worker in 0..self.count {
                let slot_centre = self.slot(worker).centre();
                let centre = Point::new(slot_centre.x - 0.9 * self.pitch, slot_centre.y);
                let radius = 0.32 * self.pitch;
                shapes.extend(person(
                    centre,
                    radius,
                    if is_busy(worker) { Ink::Ok } else { Ink::Faint },
                ));
                if self.columns == 1 {
                    let lines = if is_busy(worker) {
                        &mut busy_lines
                    } else {
                        &mut idle_lines
                    };
                    lines.add_curve(from, Point::new(centre.x - radius - 2.0, centre.y));
                }
            }
        }

        let lines = [(Ink::Line, idle_lines), (Ink::Ok, busy_lines)]
            .into_iter()
            .filter(|(_, path)| !path.is_empty());
        shapes.extend(lines.map(|(ink, path)| ink.stroke(1.2).path(path)));
        // An idle worker has no record to fill its slot, so the slot is drawn empty.
        let idle = (0..self.count).filter(|worker| !is_busy(*worker));
        shapes.push(super::empty_slots(idle.map(|worker| self.slot(worker)), Ink::Edge));
        shapes
    }
}

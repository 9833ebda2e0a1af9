//! A consumer of any broker: a card with its symbol and its current job. A ring shows the progress of that job.

use super::row::ProductRow;
use partitura_draw::symbols::{ConsumerStatus, ConsumerSymbol, card};
use partitura_draw::{Point, Rect, Shape, around};
use partitura_engine::base::Micros;

/// How a consumer is doing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WorkerState {
    Usual,
    /// The consumer needs more time for a job than the others.
    Slow,
    /// The consumer is paused or hangs.
    Stuck,
    /// The consumer was closed cleanly.
    Closed,
    Down,
}

/// A consumer's card in the picture, with its bounds and its state.
#[derive(Debug, Clone, Copy)]
pub(super) struct Worker {
    pub(super) rect: Rect,
    pub(super) state: WorkerState,
    /// The fraction of the current job that is done, from 0 to 1, or `None` while the consumer is idle.
    pub(super) progress: Option<f64>,
}

impl Worker {
    /// Returns the bounds of the card of the consumer at index `index` of `count`. The card's right edge is at `right`.
    pub(super) fn card(row: &ProductRow, index: usize, count: usize, right: f64) -> Rect {
        let (height, y) = row.lane(index, count);
        let width = Self::width(row);
        around(
            Point::new(right - width / 2.0, y),
            width,
            (height - 3.0).min(1.6 * row.unit),
        )
    }

    pub(super) fn width(row: &ProductRow) -> f64 {
        2.6 * row.unit
    }

    /// The point at which jobs enter the consumer's card.
    pub(super) fn inlet(&self) -> Point {
        Point::new(self.rect.x, self.rect.centre().y)
    }

    /// The bounds of the tile of the consumer's current job.
    pub(super) fn job_slot(&self, row: &ProductRow) -> Rect {
        row.slot(Point::new(self.rect.x + 0.7 * row.unit, self.rect.centre().y))
    }

    pub(super) fn shapes(&self, row: &ProductRow) -> Vec<Shape> {
        let rect = self.rect;
        let unit = row.unit;
        let mut shapes = card(rect, self.state == WorkerState::Down, None);
        let consumer = ConsumerSymbol {
            is_slow: self.state == WorkerState::Slow,
            ..ConsumerSymbol::new(match self.state {
                WorkerState::Usual | WorkerState::Slow => ConsumerStatus::Works,
                WorkerState::Stuck => ConsumerStatus::Hangs,
                WorkerState::Closed => ConsumerStatus::Closed,
                WorkerState::Down => ConsumerStatus::Crashed,
            })
        };
        let centre = Point::new(rect.right() - 0.75 * unit, rect.centre().y);
        let radius = (0.56 * unit).min(0.42 * rect.h);
        shapes.extend(consumer.at_work(centre, radius, self.progress.unwrap_or(0.0)));
        shapes
    }

    /// Describes the consumer's state as a phrase to follow its name, such as `is idle`.
    pub(super) fn state_phrase(&self) -> &'static str {
        match self.state {
            WorkerState::Usual if self.progress.is_some() => "works on a job",
            WorkerState::Usual => "is idle",
            WorkerState::Slow => "is slow",
            WorkerState::Stuck => "stands still",
            WorkerState::Closed => "is closed",
            WorkerState::Down => "is down",
        }
    }
}

/// Returns the fraction of the time from `since_us` to `until_us` that has passed, from 0 to 1.
pub(super) fn share_passed(since_us: Micros, until_us: Micros, now: Micros) -> f64 {
    (now.saturating_sub(since_us) as f64 / until_us.saturating_sub(since_us).max(1) as f64).min(1.0)
}

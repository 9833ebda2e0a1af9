//! A consumer of any broker: a card with a person, the job in work, and how far that work is.

use super::icons;
use super::row::Row;
use partitura_draw::signs::card;
use partitura_draw::{Ink, Point, Rect, Shape, around};
use partitura_engine::base::Micros;

/// How a consumer is doing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WorkerState {
    Usual,
    /// It needs more time for a job than the others.
    Slow,
    /// It is frozen, or hangs.
    Stuck,
    /// It was closed in good order.
    Closed,
    Down,
}

/// One consumer at its place.
#[derive(Debug, Clone, Copy)]
pub(super) struct Worker {
    pub(super) rect: Rect,
    pub(super) state: WorkerState,
    /// The share of its job that is done, from 0 to 1; `None` while it is idle.
    pub(super) progress: Option<f64>,
}

impl Worker {
    /// The card of the consumer in that place, which ends at `right`.
    pub(super) fn card(row: &Row, place: usize, count: usize, right: f64) -> Rect {
        let ((height, y), width) = (row.lane(place, count), Self::width(row));
        around(
            Point::new(right - width / 2.0, y),
            width,
            (height - 3.0).min(1.6 * row.unit),
        )
    }

    pub(super) fn width(row: &Row) -> f64 {
        2.6 * row.unit
    }

    /// Where jobs reach it.
    pub(super) fn door(&self) -> Point {
        Point::new(self.rect.x, self.rect.centre().y)
    }

    /// The place of the job in work.
    pub(super) fn desk(&self, row: &Row) -> Rect {
        row.slot(Point::new(
            self.rect.x + 0.7 * row.unit,
            self.rect.centre().y - 0.07 * row.unit,
        ))
    }

    pub(super) fn shapes(&self, row: &Row) -> Vec<Shape> {
        let (rect, unit) = (self.rect, row.unit);
        let mut shapes = card(rect, self.state == WorkerState::Down, None);
        let figure = around(
            Point::new(rect.right() - 0.75 * unit, self.desk(row).centre().y),
            unit,
            unit,
        );
        let ink = if self.progress.is_some() { Ink::Soft } else { Ink::Edge };
        match self.state {
            WorkerState::Usual => shapes.extend(icons::person(figure.inset(0.04 * unit), ink, false)),
            WorkerState::Slow => shapes.extend(icons::snail(figure.inset(-0.06 * unit))),
            WorkerState::Stuck => shapes.push(icons::pause(figure)),
            WorkerState::Closed | WorkerState::Down => shapes.extend(icons::person(figure, Ink::Edge, true)),
        }
        if let Some(progress) = self.progress {
            let height = (0.1 * unit).max(2.0);
            let track = Rect::new(
                rect.x + 0.3 * unit,
                rect.bottom() - 2.0 * height,
                rect.w - 0.6 * unit,
                height,
            );
            let ink = if self.state == WorkerState::Usual {
                Ink::Ok
            } else {
                Ink::Warn
            };
            shapes.push(Ink::Line.fill().rect(track, height));
            shapes.push(ink.fill().rect(
                Rect {
                    w: progress * track.w,
                    ..track
                },
                height,
            ));
        }
        shapes
    }

    /// The end of a sentence that begins with its name.
    pub(super) fn words(&self) -> &'static str {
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

/// The share of the time between two moments that has passed, from 0 to 1.
pub(super) fn share_passed(since_us: Micros, until_us: Micros, now: Micros) -> f64 {
    (now.saturating_sub(since_us) as f64 / until_us.saturating_sub(since_us).max(1) as f64).min(1.0)
}

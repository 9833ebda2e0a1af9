//! One request, with all that has become of it.

use crate::drawing::Sheet;
use partitura_draw::{Rect, Tile};
use partitura_format::{capitalised, ordinal};
use partitura_run::projections::requests::Request;

/// What a request lacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Gap {
    /// The request's row has no event, and none will come.
    NoEvent,
    /// The request's event has no row, and none will come.
    NoRow,
    /// The request's event is in the outbox, and Kafka Connect has not read it yet.
    Waits,
}

/// The tiles of one request.
#[derive(Debug, Clone, Copy)]
pub(super) enum Place {
    Row,
    Outbox,
    /// The request's first event in the topic, or a repeated one.
    Event(bool),
    /// The same for its effects, in the group at that place in the picture.
    Effect(u16, bool),
}

#[derive(Debug, Clone)]
pub(super) struct Line<'r> {
    pub(super) request: &'r Request,
    /// The log sequence number of its event in the outbox table.
    pub(super) lsn: Option<u32>,
    /// How often its event is in the topic.
    pub(super) events: usize,
    pub(super) gap: Option<Gap>,
    /// Whether requests before it are left out, though an older one is shown.
    pub(super) follows_cut: bool,
}

impl Line<'_> {
    pub(super) fn has_hole(&self) -> bool {
        matches!(self.gap, Some(Gap::NoEvent | Gap::NoRow))
    }

    /// `Anna`, or `Anna 2` for her second request.
    pub(super) fn name(&self, sheet: &Sheet) -> String {
        let (subject, sequence) = self.request.id;
        let key = capitalised(sheet.shown.palette.text(subject));
        if sequence > 1 {
            format!("{key}, {}", ordinal(sequence as usize))
        } else {
            key
        }
    }

    /// One of its tiles. A lesson's label stands only at the first write, so that it is there once.
    pub(super) fn tile(&self, sheet: &Sheet, place: Place, rect: Rect) -> Tile {
        let copy = match place {
            Place::Row => 0,
            Place::Outbox => 1,
            Place::Event(is_repeat) => 2 + u16::from(is_repeat),
            Place::Effect(group, is_repeat) => 4 + 2 * group + u16::from(is_repeat),
        };
        let tile = sheet.tile(self.request.id, copy, rect).reading(&self.name(sheet));
        match place {
            Place::Row => tile,
            Place::Event(false) if !self.request.has_row => tile,
            _ => tile.without_name(),
        }
    }
}

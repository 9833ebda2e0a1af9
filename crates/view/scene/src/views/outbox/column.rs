//! One request to the service, with its database row, its events and their effects.

use crate::drawing::Sheet;
use partitura_draw::{Rect, Tile};
use partitura_format::{capitalised, ordinal};
use partitura_run::derived::projections::requests::ServiceRequest;

/// A mismatch between a request's database row and its event in the topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Gap {
    /// The request's row has no event, and none will come.
    NoEvent,
    /// The request's event has no row, and none will come.
    NoRow,
    /// The request's event is in the outbox, and Kafka Connect has not read it yet.
    Waits,
}

/// Identifies one of a request's tiles outside the topic. The value is the tile's instance.
#[derive(Debug, Clone, Copy)]
pub(super) enum RequestTile {
    Row = 1,
    Outbox,
    Effect,
    SecondEffect,
}

#[derive(Debug, Clone)]
pub(super) struct Column<'r> {
    pub(super) request: &'r ServiceRequest,
    /// The log sequence number of the request's event in the outbox table.
    pub(super) lsn: Option<u32>,
    /// The number of times that the request's event is in the topic.
    pub(super) events: usize,
    pub(super) gap: Option<Gap>,
    /// Whether requests are left out between the previous column and this one.
    pub(super) follows_cut: bool,
}

impl Column<'_> {
    pub(super) fn has_hole(&self) -> bool {
        matches!(self.gap, Some(Gap::NoEvent | Gap::NoRow))
    }

    /// Returns the request's label: its key, such as `Anna`, with an ordinal from the key's second request on.
    pub(super) fn name(&self, sheet: &Sheet) -> String {
        let (subject, sequence) = self.request.id;
        let key = capitalised(sheet.shown.palette.text(subject));
        if sequence > 1 {
            format!("{key}, {}", ordinal(sequence as usize))
        } else {
            key
        }
    }

    /// Creates one of the request's tiles. Only the row shows the lesson's label, so that it appears once.
    pub(super) fn tile(&self, sheet: &Sheet, kind: RequestTile, rect: Rect) -> Tile {
        let tile = sheet.keyed_tile(self.request.id, kind as u16, rect, true);
        match kind {
            RequestTile::Row => tile,
            _ => tile.without_name(),
        }
    }
}

//! The strips of a source log and of its remote log. Both count in source offsets, so a record has the same x in both.

use super::model::LogPair;
use crate::drawing::{Sheet, StripContent};
use partitura_draw::{Rect, Strip};
use partitura_engine::base::Offset;
use std::ops::Range;

/// The number of cells that a lane has space for, unless they would be too narrow or too wide.
const CELLS: f64 = 24.0;
const MIN_CELL_WIDTH: f64 = 15.0;
const MAX_CELL_ASPECT: f64 = 0.75;

pub(super) struct Strips {
    pub(super) source: Strip,
    pub(super) remote: Strip,
}

impl Strips {
    /// Lays out the source log and the remote log, both by the source's offsets so that a record and its copy line up.
    /// With `shows_all`, they zoom out to their whole length.
    pub(super) fn new(sheet: &mut Sheet, pair: &LogPair, [source, remote]: [Rect; 2], shows_all: bool) -> Self {
        let offsets = pair.source.stored.clone();
        let per_s = if pair.source.is_down {
            0
        } else {
            pair.source.topic.rate()
        };
        let content = StripContent {
            // The oldest offset that must stay in view: the start of the log, or the first one not yet mirrored.
            cursor: Some(if shows_all { offsets.start } else { pair.tail().start }),
            offsets,
            per_s: per_s.into(),
        };

        let cell_width = (source.w / CELLS).min(MAX_CELL_ASPECT * source.h).max(MIN_CELL_WIDTH);
        Self {
            // Both strips have the same id, so that they share their scale.
            remote: sheet.strip(pair.source.region as u8, remote, cell_width, &content),
            source: sheet.strip(pair.source.region as u8, source, cell_width, &content),
        }
    }

    /// Returns the x of the border in front of a source offset.
    pub(super) fn x(&self, offset: Offset) -> f64 {
        self.source.border(offset.0)
    }

    /// Returns the part of `lane` that shows the source offsets `offsets`.
    pub(super) fn stretch(&self, lane: Rect, offsets: &Range<Offset>) -> Rect {
        let x = self.x(offsets.start);
        Rect::new(x, lane.y, (self.x(offsets.end) - x).max(0.0), lane.h)
    }
}

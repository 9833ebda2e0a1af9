//! The one picture of a log. Writers arrive from above, at its end. Readers leave below, from a cursor. Records stay.
//!
//! [`Strip`] has the geometry. The methods here fill it with the records of a log.

mod reader;
mod records;
mod row;
mod squares;
#[cfg(test)]
pub(super) mod tests;
mod writer;
mod zoom;

pub(crate) use reader::ReaderLine;
pub(crate) use records::{LogPicture, StoredRecord, band};
pub(crate) use row::RowBounds;
pub(crate) use writer::{ProducerCard, StuckRecords, ribbon_from, turn_into};

use super::captions::{CaptionStyle, LABEL_MS};
use super::sheet::Sheet;
use partitura_draw::{Ink, Pitch, Rect, Strip, Tile, text_at};
use partitura_engine::base::Offset;
use partitura_engine::log::{Log, LogEntry};
use partitura_format::{compact_down, grouped};
use std::hash::Hash;
use std::ops::Range;

/// The width of a cell, as a share of its strip's height, and what it gets in addition, so that a low strip has
/// not too many.
const CELL_ASPECT: f64 = 0.6;
const CELL_EXTRA: f64 = 18.0;
const MIN_CELL_WIDTH: f64 = 7.0;
/// The number of cells that a strip must have before they may be wider than high, and before they may be
/// wide enough for names.
const MIN_CELLS: f64 = 7.5;
const MIN_NAMED_CELLS: f64 = 5.5;
/// The space around the text of a cell.
const CELL_PADDING: f64 = 5.0;

/// The width of a ribbon or a line in a picture that is not about rates, in pixels.
const THIN_WIDTH: f64 = 3.0;

/// A backlog gets a label once it is this long, in pixels.
const MIN_LABELLED_LENGTH: f64 = 16.0;
/// The most cells that the eye counts. A label on them would only hide their keys.
const MAX_COUNTABLE: u64 = 6;

/// What a strip must show of a log.
#[derive(Debug, Clone, smart_default::SmartDefault)]
pub(crate) struct StripContent {
    /// From the log start offset to the log end offset.
    #[default(Offset::ZERO..Offset::ZERO)]
    pub(crate) offsets: Range<Offset>,
    /// The oldest offset that must be in view, such as that of the slowest reader.
    pub(crate) cursor: Option<Offset>,
    /// The number of records that the log gets in a second of virtual time.
    pub(crate) per_s: f64,
}

impl StripContent {
    /// Lays out the log in `rect`.
    pub(crate) fn strip(&self, rect: Rect, pitch: Pitch) -> Strip {
        Strip::new(rect, pitch, self.offsets.start.0..self.offsets.end.0)
    }

    /// Returns what the strips of a partition's replicas must show, so that an offset has the same place in all `logs`.
    pub(crate) fn aligned(logs: &[&Log], per_s: f64) -> Self {
        let ends = || logs.iter().map(|log| log.end());
        Self {
            offsets: logs.iter().map(|log| log.start()).min().unwrap_or(Offset::ZERO)
                ..ends().max().unwrap_or(Offset::ZERO),
            // The shortest log keeps its last record in view.
            cursor: ends().min().map(|end| end.saturating_sub(1)),
            per_s,
        }
    }
}

impl Sheet<'_> {
    /// Lays out a strip in `rect`, with cells that are about `cell_width` wide until it zooms out. Strips of the same
    /// `part` share their scale.
    pub(crate) fn strip(&mut self, part: impl Hash, rect: Rect, cell_width: f64, content: &StripContent) -> Strip {
        let pitch = self.zoom(
            part,
            Pitch::of_cells(rect.w, cell_width),
            std::slice::from_ref(content),
            None,
        );
        content.strip(rect, pitch)
    }

    /// Returns the offsets of the named records near the end of `log`, the newest first.
    pub(crate) fn named_offsets(&self, log: &Log) -> Vec<Offset> {
        const SEARCHED: u64 = 200;
        if self.named.is_empty() {
            return Vec::new();
        }
        let records = log
            .entries_from(log.end().saturating_sub(SEARCHED))
            .flat_map(LogEntry::records);
        let named = records.filter(|(_, record)| self.is_named(record.id()));
        let mut offsets = Vec::from_iter(named.map(|(offset, _)| offset));
        offsets.reverse();
        offsets
    }

    /// Returns the width of a cell in a strip that fills `rect`. It has space for the offset `end`, and with
    /// `shows_keys` for the names of the keys, if enough such cells fit.
    pub(crate) fn cell_width(&self, rect: Rect, end: Offset, shows_keys: bool) -> f64 {
        // Without text, the width follows from the strip's height, as long as `MIN_CELLS` cells fit.
        let plain = (CELL_ASPECT * rect.h + CELL_EXTRA.min(0.7 * rect.h))
            .min(rect.w / MIN_CELLS)
            .max(MIN_CELL_WIDTH);
        // The strip is too low for any text.
        if rect.h < self.min_font + CELL_PADDING {
            return plain;
        }

        let width_for = |text: &str| Tile::width_for(text, self.min_font) + CELL_PADDING;
        // A cell holds at least one wide letter. If it can, it holds an offset of three digits or more, or else of two.
        let offset_widths = [width_for(&end.max(Offset(100)).to_string()), width_for("10")];
        let mut width = plain.max(width_for("M"));
        for wanted in offset_widths {
            if wanted * MIN_CELLS <= rect.w {
                width = width.max(wanted);
            }
        }

        // Text that identifies a record may widen the cells further, until only `MIN_NAMED_CELLS` fit.
        let fits = |wanted: f64| wanted * MIN_NAMED_CELLS <= rect.w;
        let name_width = width_for(self.longest_key);
        if shows_keys && fits(name_width) {
            width = width.max(name_width);
        }
        // Without names or initials, the offset is all that a tile says.
        let whole_offset_width = width_for(&end.to_string());
        if !self.lists_keys && fits(whole_offset_width) {
            width = width.max(whole_offset_width);
        }
        width
    }

    /// Labels the backlog of the strip `part`, which begins at `cursor`, with its size `waiting`. Returns `false` if
    /// it has not: a backlog of a few cells can be counted, and gets no label.
    pub(crate) fn count_backlog(&mut self, part: &str, strip: &Strip, cursor: Offset, waiting: u64, ink: Ink) -> bool {
        let left = strip.border(cursor.0);
        let right = strip.end();
        // A backlog needs a label if its cells cannot be counted: the strip is zoomed out, or they fill over half of
        // it.
        let is_long = if strip.is_zoomed_out() {
            right - left >= MIN_LABELLED_LENGTH && waiting > 2
        } else {
            right - left > 0.5 * strip.pitch.room && waiting > MAX_COUNTABLE
        };
        // The label outlasts the backlog so that it can be read, but not into the last picture of a clip.
        let was_long = self.state.has_held((part, "lag"), is_long, LABEL_MS);
        if !was_long || (waiting == 0 && self.style.is_at_rest) {
            return false;
        }

        let font = self.badge_font();
        let label = |text: String| {
            let label = text_at(0.0, strip.rect.centre().y, font, text)
                .ink(ink)
                .strong()
                .middle();
            let half = label.width() / 2.0 + CELL_PADDING;
            // A label that is wider than the backlog stands left of it, if the strip has space there.
            let is_inside = 2.0 * half <= right - left || left - 2.0 * half < strip.rect.x;
            let x = if is_inside {
                left.midpoint(right).max(strip.rect.x + half)
            } else {
                left - half - 2.0
            };
            let y = label.at.y;
            label.at(x, y)
        };
        // The first variant that has space is drawn: `lag 12,345`, the bare number, or its compact form.
        let mut variants = Vec::from([format!("lag {}", grouped(waiting)), grouped(waiting)].map(label));
        variants.retain(|label| label.width() + CELL_PADDING <= strip.pitch.room);
        variants.push(label(compact_down(waiting)));
        self.caption(CaptionStyle::Filled, variants);
        true
    }
}

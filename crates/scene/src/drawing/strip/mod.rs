//! The one picture of a log. Writers arrive from above, at its end. Readers leave below, from a cursor. Records stay.
//!
//! [`Strip`] has the geometry. The methods here fill it with the records of a log.

mod reader;
mod records;
mod row;
#[cfg(test)]
pub(super) mod tests;
mod writer;

pub(crate) use reader::ReaderLine;
pub(crate) use records::{LogPicture, StoredRecord};
pub(crate) use row::RowBounds;
pub(crate) use writer::{ProducerCard, turn_into};

use super::captions::CaptionStyle;
use super::sheet::Sheet;
use crate::rates::usual_rate;
use partitura_draw::{Ink, Rect, Strip, StripContent, Tile, text_at};
use partitura_engine::base::Offset;
use partitura_engine::log::{Log, LogEntry};
use partitura_format::{compact_down, grouped};
use std::hash::Hash;
use std::ops::Range;

/// The highest rate at which a strip has a cell for each record, in records per second of wall-clock time.
const FOLLOWED_PER_S: f64 = 7.0;
/// The most cells by which a faster strip scrolls in a second.
const SCROLLED_PER_S: f64 = 2.0;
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

impl Sheet<'_> {
    /// Returns how many records a cell of the strip `part` stands for, if it gets `per_s` records in a second of virtual
    /// time. A paused picture shows each record.
    pub(crate) fn stride(&mut self, part: impl Hash, per_s: f64) -> u64 {
        // A new stride changes all cells, so it must not follow each fluctuation.
        let per_s = self.settle(("stride", part), per_s, 0.4 * per_s) * self.speed;
        match self.style.is_playing && per_s > FOLLOWED_PER_S {
            true => ((per_s / SCROLLED_PER_S).ceil().min(1e9) as u64).next_power_of_two(),
            false => 1,
        }
    }

    /// Lays out a strip in `rect`. With `shows_keys`, its cells are wide enough for the names of the keys, if those fit.
    pub(crate) fn strip(&self, rect: Rect, content: &StripContent, shows_keys: bool) -> Strip {
        Strip::new(rect, self.cell_width(rect, content.offsets.end, shows_keys), content)
    }

    /// Returns what the strips of a partition's replicas must show, so that an offset has the same place in all `logs`.
    /// They get `per_s` records in a second of virtual time.
    pub(crate) fn aligned_content(&mut self, logs: &[&Log], per_s: f64) -> StripContent {
        let ends = || logs.iter().map(|log| log.end());
        let named = logs.iter().flat_map(|log| self.named_offsets(log));
        StripContent {
            offsets: logs.iter().map(|log| log.start()).min().unwrap_or(0)..ends().max().unwrap_or(0),
            cursor: ends().min(),
            named: named.collect(),
            pinned: ends().collect(),
            stride: self.stride("replicas", per_s),
            half_backlog: self.half_backlog(),
        }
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
        let plain = (CELL_ASPECT * rect.h + CELL_EXTRA.min(0.7 * rect.h))
            .min(rect.w / MIN_CELLS)
            .max(MIN_CELL_WIDTH);
        if rect.h < self.min_font + CELL_PADDING {
            return plain;
        }

        let width_for = |text: &str| Tile::width_for(text, self.min_font) + CELL_PADDING;
        let offsets = [width_for(&end.max(100).to_string()), width_for("10")];
        let offsets = offsets.into_iter().filter(|width| width * MIN_CELLS <= rect.w);
        let names = Some(width_for(self.longest_key));
        // Without names or initials, the offset is all that a tile says.
        let whole_offset = Some(width_for(&end.to_string())).filter(|_| !self.lists_keys);
        let needed = names.filter(|_| shows_keys).into_iter().chain(whole_offset);
        let fitting = offsets.chain(needed.filter(|width| width * MIN_NAMED_CELLS <= rect.w));
        fitting.fold(plain.max(width_for("M")), f64::max)
    }

    /// Returns the backlog that takes half of a strip's space for compressed records: less than a second's worth of
    /// records, or several seconds' worth at a low rate.
    pub(crate) fn half_backlog(&self) -> f64 {
        const HIGH_RATE_SECONDS: f64 = 0.7;
        const LOW_RATE_SECONDS: f64 = 5.0;
        const LOW_RATE_RECORDS: Range<f64> = 15.0..200.0;
        // A lesson's lag builds up within a short clip, so it must show sooner.
        let seconds = if self.style.is_simplified {
            0.5
        } else {
            LOW_RATE_SECONDS
        };
        let rate = usual_rate(self.world);
        (HIGH_RATE_SECONDS * rate).max((seconds * rate).clamp(LOW_RATE_RECORDS.start, LOW_RATE_RECORDS.end))
    }

    /// Writes the lag behind `cursor` on the widest compressed part of that backlog. Returns `false` if it has none.
    pub(crate) fn count_backlog(&mut self, strip: &Strip, cursor: Offset, waiting: u64, ink: Ink) -> bool {
        let left = strip.border(cursor);
        let backlog = strip.sections.iter().filter(|section| section.left >= left);
        let widest = backlog
            .filter(|section| section.is_compressed)
            .max_by(|a, b| (a.right - a.left).total_cmp(&(b.right - b.left)));
        let Some(section) = widest else { return false };

        let x = section.left.midpoint(section.right);
        let font = self.badge_font();
        let label = |text: String| text_at(x, strip.rect.centre().y, font, text).ink(ink).strong().middle();
        let mut variants = Vec::from([format!("lag {}", grouped(waiting)), grouped(waiting)].map(label));
        variants.retain(|label| label.width() + CELL_PADDING <= section.right - section.left);
        variants.push(label(compact_down(waiting)));
        self.caption(CaptionStyle::Filled, variants);
        true
    }
}

//! A whole log in one line, the oldest record at the left: a partition of Kafka, or Pulsar's topic in BookKeeper.
//!
//! When the line is full, the records far behind the reader are drawn thin, a page at a time. So the reader visibly
//! moves, and no record leaves the picture.

use super::row::{Job, ProductRow, TileRole, TileRoute, is_named};
use crate::drawing::Sheet;
use partitura_draw::{Ink, PathData, Point, READ_OPACITY, RecordLook, Rect, Shape};
use partitura_engine::base::ShortMap;
use std::ops::Range;

/// The thin records get at most this share of the line.
const OLD_SHARE: f64 = 0.25;
/// The minimum distance between drawn records. If records are closer, one is drawn for several.
const MIN_PITCH: f64 = 3.0;
/// The minimum width of an animated tile. Narrower records are drawn as static shapes.
const MIN_TILE: f64 = 8.0;

/// The processing state of a record in a log.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum StoredState {
    Waiting,
    Done,
    /// The record has failed. If it is redelivered after a delay, the value is the fraction of the delay that is left.
    Failed(Option<f64>),
}

/// The layout of one log's records in a single line.
pub(super) struct LogStrip {
    bounds: Rect,
    offsets: Range<u64>,
    /// The offset before which records are drawn thin. It is fractional while it is animated.
    base: f64,
    old_width: f64,
    pitch: f64,
}

impl LogStrip {
    /// Lays out a log in `bounds`, which is as high as a tile. `position` is the first unprocessed offset, and `lane`
    /// distinguishes the logs of a row.
    pub(super) fn new(
        sheet: &mut Sheet,
        row: &ProductRow,
        lane: u16,
        bounds: Rect,
        offsets: Range<u64>,
        position: u64,
    ) -> Self {
        /// Scales offsets up for easing, which ignores a movement of less than a few units.
        const SCALE: f64 = 100.0;
        let full = row.pitch();
        let start = offsets.start as f64;
        let end = offsets.end as f64;
        let page = ((0.42 * bounds.w / full) as u64).max(1);
        let fits = (end - start) * full <= bounds.w;
        let base = if fits {
            0
        } else {
            position.saturating_sub(1) / page * page
        };
        let part = u32::from(row.number) << 16 | u32::from(lane);
        let base = sheet.ease(part, "base", SCALE * base.max(offsets.start) as f64) / SCALE;
        let base = base.min(end).max(start);
        let old_width = (0.4 * full * (base - start)).min(OLD_SHARE * bounds.w);
        let pitch = full.min((bounds.w - old_width) / (end - base).max(1.0));
        Self {
            bounds,
            offsets,
            base,
            old_width,
            pitch,
        }
    }

    /// The left edge of a record.
    pub(super) fn x(&self, offset: u64) -> f64 {
        let offset = offset.max(self.offsets.start) as f64;
        let start = self.offsets.start as f64;
        let x = if offset < self.base {
            self.old_width * (offset - start) / (self.base - start)
        } else {
            self.old_width + self.pitch * (offset - self.base)
        };
        self.bounds.x + x.min(self.bounds.w)
    }

    /// Returns the bounds of the records at `offsets`, with a gap on both sides.
    pub(super) fn slot(&self, offsets: Range<u64>) -> Rect {
        let left = self.x(offsets.start);
        let right = self.x(offsets.end);
        let gap = (0.12 * (right - left)).clamp(0.8, 4.0);
        Rect::new(
            left + gap / 2.0,
            self.bounds.y,
            (right - left - gap).max(0.5),
            self.bounds.h,
        )
    }

    pub(super) fn centre(&self, offset: u64) -> Point {
        self.slot(offset..offset + 1).centre()
    }

    /// Returns the offsets that each drawn record stands for. A range has several where the log is too dense to draw
    /// all.
    pub(super) fn runs(&self) -> impl Iterator<Item = Range<u64>> + use<> {
        let start = self.offsets.start;
        let base = self.base.ceil() as u64;
        let end = self.offsets.end;
        let old_pitch = self.old_width / (self.base - start as f64).max(1.0);
        [(start..base, old_pitch), (base..end, self.pitch)]
            .into_iter()
            .flat_map(|(zone, pitch)| {
                // An empty zone has no pitch. Its stride must still fit a `usize` of 32 bits.
                let stride = ((MIN_PITCH / pitch.max(1e-9)).ceil() as u64).clamp(1, 1 << 30);
                let stride = stride.next_power_of_two();
                let end = zone.end;
                zone.step_by(stride as usize)
                    .map(move |first| first..end.min(first + stride))
            })
    }

    /// Adds tiles for the waiting, failed and highlighted records, and returns plain shapes for the rest. Processed
    /// records are pale.
    pub(super) fn draw(
        &self,
        sheet: &mut Sheet,
        row: &mut ProductRow,
        entry: &[Point],
        record_at: impl Fn(u64) -> Option<(Job, StoredState)>,
    ) -> Vec<Shape> {
        let mut paths: ShortMap<(Ink, bool), PathData> = ShortMap::new();
        for run in self.runs() {
            let Some((job, state)) = record_at(run.start) else {
                continue;
            };
            let rect = self.slot(run);
            let is_done = state == StoredState::Done;
            let stands_out = is_named(sheet, job.id) || matches!(state, StoredState::Failed(_));
            if !stands_out && (is_done || rect.w < MIN_TILE) {
                let ink = Ink::without_letters(sheet.shown.palette.colour(job.id.0));
                paths.or_default((ink, is_done)).add_record(rect);
                continue;
            }
            let rect = if stands_out {
                Rect {
                    y: rect.y,
                    h: rect.h,
                    ..row.slot(rect.centre())
                }
            } else {
                rect
            };
            let tile = row.tile(sheet, job, TileRole::Original, rect, TileRoute { entry, onward: &[] });
            row.put(
                sheet,
                match state {
                    StoredState::Failed(Some(left)) => tile.with_look(RecordLook::Failed).quiet_if(false).timed(left),
                    StoredState::Failed(None) => tile.with_look(RecordLook::Failed),
                    StoredState::Waiting | StoredState::Done => tile,
                },
            );
        }
        let shape = |((ink, is_done), path): ((Ink, bool), PathData)| {
            ink.fill().faded(if is_done { READ_OPACITY } else { 1.0 }).path(path)
        };
        paths.into_iter().map(shape).collect()
    }
}

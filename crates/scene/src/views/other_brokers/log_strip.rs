//! The strip of a partition of Kafka, or of Pulsar's topic in BookKeeper, with its records as jobs.

use super::row::{Job, ProductRow, TileRole, TileRoute};
use crate::drawing::{Sheet, StripContent};
use partitura_draw::symbols::more_records;
use partitura_draw::{Ink, PathData, Point, READ_OPACITY, RecordLook, Rect, Shape, Strip};
use partitura_engine::base::ShortMap;
use partitura_run::projections::traffic::RecordId;
use std::ops::Range;

/// How many offsets at the end of a log are searched for named records.
const SEARCHED: usize = 200;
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

/// The strip of one log.
pub(super) struct LogStrip {
    strip: Strip,
    /// The offsets of the named records, which stay in view.
    named: Vec<u64>,
}

impl LogStrip {
    /// Lays out a log in `bounds`, which is as high as a tile. `position` is the first unprocessed offset, and `id_at`
    /// returns the record at an offset.
    pub(super) fn new(
        sheet: &mut Sheet,
        row: &ProductRow,
        bounds: Rect,
        offsets: Range<u64>,
        position: u64,
        id_at: &dyn Fn(u64) -> Option<RecordId>,
    ) -> Self {
        let searched = offsets
            .clone()
            .rev()
            .take(if sheet.named.is_empty() { 0 } else { SEARCHED });
        let named = searched.filter(|offset| id_at(*offset).is_some_and(|id| sheet.is_named(id)));
        let named = named.collect();
        let content = StripContent {
            offsets,
            cursor: Some(position),
            per_s: sheet.world.rate().into(),
        };
        let strip = sheet.strip((row.number, bounds.y as u32), bounds, row.pitch(), &content);
        Self { strip, named }
    }

    /// The left edge of a record.
    pub(super) fn x(&self, offset: u64) -> f64 {
        self.strip.border(offset)
    }

    pub(super) fn centre(&self, offset: u64) -> Point {
        self.strip.cell(offset).centre()
    }

    /// Returns the offset and the bounds of each drawn record. In a band, they are a sample.
    pub(super) fn records(&self) -> Vec<(u64, Rect)> {
        let plain = self
            .strip
            .visible_records()
            .filter(|(offset, _)| !self.named.contains(offset));
        plain
            .chain(self.named.iter().map(|offset| (*offset, self.strip.cell(*offset))))
            .collect()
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
        for (offset, rect) in self.records() {
            let Some((job, state)) = record_at(offset) else {
                continue;
            };
            let is_done = state == StoredState::Done;
            let stands_out = sheet.is_named(job.id) || matches!(state, StoredState::Failed(_));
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
        let more = self.strip.has_more.then(|| more_records(&self.strip));
        paths.into_iter().map(shape).chain(more).collect()
    }
}

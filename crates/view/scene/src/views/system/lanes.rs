//! Draws the lanes of a card: the strip of a log with a cursor for each reader, or the queue of another broker.

use super::card::{Card, CardRow, RowKind};
use crate::drawing::{LogPicture, Sheet, StoredRecord, StripContent};
use crate::symptom_marks::severity_ink;
use partitura_draw::{Ink, Pitch, Point, RecordLook, Rect, Strip, around, symbols};
use partitura_engine::base::Offset;
use partitura_engine::log::Log;
use partitura_format::grouped;
use partitura_run::derived::projections::traffic::RecordId;
use partitura_run::derived::symptom::Severity;

const MAX_STRIP_HEIGHT: f64 = 44.0;
/// The height from which a lane has text.
const MIN_HEIGHT_FOR_TEXT: f64 = 13.0;
const MAX_QUEUE_TILES: u64 = 6;
/// The number of messages behind the tiles of a queue that fill half of its remaining length.
const HALF_QUEUE: f64 = 40.0;

/// The data for one lane of a card, such as a partition or a retry topic.
pub(super) struct CardLane<'w> {
    pub(super) of: RowKind,
    pub(super) label: String,
    /// The lane's log; `None` until its topic exists.
    pub(super) log: Option<&'w Log>,
    /// The next offset of each reader.
    pub(super) cursors: Vec<Offset>,
    /// The number of records behind the cursor that is furthest behind.
    pub(super) waiting: u64,
    /// The number of records that come in a second.
    pub(super) per_s: f64,
    pub(super) symptom: Option<Severity>,
}

/// A lane with its strip, which is drawn in front of its card.
pub(super) struct PlacedLane<'w> {
    lane: CardLane<'w>,
    strip: Strip,
}

impl<'w> CardLane<'w> {
    /// Creates the lane of a log without readers.
    pub(super) fn new(of: RowKind, label: String, log: Option<&'w Log>) -> Self {
        Self {
            of,
            label,
            log,
            cursors: Vec::new(),
            waiting: 0,
            per_s: 0.0,
            symptom: None,
        }
    }

    fn content(&self) -> StripContent {
        StripContent {
            offsets: self
                .log
                .map_or(Offset::ZERO..Offset::ZERO, |log| log.start()..log.end()),
            cursor: self.cursors.iter().copied().min(),
            per_s: self.per_s,
        }
    }
}

impl<'w> Card<'_, 'w> {
    /// Lays out `lanes` in the card's body, each as a label and a strip for its log. Only the labels are drawn here.
    /// All strips have the same width per record.
    pub(super) fn lanes(&mut self, lanes: Vec<CardLane<'w>>) {
        let rows = Self::rows_in(self.body, lanes.len());
        let contents = Vec::from_iter(lanes.iter().map(CardLane::content));
        for (lane, row) in lanes.into_iter().zip(rows) {
            let label = self.small(Point::new(row.x, row.centre().y), &lane.label).strong();
            // A label may take up to 45% of its row. The strip gets the rest.
            let has_label = row.h >= MIN_HEIGHT_FOR_TEXT && label.width() < 0.45 * row.w && !lane.label.is_empty();
            let left = if has_label {
                label.bounds().right() + 4.0
            } else {
                row.x + 2.0
            };
            if has_label {
                self.shapes.push(Ink::Soft.text(label));
            }

            let height = row.h.min(MAX_STRIP_HEIGHT).min(0.2 * row.w);
            let bounds = Rect::new(left, row.centre().y - height / 2.0, row.right() - left, height);
            // A cell needs no space for an offset or a key, and is a little narrower than it is high.
            let end_offset = Offset::ZERO;
            let shows_keys = false;
            let cell_width = self.sheet.cell_width(bounds, end_offset, shows_keys);
            let cells = Pitch::of_cells(bounds.w, cell_width.min(0.8 * height).max(6.0));
            // The strips of a card zoom out together. `part` identifies the card, and there is no forecast of its load.
            let part = (&self.node.name, self.node.region as u8);
            let strip = lane
                .content()
                .strip(bounds, self.sheet.zoom(part, cells, &contents, None));
            self.ports.rows.push(CardRow {
                of: lane.of,
                rect: row,
                tile_bounds: strip.slot(strip.end()),
                strip: Some(strip.clone()),
            });
            self.placed.push(PlacedLane { lane, strip });
        }
    }

    /// Fills the card's body with a queue of `waiting` messages, the first of which are `first`. Unlike a log, it keeps
    /// nothing that was processed.
    pub(super) fn queue(&mut self, waiting: u64, first: impl Iterator<Item = RecordId>) {
        let rect = self.body;
        let (width, height) = Self::tile_size(rect);
        // The head of the queue is at the right. Tiles fill at most half of the width, from there to the left.
        let front = rect.right() - 4.0;
        let y = rect.centre().y;
        let pitch = width + 3.0;
        let slot = |index: u64| around(Point::new(front - pitch * (index as f64 + 0.5), y), width, height);
        self.shapes.extend(symbols::lane(rect, None));
        let tiles = ((0.5 * rect.w / pitch) as u64).clamp(1, MAX_QUEUE_TILES);
        for (index, record) in (0..tiles.min(waiting)).zip(first) {
            self.tile(record, slot(index));
        }

        // The messages without a tile are a striped bar, which approaches the left edge but never reaches it. With
        // `HALF_QUEUE` messages it gets halfway.
        if let Some(rest @ 1..) = waiting.checked_sub(tiles) {
            let right = front - pitch * tiles as f64;
            let length = (right - rect.x) * rest as f64 / (rest as f64 + HALF_QUEUE);
            self.shapes.extend(symbols::striped(
                Rect::new(right - length, y - height / 2.0, length, height),
                Ink::Edge,
            ));
            let count = self
                .small(Point::new(right - length - 4.0, y), grouped(waiting))
                .strong()
                .end();
            if count.bounds().x > rect.x {
                self.shapes.push(Ink::Soft.text(count));
            }
        }
        self.ports.rows.push(CardRow {
            of: RowKind::Rest,
            rect,
            tile_bounds: slot(0),
            strip: None,
        });
    }
}

/// Draws the logs in the lanes of the card `id`, with the cursors of their readers and the lag of the slowest.
pub(super) fn draw_strips(sheet: &mut Sheet, id: &str, lanes: Vec<PlacedLane>) {
    let named = sheet.named.clone();
    // This lets a tile show the initial of its key.
    sheet.lists_keys = true;
    let mut cursors = Vec::new();
    for (index, PlacedLane { lane, strip }) in lanes.into_iter().enumerate() {
        let ink = lane.symptom.map(severity_ink);
        let slowest = lane.cursors.iter().copied().min();
        let id = format!("strip-{index}-of-{id}");
        // A lane without a log is drawn empty.
        let Some(log) = lane.log else {
            sheet.layer(id, symbols::open_lane(strip.rect, strip.slot(strip.end()), ink));
            continue;
        };

        // A record turns pale once every reader has passed it, unless it is named: highlighted or followed.
        let is_read = |record: &StoredRecord| {
            slowest.is_some_and(|cursor| record.offset < cursor) && named.iter().all(|(id, _)| *id != record.id)
        };
        sheet.log(&LogPicture {
            symptom: ink,
            // A named record has a tile of its own, which follows it from card to card.
            shows_names: false,
            look: &|record| RecordLook::read_if(is_read(record)),
            ..LogPicture::new(&id, log, &strip)
        });
        let cursor = |offset: &Offset| symbols::cursor(strip.border(offset.0), strip.rect, Ink::Text);
        cursors.extend(lane.cursors.iter().map(cursor));
        if strip.rect.h >= MIN_HEIGHT_FOR_TEXT
            && let Some(cursor) = slowest
        {
            sheet.count_backlog(&id, &strip, cursor, lane.waiting, ink.unwrap_or(Ink::Text));
        }
    }
    sheet.layer(format!("cursors-of-{id}"), cursors);
}

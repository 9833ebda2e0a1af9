//! Draws a lane of a card, with the backlog of records that wait in it. The scale and the bar are those of the *Flow*
//! view.

use super::card::{Card, CardRow, RowKind};
use crate::symptom_marks::severity_ink;
use partitura_draw::symbols::{Pile, striped};
use partitura_draw::{Colour, Ink, Point, Rect, around, symbols};
use partitura_engine::base::Offset;
use partitura_engine::log::{Log, LogEntry};
use partitura_format::grouped;
use partitura_run::projections::traffic::RecordId;
use partitura_run::symptom::Severity;

/// The data for one lane of a card, such as a partition or a retry topic.
pub(super) struct CardLane<'w> {
    pub(super) of: RowKind,
    pub(super) label: String,
    /// The number of records in the lane's backlog.
    pub(super) waiting: u64,
    /// The number of records at the front of the backlog that were processed before.
    pub(super) again: u64,
    /// The number of records in the log, including those already read. They are drawn behind the backlog.
    pub(super) kept: u64,
    pub(super) records: LaneRecords<'w>,
    pub(super) symptom: Option<Severity>,
}

/// The source of the records that are drawn in a lane's backlog.
pub(super) enum LaneRecords<'w> {
    /// The records of a log, from the first offset up to but excluding the second.
    Log(&'w Log, Offset, Offset),
    /// An explicit list of the first records.
    Listed(Vec<RecordId>),
}

impl CardLane<'_> {
    /// Creates a lane with a backlog of `waiting` records, the first of which are `records`.
    pub(super) fn listing(of: RowKind, label: String, waiting: u64, records: impl Iterator<Item = RecordId>) -> Self {
        Self {
            of,
            label,
            waiting,
            again: 0,
            kept: 0,
            records: LaneRecords::Listed(records.take(MAX_TILES).collect()),
            symptom: None,
        }
    }
}

const MAX_TILES: usize = 9;
/// The approximate number of records that are sampled to colour the bar of a backlog.
const STRIPES: u64 = 16;

/// Returns the ids of the records of `log` with offsets in `from..to`.
pub(super) fn records_between(log: &Log, from: Offset, to: Offset) -> impl Iterator<Item = RecordId> {
    let records = log.entries_from(from).flat_map(LogEntry::records);
    let records = records
        .skip_while(move |(offset, _)| *offset < from)
        .take_while(move |(offset, _)| *offset < to);
    records.map(|(_, record)| (record.subject, record.sequence))
}

impl Card<'_, '_> {
    /// Fills the card's body with lanes. A backlog of `half` records is about half as long as its lane.
    pub(super) fn lanes(&mut self, lanes: &[CardLane], half: f64) {
        for (lane, rect) in lanes.iter().zip(Self::rows_in(self.body, lanes.len())) {
            self.lane(lane, rect, half);
        }
    }

    fn lane(&mut self, lane: &CardLane, rect: Rect, half: f64) {
        let y = rect.centre().y;
        let tile = Self::tile_size(rect);
        let front = rect.right() - 4.0;
        self.shapes.extend(symbols::lane(rect, lane.symptom.map(severity_ink)));
        let label = self.small(Point::new(rect.x + 6.0, y), &lane.label).strong();
        let has_label = rect.h >= 13.0 && label.width() < 0.45 * rect.w && !lane.label.is_empty();
        let left = if has_label {
            label.bounds().right() + 4.0
        } else {
            rect.x + 4.0
        };
        self.shapes.extend(has_label.then(|| Ink::Soft.text(label)));
        let scale = Pile::with_tiles(0.5, front - left, tile.0, half);
        let high = (rect.h - 6.0).min(2.0 * tile.1).max(tile.1);
        if lane.kept > 0 {
            let length = scale.length(lane.kept).round();
            self.shapes.extend(striped(
                Rect::new(front - length, y - high / 2.0, length, high),
                Ink::Line,
            ));
        }
        let (first, stripes): (Vec<RecordId>, _) = match &lane.records {
            LaneRecords::Log(log, from, to) => {
                let first = records_between(log, *from, *to).take(scale.tiles as usize);
                (
                    first.collect(),
                    self.stripes(log, *from, *to, lane.waiting, scale.tiles),
                )
            }
            LaneRecords::Listed(records) => (records.clone(), vec![(0, Colour::NONE, false)]),
        };
        for (in_front, record) in (0..scale.tiles.min(lane.waiting)).zip(first) {
            self.tile(
                record,
                around(Point::new(front - scale.centre(in_front), y), tile.0, tile.1),
            );
        }
        self.shapes
            .extend(scale.pressed(lane.waiting, lane.again, &stripes, Point::new(front, y), (tile.1, high)));
        let end = front - scale.length(lane.waiting);
        let count = self
            .small(
                Point::new(end - 4.0 - if self.sheet.named.is_empty() { 0.0 } else { tile.0 }, y),
                grouped(lane.waiting),
            )
            .strong()
            .end();
        let has_count = lane.waiting > scale.tiles && rect.h >= 13.0 && count.bounds().x > left;
        let free = (left, if has_count { count.bounds().x - 6.0 } else { end });
        self.shapes
            .extend(has_count.then(|| lane.symptom.map_or(Ink::Soft, severity_ink).text(count)));
        self.ports.rows.push(CardRow {
            of: lane.of,
            rect,
            tile_bounds: around(Point::new(front - scale.centre(0), y), tile.0, tile.1),
            pile: Some((
                scale,
                if let LaneRecords::Log(_, from, _) = lane.records {
                    from
                } else {
                    Offset::MAX
                },
            )),
            free,
        });
    }

    /// Samples a backlog to colour its bar. Returns for each sample the number of records in front of it, its colour,
    /// and whether it is dimmed.
    fn stripes(&self, log: &Log, from: Offset, to: Offset, waiting: u64, tiles: u64) -> Vec<(u64, Colour, bool)> {
        if waiting <= tiles {
            return Vec::new();
        }
        // At multiples of a power of two, each stripe stays the same record while the pile moves.
        let stride = (to - from).div_ceil(STRIPES).next_power_of_two();
        let stripe = |offset: Offset| {
            let subject = records_between(log, offset.max(from), to)
                .next()
                .map(|(subject, _)| subject);
            let colour = subject.map_or(Colour::NONE, |subject| self.sheet.shown.palette.colour(subject));
            let in_front = offset.saturating_sub(from) * waiting / (to - from).max(1);
            (
                in_front,
                colour,
                subject.is_none_or(|subject| self.sheet.is_quiet(subject)),
            )
        };
        (from - from % stride..to)
            .step_by(stride as usize)
            .map(stripe)
            .collect()
    }
}

//! The layout of the logs. Text has a fixed height. Records, bars and readers share the remaining space.

use crate::drawing::{ProducerCard, Sheet};
use crate::views::log::scene::{LogScene, ReplicaLog, TopicLogs};
use crate::views::log::strip::COLUMNS;
use partitura_draw::{Course, Point, Rect};
use partitura_engine::base::Offset;
use std::ops::Range;

// The height of a record.
const MIN_TILE: f64 = 16.0;
const MAX_TILE: f64 = 92.0;
/// The height of the retention bars, as a multiple of the height of a record. `READER` is that factor for the row of a
/// group.
const LIFE: f64 = 1.3;
const READER: f64 = 0.6;
/// How much higher than a line of text the card of a group is.
pub(super) const CARD_PADDING: f64 = 5.0;
// The height of the row in which the producers' ribbon runs, in lines of text. The highest has space for a tag.
const MIN_RIBBON_LINES: f64 = 0.8;
const MAX_RIBBON_LINES: f64 = 1.7;
/// The height of a header that has the producers' card, in lines of text.
const CARD_LINES: f64 = 1.35;
/// The possible capacities of a lane, in columns. A lane moves to the next one only when it is full, so that its
/// records rarely shift.
const SLOTS: [usize; 9] = [4, 6, 8, 10, 12, 15, 19, 23, COLUMNS];

/// One replica's log with the bounds of all its parts on screen.
pub(super) struct PlacedLog<'s> {
    pub(super) topic: &'s TopicLogs,
    pub(super) replica: &'s ReplicaLog,
    /// The id of the log in the drawing, from its topic, partition and broker: `orders-0-B3`.
    pub(super) id: String,
    /// The height of a line of text.
    pub(super) line: f64,
    /// The line for the topic's retention policy. Only the first log of a topic can have one.
    pub(super) policy: Option<Rect>,
    pub(super) head: Rect,
    /// The row of the producers' ribbon. It has no height without them.
    pub(super) ribbon: Rect,
    pub(super) lifetime_bars: Rect,
    pub(super) brackets: Rect,
    pub(super) lane: Rect,
    /// The row of the records in the lane.
    pub(super) tiles: Rect,
    /// The row below the lane, for the label of the high watermark or last stable offset. Its height can be 0.
    pub(super) foot: Rect,
    pub(super) readers: Vec<Rect>,
    /// The bounds of the table with the newest record of each key.
    pub(super) latest: Option<Rect>,
    /// The x coordinate of each column's left edge, and of the last column's right edge.
    borders: Vec<f64>,
}

impl PlacedLog<'_> {
    pub(super) fn border(&self, index: usize) -> f64 {
        self.borders[index.min(self.borders.len() - 1)]
    }

    /// The part of a row that lies above or below these columns.
    pub(super) fn span(&self, columns: Range<usize>, row: Rect) -> Rect {
        let x = self.border(columns.start);
        Rect::new(x, row.y, self.border(columns.end) - x, row.h)
    }

    pub(super) fn tile(&self, index: usize) -> Rect {
        let slot = self.span(index..index + 1, self.tiles);
        let gap = (0.08 * slot.w).min(8.0);
        Rect::new(slot.x + gap, slot.y, slot.w - 2.0 * gap, slot.h)
    }

    /// The index of the column border after the log's last entry.
    pub(super) fn end(&self) -> usize {
        self.replica.strip.border(Offset::MAX)
    }

    /// The free slot for the next record.
    pub(super) fn next_slot(&self) -> Rect {
        let active = self.replica.strip.frames.last().map_or(0, |frame| frame.columns.start);
        let x = self.border(self.end().max(active));
        let pitch = (self.tiles.w / slots(self.topic) as f64).min(self.lane.right() - x);
        let gap = (0.08 * pitch).min(8.0);
        Rect::new(x + gap, self.tiles.y, pitch - 2.0 * gap, self.tiles.h)
    }

    /// The producers' card, which begins the header. `None` if the log has no row for their ribbon.
    pub(super) fn producer_card(&self, sheet: &Sheet) -> Option<ProducerCard> {
        let corner = Point::new(self.head.x, self.head.y);
        (self.ribbon.h > 0.0).then(|| ProducerCard::named(sheet, corner, "producer"))
    }

    /// The way from the producers to the free slot. It is empty if the log has no row for it.
    pub(super) fn ribbon_courses(&self, sheet: &Sheet) -> Vec<Course> {
        let Some(card) = self.producer_card(sheet) else {
            return Vec::new();
        };
        card.ribbon(
            card.rect.x + 0.5 * card.rect.h,
            self.ribbon.centre().y,
            self.next_slot(),
        )
    }
}

/// The sizes and options that all logs of a picture share.
#[derive(Clone, Copy)]
struct Scale {
    line: f64,
    tile: f64,
    /// The gap between two logs.
    gap: f64,
    has_segments: bool,
    /// Whether there is space for explanatory lines, such as the retention policy.
    has_notes: bool,
    /// Whether there is space above a lane for the producers' ribbon, and below it to label the high watermark or last
    /// stable offset.
    has_feet: bool,
}

/// Lays out the logs in `bounds`, with the highest records that fit. If space is short, the text gets smaller and the
/// optional rows are dropped. The sheet grows if that is not enough.
pub(super) fn lay_out<'s>(sheet: &mut Sheet, scene: &'s LogScene, bounds: Rect) -> Vec<PlacedLog<'s>> {
    // Outside a lesson step, nothing restricts the details.
    let is_unrestricted = sheet.style.details.is_unrestricted();
    let height = |scale| {
        let (_, bottom) = stack(scene, bounds, scale, is_unrestricted);
        bottom - bounds.y
    };
    // The smallest records, with all optional rows. `line` and `tile` are the heights of a text and of a record.
    let scale_for = |font: f64| Scale {
        line: (1.3 * font).round(),
        tile: MIN_TILE,
        gap: 3.0,
        has_segments: scene.has_segments,
        has_notes: true,
        has_feet: true,
    };

    // Switch to large text, and go back to the small one if even the lowest layout does not fit with it.
    let small_font = sheet.font;
    let small_min_font = sheet.min_font;
    sheet.emphasise_logs();
    let lowest = Scale {
        has_notes: is_unrestricted,
        has_feet: false,
        tile: 1.5 * sheet.font,
        ..scale_for(sheet.font)
    };
    if height(lowest) > bounds.h {
        sheet.font = small_font;
        sheet.min_font = small_min_font;
    }

    // Drop the optional rows that do not fit: first the notes, which the workbench always keeps, and then
    // the feet, which are the producers' ribbon and the labels below a lane.
    let mut scale = scale_for(sheet.font);
    scale.has_notes = is_unrestricted
        || height(Scale {
            tile: 1.5 * MIN_TILE,
            ..scale
        }) <= bounds.h;
    if height(scale) > bounds.h {
        scale.has_feet = false;
        scale.line = (1.2 * sheet.font).round();
    }

    // Grow the records as far as the logs fit. A record that is much higher than wide would look like a bar, so the
    // width of a column limits its height.
    let slots = scene.topics.iter().map(slots).min().unwrap_or(COLUMNS);
    let highest = (3.4 * bounds.w / slots as f64).min(0.3 * bounds.w).min(MAX_TILE);
    let grown = |tile: f64| Scale {
        tile,
        gap: (0.3 * tile - 2.0).min(24.0),
        ..scale
    };
    let candidates = (MIN_TILE as u32..=highest as u32)
        .step_by(2)
        .map(f64::from)
        .collect::<Vec<_>>();
    let fitting_count = candidates.partition_point(|tile| height(grown(*tile)) <= bounds.h);
    let tile = fitting_count.checked_sub(1).map_or(MIN_TILE, |last| candidates[last]);

    let scale = grown(tile);
    let total_height = height(scale);
    sheet.grow_to(total_height + 4.0);
    // The logs stand slightly above the middle.
    let y = bounds.y + 0.45 * (bounds.h - total_height).max(0.0);
    let (logs, _) = stack(scene, Rect { y, ..bounds }, scale, is_unrestricted);
    logs
}

/// Returns the number of columns for which the topic's lanes have space.
fn slots(topic: &TopicLogs) -> usize {
    let has_widths = topic.replicas.iter().any(|replica| !replica.widths.is_empty());
    if has_widths {
        return COLUMNS;
    }

    let longest = topic
        .replicas
        .iter()
        .map(|replica| replica.strip.columns.len())
        .max()
        .unwrap_or(0);
    SLOTS.into_iter().find(|slots| *slots >= longest).unwrap_or(COLUMNS)
}

/// Whether the picture has only one short compacted log without readers. A table of each key's newest record is then
/// drawn below it.
fn has_latest(scene: &LogScene) -> bool {
    const MAX_KEYS: usize = 8;
    let [topic] = &scene.topics[..] else { return false };
    let [replica] = &topic.replicas[..] else { return false };
    topic.is_table
        && !topic.has_transactions
        && replica.readers.is_empty()
        && replica
            .strip
            .newest_of_each_key()
            .is_some_and(|newest| newest.len() <= MAX_KEYS)
}

/// Stacks the logs from the top of `bounds`. Returns them, and the y of the bottom edge. `is_unrestricted` says that no
/// lesson step restricts the details.
fn stack(scene: &LogScene, bounds: Rect, scale: Scale, is_unrestricted: bool) -> (Vec<PlacedLog<'_>>, f64) {
    // `line` is the height of a line of text, and `tile` that of a record.
    let Scale { line, tile, .. } = scale;
    let mut y = bounds.y;
    let mut logs = Vec::new();
    // Takes the next row of this height, below the rows taken so far.
    let mut row = |height: f64| {
        y += height;
        Rect::new(bounds.x, y - height, bounds.w, height)
    };
    let pad = (0.08 * tile).clamp(2.0, 6.0);
    for topic in &scene.topics {
        // A lesson leaves out the cleanup policy of a topic that has Kafka's defaults.
        let has_policy = scale.has_notes && !topic.policy.is_empty() && (is_unrestricted || !topic.is_usual);
        // The slot for the next record needs space even if the lane is full.
        let next_slot_width = bounds.w / (slots(topic) + 1) as f64;
        for (index, replica) in topic.replicas.iter().enumerate() {
            // The rows of a log, from top to bottom. A row that is not needed has no height.
            row(if logs.is_empty() { 0.0 } else { scale.gap });
            let policy = (has_policy && index == 0).then(|| row(line));
            // The producers' ribbon leads to the replica that consumers read. `has_feet` is off if space is short.
            let has_ribbon = topic.has_producers && replica.is_read && scale.has_feet;
            let head = row(if has_ribbon {
                CARD_LINES * line
            } else {
                line + 0.5 * pad
            });
            let ribbon_height = (0.75 * tile).clamp(MIN_RIBBON_LINES * line, MAX_RIBBON_LINES * line);
            let ribbon = row(if has_ribbon { ribbon_height } else { 0.0 });
            let lifetime_bars = row(if replica.lifetimes.is_empty() {
                0.0
            } else {
                LIFE * tile + 2.0 * line
            });
            // The brackets of overlapping transactions are stacked in levels.
            let levels = replica
                .brackets
                .iter()
                .map(|bracket| bracket.level + 1)
                .max()
                .unwrap_or(1);
            let brackets = row(if topic.has_transactions {
                levels as f64 * (line + 0.4 * pad)
            } else if replica.last_batch.is_empty() {
                0.0
            } else {
                // The brackets around batches have no label.
                4.0 + 0.5 * pad
            });

            // The lane has a line for the segments' labels, and below it the records.
            let above_tiles = pad + if scale.has_segments { line } else { 0.0 };
            let lane = row(above_tiles + tile + pad);
            let tiles = Rect::new(lane.x + pad, lane.y + above_tiles, lane.w - pad - next_slot_width, tile);
            let pitch = tiles.w / slots(topic) as f64;
            // A column is one pitch wide, or a fraction of that if `widths` shows the sizes of the records.
            let right_edges = (0..replica.strip.columns.len()).scan(tiles.x, |x, column| {
                *x += pitch * replica.widths.get(column).unwrap_or(&1.0);
                Some(*x)
            });
            // The row for the labels of the high watermark and the last stable offset.
            let foot = row(if scale.has_feet && topic.has_transactions && replica.is_read {
                0.9 * line
            } else {
                0.0
            });

            let (partition, broker) = replica.id;
            logs.push(PlacedLog {
                topic,
                replica,
                id: format!("{}-{}-B{}", topic.name, partition.index, broker.0),
                line,
                policy,
                head,
                ribbon,
                lifetime_bars,
                brackets,
                lane,
                tiles,
                foot,
                readers: replica
                    .readers
                    .iter()
                    .map(|_| row((READER * tile).clamp(11.0, 44.0) + line + CARD_PADDING))
                    .collect(),
                // A single compacted log gets a table of each key's newest record.
                latest: has_latest(scene).then(|| row(0.9 * tile + 6.0 * line)),
                borders: [tiles.x].into_iter().chain(right_edges).collect(),
            });
        }
        // Reserve a row for the text about the hidden partitions.
        row(if topic.hidden > 0 { line + 4.0 } else { 0.0 });
    }
    let bottom = row(0.0).y;
    (logs, bottom)
}

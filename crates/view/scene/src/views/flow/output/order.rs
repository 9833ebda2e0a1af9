//! The named records, listed in the order in which they were read.

use crate::drawing::Sheet;
use crate::palette::record_of;
use crate::views::flow::consumers::Card;
use crate::views::flow::partitions::Row;
use crate::views::flow::{Flow, names};
use partitura_draw::{Course, Ink, Label, PathData, Point, RecordLook, Rect, Shape, Tile};
use partitura_format::ordinal;
use partitura_run::derived::projections::traffic::{Handler, HandlingOutcome, NamedRecord, RecordId};
use tiny_sort::stable::sort_by_key;

/// The most height of an entry, in multiples of the font size.
const MAX_PITCH_EMS: f64 = 6.0;
const RADIUS: f64 = 9.0;
const PADDING: f64 = 4.0;
/// Tells the listed records from those in the logs.
const LISTED: u16 = Row::INSTANCE + (1 << 12);

/// A named record that was read.
pub(in crate::views::flow) struct ReadRecord {
    id: RecordId,
    name: String,
    handler: Handler,
    /// The record's position in the order of sending, from 1.
    rank: usize,
    look: RecordLook,
}

/// Returns the named records that were read, in the order of reading.
pub(super) fn read_records(sheet: &Sheet, flow: &Flow) -> Vec<ReadRecord> {
    let sent = names::named(sheet, flow);
    // A record's rank is its place in the order of sending, and its `turn` that in the order of reading.
    let mut read: Vec<(usize, &NamedRecord)> = (1..).zip(sent).filter(|(_, record)| record.handled.is_some()).collect();
    sort_by_key(&mut read, |(_, record)| record.turn);

    let listed = |&(rank, named): &(usize, &NamedRecord)| {
        let (handler, handled) = named.handled?;
        let (_, label) = sheet.named.iter().find(|(id, _)| *id == named.id)?;
        let (subject, sequence) = named.id;
        // A record is late if a newer one with the same key was read before it. Only records in this list count.
        let overtakes = |(_, other): &(usize, &NamedRecord)| {
            let (other_subject, other_sequence) = other.id;
            other.turn < named.turn && other_subject == subject && other_sequence > sequence
        };
        Some(ReadRecord {
            id: named.id,
            name: label.clone()?,
            handler,
            rank,
            look: match handled.outcome {
                HandlingOutcome::Skipped => RecordLook::Skipped,
                _ if read.iter().any(overtakes) => RecordLook::Late,
                _ => RecordLook::Plain,
            },
        })
    };
    read.iter().filter_map(listed).collect()
}

pub(super) fn description(records: &[ReadRecord]) -> Option<String> {
    let names = Vec::from_iter(records.iter().map(|record| &*record.name));
    (!names.is_empty()).then(|| format!("Read in this order: {}.", names.join("; ")))
}

/// Draws the named records in `column`, in the order of reading. Each of the read `records` has a box with a line from
/// its consumer. Each unread one has an empty box.
pub(super) fn shapes(
    sheet: &mut Sheet,
    flow: &Flow,
    column: Rect,
    records: &[ReadRecord],
    cards: &[Card],
) -> Vec<Shape> {
    // A listed record has its name here. On a phone it loses the one in its log, which would cover other records.
    if sheet.is_narrow() {
        let is_listed = |tile: &&mut Tile| records.iter().any(|record| record_of(tile) == Some(record.id));
        for tile in sheet.drawing.tiles.iter_mut().filter(is_listed) {
            tile.title.iter_mut().for_each(String::clear);
        }
    }

    // An order needs at least two boxes.
    let count = names::named(sheet, flow).len().max(2);
    let entry_pitch = (column.h / count as f64).min(MAX_PITCH_EMS * sheet.font);
    let gap = (0.14 * entry_pitch).min(sheet.font);
    let top = column.centre().y - (entry_pitch * count as f64 - gap) / 2.0;

    let mut shapes = Vec::new();
    let mut arrows = PathData::default();
    for index in 0..count {
        let entry = Rect::new(column.x, top + entry_pitch * index as f64, column.w, entry_pitch - gap);
        if index > 0 {
            let tip = Point::new(entry.centre().x, entry.y - 0.3 * gap);
            // An arrowhead in the gap above the entry. The first point only makes it point down.
            arrows.add_arrow(Point::new(tip.x, 0.0), tip, 0.4 * gap);
        }
        let Some(record) = records.get(index) else {
            shapes.push(Ink::Edge.stroke(1.0).dashed().rect(entry, RADIUS));
            continue;
        };

        let card = cards
            .iter()
            .find(|card| card.node().map(Handler::Node) == Some(record.handler));
        let line = card.map(|card| Course::Horizontal(card.exit(), Point::new(entry.x, entry.centre().y)));
        shapes.extend(line.map(|line| Ink::Soft.stroke(1.5).path(line.path())));
        let (edge_ink, edge_width) = if record.look == RecordLook::Late {
            (Ink::Warn, 2.0)
        } else {
            (Ink::Edge, 1.0)
        };
        shapes.push(Ink::Panel.fill().edged(edge_ink, edge_width).rect(entry, RADIUS));

        let has_rank = records.len() > 1;
        let (bounds, labels) = content(sheet, record, entry, has_rank);
        shapes.extend(labels.into_iter().map(Shape::Text));
        // The tile travels along the line. It needs no name, because that is among the labels.
        let shows_key = true;
        let tile = sheet
            .keyed_tile(record.id, LISTED, bounds, shows_key)
            .with_look(record.look)
            .without_name();
        sheet.record(tile.along(line.into_iter().flat_map(Course::points)));
    }
    shapes.push(Ink::Soft.stroke(1.5).path(arrows));
    shapes
}

/// Returns the bounds of an entry's tile, and its texts. A low entry has only the name, beside the tile. A high one has
/// the name below the tile and, if it `has_rank`, a text such as `sent 2nd` beside it.
fn content(sheet: &Sheet, record: &ReadRecord, entry: Rect, has_rank: bool) -> (Rect, Vec<Label>) {
    let font = sheet.font;
    let inner = entry.inset(PADDING);
    let tile_side = (1.4 * font).min(inner.h);
    let lines_below_tile = ((inner.h - tile_side - 3.0) / font) as usize;
    if lines_below_tile == 0 {
        let tile = Rect::new(
            inner.x + 1.0,
            entry.centre().y - tile_side / 2.0,
            tile_side.min(0.2 * inner.w),
            tile_side,
        );
        let beside = Rect::new(
            tile.right() + PADDING,
            entry.y,
            entry.right() - tile.right() - PADDING,
            entry.h,
        );
        return (tile, wrapped(sheet, &record.name, beside));
    }

    let tile = Rect::new(inner.x + 2.0, inner.y + 2.0, tile_side, tile_side);
    let below = Rect::new(
        inner.x,
        tile.bottom() + 2.0,
        inner.w + PADDING,
        inner.bottom() - tile.bottom(),
    );
    let mut labels = wrapped(sheet, &record.name, below);
    let ink = if record.look == RecordLook::Late {
        Ink::Warn
    } else {
        Ink::Soft
    };
    let left = tile.right() + 1.5 * PADDING;
    // A bare `2nd` would be taken for the order of reading, so the label is drawn in full or not at all.
    let rank = sheet.text(left, tile.centre().y, ink, format!("sent {}", ordinal(record.rank)));
    if has_rank && rank.width() <= entry.right() - left {
        labels.push(rank);
    }
    (tile, labels)
}

/// Sets `text` in `bounds`, on two lines if it is too long for one and there is space.
fn wrapped(sheet: &Sheet, text: &str, bounds: Rect) -> Vec<Label> {
    let y = bounds.centre().y;
    let line = |y: f64, text: &str| sheet.text(bounds.x, y, Ink::Text, text);
    let spaces = text.match_indices(' ').map(|(index, _)| index);
    let middle_space = spaces.min_by_key(|index| index.abs_diff(text.len() / 2));
    let should_wrap = line(y, text).width() > bounds.w && bounds.h >= 2.0 * sheet.font;
    let lines = if should_wrap && let Some(index) = middle_space {
        vec![
            line(y - 0.5 * sheet.font, &text[..index]),
            line(y + 0.5 * sheet.font, &text[index + 1..]),
        ]
    } else {
        vec![line(y, text)]
    };
    lines.into_iter().map(|line| line.fit(bounds.w)).collect()
}

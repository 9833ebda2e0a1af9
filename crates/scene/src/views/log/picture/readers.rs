//! Draws a group below a log: its cursor with a line to its consumer, and to the left the records that it has processed.

use super::layout::{CARD_PADDING, PlacedLog};
use super::records::tile;
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use crate::views::log::readers::{GroupReadProgress, ReaderCount};
use crate::views::log::strip::ColumnContent;
use partitura_draw::symbols::{self, ConsumerCard, ConsumerStatus, ConsumerSymbol};
use partitura_draw::{Ink, Label, PathData, Point, RecordLook, Rect, Shape, Tile, around, draw_tiles, text_at};
use partitura_lesson::IntendedSymptom;

pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    for (reader, row) in log.replica.readers.iter().zip(&log.readers) {
        let card_height = log.line + CARD_PADDING;
        let way = Rect {
            h: row.h - card_height,
            ..*row
        };
        let x = log.border(reader.reach);
        let name = text_at(0.0, 0.0, sheet.font, &reader.group).strong().fit(0.5 * row.w);
        let width = name.width() + 1.7 * card_height;
        let left = (x - 0.5 * card_height).min(row.right() - width).max(row.x);
        let marked = Rect::new(left, way.bottom(), width, card_height);

        let line = PathData::lines(&[(x, log.lane.bottom()), (x, marked.y)]);
        let paint = match reader.status {
            ConsumerStatus::Works => Ink::Edge.stroke(3.0).flat().faded(0.45),
            _ => Ink::Edge.stroke(2.0).dashed(),
        };
        // The line of a later group passes behind the card of an earlier one.
        sheet.back.push(paint.path(line));
        let mut shapes = vec![symbols::cursor(x, log.lane, Ink::Text)];
        // The copies only tell something if a group may not get what it has passed.
        if log.topic.has_transactions || !reader.skipped.is_empty() || !reader.counts.is_empty() {
            shapes.extend(got(sheet, log, reader, way));
        }
        let card = ConsumerCard {
            symbol: ConsumerSymbol::new(reader.status),
            name: name.text,
            notes: Vec::new(),
            role: None,
            font: sheet.font,
        };
        shapes.extend(card.shapes(marked));
        let (labels, said) = fitting_labels(
            reader,
            Rect {
                x: row.x,
                w: row.w,
                ..marked
            },
            marked,
            sheet.font,
        );
        let whole = labels.iter().fold(marked, |all, label| all.union(&label.bounds()));
        shapes.extend(labels.into_iter().map(Shape::Text));
        sheet.layer(format!("reader-{}-{}", reader.group, log.id), shapes);
        sheet.keep_clear(marked);
        sheet.keep_clear(Rect { w: x - way.x, ..way });
        let is_shown = log.topic.is_shown && reader.group == sheet.focus.group().name();
        if is_shown && log.replica.id.0.index == 0 {
            sheet.target(Target::Group, marked);
        }
        if let Some(number) = reader.owner {
            sheet.target(Target::Consumer(number), marked);
        }
        let click = reader.owner.map(Target::Consumer).or(is_shown.then_some(Target::Group));
        sheet.say(said.clone());
        sheet
            .hotspot(
                format!("reader-{}-{}", reader.group, log.id),
                whole,
                said,
                click.map_or(Click::NOTHING, Click::on),
            )
            .value = Some(reader.got.len() as u64);
    }
}

/// Draws a small tile for each record that the group has processed, and a cross for each that it has skipped.
fn got(sheet: &Sheet, log: &PlacedLog, reader: &GroupReadProgress, way: Rect) -> Vec<Shape> {
    let has_skipped = reader
        .counts
        .iter()
        .any(|count| count.fault == Some(IntendedSymptom::Skipped));
    let mut tiles = Vec::new();
    let mut shapes = Vec::new();
    for (index, column) in log.replica.strip.columns.iter().enumerate().take(reader.reach) {
        let side = (0.72 * way.h).min(log.tile(index).w);
        let rect = around(
            Point::new(log.tile(index).centre().x, way.centre().y + 0.05 * way.h),
            side,
            side,
        );
        if reader.got.contains(&index) {
            let plain = |tile: Tile| Tile {
                title: None,
                ..tile.with_look(RecordLook::Plain)
            };
            tiles.extend(tile(sheet, log, index, rect).map(plain));
        } else if reader.skipped.contains(&index)
            || has_skipped && matches!(column.content, ColumnContent::Record { .. })
        {
            shapes.extend(symbols::cross_symbol(rect.centre(), 0.45 * side, Ink::Bad));
        }
    }
    shapes.extend(draw_tiles(tiles.iter()));
    shapes
}

/// Returns the group's labels that fit into `row`, on the wider side of its `card`, and the text of all as a sentence.
fn fitting_labels(reader: &GroupReadProgress, row: Rect, card: Rect, font: f64) -> (Vec<Label>, String) {
    let label = |text: &str, ink: Ink| text_at(0.0, row.centre().y, font, text).ink(ink);
    let count = |count: &ReaderCount| label(&count.label, count.fault.map_or(Ink::Text, |_| Ink::Bad)).strong();
    let mut all = Vec::from_iter(reader.counts.iter().map(count));
    all.extend([
        label(reader.level, Ink::Soft).mono(),
        label(&reader.status(), Ink::Soft),
    ]);
    all.retain(|label| !label.text.is_empty());
    let texts = std::iter::once(reader.group.as_str()).chain(all.iter().map(|label| label.text.as_str()));
    let said = format!("Group {}.", Vec::from_iter(texts).join(", "));

    let gap = 0.6 * font;
    let is_left = card.x - row.x > row.right() - card.right();
    let space = if is_left {
        card.x - row.x
    } else {
        row.right() - card.right()
    };
    let mut used = 0.0;
    all.retain_mut(|label| {
        let end = used + gap + label.width();
        if end > space {
            return false;
        }
        label.at.x = if is_left {
            card.x - end
        } else {
            card.right() + used + gap
        };
        used = end;
        true
    });
    (all, said)
}

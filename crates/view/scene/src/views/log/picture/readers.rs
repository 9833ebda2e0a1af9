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

/// Draws each group that reads `log`: its cursor, the records that it has processed, and its card with labels.
pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    for (reader, row) in log.replica.readers.iter().zip(&log.readers) {
        let card_height = log.line + CARD_PADDING;
        let records_row = Rect {
            h: row.h - card_height,
            ..*row
        };
        // The cursor is at the column border up to which the group has read. The card hangs below it, as far as the row
        // allows, and is as wide as the name and the symbol.
        let cursor_x = log.border(reader.reach);
        let name = text_at(0.0, 0.0, sheet.font, &reader.group).strong().fit(0.5 * row.w);
        let width = name.width() + 1.7 * card_height;
        let left = (cursor_x - 0.5 * card_height).min(row.right() - width).max(row.x);
        let card_bounds = Rect::new(left, records_row.bottom(), width, card_height);

        let line = PathData::lines(&[(cursor_x, log.lane.bottom()), (cursor_x, card_bounds.y)]);
        let paint = match reader.status {
            ConsumerStatus::Works => Ink::Edge.stroke(3.0).flat().faded(0.45),
            _ => Ink::Edge.stroke(2.0).dashed(),
        };
        // The line of a later group passes behind the card of an earlier one.
        sheet.back.push(paint.path(line));
        let mut shapes = vec![symbols::cursor(cursor_x, log.lane, Ink::Text)];
        // The processed records get small tiles only if they can differ from the records before the cursor: with
        // transactions, skipped records, or `counts` of missed or repeated ones.
        if log.topic.has_transactions || !reader.skipped.is_empty() || !reader.counts.is_empty() {
            shapes.extend(processed_records(sheet, log, reader, records_row));
        }
        let card = ConsumerCard {
            symbol: ConsumerSymbol::new(reader.status),
            name: name.text,
            notes: Vec::new(),
            role: None,
            font: sheet.font,
        };
        shapes.extend(card.shapes(card_bounds));

        let (labels, description) = fitting_labels(
            reader,
            Rect {
                x: row.x,
                w: row.w,
                ..card_bounds
            },
            card_bounds,
            sheet.font,
        );
        let hotspot_bounds = labels.iter().fold(card_bounds, |all, label| all.union(&label.bounds()));
        // The line of a later group passes behind the labels.
        shapes.extend(labels.into_iter().flat_map(|label| Ink::Paper.behind(label)));
        sheet.layer(format!("reader-{}-{}", reader.group, log.id), shapes);
        sheet.keep_clear(card_bounds);
        sheet.keep_clear(Rect {
            w: cursor_x - records_row.x,
            ..records_row
        });

        let is_shown = log.topic.is_shown && reader.group == sheet.focus.group().name();
        // A group has a card at each partition. A step that highlights the group marks the one at partition 0.
        let (partition, _) = log.replica.id;
        if is_shown && partition.index == 0 {
            sheet.target(Target::Group, card_bounds);
        }
        if let Some(number) = reader.owner {
            sheet.target(Target::Consumer(number), card_bounds);
        }
        let click = reader.owner.map(Target::Consumer).or(is_shown.then_some(Target::Group));
        sheet.say(description.clone());
        sheet
            .hotspot(
                format!("reader-{}-{}", reader.group, log.id),
                hotspot_bounds,
                description,
                click.map_or(Click::NOTHING, Click::on),
            )
            .value = Some(reader.got.len() as u64);
    }
}

/// Draws a small tile for each record that the group has processed, and a cross for each that it has skipped.
fn processed_records(sheet: &Sheet, log: &PlacedLog, reader: &GroupReadProgress, row: Rect) -> Vec<Shape> {
    // If the group has records that it will never read, every record that it has passed without processing is one of
    // them.
    let has_missed_records = reader
        .counts
        .iter()
        .any(|count| count.fault == Some(IntendedSymptom::Skipped));
    let mut tiles = Vec::new();
    let mut shapes = Vec::new();
    // `reach` is the number of columns that the group has passed, and `got` lists those that it has processed.
    for (index, column) in log.replica.strip.columns.iter().enumerate().take(reader.reach) {
        let side = (0.72 * row.h).min(log.tile(index).w);
        let rect = around(
            Point::new(log.tile(index).centre().x, row.centre().y + 0.05 * row.h),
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
            || has_missed_records && matches!(column.content, ColumnContent::Record { .. })
        {
            shapes.extend(symbols::cross_symbol(rect.centre(), 0.45 * side, Ink::Bad));
        }
    }
    shapes.extend(draw_tiles(tiles.iter()));
    shapes
}

/// Returns the group's labels that fit into `row`, on the wider side of its `card`, and the text of all as a sentence.
/// They are its counts of missed or repeated records, its isolation level, and its status.
fn fitting_labels(reader: &GroupReadProgress, row: Rect, card: Rect, font: f64) -> (Vec<Label>, String) {
    let label = |text: &str, ink: Ink| text_at(0.0, row.centre().y, font, text).ink(ink);
    let count = |count: &ReaderCount| label(&count.label, count.fault.map_or(Ink::Text, |_| Ink::Bad)).strong();
    let mut labels = Vec::from_iter(reader.counts.iter().map(count));
    labels.extend([
        label(reader.level, Ink::Soft).mono(),
        label(&reader.status(), Ink::Soft),
    ]);
    labels.retain(|label| !label.text.is_empty());
    let texts = std::iter::once(reader.group.as_str()).chain(labels.iter().map(|label| label.text.as_str()));
    let description = format!("Group {}.", Vec::from_iter(texts).join(", "));

    let gap = 0.6 * font;
    let is_left = card.x - row.x > row.right() - card.right();
    let space = if is_left {
        card.x - row.x
    } else {
        row.right() - card.right()
    };
    let mut used_width = 0.0;
    labels.retain_mut(|label| {
        let end = used_width + gap + label.width();
        if end > space {
            return false;
        }
        label.at.x = if is_left {
            card.x - end
        } else {
            card.right() + used_width + gap
        };
        used_width = end;
        true
    });
    (labels, description)
}

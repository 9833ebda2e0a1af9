//! Draws a group below a log: its cursor with a line to its consumer, and to the left the records that it has processed.

use super::layout::PlacedLog;
use super::records::tile;
use crate::drawing::{Click, ReaderLine, Sheet};
use crate::target::Target;
use crate::views::log::readers::GroupReadProgress;
use crate::views::log::strip::ColumnContent;
use partitura_draw::symbols::{self, ConsumerStatus, ConsumerSymbol};
use partitura_draw::{Ink, Label, Point, RecordLook, Rect, Shape, Tile, around, draw_tiles, text_at};
use partitura_lesson::IntendedSymptom;

/// The length of the line from a cursor to its consumer, in multiples of the consumer's radius.
const LINE_LENGTH: f64 = 2.0;

pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    for (reader, row) in log.replica.readers.iter().zip(&log.readers) {
        let way = Rect {
            h: row.h - log.line,
            ..*row
        };
        let radius = 0.42 * way.h;
        let y = way.centre().y + 0.05 * way.h;
        let x = log.border(reader.reach);
        let symbol_x = (x + LINE_LENGTH * radius).min(row.right() - 2.0 * radius);
        let symbol = Rect::new(symbol_x, y - radius, 2.0 * radius, 2.0 * radius);
        let lane = Rect {
            w: symbol.x.max(x) - log.lane.x,
            ..log.lane
        };
        let line = ReaderLine::new(lane, x, y, Some(Point::new(lane.right(), y)));
        let mut shapes = match reader.mood {
            ConsumerStatus::Works => vec![line.live(3.0), line.cursor(Ink::Text)],
            _ => vec![line.idle(Ink::Edge), line.cursor(Ink::Text)],
        };
        // The copies only tell something if a group may not get what it has passed.
        if log.topic.has_transactions || !reader.skipped.is_empty() || !reader.counts.is_empty() {
            shapes.extend(got(sheet, log, reader, way));
        }
        let consumer = ConsumerSymbol {
            number: reader.owner.filter(|_| radius >= 12.0 && !sheet.style.is_simplified),
            ..ConsumerSymbol::new(reader.mood)
        };
        shapes.extend(consumer.shapes(symbol.centre(), radius));
        let (labels, said) = fitting_labels(
            reader,
            Rect::new(row.x, way.bottom(), row.w, log.line),
            symbol.centre().x,
            sheet.font,
        );
        let whole = labels.iter().fold(symbol, |all, label| all.union(&label.bounds()));
        // A step's outline includes the group's name if that is right below the consumer.
        let name = labels.first().map(Label::bounds).filter(|name| name.right() > symbol.x);
        let marked = name.map_or(symbol, |name| symbol.union(&name));
        shapes.extend(labels.into_iter().map(Shape::Text));
        sheet.layer(format!("reader-{}-{}", reader.group, log.id), shapes);
        sheet.keep_clear(Rect {
            w: symbol.right() - way.x,
            ..way
        });
        let is_shown = log.topic.is_shown && reader.group == sheet.world.group().name();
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
        let side = (0.62 * way.h).min(log.tile(index).w);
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

/// Returns the group's labels that fit into `row`, placed close to the x `near`, and the text of all labels as a
/// sentence.
fn fitting_labels(reader: &GroupReadProgress, row: Rect, near: f64, font: f64) -> (Vec<Label>, String) {
    let label = |text: &str, ink: Ink| text_at(0.0, row.centre().y, font, text).ink(ink);
    let mut all = vec![label(&reader.group, Ink::Text).strong().fit(row.w)];
    all.extend(
        reader
            .counts
            .iter()
            .map(|count| label(&count.label, count.fault.map_or(Ink::Text, |_| Ink::Bad)).strong()),
    );
    all.extend([
        label(reader.level, Ink::Soft).mono(),
        label(&reader.status(), Ink::Soft),
    ]);
    all.retain(|label| !label.text.is_empty());
    let said = format!(
        "Group {}.",
        Vec::from_iter(all.iter().map(|label| label.text.as_str())).join(", ")
    );
    let gap = 0.6 * font;
    let mut width = 0.0;
    all.retain(|label| {
        let fits = width + label.width() <= row.w;
        width += if fits { label.width() + gap } else { 0.0 };
        fits
    });
    let mut x = (near - all.first().map_or(0.0, Label::width) / 2.0)
        .min(row.right() - width + gap)
        .max(row.x);
    for label in &mut all {
        label.at.x = x;
        x += label.width() + gap;
    }
    (all, said)
}

//! Draws the lines of a join. A record stands left of its table row.

use super::journey::Journey;
use super::lines::LineKind;
use super::tasks::{PlacedLine, Task};
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::{cross_symbol, tick_symbol};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around, symbols, text_at};
use partitura_engine::base::KeyId;
use partitura_lesson::IntendedSymptom;

/// The bounds of the parts of a join's line, from left to right.
pub(super) struct LineLayout {
    /// The bounds of the tick or cross.
    symbol: Rect,
    pub(super) record: Rect,
    pub(super) row: Rect,
}

impl LineLayout {
    /// Divides a line into a symbol, the record and the table row, from left to right. On a narrow line the record
    /// gives up space to the row.
    pub(super) fn new(line: Rect) -> Self {
        // The side of the symbol. The `max` keeps the upper limit above the lower one, or `clamp` would panic.
        let symbol = (0.62 * line.h).clamp(13.0, 0.12 * line.w.max(110.0));
        // The gaps take 6 pixels before the record, and 4 before the row.
        let rest = line.w - symbol - 10.0;
        let record_share = if rest > 180.0 { 0.43 } else { 0.27 };
        let record = Rect::new(line.x + symbol + 6.0, line.y, rest * record_share, line.h);
        Self {
            symbol: around(Point::new(line.x + symbol / 2.0, line.centre().y), symbol, symbol),
            record,
            row: Rect::new(record.right() + 4.0, line.y, rest - record.w, line.h),
        }
    }
}

/// Returns the label on a record's tile, such as `Anna: Bern`.
pub(super) fn reading(sheet: &Sheet, key: KeyId, journey: Option<&Journey>) -> String {
    let key = sheet.shown.palette.text(key);
    match journey.and_then(|journey| journey.value) {
        Some(value) => format!("{key}: {}", sheet.focus.dictionary().value_text(value)),
        None => key.to_owned(),
    }
}

/// Draws the lines of a join on each task's card. If a record has missed its table row because another task has that
/// row, a dashed line links the two.
pub(super) fn draw(sheet: &mut Sheet, tasks: &[Task]) {
    for task in tasks {
        let mut shapes = Vec::new();
        for placed in task.lines.iter().filter(|placed| placed.kind != LineKind::Count) {
            shapes.extend(line_shapes(sheet, placed));
            describe(sheet, task, placed);
        }
        sheet.layer(format!("rows-{}", task.index), shapes);
    }

    // Connect at most two records that have found no row to that row in another task. Skip the keys that are dimmed,
    // and rows that are still on their way (count 0).
    let misses = tasks.iter().flat_map(|task| &task.lines);
    let misses = misses.filter(|miss| miss.kind == LineKind::Miss && miss.line.record.is_some());
    let pairs = misses.filter(|miss| !sheet.is_dimmed(miss.key)).filter_map(|miss| {
        let row = tasks.iter().find_map(|task| task.line(LineKind::Row, miss.key))?;
        (row.line.count > 0).then_some((miss, row))
    });
    let shapes = pairs
        .take(2)
        .flat_map(|(miss, row)| gap_between(sheet, miss, row))
        .collect();
    sheet.layer("gaps", shapes);
}

/// Returns the shapes of a line on a task's card: the key's table row or its absence, and a tick or a cross. The
/// stream record itself is drawn with the moving records.
fn line_shapes(sheet: &Sheet, placed: &PlacedLine) -> Vec<Shape> {
    let layout = LineLayout::new(placed.rect);
    let line = &placed.line;
    let row = layout.row;
    let symbol_centre = layout.symbol.centre();
    let symbol_radius = layout.symbol.w / 2.0;
    let colour = Ink::Key(sheet.shown.palette.colour(placed.key));
    let label = |text: String| {
        let size = (0.46 * row.h).min(row.w / 10.0).clamp(sheet.min_font, 15.0);
        let label = text_at(row.centre().x, row.centre().y, size, text);
        label.strong().middle().fit_parts(row.w - 4.0)
    };
    let mut shapes = Vec::new();
    let fault_ink = sheet.shown.ink_of(IntendedSymptom::Dropped);
    match (placed.kind, line.record) {
        // A table row shows once it, or a record that was joined with it, has arrived at the task. Such a record gets a
        // tick.
        (LineKind::Row, record) if line.count > 0 || record.is_some() => {
            shapes.push(colour.fill().record(row));
            let row_text = reading(sheet, placed.key, line.row);
            shapes.push(Ink::OnKey.text(label(row_text)));
            if record.is_some() {
                shapes.extend(tick_symbol(symbol_centre, symbol_radius));
            }
        }
        (LineKind::Miss | LineKind::Dropped, Some(_)) => {
            let is_miss = placed.kind == LineKind::Miss;
            if is_miss {
                shapes.push(fault_ink.fill().faded(0.12).record(row));
                shapes.push(symbols::empty_slots([row], fault_ink));
            }
            shapes.push(fault_ink.text(label(if is_miss { "no row" } else { "dropped" }.to_owned())));
            shapes.extend(cross_symbol(symbol_centre, symbol_radius, fault_ink));
        }
        _ => {}
    }
    shapes
}

fn describe(sheet: &mut Sheet, task: &Task, placed: &PlacedLine) {
    let key = sheet.shown.palette.text(placed.key);
    let index = task.index;
    let (kind, description) = match (placed.kind, placed.line.record) {
        (LineKind::Row, Some(_)) => ("joined", format!("A record of {key} has found its row in P{index}.")),
        (LineKind::Miss, Some(_)) => ("missed", format!("A record of {key} has found no row in P{index}.")),
        (LineKind::Dropped, Some(_)) => ("dropped", format!("A record of {key} was dropped: no key or no value.")),
        (LineKind::Row, None) if placed.line.count > 0 => ("row", format!("The row of {key} is in P{index}.")),
        _ => return,
    };
    let id = format!("{kind}-{index}-{key}");
    sheet.say(description.clone());
    sheet.hotspot(id, placed.rect, description, Click::NOTHING);
}

/// Returns a dashed line from the empty slot where a record found no row to that `row` in another task, and a frame
/// around the row.
fn gap_between(sheet: &Sheet, miss: &PlacedLine, row: &PlacedLine) -> [Shape; 2] {
    let fault = sheet.shown.ink_of(IntendedSymptom::Dropped);
    let hole = LineLayout::new(miss.rect).row;
    let row = LineLayout::new(row.rect).row.inset(-2.5);
    // The line leaves both to the right, and runs vertically at this x.
    let x = row.right() + (0.036 * sheet.size.0).max(11.0);
    let corners = [
        Point::new(hole.right(), hole.centre().y),
        Point::new(x, hole.centre().y),
        Point::new(x, row.centre().y),
        Point::new(row.right(), row.centre().y),
    ];
    [
        fault.stroke(2.5).dashed().path(PathData::rounded(&corners, 14.0)),
        fault.stroke(2.0).record(row),
    ]
}

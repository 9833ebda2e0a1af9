//! Draws the counts of each task. A key's count is a bar inside the outline of its total over all tasks.

use super::lines::LineKind;
use super::tasks::{PlacedLine, Task};
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::{cross_symbol, tick_symbol};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, text_at};
use partitura_engine::base::KeyId;
use partitura_engine::sim::Focus;
use partitura_format::{compact_down, grouped};

/// The scale of all bars.
#[derive(Clone, Copy)]
pub(super) struct CountScale {
    /// The count that fills a line. It is a power of two, so that the scale seldom changes.
    longest: u64,
}

impl CountScale {
    pub(super) fn new(app: Focus, tasks: &[Task]) -> Self {
        let totals = counts(tasks).map(|placed| app.counts(Some(placed.key)).sum::<u64>());
        Self {
            longest: totals.max().unwrap_or(0).max(8).next_power_of_two(),
        }
    }

    /// Returns the part of `line` that spans the counts from `from` to `to`.
    pub(super) fn part(self, line: Rect, from: u64, to: u64) -> Rect {
        let unit = 0.52 * line.w / self.longest as f64;
        let x = line.x + 0.28 * line.w + from as f64 * unit;
        Rect::new(x, line.y, to.saturating_sub(from) as f64 * unit, line.h)
    }
}

fn counts<'t, 'j>(tasks: &'t [Task<'j>]) -> impl Iterator<Item = &'t PlacedLine<'j>> {
    let lines = tasks.iter().flat_map(|task| &task.lines);
    lines.filter(|placed| placed.kind == LineKind::Count && placed.line.count > 0)
}

/// Returns a key's total over all tasks: the sum of the drawn counts, or the application's own total if some are not
/// drawn.
fn total(app: Focus, tasks: &[Task], key: KeyId) -> u64 {
    let drawn = tasks.iter().filter_map(|task| task.line(LineKind::Count, key));
    let (lines, sum) = drawn.fold((0, 0), |(lines, sum), placed| (lines + 1, sum + placed.line.count));
    if lines < app.counts(Some(key)).count() {
        app.counts(Some(key)).sum()
    } else {
        sum
    }
}

/// Draws a bar for each key that a task has counted, and a bracket that links the parts of a count that is split
/// across tasks.
pub(super) fn draw(sheet: &mut Sheet, app: Focus, tasks: &[Task]) {
    let bars = CountScale::new(app, tasks);
    for task in tasks {
        let mut shapes = Vec::new();
        for placed in counts(std::slice::from_ref(task)) {
            let count = placed.line.count;
            let total = total(app, tasks, placed.key);
            shapes.extend(bar(sheet, bars, placed, total));
            let key = sheet.shown.palette.text(placed.key);
            let description = format!(
                "P{} has counted {} of {} for {key}.",
                task.index,
                grouped(count),
                grouped(total)
            );
            let id = format!("count-{}-{key}", task.index);
            sheet.say(description.clone());
            sheet.hotspot(id, placed.rect, description, Click::NOTHING).value = Some(count);
        }
        sheet.layer(format!("counts-{}", task.index), shapes);
    }

    // Only the first count that is split across tasks gets a bracket.
    let parts = |key: KeyId| -> Vec<Rect> {
        let own = counts(tasks).filter(|placed| placed.key == key);
        own.map(|placed| placed.rect).collect()
    };
    let keys = counts(tasks)
        .map(|placed| placed.key)
        .filter(|key| !sheet.is_dimmed(*key));
    let split = keys.map(parts).find(|parts| parts.len() > 1);
    let shapes = split.map(|parts| bracket(&parts, sheet.size.0)).into_iter().collect();
    sheet.layer("split", shapes);
}

/// Draws a key's count in one task. If the key's `total` is higher, the rest is a dashed outline.
fn bar(sheet: &Sheet, bars: CountScale, placed: &PlacedLine, total: u64) -> Vec<Shape> {
    // `bars.part(line, from, to)` is the part of the line that stands for the counts `from..to`.
    let line = placed.rect;
    let count = placed.line.count;
    let palette = &sheet.shown.palette;
    // A key is dimmed while other keys are highlighted.
    let is_dimmed = sheet.is_dimmed(placed.key);
    let is_partial = count < total;

    let mut path = PathData::default();
    let unit_cell = bars.part(line, 0, 1);
    // Each record is a cell of its own if a cell is wide enough to be seen as one.
    if unit_cell.w >= 7.0 {
        (0..count).for_each(|index| path.add_record(bars.part(line, index, index + 1).inset(1.0)));
    } else {
        path.add_box(bars.part(line, 0, count), 2.0);
    }
    let colour = Ink::without_letters(palette.colour(placed.key));
    let mut shapes = vec![colour.fill().faded(if is_dimmed { 0.45 } else { 1.0 }).path(path)];

    // From left to right, the line has the key's name, the bar, the count, and a tick or a cross.
    let y = line.centre().y;
    let font = sheet.font.min(line.h).max(sheet.min_font);
    let radius = (0.4 * line.h).min(0.035 * line.w).max(6.0);
    let symbol_centre = Point::new(line.right() - radius, y);
    if is_partial && !is_dimmed {
        let missing = bars.part(line, count, total).inset(1.0_f64.min(unit_cell.w / 4.0));
        shapes.extend([
            Ink::Bad.fill().faded(0.1).rect(missing, 4.0),
            Ink::Bad.stroke(1.5).dashed().rect(missing, 4.0),
        ]);
        shapes.extend(cross_symbol(symbol_centre, radius, Ink::Bad));
    } else if !is_dimmed {
        shapes.extend(tick_symbol(symbol_centre, radius));
    }

    let ink = if is_dimmed { Ink::Soft } else { Ink::Text };
    let name = text_at(unit_cell.x - 6.0, y, font, palette.text(placed.key)).strong_if(!is_dimmed);
    shapes.push(ink.text(name.end().fit(unit_cell.x - line.x - 6.0)));
    // The count follows the outline of the total, which a dimmed key does not have. It is abbreviated if it would
    // reach the symbol.
    let x = bars.part(line, 0, if is_dimmed { count } else { total }).right() + 5.0;
    let count_text = if is_partial && !is_dimmed {
        format!("{count} of {total}")
    } else {
        count.to_string()
    };
    let number = |text: String| text_at(x, y, font, text).strong_if(!is_dimmed);
    shapes.push(ink.text(number(count_text).or(number(compact_down(count)), symbol_centre.x - radius - x)));
    shapes
}

/// Returns a bracket that connects the parts of a count that is split across tasks.
fn bracket(parts: &[Rect], width: f64) -> Shape {
    let mut path = PathData::default();
    let right = parts.first().map_or(0.0, Rect::right);
    let x = right + 0.7 * (width - right);
    for pair in parts.windows(2) {
        let upper = pair[0].centre().y;
        let lower = pair[1].centre().y;
        path.add_lines(&[(right + 3.0, upper), (x, upper), (x, lower), (right + 3.0, lower)]);
    }
    Ink::Bad.stroke(2.5).path(path)
}

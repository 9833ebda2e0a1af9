//! Draws the latency of each of the last writes as a bar.

use super::model::{Stretched, Wait};
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::tick_symbol;
use partitura_draw::{Ink, Point, Rect, Shape, around, draw_tiles, text_at};
use partitura_engine::base::Micros;
use partitura_format::time_down;

/// The minimum latency that a full-length bar stands for, so that a low latency looks short.
const MIN_SCALE_US: Micros = 180_000;

/// Draws a title and a bar for each of the last writes. All bars share a scale, which fits the longest wait.
pub(super) fn draw(sheet: &mut Sheet, bounds: Rect, model: &Stretched) {
    let font = sheet.font;
    let all = model.waits(sheet.now);
    // The newest writes are at the end. A low area has space for one bar fewer.
    let rows = if bounds.h < 90.0 { 3 } else { 4 };
    let shown = &all[all.len().saturating_sub(rows)..];
    let full_us = shown.iter().map(|wait| wait.us).fold(MIN_SCALE_US, Micros::max);
    let title = text_at(
        bounds.x + 4.0,
        bounds.y + 0.7 * font,
        font,
        "From send() to the acknowledgement",
    );
    let mut shapes = vec![Ink::Soft.text(title.fit(bounds.w))];
    let top = bounds.y + 1.5 * font;
    let height = (bounds.h - 1.5 * font) / rows as f64;
    for (index, wait) in shown.iter().enumerate() {
        let row = Rect::new(bounds.x + 4.0, top + index as f64 * height, bounds.w - 8.0, height);
        shapes.extend(bar(sheet, row, wait, full_us));
    }
    sheet.layer("waits", shapes);
    let last_wait_us = all.iter().rfind(|wait| wait.is_over).map(|wait| wait.us);
    let description = last_wait_us.map_or("No write is acknowledged yet.".to_owned(), |us| {
        format!("The last write was acknowledged after {}.", time_down(us))
    });
    sheet.part_bounds("waits", bounds);
    sheet.say(description.clone());
    sheet
        .hotspot("part-waits".to_owned(), bounds, description, Click::NOTHING)
        .value = last_wait_us;
}

/// Draws one write: its record, a bar for its latency, and a tick once it is acknowledged. A latency of `full_us`
/// fills the row.
fn bar(sheet: &Sheet, row: Rect, wait: &Wait, full_us: Micros) -> Vec<Shape> {
    let y = row.centre().y;
    let size = 0.84 * row.h;
    let tile = sheet.tile(wait.id, 0, around(Point::new(row.x + size / 2.0, y), 0.9 * size, size));
    let mut shapes = draw_tiles([tile].iter());
    let x = row.x + 1.2 * size;
    // Leave space for the tile before the bar, and for the tick and the time after it.
    let max_length = row.w - 2.6 * size - 4.6 * sheet.font;
    let length = (max_length * wait.us as f64 / full_us as f64).max(2.0);
    let ink = if wait.is_over { Ink::Soft } else { Ink::Warn };
    shapes.push(ink.fill().rect(Rect::new(x, y - 0.3 * size, length, 0.6 * size), 3.0));
    if wait.is_over {
        shapes.extend(tick_symbol(Point::new(x + length + 0.6 * size, y), 0.48 * size));
    }
    let label = text_at(x + length + 1.3 * size, y, sheet.font, time_down(wait.us));
    shapes.push(Ink::Text.text(label));
    shapes
}

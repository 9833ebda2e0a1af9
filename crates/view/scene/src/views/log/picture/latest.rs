//! A compacted log as a table: each key, with a line from its newest record.

use super::layout::PlacedLog;
use super::records::{texts, tile};
use crate::drawing::{Click, Sheet};
use partitura_draw::{Course, Ink, Point, Rect, Tile, around, symbols, text_at};
use partitura_format::listed;

const TITLE: &str = "The newest record of each key";

/// Draws a compacted log as a table below it: each key's newest record, with a line from its place in the log. Does
/// nothing unless the layout has space for the table.
pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    let Some(bounds) = log.latest else { return };
    // The upper part of the bounds stays free for the lines.
    let frame = Rect::new(bounds.x, bounds.y + 0.4 * bounds.h, bounds.w, 0.6 * bounds.h);
    let title = text_at(frame.centre().x, frame.bottom() - 0.7 * log.line, sheet.font, TITLE);
    let mut shapes = symbols::card(frame, false, None);
    shapes.push(Ink::Soft.text(title.middle().fit(frame.w)));
    let newest = log.replica.strip.newest_of_each_key().unwrap_or_default();
    let mut descriptions = Vec::new();
    let pitch = frame.w / newest.len().max(1) as f64;
    // The tiles leave space below them for the keys and the title.
    let height = frame.h - 2.9 * log.line;
    for (number, (key, index)) in newest.into_iter().enumerate() {
        let centre = Point::new(
            frame.x + pitch * (number as f64 + 0.5),
            frame.y + 0.5 * log.line + height / 2.0,
        );
        let rect = around(centre, (0.8 * pitch).min(3.0 * height), height);
        let Some(mut tile) = tile(sheet, log, index, rect) else {
            continue;
        };
        // The key stands below the tile, so the tile shows only the value.
        if let Some([_, _, value, _]) = texts(sheet, &log.replica.strip.columns[index]) {
            tile = tile.with_text(&value);
        }
        let from = Point::new(log.tile(index).centre().x, log.lane.bottom());
        let course = Course::Vertical(from, Point::new(centre.x, rect.y));
        shapes.push(Ink::without_letters(tile.mark.colour).stroke(3.0).path(course.path()));
        shapes.extend(Tile { title: None, ..tile }.shapes());
        let name = sheet.shown.palette.text(key);
        let label = text_at(centre.x, rect.bottom() + 0.6 * log.line, sheet.font, name);
        shapes.push(Ink::Text.text(label.strong().middle().fit(pitch - 4.0)));
        descriptions.push(format!(
            "{name} at offset {}",
            log.replica.strip.columns[index].offsets.start
        ));
    }
    sheet.layer("latest", shapes);
    sheet.keep_clear(frame);
    let description = format!(
        "{TITLE}: {}.",
        if descriptions.is_empty() {
            "none yet".to_owned()
        } else {
            listed(descriptions)
        }
    );
    sheet.say(description.clone());
    sheet.hotspot("latest".to_owned(), frame, description, Click::NOTHING);
}

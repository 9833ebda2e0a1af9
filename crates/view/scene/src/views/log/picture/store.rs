//! Draws the parts that only the remote store's row has: its header, and the symbols of its symptom.

use super::layout::PlacedLog;
use crate::drawing::{Click, Sheet};
use crate::views::log::scene::StoreRow;
use partitura_draw::symbols;
use partitura_draw::{Ink, Point, Rect, Shape, text_at};

/// Draws the header of the remote store's row: a cylinder, its name, its size if that fits, and its `symptom`.
pub(super) fn draw_head(sheet: &mut Sheet, log: &PlacedLog, symptom: Option<&str>) {
    let head = log.head;
    let font = sheet.font;
    let y = log.head.y + log.line / 2.0;
    // The cylinder is as high as a line of text, and is never drawn as down.
    let (mut shapes, _) = symbols::cylinder(Rect::new(head.x, head.y, log.line, log.line - 1.0), false);
    let name = text_at(head.x + 1.3 * log.line, y, font + 2.0, "Remote store").strong();
    let left = name.bounds().right() + 0.8 * font;
    let mut right = head.right();
    shapes.push(Ink::Text.text(name));
    if let Some(symptom) = symptom {
        let badge = sheet.badge(symptom, Ink::Bad);
        right -= badge.width();
        shapes.extend(badge.shapes(Point::new(right, y)));
    }
    let size = text_at(left, y, font, &log.replica.size);
    if size.bounds().right() < right {
        shapes.push(Ink::Soft.text(size));
    }
    sheet.layer(format!("head-{}", log.id), shapes);

    let frames = log
        .replica
        .strip
        .frames
        .iter()
        .filter(|frame| !frame.segments.is_empty());
    let segments = partitura_format::counted(frames.map(|frame| frame.segments.len() as u64).sum(), "segment");
    let (partition, _) = log.replica.id;
    let mut text = format!("The remote store has {segments} of P{}.", partition.index);
    text.extend(symptom.map(|symptom| format!(" Its problem: {symptom}.")));
    sheet.say(text.clone());
    sheet.hotspot(format!("log-{}", log.id), head, text, Click::NOTHING);
}

/// Draws the symbols in the remote store's lane: a no-entry sign if it has a symptom, and a cross if all its segments are
/// deleted.
pub(super) fn symbols_in_lane(log: &PlacedLog, store: &StoreRow, font: f64) -> Vec<Shape> {
    let mut shapes = Vec::new();
    // `text` names the deleted offsets. They count as lost if the local log ends before the last of them.
    if let Some((text, is_lost)) = &store.emptied {
        let ink = if *is_lost { Ink::Bad } else { Ink::Soft };
        let side = log.tiles.h.min(90.0);
        let centre = Point::new(log.lane.centre().x, log.lane.centre().y - 0.5 * log.line);
        shapes.extend(symbols::cross_symbol(centre, 0.3 * side, ink));
        shapes.push(ink.text(text_at(centre.x, centre.y + 0.5 * side + 0.7 * log.line, font, text).middle()));
    }
    if store.symptom.is_some() {
        // The sign goes into the space behind the last column.
        let free_width = log.lane.right() - log.border(log.replica.strip.columns.len());
        let radius = (0.4 * free_width).min(0.4 * log.tiles.h).min(28.0);
        shapes.extend(symbols::no_entry_symbol(
            Point::new(log.lane.right() - 1.25 * radius, log.tiles.centre().y),
            radius,
        ));
    }
    shapes
}

//! The numbers beside strips of squares: the axis, what a square stands for, and the lag of each log.

use super::layout::Layout;
use super::partitions::Row;
use super::scale::MAX_TILES_WAITING;
use crate::drawing::{CaptionStyle, Sheet};
use partitura_draw::{Ink, Rect, Shape, Strip};
use partitura_format::{compact_down, grouped};

/// The time on the screen for which a change of the scale is announced, in milliseconds.
const ANNOUNCED_MS: f64 = 4_000.0;

/// Labels the axis above the first of `rows`, and says what a square stands for.
pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, rows: &[Row]) {
    let Some((strip, squares)) = rows.first().and_then(|row| Some((&row.strip, row.strip.squares?))) else {
        return;
    };
    let y = layout.axis.centre().y;
    let heading = sheet.text(strip.rect.right() + 6.0, y, Ink::Faint, "lag");
    sheet.layer("axis", vec![Shape::Text(heading)]);

    let is_news = sheet.state.ms_since_change("scale", squares.records as f64) < ANNOUNCED_MS;
    if squares.records > 1 {
        let count = grouped(squares.records);
        sheet.say(format!("One square is {count} records."));
        let (style, ink) = if is_news {
            (CaptionStyle::Filled, Ink::Focus)
        } else {
            (CaptionStyle::Plain, Ink::Soft)
        };
        // The note stands left of the axis if there is space, and otherwise in place of its last numbers.
        let texts = [
            format!("one square is {count} records"),
            format!("■ = {count} records"),
            format!("■ = {count}"),
        ];
        let note = |right: f64, width: f64| sheet.text(right, y, ink, "").strong().end().fitting(&texts, width);
        let on_the_left = note(strip.rect.x, strip.rect.x - layout.keys.x).filter(|_| layout.producers.is_none());
        let variants = on_the_left
            .into_iter()
            .chain(note(strip.rect.right() - 6.0, 0.62 * strip.rect.w));
        let variants = Vec::from_iter(variants);
        sheet.caption(style, variants);
    }
    for (records, x) in strip.ticks() {
        let label = sheet.text(x, y, Ink::Faint, compact_down(records)).middle();
        // The sign of a partition that takes no writes stands where the axis begins.
        let has_sign = records == 0 && rows[0].write_symptom.is_some();
        if label.bounds().right() < strip.rect.right() && !has_sign {
            sheet.caption(CaptionStyle::Plain, [label]);
        }
    }
}

/// Writes the lag of a log as a large number between its `strip` and the end of its `lane`.
pub(super) fn lag_number(sheet: &Sheet, strip: &Strip, lane: Rect, lag: u64, symptom: Option<Ink>) -> Shape {
    let left = strip.rect.right() + 6.0;
    let text = if lag < 1_000 {
        lag.to_string()
    } else {
        compact_down(lag)
    };
    let stands_out = symptom.is_some() || lag > MAX_TILES_WAITING;
    // The size leaves space for three digits, so that it stays the same while they count up.
    let widest = sheet.text(0.0, 0.0, Ink::Text, format!("{text:0>3}")).strong().width();
    let size = (sheet.font * (lane.right() - left) / widest).min(lane.h + 4.0);
    let size = size.max(sheet.min_font);
    let label = sheet.text(left, 0.0, Ink::Text, text).strong_if(stands_out);
    let ink = symptom.unwrap_or(if stands_out { Ink::Text } else { Ink::Faint });
    ink.text(label.size(size).at(left, lane.centre().y + 0.36 * size))
}

//! Draws a bar above each record for its remaining retention time, and a line at the height of a new record's bar.

use super::layout::PlacedLog;
use crate::drawing::{Click, Sheet};
use crate::views::log::lifetimes::Beyond;
use partitura_draw::{Ink, PathData, Point, Rect, text_at};
use partitura_engine::setup::Setting;
use partitura_format::{percent_rounded, seconds_down};

/// Draws a bar above each record for the share of `retention.ms` that it has left. A timestamp in the future or too far
/// in the past gets a red arrow instead.
pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    if log.replica.lifetimes.is_empty() {
        return;
    }

    // The bars stand on `floor_y`, and that of a new record reaches `full_y`. Two lines of text fit above it.
    let full_y = log.lifetime_bars.y + 2.0 * log.line;
    let floor_y = log.lifetime_bars.bottom() - 2.0;
    let font = sheet.font;
    let mut shapes = vec![Ink::Edge.stroke(1.0).dashed().path(PathData::lines(&[
        (log.lifetime_bars.x, full_y),
        (log.lifetime_bars.right(), full_y),
    ]))];

    let mut label_bounds: Vec<Rect> = Vec::new();
    for (index, lifetime) in log
        .replica
        .lifetimes
        .iter()
        .enumerate()
        .filter_map(|(index, one)| Some((index, one.as_ref()?)))
    {
        let slot = log.span(index..index + 1, log.lifetime_bars);
        let x = slot.centre().x;
        let half_width = (0.2 * slot.w).min(14.0);
        // `top` is the upper end of the bar or arrow, and `verdict` completes the tooltip.
        let (ink, top, verdict) = match lifetime.beyond {
            Some(Beyond::Future) => (Ink::Bad, log.lifetime_bars.y + log.line, "is in the future".to_owned()),
            Some(Beyond::Past) => (
                Ink::Bad,
                floor_y - 2.0 * half_width,
                "was too old when it was sent".to_owned(),
            ),
            None => {
                let verdict = format!(
                    "leaves it {} of retention.ms",
                    percent_rounded((1_000.0 * lifetime.left) as u64)
                );
                (
                    Ink::Soft,
                    floor_y - ((floor_y - full_y) * lifetime.left).max(2.0),
                    verdict,
                )
            }
        };

        let bar = |top: f64| {
            ink.fill()
                .rect(Rect::new(x - half_width, top, 2.0 * half_width, floor_y - top), 2.0)
        };
        // An arrowhead with its base at `y`. It points up for a `direction` of -1, and down for 1.
        let tip = |y: f64, direction: f64| {
            ink.fill().path(
                PathData::scaled_lines(
                    Point::new(x, y),
                    half_width,
                    &[(-1.7, 0.0), (1.7, 0.0), (0.0, 2.0 * direction)],
                )
                .closed(),
            )
        };
        match lifetime.beyond {
            Some(Beyond::Future) => {
                shapes.extend([bar(top + 2.0 * half_width - 1.0), tip(top + 2.0 * half_width, -1.0)]);
            }
            Some(Beyond::Past) => shapes.push(tip(top, 1.0)),
            None => shapes.push(bar(top)),
        }

        // The label shows the producer's timestamp, and is empty unless that differs from the time of `send()`.
        let label_y = if lifetime.is_replaced { full_y } else { top } - log.line / 2.0;
        let mut label = text_at(x, label_y, font, &lifetime.label).strong().middle();
        // Move the label inwards if it sticks out on either side.
        label.at.x += (log.lifetime_bars.x - label.bounds().x).max(0.0)
            - (label.bounds().right() - log.lifetime_bars.right()).max(0.0);
        // Where neighbouring labels would overlap, only the first is drawn.
        if !lifetime.label.is_empty() && !label_bounds.iter().any(|other| other.overlaps(&label.bounds())) {
            let bounds = label.bounds();
            label_bounds.push(bounds);
            shapes.push(ink.text(label));
            // The producer's timestamp is struck out if the broker has replaced it.
            if lifetime.is_replaced {
                let strike = PathData::lines(&[(bounds.x, label_y), (bounds.right(), label_y)]);
                shapes.push(ink.stroke(1.5).path(strike));
            }
        }
        // A bar without a label shows its remaining time, if that fits below the dashed line.
        let time_left = format!("{} left", seconds_down(lifetime.left_us));
        let time_left = text_at(x, top - log.line / 2.0, font, time_left).middle();
        if lifetime.label.is_empty() && time_left.width() <= slot.w && top - log.line >= full_y {
            shapes.push(Ink::Soft.text(time_left));
        }

        let bar = Rect::new(slot.x, top, slot.w, floor_y - top);
        sheet.keep_clear(bar);
        let description = format!(
            "The timestamp of offset {} {verdict}.",
            log.replica.strip.columns[index].offsets.start
        );
        sheet.hotspot(format!("life-{}-{index}", log.id), bar, description, Click::NOTHING);
    }

    // Name the dashed line, unless a label is in the way.
    let name = text_at(
        log.lifetime_bars.right(),
        full_y - log.line / 2.0,
        font,
        Setting::RETENTION_MS.name,
    )
    .end();
    if !label_bounds.iter().any(|other| other.overlaps(&name.bounds())) {
        shapes.push(Ink::Soft.text(name));
    }
    sheet.layer(format!("lives-{}", log.id), shapes);
}

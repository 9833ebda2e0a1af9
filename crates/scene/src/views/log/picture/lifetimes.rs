//! Draws a bar above each record for its remaining retention time, and a line at the height of a new record's bar.

use super::layout::PlacedLog;
use crate::drawing::{Click, Sheet};
use crate::views::log::lifetimes::Beyond;
use partitura_draw::{Ink, PathData, Point, Rect, text_at};
use partitura_engine::setup::Setting;
use partitura_format::{percent_rounded, seconds_down};

pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    if log.replica.lifetimes.is_empty() {
        return;
    }
    let limit = log.lifetime_bars.y + 2.0 * log.line;
    let floor = log.lifetime_bars.bottom() - 2.0;
    let font = sheet.font;
    let mut shapes = vec![Ink::Edge.stroke(1.0).dashed().path(PathData::lines(&[
        (log.lifetime_bars.x, limit),
        (log.lifetime_bars.right(), limit),
    ]))];
    let mut taken: Vec<Rect> = Vec::new();
    for (index, lifetime) in log
        .replica
        .lifetimes
        .iter()
        .enumerate()
        .filter_map(|(index, one)| Some((index, one.as_ref()?)))
    {
        let slot = log.span(index..index + 1, log.lifetime_bars);
        let x = slot.centre().x;
        let half = (0.2 * slot.w).min(14.0);
        let (ink, top, said) = match lifetime.beyond {
            Some(Beyond::Future) => (Ink::Bad, log.lifetime_bars.y + log.line, "is in the future".to_owned()),
            Some(Beyond::Past) => (Ink::Bad, floor - 2.0 * half, "was too old when it was sent".to_owned()),
            None => {
                let said = format!(
                    "leaves it {} of retention.ms",
                    percent_rounded((1_000.0 * lifetime.left) as u64)
                );
                (Ink::Soft, floor - ((floor - limit) * lifetime.left).max(2.0), said)
            }
        };
        let bar = |top: f64| ink.fill().rect(Rect::new(x - half, top, 2.0 * half, floor - top), 2.0);
        let tip = |y: f64, side: f64| {
            ink.fill().path(
                PathData::scaled_lines(Point::new(x, y), half, &[(-1.7, 0.0), (1.7, 0.0), (0.0, 2.0 * side)]).closed(),
            )
        };
        match lifetime.beyond {
            Some(Beyond::Future) => shapes.extend([bar(top + 2.0 * half - 1.0), tip(top + 2.0 * half, -1.0)]),
            Some(Beyond::Past) => shapes.push(tip(top, 1.0)),
            None => shapes.push(bar(top)),
        }
        let y = if lifetime.is_replaced { limit } else { top } - log.line / 2.0;
        let mut label = text_at(x, y, font, &lifetime.label).strong().middle();
        label.at.x += (log.lifetime_bars.x - label.bounds().x).max(0.0)
            - (label.bounds().right() - log.lifetime_bars.right()).max(0.0);
        // Where neighbouring labels would overlap, only the first is drawn.
        if !lifetime.label.is_empty() && !taken.iter().any(|other| other.overlaps(&label.bounds())) {
            let bounds = label.bounds();
            let struck = PathData::lines(&[(bounds.x, y), (bounds.right(), y)]);
            taken.push(bounds);
            shapes.extend(
                [ink.text(label)]
                    .into_iter()
                    .chain(lifetime.is_replaced.then(|| ink.stroke(1.5).path(struck))),
            );
        }
        let left = format!("{} left", seconds_down(lifetime.left_us));
        let left = text_at(x, top - log.line / 2.0, font, left).middle();
        if lifetime.label.is_empty() && left.width() <= slot.w && top - log.line >= limit {
            shapes.push(Ink::Soft.text(left));
        }
        let bar = Rect::new(slot.x, top, slot.w, floor - top);
        sheet.keep_clear(bar);
        let description = format!(
            "The timestamp of offset {} {said}.",
            log.replica.strip.columns[index].offsets.start
        );
        sheet.hotspot(format!("life-{}-{index}", log.id), bar, description, Click::NOTHING);
    }
    let name = text_at(
        log.lifetime_bars.right(),
        limit - log.line / 2.0,
        font,
        Setting::RETENTION_MS.name,
    )
    .end();
    shapes.extend(
        taken
            .iter()
            .all(|other| !other.overlaps(&name.bounds()))
            .then(|| Ink::Soft.text(name)),
    );
    sheet.layer(format!("lives-{}", log.id), shapes);
}

//! The records that wait in the producers: a square for each inside their card, and their way to a new leader.

use super::Stack;
use crate::drawing::{LABEL_MS, Sheet};
use partitura_draw::symbols::Stack as Squares;
use partitura_draw::{Course, Ink, Placement, Rect, Route, Shape, around};
use partitura_format::{compact_down, grouped};
use partitura_run::derived::milestone::MilestoneStep;
use std::rc::Rc;

/// The distance from one square to the next, in multiples of the font size.
const SQUARE_EMS: f64 = 0.6;
/// The width of the count, in a narrow picture and in a wide one.
const COUNT_EMS: [f64; 2] = [2.8, 8.8];
/// The most squares that pour out.
const MAX_POURED: u64 = 24;
/// The share of its hold that a square takes to reach the leader.
const TRAVEL_SHARE: f64 = 0.6;

/// Returns the colours of the keys of the first `count` records that wait. Only the latest records that were sent are known,
/// so each colour is remembered from when its record was new.
fn inks(sheet: &mut Sheet, stack: &Stack, count: u64) -> Vec<Ink> {
    const UNKNOWN: f64 = -1.0;
    let sent = sheet.run.projections().traffic.sent.newest(0);
    let sent = Vec::from_iter(sent.filter(|sample| sample.partition == stack.row.partition.index));
    let ink = |position: u64| {
        let newer = stack.row.waiting.checked_sub(position + 1);
        let sample = newer.and_then(|newer| sent.get(usize::try_from(newer).ok()?));
        let key = sample.map_or(UNKNOWN, |sample| sample.id.0.index() as f64);
        let key = sheet.state.first(("buffered key", position), key);
        match sheet.focus.dictionary().key_at(key as usize) {
            Some(subject) if key != UNKNOWN => Ink::without_letters(sheet.shown.palette.colour(subject)),
            _ => Ink::Edge,
        }
    };
    (0..count).map(ink).collect()
}

/// Draws the records that are stuck in the producers, as many as fit, and their count.
pub(super) fn draw(sheet: &mut Sheet, stack: &Stack, stuck: u64) {
    let Some(bounds) = stack.layout.buffer else { return };
    let poured = stack
        .hold(sheet, MilestoneStep::BufferSent)
        .map_or(0.0, |hold| hold.progress(sheet.now));
    let stuck = stuck - (stuck as f64 * (poured / (1.0 - TRAVEL_SHARE)).min(1.0)) as u64;
    let count_width = sheet.font * COUNT_EMS[usize::from(!sheet.is_narrow())];
    let area = Rect {
        w: bounds.w - count_width,
        ..bounds
    };
    let squares = Squares::with_side(area, SQUARE_EMS * sheet.font);
    let inks = inks(sheet, stack, stuck.min(squares.capacity()));
    let square =
        |(index, ink): (u64, Ink)| Shape::group(index, Placement::Layout, vec![ink.fill().record(squares.slot(index))]);

    let mut shapes = vec![Ink::Cell.fill().rect(area, 3.0)];
    shapes.extend((0..).zip(inks).map(square));
    // The count outlasts the records, so that it can be read.
    if sheet.state.has_held("buffered", stuck > 0, LABEL_MS) {
        let text = if sheet.is_narrow() {
            compact_down(stuck)
        } else {
            format!("{} buffered", grouped(stuck))
        };
        let label = sheet.text(area.right() + 4.0, area.centre().y, Ink::Warn, text);
        shapes.push(Shape::Text(label.strong()));
    }
    sheet.layer("buffer", shapes);
    sheet.keep_clear(bounds);
}

/// Sends the stuck records along `ribbon` in single file, in the hold before the new leader stores them.
pub(super) fn pour(sheet: &mut Sheet, stack: &Stack, ribbon: &[Course]) {
    let Some(hold) = stack.hold(sheet, MilestoneStep::BufferSent) else {
        return;
    };
    let route = Rc::new(Route::along(ribbon));
    let side = SQUARE_EMS * sheet.font;
    let count = stack.row.waiting.min(MAX_POURED);
    for (index, ink) in (0_u64..).zip(inks(sheet, stack, count)) {
        let delay = (1.0 - TRAVEL_SHARE) * index as f64 / count as f64;
        let progress = (hold.progress(sheet.now) - delay) / TRAVEL_SHARE;
        if (0.0..1.0).contains(&progress) {
            sheet
                .front
                .push(Route::traveller(&route, index, progress * route.length(), &|centre| {
                    vec![ink.fill().record(around(centre, side, side))]
                }));
        }
    }
}

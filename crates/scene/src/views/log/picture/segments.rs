//! The lane of a log, and a frame for each of its segments.

use super::layout::PlacedLog;
use crate::drawing::Sheet;
use crate::target::Target;
use crate::views::log::cleanup::SegmentState;
use partitura_draw::{Ink, Point, Rect, Shape, around, symbols, text_at};

pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog, has_segments: bool) {
    let replica = log.replica;
    let mut shapes = if replica.is_down {
        symbols::card(log.lane, true, None)
    } else {
        symbols::lane(
            log.lane,
            replica
                .store
                .as_ref()
                .and_then(|store| store.symptom.as_ref())
                .map(|_| Ink::Bad),
        )
    };
    let rim = (0.5 * (log.tiles.x - log.lane.x)).min(4.0);
    for (frame, (state, label)) in replica
        .strip
        .frames
        .iter()
        .zip(&replica.states)
        .filter(|_| has_segments)
    {
        let rect = log.span(frame.columns.clone(), log.lane.inset(rim));
        shapes.extend(segment(
            Rect {
                w: rect.w - 1.5,
                ..rect
            },
            *state,
            label,
            sheet.font,
        ));
    }
    if let Some(store) = &replica.store {
        shapes.extend(super::store::symbols_in_lane(log, store, sheet.font));
    }
    if log.topic.has_producers && replica.is_leader {
        let inlet = log.inlet();
        let radius = (0.3 * inlet.w).min(0.5 * inlet.h);
        shapes.extend(symbols::producer(inlet.centre(), -radius, Ink::Soft));
        if log.topic.is_shown && replica.id.0.index == 0 {
            sheet.target(Target::Producers, around(inlet.centre(), 2.4 * radius, 2.4 * radius));
        }
    }
    sheet.layer(format!("lane-{}", log.id), shapes);
}

/// Draws the frame of a segment with its label. A closed segment gets a ring for its remaining retention time.
pub(super) fn segment(rect: Rect, state: SegmentState, label: &str, font: f64) -> Vec<Shape> {
    let (ground, ink) = match state {
        SegmentState::Active => (Ink::Panel.fill(), Ink::Text),
        SegmentState::Expired | SegmentState::Dirty => (Ink::Warn.fill().faded(0.14), Ink::Warn),
        SegmentState::Clean | SegmentState::Remote => (Ink::Ok.fill().faded(0.1), Ink::Ok),
        SegmentState::Deleted => (Ink::Paper.fill(), Ink::Soft),
        SegmentState::Many | SegmentState::Closed(_) => (Ink::Lead.fill(), Ink::Soft),
    };
    let edge = ink.stroke(1.2).dashed_if(state == SegmentState::Deleted);
    let mut shapes = vec![ground.rect(rect, 6.0), edge.rect(rect, 6.0)];
    let mut at = Point::new(rect.x + 4.0, rect.y + 0.72 * font);
    let size = (font - 1.0)
        .min((rect.w - 4.0) / (0.58 * label.chars().count().max(1) as f64))
        .max(9.0);
    if let SegmentState::Closed(Some(left)) = state
        && rect.w >= 6.5 * font
    {
        shapes.extend(symbols::ring(
            Point::new(at.x + 0.5 * font, at.y),
            0.38 * font,
            left,
            Ink::Warn,
        ));
        at.x += 1.3 * font;
    }
    shapes.push(ink.text(text_at(at.x, at.y, size, label).fit(rect.right() - at.x + 1.0)));
    shapes
}

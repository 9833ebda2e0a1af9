//! The lane of a log, its producers, and a frame for each of its segments.

use super::layout::PlacedLog;
use crate::drawing::{CaptionStyle, Sheet};
use crate::target::Target;
use crate::views::log::cleanup::SegmentState;
use partitura_draw::{Ink, Label, Paint, PathData, Point, Rect, Shape, symbols, text_at};

/// Draws the lane of `log`, with `has_segments` a frame for each segment, and then the producers that write to it.
pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog, has_segments: bool) {
    let replica = log.replica;
    let symptom = replica.store.as_ref().and_then(|store| store.symptom.as_ref());
    // A replica that is down is a dashed red box. The lane of the remote store is closed, and that of a replica is open
    // at its end.
    let shapes = match replica.store {
        _ if replica.is_down => symbols::card(log.lane, replica.is_down, None),
        Some(_) => symbols::lane(log.lane, symptom.map(|_| Ink::Bad)),
        None => symbols::open_lane(log.lane, log.next_slot(), None),
    };
    sheet.layer(format!("lane-{}", log.id), shapes);
    if has_segments {
        draw_frames(sheet, log);
    }

    let mut shapes = Vec::new();
    if let Some(store) = &replica.store {
        shapes.extend(super::store::symbols_in_lane(log, store, sheet.font));
    }
    // Of the replicas of a partition, only the one that consumers read shows the producers.
    if log.topic.has_producers && replica.is_read {
        shapes.extend(producers(sheet, log));
    }
    sheet.layer(format!("inlet-{}", log.id), shapes);
}

/// Draws the frame of each segment inside the lane.
fn draw_frames(sheet: &mut Sheet, log: &PlacedLog) {
    let replica = log.replica;
    let inset = (0.5 * (log.tiles.x - log.lane.x)).min(4.0);
    for (frame, (state, label)) in replica.strip.frames.iter().zip(&replica.states) {
        let rect = log.span(frame.columns.clone(), log.lane.inset(inset));
        let (shapes, caption) = frame_and_label(
            Rect {
                // Leaves a gap before the next frame.
                w: rect.w - 1.5,
                ..rect
            },
            *state,
            label,
            sheet.font,
        );

        // Layers with the same id are blended from one drawing to the next. Each segment has its own id, so that its
        // frame does not turn into that of its neighbour.
        let first_column = replica.strip.columns.get(frame.columns.start);
        let first_offset = first_column.map(|column| column.offsets.start);
        let is_deleted = *state == SegmentState::Deleted;
        sheet.layer(format!("segment-{}-{first_offset:?}-{is_deleted}", log.id), shapes);
        // Cursors and the producers' ribbon pass behind the label.
        sheet.caption(CaptionStyle::On(Ink::Cell, Some(colours(*state).0)), caption);
    }
}

/// Draws the producers above the log, with their ribbon to its end.
fn producers(sheet: &mut Sheet, log: &PlacedLog) -> Vec<Shape> {
    let slot = log.next_slot();
    let card = log.producer_card(sheet);
    // Each partition draws the producers, but a step that highlights them points at those of partition 0.
    let (partition, _) = log.replica.id;
    if log.topic.is_shown && partition.index == 0 {
        sheet.target(Target::Producers, card.as_ref().map_or(slot, |card| card.rect));
    }

    // Without a card, only an arrowhead marks where records arrive.
    let Some(card) = card else {
        let mut arrow = PathData::default();
        sheet.add_arrowhead(&mut arrow, slot);
        return vec![Ink::Edge.fill().path(arrow)];
    };
    let is_live = true;
    let mut shapes = sheet.thin_ribbon(&log.ribbon_courses(sheet), slot, is_live).to_vec();
    shapes.extend(card.shapes(None));
    sheet.keep_clear(card.rect);
    shapes
}

/// Draws the frame of a segment with its label.
pub(super) fn segment(rect: Rect, state: SegmentState, label: &str, font: f64) -> Vec<Shape> {
    let (mut shapes, label) = frame_and_label(rect, state, label, font);
    shapes.extend(label.map(Shape::Text));
    shapes
}

/// Returns the background of a segment, and the colour of its edge and its label.
fn colours(state: SegmentState) -> (Paint, Ink) {
    match state {
        SegmentState::Active => (Ink::Panel.fill(), Ink::Text),
        SegmentState::Expired | SegmentState::Dirty => (Ink::Warn.fill().faded(0.14), Ink::Warn),
        SegmentState::Clean | SegmentState::Remote => (Ink::Ok.fill().faded(0.1), Ink::Ok),
        SegmentState::Deleted => (Ink::Paper.fill(), Ink::Soft),
        SegmentState::Many | SegmentState::Closed(_) => (Ink::Lead.fill(), Ink::Soft),
    }
}

/// Returns the frame of a segment, and its label if that fits. A closed segment gets a ring for its remaining retention
/// time.
fn frame_and_label(rect: Rect, state: SegmentState, label: &str, font: f64) -> (Vec<Shape>, Option<Label>) {
    let (background, ink) = colours(state);
    let edge = ink.stroke(1.2).dashed_if(state == SegmentState::Deleted);
    let mut shapes = vec![background.rect(rect, 6.0), edge.rect(rect, 6.0)];

    let mut label_start = Point::new(rect.x + 4.0, rect.y + 0.72 * font);
    // The ring goes before the label, if the frame is wide enough for both.
    if let SegmentState::Closed(Some(share_left)) = state
        && rect.w >= 6.5 * font
    {
        shapes.extend(symbols::ring(
            Point::new(label_start.x + 0.5 * font, label_start.y),
            0.38 * font,
            share_left,
            Ink::Warn,
        ));
        label_start.x += 1.3 * font;
    }
    // A narrow frame has space only for `7 s` of `7 s left`.
    let variants = [label, label.trim_end_matches(" left")].map(str::to_owned);
    let label = text_at(label_start.x, label_start.y, font, "").ink(ink);
    (shapes, label.fitting(&variants, rect.right() - label_start.x - 3.0))
}

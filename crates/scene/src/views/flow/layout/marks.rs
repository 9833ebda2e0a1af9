//! Draws the consumer's position and the committed offset in a lane. A crash repeats or skips the records between them.

use super::{FlowScene, PlacedLane};
use crate::symptom_marks::intended_symptom_ink;
use crate::views::flow::model::FlowLane;
use partitura_draw::symbols::striped_records;
use partitura_draw::{Ink, Rect, Shape, symbols, text_at};
use partitura_format::grouped;
use partitura_lesson::IntendedSymptom;

// The position mark sticks out above the lane, and the commit mark below it.
const OVERHANG: f64 = 3.0;
const STAGGER: f64 = 5.0;
const COMMIT_MARGIN: f64 = 10.0;
const HALF_LAG_FACTOR: f64 = 0.35;
const SKIPPED_MARGIN: f64 = 6.0;
const OUTLINE_MARGIN: f64 = 3.0;
const OUTLINE_RADIUS: f64 = 4.0;

// Their labels.
const GAP_FOR_LABELS: f64 = 26.0;
const FONT: f64 = 11.0;
const COUNT_PADDING: f64 = 4.0;
const POSITION_LABEL_GAP: f64 = 9.0;
const POSITION_LABEL_RISE: f64 = 4.0;
const SKIPPED_LABEL_DROP: f64 = 13.0;
const COMMIT_LABEL_GAP: f64 = 5.0;

impl FlowScene {
    /// The x of the committed offset, or of the consumer's position if the committed offset is not drawn.
    pub(super) fn committed_x(&self, lane: &FlowLane, placed: &PlacedLane) -> f64 {
        let rect = placed.rect;
        let position = placed.pile_range.right + 1.0;
        let uncommitted = lane.uncommitted.unwrap_or(0);
        let records = uncommitted.unsigned_abs();
        match uncommitted {
            0.. => {
                position
                    + (rect.right() - position - COMMIT_MARGIN) * records as f64
                        / (records as f64 + HALF_LAG_FACTOR * self.model.half_lag)
            }
            _ => position - placed.scale.length(records.min(lane.waiting)),
        }
    }

    /// Returns the shapes that mark a lane's position and committed offset. Only the first lane (`is_first`) names the
    /// two markers.
    pub(super) fn marks(&self, lane: &FlowLane, placed: &PlacedLane, is_first: bool) -> Vec<Shape> {
        let Some(uncommitted) = lane.uncommitted else {
            return Vec::new();
        };
        let rect = placed.rect;
        let position = placed.pile_range.right + 1.0;
        let y = placed.rect.centre().y;
        let records = uncommitted.unsigned_abs();
        let committed = self.committed_x(lane, placed);

        // Once the position is lost, the records between the marks are going to be repeated or skipped.
        let is_at_risk = !lane.has_position && records > 0;
        let skipped = intended_symptom_ink(IntendedSymptom::Skipped, self.model.intended);
        let stretch = Rect::new(
            position.min(committed),
            y - placed.tile_height / 2.0,
            (committed - position).abs(),
            placed.tile_height,
        );
        let mut shapes = match (uncommitted > 0, is_at_risk) {
            (true, true) => striped_records(stretch, records, Ink::Warn),
            (true, false) => vec![Ink::Warn.fill().faded(0.3).rect(stretch, 0.0)],
            _ if records == 0 => Vec::new(),
            (false, _) => vec![
                if is_at_risk { skipped } else { Ink::Warn }
                    .stroke(2.0)
                    .rect(stretch.inset(-OUTLINE_MARGIN), OUTLINE_RADIUS),
            ],
        };

        let top = rect.y - OVERHANG;
        let bottom = rect.bottom() + OVERHANG;
        shapes.extend(symbols::commit_mark(committed, (rect.y + STAGGER, bottom + STAGGER)));
        shapes.extend(symbols::position_mark(
            position,
            (top, rect.bottom() - STAGGER),
            lane.has_position,
        ));
        if lane.skipped > 0 {
            let length = 0.5 * (rect.right() - position) * lane.skipped as f64 / (lane.skipped as f64 + 1.0);
            shapes.extend(striped_records(
                Rect::new(rect.right() - SKIPPED_MARGIN - length, stretch.y, length, stretch.h),
                lane.skipped,
                skipped,
            ));
        }

        // Labels need space between the lanes. Without it, only the count is shown, between the marks.
        let pitch = self.columns.rows_height() / self.lanes.len() as f64;
        let count = grouped(records);
        if pitch - rect.h < GAP_FOR_LABELS {
            let count = text_at(stretch.centre().x, y, FONT, count).middle();
            if uncommitted > 0 && !is_at_risk && count.width() + COUNT_PADDING <= stretch.w {
                shapes.push(Ink::Soft.text(count));
            }
            return shapes;
        }

        let small = |x: f64, y: f64, text: String| text_at(x, y, FONT, text).end();
        if is_first {
            shapes.push(
                Ink::Soft.text(
                    small(
                        position + POSITION_LABEL_GAP,
                        top - POSITION_LABEL_RISE,
                        "position".to_owned(),
                    )
                    .start(),
                ),
            );
        }
        let (ink, text) = match uncommitted {
            _ if lane.skipped > 0 => (skipped, format!("{} never processed", grouped(lane.skipped))),
            0 if is_first => (Ink::Ok, "committed".to_owned()),
            0 => return shapes,
            1.. => (
                if is_at_risk { Ink::Warn } else { Ink::Soft },
                format!("{count} not committed"),
            ),
            _ => (
                if is_at_risk { skipped } else { Ink::Soft },
                format!("{count} committed early"),
            ),
        };

        let (x, y) = if lane.skipped > 0 {
            (rect.right(), bottom + SKIPPED_LABEL_DROP)
        } else {
            (committed - COMMIT_LABEL_GAP, bottom + STAGGER)
        };
        let label = |x: f64| small(x, y, text.clone()).strong_if(is_at_risk || lane.skipped > 0);
        // An offset committed far ahead of processing lies near the left edge, so keep its label inside the picture.
        shapes.push(ink.text(label(x.max(label(x).width() + 2.0))));
        shapes
    }
}

//! Draws the consumer's position and the committed offset in a lane. A crash repeats or skips the records between them.

use super::{FlowScene, PlacedLane};
use crate::symptom_marks::intended_symptom_ink;
use crate::views::flow::model::FlowLane;
use partitura_draw::symbols::striped_records;
use partitura_draw::{Ink, Rect, Shape, symbols, text_at};
use partitura_format::grouped;
use partitura_lesson::IntendedSymptom;

impl FlowScene {
    /// The x of the committed offset, or of the consumer's position if the committed offset is not drawn.
    pub(super) fn committed_x(&self, lane: &FlowLane, placed: &PlacedLane) -> f64 {
        let rect = placed.rect;
        let position = placed.pile_range.1 + 1.0;
        let uncommitted = lane.uncommitted.unwrap_or(0);
        let records = uncommitted.unsigned_abs();
        match uncommitted {
            0.. => {
                position
                    + (rect.right() - position - 10.0) * records as f64 / (records as f64 + 0.35 * self.model.half_lag)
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
        let position = placed.pile_range.1 + 1.0;
        let y = placed.rect.centre().y;
        let records = uncommitted.unsigned_abs();
        let committed = self.committed_x(lane, placed);
        let is_stake = !lane.has_position && records > 0;
        let skipped = intended_symptom_ink(IntendedSymptom::Skipped, self.model.intended);
        let stretch = Rect::new(
            position.min(committed),
            y - placed.tile.1 / 2.0,
            (committed - position).abs(),
            placed.tile.1,
        );
        let mut shapes = match (uncommitted > 0, is_stake) {
            (true, true) => striped_records(stretch, records, Ink::Warn),
            (true, false) => vec![Ink::Warn.fill().faded(0.3).rect(stretch, 0.0)],
            _ if records == 0 => Vec::new(),
            (false, _) => vec![
                if is_stake { skipped } else { Ink::Warn }
                    .stroke(2.0)
                    .rect(stretch.inset(-3.0), 4.0),
            ],
        };
        let top = rect.y - 3.0;
        let bottom = rect.bottom() + 3.0;
        shapes.extend(symbols::commit_mark(committed, (rect.y + 5.0, bottom + 5.0)));
        shapes.extend(symbols::position_mark(
            position,
            (top, rect.bottom() - 5.0),
            lane.has_position,
        ));
        if lane.skipped > 0 {
            let length = 0.5 * (rect.right() - position) * lane.skipped as f64 / (lane.skipped as f64 + 1.0);
            shapes.extend(striped_records(
                Rect::new(rect.right() - 6.0 - length, stretch.y, length, stretch.h),
                lane.skipped,
                skipped,
            ));
        }
        let pitch = (self.columns.rows.1 - self.columns.rows.0) / self.lanes.len() as f64;
        let count = grouped(records);
        if pitch - rect.h < 26.0 {
            let count = text_at(stretch.centre().x, y, 11.0, count).middle();
            shapes.extend(
                (uncommitted > 0 && !is_stake && count.width() + 4.0 <= stretch.w).then(|| Ink::Soft.text(count)),
            );
            return shapes;
        }
        let small = |x: f64, y: f64, text: String| text_at(x, y, 11.0, text).end();
        if is_first {
            shapes.push(Ink::Soft.text(small(position + 9.0, top - 4.0, "position".to_owned()).start()));
        }
        let (ink, text) = match uncommitted {
            _ if lane.skipped > 0 => (skipped, format!("{} never processed", grouped(lane.skipped))),
            0 if is_first => (Ink::Ok, "committed".to_owned()),
            0 => return shapes,
            1.. => (
                if is_stake { Ink::Warn } else { Ink::Soft },
                format!("{count} not committed"),
            ),
            _ => (
                if is_stake { skipped } else { Ink::Soft },
                format!("{count} committed early"),
            ),
        };
        let (x, y) = if lane.skipped > 0 {
            (rect.right(), bottom + 13.0)
        } else {
            (committed - 5.0, bottom + 5.0)
        };
        let label = |x: f64| small(x, y, text.clone()).strong_if(is_stake || lane.skipped > 0);
        // An offset committed far ahead of processing lies near the left edge, so keep its label inside the picture.
        shapes.push(ink.text(label(x.max(label(x).width() + 2.0))));
        shapes
    }
}

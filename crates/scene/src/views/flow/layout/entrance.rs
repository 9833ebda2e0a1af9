//! Draws a barrier at a lane whose partition rejects or limits writes, and the pile of records that wait in front of
//! it.

use super::{FlowScene, PlacedLane};
use crate::symptom_marks::severity_ink;
use crate::views::flow::model::FlowLane;
use partitura_draw::symbols::striped;
use partitura_draw::{Ink, Point, Rect, Shape, around, text_at};
use partitura_format::grouped;
use partitura_run::symptom::Severity;

impl FlowScene {
    pub(super) fn entrance(&self, lane: &FlowLane, placed: &PlacedLane) -> Vec<Shape> {
        let severity = lane.write_symptom.as_ref().map(|closed| closed.severity);
        let rect = placed.rect;
        let ink = severity.map_or(Ink::Soft, severity_ink);
        let y = placed.rect.centre().y;
        let mut shapes = Vec::new();
        if lane.stuck > 0 {
            let start = if self.model.has_keys {
                self.columns.gate.1
            } else {
                self.columns.source
            };
            let length = (rect.x - start - 12.0) * lane.stuck as f64 / (lane.stuck as f64 + 2.5 * self.model.half_lag);
            let pile = Rect::new(rect.x - 7.0 - length, rect.y + 4.0, length, rect.h - 8.0);
            shapes.push(Ink::Paper.fill().rect(pile.inset(-1.0), 0.0));
            shapes.extend(striped(pile, ink));
            let text = |text: String| text_at(0.0, y, 12.0, text).strong();
            let count = grouped(lane.stuck);
            let space = placed.back()
                - placed.pile_range.0
                - if lane.read_symptom.is_some() {
                    f64::INFINITY
                } else {
                    8.0
                };
            let inside = [format!("← {count} wait in the producers"), format!("← {count} wait")].map(text);
            let is_free = lane.waiting <= placed.scale.tiles;
            if let Some(label) = inside.into_iter().find(|label| is_free && label.width() <= space) {
                let baseline = label.at.y;
                shapes.push(ink.text(label.at(placed.pile_range.0, baseline)));
            } else if let Some(label) = Some(text(count)).filter(|label| label.width() + 14.0 <= rect.x - start) {
                let frame = Rect::new(rect.x - 16.0 - label.width(), y - 9.0, label.width() + 6.0, 18.0);
                let baseline = label.at.y;
                shapes.extend([
                    Ink::Paper.fill().rect(frame, 5.0),
                    ink.text(label.at(frame.centre().x, baseline).middle()),
                ]);
            }
        }
        // The barrier has a gap if writes are only limited.
        let gap = if severity == Some(Severity::Fault) { 0.0 } else { 8.0 };
        for side in [-1.0, 1.0].into_iter().filter(|_| severity.is_some()) {
            let height = (rect.h + 8.0 - gap) / 2.0;
            let half = around(Point::new(rect.x - 2.0, y + side * (height + gap) / 2.0), 6.0, height);
            shapes.push(ink.fill().rect(half, 1.0));
        }
        shapes
    }
}

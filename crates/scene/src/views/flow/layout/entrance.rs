//! Draws a barrier at a lane whose partition rejects or limits writes, and the pile of records that wait in front of
//! it.

use super::{FlowScene, PlacedLane};
use crate::symptom_marks::severity_ink;
use crate::views::flow::model::FlowLane;
use partitura_draw::symbols::striped;
use partitura_draw::{Ink, Point, Rect, Shape, around, text_at};
use partitura_format::grouped;
use partitura_run::symptom::Severity;

// The barrier across the entrance.
const BARRIER_GAP: f64 = 8.0;
const BARRIER_OVERHANG: f64 = 8.0;
const BARRIER_WIDTH: f64 = 6.0;

// The pile in front of it, which grows more slowly than a pile of lag.
const PILE_MARGIN: f64 = 12.0;
const HALF_LAG_FACTOR: f64 = 2.5;
const PILE_GAP: f64 = 7.0;
const PILE_INSET: f64 = 4.0;

// The pile's count.
const FONT: f64 = 12.0;
const TEXT_MARGIN: f64 = 8.0;
const BADGE_MARGIN: f64 = 14.0;
const BADGE_OFFSET: f64 = 16.0;
const BADGE_PADDING: f64 = 6.0;
const BADGE_HEIGHT: f64 = 18.0;
const BADGE_RADIUS: f64 = 5.0;

impl FlowScene {
    pub(super) fn entrance(&self, lane: &FlowLane, placed: &PlacedLane) -> Vec<Shape> {
        let severity = lane.write_symptom.as_ref().map(|closed| closed.severity);
        let rect = placed.rect;
        let ink = severity.map_or(Ink::Soft, severity_ink);
        let y = placed.rect.centre().y;
        let mut shapes = Vec::new();
        if lane.stuck > 0 {
            shapes.extend(self.stuck_pile(lane, placed, ink));
        }

        // The barrier has a gap if writes are only limited.
        let gap = if severity == Some(Severity::Fault) {
            0.0
        } else {
            BARRIER_GAP
        };
        if severity.is_some() {
            for side in [-1.0, 1.0] {
                let height = (rect.h + BARRIER_OVERHANG - gap) / 2.0;
                let half = around(
                    Point::new(rect.x - 2.0, y + side * (height + gap) / 2.0),
                    BARRIER_WIDTH,
                    height,
                );
                shapes.push(ink.fill().rect(half, 1.0));
            }
        }
        shapes
    }

    /// Draws the records that wait in the producers, as a pile in front of the lane.
    fn stuck_pile(&self, lane: &FlowLane, placed: &PlacedLane, ink: Ink) -> Vec<Shape> {
        let rect = placed.rect;
        let y = placed.rect.centre().y;
        let start = if self.model.has_keys {
            self.columns.gate.right
        } else {
            self.columns.source
        };
        let length = (rect.x - start - PILE_MARGIN) * lane.stuck as f64
            / (lane.stuck as f64 + HALF_LAG_FACTOR * self.model.half_lag);
        let pile = Rect::new(
            rect.x - PILE_GAP - length,
            rect.y + PILE_INSET,
            length,
            rect.h - 2.0 * PILE_INSET,
        );
        let mut shapes = vec![Ink::Paper.fill().rect(pile.inset(-1.0), 0.0)];
        shapes.extend(striped(pile, ink));

        // The count goes inside the lane, unless the lane's own pile or symptom needs that space.
        let text = |text: String| text_at(0.0, y, FONT, text).strong();
        let count = grouped(lane.stuck);
        let space = placed.back() - placed.pile_range.left - TEXT_MARGIN;
        let inside = [format!("← {count} wait in the producers"), format!("← {count} wait")].map(text);
        let is_free = lane.read_symptom.is_none() && lane.waiting <= placed.scale.tiles;
        if let Some(label) = inside.into_iter().find(|label| is_free && label.width() <= space) {
            let baseline = label.at.y;
            shapes.push(ink.text(label.at(placed.pile_range.left, baseline)));
        } else if let Some(label) = Some(text(count)).filter(|label| label.width() + BADGE_MARGIN <= rect.x - start) {
            let frame = Rect::new(
                rect.x - BADGE_OFFSET - label.width(),
                y - BADGE_HEIGHT / 2.0,
                label.width() + BADGE_PADDING,
                BADGE_HEIGHT,
            );
            let baseline = label.at.y;
            shapes.extend([
                Ink::Paper.fill().rect(frame, BADGE_RADIUS),
                ink.text(label.at(frame.centre().x, baseline).middle()),
            ]);
        }
        shapes
    }
}

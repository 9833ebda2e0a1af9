//! Draws the records that wait for `send()` because the producer's buffer is full.

use super::FlowScene;
use crate::symptom_marks::severity_ink;
use partitura_draw::{Ink, PathData, Rect, Shape, symbols, text_at};
use partitura_format::grouped;

/// The pile grows more slowly than a pile of lag.
const HALF_LAG_FACTOR: f64 = 6.0;

const FONT: f64 = 12.0;

// The pile above the producers.
const NARROW_FOOT_RISE: f64 = 26.0;
const FOOT_RISE: f64 = 58.0;
const LABEL_SPACE: f64 = 30.0;
const ROW_PITCH: f64 = 5.0;
const ROW_HEIGHT: f64 = 4.0;
const PILE_MARGIN: f64 = 8.0;
const LOWER_LINE_RISE: f64 = 11.0;
const UPPER_LINE_RISE: f64 = 25.0;

// The bar below the keys.
const BAR_MARGIN: f64 = 12.0;
const LABEL_DROP: f64 = 33.0;
const BAR_GAP: f64 = 6.0;
const BAR_HEIGHT: f64 = 18.0;

impl FlowScene {
    /// Returns the shapes of the records that wait for `send()`: a pile above the producers, or below the keys.
    pub(super) fn draw_backlog(&self) -> Vec<Shape> {
        let columns = self.columns;
        let backlog = self.model.backlog;
        if backlog == 0 {
            return Vec::new();
        }

        let ink = self
            .model
            .producers_symptom
            .as_ref()
            .map_or(Ink::Warn, |symptom| severity_ink(symptom.severity));
        let share = backlog as f64 / (backlog as f64 + HALF_LAG_FACTOR * self.model.half_lag);
        let count = grouped(backlog);

        if !self.model.has_keys {
            // The pile sits on top of the producers' symbol.
            let foot = columns.centre_y() - if columns.is_narrow { NARROW_FOOT_RISE } else { FOOT_RISE };
            let height = share * (foot - columns.top - LABEL_SPACE).max(ROW_PITCH);
            let width = columns.source - columns.keys - PILE_MARGIN;
            let mut rows = PathData::default();
            for row in 0..(height / ROW_PITCH).ceil() as usize {
                rows.add_box(
                    Rect::new(
                        columns.keys,
                        foot - ROW_PITCH * row as f64 - ROW_HEIGHT,
                        width,
                        ROW_HEIGHT,
                    ),
                    0.0,
                );
            }
            let text =
                |above: f64, text: String| ink.text(text_at(columns.keys, foot - height - above, FONT, text).strong());
            let labels = if columns.is_narrow {
                vec![text(LOWER_LINE_RISE, count)]
            } else {
                vec![
                    text(UPPER_LINE_RISE, format!("{count} wait")),
                    text(LOWER_LINE_RISE, "for send()".to_owned()),
                ]
            };
            return [vec![ink.fill().path(rows)], labels].concat();
        }

        let space = columns.lane.left - BAR_MARGIN - columns.keys;
        let length = (space * share).max(2.0);
        let text = |text: String| text_at(columns.keys, columns.keys_bottom + LABEL_DROP, FONT, text).strong();

        let label = text(format!("{count} wait for send()")).or(text(count), space);
        let mut shapes = symbols::striped(
            Rect::new(columns.keys, columns.keys_bottom + BAR_GAP, length, BAR_HEIGHT),
            ink,
        );
        shapes.push(ink.text(label));
        shapes
    }
}

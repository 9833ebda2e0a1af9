//! Draws the records that wait for `send()` because the producer's buffer is full.

use super::FlowScene;
use crate::symptom_marks::severity_ink;
use partitura_draw::{Ink, PathData, Rect, Shape, symbols, text_at};
use partitura_format::grouped;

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
        let share = backlog as f64 / (backlog as f64 + 6.0 * self.model.half_lag);
        let count = grouped(backlog);
        if !self.model.has_keys {
            // The pile sits on top of the producers' symbol.
            let foot = columns.centre_y() - if columns.is_narrow { 26.0 } else { 58.0 };
            let height = share * (foot - columns.top - 30.0).max(5.0);
            let width = columns.source - columns.keys - 8.0;
            let mut rows = PathData::default();
            for row in 0..(height / 5.0).ceil() as usize {
                rows.add_box(Rect::new(columns.keys, foot - 5.0 * row as f64 - 4.0, width, 4.0), 0.0);
            }
            let text =
                |above: f64, text: String| ink.text(text_at(columns.keys, foot - height - above, 12.0, text).strong());
            let labels = if columns.is_narrow {
                vec![text(11.0, count)]
            } else {
                vec![text(25.0, format!("{count} wait")), text(11.0, "for send()".to_owned())]
            };
            return [vec![ink.fill().path(rows)], labels].concat();
        }
        let space = columns.lane.left - 12.0 - columns.keys;
        let length = (space * share).max(2.0);
        let text = |text: String| text_at(columns.keys, columns.keys_bottom + 33.0, 12.0, text).strong();

        let label = text(format!("{count} wait for send()")).or(text(count), space);
        let mut shapes = symbols::striped(Rect::new(columns.keys, columns.keys_bottom + 6.0, length, 18.0), ink);
        shapes.push(ink.text(label));
        shapes
    }
}

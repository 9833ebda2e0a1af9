//! Labels the end of a lane at which its log grows. That end is on the left here, but on the right in the other views.

use super::{FlowScene, PlacedLane};
use crate::views::flow::model::FlowLane;
use partitura_draw::{Ink, Label, Rect, Shape, Tile, text_at};

impl FlowScene {
    /// Draws the label of each lane that has space for it. Every other text is more important, so this comes last.
    pub(super) fn draw_newest_ends(&mut self) {
        if self.model.is_preview {
            return;
        }
        let shapes = self.layers.iter().flat_map(|layer| layer.shapes.iter());
        let texts = shapes.chain(&self.labels).filter_map(Shape::text_bounds);
        let names = self.tiles.iter().flat_map(Tile::name_shapes);
        let texts = texts.chain(names.filter_map(|shape| shape.text_bounds()));
        let sheet = Rect::new(
            0.0,
            0.0,
            self.columns.size.0,
            self.columns.size.1 + self.model.hash_height,
        );
        let taken: Vec<Rect> = texts
            .chain(self.lanes.iter().map(|lane| lane.rect.inset(3.0)))
            .collect();
        let is_free = |label: &Label| {
            let bounds = label.bounds();
            sheet.contains(&bounds) && !taken.iter().any(|rect| rect.overlaps(&bounds))
        };
        let lanes = self.model.lanes.iter().zip(&self.lanes);
        let labels = lanes.filter_map(|(lane, placed)| self.newest_end(lane, placed));
        let shapes = labels.filter(is_free).map(|label| Ink::Faint.text(label)).collect();
        self.add_layer("newest-ends", shapes);
    }

    fn newest_end(&self, lane: &FlowLane, placed: &PlacedLane) -> Option<Label> {
        let offset = lane.newest?;
        let (size, text) = match self.columns.is_narrow {
            true => (10.0, format!("newest: {offset}")),
            false => (11.0, format!("newest record: offset {offset}")),
        };
        let rect = placed.rect;
        let distance = 0.5 * size + 2.0;
        // Go above the lane if there is a committed offset, whose label moves along below it.
        let (arrow, y) = match lane.uncommitted {
            Some(_) => ('↓', rect.y - distance),
            None => ('↑', rect.bottom() + distance),
        };
        Some(text_at(rect.x + 6.0, y, size, format!("{arrow} {text}")))
    }
}

//! Draws the records behind the consumer's position. Consuming deletes nothing, so they stay in their lane, dimmed.

use super::{FlowScene, PlacedLane};
use crate::views::flow::model::FlowLane;
use partitura_draw::{KeyMark, RecordLook, Rect, Shape, Tile, TileId, draw_tiles, symbols};
use partitura_engine::base::Offset;

const INDENT: f64 = 5.0;
const MARGIN: f64 = 7.0;
const MIN_PITCH: f64 = 16.0;

impl FlowScene {
    pub(super) fn read_records(&self, lane: &FlowLane, placed: &PlacedLane) -> Vec<Shape> {
        let rect = placed.rect;
        let position = placed.pile_range.right + 1.0;
        let (width, height) = placed.tile_size();
        let first = position + INDENT;
        let space = rect.right() - position - MARGIN;
        let count = (space / (width + 2.0).max(MIN_PITCH)).floor().max(1.0);
        let pitch = space / count;
        let y = rect.centre().y - height / 2.0;
        let slots = (0..count as u32).map(|slot| Rect::new(first + pitch * f64::from(slot), y, pitch - 2.0, height));
        // The bars of uncommitted and skipped records take precedence.
        let has_skipped_bar = lane.uncommitted.is_some() && lane.skipped > 0;
        let slots = slots.filter(|slot| slot.x > self.committed_x(lane, placed) && !has_skipped_bar);
        let tile = |(slot, (mark, offset)): (Rect, &(KeyMark, Option<Offset>))| Tile {
            offset: if Tile::has_two_lines(slot) { *offset } else { None },
            ..Tile::new(TileId::default(), mark.clone(), slot).with_look(RecordLook::Read)
        };
        let mut shapes = draw_tiles(Vec::from_iter(slots.zip(&lane.read).map(tile)).iter());
        if lane.partition.is_some() && lane.uncommitted.is_none() {
            let is_read = lane.has_position || self.model.is_shared;
            shapes.extend(symbols::position_mark(
                position,
                (rect.y + 2.0, rect.bottom() - 2.0),
                is_read,
            ));
        }
        shapes
    }
}

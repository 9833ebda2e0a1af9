//! The acknowledged records of a partition that its leader does not have, right of its row.

use super::Cluster;
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::{self, Stack};
use partitura_draw::{Ink, KeyMark, RecordLook, Rect, Tile, TileId, text_at};
use partitura_format::{counted, grouped};

// The count above the lost records.
const WIDTH_EMS: f64 = 6.0;
const HEIGHT_EMS: f64 = 3.0;
const MIN_FONT: f64 = 10.0;
const MAX_FONT: f64 = 22.0;
const LABEL_MARGIN: f64 = 10.0;
const PADDING: f64 = 4.0;

const FALL_X: f64 = 70.0;
const FALL_Y: f64 = 50.0;
const MAX_TILE_SIDE: f64 = 40.0;
const MIN_TILE_SIDE: f64 = 10.0;

/// The maximum number of lost records that get a tile.
const MAX_TILES: u64 = 400;

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    let grid = &cluster.grid;
    if !grid.parts.lost {
        return;
    }

    for row in &cluster.rows {
        let rect = grid.in_row(row.index, grid.right.x, grid.right.w);
        let id = format!("lost-P{}", row.partition.index);
        let size = (rect.w / WIDTH_EMS)
            .min(rect.h / HEIGHT_EMS)
            .clamp(MIN_FONT, MAX_FONT)
            .floor();
        if row.lost == 0 {
            if !sheet.playback.is_asking() {
                let label = text_at(rect.centre().x, rect.centre().y, size, "0 lost").middle();
                sheet.layer(&id, vec![symbols::empty_card(rect), Ink::Soft.text(label)]);
            }
            continue;
        }

        // The lost records fall in from the direction of their replica.
        let away = 1.0 - sheet.arrival(&id);
        let bounds = Rect::new(
            rect.x - FALL_X * away,
            rect.y + size + LABEL_MARGIN - FALL_Y * away,
            rect.w,
            rect.h - size - LABEL_MARGIN,
        );
        let count = row.lost.min(MAX_TILES);
        let stack = Stack::fitting(bounds.inset(PADDING), count, MAX_TILE_SIDE);

        let mut shapes = symbols::lane(rect, Some(Ink::Bad));
        if stack.slot(0).w >= MIN_TILE_SIDE {
            let tile =
                |index| Tile::new(TileId::default(), KeyMark::blank(), stack.slot(index)).with_look(RecordLook::Lost);
            shapes.extend((0..count).flat_map(|index| tile(index).shapes()));
        } else {
            shapes.push(Ink::Bad.fill().path(stack.squares(count)));
        }

        let label = |text: String| {
            text_at(
                rect.centre().x,
                stack.slot(count - 1).y - PADDING - size / 2.0,
                size,
                text,
            )
            .strong()
            .middle()
        };
        shapes.push(Ink::Bad.text(label(format!("{} lost", grouped(row.lost))).or(label(grouped(row.lost)), rect.w)));
        sheet.layer(&id, shapes);

        let description = format!(
            "P{} has lost {}.",
            row.partition.index,
            counted(row.lost, "acknowledged record")
        );
        sheet.hotspot(id, rect, description, Click::NOTHING).value = Some(row.lost);
    }
}

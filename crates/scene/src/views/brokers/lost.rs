//! The acknowledged records of a partition that its leader does not have, right of its row.

use super::Cluster;
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::{self, Stack};
use partitura_draw::{Ink, KeyMark, RecordLook, Rect, Tile, TileId, text_at};
use partitura_format::{counted, grouped};

/// The maximum number of lost records that get a tile.
const MAX_TILES: u64 = 400;

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    let grid = &cluster.grid;
    for row in cluster.rows.iter().filter(|_| grid.parts.lost) {
        let rect = grid.in_row(row.index, grid.right.x, grid.right.w);
        let id = format!("lost-P{}", row.partition.index);
        let size = (rect.w / 6.0).min(rect.h / 3.0).clamp(10.0, 22.0).floor();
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
            rect.x - 70.0 * away,
            rect.y + size + 10.0 - 50.0 * away,
            rect.w,
            rect.h - size - 10.0,
        );
        let count = row.lost.min(MAX_TILES);
        let stack = Stack::fitting(bounds.inset(4.0), count, 40.0);
        let mut shapes = symbols::lane(rect, Some(Ink::Bad));
        if stack.slot(0).w >= 10.0 {
            let tile =
                |index| Tile::new(TileId::default(), KeyMark::blank(), stack.slot(index)).with_look(RecordLook::Lost);
            shapes.extend((0..count).flat_map(|index| tile(index).shapes()));
        } else {
            shapes.push(Ink::Bad.fill().path(stack.squares(count)));
        }
        let label = |text: String| {
            text_at(rect.centre().x, stack.slot(count - 1).y - 4.0 - size / 2.0, size, text)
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

//! Where the things are that a step can mark.

use super::layout::Layout;
use crate::marks::{MarkPlace, Pointed};
use crate::palette::Palette;
use crate::target::Target;
use partitura_draw::Rect;

impl Layout {
    /// The places that the page needs now.
    pub fn mark_places(&self, pointed: &Pointed, palette: &Palette) -> Vec<MarkPlace> {
        let scale = self.scale;
        let scaled = |rect: Rect| Rect::new(rect.x * scale, rect.y * scale, rect.w * scale, rect.h * scale);
        pointed.places(&{
            let columns = self.columns.iter().map(|column| Target::Broker(column.broker));
            let rows = self.rows.iter().map(|row| Target::Partition(row.partition));
            let cells = self
                .cells
                .iter()
                .map(|cell| Target::Replica(cell.partition, cell.broker));
            let consumers = self.consumers.iter().map(|consumer| Target::Consumer(consumer.number));
            let things = pointed
                .targets
                .iter()
                .copied()
                .chain([Target::Group, Target::Producers]);
            let things = things.chain(columns).chain(rows).chain(cells).chain(consumers);
            let things =
                things.filter_map(|target| target.mark_name(palette).zip(Some(scaled(self.highlight(target)?))));
            let tiles = self.cells.iter().flat_map(|cell| &cell.tiles);
            let records = tiles.filter_map(|tile| {
                Target::Record((tile.key, tile.sequence))
                    .mark_name(palette)
                    .zip(Some(scaled(tile.rect)))
            });
            things.chain(records).collect::<Vec<_>>()
        })
    }
}

//! The lamps beside the grid, with wires from the rows, the consumers or the brokers that they are about.

use super::layout::Layout;
use crate::alerts::{Lamp, LampPanel};
use partitura_draw::Point;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Metric;

impl Layout {
    /// `None` if the grid has no place for lamps.
    pub(super) fn lamp_panel(&self, lamps: &[Lamp], view: &ClusterView) -> Option<LampPanel> {
        let (grid, room) = (&self.grid, self.grid.lamps?);
        let level = |from: Point| vec![from, Point::new(room.x, from.y)];
        let wires_of = |lamp: &Lamp| -> Vec<Vec<Point>> {
            let of_row = |partition: &u16| {
                // The wires of different lamps leave a row at different heights.
                let share = (1.0 + f64::from(lamp.metric as u8 % 4)) / 5.0;
                let y = grid.row_top(self.row(*partition)?) + grid.cell_height() * share;
                Some(Point::new(grid.columns.last()?.right() + 3.0, y))
            };
            let of_owner = |partition: &u16| {
                let mut rows = view.group.partitions.iter();
                let owner = rows.find(|row| row.partition == *partition)?.owner?;
                let rect = self.consumers.iter().find(|consumer| consumer.number == owner)?.rect;
                Some(Point::new(
                    rect.right() + 3.0,
                    of_row(partition)?.y.max(rect.y).min(rect.bottom()),
                ))
            };
            let over_the_top = |column: usize| {
                let rect = self.columns[column].rect;
                let (x, y) = (rect.right() - rect.w * 0.15, rect.y - 9.0);
                vec![Point::new(x, rect.y), Point::new(x, y), Point::new(room.x, y)]
            };
            let (partitions, columns) = (lamp.partitions.iter(), lamp.brokers.iter());
            match lamp.metric {
                Metric::Disk => columns.filter_map(|id| self.column(*id)).map(over_the_top).collect(),
                Metric::Lag => partitions
                    .filter_map(|index| of_owner(index).or_else(|| of_row(index)))
                    .map(level)
                    .collect(),
                _ => partitions.filter_map(of_row).map(level).collect(),
            }
        };
        Some(LampPanel::new(lamps, room, wires_of))
    }
}

//! Draws the alert lamps beside the grid, with wires from the rows, consumers or brokers that each alert concerns.

use super::Cluster;
use super::consumers::ConsumerSlot;
use crate::alerts::{Lamp, draw_lamps};
use crate::drawing::Sheet;
use partitura_draw::Point;
use partitura_engine::sim::AlertMetric;

// Where the wire to a lamp begins.
const WIRE_GAP: f64 = 3.0;
const WIRE_INSET_SHARE: f64 = 0.15;
const WIRE_RISE: f64 = 9.0;
const WIRE_LEVELS: u8 = 4;

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, lamps: &[Lamp], readers: &[ConsumerSlot]) {
    let grid = &cluster.grid;
    let Some(bounds) = grid.lamps else { return };
    let level = |from: Point| vec![from, Point::new(bounds.x, from.y)];

    draw_lamps(sheet, lamps, bounds, |lamp| {
        let at_row = |partition: &u16| {
            // The wires of different lamps leave a row at different heights.
            let share = f64::from(1 + lamp.metric as u8 % WIRE_LEVELS) / f64::from(WIRE_LEVELS + 1);
            let row = grid.in_row(cluster.row(*partition)?.index, 0.0, grid.columns.last()?.right());
            Some(Point::new(row.right() + WIRE_GAP, row.y + row.h * share))
        };
        let at_consumer = |partition: &u16| {
            let mut rows = cluster.view.group.partitions.iter();
            let owner = rows.find(|row| row.partition == *partition)?.owner?;
            let (_, card) = readers
                .iter()
                .find(|(consumer, _)| consumer.is_some_and(|one| one.node.number() == owner))?;
            Some(Point::new(card.right() + WIRE_GAP, card.centre().y))
        };
        let over_the_top = |column: usize| {
            let rect = grid.columns[column];
            let x = rect.right() - rect.w * WIRE_INSET_SHARE;
            let y = rect.y - WIRE_RISE;
            vec![Point::new(x, rect.y), Point::new(x, y), Point::new(bounds.x, y)]
        };

        let partitions = lamp.partitions.iter();
        let columns = lamp.brokers.iter();
        match lamp.metric {
            AlertMetric::Disk => columns.filter_map(|id| cluster.column(*id)).map(over_the_top).collect(),
            AlertMetric::Lag => partitions
                .filter_map(|index| at_consumer(index).or_else(|| at_row(index)))
                .map(level)
                .collect(),
            _ => partitions.filter_map(at_row).map(level).collect(),
        }
    });
}

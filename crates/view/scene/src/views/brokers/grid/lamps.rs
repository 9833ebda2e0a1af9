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

/// Draws the lamps. A wire starts at the broker for a disk alert, at the consumer for lag, and else at the row.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, lamps: &[Lamp], readers: &[ConsumerSlot]) {
    let grid = &cluster.grid;
    let Some(bounds) = grid.lamps else { return };
    let horizontal_wire = |from: Point| vec![from, Point::new(bounds.x, from.y)];

    // The closure returns the wires of a lamp, each as a list of points. A port is the point at which a wire starts.
    draw_lamps(sheet, lamps, bounds, |lamp| {
        let row_port = |partition: &u16| {
            // The wires of different lamps leave a row at different heights.
            let height_share = f64::from(1 + lamp.metric as u8 % WIRE_LEVELS) / f64::from(WIRE_LEVELS + 1);
            let row = grid.in_row(cluster.row(*partition)?.index, 0.0, grid.columns.last()?.right());
            Some(Point::new(row.right() + WIRE_GAP, row.y + row.h * height_share))
        };
        let consumer_port = |partition: &u16| {
            let mut rows = cluster.view.group.partitions.iter();
            let owner = rows.find(|row| row.partition == *partition)?.owner?;
            let (_, card) = readers
                .iter()
                .find(|(consumer, _)| consumer.is_some_and(|one| one.node.number() == owner))?;
            Some(Point::new(card.right() + WIRE_GAP, card.centre().y))
        };
        let wire_over_columns = |column: usize| {
            let rect = grid.columns[column];
            let x = rect.right() - rect.w * WIRE_INSET_SHARE;
            let y = rect.y - WIRE_RISE;
            vec![Point::new(x, rect.y), Point::new(x, y), Point::new(bounds.x, y)]
        };

        let partitions = lamp.partitions.iter();
        let brokers = lamp.brokers.iter();
        match lamp.metric {
            AlertMetric::Disk => brokers
                .filter_map(|id| cluster.column(*id))
                .map(wire_over_columns)
                .collect(),
            AlertMetric::Lag => partitions
                .filter_map(|index| consumer_port(index).or_else(|| row_port(index)))
                .map(horizontal_wire)
                .collect(),
            _ => partitions.filter_map(row_port).map(horizontal_wire).collect(),
        }
    });
}

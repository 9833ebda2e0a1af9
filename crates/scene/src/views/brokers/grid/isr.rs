//! The in-sync replicas of each row, as one outline.

use super::Cluster;
use crate::drawing::Sheet;
use crate::views::brokers::isr;
use partitura_draw::Rect;

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    let grid = &cluster.grid;
    for row in &cluster.rows {
        let cells: Vec<Rect> = (0..grid.columns.len())
            .map(|column| grid.cell(row.index, column))
            .collect();
        let brokers = cluster.view.brokers.iter().map(|broker| broker.id);
        isr::draw(sheet, row.partition, &Vec::from_iter(brokers.zip(cells)), grid.margin());
    }
}

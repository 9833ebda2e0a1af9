//! The in-sync replicas of each row, as one outline.

use super::Cluster;
use crate::drawing::Sheet;
use crate::views::brokers::isr;
use partitura_draw::Rect;

/// The margin from which there is room for a label between two rows.
const MARGIN_FOR_LABEL: f64 = 5.0;

/// Draws the outline of each row's ISR. If the rows are too close for labels, only the last one gets a label.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    let grid = &cluster.grid;
    for (position, row) in cluster.rows.iter().enumerate() {
        let cells: Vec<Rect> = (0..grid.columns.len())
            .map(|column| grid.cell(row.index, column))
            .collect();
        let brokers = cluster.view.brokers.iter().map(|broker| broker.id);
        let has_label = grid.margin() >= MARGIN_FOR_LABEL || position + 1 == cluster.rows.len();
        isr::draw(
            sheet,
            row.partition,
            &Vec::from_iter(brokers.zip(cells)),
            grid.margin(),
            has_label,
        );
    }
}

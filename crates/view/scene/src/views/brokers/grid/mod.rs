//! The overview: a column for each broker, a row for each partition, and a cell for each replica. The producers are on
//! the left, the consumers on the right, and the controller above.

mod broker;
mod cell;
mod consumers;
mod controller;
mod crown;
mod extent;
mod horizontal;
mod isr;
mod lamps;
mod layout;
mod producers;
mod rolling;
mod routes;
mod rows;
mod versions;
mod vertical;

pub(super) use rolling::RollingFacts;

use super::descriptions;
use super::partition::{PartitionRow, RowCandidates};
use crate::alerts::Lamp;
use crate::drawing::Sheet;
use crate::symptom_marks::SymptomMark;
use layout::{Grid, Parts};
use partitura_draw::{Point, Rect};
use partitura_engine::base::BrokerId;
use partitura_engine::observe::ClusterView;
use partitura_run::derived::symptom::Symptoms;
use std::rc::Rc;

const BADGE_LEFT: f64 = 4.0;
const BADGE_TOP: f64 = 11.0;

/// The data and the layout from which all parts of the grid are drawn.
struct Cluster<'v> {
    view: &'v ClusterView,
    symptoms: Rc<Symptoms>,
    grid: Grid,
    /// The rows of the drawn partitions, from top to bottom.
    rows: Vec<PartitionRow<'v>>,
}

impl Cluster<'_> {
    /// Returns the index of a broker's column.
    fn column(&self, broker: BrokerId) -> Option<usize> {
        self.view.brokers.iter().position(|one| one.id == broker)
    }

    /// Returns the bounds of the cell in which `row` meets the column of `broker`.
    fn cell(&self, row: &PartitionRow, broker: BrokerId) -> Option<Rect> {
        Some(self.grid.cell(row.index, self.column(broker)?))
    }

    fn row(&self, partition: u16) -> Option<&PartitionRow<'_>> {
        self.rows.iter().find(|row| row.partition.index == partition)
    }
}

/// Draws the grid: a column for each broker, and a row for as many partitions of `candidates` as fit. `rolling` is the
/// progress of a rolling restart, if the run has one.
pub(super) fn draw<'v>(
    sheet: &mut Sheet<'v>,
    candidates: RowCandidates<'v>,
    rolling: Option<&RollingFacts>,
    alerts: &[Lamp],
) {
    // Only a beginner's picture gets large text, because an expert's overview of a large cluster has no space for it.
    if sheet.style.is_simplified {
        sheet.emphasise_logs();
    }

    let shown = sheet.shown;
    let view = &*shown.view;
    let parts = Parts::new(sheet, rolling.is_some(), !alerts.is_empty());
    let grid = Grid::new(parts, view.brokers.len(), candidates.count(), sheet.size);
    sheet.widen_to(grid.size.0);
    sheet.grow_to(grid.size.1);

    let (rows, others) = candidates.split(sheet, grid.rows);
    let cluster = Cluster {
        view,
        symptoms: shown.marked_symptoms(),
        grid,
        rows,
    };
    descriptions::describe(
        sheet,
        &cluster.rows,
        rolling.map(|facts| facts.sentence(view)),
        parts.consumers,
    );

    // Layers are painted in this order, from back to front.
    for broker in &view.brokers {
        broker::draw(sheet, &cluster, broker);
    }
    let heartbeats = controller::draw(sheet, &cluster);
    rows::draw(sheet, &cluster, &others);
    producers::draw(sheet, &cluster);
    producers::draw_hash(sheet, &cluster);
    let readers = consumers::layout_cards(&cluster);
    isr::draw(sheet, &cluster);
    routes::draw(sheet, &cluster, &readers, heartbeats);
    lamps::draw(sheet, &cluster, alerts, &readers);
    cell::draw(sheet, &cluster);
    consumers::draw(sheet, &cluster, &readers);
    if let Some(facts) = rolling {
        rolling::draw(sheet, &cluster, facts);
    }
    versions::draw(sheet, &cluster);
    controller::draw_cuts(sheet, &cluster);
    producers::draw_barriers(sheet, &cluster);
    crown::draw(sheet, &cluster);
    rows::draw_badges(sheet, &cluster);

    // A badge names the worst symptom outside the grid, such as a network fault. A close-up has none, because it shows
    // only what its lesson step is about.
    let mark = if sheet.style.details.is_close_up() {
        None
    } else {
        SymptomMark::from_surroundings(&cluster.symptoms)
    };
    sheet.symptom_badge(mark, Point::new(BADGE_LEFT, cluster.grid.above.y + BADGE_TOP));
}

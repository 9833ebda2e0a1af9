//! The view *Brokers*: a grid with a column for each broker, a row for each partition, and a cell for each replica. The
//! producers are on the left, the consumers on the right, and the controller above.

mod broker;
mod cell_layout;
mod consumers;
mod controller;
mod crown;
mod descriptions;
mod duplicate;
mod grid;
mod isr;
mod lamps;
mod legend;
mod lost;
mod producers;
mod replica;
mod role;
mod rolling;
mod rows;
#[cfg(test)]
mod tests;
mod traffic;
mod versions;

pub(super) use legend::legend;

use crate::alerts::Lamp;
use crate::drawing::Sheet;
use crate::symptom_marks::SymptomMark;
use grid::{Grid, Parts};
use partitura_draw::{Point, Rect};
use partitura_engine::base::BrokerId;
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_lesson::Detail;
use partitura_run::symptom::Symptoms;
use rolling::RollingFacts;
use rows::{GridRow, RowCandidates};
use std::rc::Rc;

/// Pixels per second.
const DOT_SPEED: f64 = 240.0;

const BADGE_LEFT: f64 = 4.0;
const BADGE_TOP: f64 = 10.0;

/// The data and the layout from which all parts of the view *Brokers* are drawn.
struct Cluster<'v> {
    view: &'v ClusterView,
    symptoms: Rc<Symptoms>,
    grid: Grid,
    /// The rows of the drawn partitions, from top to bottom.
    rows: Vec<GridRow<'v>>,
}

impl Cluster<'_> {
    /// Returns the index of a broker's column.
    fn column(&self, broker: BrokerId) -> Option<usize> {
        self.view.brokers.iter().position(|one| one.id == broker)
    }

    /// Returns the bounds of the cell in which `row` meets the column of `broker`.
    fn cell(&self, row: &GridRow, broker: BrokerId) -> Option<Rect> {
        Some(self.grid.cell(row.index, self.column(broker)?))
    }

    fn row(&self, partition: u16) -> Option<&GridRow<'_>> {
        self.rows.iter().find(|row| row.partition.index == partition)
    }

    /// Returns the highest log end offset among the replicas of a partition.
    fn longest_end(&self, partition: &PartitionView) -> u64 {
        let replicas = self
            .view
            .replicas
            .iter()
            .filter(|replica| replica.partition == partition.index);
        replicas.map(|replica| replica.log_end).max().unwrap_or(0)
    }
}

pub(super) fn draw(sheet: &mut Sheet) {
    let shown = sheet.shown;
    let world = sheet.world;
    let view = &*shown.view;
    if view.brokers.is_empty() {
        return sheet.nothing_to_show("No broker is running yet.");
    }
    sheet.dot_speed = DOT_SPEED;

    let rolling = RollingFacts::from_world(world);
    let alerts = Lamp::all(world, view);
    let parts = Parts::new(sheet, rolling.is_some(), !alerts.is_empty());
    let wanted = RowCandidates::wanted(sheet);
    let grid = Grid::new(parts, view.brokers.len(), wanted.count(), sheet.size);
    sheet.widen_to(grid.size.0);
    sheet.grow_to(grid.size.1);
    let (rows, others) = wanted.split(sheet, grid.rows);
    let cluster = Cluster {
        view,
        symptoms: shown.marked_symptoms(),
        grid,
        rows,
    };
    descriptions::describe(sheet, &cluster, rolling.as_ref());

    // Layers are painted in this order, from back to front.
    for broker in &view.brokers {
        broker::draw(sheet, &cluster, broker);
    }
    let hearts = controller::draw(sheet, &cluster);
    rows::draw(sheet, &cluster, &others);
    producers::draw(sheet, &cluster);
    producers::draw_hash(sheet, &cluster);
    let readers = consumers::layout_cards(&cluster);
    isr::draw_outlines(sheet, &cluster);

    traffic::draw(sheet, &cluster, &readers, hearts);
    lamps::draw(sheet, &cluster, &alerts, &readers);
    let slots = replica::draw(sheet, &cluster);
    consumers::draw(sheet, &cluster, &readers);
    if let Some(facts) = &rolling {
        rolling::draw(sheet, &cluster, facts, &slots);
    }

    versions::draw(sheet, &cluster);
    controller::draw_cuts(sheet, &cluster);
    producers::draw_barriers(sheet, &cluster);
    isr::draw_names(sheet, &cluster);
    rows::draw_badges(sheet, &cluster);
    lost::draw(sheet, &cluster);
    crown::draw(sheet, &cluster);

    // A close-up shows only what its step is about.
    let is_close_up = shown
        .details
        .chosen()
        .is_some_and(|details| details.has(Detail::CloseUp));
    let mark = if is_close_up {
        None
    } else {
        SymptomMark::from_surroundings(&cluster.symptoms)
    };
    sheet.symptom_badge(mark, Point::new(BADGE_LEFT, cluster.grid.above.y + BADGE_TOP));
}

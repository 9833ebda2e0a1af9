//! What explains a failover: heartbeats and sessions, the in-sync replicas, the crown, and records that wait or are
//! lost. All of it is laid over the grid.

pub mod crown;
pub mod facts;
pub mod heartbeats;
pub mod isr;
pub mod piles;
#[cfg(test)]
mod tests;

use super::cells::ReplicaCell;
use super::grid::Grid;
use crown::Crown;
use facts::FailoverFacts;
use heartbeats::{ControllerBox, HeartbeatWire, is_cut};
use isr::IsrOutline;
use partitura_draw::Point;
use partitura_engine::observe::ClusterView;
use piles::LostPile;

/// The shapes that span several rows or columns.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct FailoverLayout {
    /// The active controller; `None` if the grid has no place for it.
    pub controller: Option<ControllerBox>,
    /// From each broker to that controller.
    pub wires: Vec<HeartbeatWire>,
    /// One for each row that has in-sync replicas, if they are drawn.
    pub isr: Vec<IsrOutline>,
    /// One for each row that has or had a leader, if its cells have space for a crown.
    pub crowns: Vec<Crown>,
    /// One for each row, if the grid has a place for lost records.
    pub lost: Vec<LostPile>,
    /// Zigzag lines between neighbouring brokers that a network cut separates.
    pub cuts: Vec<Vec<Point>>,
}

impl FailoverLayout {
    /// `cells` are those of `view` in `grid`.
    pub fn new(view: &ClusterView, facts: &FailoverFacts, grid: &Grid, cells: &[ReplicaCell]) -> Self {
        let rows = || view.partitions.iter().enumerate();
        let controller = ControllerBox::new(view, grid);
        let wires = controller
            .iter()
            .flat_map(|to| HeartbeatWire::all(view, facts, grid, to.rect));
        Self {
            wires: wires.collect(),
            controller,
            isr: rows()
                .filter_map(|(row, partition)| IsrOutline::new(view, partition, row, grid))
                .collect(),
            crowns: rows()
                .filter_map(|(_, partition)| Crown::new(partition, facts, view.now_us, grid, cells))
                .collect(),
            lost: rows()
                .filter_map(|(row, partition)| LostPile::new(facts.partition(partition.index).lost, row, grid))
                .collect(),
            cuts: cuts(view, grid),
        }
    }
}

fn cuts(view: &ClusterView, grid: &Grid) -> Vec<Vec<Point>> {
    /// Height of one tooth.
    const TOOTH: f64 = 11.0;
    let neighbours = view.brokers.windows(2).zip(grid.columns.windows(2));
    let separated = neighbours.filter(|(brokers, _)| is_cut(view, brokers[0].id.into(), brokers[1].id.into()));
    let zigzag = separated.map(|(_, columns)| {
        let (left, right) = (columns[0], columns[1]);
        let (middle, reach) = (
            (left.right() + right.x) / 2.0,
            ((right.x - left.right()) / 2.0).clamp(2.5, 6.0),
        );
        let corner = |tooth: u32| {
            let side = if tooth.is_multiple_of(2) { -reach } else { reach };
            Point::new(middle + side, left.y + TOOTH * f64::from(tooth))
        };
        (0..=(left.h / TOOTH) as u32).map(corner).collect()
    });
    zigzag.collect()
}

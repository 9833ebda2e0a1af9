//! What the grid depends on, and how much of it fits.

use super::Grid;
use crate::views::brokers::parts::GridParts;
use crate::views::brokers::warmth::is_limited;
use partitura_engine::observe::ClusterView;

/// What the grid depends on.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Counts {
    /// Of the shown topic. Each has a row.
    pub partitions: usize,
    /// Running or not. Each has a column.
    pub brokers: usize,
    /// Of the shown group. Those beyond the number of partitions need space on the bench.
    pub consumers: usize,
    /// Controllers that have a process of their own.
    pub controllers: usize,
    /// Whether brokers have a capacity: their heads then have a line for the load.
    pub limited: bool,
    /// Whether the strip of the producers has lines for the computation of a partition.
    pub computes: bool,
    /// The optional parts that are wanted.
    pub parts: GridParts,
    /// Whether a last row sums up partitions and consumers that have no place.
    pub has_summary: bool,
}

impl Counts {
    /// The counts of one picture, with space for the computation.
    pub fn from_view(view: &ClusterView) -> Self {
        Self {
            partitions: view.partitions.len(),
            brokers: view.brokers.len(),
            consumers: view.consumers.len(),
            controllers: view.controllers.iter().filter(|c| c.with_broker.is_none()).count(),
            limited: is_limited(view),
            computes: true,
            parts: GridParts::default(),
            has_summary: false,
        }
    }

    /// The larger of both: two pictures side by side are drawn to one scale.
    pub fn most(self, other: Self) -> Self {
        Self {
            partitions: self.partitions.max(other.partitions),
            brokers: self.brokers.max(other.brokers),
            consumers: self.consumers.max(other.consumers),
            controllers: self.controllers.max(other.controllers),
            limited: self.limited || other.limited,
            computes: self.computes || other.computes,
            ..self
        }
    }

    /// As many partitions and consumers as can be read in that space.
    pub(crate) fn fitting(self, space: (f64, f64)) -> Self {
        /// More rows than this are summed up even if they fit, because they take too long to read and to draw.
        const MOST_ROWS: usize = 24;
        /// The most rows above a summary.
        const WORST_ROWS: usize = 10;
        /// The most consumers without a row.
        const MOST_BENCHED: usize = 6;
        let with = |partitions: usize| {
            let consumers = self.consumers.min(partitions + MOST_BENCHED);
            let is_cut = partitions < self.partitions;
            let consumers = if is_cut { consumers.min(partitions) } else { consumers };
            Self {
                partitions,
                consumers,
                has_summary: is_cut || consumers < self.consumers,
                ..self
            }
        };
        let fits = |counts: &Self| Grid::new(*counts, space).size.1 <= space.1.max(super::LEAST.1);
        let all = Some(self.partitions).filter(|all| *all <= MOST_ROWS);
        let worst = (1..self.partitions.min(WORST_ROWS + 1)).rev();
        let fitting = all.into_iter().chain(worst).map(with).find(fits);
        fitting.unwrap_or_else(|| with(self.partitions.min(1)))
    }
}

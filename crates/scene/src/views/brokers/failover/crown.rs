//! The crown of a partition. It is one thing, which moves from the old leader to the new one.

use super::facts::FailoverFacts;
use super::heartbeats::point_on;
use crate::views::brokers::cells::{ReplicaCell, Role};
use crate::views::brokers::grid::Grid;
use partitura_draw::{Point, Rect};
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::observe::PartitionView;

/// The sign of the leader.
#[derive(Debug, Clone, PartialEq)]
pub struct Crown {
    /// The index of the partition.
    pub partition: u16,
    /// In the cell of the leader, or of the last one while there is none.
    pub centre: Point,
    /// In units of the drawing.
    pub width: f64,
    /// The leader does not answer, or there is none.
    pub is_toppled: bool,
    /// Where it has come from, after an election.
    pub trail: Option<CrownTrail>,
}

/// An arrow from the old leader to the new one.
#[derive(Debug, Clone, PartialEq)]
pub struct CrownTrail {
    /// The place of the crown at the old leader.
    pub origin: Point,
    /// The old leader has not heard of the election, so it wears a crown, too.
    pub is_claimed: bool,
    /// A quadratic curve: start, control point and end.
    pub curve: [Point; 3],
    /// The head of the arrow: a barb, the tip, the other barb.
    pub head: [Point; 3],
}

/// How long a trail stays, in virtual time. In a close-up it stays until the old leader is in sync again.
const TRAIL_US: Micros = 3_000_000;

impl Crown {
    /// `None` if the partition has never had a leader, or if its cells are too small.
    pub(super) fn new(
        partition: &PartitionView,
        facts: &FailoverFacts,
        now_us: Micros,
        grid: &Grid,
        cells: &[ReplicaCell],
    ) -> Option<Self> {
        let cell = |broker: BrokerId| {
            let mut of_row = cells.iter().filter(|cell| cell.partition == partition.index);
            of_row.find(|cell| cell.broker == broker)
        };
        let change = facts.partition(partition.index).leader_change;
        let wearer = cell(partition.leader.or(change.map(|change| change.from))?)?;
        let (centre, width) = wearer.crown_place?;
        let trail = change.filter(|change| change.from != wearer.broker).and_then(|change| {
            let old = cell(change.from)?;
            let is_fresh = now_us.saturating_sub(change.at_us) < TRAIL_US;
            let is_out = grid.parts.close_up && !partition.isr.contains(&change.from);
            let origin = old.crown_place.filter(|_| is_fresh || is_out)?.0;
            Some(CrownTrail::new(origin, centre, width, old.role == Role::Deposed))
        });
        Some(Self {
            partition: partition.index,
            centre,
            width,
            is_toppled: partition.leader.is_none() || matches!(wearer.role, Role::Absent(_)),
            trail,
        })
    }

    /// The square around it.
    pub fn rect(&self) -> Rect {
        Rect::new(self.centre.x, self.centre.y, 0.0, 0.0).inset(-self.width / 2.0)
    }
}

impl CrownTrail {
    /// Small squares along the arrow, which labels keep clear of.
    pub(crate) fn places(&self) -> impl Iterator<Item = Rect> {
        const COUNT: u32 = 24;
        let along = (0..=COUNT).map(|step| point_on(&self.curve, f64::from(step) / f64::from(COUNT)));
        along
            .chain(self.head)
            .chain([self.origin])
            .map(|at| Rect::new(at.x, at.y, 0.0, 0.0).inset(-2.0))
    }

    fn new(origin: Point, target: Point, width: f64, is_claimed: bool) -> Self {
        let side = (target.x - origin.x).signum();
        let beside = |crown: Point, side: f64| Point::new(crown.x + side * width * 0.55, crown.y - width * 0.55);
        let (from, to) = (beside(origin, side), beside(target, -side));
        let pull = Point::new((from.x + to.x) / 2.0, from.y - width * 1.7);
        let curve = [from, pull, to];
        let behind = point_on(&curve, 0.95);
        let (angle, length) = ((behind.y - to.y).atan2(behind.x - to.x), (width * 0.4).max(6.0));
        let barb = |turn: f64| {
            Point::new(
                to.x + length * (angle + turn).cos(),
                to.y + length * (angle + turn).sin(),
            )
        };
        Self {
            origin,
            is_claimed,
            curve,
            head: [barb(0.5), to, barb(-0.5)],
        }
    }
}

//! The crown that marks a partition's leader. On a leader change, it moves from the old leader to the new one.

use super::Cluster;
use super::replica::CellLayout;
use super::role::Role;
use super::rows::GridRow;
use crate::drawing::Sheet;
use partitura_draw::symbols::{CrownState, crown};
use partitura_draw::{Course, Ink, Point, Shape, around};
use partitura_engine::base::{BrokerId, Micros};

/// The minimum time for which the arrow from the old leader is shown, in virtual time. It also stays until the old
/// leader is back in the ISR.
const TRAIL_US: Micros = 3_000_000;

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    for row in &cluster.rows {
        let shapes = shapes(sheet, cluster, row).unwrap_or_default();
        sheet.layer(format!("crown-P{}", row.partition.index), shapes);
    }
}

/// Returns the crown of a partition, and the arrow of a recent leader change. `None` if the partition has never had a
/// leader.
fn shapes(sheet: &mut Sheet, cluster: &Cluster, row: &GridRow) -> Option<Vec<Shape>> {
    let view = cluster.view;
    let partition = row.partition;
    let candidate = |id: BrokerId| {
        let replica = view
            .replicas
            .iter()
            .find(|candidate| (candidate.partition, candidate.broker) == (partition.index, id))?;
        let role = Role::of(replica, partition, &view.brokers[cluster.column(id)?], view);
        Some((CellLayout::new(cluster.cell(row, id)?).crown, role))
    };
    let change = sheet.run.projections().leader_change(partition.index);
    let wearer = partition.leader.or(change.map(|change| change.from))?;
    let ((position, width), role) = candidate(wearer)?;
    let centre = Point::new(sheet.ease(("crown", partition.index), "x", position.x), position.y);
    sheet.keep_clear(around(position, width, width));
    let mut shapes = Vec::new();
    let is_told = |from: BrokerId, at_us| sheet.now < at_us + TRAIL_US || !partition.isr.contains(&from);
    let change = change.filter(|change| change.from != wearer && is_told(change.from, change.at_us));
    if let Some(((origin, _), role)) = change.and_then(|change| candidate(change.from)) {
        let side = (position.x - origin.x).signum();
        let beside = |crown: Point, side: f64| Point::new(crown.x + side * width * 0.55, crown.y - width * 0.55);
        let course = Course::Arc(
            beside(origin, side),
            beside(position, -side),
            (0.85 * width).min(0.6 * cluster.grid.gap() + 0.3 * width),
        );
        let mut arrow = course.path();
        arrow.add_arrow(course.at(0.97), course.at(1.0), (width * 0.3).max(4.5));
        course.points().for_each(|at| sheet.keep_clear(around(at, 24.0, 6.0)));
        shapes.push(Ink::Crown.stroke((width * 0.09).max(1.5)).path(arrow));
        shapes.push(crown(
            origin,
            width,
            if role == Role::Deposed {
                CrownState::Stale
            } else {
                CrownState::Former
            },
        ));
    }
    let is_toppled = partition.leader.is_none() || role == Role::Absent;
    shapes.push(crown(
        centre,
        width,
        if is_toppled {
            CrownState::Unresponsive
        } else {
            CrownState::Active
        },
    ));
    Some(shapes)
}

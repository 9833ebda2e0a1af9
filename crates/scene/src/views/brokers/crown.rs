//! The crown that marks a partition's leader. On a leader change, it moves from the old leader to the new one.

use super::Cluster;
use super::replica::CellLayout;
use super::role::Role;
use super::rows::GridRow;
use crate::drawing::Sheet;
use partitura_draw::symbols::{CrownState, crown};
use partitura_draw::{Course, Ink, Point, Shape, around};
use partitura_engine::base::{BrokerId, Micros};

// The arrow from the former leader. Shares are of the crown's width.
const ARROW_OFFSET_SHARE: f64 = 0.55;
const ARROW_RISE_SHARE: f64 = 0.85;
const MAX_RISE_IN_GAP: f64 = 0.6;
const MAX_RISE_IN_CELL: f64 = 0.3;
const ARROWHEAD_START: f64 = 0.97;
const ARROWHEAD_SHARE: f64 = 0.3;
const MIN_ARROWHEAD: f64 = 4.5;
const ARROW_STROKE_SHARE: f64 = 0.09;
const MIN_ARROW_STROKE: f64 = 1.5;
const CLEARANCE_WIDTH: f64 = 24.0;
const CLEARANCE_HEIGHT: f64 = 6.0;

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
    let crown_of = |id: BrokerId| {
        let replica = view
            .replicas
            .iter()
            .find(|candidate| (candidate.partition, candidate.broker) == (partition.index, id))?;
        let role = Role::of(replica, partition, &view.brokers[cluster.column(id)?], view);
        Some((CellLayout::new(cluster.cell(row, id)?).crown, role))
    };

    let change = sheet.run.projections().leader_change(partition.index);
    let wearer = partition.leader.or(change.map(|change| change.from))?;
    let ((position, width), role) = crown_of(wearer)?;
    let centre = Point::new(sheet.ease(("crown", partition.index), "x", position.x), position.y);
    sheet.keep_clear(around(position, width, width));

    let mut shapes = Vec::new();
    // An arrow shows where the crown came from, for a while, and for as long as the old leader is out of sync.
    let shows_trail = |from: BrokerId, at_us| sheet.now < at_us + TRAIL_US || !partition.isr.contains(&from);
    let change = change.filter(|change| change.from != wearer && shows_trail(change.from, change.at_us));
    if let Some(((origin, _), role)) = change.and_then(|change| crown_of(change.from)) {
        let side = (position.x - origin.x).signum();
        let beside = |crown: Point, side: f64| {
            Point::new(
                crown.x + side * width * ARROW_OFFSET_SHARE,
                crown.y - width * ARROW_OFFSET_SHARE,
            )
        };
        let course = Course::Arc(
            beside(origin, side),
            beside(position, -side),
            (ARROW_RISE_SHARE * width).min(MAX_RISE_IN_GAP * cluster.grid.gap() + MAX_RISE_IN_CELL * width),
        );
        let mut arrow = course.path();
        arrow.add_arrow(
            course.at(ARROWHEAD_START),
            course.at(1.0),
            (width * ARROWHEAD_SHARE).max(MIN_ARROWHEAD),
        );
        course
            .points()
            .for_each(|at| sheet.keep_clear(around(at, CLEARANCE_WIDTH, CLEARANCE_HEIGHT)));
        shapes.push(
            Ink::Crown
                .stroke((width * ARROW_STROKE_SHARE).max(MIN_ARROW_STROKE))
                .path(arrow),
        );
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

//! The crown that marks a partition's leader. After a leader change, an arrow shows where it came from.

use super::Cluster;
use super::cell::{CellLayout, covers_crown};
use crate::drawing::Sheet;
use crate::views::brokers::partition::PartitionRow;
use crate::views::brokers::role::Role;
use partitura_draw::symbols::{CrownState, crown};
use partitura_draw::{Course, Ink, Point, Shape, around};
use partitura_engine::base::BrokerId;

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

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    for row in &cluster.rows {
        let shapes = shapes(sheet, cluster, row).unwrap_or_default();
        sheet.layer(format!("crown-P{}", row.partition.index), shapes);
    }
}

/// Returns the crown of a partition, and the arrow of a recent leader change. `None` if the partition has never had a
/// leader.
fn shapes(sheet: &mut Sheet, cluster: &Cluster, row: &PartitionRow) -> Option<Vec<Shape>> {
    let partition = row.partition;
    let change = sheet.run.projections().leader_change(partition.index);
    // Without a leader, the crown stays with the last one.
    let wearer = partition.leader.or(change.map(|change| change.from))?;
    let slot = CrownSlot::find(cluster, row, wearer)?;
    let centre = slot.centre;
    sheet.keep_clear(around(slot.centre, slot.width, slot.width));

    // An arrow shows where the crown came from.
    let mut shapes = Vec::new();
    if let Some(former) = row.former_leader(sheet).filter(|former| *former != wearer)
        && let Some(old_slot) = CrownSlot::find(cluster, row, former)
    {
        // A leader that has failed hands nothing over: the controller has elected its successor.
        let has_failed = matches!(
            old_slot.role,
            Role::Fenced | Role::Offline | Role::Eligible | Role::Deposed
        );
        let course = match super::controller::card(cluster) {
            Some(card) if has_failed => {
                let start = Point::new(card.centre().x, card.bottom());
                Course::Vertical(start, Point::new(centre.x, centre.y - ARROW_OFFSET_SHARE * slot.width))
            }
            _ => handover(&old_slot, &slot, cluster.grid.gap(), sheet.font),
        };
        shapes.push(arrow(sheet, course, slot.width));
        // A deposed leader still believes that it leads.
        let state = if old_slot.role == Role::Deposed {
            CrownState::Stale
        } else {
            CrownState::Former
        };
        if !covers_crown(sheet, row, former, cluster.cell(row, former)?) {
            shapes.push(crown(old_slot.centre, slot.width, state));
        }
    }

    // An absent leader is one that is elected, but whose broker does not answer.
    let is_unresponsive = partition.leader.is_none() || slot.role == Role::Absent;
    let state = if is_unresponsive {
        CrownState::Unresponsive
    } else {
        CrownState::Active
    };
    shapes.push(crown(centre, slot.width, state));
    Some(shapes)
}

/// The place for a crown in a replica's cell, and the role of that replica.
struct CrownSlot {
    centre: Point,
    width: f64,
    role: Role,
}

impl CrownSlot {
    fn find(cluster: &Cluster, row: &PartitionRow, broker: BrokerId) -> Option<Self> {
        let view = cluster.view;
        let mut replicas = view.replicas.iter();
        let replica = replicas.find(|replica| replica.partition == row.partition.index && replica.broker == broker)?;
        let role = Role::of(replica, row.partition, &view.brokers[cluster.column(broker)?], view);
        let (centre, width) = CellLayout::new(cluster.cell(row, broker)?).crown;
        Some(Self { centre, width, role })
    }
}

/// Returns an arc from the old leader's crown to the new one's. It rises into the gap above the row, which is `row_gap`
/// pixels high. It begins above the role's text, whose size is `font`.
fn handover(from: &CrownSlot, to: &CrownSlot, row_gap: f64, font: f64) -> Course {
    let width = to.width;
    let direction = (to.centre.x - from.centre.x).signum();
    let offset = width * ARROW_OFFSET_SHARE;
    let start = Point::new(
        from.centre.x + direction * offset,
        from.centre.y - offset.max(0.6 * font),
    );
    let end = Point::new(to.centre.x - direction * offset, to.centre.y - offset);
    let max_rise = MAX_RISE_IN_GAP * row_gap + MAX_RISE_IN_CELL * width;
    Course::Arc(start, end, (ARROW_RISE_SHARE * width).min(max_rise))
}

/// Draws an arrow to a crown of that `width`, and keeps labels off its course.
fn arrow(sheet: &mut Sheet, course: Course, width: f64) -> Shape {
    for point in course.points() {
        sheet.keep_clear(around(point, CLEARANCE_WIDTH, CLEARANCE_HEIGHT));
    }

    let mut path = course.path();
    path.add_arrow(
        course.at(ARROWHEAD_START),
        course.at(1.0),
        (width * ARROWHEAD_SHARE).max(MIN_ARROWHEAD),
    );
    Ink::Crown
        .stroke((width * ARROW_STROKE_SHARE).max(MIN_ARROW_STROKE))
        .path(path)
}

//! The crown of the leader. In a failover it comes from the controller.

use super::Stack;
use super::layout::Shelf;
use crate::drawing::Sheet;
use crate::views::brokers::role::Role;
use partitura_draw::symbols::{CrownState, crown};
use partitura_draw::{Course, Point, Route, Shape, around};
use partitura_engine::base::BrokerId;
use partitura_run::derived::milestone::{About, MilestoneStep};
use std::rc::Rc;

const TURN_RADIUS: f64 = 24.0;
/// The share of its hold in which the crown travels. It is early, because a frame trails the run.
const TRAVEL_SHARE: f64 = 0.85;

/// Draws the leader's crown. After a leader change, a faint one stays with the former leader.
pub(super) fn draw(sheet: &mut Sheet, stack: &Stack) -> Option<()> {
    let partition = stack.row.partition;
    let leader = stack.crowned(sheet)?;
    let (centre, width) = place(sheet, stack.shelf(leader)?);
    let role = |broker| stack.replica(broker).map(|(replica, _)| replica.role);

    // Each broker has a layer, so that a crown never glides from one to the other, as if that had handed it over.
    let layer = |broker: BrokerId| format!("crown-P{}-B{}", partition.index, broker.0);
    if let Some(former) = stack.row.former_leader(sheet).filter(|former| *former != leader)
        && let Some(shelf) = stack.shelf(former)
    {
        // A deposed leader still believes that it leads.
        let state = if role(former) == Some(Role::Deposed) {
            CrownState::Stale
        } else {
            CrownState::Former
        };
        let (centre, _) = place(sheet, shelf);
        sheet.layer(layer(former), vec![crown(centre, width, state)]);
    }
    let is_unresponsive = partition.leader.is_none() || role(leader) == Some(Role::Absent);
    let state = if is_unresponsive {
        CrownState::Unresponsive
    } else {
        CrownState::Active
    };
    sheet.layer(layer(leader), vec![crown(centre, width, state)]);
    sheet.keep_clear(around(centre, width, width));
    let travelling = Vec::from_iter(travelling(sheet, stack));
    sheet.front.extend(travelling);
    Some(())
}

/// Returns the centre and the width of the crown on a shelf. It has a column left of the broker's name. If that is too
/// narrow, it sits on the shelf's corner.
fn place(sheet: &Sheet, shelf: &Shelf) -> (Point, f64) {
    let frame = shelf.frame;
    let column_width = shelf.name.x - frame.x;
    if column_width < sheet.font {
        let width = 1.45 * sheet.font;
        return (Point::new(frame.x + 0.1 * width, frame.y - 0.1 * width), width);
    }
    let centre = Point::new(frame.x + 0.52 * column_width, frame.centre().y);
    (centre, (0.62 * column_width).min(0.7 * frame.h))
}

/// Returns the crown on its way from the controller to the replica that it is about to elect.
fn travelling(sheet: &Sheet, stack: &Stack) -> Option<Shape> {
    let hold = stack.hold(sheet, MilestoneStep::LeaderElected)?;
    let About::Failover { to, .. } = hold.milestone.about else {
        return None;
    };
    let shelf = stack.shelf(to)?;
    let (end, width) = place(sheet, shelf);
    let card = stack.layout.controller?;
    let start = card.centre();
    let y = stack.layout.ribbon_y(shelf);
    let corners = [start, Point::new(start.x, y), Point::new(end.x, y), end];
    let route = Rc::new(Route::along(&Course::through(&corners, TURN_RADIUS)));
    let distance = (hold.progress(sheet.now) / TRAVEL_SHARE).min(1.0) * route.length();
    Some(Route::traveller(&route, hold.milestone.at_us, distance, &|centre| {
        vec![crown(centre, width, CrownState::Active)]
    }))
}

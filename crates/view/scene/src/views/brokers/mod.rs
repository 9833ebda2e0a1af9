//! The view *Brokers*. The grid is an overview of all partitions on all brokers. The stack shows the replicas of one
//! partition, with their offsets aligned.

mod broker;
mod consumer;
mod controller;
mod descriptions;
mod grid;
mod isr;
mod legend;
mod partition;
mod replica;
mod role;
mod stack;
#[cfg(test)]
mod tests;
mod traffic;

pub(super) use legend::legend;
pub(crate) use stack::MAX_BROKERS as MAX_STACKED;

use crate::alerts::Lamp;
use crate::drawing::Sheet;
use grid::RollingFacts;
use partition::RowCandidates;

/// Pixels per second.
const DOT_SPEED: f64 = 240.0;

/// Draws the view *Brokers*. A single partition, or one that the user has opened, is drawn as a stack of its replicas.
/// Otherwise the picture is a grid of partitions and brokers.
pub(super) fn draw(sheet: &mut Sheet) {
    let view = &*sheet.shown.view;
    if view.brokers.is_empty() {
        return sheet.nothing_to_show("No broker is running yet.");
    }

    sheet.dot_speed = DOT_SPEED;
    let rolling = RollingFacts::from_world(sheet.focus);
    let alerts = Lamp::all(sheet.focus, view);
    let candidates = RowCandidates::wanted(sheet);

    // Restarts, versions and alerts are about whole brokers, which only the grid shows.
    let is_about_brokers = rolling.is_some() || !alerts.is_empty() || sheet.focus.uses_versions();
    let is_single = candidates.count() == 1 && view.brokers.len() <= stack::MAX_BROKERS && !is_about_brokers;
    if candidates.is_opened || is_single {
        stack::draw(sheet, candidates);
    } else {
        grid::draw(sheet, candidates, rolling.as_ref(), &alerts);
    }
}

//! The view *Join*: which consumer has the state of a key, and which one gets its records.
//!
//! The records of the stream come from the left, possibly through a repartition. The rows of the table come from the
//! right. In the middle is a task for each partition number, where a record snaps onto its row, or shows a hole if the
//! row is missing. Without a table the tasks count, and a count that is split across tasks is a bar in several parts.
//!
//! **Invariant:** the picture shows a record later than it happens in the run, so that the eye can follow it, and never
//! earlier.

mod counts;
mod journey;
mod lanes;
mod layout;
mod lines;
mod rows;
mod tasks;
#[cfg(test)]
mod tests;
mod topics;
mod topology;
mod travellers;

use crate::drawing::Sheet;
use journey::Journeys;
use layout::JoinLayout;
use partitura_engine::sim::World;
use topology::Topology;

/// The data from which the view *Join* is drawn.
struct Scene<'w> {
    topology: Topology<'w>,
    layout: JoinLayout,
    journeys: Journeys,
    lanes: Vec<lanes::Lane<'w>>,
}

/// Whether the run has an application that joins, or that counts without windows.
pub(crate) fn applies(world: &World) -> bool {
    world.setup().groups.iter().any(topology::has_state_by_key)
}

/// Draws the view *Join* from back to front: the edges and the routes of highlighted keys, the topics, the tasks, and
/// the moving records.
pub(crate) fn draw(sheet: &mut Sheet) {
    let Some(topology) = Topology::find(sheet.focus) else {
        return sheet.nothing_to_show("No application of this run joins or counts.");
    };
    let (layout, journeys) = (JoinLayout::new(sheet, &topology), Journeys::new(sheet, &topology));
    let scene = Scene {
        lanes: lanes::lay_out(sheet, &topology, &layout, &journeys),
        topology,
        layout,
        journeys,
    };
    let tasks = tasks::all(sheet, &scene);
    topics::draw_edges(sheet, &scene);
    sheet.layer("trails", travellers::trails(sheet, &scene));
    topics::draw(sheet, &scene);
    lanes::draw(sheet, &scene.lanes);
    tasks::draw(sheet, &scene, &tasks);
    travellers::draw(sheet, &scene, &tasks);
}

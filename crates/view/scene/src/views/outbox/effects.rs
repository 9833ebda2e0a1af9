//! The group's card, and beside it a tile for each time that it has acted on an event.

use super::column::{Column, RequestTile};
use super::layout::Layout;
use super::model::Model;
use crate::drawing::{Click, ConsumerLook, Sheet};
use crate::process::ProcessStatus;
use partitura_draw::{Ink, Point, RecordLook, Shape};
use partitura_engine::base::NodeId;
use partitura_format::counted;

/// Draws the consumer group as one card, and beside it a tile for each time that it has processed an event.
pub(super) fn draw(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    let group = model.topic;
    let name = group.group().name();
    let mut numbers = group.own_apps().map(|(number, _)| number);
    // The group counts as crashed if it has started consumers, but none is alive.
    let status = if numbers.any(|number| group.is_alive(NodeId::Consumer(number))) {
        ProcessStatus::Running
    } else if model.has_consumer() {
        ProcessStatus::Crashed
    } else {
        ProcessStatus::Closed
    };
    let look = ConsumerLook {
        status,
        ..ConsumerLook::several(name.to_owned())
    };
    sheet.consumer("consumer", &look, layout.consumer);
    draw_tiles(sheet, model, layout);

    // A part of the picture is identified by its name. If the topic's part has the same name, the group gets no part,
    // and is only described.
    if name == group.topic().name {
        sheet.say(sentence(model));
    } else {
        let bounds = layout.consumer.union(&layout.effects);
        sheet.part(name, bounds, sentence(model), Click::NOTHING);
    }
}

/// Returns how many tiles a request has: none before it is processed, and two if it was processed again.
fn tile_count(model: &Model, column: &Column) -> usize {
    column.request.processed_by(model.topic.group).min(2) as usize
}

/// Draws a tile for each time that the group has processed the event of a request, for as many of the newest requests
/// as fit. A repeat is framed together with the first tile.
fn draw_tiles(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    let mut shown = &model.columns[..];
    while shown.iter().map(|column| tile_count(model, column)).sum::<usize>() > layout.capacity(layout.effects) {
        shown = &shown[1..];
    }

    let route = model.route(&[Point::new(layout.consumer.right(), layout.consumer.centre().y)]);
    let mut shapes: Vec<Shape> = Vec::new();
    let mut index = 0;
    for column in shown {
        // A request has no tile before it is processed, and two if it was processed again.
        let count = tile_count(model, column);
        let [first, second] = [index, index + 1].map(|index| layout.cell(layout.effects, index));
        index += count;
        if count > 0 {
            sheet.record(column.tile(sheet, RequestTile::Effect, first).along(route.clone()));
        }
        if count < 2 {
            continue;
        }

        // An idempotent consumer ignores the repeat, so it does no harm.
        let (look, ink) = if model.topic.group().downstream.dedup {
            (RecordLook::Void, Ink::Ok)
        } else {
            (RecordLook::Failed, Ink::Bad)
        };
        let tile = column.tile(sheet, RequestTile::SecondEffect, second);
        sheet.record(tile.with_look(look).along(route.clone()));
        let both = first.union(&second).inset(-2.0);
        shapes.extend([ink.fill().faded(0.15).rect(both, 7.0), ink.stroke(2.0).rect(both, 7.0)]);
    }
    sheet.layer("effects", shapes);
}

fn sentence(model: &Model) -> String {
    let name = model.topic.group().name();
    let repeats = model.columns.iter().filter(|column| tile_count(model, column) > 1);
    match (repeats.count() as u64, model.topic.group().downstream.dedup) {
        (0, _) => format!("The group “{name}” has acted on no event twice."),
        (repeats, false) => format!("The group “{name}” has acted on {} twice.", counted(repeats, "event")),
        (repeats, true) => format!("The group “{name}” has ignored {}.", counted(repeats, "duplicate")),
    }
}

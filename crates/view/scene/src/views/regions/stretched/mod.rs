//! Draws one cluster that is stretched over several sites. A write travels from the leader to the distant replicas, and
//! their next fetch confirms it.

mod layout;
mod links;
mod model;
mod sites;
mod waits;

use super::symbols::{Client, client};
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use layout::{Layout, edge_towards};
use model::Stretched;
use partitura_draw::symbols::{cross_symbol, tick_symbol};
use partitura_draw::{Course, Ink, Point, around, draw_tiles, text_at};
use partitura_engine::base::NodeId;
use partitura_format::counted;

/// The pile below the producer has at most this many records.
const MAX_WAITING: usize = 24;

pub(super) fn draw(sheet: &mut Sheet) {
    let Some(model) = Stretched::from_sheet(sheet) else {
        return sheet.nothing_to_show("The topic does not exist now.");
    };
    sheet.lists_keys = true;
    let layout = Layout::new(sheet, &model);
    sites::draw_grounds(sheet, &layout, &model);
    links::draw(sheet, &layout, &model);
    sites::draw(sheet, &layout, &model);
    draw_producer(sheet, &layout, &model);
    draw_quorum(sheet, layout.corner);
    waits::draw(sheet, layout.waits, &model);
}

/// Draws the producer with its unacknowledged records.
fn draw_producer(sheet: &mut Sheet, layout: &Layout, model: &Stretched) {
    let rect = layout.producer;
    let mut shapes = Vec::new();
    if let Some(leader) = model.leader {
        let site = layout.sites[leader];
        // A straight line to the leader's site, because the arc has no height.
        let course = Course::Arc(
            edge_towards(rect, site.centre()),
            edge_towards(site, rect.centre()),
            0.0,
        );
        let is_live = !model.sites[leader].is_down && sheet.focus.rate() > 0;
        // With a width of 0, the edge is a dashed arrow.
        shapes.extend(sheet.edge(&[course], if is_live { 5.0 } else { 0.0 }));
    }
    let is_down = false;
    shapes.extend(client(Client::Producer, rect, "producer", sheet.font, is_down));

    // The records pile up in two rows below the producer.
    let per_row = MAX_WAITING / 2;
    let pitch = rect.w / per_row as f64;
    let pile = model
        .unanswered
        .iter()
        .take(MAX_WAITING)
        .enumerate()
        .map(|(index, sample)| {
            let column = (index % per_row) as f64;
            let row = (index / per_row) as f64;
            let centre = Point::new(
                rect.x + (column + 0.5) * pitch,
                rect.bottom() + (row + 0.7) * 1.15 * pitch,
            );
            sheet
                .tile(sample.id, 0, around(centre, 0.84 * pitch, pitch))
                .without_name()
        });
    shapes.extend(draw_tiles(pile.collect::<Vec<_>>().iter()));
    sheet.layer("producer", shapes);

    let unanswered = sheet.run.projections().traffic.unacknowledged(model.partition);
    let description = format!(
        "The producer has no acknowledgement for {}.",
        counted(unanswered, "record")
    );
    sheet.target(Target::Producers, rect);
    sheet.say(description.clone());
    sheet
        .hotspot("producer".to_owned(), rect, description, Click::NOTHING)
        .value = Some(unanswered);
}

/// Draws a tick or a cross for each controller, but only while at least one is down. `corner` is the bottom right
/// corner: the caption ends there, and the symbols above it are placed from right to left.
fn draw_quorum(sheet: &mut Sheet, corner: Point) {
    let numbers = 1..=sheet.focus.setup().controllers;
    let are_up: Vec<bool> = numbers
        .map(|number| sheet.focus.is_alive(NodeId::Controller(number)))
        .collect();
    let up = are_up.iter().filter(|is_up| **is_up).count();
    let all = are_up.len();
    if up == all {
        return;
    }
    let font = sheet.font;
    let radius = 0.8 * sheet.font;
    let text = format!("{up} of {all} controllers");
    let mut shapes = vec![Ink::Soft.text(text_at(corner.x, corner.y - 0.3 * font, font, &text).end())];
    for (index, is_up) in are_up.into_iter().rev().enumerate() {
        let centre = Point::new(corner.x - (1.0 + 2.4 * index as f64) * radius, corner.y - 1.9 * font);
        shapes.extend(if is_up {
            tick_symbol(centre, radius)
        } else {
            cross_symbol(centre, radius, Ink::Bad)
        });
    }
    sheet.layer("quorum", shapes);
    sheet.say(format!("{text} run."));
}

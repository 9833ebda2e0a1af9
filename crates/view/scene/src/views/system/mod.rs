//! The map of the *System* view: all parts of a run as one graph, from left to right.
//!
//! `graph` lists the parts, and `layout` positions them. Each part draws itself as a `Card`, and reports where its rows
//! are. `edges` joins the rows, and `trail` moves the records that a lesson names along the edges.

mod band;
mod board;
mod brokers;
mod card;
mod edges;
mod glyphs;
mod graph;
mod groups;
mod lanes;
mod layout;
mod sources;
mod store;
mod systems;
#[cfg(test)]
mod tests;
mod topics;
mod trail;

use crate::drawing::Sheet;
use card::{Card, Ports, min_width_for};
use graph::{Graph, Node, Part};
use layout::MapLayout;
use partitura_draw::{Rect, Tile};

/// Draws the map of the whole system: a card for each part, the edges between them, and a strip of brokers below.
pub(crate) fn draw(sheet: &mut Sheet) {
    let graph = Graph::new(sheet);
    let strip_height = brokers::height(sheet);
    let names: Vec<String> = graph.nodes.iter().map(name_of).collect();
    let min_widths = min_widths(sheet, &graph, &names);
    let layout = MapLayout::of(&graph, &min_widths, (sheet.size.0, sheet.size.1 - strip_height));
    // An overview gets fewer moving dots on its edges than the default.
    if layout.is_overview() {
        sheet.max_dots = 40.0;
    }
    sheet.widen_to(layout.size.0);
    sheet.grow_to(layout.size.1 + strip_height);
    systems::draw_regions(sheet, &graph, &layout);

    // The cards are built first, because the edges end at their rows. They are painted after the edges.
    let mut contents = Vec::new();
    let mut ports: Vec<Ports> = Vec::new();
    for (index, node) in graph.nodes.iter().enumerate() {
        let rect = layout.nodes[index];
        // The names of all parts of the same kind as this one.
        let alike = graph
            .nodes
            .iter()
            .zip(&names)
            .filter(|(other, _)| other.part.is_like(&node.part));
        let alike: Vec<&str> = alike.map(|(_, name)| &**name).collect();
        let mut card = Card::new(sheet, node, rect, layout.max_rows, &alike);
        match &node.part {
            Part::Producers => sources::draw(&mut card),
            Part::Topic => topics::draw_topic(&mut card, &graph.readers_of(index), graph.writer_of(index)),
            Part::Internal => topics::draw_internal(&mut card),
            Part::Retries => topics::draw_retries(&mut card),
            Part::DeadLetters => topics::draw_dead_letters(&mut card),
            Part::Group => groups::draw_group(&mut card, graph.shares_a_topic(index)),
            Part::ShareGroup(_, group) => groups::draw_share_group(&mut card, group),
            Part::Sink => systems::draw_sink(&mut card),
            Part::System(system) => systems::draw_system(&mut card, *system),
            Part::ConsumersOf(system) => groups::draw_other_consumers(&mut card, *system),
            Part::Loose(id) => board::draw_loose(&mut card, id),
        }
        // A card's ports are its bounds and those of its rows.
        let (shapes, lanes, card_ports) = card.finish();
        contents.push((shapes, lanes));
        ports.push(card_ports);
    }

    let strands = edges::draw(sheet, &graph, &layout, &ports);
    for (node, (shapes, lanes)) in graph.nodes.iter().zip(contents) {
        let id = format!("part-{}", node.name);
        sheet.layer(&id, shapes);
        lanes::draw_strips(sheet, &id, lanes);
    }

    let id = |index: usize| format!("part-{}", graph.nodes[index].name);
    // The main path is that of a record that does not fail.
    let main_edges = graph
        .edges
        .iter()
        .filter(|(_, to)| !matches!(graph.nodes[*to].part, Part::Retries | Part::DeadLetters));
    sheet.drawing.main_path = main_edges.map(|&(from, to)| (id(from), id(to))).collect();
    board::record_part_bounds(sheet, &graph, &layout);
    trail::draw(sheet, &graph, &ports, &strands);
    brokers::draw(sheet, Rect::new(0.0, layout.size.1, sheet.size.0, strip_height));
}

/// Returns the width in pixels that each node needs for its name; 0 if the name may be shortened.
fn min_widths(sheet: &Sheet, graph: &Graph, names: &[String]) -> Vec<f64> {
    let min_width = |(index, name): (usize, &String)| {
        // The user has named the parts of the board, and must be able to tell them apart.
        if let Some(Some(part)) = graph.part_ids.get(index) {
            // A loose part is not connected to any other, and its card says so.
            let is_loose = matches!(graph.nodes[index].part, Part::Loose(_));
            let note = if is_loose { board::NOT_CONNECTED } else { "" };
            return min_width_for(&part.name, Tile::MIN_FONT).max(min_width_for(note, Tile::MIN_FONT));
        }
        // Only a lesson is simplified. Elsewhere, the remaining names may be shortened.
        if !sheet.style.is_simplified {
            return 0.0;
        }
        // In a step about record sizes, the card of the producers needs space for its short title.
        if matches!(graph.nodes[index].part, Part::Producers) && sources::shows_size(sheet) {
            return min_width_for(sources::SHORT_TITLE, sheet.min_font);
        }
        // The text of a lesson names the parts. A name can wrap after a hyphen.
        let widths = name
            .split_inclusive('-')
            .map(|line| min_width_for(line, sheet.min_font));
        widths.fold(0.0, f64::max)
    };
    names.iter().enumerate().map(min_width).collect()
}

/// Returns the title of a node that has a name of its own, or else an empty string. A shortened title keeps the part
/// that differs from the other titles.
fn name_of(node: &Node) -> String {
    match &node.part {
        Part::Producers => sources::real_names(node.focus).unwrap_or_default(),
        Part::Topic => node.focus.topic().name.clone(),
        Part::Group => node.focus.group().name().to_owned(),
        Part::ShareGroup(_, group) => group.id.clone(),
        _ => String::new(),
    }
}

//! Connects the design board to the map: adds the parts that no record reaches yet, and links each node to its part of
//! the board.

use super::card::{Card, Heading};
use super::graph::{Graph, Node, Part};
use super::layout::MapLayout;
use crate::drawing::{Click, Sheet};
use partitura_design_board::{Board, Connection, PartId, PartKind};
use partitura_draw::{Ink, Rect, symbols};
use partitura_engine::base::{GroupIndex, System};
use partitura_engine::command::Region;
use partitura_engine::sim::World;
use tiny_sort::stable::sort_by_key;

/// The note on the card of a part that nothing is connected to.
pub(super) const NOT_CONNECTED: &str = "not connected";

impl<'w> Graph<'w> {
    /// Adds the parts of the design board that the graph lacks, and links each node to its part of the board.
    pub(super) fn add_board(&mut self, board: &Board, world: &'w World) {
        let groups = board.parts.iter().filter(|part| part.id.is_group());
        // Each group of the board gets a node, even without consumers. A part's `home` is its index in the setup, if it
        // is in the run. A run with one region has only east.
        for group in groups.filter_map(|part| part.home).map(GroupIndex) {
            for topic in world.setup().topics_of(group) {
                let focus = world.on(topic, group);
                let topic_node = self.node(&focus.topic().name, Part::Topic, focus, Region::East);
                let group_node = self.add_group(focus, Region::East);
                self.connect(topic_node, group_node);
            }
        }
        self.part_ids = self.nodes.iter().map(|node| part_of(node, board).cloned()).collect();

        // A loose part lacks the connection that it needs to be in the run. It has no topic or group of its own, so its
        // node gets the first ones as placeholders.
        let loose = board
            .parts
            .iter()
            .map(|part| &part.id)
            .filter(|id| !board.is_in_run(id));
        for id in loose {
            let index = self.node(&id.name, Part::Loose(id.clone()), world.first(), Region::East);
            let is_new = index == self.part_ids.len();
            if is_new {
                self.part_ids.push(Some(id.clone()));
            }
        }
        for Connection { from, to } in board.connections.iter().filter(|one| !board.is_in_run(&one.from)) {
            if let Some((from, to)) = self.index_of(from).zip(self.index_of(to)) {
                self.connect(from, to);
            }
        }
        self.line_up();
    }

    fn index_of(&self, id: &PartId) -> Option<usize> {
        self.part_ids.iter().position(|own| own.as_ref() == Some(id))
    }

    /// Moves the parts that have no input yet to the right end of the map, where they are likely to be connected.
    /// Databases come last.
    fn line_up(&mut self) {
        let is_fed = |index: &usize| self.edges.iter().any(|(_, to)| to == index);
        let is_waiting = |index: &usize| match &self.part_ids[*index] {
            Some(id) => !id.is_source() && !is_fed(index),
            None => false,
        };
        let (mut waiting, others): (Vec<usize>, Vec<usize>) = (0..self.nodes.len()).partition(is_waiting);
        let is_database = |index: &usize| {
            self.part_ids[*index]
                .as_ref()
                .is_some_and(|id| id.kind == PartKind::Database)
        };
        sort_by_key(&mut waiting, is_database);

        // The waiting parts go behind the chain of nodes that starts at the first source.
        let Some(source) = others.into_iter().find(|index| !is_fed(index)) else {
            return;
        };
        // `end_of` follows the edges to the last node. Each waiting part is laid out as if `last` fed it, but no edge
        // is drawn.
        let mut last = self.end_of(source);
        for index in waiting {
            // A part that already feeds the rest of the graph needs no extra position.
            let end = self.end_of(index);
            let is_joined = self.edges.iter().filter(|(_, to)| *to == end).count() > 1 || end == last;
            if !is_joined {
                self.neighbours.push((last, index));
                // A database feeds nothing, so the next one goes into the same column.
                last = if is_database(&index) { last } else { end };
            }
        }
    }

    /// Follows the first outgoing edge of each node from `index`, and returns the last node. The edges of the board
    /// have no cycle.
    fn end_of(&self, index: usize) -> usize {
        let next = |from: &usize| self.fed_by(*from).next().map(|(to, _)| to);
        let path = std::iter::successors(Some(index), next).take(self.nodes.len());
        path.last().unwrap_or(index)
    }
}

/// Returns the part of the board that `node` belongs to, if any. Retries and the DLQ belong to their group, and Connect
/// belongs to the service.
fn part_of<'b>(node: &Node, board: &'b Board) -> Option<&'b PartId> {
    let topic = node.focus.topic.0;
    let group = node.focus.group.0;
    let of_group = || (board.part_at(PartKind::Consumers, group)).or(board.part_at(PartKind::StreamStep, group));
    match node.part {
        _ if node.region == Region::West => None,
        Part::Producers => board.part_at(PartKind::Producers, topic),
        Part::Topic | Part::Internal => board.part_at(PartKind::Topic, topic),
        Part::Group | Part::Retries | Part::DeadLetters => of_group(),
        Part::Sink => board.part_at(PartKind::Database, group).or_else(of_group),
        Part::System(System::Service | System::Database | System::Connect) => board.part_at(PartKind::Service, topic),
        Part::System(_) | Part::ShareGroup(..) | Part::ConsumersOf(_) | Part::Loose(_) => None,
    }
}

pub(super) fn record_part_bounds(sheet: &mut Sheet, graph: &Graph, layout: &MapLayout) {
    for (id, rect) in graph.part_ids.iter().zip(&layout.nodes) {
        if let Some(id) = id {
            sheet.board_bounds(id.clone(), *rect);
        }
    }
}

/// Draws an unconnected part of the board as an outline with the symbol of its kind.
pub(super) fn draw_loose(card: &mut Card, id: &PartId) {
    let rect = card.ports.rect;
    let body = card.body;
    card.shapes.push(symbols::empty_card(rect));
    let side = body.w.min(body.h).min(72.0);
    let symbol = Rect::new(
        body.centre().x - 0.4 * side,
        body.centre().y - 0.45 * side,
        0.8 * side,
        0.9 * side,
    );
    match id.kind {
        PartKind::Database => {
            let is_down = false;
            let (cylinder, _) = symbols::cylinder(symbol, is_down);
            card.shapes.extend(cylinder);
        }
        PartKind::Producers => card.shapes.extend(symbols::producers(body, 1)),
        // A stack of two servers.
        PartKind::Service => card
            .shapes
            .extend(symbols::machines(symbol.centre(), symbol.w, 2, Ink::Soft)),
        _ => card
            .shapes
            .extend(symbols::ConsumerSymbol::new(symbols::ConsumerStatus::Spare).shapes(symbol.centre(), 0.3 * side)),
    }
    let heading = Heading {
        facts: vec![id.kind_label().to_owned()],
        ..Heading::new(&id.name, NOT_CONNECTED, Click::NOTHING)
    };
    card.head(rect.y, heading);
}

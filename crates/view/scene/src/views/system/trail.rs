//! Draws the records that a lesson names on the map. Each is at the furthest point that it has reached, so it stops
//! where the fault is.
//!
//! A topic delivers a record to each of its readers, so from there on the record has one tile for each reader.

use super::card::{Ports, RowKind};
use super::edges::{Strand, side_topic, writer};
use super::graph::{Graph, Node, Part};
use crate::drawing::{Click, Sheet};
use partitura_draw::{Point, RecordLook, Rect, around};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{Offset, System, TopicId};
use partitura_run::derived::projections::system::{Hop, Party, Trail};

/// The maximum number of tiles of one record.
const MAX_TILES: usize = 8;

/// The position of a record within a node.
#[derive(Clone, Copy, Default)]
struct Visit {
    row: Option<RowKind>,
    offset: Option<Offset>,
}

/// Where one tile of a record is.
struct Stop {
    node: usize,
    visit: Visit,
    /// Distinguishes the tiles of one record, and stays the same from one frame to the next.
    instance: u16,
    route: Vec<Point>,
    /// Whether the record still waits in this topic for a reader.
    waits: bool,
    has_failed: bool,
}

struct Walk<'a, 'w> {
    graph: &'a Graph<'w>,
    strands: &'a [Strand<'w>],
    ports: &'a [Ports],
    trail: &'a Trail,
    stops: Vec<Stop>,
}

/// Draws a tile for each highlighted or followed record wherever it has stopped on its way through the graph. A topic
/// delivers a record to each of its readers, so one record can have several tiles.
pub(super) fn draw(sheet: &mut Sheet, graph: &Graph, ports: &[Ports], strands: &[Strand]) {
    let trails = &sheet.run.projections().system.trails;
    for trail in sheet.named.clone().iter().filter_map(|(id, _)| trails.of(*id)) {
        let mut walk = Walk {
            graph,
            strands,
            ports,
            trail,
            stops: Vec::new(),
        };
        let visits: Vec<Option<Visit>> = graph.nodes.iter().map(|node| walk.visit(node)).collect();
        // The record starts at a node that it has visited without coming from another one.
        let is_fed = |node| {
            graph
                .edges
                .iter()
                .any(|(from, to)| *to == node && visits[*from].is_some())
        };
        let Some(origin) = (0..visits.len()).find(|node| visits[*node].is_some() && !is_fed(*node)) else {
            continue;
        };
        // The walk collects a stop wherever a branch ends. The instance tells the tiles of one record apart.
        let instance = 0;
        walk.follow_onwards(&visits, &mut vec![origin], instance, vec![ports[origin].rect.centre()]);

        // Only one tile has the record's name: the first that waits, or else the first.
        let stops = walk.stops;
        let named_index = stops.iter().position(|stop| stop.waits).unwrap_or(0);
        for (index, stop) in stops.into_iter().enumerate() {
            let rect = tile_bounds(&ports[stop.node], stop.visit);
            let look = match graph.nodes[stop.node].part {
                Part::DeadLetters => RecordLook::Dead,
                _ if stop.has_failed => RecordLook::Failed,
                _ => RecordLook::Plain,
            };
            let tile = sheet
                .tile(trail.id, stop.instance, rect)
                .with_look(look)
                .along(stop.route);
            sheet.record(if index == named_index {
                tile
            } else {
                tile.without_name()
            });
            if index == named_index {
                let (subject, sequence) = trail.id;
                let subject = sheet.shown.palette.text(subject);
                let verb = if stop.waits { "waits in" } else { "has reached" };
                let description = format!(
                    "Record {sequence} about {subject} {verb} {}.",
                    graph.nodes[stop.node].name
                );
                sheet.say(description.clone());
                sheet.hotspot(
                    format!("record-{subject}:{sequence}"),
                    rect,
                    description,
                    Click::NOTHING,
                );
            }
        }
    }
}

impl Walk<'_, '_> {
    /// Returns where the record is or was in `node`; `None` if it has not reached that node.
    fn visit(&self, node: &Node) -> Option<Visit> {
        // A hop is one step of the record, such as being sent, stored or read. The latest one in `node` counts.
        let in_region = self.trail.hops.iter().filter(|(region, _)| *region == node.region);
        let mut hops = in_region.map(|(_, hop)| *hop).rev();
        let topic = node.focus.topic_id();
        let group = Party::Group(node.focus.group);
        let in_row = |row| Visit {
            row: Some(row),
            offset: None,
        };
        let is_stored = |hop, topic: Option<TopicId>| matches!(hop, Hop::Stored(id, _) if Some(id.topic) == topic);
        hops.find_map(|hop| match (&node.part, hop) {
            (Part::Producers | Part::System(_), Hop::Sent(party, id))
                if party == writer(node) && Some(id.topic) == topic =>
            {
                Some(Visit::default())
            }
            // Other brokers, such as RabbitMQ, get the same records that the producers send to the topic.
            (Part::System(system), Hop::Sent(Party::Producers, id))
                if System::OTHER_BROKERS.contains(system) && Some(id.topic) == topic =>
            {
                Some(in_row(RowKind::Rest))
            }
            (Part::Topic, Hop::Stored(id, offset)) if is_stored(hop, topic) => Some(Visit {
                row: Some(RowKind::Partition(id.index)),
                offset: Some(offset),
            }),
            (Part::Group, Hop::Read(party, consumer, id)) if party == group && node.focus.is_listed(id.topic) => {
                Some(in_row(RowKind::Consumer(consumer)))
            }
            (Part::ShareGroup(number, _), Hop::Read(party, member, _)) if party == Party::ShareGroup(*number) => {
                Some(in_row(RowKind::Consumer(member)))
            }
            (Part::Retries, Hop::Stored(..)) => {
                let mut tiers = 1..=node.focus.group().application.tiers();
                tiers
                    .find(|tier| is_stored(hop, side_topic(node.focus, ConsumerRole::Retry(*tier))))
                    .map(|tier| in_row(RowKind::Tier(tier)))
            }
            (Part::DeadLetters, Hop::Stored(..)) => {
                is_stored(hop, side_topic(node.focus, ConsumerRole::DeadLetter)).then(|| in_row(RowKind::Rest))
            }
            // A record that was read has reached the sink, unless it went on to a retry topic or the DLQ.
            (Part::Sink, Hop::Read(party, ..)) if party == group && !self.is_sent_on(node) => Some(Visit::default()),
            (Part::System(own) | Part::ConsumersOf(own), Hop::Reached(system)) if *own == system => {
                Some(Visit::default())
            }
            _ => None,
        })
    }

    /// Whether the node's application last forwarded the record to a retry or dead-letter topic.
    fn is_sent_on(&self, node: &Node) -> bool {
        let group = node.focus.group;
        let hops = self.trail.hops.iter().rev();
        let is_own = |hop: &Hop| match *hop {
            Hop::Read(Party::Group(of), ..) | Hop::Sent(Party::Output(of), _) => of == group,
            _ => false,
        };
        let last = hops.map(|(_, hop)| *hop).find(is_own);
        matches!(last, Some(Hop::Sent(_, id)) if !node.focus.is_listed(id.topic))
    }

    /// Follows the record onwards from the last node of `path`, the nodes that it has passed so far, and adds a stop
    /// wherever a branch ends.
    ///
    /// `visits` has its visit to each node, `instance` identifies its tile, and `route` is the tile's way so far.
    fn follow_onwards(&mut self, visits: &[Option<Visit>], path: &mut Vec<usize>, instance: u16, route: Vec<Point>) {
        let graph = self.graph;
        let Some(&node) = path.last() else { return };
        let visit = visits[node].unwrap_or_default();
        let is_topic = matches!(graph.nodes[node].part, Part::Topic);
        // Leaving out the nodes of `path` keeps the walk out of cycles.
        let next: Vec<usize> = graph
            .fed_by(node)
            .map(|(next, _)| next)
            .filter(|next| !path.contains(next))
            .collect();

        let mut branches = 0;
        for (index, next) in (0_u16..).zip(next) {
            // Each branch has its own tile. The first branch keeps the tile that arrived here. At a topic every reader
            // is a branch, and elsewhere only the nodes that the record has reached.
            let branch_index = if is_topic { index } else { branches };
            let instance = if branch_index == 0 {
                instance
            } else {
                // Hash the node into the instance, which tells this branch's tile from the record's other tiles.
                instance.wrapping_mul(31).wrapping_add(next as u16 + 1)
            };
            if let Some(arrival) = visits[next] {
                let mut route = route.clone();
                route.extend(self.points_between(node, visit, next, arrival));
                path.push(next);
                self.follow_onwards(visits, path, instance, route);
                path.pop();
            } else if is_topic {
                // This reader has not got the record yet, so a tile waits for it in the topic.
                let failure = Hop::Failed(graph.nodes[next].focus.group);
                let has_failed = self.trail.hops.iter().any(|(_, hop)| *hop == failure);
                self.stop(Stop {
                    node,
                    visit,
                    instance,
                    route: route.clone(),
                    waits: true,
                    has_failed,
                });
            } else {
                continue;
            }
            branches += 1;
        }
        // The record has gone no further. If it ends in a retry topic, it has failed to be processed.
        if branches == 0 {
            let has_failed = matches!(graph.nodes[node].part, Part::Retries);
            self.stop(Stop {
                node,
                visit,
                instance,
                route,
                waits: false,
                has_failed,
            });
        }
    }

    fn stop(&mut self, stop: Stop) {
        if self.stops.len() < MAX_TILES && self.stops.iter().all(|other| other.instance != stop.instance) {
            self.stops.push(stop);
        }
    }

    /// Returns the points of the line from node `from` to node `to` that best matches the record's rows.
    fn points_between(&self, from: usize, departure: Visit, to: usize, arrival: Visit) -> Vec<Point> {
        let drawn = |visit: Visit, node: usize| visit.row.and_then(|row| self.ports[node].row(row)).map(|row| row.of);
        let rows = [drawn(departure, from), drawn(arrival, to)];
        let strands = self
            .strands
            .iter()
            .filter(|strand| self.graph.edges[strand.edge] == (from, to));
        let best = strands.max_by_key(|strand| (0..2).filter(|end| strand.rows[*end] == rows[*end]).count());
        best.into_iter()
            .flat_map(|strand| &strand.courses)
            .flat_map(|course| course.points())
            .collect()
    }
}

/// Returns the bounds of a record's tile in a card. In a lane, they follow the record's offset.
fn tile_bounds(ports: &Ports, visit: Visit) -> Rect {
    let Some(row) = visit.row.and_then(|row| ports.row(row)) else {
        return ports.tile_bounds;
    };
    let centre = match (row.of, &row.strip, visit.offset) {
        (RowKind::Partition(_), Some(strip), Some(offset)) => strip.cell(offset.0).centre(),
        _ => row.tile_bounds.centre(),
    };
    around(centre, row.tile_bounds.w.max(12.0), row.tile_bounds.h.max(14.0))
}

//! The edges of the map. An edge has a *strand* for each pair of rows that records pass between.

use super::card::{Ports, RowKind};
use super::graph::{Graph, Node, Part};
use super::layout::MapLayout;
use super::topics::restored_share;
use crate::drawing::Sheet;
use crate::rates::usual_rate;
use partitura_draw::{Course, Ink, PathData, Point, Shape};
use partitura_engine::apps::application::{ConsumerRole, Restore};
use partitura_engine::base::{Micros, NodeId, System, TopicId};
use partitura_engine::sim::Focus;
use partitura_run::derived::projections::system::{Party, RecordFlow, RegionTraffic};
use tiny_sort::stable::{sort_by, sort_by_key};

/// An edge shows no traffic to a partition once a sent record has gone unstored for this long beyond `linger.ms`.
const STUCK_US: Micros = 700_000;

/// One line of an edge, from a row of one card to a row of the next. A row of `None` means the middle of the card.
pub(super) struct Strand<'w> {
    /// The index of the strand's edge in the graph.
    pub(super) edge: usize,
    pub(super) rows: [Option<RowKind>; 2],
    pub(super) courses: Vec<Course>,
    flows: Vec<&'w RecordFlow>,
    per_s: f64,
}

/// A row of one card, a row of the next card, and the traffic between them, if any.
type Stretch<'w> = ([Option<RowKind>; 2], Option<&'w RecordFlow>);

/// Draws all edges with their moving dots, and returns their strands. A strand is the line of an edge from a row of one
/// card to a row of the next, and is as wide as its rate is high. `ports` has the geometry of each node's card.
pub(super) fn draw<'w>(
    sheet: &mut Sheet<'w>,
    graph: &Graph<'w>,
    layout: &MapLayout,
    ports: &[Ports],
) -> Vec<Strand<'w>> {
    let mut strands: Vec<Strand> = (0..graph.edges.len())
        .flat_map(|edge| strands(sheet, graph, edge, ports))
        .collect();

    let topics = graph.nodes.iter().filter(|node| matches!(node.part, Part::Topic));
    // The scale includes the scenario's configured rates, so that an edge stays thinner when its throughput drops.
    let rates = topics
        .map(|node| usual_rate(node.focus))
        .chain(strands.iter().map(|strand| strand.per_s));
    let min_card_height = ports.iter().map(|ports| ports.rect.h).fold(f64::MAX, f64::min);
    // The highest rate gets a width that fits both the smallest card and the gap between two columns.
    let width_per_rate = (0.4 * min_card_height).min(0.6 * layout.gap) / rates.fold(1.0, f64::max);

    for edge_strands in strands.chunk_by_mut(|a, b| a.edge == b.edge) {
        let edge = edge_strands[0].edge;
        let (from, to) = graph.edges[edge];
        let id = format!("edge-{}-{}", graph.nodes[from].name, graph.nodes[to].name);
        let width_of = |(index, strand): (usize, &Strand)| {
            // Changes of the width below 1.5 pixels are ignored, so that the strand does not flicker.
            let per_s = sheet.settle((&id, index), strand.per_s, 1.5 / width_per_rate);
            // A strand is narrower than the rows that it ends at.
            let end_rows = strand
                .rows
                .into_iter()
                .zip([from, to])
                .filter_map(|(row, card)| ports[card].row(row?));
            let max_width = end_rows.map(|row| 0.8 * row.rect.h).fold(f64::MAX, f64::min);
            if per_s > 0.0 {
                (per_s * width_per_rate).min(max_width).max(2.0)
            } else {
                0.0
            }
        };
        let widths: Vec<f64> = edge_strands.iter().enumerate().map(width_of).collect();

        // The strands of an edge run side by side, centred on it.
        let mut shapes = Vec::new();
        let mut band_top = -widths.iter().sum::<f64>() / 2.0;
        // While a group restores its state over this edge, the strands are bands with arrows.
        let restore = restore_of(&graph.nodes[from], &graph.nodes[to]);
        for (strand, width) in edge_strands.iter_mut().zip(widths) {
            let ends = [&ports[from], &ports[to]];
            strand.courses = courses(
                strand.rows,
                ends,
                band_top + width / 2.0,
                layout.passes[edge],
                layout.gap,
            );
            band_top += width;
            match restore {
                Some(kind) => shapes.extend(restoring(&strand.courses, kind, 0.25 * min_card_height)),
                None => shapes.extend(sheet.edge(&strand.courses, width)),
            }
            stream(sheet, &id, strand, width);
        }
        sheet.layer(id, shapes);
    }
    strands
}

/// Draws the dots that move along a strand of the edge with the id `edge`. Each dot is a recent record.
fn stream(sheet: &mut Sheet, edge: &str, strand: &Strand, width: f64) {
    let courses = strand.courses.clone();
    // The dots of older records have already reached the end.
    let from_us = sheet.now.saturating_sub(sheet.crossing_us(&courses));

    // If a strand carries many partitions, three that are not idle supply enough records for its dots.
    let is_only_flow = strand.flows.len() == 1;
    let flows = strand.flows.iter();
    let flows = flows.filter(|flow| flow.per_s(sheet.now) > 0.0 || is_only_flow).take(3);
    let mut passed: Vec<_> = flows
        .flat_map(|flow| flow.since(from_us).take_while(|(at_us, _)| *at_us >= from_us))
        .collect();
    // The records must be newest first, which those of a single flow already are.
    if strand.flows.len() > 1 {
        sort_by_key(&mut passed, |(at_us, _)| std::cmp::Reverse(*at_us));
    }
    sheet.stream((edge, strand.rows), &courses, width, passed.into_iter());
}

/// Returns the strands of an edge, from top to bottom: one line for each pair of drawn rows that records pass between.
fn strands<'w>(sheet: &Sheet<'w>, graph: &Graph<'w>, edge: usize, ports: &[Ports]) -> Vec<Strand<'w>> {
    let (from, to) = graph.edges[edge];
    let traffic = sheet.run.projections().system.of(graph.nodes[to].region);
    // A stretch is a pair of rows, with the flow of records between them. Nothing flows if either end is down.
    let mut stretches = stretches(&graph.nodes[from], &graph.nodes[to], traffic, sheet.now);
    if ports[from].is_down || ports[to].is_down {
        stretches.iter_mut().for_each(|(_, flow)| *flow = None);
    }
    if stretches.is_empty() {
        // An edge without traffic still gets one strand, from card to card.
        stretches.push(([None; 2], None));
    }

    let is_shared = graph.readers_of(from).len() > 1;
    let mut strands: Vec<Strand> = Vec::new();
    for ([left, right], flow) in stretches {
        // A row that the card does not draw on its own maps to the one that stands in for it. Stretches between the
        // same drawn rows share a strand.
        let drawn = |row: Option<RowKind>, card: usize| Some(ports[card].row(row?)?.of);
        // With several readers, a strand for each lane would clutter the map.
        let left = if is_shared { None } else { left };
        let rows = [drawn(left, from), drawn(right, to)];
        let index = strands
            .iter()
            .position(|strand| strand.rows == rows)
            .unwrap_or_else(|| {
                strands.push(Strand {
                    edge,
                    rows,
                    courses: Vec::new(),
                    flows: Vec::new(),
                    per_s: 0.0,
                });
                strands.len() - 1
            });
        strands[index].flows.extend(flow);
        strands[index].per_s += flow.map_or(0.0, |flow| flow.per_s(sheet.now));
    }

    let y_of =
        |row: Option<RowKind>, card: usize| row.and_then(|row| ports[card].row(row)).map_or(0.0, |row| row.rect.y);
    let y_sum = |strand: &Strand| y_of(strand.rows[0], from) + y_of(strand.rows[1], to);
    sort_by(&mut strands, |a, b| y_sum(a).total_cmp(&y_sum(b)));
    strands
}

/// Returns the `Party` under which the writes of `node` are counted.
pub(super) fn writer(node: &Node) -> Party {
    match node.part {
        Part::System(system) => Party::System(system),
        Part::Producers => Party::Producers,
        _ => Party::Output(node.focus.group),
    }
}

/// Returns the id of the group's retry or dead-letter topic for `role`, or `None` if that topic does not exist.
pub(super) fn side_topic(group: Focus, role: ConsumerRole) -> Option<TopicId> {
    group
        .authoritative_image()
        .topic(&group.topic_for(role))
        .map(|(id, _)| id)
}

/// Returns the pairs of rows that records pass between on the edge from `from` to `to`, each with its flow.
fn stretches<'w>(from: &Node<'w>, to: &Node<'w>, traffic: &'w RegionTraffic, now: Micros) -> Vec<Stretch<'w>> {
    // Returns a stretch for each partition of `topic` that the writer or reader `party` has traffic with. All of them
    // end at `row`. A row of `None` is the card as a whole.
    let into_row = |party: Party, topic: Option<TopicId>, row: Option<RowKind>| -> Vec<Stretch> {
        let flows = topic.into_iter().flat_map(|topic| traffic.flows(party, topic));
        flows.map(|(_, flow)| ([None, row], Some(flow))).collect()
    };
    match (&from.part, &to.part) {
        // No records reach a part that is not connected yet, or the producers.
        (Part::Loose(_), _) | (_, Part::Loose(_) | Part::Producers) => Vec::new(),
        (_, Part::Topic) => {
            let Some(topic) = to.focus.topic_id() else {
                return Vec::new();
            };
            // Records that a partition has not stored for this long are stuck, and no flow is drawn for them.
            let patience_us = STUCK_US + to.focus.topic().producer.linger_us;
            let is_stuck = |index| {
                traffic
                    .unstored_since_us(topic.partition_at(index))
                    .is_some_and(|since_us| since_us + patience_us < now)
            };
            let written = traffic.flows(writer(from), topic);
            written
                .map(|(index, flow)| {
                    let flow = if is_stuck(index) { None } else { Some(flow) };
                    ([None, Some(RowKind::Partition(index))], flow)
                })
                .collect()
        }
        (_, Part::Internal) => {
            let written = |topic: Focus| into_row(writer(from), topic.topic_id(), Some(RowKind::Rest));
            to.internal_topics().flat_map(written).collect()
        }
        // From each partition to the consumer that owns it.
        (_, Part::Group) => {
            let read = to.focus.world().on(from.focus.topic, to.focus.group);
            let owned = read
                .progress()
                .into_iter()
                .filter(|progress| progress.position.is_some());
            let owned =
                owned.filter_map(|progress| Some((read.topic_id()?.partition_at(progress.partition), progress.owner?)));
            let rows = |index, owner| {
                [
                    Some(RowKind::Partition(index)),
                    Some(RowKind::Consumer(NodeId::Consumer(owner))),
                ]
            };
            owned
                .map(|(id, owner)| (rows(id.index, owner), traffic.flow(Party::Group(to.focus.group), id)))
                .collect()
        }
        (_, Part::ShareGroup(number, _)) => into_row(Party::ShareGroup(*number), from.focus.topic_id(), None),
        // A failed record enters the first retry topic.
        (_, Part::Retries) => into_row(
            writer(from),
            side_topic(to.focus, ConsumerRole::Retry(1)),
            Some(RowKind::Tier(1)),
        ),
        (_, Part::DeadLetters) => into_row(
            writer(from),
            side_topic(to.focus, ConsumerRole::DeadLetter),
            Some(RowKind::Rest),
        ),
        (_, Part::Sink) => into_row(Party::Group(to.focus.group), to.focus.topic_id(), None),
        (_, Part::System(System::Mirror)) => into_row(Party::System(System::Mirror), to.focus.topic_id(), None),
        (Part::Producers, Part::System(system)) => {
            // The other message brokers get the same records as Kafka. Before a migration to Kafka, only they get them.
            if to.focus.migration().is_some() {
                vec![([None, Some(RowKind::Rest)], traffic.of_system(*system))]
            } else {
                into_row(Party::Producers, from.focus.topic_id(), Some(RowKind::Rest))
            }
        }
        (_, Part::System(system) | Part::ConsumersOf(system)) => vec![([None; 2], traffic.of_system(*system))],
    }
}

/// Returns the segments of a line from the card `from` to the card `to`. `rows` has the row at each end, if any.
///
/// `shift` moves an end that is in no row down, so that the lines of an edge run side by side there. `pass` is the y at
/// which the line passes the columns that it skips, if any, and `gap` is the space between two columns.
fn courses(
    rows: [Option<RowKind>; 2],
    [from, to]: [&Ports; 2],
    shift: f64,
    pass: Option<f64>,
    gap: f64,
) -> Vec<Course> {
    let y_of = |row: Option<RowKind>, ports: &Ports| match row.and_then(|row| ports.row(row)) {
        Some(row) => row.rect.centre().y,
        None => ports.rect.centre().y + shift.clamp(-0.4 * ports.rect.h, 0.4 * ports.rect.h),
    };
    let start = Point::new(from.rect.right(), y_of(rows[0], from));
    let end = Point::new(to.rect.x, y_of(rows[1], to));
    if end.x < start.x {
        // An edge that points left, to the other region or back to an earlier topic, joins the cards vertically.
        let is_downwards = from.rect.y < to.rect.y;
        let (start_y, end_y) = if is_downwards {
            (from.rect.bottom(), to.rect.y)
        } else {
            (from.rect.y, to.rect.bottom())
        };
        let start = Point::new(from.rect.centre().x, start_y);
        let end = Point::new(to.rect.centre().x, end_y);
        return vec![Course::Vertical(start, end)];
    }
    let Some(y) = pass else {
        return vec![Course::Horizontal(start, end)];
    };
    let left = Point::new(start.x + gap, y + shift);
    let right = Point::new(end.x - gap, y + shift);
    vec![
        Course::Horizontal(start, left),
        Course::Horizontal(left, right),
        Course::Horizontal(right, end),
    ]
}

/// Returns the kind of state restore that is running over the edge from `from` to `to`, if any.
fn restore_of(from: &Node, to: &Node) -> Option<Restore> {
    let (group, kind) = match (&from.part, &to.part) {
        (Part::Topic, Part::Group) => (to, Restore::Replay),
        (Part::Group, Part::Topic) if from.writes_first(to) => (from, Restore::Changelog),
        _ => return None,
    };
    restored_share(group.focus, kind).map(|_| kind)
}

/// Draws a state restore as a band with arrows towards the group. For a changelog, the arrows point against the edge.
fn restoring(courses: &[Course], kind: Restore, width: f64) -> Vec<Shape> {
    let mut band = PathData::default();
    let mut arrows = PathData::default();
    // An arrow points from one spot on the course to another just beside it, so the sign gives its direction.
    let step = if kind == Restore::Changelog { -0.02 } else { 0.02 };
    for course in courses {
        course.add_to(&mut band);
        for share in [0.25, 0.5, 0.75] {
            arrows.add_arrow(
                course.at(share),
                course.at(share + step),
                (0.3 * width).min(0.14 * course.span()),
            );
        }
    }
    vec![
        Ink::Focus.stroke(width).faded(0.25).path(band),
        Ink::Focus.stroke(3.0).path(arrows),
    ]
}

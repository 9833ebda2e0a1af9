//! The routes of the records: from the producers to a leader, and from there to the followers and the consumer.
//!
//! A message takes milliseconds. In slow motion, each of its records is a moving tile. At any other speed, dots
//! represent the records that have passed recently.

use super::Cluster;
use super::consumers::ConsumerSlot;
use super::controller::Heartbeat;
use super::producers::blocking_symptom;
use super::rows::GridRow;
use crate::drawing::{Movement, MovingShapes, Sheet};
use crate::process::ProcessStatus;
use crate::sessions::is_cut;
use partitura_draw::{
    Colour, Course, Dot, Ink, KeyMark, PathData, Point, Rect, Tile, TileId, around, draw_tiles, point_along,
};
use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::observe::FlightKind;
use partitura_run::Run;
use partitura_run::projections::traffic::Samples;
use std::rc::Rc;

// Where routes enter and leave a cell, as shares of its width.
pub(super) const PRODUCE_PORT: f64 = 0.25;
const REPLICATION_PORT: f64 = 0.45;
const CONSUME_PORT: f64 = 0.6;

// The lines of the routes.
const STROKE_SHARE: f64 = 0.09;
const MIN_STROKE: f64 = 1.2;
const MAX_STROKE: f64 = 3.5;
const ARROWHEAD_START: f64 = 0.9;
const IDLE_OPACITY: f64 = 0.6;
const LIVE_OPACITY: f64 = 0.55;

// The records in flight.
const TILE_GAP_SHARE: f64 = 0.36;
const TILE_WIDTH_SHARE: f64 = 0.02;
const MIN_TILE_SIDE: f64 = 7.0;
const TILE_SPACING: f64 = 1.15;
const MAX_SPACING_SHARE: f64 = 0.08;

/// How long a route is drawn as active after a record has passed.
const LIVE_US: Micros = 1_500_000;
/// The minimum latency at which the eye can follow a message, in microseconds of wall-clock time.
const SEEN_US: f64 = 100_000.0;
/// The maximum number of records drawn for one batch.
const MAX_OF_BATCH: usize = 6;
/// The maximum number of records in flight that are drawn as tiles. If there are more, all are drawn as dots.
const MAX_TILES: usize = 24;

/// The route of one partition's records to one node.
struct TrafficRoute {
    partition: u16,
    kind: FlightKind,
    to: NodeId,
    courses: Vec<Course>,
    /// The time up to which sent records have passed along the route; `None` while it is blocked.
    passed_us: Option<Micros>,
}

/// The messages in flight in the view *Brokers*: records and heartbeats.
struct Messages {
    /// The routes, each with its points. Empty unless messages are slow enough to be seen.
    routes: Vec<(TrafficRoute, Vec<Point>)>,
    hearts: Vec<Heartbeat>,
    side: f64,
}

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, readers: &[ConsumerSlot], hearts: Vec<Heartbeat>) {
    // A slow message is drawn where it really is. Fast traffic is drawn as a stream of samples.
    let is_slow = sheet.world.setup().network.client.latency_us as f64 / sheet.speed >= SEEN_US;
    let traffic = &sheet.run.projections().traffic;
    let mut all = Vec::new();
    let on_the_way = f64::from(sheet.world.rate()) * sheet.speed * sheet.size.0 / sheet.dot_speed;
    let level = (on_the_way / Samples::KEPT as f64).log2().ceil().max(0.0) as u32;
    let width = (STROKE_SHARE * cluster.grid.gap()).clamp(MIN_STROKE, MAX_STROKE);

    for row in &cluster.rows {
        let routes = routes(sheet, cluster, row, readers);
        let mut live = PathData::default();
        let mut idle = PathData::default();
        let since_us = sheet
            .run
            .projections()
            .leader_change(row.partition.index)
            .map_or(0, |change| change.at_us);
        for route in &routes {
            let samples = if route.kind == FlightKind::Consume {
                &traffic.processed
            } else {
                &traffic.sent
            };
            let passed = |level| {
                let of_partition = samples
                    .newest(level)
                    .filter(|sample| sample.partition == route.partition);
                of_partition.filter(|sample| Some(sample.at_us) <= route.passed_us && sample.at_us >= since_us)
            };
            let is_live = route.passed_us.is_some_and(|at_us| sheet.now < at_us + LIVE_US);
            let path = if is_live { &mut live } else { &mut idle };
            route.courses.iter().for_each(|course| course.add_to(path));
            if let Some(last) = route.courses.last()
                && is_live
            {
                path.add_arrow(last.at(ARROWHEAD_START), last.at(1.0), 2.0 + width);
            }
            if is_live && !is_slow {
                sheet.stream(
                    &route.courses,
                    0.0,
                    passed(level).map(|sample| (sample.at_us, sample.id)),
                );
            }
        }

        let shapes = vec![
            Ink::Edge.stroke(1.0).dashed().faded(IDLE_OPACITY).path(idle),
            Ink::Edge.stroke(width).faded(LIVE_OPACITY).path(live),
        ];
        sheet.layer(format!("ways-P{}", row.partition.index), shapes);

        if !is_slow {
            continue;
        }
        all.extend(routes.into_iter().map(|route| {
            // Each record traverses the points in every frame, so a straight segment keeps only its ends.
            let points = route
                .courses
                .iter()
                .flat_map(|course| match *course {
                    Course::Arc(from, to, 0.0) => vec![from, to],
                    _ => course.points().collect(),
                })
                .collect();
            (route, points)
        }));
    }

    sheet.drawing.movement = Some(Rc::new(Messages {
        routes: all,
        hearts,
        side: (TILE_GAP_SHARE * cluster.grid.gap())
            .min(TILE_WIDTH_SHARE * sheet.size.0)
            .max(MIN_TILE_SIDE),
    }));
}

/// Connects the points with straight segments.
fn through(points: &[Point]) -> Vec<Course> {
    points
        .windows(2)
        .map(|ends| Course::Arc(ends[0], ends[1], 0.0))
        .collect()
}

fn routes(sheet: &Sheet, cluster: &Cluster, row: &GridRow, readers: &[ConsumerSlot]) -> Vec<TrafficRoute> {
    let view = cluster.view;
    let grid = &cluster.grid;
    let partition = row.partition.index;
    let Some((leader, cell)) = row.partition.leader.and_then(|id| Some((id, cluster.cell(row, id)?))) else {
        return Vec::new();
    };
    let replica = |id: BrokerId| {
        view.replicas
            .iter()
            .find(|replica| (replica.partition, replica.broker) == (partition, id))
    };
    let runs = |id| {
        let broker = cluster.column(id).map(|index| &view.brokers[index]);
        broker.is_some_and(|broker| ProcessStatus::from(broker.process).runs() && !broker.is_starting)
    };
    let newest = |id| {
        if !runs(id) || !runs(leader) {
            return None;
        }
        replica(id)?.last.last().map(|record| record.sent_us)
    };

    let (outer, inner) = grid.route_ys(row.index);
    // A route enters a cell from below.
    let port =
        |cell: Rect, share: f64, y: f64| [y, cell.bottom() + 1.0].map(|y| Point::new(cell.x + share * cell.w, y));
    let route = |kind, to, courses, passed_us| TrafficRoute {
        partition,
        kind,
        to,
        courses,
        passed_us,
    };

    // From the producers to the leader.
    let [corner, inlet] = port(cell, PRODUCE_PORT, outer);
    let start = Point::new(grid.producers.right(), outer);
    let is_blocked = blocking_symptom(sheet, row).is_some();
    let written_us = if is_blocked { None } else { newest(leader) };
    let mut routes = vec![route(
        FlightKind::Produce,
        leader.into(),
        through(&[start, corner, inlet]),
        written_us,
    )];

    // From the leader to each follower.
    for follower in row.partition.replicas.iter().filter(|id| **id != leader) {
        let Some(other) = cluster.cell(row, *follower) else {
            continue;
        };
        // A deposed leader takes writes until it hears of its successor, and replicates nothing.
        if replica(*follower).is_some_and(|replica| replica.is_leader) && runs(*follower) {
            let [corner, inlet] = port(other, PRODUCE_PORT, outer);
            let courses = through(&[start, corner, inlet]);
            routes.push(route(
                FlightKind::Produce,
                (*follower).into(),
                courses,
                newest(*follower),
            ));
            continue;
        }
        let [down, outlet] = port(cell, REPLICATION_PORT, inner);
        let [corner, inlet] = port(other, REPLICATION_PORT, inner);
        // A follower that catches up gets old records.
        let is_behind = replica(*follower)
            .zip(replica(leader))
            .is_some_and(|(follower, leader)| !follower.in_sync && follower.log_end < leader.log_end);
        let is_cut_off = is_cut(view, leader.into(), (*follower).into());
        let replicated_us = if is_cut_off { None } else { newest(*follower) };
        let replicated_us = replicated_us.map(|at_us| {
            if is_behind {
                at_us.max(sheet.now.saturating_sub(LIVE_US - 1))
            } else {
                at_us
            }
        });
        routes.push(route(
            FlightKind::Replicate,
            (*follower).into(),
            through(&[outlet, down, corner, inlet]),
            replicated_us,
        ));
    }

    // From the leader to the consumer.
    let processed = sheet.run.projections().traffic.processed.newest(0);
    let read_us = processed
        .filter(|sample| sample.partition == partition)
        .map(|sample| sample.at_us)
        .next();
    let [down, outlet] = port(cell, CONSUME_PORT, outer);
    let end = Point::new(grid.columns[grid.columns.len() - 1].right(), outer);
    for (consumer, card) in readers.iter().filter_map(|(consumer, card)| Some(((*consumer)?, card))) {
        if consumer.owned.iter().any(|owned| owned.partition == partition) {
            let mut courses = through(&[outlet, down, end]);
            courses.push(Course::Horizontal(end, Point::new(card.x - 1.0, card.centre().y)));
            let is_reading = ProcessStatus::from(consumer.process).runs() && runs(leader);
            routes.push(route(
                FlightKind::Consume,
                consumer.node,
                courses,
                if is_reading { read_us } else { None },
            ));
        }
    }
    routes
}

impl Movement for Messages {
    fn add_under_way(&self, run: &Run, under_way: &mut MovingShapes) {
        under_way
            .shapes
            .extend(self.hearts.iter().filter_map(|heart| heart.shape(run.now())));
        if self.routes.is_empty() {
            return;
        }

        let mut flights = Vec::new();
        let mut centres = Vec::new();
        run.focus().flights(&mut flights);
        for flight in flights {
            let wanted = (flight.partition.index, flight.kind, flight.to);
            let Some((route, points)) = self
                .routes
                .iter()
                .find(|(route, _)| (route.partition, route.kind, route.to) == wanted)
            else {
                continue;
            };

            let progress = run.now().saturating_sub(flight.sent_us) as f64
                / flight.arrives_us.saturating_sub(flight.sent_us).max(1) as f64;
            // The records of a batch travel in line, and the last one arrives with the message.
            let count = (flight.records as usize).clamp(1, MAX_OF_BATCH);
            let step = (TILE_SPACING * self.side / route.courses.iter().map(|course| course.span()).sum::<f64>())
                .min(MAX_SPACING_SHARE);
            let shares = (0..count).map(|index| progress * (1.0 + step * (count - 1) as f64) - step * index as f64);
            centres.extend(
                shares
                    .filter(|share| (0.0..=1.0).contains(share))
                    .map(|share| point_along(points, share)),
            );
        }

        if centres.len() > MAX_TILES {
            return under_way.dots.extend(
                centres
                    .into_iter()
                    .map(|centre| Dot::on_band(centre, 0.0, 0, Colour::NONE, false)),
            );
        }
        let tile = |centre| {
            Tile::new(
                TileId::default(),
                KeyMark::blank(),
                around(centre, self.side, self.side),
            )
        };
        under_way
            .shapes
            .extend(draw_tiles(Vec::from_iter(centres.into_iter().map(tile)).iter()));
    }
}

//! The routes of the records: from the producers to a leader, and from there to the followers and the consumer.
//!
//! A message takes milliseconds. In slow motion, each of its records is a moving tile. At any other speed, dots
//! represent the records that have passed recently.

use super::partition::PartitionRow;
use crate::drawing::Sheet;
use crate::process::ProcessStatus;
use crate::sessions::is_cut;
use partitura_draw::{Colour, Course, KeyMark, Route, Shape, Tile, TileId, around, id_of, symbols};
use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::observe::FlightKind;
use partitura_run::derived::projections::traffic::Samples;
use partitura_run::time::legs::{Leg, Stop};
use partitura_run::time::lookahead::Arrival;
use std::rc::Rc;

// The distance between the records of a batch in flight.
const TILE_SPACING: f64 = 1.15;
const MAX_SPACING_SHARE: f64 = 0.08;

/// How long a route is drawn as active after a record has passed.
const LIVE_US: Micros = 1_500_000;
/// The minimum latency at which the eye can follow a message, in microseconds of wall-clock time.
const SEEN_US: f64 = 150_000.0;
/// The maximum number of records drawn for one batch.
const MAX_OF_BATCH: usize = 6;
/// The maximum number of records in flight that are drawn as tiles. If there are more, all are drawn as dots.
const MAX_TILES: usize = 24;

/// The route of one partition's records to one node.
pub(super) struct TrafficRoute {
    partition: u16,
    pub(super) kind: FlightKind,
    pub(super) to: NodeId,
    pub(super) courses: Vec<Course>,
    /// The time up to which sent records have passed along the route; `None` while it is blocked.
    pub(super) passed_us: Option<Micros>,
}

impl TrafficRoute {
    /// Whether records have passed a moment ago.
    pub(super) fn is_live(&self, now: Micros) -> bool {
        self.passed_us.is_some_and(|at_us| now < at_us + LIVE_US)
    }

    fn carries(&self, leg: &Leg) -> bool {
        let (kind, to) = match leg.stop {
            Stop::Log(leader) => (FlightKind::Produce, leader),
            Stop::Replica(follower) => (FlightKind::Replicate, follower),
            Stop::Hash | Stop::Forwarded(_) | Stop::Consumer => return false,
        };
        (self.partition, self.kind, self.to) == (leg.partition.index, kind, to.into())
    }
}

/// Returns the line of a route of this kind, from the leader to a node. `None` if the picture does not have the node.
pub(super) type CoursesOf<'a> = &'a dyn Fn(FlightKind, BrokerId, NodeId) -> Option<Vec<Course>>;

/// Returns the routes of a partition, each with the time up to which records have passed along it. That time is `None`
/// while the route is blocked. `courses_of` returns the line of a route, and a route without one is left out.
pub(super) fn routes(sheet: &Sheet, row: &PartitionRow, courses_of: CoursesOf) -> Vec<TrafficRoute> {
    let view = &*sheet.shown.view;
    let partition = row.partition.index;
    let Some(leader) = row.partition.leader else {
        return Vec::new();
    };

    let replica = |id: BrokerId| {
        view.replicas
            .iter()
            .find(|one| (one.partition, one.broker) == (partition, id))
    };
    let runs = |id: BrokerId| {
        let broker = view.brokers.iter().find(|broker| broker.id == id);
        broker.is_some_and(|broker| ProcessStatus::from(broker.process).runs() && !broker.is_starting)
    };
    // The send time of a replica's newest record, if both its broker and the leader run.
    let newest_sent_us = |id| {
        if !runs(id) || !runs(leader) {
            return None;
        }
        Some(replica(id)?.last.last()?.sent_us)
    };

    let mut routes = Vec::new();
    let mut add = |kind, to, passed_us| {
        routes.extend(courses_of(kind, leader, to).map(|courses| TrafficRoute {
            partition,
            kind,
            to,
            courses,
            passed_us,
        }));
    };

    let is_blocked = row.blocking_symptom(sheet).is_some();
    let written_us = if is_blocked { None } else { newest_sent_us(leader) };
    add(FlightKind::Produce, leader.into(), written_us);

    for &follower in row.partition.replicas.iter().filter(|id| **id != leader) {
        // A deposed leader takes writes until it hears of its successor, and replicates nothing.
        if replica(follower).is_some_and(|replica| replica.is_leader) && runs(follower) {
            add(FlightKind::Produce, follower.into(), newest_sent_us(follower));
            continue;
        }

        // A follower that catches up gets old records. Its route is live all the same, so its time is raised to
        // just within the last `LIVE_US`.
        let replicas = replica(follower).zip(replica(leader));
        let is_behind =
            replicas.is_some_and(|(follower, leader)| !follower.in_sync && follower.log_end < leader.log_end);
        let is_cut_off = is_cut(view, leader.into(), follower.into());
        let replicated_us = if is_cut_off { None } else { newest_sent_us(follower) };
        let earliest_us = if is_behind {
            sheet.now.saturating_sub(LIVE_US - 1)
        } else {
            0
        };
        add(
            FlightKind::Replicate,
            follower.into(),
            replicated_us.map(|at_us| at_us.max(earliest_us)),
        );
    }

    // A consumer's route has the time of the last processed record. Level 0 of the samples has every record.
    let mut processed = sheet.run.projections().traffic.processed.newest(0);
    let read_us = processed
        .find(|sample| sample.partition == partition)
        .map(|sample| sample.at_us);
    for consumer in view
        .consumers
        .iter()
        .filter(|one| one.owned.iter().any(|owned| owned.partition == partition))
    {
        let is_reading = ProcessStatus::from(consumer.process).runs() && runs(leader);
        add(
            FlightKind::Consume,
            consumer.node,
            if is_reading { read_us } else { None },
        );
    }
    routes
}

/// Draws the records on `routes`, as dots or as tiles with sides of `side` pixels, and the heartbeats on their wires.
pub(super) fn draw_messages(sheet: &mut Sheet, routes: &[TrafficRoute], hearts: Vec<Shape>, side: f64) {
    let mut shapes = hearts;
    // A message that takes long enough on the screen is drawn where it really is. Faster traffic is a stream of dots.
    let latency_on_screen_us = sheet.focus.setup().network.client.latency_us as f64 / sheet.speed;
    if latency_on_screen_us >= SEEN_US {
        shapes.extend(batches(sheet, routes, side));
    } else if sheet.run.hold().is_none() {
        // In a hold, the dots of later records would stand still, ahead of those that have waited.
        routes.iter().for_each(|route| stream(sheet, route));
    }
    sheet.layer("messages", shapes);

    // A followed record has a tile of its own on each leg of its way.
    let side = followed_side(sheet);
    for leg in sheet.legs() {
        let Some(route) = routes.iter().find(|route| route.carries(leg)) else {
            continue;
        };
        let points = Vec::from_iter(route.courses.iter().flat_map(|course| course.points()));
        let goal = around(points.last().copied().unwrap_or_default(), side, side);
        let shows_key = false;
        // The node's number identifies the log that the record lands in.
        sheet.follow(leg, points, goal, route.to.number().into(), shows_key);
    }
}

/// Returns the side of a followed record's tile, in pixels.
pub(super) fn followed_side(sheet: &Sheet) -> f64 {
    (0.06 * sheet.size.1).clamp(18.0, 36.0)
}

/// Draws dots on `route` for a sample of the records that have passed, or that the lookahead knows will arrive.
fn stream(sheet: &mut Sheet, route: &TrafficRoute) {
    let line_width = 0.0;
    if let (FlightKind::Produce, Some(arrivals)) = (route.kind, sheet.run.arrivals()) {
        let is_own = |one: &&Arrival| (one.partition, one.leader.into()) == (route.partition, route.to);
        let coming = Vec::from_iter(arrivals.iter().filter(is_own).copied());
        // Without a slot to land in, the records are drawn as dots.
        let landing_slot = None;
        return sheet.arrivals("arriving", &route.courses, line_width, &coming, landing_slot);
    }
    if !route.is_live(sheet.now) {
        return;
    }

    // Level n has every 2^n-th record. Take the lowest whose samples last for as long as a dot crosses the picture.
    let records_in_flight = f64::from(sheet.focus.rate()) * sheet.speed * sheet.size.0 / sheet.dot_speed;
    let sample_level = (records_in_flight / Samples::KEPT as f64).log2().ceil().max(0.0) as u32;

    // Records from before the last leader change took another route.
    let projections = sheet.run.projections();
    let since_us = projections
        .leader_change(route.partition)
        .map_or(0, |change| change.at_us);
    let traffic = &projections.traffic;
    let samples = if route.kind == FlightKind::Consume {
        &traffic.processed
    } else {
        &traffic.sent
    };
    let passed = samples
        .newest(sample_level)
        .filter(|sample| sample.partition == route.partition)
        .filter(|sample| Some(sample.at_us) <= route.passed_us && sample.at_us >= since_us);
    sheet.stream(
        (route.partition, route.to),
        &route.courses,
        line_width,
        passed.map(|sample| (sample.at_us, sample.id)),
    );
}

/// Draws the records of the batches that are on the network, as tiles with sides of `side` pixels.
fn batches(sheet: &Sheet, routes: &[TrafficRoute], side: f64) -> Vec<Shape> {
    let mut flights = Vec::new();
    sheet.focus.flights(&mut flights);
    let mut records = Vec::new();
    for flight in flights {
        let wanted = (flight.partition.index, flight.kind, flight.to);
        let Some(route) = routes
            .iter()
            .find(|route| (route.partition, route.kind, route.to) == wanted)
        else {
            continue;
        };
        // The tile of a followed record stands for its batch.
        let is_followed = sheet
            .run
            .legs()
            .iter()
            .any(|leg| route.carries(leg) && leg.time.end == flight.arrives_us);
        if is_followed {
            continue;
        }

        let route = Rc::new(Route::along(&route.courses));
        let progress = sheet.now.saturating_sub(flight.sent_us) as f64
            / flight.arrives_us.saturating_sub(flight.sent_us).max(1) as f64;

        // The records of a batch travel in line, and the last one arrives with the message.
        let count = (flight.records as usize).clamp(1, MAX_OF_BATCH);
        let step = (TILE_SPACING * side).min(MAX_SPACING_SHARE * route.length());
        for index in 0..count {
            let distance = progress * (route.length() + step * (count - 1) as f64) - step * index as f64;
            if (0.0..=route.length()).contains(&distance) {
                let id = id_of((flight.partition.index, flight.to, flight.sent_us, index));
                records.push((id, route.clone(), distance));
            }
        }
    }

    // Too many tiles become dots.
    let is_dimmed = false;
    let draw = |centre| match records.len() > MAX_TILES {
        true => vec![symbols::dot(centre, Colour::NONE, is_dimmed)],
        false => Tile::new(TileId::default(), KeyMark::blank(), around(centre, side, side)).shapes(),
    };
    let records = records.iter();
    records
        .map(|(id, route, distance)| Route::traveller(route, *id, *distance, &draw))
        .collect()
}

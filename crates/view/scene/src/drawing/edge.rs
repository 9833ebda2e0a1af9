//! An edge between two parts of a picture. It is solid only while records pass, and its width shows their rate.

use super::sheet::Sheet;
use partitura_draw::{Course, Ink, PathData, Point, Rect, Route, Shape, Squares, Strip, around, id_of, symbols};
use partitura_engine::base::Micros;
use partitura_run::derived::projections::traffic::{RecordId, RouteKey};
use partitura_run::time::lookahead::Arrival;
use std::hash::Hash;
use std::mem::take;
use std::rc::Rc;

/// The minimum distance between two dots on a thin edge, in pixels.
const MIN_GAP: f64 = 9.0;

/// A record on an edge.
pub(super) struct Dot {
    /// The id of the edge, and its width.
    edge: u64,
    width: f64,
    route: Rc<Route>,
    /// The time of the record's event.
    at_us: Micros,
    record: RecordId,
    distance: f64,
}

impl Sheet<'_> {
    /// Draws an edge: a connection that records pass along, made of the segments `courses`. With a `width` of 0 nothing
    /// passes, and it is a dashed line with an arrow.
    pub(crate) fn edge(&self, courses: &[Course], width: f64) -> Vec<Shape> {
        let mut path = PathData::default();
        courses.iter().for_each(|course| course.add_to(&mut path));
        if width > 0.0 {
            return vec![Ink::Edge.stroke(width.max(2.0)).faded(0.4).path(path)];
        }
        let mut arrow = PathData::default();
        if let Some(last) = courses.last() {
            // The arrowhead points along the last tenth of the last segment.
            arrow.add_arrow(last.at(0.9), last.at(1.0), 5.0);
        }
        vec![
            Ink::Edge.stroke(1.2).dashed().path(path),
            Ink::Edge.stroke(1.2).path(arrow),
        ]
    }

    /// Draws the dots of all edges, and drops the same fraction of each if there are too many. The sampling is stable, so
    /// a dot that is kept is also kept in the next drawing.
    pub(super) fn draw_dots(&mut self) {
        let count = self.dots.len();
        // `settle` ignores small changes of the count, so that dots do not flicker in and out.
        let kept_share = self.max_dots / self.settle("dots", count as f64, 8.0).max(self.max_dots);
        // Fibonacci hashing, whose top 16 bits give a number from 0 to 1 that is the same in each drawing.
        let unit_hash = |seed: u64| (seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 48) as f64 / 65_536.0;

        let mut shapes = take(&mut self.passing);
        for dot in take(&mut self.dots) {
            if unit_hash(dot.at_us) >= kept_share {
                continue;
            }
            let (subject, sequence) = dot.record;
            // The dots are scattered across a wide edge: `aside` pixels from its middle, in the direction `across`.
            let aside = (unit_hash(sequence.into()) - 0.5) * (dot.width - 6.0).max(0.0);
            let across = dot.route.across(dot.distance);
            let colour = self.shown.palette.colour(subject);
            let draw = |at: Point| {
                let centre = Point::new(at.x + aside * across.x, at.y + aside * across.y);
                vec![match self.squares.map(Squares::side) {
                    Some(side) => Ink::without_letters(colour)
                        .fill()
                        .rect(around(centre, side, side), 0.0),
                    None => symbols::dot(centre, colour, self.is_dimmed(subject)),
                }]
            };
            let id = id_of((dot.edge, dot.at_us, dot.record));
            shapes.push(Route::traveller(&dot.route, id, dot.distance, &draw));
        }
        self.layer("dots", shapes);
    }

    /// Returns the virtual time that a dot takes to travel along `courses`.
    pub(crate) fn crossing_us(&self, courses: &[Course]) -> Micros {
        (Route::along(courses).length() / self.dot_speed * 1e6 * self.speed) as Micros
    }

    /// Draws records as dots on the edge `part`. `passed` yields the records that have entered the edge with their entry
    /// times, the newest first.
    pub(crate) fn stream(
        &mut self,
        part: impl Hash,
        courses: &[Course],
        width: f64,
        passed: impl Iterator<Item = (Micros, RecordId)>,
    ) {
        let route = Route::along(courses);
        let length = route.length();
        let now = self.now;
        // `dot_speed` is in pixels per second on screen, and `speed` is the ratio of virtual time to screen time.
        let pixels_per_us = self.dot_speed / 1e6 / self.speed;
        let placed = passed.map(|(at_us, record)| (at_us, record, now.saturating_sub(at_us) as f64 * pixels_per_us));
        let mut on_edge = placed.take_while(|(.., distance)| *distance <= length);
        self.add_stream(id_of(part), route, width, &mut on_edge);
    }

    /// Draws the `arrivals` on the edge `part`, so that each reaches its end when it is stored. Without a `slot` they
    /// are dots. With one, they are tiles that land in its rectangle, and its flag says whether they show their keys.
    pub(crate) fn arrivals(
        &mut self,
        part: impl Hash,
        courses: &[Course],
        width: f64,
        arrivals: &[Arrival],
        slot: Option<(Rect, bool)>,
    ) {
        let points = courses.iter().flat_map(|course| course.points());
        let route = Route::new(points.chain(slot.map(|(slot, _)| slot.centre())));
        let length = route.length();
        let on_edge = self.under_way(arrivals);
        let Some((slot, shows_key)) = slot else {
            let mut placed = on_edge
                .iter()
                .map(|(arrival, progress)| (arrival.at_us, arrival.record, progress * length));
            return self.add_stream(id_of(part), route, width, &mut placed);
        };

        let route = Rc::new(route);
        for (arrival, progress) in on_edge {
            // A clip ends with all its tiles at rest, so none sets out that would land after the pause. A followed
            // record is drawn separately.
            if !arrival.is_after_pause && !self.is_followed(arrival.record) {
                // With 0 as the edge, a tile's identity between drawings depends only on its record.
                self.pass(0, arrival.record, &route, progress * length, slot, shows_key);
            }
        }
    }

    /// Draws the `arrivals` as squares that follow `way`, run on above `strip`, and drop into their own places in it.
    pub(crate) fn arriving_squares(&mut self, way: &[Point], strip: &Strip, arrivals: &[Arrival]) {
        let (Some(squares), Some(entrance)) = (strip.squares, way.last()) else {
            return;
        };
        let records = self.squares.unwrap_or(squares).records;
        for (arrival, progress) in self.under_way(arrivals) {
            if arrival.offset.0 % records == 0 && !self.is_followed(arrival.record) {
                let place = strip.square(squares, arrival.offset.0).centre();
                let route = Route::new(way.iter().copied().chain([Point::new(place.x, entrance.y), place]));
                self.dots.push(Dot {
                    edge: 0,
                    width: 0.0,
                    distance: progress * route.length(),
                    route: Rc::new(route),
                    at_us: arrival.at_us,
                    record: arrival.record,
                });
            }
        }
    }

    /// Returns the `arrivals` that have set out, the newest first, each with the share of its way that lies behind it.
    fn under_way<'a>(&self, arrivals: &'a [Arrival]) -> Vec<(&'a Arrival, f64)> {
        let coming = arrivals.iter().rev().filter(|arrival| arrival.at_us > self.now);
        // A record that is not sent yet can be drawn only if the run already knows its name and its key.
        let known = coming.filter(|arrival| self.knows(arrival.record, RouteKey::Own));
        let placed = known.map(|arrival| (arrival, arrival.progress(self.now, self.speed)));
        placed.filter(|(_, progress)| *progress >= 0.0).collect()
    }

    /// Draws a record as a tile of the size of `bounds`, at `distance` along the edge `part`.
    pub(super) fn pass(
        &mut self,
        part: u64,
        record: RecordId,
        route: &Rc<Route>,
        distance: f64,
        bounds: Rect,
        shows_key: bool,
    ) {
        let tile = |at: Point| self.keyed_tile(record, 0, around(at, bounds.w, bounds.h), shows_key);
        let shape = Route::traveller(route, id_of((part, record)), distance, &|at| tile(at).shapes());
        self.passing.push(shape);
    }

    /// Adds the dots of an edge, the newest first. Dots that would overlap are omitted. Each of `dots` has the time of
    /// its event, its record, and its distance along the route in pixels.
    fn add_stream(
        &mut self,
        id: u64,
        route: Route,
        width: f64,
        dots: &mut dyn Iterator<Item = (Micros, RecordId, f64)>,
    ) {
        // A wide edge scatters its dots, so they can follow each other more closely.
        let gap = MIN_GAP / (width / 5.0).max(1.0);
        // The virtual time in which a dot moves by `gap` pixels.
        let slot_us = ((gap / self.dot_speed * 1e6 * self.speed) as Micros).max(1);
        let mut records: Vec<(Micros, RecordId, f64)> = Vec::new();
        // A followed record is drawn separately, so it gets no dot.
        for (at_us, record, distance) in dots.filter(|(_, record, _)| !self.is_followed(*record)) {
            // Only the oldest record of each time slot gets a dot, so the same dots are chosen in each drawing. It
            // replaces the newer one that was pushed before it.
            records.pop_if(|(later_us, ..)| *later_us / slot_us == at_us / slot_us);
            records.push((at_us, record, distance));
        }
        let route = Rc::new(route);
        self.dots
            .extend(records.into_iter().map(|(at_us, record, distance)| Dot {
                edge: id,
                width,
                route: route.clone(),
                at_us,
                record,
                distance,
            }));
    }
}

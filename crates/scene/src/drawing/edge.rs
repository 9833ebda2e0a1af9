//! An edge between two parts of a picture. It is solid only while records pass, and its width shows their rate.

use super::sheet::Sheet;
use partitura_draw::{Course, Ink, PathData, Point, Route, Shape, id_of, symbols};
use partitura_engine::base::Micros;
use partitura_run::projections::traffic::RecordId;
use std::hash::Hash;
use std::mem::take;
use std::rc::Rc;

/// The minimum distance between two dots on a thin edge, in pixels.
const MIN_GAP: f64 = 9.0;

/// The dots on one edge.
pub(super) struct Stream {
    id: u64,
    route: Rc<Route>,
    width: f64,
    /// The speed of the dots, in pixels per microsecond of virtual time.
    per_us: f64,
    /// The records, each with the time at which it has entered the edge.
    records: Vec<(Micros, RecordId)>,
}

impl Sheet<'_> {
    /// The shapes of an edge. With a `width` of 0 nothing passes, and it is a dashed line with an arrow.
    pub(crate) fn edge(&self, courses: &[Course], width: f64) -> Vec<Shape> {
        let mut path = PathData::default();
        courses.iter().for_each(|course| course.add_to(&mut path));
        if width > 0.0 {
            return vec![Ink::Edge.stroke(width.max(2.0)).faded(0.4).path(path)];
        }
        let mut arrow = PathData::default();
        if let Some(last) = courses.last() {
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
        let all: usize = self.streams.iter().map(|stream| stream.records.len()).sum();
        let share = self.max_dots / self.settle("dots", all as f64, 8.0).max(self.max_dots);
        let lot = |seed: u64| (seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 48) as f64 / 65_536.0;
        let mut shapes = Vec::new();
        for stream in take(&mut self.streams) {
            for &(at_us, record) in stream.records.iter().filter(|(at_us, _)| lot(*at_us) < share) {
                let distance = (self.now - at_us) as f64 * stream.per_us;
                // The dots are scattered across a wide edge.
                let aside = (lot(record.1.into()) - 0.5) * (stream.width - 6.0).max(0.0);
                let across = stream.route.across(distance);
                let (colour, is_quiet) = (self.shown.palette.colour(record.0), self.is_quiet(record.0));
                shapes.push(Route::traveller(
                    &stream.route,
                    id_of((stream.id, at_us, record)),
                    distance,
                    &|at| {
                        let centre = Point::new(at.x + aside * across.x, at.y + aside * across.y);
                        vec![symbols::dot(centre, colour, is_quiet)]
                    },
                ));
            }
        }
        self.layer("dots", shapes);
    }

    /// Returns the virtual time that a dot takes to travel along `courses`.
    pub(crate) fn crossing_us(&self, courses: &[Course]) -> Micros {
        (Route::along(courses).length() / self.dot_speed * 1e6 * self.speed) as Micros
    }

    /// Draws records as dots on the edge `part`, when there are too many to follow. `passed` yields the records that have
    /// entered the edge with their entry times, the newest first. Dots that would overlap are omitted.
    pub(crate) fn stream(
        &mut self,
        part: impl Hash,
        courses: &[Course],
        width: f64,
        passed: impl Iterator<Item = (Micros, RecordId)>,
    ) {
        let per_us = self.dot_speed / 1e6 / self.speed;
        let route = Route::along(courses);
        let since_us = self.now.saturating_sub((route.length() / per_us) as Micros);
        let slot_us = ((MIN_GAP / (width / 5.0).max(1.0) / per_us) as Micros).max(1);
        let mut records: Vec<(Micros, RecordId)> = Vec::new();
        for (at_us, record) in passed
            .take_while(|(at_us, _)| *at_us >= since_us)
            .filter(|(_, record)| !self.is_followed(*record))
        {
            // Only the first record of each time slot gets a dot, so the same dots are chosen in each drawing.
            records.pop_if(|(later_us, _)| *later_us / slot_us == at_us / slot_us);
            records.push((at_us.min(self.now), record));
        }
        self.streams.push(Stream {
            id: id_of(part),
            route: Rc::new(route),
            width,
            per_us,
            records,
        });
    }
}

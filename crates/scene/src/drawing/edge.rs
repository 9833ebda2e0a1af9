//! An edge between two parts of a picture. It is solid only while records pass, and its width shows their rate.

use super::sheet::Sheet;
use partitura_draw::{Course, Dot, Ink, PathData, Point, Shape};
use partitura_engine::base::Micros;
use partitura_run::projections::traffic::RecordId;

/// The minimum distance between two dots on a thin edge, in pixels.
const MIN_GAP: f64 = 9.0;

/// The dots on one edge.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Stream {
    courses: Vec<Course>,
    /// The speed of the dots, in pixels per microsecond of virtual time.
    per_us: f64,
    /// The dots, each with its departure time. A dot's `centre.y` is its distance from the centre line of the edge.
    dots: Vec<(Micros, Dot)>,
}

impl Stream {
    pub(super) fn dots(&self, now: Micros) -> impl Iterator<Item = Dot> {
        self.dots.iter().filter_map(move |(at_us, dot)| {
            let mut gone = now.checked_sub(*at_us)? as f64 * self.per_us;
            for course in &self.courses {
                if gone < course.span() {
                    let on_line = course.at(gone / course.span());
                    let across = dot.centre.y;
                    let centre = match course {
                        Course::Vertical(..) => Point::new(on_line.x + across, on_line.y),
                        _ => Point::new(on_line.x, on_line.y + across),
                    };
                    return Some(Dot { centre, ..*dot });
                }
                gone -= course.span();
            }
            None
        })
    }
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

    /// Drops the same fraction of each edge's dots if there are too many. The sampling is stable, so a dot that is kept
    /// is also kept in the next drawing.
    pub(super) fn thin_out_dots(&mut self) {
        let all: usize = self.drawing.streams.iter().map(|stream| stream.dots.len()).sum();
        let share = self.max_dots / self.settle(u32::MAX, all as f64, 8.0).max(self.max_dots);
        let lot = |at_us: Micros| (at_us.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 48) as f64 / 65_536.0;
        for stream in &mut self.drawing.streams {
            stream.dots.retain(|(at_us, _)| lot(*at_us) < share);
        }
    }

    /// Returns the virtual time that a dot takes to travel along `courses`.
    pub(crate) fn crossing_us(&self, courses: &[Course]) -> Micros {
        let length: f64 = courses.iter().map(|course| course.span()).sum();
        (length / self.dot_speed * 1e6 * self.speed) as Micros
    }

    /// Draws records as dots on an edge, when there are too many to follow. `passed` yields the records that have
    /// entered the edge with their entry times, the newest first. Dots that would overlap are omitted.
    pub(crate) fn stream(&mut self, courses: &[Course], width: f64, passed: impl Iterator<Item = (Micros, RecordId)>) {
        let per_us = self.dot_speed / 1e6 / self.speed;
        let crossing_us = self.crossing_us(courses);
        let slot_us = ((MIN_GAP / (width / 5.0).max(1.0) / per_us) as Micros).max(1);
        let mut dots: Vec<(Micros, Dot)> = Vec::new();
        for (at_us, (subject, sequence)) in passed {
            if self.now.saturating_sub(at_us) > crossing_us {
                break;
            }
            // Only the first record of each time slot gets a dot, so the same dots are chosen in each frame.
            dots.pop_if(|(later_us, _)| *later_us / slot_us == at_us / slot_us);
            let colour = self.shown.palette.colour(subject);
            let is_quiet = self.is_quiet(subject);
            let dot = Dot::on_band(Point::default(), width, sequence, colour, is_quiet);
            dots.push((at_us, dot));
        }
        if !dots.is_empty() {
            let courses = courses.to_vec();
            self.drawing.streams.push(Stream { courses, per_us, dots });
        }
    }
}

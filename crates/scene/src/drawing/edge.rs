//! An edge between two parts. It is live only while records pass, and its width is their rate.

use super::sheet::Sheet;
use partitura_draw::{Course, Dot, Ink, PathData, Point, Shape};
use partitura_engine::base::Micros;
use partitura_run::projections::traffic::RecordId;

/// The least distance between two dots on a thin edge, in pixels.
const MIN_GAP: f64 = 9.0;

/// The dots on one edge.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Stream {
    courses: Vec<Course>,
    /// Pixels for each microsecond of virtual time.
    per_us: f64,
    /// Each with the moment at which it set off. Its centre is its distance from the middle of the edge.
    dots: Vec<(Micros, Dot)>,
}

impl Stream {
    pub(super) fn dots(&self, now: Micros) -> impl Iterator<Item = Dot> {
        self.dots.iter().filter_map(move |(at_us, dot)| {
            let mut gone = now.checked_sub(*at_us)? as f64 * self.per_us;
            for course in &self.courses {
                if gone < course.span() {
                    let (on_line, across) = (course.at(gone / course.span()), dot.centre.y);
                    let centre = match course {
                        Course::Upright(..) => Point::new(on_line.x + across, on_line.y),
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

    /// Leaves out the same share of each edge's dots if there are too many. A dot that stays, stays in the next moment.
    pub(super) fn thin_out_dots(&mut self) {
        let all: usize = self.drawing.streams.iter().map(|stream| stream.dots.len()).sum();
        let share = self.max_dots / self.settle(u32::MAX, all as f64, 8.0).max(self.max_dots);
        let lot = |at_us: Micros| (at_us.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 48) as f64 / 65_536.0;
        for stream in &mut self.drawing.streams {
            stream.dots.retain(|(at_us, _)| lot(*at_us) < share);
        }
    }

    /// The virtual time in which a dot passes these courses.
    pub(crate) fn crossing_us(&self, courses: &[Course]) -> Micros {
        let length: f64 = courses.iter().map(|course| course.span()).sum();
        (length / self.dot_speed * 1e6 * self.speed) as Micros
    }

    /// Puts dots on an edge, for records that are too many to follow. `passed` has the records that have entered it,
    /// each with that moment, the newest first. Those that would cover each other are left out.
    pub(crate) fn stream(&mut self, courses: &[Course], width: f64, passed: impl Iterator<Item = (Micros, RecordId)>) {
        let per_us = self.dot_speed / 1e6 / self.speed;
        let crossing_us = self.crossing_us(courses);
        let slot_us = ((MIN_GAP / (width / 5.0).max(1.0) / per_us) as Micros).max(1);
        let mut dots: Vec<(Micros, Dot)> = Vec::new();
        for (at_us, (subject, sequence)) in passed {
            if self.now.saturating_sub(at_us) > crossing_us {
                break;
            }
            // The first record of each slot of time stands for it, so the same dots are chosen in each frame.
            dots.pop_if(|(later_us, _)| *later_us / slot_us == at_us / slot_us);
            let (colour, is_quiet) = (self.shown.palette.colour(subject), self.is_quiet(subject));
            let dot = Dot::on_band(Point::default(), width, sequence, colour, is_quiet);
            dots.push((at_us, dot));
        }
        if !dots.is_empty() {
            let courses = courses.to_vec();
            self.drawing.streams.push(Stream { courses, per_us, dots });
        }
    }
}

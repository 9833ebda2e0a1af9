//! A reader of a strip: a cursor with a line to its consumer, along which copies of the records travel.

use super::THIN_WIDTH;
use crate::drawing::Sheet;
use crate::rates::record_flow;
use partitura_draw::symbols::{cross_symbol, cursor};
use partitura_draw::{Course, Ink, Point, Rect, Route, Shape, Strip, around, id_of, path_along};
use partitura_engine::base::{GroupIndex, Offset, PartitionId};
use partitura_engine::log::Log;
use partitura_run::derived::projections::system::{Party, RecordFlow};
use partitura_run::time::legs::Stop;
use std::ops::Range;
use std::rc::Rc;

const MAX_TURN_RADIUS: f64 = 36.0;
/// The length of a line that leads to no consumer.
const LOOSE_LENGTH: f64 = 36.0;
/// The time on the screen that the tile of a copy takes, in milliseconds.
const COPY_MS: f64 = 700.0;
const MAX_COPY_SIDE: f64 = 30.0;
/// The side of a followed record at its consumer, in multiples of the font size.
const CALLING_EMS: Range<f64> = 1.9..3.2;

/// A cursor on a strip, and the line from it to a consumer.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ReaderLine {
    /// The bounds of the strip.
    lane: Rect,
    x: f64,
    /// The line, from the foot of the cursor to the consumer.
    pub(crate) courses: Vec<Course>,
}

impl ReaderLine {
    /// Lays out a line that goes down from the cursor at `x` to `y`, along the strip in `lane`, and on to `to`. Without
    /// a consumer, it ends below the strip.
    pub(crate) fn new(lane: Rect, x: f64, y: f64, to: Option<Point>) -> Self {
        let end = match to {
            Some(_) => Point::new(lane.right(), y),
            None => Point::new((x + LOOSE_LENGTH).min(lane.right()), y),
        };
        let mut courses = Course::through(&[Point::new(x, lane.bottom()), Point::new(x, y), end], MAX_TURN_RADIUS);
        courses.extend(to.map(|to| Course::Horizontal(end, to)));
        Self { lane, x, courses }
    }

    /// Lays out a line like [`Self::new`], for a consumer whose card is above the strip, and ends at `door`.
    pub(crate) fn upwards(lane: Rect, x: f64, y: f64, door: Point) -> Self {
        let corners = [
            Point::new(x, lane.bottom()),
            Point::new(x, y),
            Point::new(door.x, y),
            door,
        ];
        let courses = Course::through(&corners, MAX_TURN_RADIUS.min(door.x - lane.right()));
        Self { lane, x, courses }
    }

    /// Lays out a line for a reader whose card is below the strip, and ends at `door` on its top edge.
    pub(crate) fn downwards(lane: Rect, x: f64, door: Point) -> Self {
        let y = lane.bottom().midpoint(door.y);
        let corners = [
            Point::new(x, lane.bottom()),
            Point::new(x, y),
            Point::new(door.x, y),
            door,
        ];
        let courses = Course::through(&corners, MAX_TURN_RADIUS);
        Self { lane, x, courses }
    }

    /// Returns this line, continued to the right by `length`.
    pub(crate) fn extended_by(mut self, length: f64) -> Self {
        let end = self.end();
        self.courses
            .push(Course::Arc(end, Point::new(end.x + length, end.y), 0.0));
        self
    }

    /// The point at which the line ends.
    pub(crate) fn end(&self) -> Point {
        self.courses.last().map_or(self.lane.centre(), |last| last.at(1.0))
    }

    /// The points of the line, as the route of a tile.
    pub(crate) fn points(&self) -> impl Iterator<Item = Point> {
        self.courses.iter().flat_map(|course| course.points())
    }

    /// Draws the cursor.
    pub(crate) fn cursor(&self, ink: Ink) -> Shape {
        cursor(self.x, self.lane, ink)
    }

    /// Draws the line of a consumer that reads. Its `width` shows the rate.
    pub(crate) fn live(&self, width: f64) -> Shape {
        Ink::Edge
            .stroke(width)
            .flat()
            .faded(0.45)
            .path(path_along(&self.courses))
    }

    /// Draws a line whose width shows no rate. It is dashed unless `is_live`.
    pub(crate) fn thin(&self, is_live: bool) -> Shape {
        if is_live {
            self.live(THIN_WIDTH)
        } else {
            self.idle(Ink::Edge)
        }
    }

    /// Draws a line on which nothing passes.
    pub(crate) fn idle(&self, ink: Ink) -> Shape {
        ink.stroke(2.0).dashed().path(path_along(&self.courses))
    }

    /// Draws the line to a consumer that has crashed or hangs, and still owns the partition.
    pub(crate) fn broken(&self) -> Vec<Shape> {
        let at = Point::new(
            self.lane.right(),
            self.courses.last().map_or(0.0, |last| last.at(0.0).y),
        );
        let radius = (0.25 * self.lane.h).clamp(4.0, 8.0);
        [self.idle(Ink::Bad)]
            .into_iter()
            .chain(cross_symbol(at, radius, Ink::Bad))
            .collect()
    }
}

impl Sheet<'_> {
    /// Returns the offset of the next record that the shown group processes in the partition `index`, whose log is `log`.
    pub(crate) fn group_position(&self, index: u16, log: &Log) -> Offset {
        let position = self.run.projections().traffic.work.position(index);
        position.unwrap_or(log.start()).clamp(log.start(), log.end())
    }

    /// Draws the records of `partition` that `group` has just read, on a thin `line`.
    pub(crate) fn records_on_line(&mut self, group: GroupIndex, partition: PartitionId, line: &ReaderLine) {
        if let Some(read) = record_flow(self.run, Party::Group(group), partition) {
            self.copies(line, THIN_WIDTH, read, 0, group.0 as u16);
        }
    }

    /// Draws the followed records that leave the log `partition` along `line`, from their cells in `strip`. A leg is
    /// one part of such a record's way. One that is held for its result goes on to the `service`, if that is drawn.
    pub(crate) fn follow_to_consumer(
        &mut self,
        partition: PartitionId,
        strip: &Strip,
        line: &ReaderLine,
        service: Option<Point>,
    ) {
        for leg in self
            .legs()
            .into_iter()
            .filter(|leg| (leg.stop, leg.partition) == (Stop::Consumer, partition))
        {
            let cell = strip.cell(leg.offset.0);
            // The line begins at the cursor, which is beside the cell.
            let mut route = Vec::from_iter([cell.centre()].into_iter().chain(line.points().skip(1)));
            let side = cell
                .w
                .min(cell.h)
                .clamp(CALLING_EMS.start * self.font, CALLING_EMS.end * self.font);
            let stop = match service {
                _ if leg.held.is_empty() => line.end(),
                Some(service) => service,
                // The tile and its verdict leave the consumer's card in view.
                None => Point::new(line.end().x - side, line.end().y),
            };
            route.retain(|point| point.x <= stop.x);
            // The 0 names the log in which a record lands. It is unused, because this leg ends at a consumer.
            let shows_key = true;
            self.follow(leg, route, around(stop, side, side), 0, shows_key);
        }
    }

    /// Sends a copy of each record that was just read along `line`, which is `width` pixels wide: as a tile if the eye
    /// can follow it, and otherwise as a dot. `instance` is that of the log's tiles, and `reader` tells its groups apart.
    pub(crate) fn copies(&mut self, line: &ReaderLine, width: f64, read: &RecordFlow, instance: u16, reader: u16) {
        let part = id_of(("reader", instance, reader));
        let from_us = self.now.saturating_sub(self.crossing_us(&line.courses));
        if !self.follows_each_record {
            let mut samples = Vec::from_iter(read.since(from_us));
            // One square travels for all the records that it stands for. The slots are powers of two, so that they stay
            // the same while the measured rate jitters.
            if let Some(squares) = self.squares.filter(|squares| squares.records > 1) {
                let slot_bits = (1e6 * squares.records as f64 / read.per_s(self.now).max(0.1))
                    .log2()
                    .round() as u32;
                samples.reverse();
                samples.dedup_by_key(|(at_us, _)| *at_us >> slot_bits.min(63));
                samples.reverse();
            }
            return self.stream(part, &line.courses, width, samples.into_iter());
        }

        let side = (0.6 * line.lane.h).min(MAX_COPY_SIDE);
        let origin = Point::new(line.x - 0.5 * side, line.lane.centre().y);
        let route = Rc::new(Route::new([origin].into_iter().chain(line.points())));
        for (at_us, id) in read.since(from_us) {
            let progress = self.tween(at_us, self.virtual_us(COPY_MS));
            let predates_clip = self.style.clip_start_us.is_some_and(|start_us| at_us <= start_us);
            // The records come newest first, so once one has arrived, all the rest have. Also, a lesson's clip begins
            // and ends with all its tiles at rest.
            if progress >= 1.0 || predates_clip || self.style.is_at_rest {
                break;
            }
            // A followed record has a tile of its own on the line of the first reader.
            if reader > 0 || !self.is_followed(id) {
                let distance = progress * route.length();
                let shows_key = true;
                self.pass(part, id, &route, distance, around(origin, side, side), shows_key);
            }
        }
    }
}

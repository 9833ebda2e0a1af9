//! The paths of records in flight: from the producers to a leader, from there to followers and consumers.

use super::layout::Layout;
use partitura_draw::Point;
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::observe::{Flight, FlightKind};

/// A path of straight lines. It allocates nothing, because each flight makes one in each frame.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Journey {
    points: [Point; Self::MOST],
    count: usize,
    length: f64,
}

impl Journey {
    const MOST: usize = 6;

    /// Through one to six points.
    fn through(way: &[Point]) -> Self {
        let count = way.len().min(Self::MOST);
        let mut points = [Point::default(); Self::MOST];
        points[..count].copy_from_slice(&way[..count]);
        let length = points[..count].windows(2).map(|leg| leg[0].distance(leg[1])).sum();
        Self { points, count, length }
    }

    /// The corners, from the start to the end: one to six.
    pub fn points(&self) -> &[Point] {
        &self.points[..self.count]
    }

    /// In units of the drawing.
    pub fn length(&self) -> f64 {
        self.length
    }

    /// The point at that distance from the start; at most the end.
    pub fn at(&self, along: f64) -> Point {
        let mut rest = along.max(0.0);
        for leg in self.points().windows(2) {
            let length = leg[0].distance(leg[1]);
            if rest <= length && length > 0.0 {
                let part = rest / length;
                return Point::new(
                    leg[0].x + (leg[1].x - leg[0].x) * part,
                    leg[0].y + (leg[1].y - leg[0].y) * part,
                );
            }
            rest -= length;
        }
        self.points[self.count.saturating_sub(1)]
    }

    /// The same with rounded corners: the middle between a point ahead and one behind.
    pub fn rounded(&self, along: f64, radius: f64) -> Point {
        let radius = radius.min(along).min(self.length - along).max(0.0);
        let (before, behind) = (self.at(along + radius), self.at(along - radius));
        Point::new((before.x + behind.x) / 2.0, (before.y + behind.y) / 2.0)
    }
}

/// Distances of the records of a batch from the start, the first record first. They travel in line, `gap` apart, and
/// the last one arrives at `progress` 1. Records that have not left or have arrived are left out.
pub fn in_line(progress: f64, length: f64, gap: f64, count: usize) -> impl Iterator<Item = (usize, f64)> {
    let gap = gap.min(length * 0.5 / count.max(1) as f64);
    let first = progress.clamp(0.0, 1.0) * (length + gap * count.saturating_sub(1) as f64);
    (0..count)
        .map(move |i| (i, first - gap * i as f64))
        .filter(move |(_, along)| (0.0..=length).contains(along))
}

impl Layout {
    /// The path of that partition's records between two nodes; `None` if one of them is not in the picture.
    pub fn journey(&self, kind: FlightKind, from: NodeId, to: NodeId, partition: u16) -> Option<Journey> {
        let row = self.row(partition)?;
        let (outer, inner) = self.grid.lanes(row);
        let port = |node: NodeId, side: f64| {
            let NodeId::Broker(id) = node else { return None };
            let rect = self.grid.cell(row, self.column(BrokerId(id))?);
            Some(Point::new(rect.x + rect.w * side, rect.bottom()))
        };
        match kind {
            FlightKind::Produce => {
                let NodeId::Broker(leader) = to else { return None };
                let into = self.grid.inlet(row, self.column(BrokerId(leader))?);
                if let Some(vessel) = self.grid.vessel(row) {
                    let lane = [Point::new(vessel.right(), outer), Point::new(into.x, outer)];
                    return Some(Journey::through(&[lane[0], lane[1], into]));
                }
                let (strip, line_x) = (self.grid.strip, self.grid.producer_line_x());
                let start = if strip.x > line_x { strip.x } else { line_x };
                let height = if strip.x > line_x { strip.centre().y } else { strip.y };
                let (start, corner) = (Point::new(start, height), Point::new(line_x, height));
                let lane = [Point::new(line_x, outer), Point::new(into.x, outer)];
                Some(Journey::through(&[start, corner, lane[0], lane[1], into]))
            }
            FlightKind::Replicate => {
                let (out, into) = (port(from, 0.5)?, port(to, 0.5)?);
                Some(Journey::through(&[
                    out,
                    Point::new(out.x, inner),
                    Point::new(into.x, inner),
                    into,
                ]))
            }
            FlightKind::Consume => {
                let NodeId::Consumer(number) = to else { return None };
                let (out, descent) = (port(from, 0.75)?, self.grid.consumer_line_x());
                let rect = self.consumers.iter().find(|consumer| consumer.number == number)?.rect;
                let edge = (rect.h / 2.0).min(10.0);
                let middle = self.grid.row_top(row) + (self.grid.cell_height() / 2.0).round();
                let into = Point::new(rect.x, middle.clamp(rect.y + edge, rect.bottom() - edge));
                let lane = [Point::new(out.x, outer), Point::new(descent, outer)];
                Some(Journey::through(&[
                    out,
                    lane[0],
                    lane[1],
                    Point::new(descent, into.y),
                    into,
                ]))
            }
        }
    }
}

/// Traffic of one partition between two nodes.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Traffic {
    /// The index of the partition in the shown topic.
    pub partition: u16,
    /// The node that sends the records.
    pub from: NodeId,
    /// The node that receives them.
    pub to: NodeId,
    /// Whether they are produced, replicated or consumed.
    pub kind: FlightKind,
    /// Records per second of virtual time, smoothed.
    pub per_s: f64,
    /// Records in flight now.
    pub in_flight: u32,
    seen_per_s: f64,
}

/// The traffic of each lane, smoothed over frames. At high speed it is drawn instead of single records.
#[derive(Debug, Clone, Default)]
pub struct Rates {
    lanes: Vec<Traffic>,
    /// The rate of the busiest lane. It falls slowly, so that lanes fade when all traffic stops.
    peak_per_s: f64,
}

/// Time constant of the smoothing: after this long, two thirds of a change are visible.
const MEMORY_S: f64 = 0.4;
/// A lane with less traffic is dropped.
const LEAST_PER_S: f64 = 0.01;
/// With more lanes, new ones are ignored until old ones fall silent.
const MOST_LANES: usize = 2048;

impl Rates {
    /// Measures the traffic, `elapsed_s` after the last call. A rate `r` and a flight time `t` put `r t` records in
    /// flight (Little's law), so each batch adds its records divided by its flight time.
    pub fn observe(&mut self, flights: &[Flight], elapsed_s: f64) {
        for lane in &mut self.lanes {
            lane.in_flight = 0;
            lane.seen_per_s = 0.0;
        }
        for flight in flights {
            let duration_us = flight.arrives_us.saturating_sub(flight.sent_us).max(1);
            if let Some(lane) = self.lane(flight) {
                lane.in_flight += flight.records;
                lane.seen_per_s += f64::from(flight.records) * 1e6 / duration_us as f64;
            }
        }
        let keep = (-elapsed_s.max(0.0) / MEMORY_S).exp();
        for lane in &mut self.lanes {
            lane.per_s = lane.per_s * keep + lane.seen_per_s * (1.0 - keep);
        }
        let peak = self.peak_per_s * keep.powf(0.1);
        self.peak_per_s = self.lanes.iter().map(|lane| lane.per_s).fold(peak, f64::max);
        self.lanes
            .retain(|lane| lane.in_flight > 0 || lane.per_s >= LEAST_PER_S);
    }

    /// Lanes with traffic, in a fixed order.
    pub fn lanes(&self) -> &[Traffic] {
        &self.lanes
    }

    /// The recent peak of the busiest lane, in records per second of virtual time; 0 before any traffic.
    pub fn most_per_s(&self) -> f64 {
        self.peak_per_s
    }

    fn lane(&mut self, flight: &Flight) -> Option<&mut Traffic> {
        let key = (flight.partition.index, flight.kind as u8, flight.from, flight.to);
        let found = self
            .lanes
            .binary_search_by_key(&key, |l| (l.partition, l.kind as u8, l.from, l.to));
        let place = match found {
            Ok(place) => place,
            Err(_) if self.lanes.len() >= MOST_LANES => return None,
            Err(place) => {
                let Flight { from, to, kind, .. } = *flight;
                let partition = flight.partition.index;
                self.lanes.insert(
                    place,
                    Traffic {
                        partition,
                        from,
                        to,
                        kind,
                        per_s: 0.0,
                        in_flight: 0,
                        seen_per_s: 0.0,
                    },
                );
                place
            }
        };
        self.lanes.get_mut(place)
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;
    use partitura_draw::Rect;
    use partitura_engine::base::{PartitionId, TopicId};

    fn corner() -> Journey {
        Journey::through(&[Point::new(0.0, 0.0), Point::new(10.0, 0.0), Point::new(10.0, 10.0)])
    }

    #[test]
    fn a_place_along_the_way() {
        let way = corner();
        assert!((way.length() - 20.0).abs() < 1e-9);
        assert_eq!(way.at(-1.0), Point::new(0.0, 0.0));
        assert_eq!(way.at(15.0), Point::new(10.0, 5.0));
        assert_eq!(way.at(99.0), Point::new(10.0, 10.0));
    }

    #[test]
    fn rounding_cuts_corners_but_keeps_the_ends() {
        let way = corner();
        assert_eq!(way.rounded(0.0, 4.0), Point::new(0.0, 0.0));
        assert_eq!(way.rounded(10.0, 4.0), Point::new(8.0, 2.0));
        assert_eq!(way.rounded(20.0, 4.0), Point::new(10.0, 10.0));
    }

    #[test]
    fn the_records_of_a_batch_travel_in_line_and_the_last_one_arrives_at_the_end() {
        let at = |progress| in_line(progress, 100.0, 10.0, 3).collect::<Vec<_>>();
        assert_eq!(at(0.0), [(0, 0.0)]);
        assert_eq!(at(0.5), [(0, 60.0), (1, 50.0), (2, 40.0)]);
        assert_eq!(at(1.0), [(2, 100.0)]);
    }

    #[test]
    fn a_short_path_brings_the_records_of_a_batch_closer_together() {
        assert_eq!(in_line(0.5, 12.0, 10.0, 3).count(), 3);
    }

    #[test]
    fn each_path_begins_and_ends_at_its_nodes() {
        let layout = sample::drawn(&sample::view(4, 4, 3, 3), (836.0, 700.0));
        let ends = |kind, from, to, partition| {
            let way = layout
                .journey(kind, from, to, partition)
                .expect("both are in the picture");
            (way.points()[0], *way.points().last().expect("a way has ends"))
        };
        let within = |rect: Rect, at: Point| rect.inset(-0.5).contains(&Rect::new(at.x, at.y, 0.0, 0.0));
        let (leader, follower) = (layout.leader(1).expect("P1 has a leader").rect, layout.cells[4].rect);

        let (start, end) = ends(FlightKind::Produce, NodeId::Producer(1), NodeId::Broker(2), 1);
        assert!(within(layout.strip.rect, start) && within(leader, end));
        let (start, end) = ends(FlightKind::Replicate, NodeId::Broker(2), NodeId::Broker(3), 1);
        assert!(within(leader, start) && within(follower, end));
        let (start, end) = ends(FlightKind::Consume, NodeId::Broker(2), NodeId::Consumer(1), 1);
        assert!(within(leader, start) && within(layout.consumers[0].rect, end));

        assert_eq!(
            layout.journey(FlightKind::Consume, NodeId::Broker(2), NodeId::Consumer(9), 1),
            None
        );
        assert_eq!(
            layout.journey(FlightKind::Produce, NodeId::Producer(1), NodeId::Broker(2), 9),
            None
        );
    }

    fn flight(index: u16, records: u32) -> Flight {
        Flight {
            id: 1,
            from: NodeId::Producer(1),
            to: NodeId::Broker(1),
            sent_us: 1_000,
            arrives_us: 2_000,
            partition: PartitionId {
                topic: TopicId(0),
                index,
            },
            subjects: Vec::new(),
            records,
            kind: FlightKind::Produce,
        }
    }

    #[test]
    fn steady_traffic_becomes_its_rate() {
        let mut rates = Rates::default();
        for _ in 0..200 {
            rates.observe(&[flight(0, 2), flight(0, 1), flight(3, 1)], 1.0 / 60.0);
        }
        let [busy, calm] = rates.lanes() else {
            panic!("{rates:?}")
        };
        assert!((busy.per_s - 3_000.0).abs() < 1.0);
        assert!((calm.per_s - 1_000.0).abs() < 1.0);
        assert_eq!(busy.in_flight, 3);
        assert!((rates.most_per_s() - busy.per_s).abs() < 1e-9);
    }

    #[test]
    fn a_silent_lane_is_dropped_after_a_while() {
        let mut rates = Rates::default();
        rates.observe(&[flight(0, 2)], 1.0);
        rates.observe(&[], 0.1);
        assert_eq!(rates.lanes().len(), 1);
        rates.observe(&[], 20.0);
        assert!(rates.lanes().is_empty());
    }
}

//! Pulsar's row: brokers without data, and below them BookKeeper with the log and a tick for each acknowledgement.

use super::consumers::{ComparedBroker, Deliveries};
use super::log_strip::{LogStrip, StoredState};
use super::row::{Job, ProductRow, TileRole, pile_background};
use super::worker::{Worker, share_passed};
use super::{producer, stack};
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::{card, cylinder, ring, tick_symbol};
use partitura_draw::{Course, Ink, PathData, Point, RecordLook, Rect, Shape, around, symbols, text_at};
use partitura_engine::apps::systems::PulsarOutage;
use partitura_engine::base::Micros;
use partitura_format::{counted, seconds_down};

/// How long a dead broker is drawn with a cross. After that, only its outline stays.
const DOWN_SHOWN_US: Micros = 60_000_000;
/// The maximum number of failed jobs that get a countdown ring.
const MAX_FAILED: usize = 32;

/// The layout of Pulsar's brokers and BookKeeper in their row.
struct Cluster {
    brokers: [Rect; 2],
    /// The index of the broker that owns the topic, or owned it last.
    active: usize,
    bookkeeper: Rect,
    /// The area for the jobs that wait in the producer. Jobs whose send has failed are drawn below it.
    unsent: Rect,
    /// The point at which jobs leave for the consumers.
    exit: Point,
    outage: Option<PulsarOutage>,
}

pub(super) fn draw(sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker) {
    side.draw_panel(sheet, row, "acknowledges each job");
    let workers = side.workers(sheet, row, row.body.right());
    let tray_width = if sheet.is_narrow() { 1.2 } else { 2.2 } * row.unit;
    let cluster = Cluster::new(
        sheet,
        row,
        side,
        row.body.right() - Worker::width(row) - tray_width - row.unit,
    );
    let inlet = cluster.inlet(row);
    let is_up = cluster.outage.is_none();
    let mut shapes = producer::edge(sheet, &inlet[..2], true, None);
    shapes.extend(producer::edge(sheet, &inlet[2..], is_up, None));
    let is_delivering = is_up && workers.iter().any(|worker| worker.progress.is_some());
    shapes.extend(sheet.edge(&cluster.outlet(), if is_delivering { 4.0 } else { 0.0 }));
    row.layer(sheet, "edges", shapes);
    let about = "The brokers of Pulsar store nothing. BookKeeper has the jobs, and which ones are acknowledged.";
    side.add_part(sheet, cluster.brokers[0].union(&cluster.bookkeeper), about);

    let broker = cluster.brokers[cluster.active].centre();
    let entry: Vec<Point> = inlet
        .iter()
        .flat_map(|course| course.points())
        .chain([broker])
        .collect();
    cluster.draw_bookkeeper(sheet, row, side, &entry);
    (0..2).for_each(|index| cluster.draw_broker(sheet, row, side, index));
    cluster.draw_producer_side(sheet, row, side);
    let through: Vec<Point> = entry
        .iter()
        .copied()
        .chain(cluster.outlet().into_iter().flat_map(Course::points))
        .collect();
    let deliveries = Deliveries {
        workers: &workers,
        tray_width,
        role: TileRole::Copy,
        entry: &|_| through.clone(),
        exit: &|_| cluster.exit,
        limit: None,
    };
    deliveries.draw(sheet, row, side);
}

impl Cluster {
    fn new(sheet: &mut Sheet, row: &ProductRow, side: &ComparedBroker, right: f64) -> Self {
        let body = row.body;
        let width = right - row.body.x;
        let left = body.x + 0.26 * width;
        let top = body.y + 0.53 * body.h;
        // BookKeeper makes room for the sends that have failed.
        let has_dropped = stack::dropped_lately(side, sheet.now).next().is_some();
        let start = if has_dropped { left } else { body.x + 0.3 * row.unit };
        let bookkeeper = Rect::new(start, top, right - start, body.bottom() - top);
        let height = (0.3 * body.h).min(1.9 * row.unit);
        let y = body.y + 0.27 * body.h;
        let broker = |share: f64| {
            around(
                Point::new(left + share * (right - left), y),
                (0.3 * (right - left)).min(2.6 * height),
                height,
            )
        };
        Self {
            brokers: [broker(0.25), broker(0.72)],
            active: side.history.takeovers as usize % 2,
            bookkeeper,
            unsent: Rect::new(
                body.x + 0.4 * row.unit,
                body.y + 0.04 * body.h,
                left - body.x - 0.8 * row.unit,
                0.46 * body.h,
            ),
            exit: Point::new(right, y),
            outage: side.model.outage(),
        }
    }

    /// Returns a route from left to right that passes above a broker.
    fn around_broker(from: Point, broker: Rect, to: Point) -> Vec<Course> {
        let above = |x: f64| Point::new(x, broker.y - 0.25 * broker.h);
        let left = above(broker.x);
        let right = above(broker.right());
        vec![
            Course::Horizontal(from, left),
            Course::Arc(left, right, 0.0),
            Course::Horizontal(right, to),
        ]
    }

    /// Returns the route from the producer to the active broker. The first two courses lead to where jobs wait during
    /// an outage.
    fn inlet(&self, row: &ProductRow) -> Vec<Course> {
        let at = |x: f64| Point::new(x, self.exit.y);
        let gate = at(self.unsent.right());
        let end = at(self.brokers[self.active].x);
        let mut courses = vec![
            Course::Horizontal(row.source, at(row.body.x)),
            Course::Arc(at(row.body.x), gate, 0.0),
        ];
        match self.active {
            0 => courses.push(Course::Arc(gate, end, 0.0)),
            _ => courses.extend(Self::around_broker(gate, self.brokers[0], end)),
        }
        courses
    }

    fn outlet(&self) -> Vec<Course> {
        let start = Point::new(self.brokers[self.active].right(), self.exit.y);
        match self.active {
            0 => Self::around_broker(start, self.brokers[1], self.exit),
            _ => vec![Course::Arc(start, self.exit, 0.0)],
        }
    }

    fn draw_broker(&self, sheet: &mut Sheet, row: &ProductRow, side: &ComparedBroker, index: usize) {
        let rect = self.brokers[index];
        let is_active = index == self.active;
        let now = sheet.now;
        let crashed_us = side.history.crashed_us;
        let takeover_us = self.outage.and_then(|outage| outage.takeover_us);
        let has_died = if is_active {
            takeover_us.is_some()
        } else {
            takeover_us.is_none() && crashed_us.is_some()
        };
        let is_down = has_died && crashed_us.is_some_and(|at_us| now.saturating_sub(at_us) < DOWN_SHOWN_US);
        let serves = is_active && !has_died;
        let down = PathData::lines(&[
            (rect.centre().x, rect.bottom()),
            (rect.centre().x, self.bookkeeper.y + 2.0),
        ]);
        let mut shapes = match (serves, has_died) {
            (true, _) => vec![Ink::Ok.stroke(0.2 * row.unit).path(down)],
            (false, false) => vec![Ink::Edge.stroke(1.2).dashed().path(down)],
            (false, true) => Vec::new(),
        };
        match (serves, has_died && !is_down) {
            (true, _) => shapes.extend(card(rect, false, Some(Ink::Ok))),
            (false, true) => shapes.push(symbols::empty_card(rect)),
            (false, false) => shapes.extend(card(rect, is_down, None)),
        }
        let size = (0.58 * rect.h).min(0.26 * rect.w);
        let name = text_at(0.0, 0.0, sheet.font, "broker");
        let has_name = rect.w > size + name.width() + 0.4 * rect.h;
        let centre = Point::new(
            if has_name {
                rect.x + 0.22 * rect.h + size / 2.0
            } else {
                rect.centre().x
            },
            rect.centre().y,
        );
        match crashed_us.zip(takeover_us).filter(|_| is_active) {
            Some((since_us, until_us)) => {
                shapes.extend(ring(
                    centre,
                    size / 2.0,
                    1.0 - share_passed(since_us, until_us, now),
                    Ink::Bad,
                ));
                sheet.say(format!(
                    "Its broker is dead. Another one takes over in {}.",
                    seconds_down(until_us.saturating_sub(now))
                ));
            }
            None => shapes.extend(symbols::machines(
                centre,
                size,
                2,
                if serves { Ink::Text } else { Ink::Edge },
            )),
        }
        if has_name {
            shapes.push(Ink::Soft.text(name.at(centre.x + size / 2.0 + 0.14 * rect.h, centre.y + 0.36 * sheet.font)));
        }
        row.layer(sheet, &format!("broker-{index}"), shapes);
        let description = match (serves, has_died) {
            (true, _) => "This broker serves the topic.",
            (false, true) => "This broker has died.",
            (false, false) => "This broker can take the topic over.",
        };
        let click = Click::on(Target::System(SystemPart::System(side.product), None));
        sheet.hotspot(
            format!("pulsar-broker-{}", index + 1),
            rect,
            description.to_owned(),
            click,
        );
    }

    fn draw_bookkeeper(&self, sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker, entry: &[Point]) {
        let Some(topic) = side.model.pulsar() else { return };
        let (mut shapes, inside) = cylinder(self.bookkeeper, false);
        let lid = inside.y - self.bookkeeper.y;
        let name = text_at(0.0, 0.0, sheet.font, "BookKeeper").middle();
        if lid >= 1.25 * sheet.font {
            let y = self.bookkeeper.y + lid / 2.0 + 0.36 * sheet.font;
            shapes.push(Ink::Soft.text(name.at(self.brokers[0].union(&self.brokers[1]).centre().x, y)));
        }
        row.layer(sheet, "bookkeeper", shapes);

        let height = row.unit.min(0.72 * inside.h);
        let bounds = Rect::new(
            inside.x + 0.5 * row.unit,
            inside.centre().y - 0.55 * height,
            inside.w - row.unit,
            height,
        );
        let id_at = |id| Some(Job::from(&topic.message(id)?.0.0).id);
        let strip = LogStrip::new(sheet, row, bounds, topic.stored(), topic.first_unacked(), &id_at);
        let delay_us = sheet.run.world().setup().systems.others.negative_ack_delay_us;
        let now = sheet.now;
        let failed: Vec<_> = side.model.hidden().take(MAX_FAILED).collect();
        let record_at = |id: u64| {
            let ((item, _), is_acked) = topic.message(id)?;
            let state = match failed.iter().find(|(tag, ..)| *tag == id) {
                Some((.., due_us)) => {
                    StoredState::Failed(Some(1.0 - share_passed(due_us.saturating_sub(delay_us), *due_us, now)))
                }
                None if is_acked => StoredState::Done,
                None => StoredState::Waiting,
            };
            Some((Job::from(item), state))
        };
        let mut shapes = strip.draw(sheet, row, entry, record_at);
        let is_acked = |(id, _): &(u64, Rect)| topic.message(*id).is_some_and(|(_, is_acked)| is_acked);
        let acked = strip.records().into_iter().filter(is_acked);
        shapes.extend(acked.filter_map(|(_, slot)| tick_on(slot)).flatten());
        row.layer(sheet, "ledger", shapes);
        let stored = topic.stored().end - topic.stored().start;
        let description = format!("BookKeeper keeps {}.", counted(stored, "job"));
        sheet.say(description.clone());
        sheet
            .hotspot("bookkeeper".to_owned(), self.bookkeeper, description, Click::NOTHING)
            .value = Some(stored);
    }

    /// Draws the jobs that wait in the producer, the jobs whose send has failed, and the clients' reconnect backoff.
    fn draw_producer_side(&self, sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker) {
        let Some(topic) = side.model.pulsar() else { return };
        let entry: Vec<Point> = self.inlet(row)[0].points().collect();
        let unsent = topic.unsent().map(|(item, _)| Job::from(item));
        let pile = stack::draw(sheet, row, self.unsent, unsent, RecordLook::Plain, &entry);
        let mut shapes: Vec<Shape> = pile
            .into_iter()
            .flat_map(|pile| pile_background(pile.inset(-3.0), Ink::Warn))
            .collect();
        if let Some(outage) = self.outage {
            sheet.say(format!(
                "The producer holds {} for Pulsar.",
                counted(topic.unsent().len() as u64, "job")
            ));
            if let (None, Some(since_us)) = (outage.takeover_us, side.history.taken_over_us) {
                let broker = self.brokers[self.active];
                let left = 1.0 - share_passed(since_us, outage.reconnect_us, sheet.now);
                let radius = (0.3 * broker.h).min(0.36 * (self.brokers[1].x - self.brokers[0].right()));
                let centre = Point::new(broker.x - 1.4 * radius, broker.centre().y);
                shapes.push(Ink::Paper.fill().circle(centre, radius));
                shapes.extend(ring(centre, radius, left, Ink::Warn));
                sheet.say(format!(
                    "The clients try again in {}.",
                    seconds_down(outage.reconnect_us.saturating_sub(sheet.now))
                ));
            }
        }
        row.layer(sheet, "unsent", shapes);
        let below = Rect {
            y: self.bookkeeper.y,
            h: self.bookkeeper.h,
            ..self.unsent
        };
        stack::draw_dropped(sheet, row, side, below);
    }
}

/// The tick of an acknowledged job, if its tile is wide enough.
fn tick_on(slot: Rect) -> Option<[Shape; 2]> {
    (slot.w >= 6.0).then(|| tick_symbol(slot.centre(), (0.46 * slot.w + 0.8).min(0.3 * slot.h)))
}

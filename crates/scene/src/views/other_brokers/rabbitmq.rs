//! RabbitMQ's row: the exchange, the queue with its shortcut for priority jobs, the dead letters, and the consumers.

use super::bin::Bin;
use super::consumers::{ComparedBroker, Deliveries, narrowed};
use super::row::{Job, MIN_PILE, ProductRow, TileRole, TileRoute, pile_background};
use super::worker::Worker;
use super::{icons, producer, stack};
use crate::drawing::{Click, Sheet};
use partitura_draw::{Course, Ink, PathData, Point, Rect, Shape, around, text_at};
use partitura_engine::apps::systems::{OtherConsumer, RabbitMqQueueType};
use partitura_engine::base::KeyId;
use partitura_format::counted;

/// The maximum number of jobs drawn in the queue.
const MAX_QUEUED: usize = 48;

/// The layout of RabbitMQ's exchange and queue.
struct Broker {
    exchange: Rect,
    queue: Rect,
    /// The route from the producer to the exchange.
    inlet: Course,
    /// The route of priority jobs: from the exchange over the queue to its head.
    shortcut: Course,
    /// The key whose jobs have priority and take the shortcut.
    urgent: Option<KeyId>,
}

pub(super) fn draw(sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker) {
    side.draw_panel(sheet, row, "deletes each job");
    let bin = Bin::new(row);
    let workers = side.workers(sheet, row, bin.workers_right(row));
    let doors = bin.workers_right(row) - Worker::width(row);
    // The tray of prefetched jobs grows at the expense of the queue.
    let longest = (0..workers.len())
        .map(|index| side.prefetched(index))
        .max()
        .unwrap_or(0);
    let wanted = longest.div_ceil(3).max(1) as f64 * 3.0 * row.pitch() + 0.4 * row.unit;
    let tray_width = wanted.min(0.45 * (doors - row.body.x));
    let broker = Broker::new(
        sheet,
        row,
        doors - tray_width - if sheet.is_narrow() { 0.7 } else { 1.2 } * row.unit,
    );
    broker.draw(sheet, row, side);

    let config = &sheet.run.world().setup().systems.others;
    let limit = config
        .delivery_limit
        .0
        .filter(|_| config.queue_type == RabbitMqQueueType::Quorum);
    let deliveries = Deliveries {
        workers: &workers,
        tray_width,
        role: TileRole::Original,
        entry: &|job| broker.entry(job),
        exit: &|_| broker.head(),
        limit: limit.map(|returns| returns + 1),
    };
    deliveries.draw(sheet, row, side);
    bin.draw(sheet, row, side, &deliveries);
    broker.draw_queued(sheet, row, side);
    broker.draw_dead_letters(sheet, row, side, limit.is_some());
    let top = broker.exchange.bottom() + 1.4 * sheet.font;
    let below = Rect::new(
        row.body.x,
        top,
        0.4 * (broker.queue.right() - row.body.x),
        row.body.bottom() - top,
    );
    stack::draw_dropped(sheet, row, side, below);
}

impl Broker {
    fn new(sheet: &Sheet, row: &ProductRow, right: f64) -> Self {
        let unit = row.unit;
        let y = row.body.centre().y;
        let world = sheet.run.world();
        let exchange = around(Point::new(row.body.x + 1.15 * unit, y), 1.9 * unit, 1.9 * unit);
        let left = exchange.right() + 0.3 * unit;
        let queue = Rect::new(left, y - 0.7 * unit, (right - left).max(unit), 1.4 * unit);
        let from = Point::new(exchange.centre().x, exchange.y);
        let to = Point::new(queue.right() - 0.5 * unit, queue.y - 3.0);
        let config = &world.setup().systems.others;
        Self {
            exchange,
            queue,
            inlet: Course::Horizontal(row.source, Point::new(exchange.x, y)),
            shortcut: Course::Arc(from, to, (exchange.y - row.body.y).min(1.6 * unit)),
            urgent: world
                .dictionary()
                .find_key(&config.priority_key)
                .filter(|_| config.has_priorities()),
        }
    }

    fn head(&self) -> Point {
        Point::new(self.queue.right(), self.queue.centre().y)
    }

    fn entry(&self, job: Job) -> Vec<Point> {
        let shortcut = self.shortcut.points().filter(|_| Some(job.id.0) == self.urgent);
        self.inlet
            .points()
            .chain([self.exchange.centre()])
            .chain(shortcut)
            .collect()
    }

    fn draw(&self, sheet: &mut Sheet, row: &ProductRow, side: &ComparedBroker) {
        let mut shapes = producer::edge(sheet, &[self.inlet], true, None);
        shapes.extend(icons::pipe(self.queue, true));
        shapes.extend(icons::exchange(self.exchange));
        if !sheet.is_narrow() {
            let x = self.exchange.centre().x;
            let y = self.exchange.bottom() + 0.7 * sheet.font;
            let name = text_at(x, y, sheet.font, "exchange").middle();
            shapes.push(Ink::Soft.text(name.at(x.max(row.panel.x + 2.6 * sheet.font), y + 0.36 * sheet.font)));
        }
        shapes.extend(self.shortcut_shapes(sheet, row, side).into_iter().flatten());
        row.layer(sheet, "broker", shapes);
        let about = "An exchange of RabbitMQ puts each job into a queue, which gives it to a free consumer.";
        side.add_part(sheet, self.exchange.union(&self.queue), about);
    }

    /// Draws the shortcut of priority jobs. Returns `None` unless such a job is highlighted, about to be processed, or
    /// just processed.
    fn shortcut_shapes(&self, sheet: &Sheet, row: &ProductRow, side: &ComparedBroker) -> Option<[Shape; 2]> {
        let key = self.urgent.filter(|_| !sheet.style.hides_results)?;
        let is_followed = sheet.named.iter().any(|(id, _)| id.0 == key);
        let is_recent = side.history.processed.iter().take(8).any(|message| message.id.0 == key);
        let is_held = |index| side.model.prefetched(index).take(8).any(|item| item.subject == key);
        let is_near = side.model.queued().take(8).any(|item| item.subject == key)
            || (0..side.model.consumers().len()).any(is_held);
        (is_followed || is_recent || is_near).then(|| {
            let ink = Ink::without_letters(sheet.shown.palette.colour(key));
            let mut tip = PathData::default();
            tip.add_arrow(self.shortcut.at(0.95), self.shortcut.at(1.0), 0.28 * row.unit);
            let pen = ink.stroke((0.09 * row.unit).max(2.0));
            [pen.path(self.shortcut.path()), pen.path(tip)]
        })
    }

    fn draw_queued(&self, sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker) {
        let jobs: Vec<Job> = side.model.queued().take(MAX_QUEUED).map(Job::from).collect();
        let head = self.head();
        let count = side.model.waiting() - side.model.in_flight();
        let pitch = row.pitch().min((self.queue.w - 6.0) / jobs.len().max(1) as f64);
        if count >= MIN_PILE {
            let width = pitch * jobs.len() as f64 + 6.0;
            let pile = Rect::new(head.x - width, self.queue.y, width, self.queue.h);
            row.layer(sheet, "pile", pile_background(pile, Ink::Warn).to_vec());
        }
        for (ahead, job) in jobs.into_iter().enumerate() {
            let slot = row.slot(Point::new(head.x - 3.0 - (ahead as f64 + 0.5) * pitch, head.y));
            let rect = if sheet.is_named(job.id) {
                slot
            } else {
                narrowed(slot, pitch)
            };
            let tile = row.tile(
                sheet,
                job,
                TileRole::Original,
                rect,
                TileRoute {
                    entry: &self.entry(job),
                    onward: &[],
                },
            );
            row.put(sheet, tile);
        }
        let description = format!("The queue has {} that no consumer has.", counted(count, "job"));
        sheet
            .hotspot("rabbitmq-queue".to_owned(), self.queue, description, Click::NOTHING)
            .value = Some(count);
    }

    /// Draws the dead-letter queue below the head of the main queue. It appears once it has a job, or once a job fails
    /// under a delivery limit.
    fn draw_dead_letters(&self, sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker, has_limit: bool) {
        let mut tasks = side.model.consumers().iter().filter_map(OtherConsumer::work);
        let is_near =
            tasks.any(|work| work.delivery.count > 0) || side.model.consumers().iter().any(OtherConsumer::has_failed);
        if side.history.dead.is_empty() && !(has_limit && is_near) {
            return;
        }
        let height = (1.5 * row.unit).min(row.body.bottom() - self.queue.bottom() - 0.3 * row.unit);
        let top = (self.queue.bottom() + 0.9 * row.unit).min(row.body.bottom() - height);
        let width = (2.4 * row.unit).min(self.queue.w);
        let rect = Rect::new(self.queue.right() - width, top, width, height);
        stack::draw_dead_letters(sheet, row, side, rect, self.queue.bottom());
    }
}

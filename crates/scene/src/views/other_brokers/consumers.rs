//! The drawing that RabbitMQ, SQS and Pulsar have in common: their consumers, each with its prefetched jobs.

use super::MAX_LANES;
use super::row::{Job, MIN_PILE, ProductRow, TileRole, TileRoute, pile_background};
use super::worker::{Worker, WorkerState, share_passed};
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::{Course, Ink, PathData, Point, RecordLook, Rect, Shape};
use partitura_engine::apps::systems::{MessageInWork, OtherBroker, OtherConsumer};
use partitura_engine::base::System;
use partitura_format::{counted, grouped};
use partitura_run::Run;
use partitura_run::projections::other_brokers::OtherBrokerHistory;
use tiny_sort::stable::sort_by_key;

/// The maximum number of prefetched jobs drawn in front of a consumer.
const MAX_PREFETCHED: usize = 24;

/// A broker other than Kafka (RabbitMQ, SQS or Pulsar), with its model and its history.
pub(super) struct ComparedBroker<'r> {
    pub(super) product: System,
    pub(super) model: &'r OtherBroker,
    pub(super) history: &'r OtherBrokerHistory,
}

impl<'r> ComparedBroker<'r> {
    /// Returns the broker `product` of a run, or `None` if the run does not have it.
    pub(super) fn from_run(run: &'r Run, product: System) -> Option<Self> {
        let model = run.world().other_broker(product)?;
        let history = run.projections().other_brokers.of(product)?;
        Some(Self {
            product,
            model,
            history,
        })
    }

    /// Draws the panel of the broker's row. `verb` says what the broker does with a finished job.
    pub(super) fn draw_panel(&self, sheet: &mut Sheet, row: &ProductRow, verb: &str) {
        let note = format!("{verb} · {} to do", grouped(self.model.waiting()));
        row.draw_panel(sheet, self.product.title(), &note);
    }

    /// Registers `rect` as the broker, so that a step can highlight it. `about` is the first sentence of its
    /// description.
    pub(super) fn add_part(&self, sheet: &mut Sheet, rect: Rect, about: &str) {
        let description = format!("{about} It has {} to do.", counted(self.model.waiting(), "job"));
        let click = match self.product {
            System::Pulsar => Click::on(Target::System(SystemPart::System(self.product), None)),
            _ => Click::NOTHING,
        };
        sheet.part(self.product.name(), rect, description, click);
    }

    /// Returns the number of jobs that the consumer at `index` has received but not begun.
    pub(super) fn prefetched(&self, index: usize) -> u64 {
        let work = self.model.consumers().get(index).and_then(OtherConsumer::work);
        self.model.held_by(index) - u64::from(work.is_some())
    }

    /// The broker's first consumers, in a column that ends at `right`.
    pub(super) fn workers(&self, sheet: &Sheet, row: &ProductRow, right: f64) -> Vec<Worker> {
        let beside = sheet.run.world().beside_other_brokers();
        let consumers = self.model.consumers();
        let usual_us = beside.group().application.processing_us;
        let count = consumers.len().min(MAX_LANES);
        let worker = |(index, consumer): (usize, &OtherConsumer)| Worker {
            rect: Worker::card(row, index, count, right),
            state: match consumer.is_up() {
                false if was_closed(sheet, index) => WorkerState::Closed,
                false => WorkerState::Down,
                true if consumer.is_stuck() => WorkerState::Stuck,
                true if consumer.processing_us() > usual_us => WorkerState::Slow,
                true => WorkerState::Usual,
            },
            progress: consumer
                .work()
                .map(|work| share_passed(work.since_us, work.until_us, sheet.now)),
        };
        consumers.iter().take(count).enumerate().map(worker).collect()
    }
}

/// Whether the consumer at `index` was closed cleanly. The models of other brokers cannot tell that from a crash, so
/// this checks the Kafka consumer with the same index.
fn was_closed(sheet: &Sheet, index: usize) -> bool {
    let view = sheet.run.world().beside_other_brokers().view();
    let twin = (view.consumers.iter())
        .filter(|one| *one.group == *view.group.id)
        .nth(index);
    twin.is_none_or(|twin| super::kafka::state_of(sheet, twin) != WorkerState::Down)
}

/// How the jobs of a broker reach its consumers.
pub(super) struct Deliveries<'d> {
    pub(super) workers: &'d [Worker],
    /// The width of the tray for prefetched jobs.
    pub(super) tray_width: f64,
    pub(super) role: TileRole,
    /// Returns the route of a job from the producer into the broker.
    pub(super) entry: &'d dyn Fn(Job) -> Vec<Point>,
    /// Returns the point at which jobs leave the broker for the consumer with the given index.
    pub(super) exit: &'d dyn Fn(usize) -> Point,
    /// The maximum number of deliveries of a job, if there is a limit.
    pub(super) limit: Option<u32>,
}

impl Deliveries<'_> {
    fn link(&self, index: usize) -> [Course; 2] {
        let door = self.workers[index].inlet();
        let tray = Point::new(door.x - self.tray_width, door.y);
        [
            Course::Horizontal((self.exit)(index), tray),
            Course::Arc(tray, door, 0.0),
        ]
    }

    /// Returns the route of a job from the broker to the consumer at `index`.
    pub(super) fn onward(&self, index: usize) -> Vec<Point> {
        self.link(index)[0].points().collect()
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker) {
        let consumers = side.model.consumers().iter().take(self.workers.len());
        let mut tasks: Vec<(usize, MessageInWork)> = consumers
            .enumerate()
            .filter_map(|(index, one)| Some((index, one.work()?)))
            .collect();
        // If two consumers have the same job, the first one keeps its tile.
        sort_by_key(&mut tasks, |(_, work)| work.since_us);
        for (index, work) in tasks {
            self.draw_task(sheet, row, index, &work);
        }
        for (index, worker) in self.workers.iter().enumerate() {
            let is_live = worker.progress.is_some() && worker.state != WorkerState::Stuck;
            let mut shapes = sheet.edge(&self.link(index), if is_live { 4.0 } else { 0.0 });
            shapes.extend(self.draw_tray(sheet, row, side, index));
            shapes.extend(worker.shapes(row));
            row.layer(sheet, &format!("consumer-{index}"), shapes);
            describe(sheet, side, index, worker);
        }
    }

    fn draw_task(&self, sheet: &mut Sheet, row: &mut ProductRow, index: usize, work: &MessageInWork) {
        let job = Job::from(&work.delivery.body);
        let delivery = work.delivery;
        let mut onward = self.onward(index);
        if self.limit.is_some() && delivery.count > 0 {
            // Each delivery makes the route longer, so the job goes back to the queue and comes again.
            let door = self.workers[index].inlet();
            onward.extend(std::iter::repeat_n(door, 2 * delivery.count.min(64) as usize));
            onward.extend([(self.exit)(index), door]);
        }
        let way = TileRoute {
            entry: &(self.entry)(job),
            onward: &onward,
        };
        let tile = row.tile(sheet, job, self.role, self.workers[index].job_slot(row), way);
        let tile = match self.limit.filter(|_| delivery.count > 0) {
            Some(limit) => tile.timed(1.0 - f64::from(delivery.count) / f64::from(limit)),
            None => tile,
        };
        row.put(
            sheet,
            if delivery.is_redelivered {
                tile.with_look(RecordLook::Again)
            } else {
                tile
            },
        );
    }

    /// Adds the tiles of the prefetched jobs, and returns the tray that they stand in.
    fn draw_tray(&self, sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker, index: usize) -> Vec<Shape> {
        let count = side.prefetched(index);
        let door = self.workers[index].inlet();
        let unit = row.unit;
        if count == 0 {
            return Vec::new();
        }
        let jobs: Vec<Job> = side
            .model
            .prefetched(index)
            .take(MAX_PREFETCHED)
            .map(Job::from)
            .collect();
        let pitch = row.pitch().min((self.tray_width - 0.4 * unit) / jobs.len() as f64);
        let right = door.x - 0.25 * unit;
        let onward = self.onward(index);
        for (ahead, job) in jobs.iter().enumerate() {
            let slot = row.slot(Point::new(right - (ahead as f64 + 0.5) * pitch, door.y));
            let rect = if sheet.is_named(job.id) {
                slot
            } else {
                narrowed(slot, pitch)
            };
            let tile = row.tile(
                sheet,
                *job,
                self.role,
                rect,
                TileRoute {
                    entry: &(self.entry)(*job),
                    onward: &onward,
                },
            );
            row.put(sheet, tile);
        }
        let width = pitch * jobs.len() as f64 + 0.2 * unit;
        let tray = Rect::new(right + 0.1 * unit - width, door.y - 0.64 * unit, width, 1.28 * unit);
        let rim = [
            (tray.x, door.y),
            (tray.x, tray.bottom()),
            (tray.right(), tray.bottom()),
            (tray.right(), door.y),
        ];
        match count >= MIN_PILE {
            true => pile_background(tray, Ink::Warn).to_vec(),
            false => vec![Ink::Soft.stroke(1.5).path(PathData::lines(&rim))],
        }
    }
}

/// Returns `slot`, narrowed to fit into a line of tiles that are `pitch` apart.
pub(super) fn narrowed(slot: Rect, pitch: f64) -> Rect {
    let width = slot.w.min(0.86 * pitch);
    Rect {
        x: slot.centre().x - width / 2.0,
        w: width,
        ..slot
    }
}

fn describe(sheet: &mut Sheet, side: &ComparedBroker, index: usize, worker: &Worker) {
    let name = side.product.name();
    let prefetched = side.prefetched(index);
    let mut description = format!(
        "Consumer {} of {} {}.",
        index + 1,
        side.product.title(),
        worker.state_phrase()
    );
    if prefetched > 0 {
        description += &format!(" It has got {} in advance.", counted(prefetched, "job"));
    }
    if worker.state != WorkerState::Usual {
        sheet.say(description.clone());
    }
    sheet.part_bounds(&format!("consumers of {name}"), worker.rect);
    let id = format!("{name}-consumer-{}", index + 1);
    sheet.hotspot(id, worker.rect, description, Click::NOTHING).value = Some(prefetched);
}

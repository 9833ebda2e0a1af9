//! The consumers of RabbitMQ, SQS and Pulsar, each with the jobs that it holds.

use super::broker::ComparedBroker;
use super::jobs::{Job, TileRole, TileRoute};
use super::row::ProductRow;
use super::{MAX_LANES, kafka};
use crate::drawing::{Click, ConsumerLook, ReaderLine, RowBounds, Sheet};
use crate::process::ProcessStatus;
use partitura_draw::{Ink, Point, RecordLook, Rect};
use partitura_engine::apps::systems::OtherConsumer;
use partitura_engine::base::NodeId;
use partitura_format::{capitalised, counted};
use partitura_run::derived::projections::other_brokers::ProcessedMessage;
use partitura_run::derived::symptom::Severity;
use tiny_sort::stable::sort_by_key;

/// The maximum number of prefetched jobs drawn in front of a consumer.
const MAX_PREFETCHED: usize = 24;

/// Returns the card of the consumer `number` of any broker.
pub(super) fn card_look(sheet: &Sheet, number: u8, status: ProcessStatus, is_blocked: bool) -> ConsumerLook {
    let usual_us = sheet.focus.group().application.processing_us;
    let (status, note) = match status {
        _ if is_blocked => (ProcessStatus::Running, Some(("fails", Severity::Fault))),
        ProcessStatus::Slow(us) if us > usual_us => (status, Some(("slow", Severity::Warning))),
        ProcessStatus::Slow(_) => (ProcessStatus::Running, None),
        _ => (status, None),
    };
    ConsumerLook {
        notes: Vec::from_iter(note.map(|(text, _)| text.to_owned())),
        severity: note.map(|(_, severity)| severity),
        ..ConsumerLook::new(Some(NodeId::Consumer(number)), status, true)
    }
}

/// Describes a consumer of `broker`. A state other than the usual one also goes into the picture's description.
pub(super) fn describe(sheet: &mut Sheet, look: &ConsumerLook, broker: &str) -> String {
    let card = look.card(sheet.font);
    let name = format!("{} of {broker}", capitalised(&card.name));
    let Some(note) = card.notes.first() else {
        return format!("{name}.");
    };
    let description = format!("{name}: {note}.");
    sheet.say(description.clone());
    description
}

/// Returns the process status of the consumer at `index` of RabbitMQ, SQS or Pulsar.
fn status_of(sheet: &Sheet, index: usize, consumer: &OtherConsumer) -> ProcessStatus {
    if consumer.is_stuck() {
        return ProcessStatus::Paused;
    }
    if consumer.is_up() {
        // `card_look` shows this as running, unless the time is longer than usual.
        return ProcessStatus::Slow(consumer.processing_us());
    }
    // The model cannot tell a crash from a clean stop. Kafka's consumer with the same index gets the same faults, so
    // its status tells.
    let view = sheet.run.world().beside_other_brokers().view();
    let twin = kafka::members(&view).nth(index).map(ProcessStatus::from_consumer);
    match twin {
        Some(ProcessStatus::Crashed) => ProcessStatus::Crashed,
        _ => ProcessStatus::Closed,
    }
}

/// How the jobs of a broker reach its consumers.
pub(super) struct Deliveries<'d> {
    pub(super) broker: &'d ComparedBroker<'d>,
    /// The lane of the queue or log, and the x of its cursor.
    pub(super) lane: RowBounds,
    pub(super) cursor: f64,
    /// The width of the space in front of a consumer, for the jobs that it holds.
    pub(super) held_width: f64,
    pub(super) role: TileRole,
    /// The route of a job from the producer into the broker.
    pub(super) entry: &'d [Point],
    /// The maximum number of deliveries of a job, if there is a limit.
    pub(super) limit: Option<u32>,
}

impl Deliveries<'_> {
    /// Draws the broker's consumers: the lines to them, the jobs that they hold, and their cards.
    pub(super) fn draw(&self, sheet: &mut Sheet, row: &mut ProductRow) {
        let mut consumers = Vec::from_iter(self.broker.model.consumers().iter().take(MAX_LANES).enumerate());
        let count = consumers.len();
        // All consumers share one cursor, from which a line leads to each card.
        let mut lines = vec![self.line(None).cursor(Ink::Text)];
        for (index, consumer) in &consumers {
            let card = row.card(*index, count);
            lines.push(self.line(Some(card)).thin(consumer.is_up() && !consumer.is_stuck()));
        }
        sheet.layer(row.id("readers"), lines);

        // A job's tiles get their ids in the order of drawing. If two consumers have the same job, the one that got it
        // first must keep its tile.
        sort_by_key(&mut consumers, |(_, consumer)| {
            consumer.work().map(|work| work.since_us)
        });
        for (index, consumer) in consumers {
            self.draw_held(sheet, row, index, consumer, row.card(index, count));
        }
        // One job that is followed or was done twice is shown beside each consumer that has finished it.
        let done = self.done_jobs(sheet);
        for (index, consumer) in self.broker.model.consumers().iter().take(count).enumerate() {
            let own = done.iter().find(|(message, _)| message.consumer_index == index);
            self.draw_card(sheet, row, index, consumer, own);
        }
    }

    /// Returns the line to the consumer with `card`. It passes behind the jobs that the consumer holds.
    fn line(&self, card: Option<Rect>) -> ReaderLine {
        let tail = card.map(|card| Point::new(card.x - self.held_width, card.centre().y));
        let line = ReaderLine::new(self.lane.strip, self.cursor, self.lane.line_y(0, 1), tail);
        line.extended_by(self.held_width)
    }

    /// Returns the route of a job from the queue or log to the jobs that the consumer with `card` holds.
    fn onward(&self, card: Rect) -> Vec<Point> {
        let line = self.line(Some(card));
        line.points()
            .filter(|point| point.x <= card.x - self.held_width)
            .collect()
    }

    /// Draws the job that a consumer processes next to its card, and those that it has prefetched behind that.
    fn draw_held(&self, sheet: &mut Sheet, row: &mut ProductRow, index: usize, consumer: &OtherConsumer, card: Rect) {
        let delivery = consumer.work().map(|work| work.delivery);
        let prefetched = self.broker.model.prefetched(index).take(MAX_PREFETCHED);
        let jobs = Vec::from_iter(delivery.iter().map(|one| &one.body).chain(prefetched).map(Job::from));
        let pitch = row.cell().min(self.held_width / jobs.len() as f64);
        let onward = self.onward(card);
        for (jobs_ahead, job) in (0..).zip(jobs) {
            let centre = Point::new(card.x - 4.0 - (f64::from(jobs_ahead) + 0.5) * pitch, card.centre().y);
            // A highlighted or followed job keeps its full size, even if the others are squeezed.
            let slot = row.slot(centre, if sheet.is_named(job.id) { row.cell() } else { pitch });
            let route = TileRoute {
                entry: self.entry,
                onward: &onward,
            };
            let mut tile = row.jobs.tile(sheet, job, self.role, slot, route);
            if jobs_ahead == 0
                && let Some(delivery) = delivery
                && delivery.is_redelivered
            {
                tile.look = RecordLook::Again;
                // The ring shows how much of the delivery limit is left.
                tile.timer = self
                    .limit
                    .map(|limit| 1.0 - f64::from(delivery.count) / f64::from(limit));
            }
            row.jobs.put(sheet, tile);
        }
    }

    /// Returns the last processings of the job that a step follows, or outside a lesson of the last job that was done
    /// twice. Each comes with whether it is a duplicate.
    fn done_jobs(&self, sheet: &Sheet) -> Vec<(ProcessedMessage, bool)> {
        let processed = &self.broker.history.processed;
        // The newest processing comes first, so an index is an age.
        let is_repeated = |age: usize| processed.iter().skip(age + 1).any(|one| one.id == processed[age].id);
        let mut shown = processed.iter().position(|message| sheet.is_named(message.id));
        if shown.is_none() && !sheet.style.is_simplified {
            shown = (0..processed.len()).find(|age| is_repeated(*age));
        }
        let Some(age) = shown else { return Vec::new() };
        let same = (age..processed.len()).filter(|other| processed[*other].id == processed[age].id);
        same.map(|age| (processed[age], is_repeated(age))).collect()
    }

    /// Draws the card of the consumer at `index`. `done` is a job that it has finished, with whether that was a
    /// duplicate. The card makes space for that job's tile on its right.
    fn draw_card(
        &self,
        sheet: &mut Sheet,
        row: &mut ProductRow,
        index: usize,
        consumer: &OtherConsumer,
        done: Option<&(ProcessedMessage, bool)>,
    ) {
        let product = self.broker.product;
        let mut rect = row.card(index, self.broker.model.consumers().len().min(MAX_LANES));
        if let Some(&(message, is_duplicate)) = done {
            let centre = Point::new(rect.right() - 0.5 * row.cell() - 2.0, rect.centre().y);
            rect.w -= row.cell() + 7.0;
            let route = TileRoute {
                entry: self.entry,
                onward: &[self.onward(rect), vec![Point::new(rect.x, centre.y)]].concat(),
            };
            let mut tile = row
                .jobs
                .tile(sheet, message.id.into(), self.role, row.slot(centre, row.cell()), route);
            if is_duplicate {
                let count = self.broker.model.metrics().repeated();
                let description = format!("{} has delivered {} again.", product.title(), counted(count, "job"));
                sheet.say(description.clone());
                let id = format!("twice-{}-{}", product.name(), index + 1);
                sheet.hotspot(id, tile.rect, description, Click::NOTHING).value = Some(count);
                tile.look = RecordLook::Again;
            }
            if tile.is_named() {
                tile.title = Some(if is_duplicate { "done again" } else { "done" }.to_owned());
            }
            row.jobs.put(sheet, tile);
        }

        let id = format!("{}-consumer-{}", product.name(), index + 1);
        let number = index as u8 + 1;
        let is_blocked = false;
        let look = card_look(sheet, number, status_of(sheet, index, consumer), is_blocked);
        sheet.consumer(&id, &look, rect);
        sheet.part_bounds(&format!("consumers of {}", product.name()), rect);
        // The job that it processes is held, but not prefetched.
        let prefetched = self.broker.model.held_by(index) - u64::from(consumer.work().is_some());
        let mut description = describe(sheet, &look, product.title());
        if prefetched > 0 {
            description += &format!(" It has prefetched {}.", counted(prefetched, "job"));
        }
        sheet.hotspot(id, rect, description, Click::NOTHING).value = Some(prefetched);
    }
}

//! The row of RabbitMQ or SQS: a queue, from which each job moves on to a consumer.

use super::broker::{ComparedBroker, share_left};
use super::consumers::Deliveries;
use super::jobs::{Job, TileRole, TileRoute};
use super::row::{ProductRow, SideJobs, station, trunk};
use crate::drawing::{Click, Sheet, StripContent, ribbon_from};
use partitura_draw::symbols::open_lane;
use partitura_draw::{Ink, Point, RecordLook, Strip};
use partitura_engine::apps::systems::RabbitMqQueueType;
use partitura_engine::base::{Offset, System};
use partitura_format::{counted, grouped};

/// The number of jobs for which there is space in front of a consumer of RabbitMQ. One of SQS holds a single job.
const HELD_CELLS: f64 = 3.6;
/// The maximum number of hidden jobs drawn, and of queued jobs that are searched for a named one.
const MAX_HIDDEN: usize = 12;
const SEARCHED: usize = 200;

/// Draws the row of RabbitMQ or SQS: the way from the producers, the queue, the deliveries to the consumers, and below
/// the queue the jobs that are hidden or lost.
pub(super) fn draw(sheet: &mut Sheet, row: &mut ProductRow, broker: &ComparedBroker) {
    let is_sqs = broker.product == System::Sqs;
    // The space in front of a consumer for the jobs that it holds. A consumer of SQS holds only one.
    let held_width = row.cell() * if is_sqs { 1.0 } else { HELD_CELLS };
    row.reserve(held_width);
    let lane = row.lane(broker.main_lane());
    // `waiting` includes the jobs that consumers have received and not acknowledged.
    let queued = broker.model.waiting() - broker.model.in_flight();
    let content = StripContent {
        offsets: Offset::ZERO..Offset(queued),
        cursor: Some(Offset::ZERO),
        per_s: 0.0,
    };
    // The queue is drawn like a log whose reader is at offset 0. `pitch` is the distance between two jobs.
    let pitch = sheet.zoom(row.id("queue"), row.cells(), &[content], None);
    let strip = Strip::new(lane.strip, pitch, 0..queued);
    let slot = strip.slot(strip.end());

    let mut shapes = open_lane(strip.rect, slot, None);
    let mut courses = Vec::new();
    let mut ribbon_start = row.source;
    let mut bounds = strip.rect;
    // In RabbitMQ, jobs pass through an exchange on their way to the queue.
    if !is_sqs {
        let exchange = row.station(sheet, 0);
        courses = row.line_to(exchange);
        shapes.push(trunk(&courses));
        shapes.extend(station(sheet, exchange, "exchange", Some(Ink::Text)));
        ribbon_start = Point::new(exchange.x + 6.0, exchange.bottom());
        bounds = bounds.union(&exchange);
    }
    let ribbon = ribbon_from(ribbon_start, lane.ribbon_y(0.0), slot);
    shapes.extend(sheet.thin_ribbon(&ribbon, slot, sheet.focus.rate() > 0));
    sheet.layer(row.id("queue"), shapes);
    // The route along which a job travels from the producers into the queue.
    let entry = Vec::from_iter(courses.iter().chain(&ribbon).flat_map(|course| course.points()));

    let about = if is_sqs {
        "SQS hides a job while a consumer has it, until its visibility timeout is over."
    } else {
        "An exchange of RabbitMQ puts each job into a queue, which gives it to a free consumer."
    };
    let deleted = broker.model.metrics().processed();
    broker.introduce(sheet, row, &format!("{} deleted", grouped(deleted)), bounds, about);
    sheet.say(format!("It has deleted {}.", counted(deleted, "job")));
    let id = format!("{}-queue", broker.product.name());
    let description = format!("The queue has {} that no consumer has.", counted(queued, "job"));
    sheet.hotspot(id, strip.rect, description, Click::NOTHING).value = Some(queued);

    let config = &sheet.run.world().setup().systems.others;
    let has_limit = !is_sqs && config.queue_type == RabbitMqQueueType::Quorum;
    let deliveries = Deliveries {
        broker,
        lane,
        cursor: strip.rect.x,
        held_width,
        role: TileRole::Original,
        entry: &entry,
        // A quorum queue's delivery limit counts the returns to the queue, which are one fewer than the deliveries.
        limit: if has_limit {
            config.delivery_limit.0.map(|returns| returns + 1)
        } else {
            None
        },
    };
    deliveries.draw(sheet, row);
    draw_queued(sheet, row, broker, &strip, &entry);

    let mut aside = Vec::new();
    if is_sqs {
        aside.push(hidden_jobs(sheet, broker));
    }
    aside.extend(broker.losses(sheet.now));
    row.draw_aside(sheet, broker.main_lane() + 1, aside);
}

/// Draws the jobs in the queue. A long queue shows a sample of them.
fn draw_queued(sheet: &mut Sheet, row: &mut ProductRow, broker: &ComparedBroker, strip: &Strip, entry: &[Point]) {
    // The strip yields a cell only for the sampled places, in ascending order.
    let mut cells = strip.visible_records().peekable();
    for (place, job) in (0..).zip(broker.model.queued().map(Job::from)) {
        let cell = cells.next_if(|(offset, _)| *offset == place).map(|(_, rect)| rect);
        // A highlighted or followed job is drawn even if it is not in the sample. Only the first jobs are checked.
        let is_named = place < SEARCHED as u64 && sheet.is_named(job.id);
        let cell = if is_named { Some(strip.cell(place)) } else { cell };
        if let Some(rect) = cell {
            let tile = row
                .jobs
                .tile(sheet, job, TileRole::Original, rect, TileRoute { entry, onward: &[] });
            row.jobs.put(sheet, tile);
        }
    }
    sheet.keep_clear(strip.between(strip.left(), strip.end()));
}

/// Returns the jobs that SQS hides, each with what is left of its visibility timeout.
fn hidden_jobs(sheet: &Sheet, broker: &ComparedBroker) -> SideJobs {
    let timeout_us = sheet.run.world().setup().systems.others.visibility_timeout_us;
    let timed = |(_, item, until_us)| (Job::from(item), Some(share_left(until_us, timeout_us, sheet.now)));
    let count = broker.model.in_flight();
    SideJobs {
        id: "sqs-hidden".to_owned(),
        label: "hidden".to_owned(),
        ink: Ink::Soft,
        look: RecordLook::Uncommitted,
        jobs: broker.model.hidden().take(MAX_HIDDEN).map(timed).collect(),
        count,
        description: format!("SQS hides {}.", counted(count, "job")),
    }
}

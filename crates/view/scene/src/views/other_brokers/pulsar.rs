//! Pulsar's row: two brokers without data, and below them the log in BookKeeper.

use super::broker::{ComparedBroker, share_left};
use super::consumers::Deliveries;
use super::jobs::{Job, TileRole};
use super::row::{ProductRow, SideJobs, station, trunk};
use crate::drawing::{Click, Sheet, StripContent, band, ribbon_from};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::{more_records, open_lane};
use partitura_draw::{Ink, Placement, Point, RecordLook, Rect, Shape, Strip};
use partitura_engine::base::{Micros, Offset};
use partitura_format::{counted, grouped, seconds_down};

/// How long a broker that has died stays red.
const DOWN_SHOWN_US: Micros = 60_000_000;
/// The number of jobs for which there is space in front of a consumer.
const HELD_CELLS: f64 = 1.5;
/// The maximum number of failed jobs that get a ring, and of the producer's buffered jobs that are drawn.
const MAX_JOBS: usize = 32;

/// Draws Pulsar's row: the log, the two brokers, the deliveries to the consumers, and the jobs that are buffered or
/// lost.
pub(super) fn draw(sheet: &mut Sheet, row: &mut ProductRow, broker: &ComparedBroker) {
    let Some(topic) = broker.model.pulsar() else { return };
    // Keep space at the right end for the jobs that the consumers hold.
    let held_width = HELD_CELLS * row.cell();
    row.reserve(held_width);
    let lane = row.lane(broker.main_lane());
    let content = StripContent {
        offsets: Offset(topic.stored().start)..Offset(topic.stored().end),
        cursor: Some(Offset(topic.first_unacked())),
        per_s: sheet.focus.rate().into(),
    };
    let forecast = None;
    let pitch = sheet.zoom("pulsar", row.cells(), &[content], forecast);
    let strip = Strip::new(lane.strip, pitch, topic.stored());
    let slot = strip.slot(strip.end());

    // The two brokers take turns at owning the topic. Jobs go from the producer through the owner to the free slot.
    let owner = broker.history.takeovers as usize % 2;
    // A station is the box of a broker above the log.
    let card = row.station(sheet, owner);
    let inlet = row.line_to(card);
    let ribbon = ribbon_from(Point::new(card.x + 6.0, card.bottom()), lane.ribbon_y(0.0), slot);
    let is_live = broker.model.outage().is_none() && sheet.focus.rate() > 0;
    let mut shapes = open_lane(strip.rect, slot, None);
    shapes.push(trunk(&inlet));
    shapes.extend(sheet.thin_ribbon(&ribbon, slot, is_live));
    if strip.has_more {
        shapes.push(more_records(&strip));
    }
    sheet.layer("bookkeeper", shapes);
    draw_log(sheet, row, broker, &strip);
    for index in 0..2 {
        draw_broker(sheet, row, broker, index, index == owner);
    }

    let about = "The brokers of Pulsar store nothing. BookKeeper has the jobs, and which ones are acknowledged.";
    let bounds = strip.rect.union(&row.station(sheet, 0));
    // Draws the row's title, and gives `bounds` a tooltip.
    broker.introduce(sheet, row, &note(sheet, broker), bounds, about);
    let stored = topic.stored().end - topic.stored().start;
    let description = format!("BookKeeper keeps {}.", counted(stored, "job"));
    sheet.say(description.clone());
    sheet
        .hotspot("bookkeeper".to_owned(), strip.rect, description, Click::NOTHING)
        .value = Some(stored);

    // The log keeps its jobs, so the consumers get copies, which do not come from the producer.
    let deliveries = Deliveries {
        broker,
        lane,
        cursor: strip.border(topic.first_unacked()),
        held_width,
        role: TileRole::Copy,
        entry: &[],
        limit: None,
    };
    deliveries.draw(sheet, row);

    // The jobs that the producer still buffers, and those that are lost, lie in the lane below the log.
    let count = topic.unsent().len() as u64;
    let mut aside = Vec::new();
    if count > 0 {
        aside.push(SideJobs {
            id: "buffered-pulsar".to_owned(),
            label: format!("{} buffered", grouped(count)),
            ink: Ink::Warn,
            look: RecordLook::Plain,
            jobs: Vec::from_iter(topic.unsent().take(MAX_JOBS).map(|(item, _)| (Job::from(item), None))),
            count,
            description: format!("The producer holds {} for Pulsar.", counted(count, "job")),
        });
    }
    aside.extend(broker.losses(sheet.now));
    row.draw_aside(sheet, broker.main_lane() + 1, aside);
}

/// Returns the note in the title: what the clients wait for, or else where the log is.
fn note(sheet: &Sheet, broker: &ComparedBroker) -> String {
    let left = |until_us: Micros| seconds_down(until_us.saturating_sub(sheet.now));
    match broker.model.outage() {
        None => "log in BookKeeper".to_owned(),
        Some(outage) => match outage.takeover_us {
            Some(until_us) => format!("failover in {}", left(until_us)),
            None => format!("clients retry in {}", left(outage.reconnect_us)),
        },
    }
}

/// Draws the jobs of the log, with the acknowledged ones pale. Each is acknowledged by itself, so a pale one can lie
/// behind one that waits.
fn draw_log(sheet: &mut Sheet, row: &ProductRow, broker: &ComparedBroker, strip: &Strip) {
    let Some(topic) = broker.model.pulsar() else { return };
    let delay_us = sheet.run.world().setup().systems.others.negative_ack_delay_us;
    // A job that was negatively acknowledged is hidden until its redelivery is due.
    let failed = Vec::from_iter(broker.model.hidden().take(MAX_JOBS));
    let stored = strip.records(strip.end_offset()).filter_map(|(offset, rect)| {
        let ((item, _), is_acked) = topic.message(offset)?;
        Some((offset, rect, Job::from(item), is_acked))
    });
    let mut cells = Vec::new();
    let shows_key = true;
    // Each job is a tile if there is space. Otherwise it is a stripe, under a translucent veil once it is acknowledged.
    if strip.has_cells() {
        for (offset, rect, job, is_acked) in stored {
            let mut tile = sheet.keyed_tile(job.id, row.jobs.first_instance(), rect, shows_key);
            tile.look = RecordLook::read_if(is_acked);
            tile.travel = None;
            tile.title = None;
            cells.push(Shape::group(offset, Placement::Layout, tile.shapes()));
        }
    } else {
        let mut stripes = Vec::new();
        let mut veils: Vec<Rect> = Vec::new();
        for (_, rect, job, is_acked) in stored {
            let (subject, _) = job.id;
            stripes.push((Ink::without_letters(sheet.shown.palette.colour(subject)), rect));
            if !is_acked {
                continue;
            }
            // Acknowledged jobs that touch each other share one veil.
            match veils.last_mut() {
                Some(last) if rect.x - last.right() < 1e-3 => *last = last.union(&rect),
                _ => veils.push(rect),
            }
        }
        cells = band(strip, stripes, veils);
    }
    let scale = Placement::Strip(strip.scale(strip.end_offset()));
    sheet.layer("bookkeeper-records", vec![Shape::group(0, scale, cells)]);
    sheet.keep_clear(strip.between(strip.left(), strip.end()));

    // A failed job keeps its size, with a ring until it is delivered again.
    for (offset, item, due_us) in failed {
        let id = Job::from(item).id;
        let tile = sheet.keyed_tile(id, row.jobs.first_instance(), strip.cell(offset), shows_key);
        let left = share_left(due_us, delay_us, sheet.now);
        sheet.record_once(tile.without_name().with_look(RecordLook::Failed).timed(left));
    }
}

/// Draws one of the two brokers. `is_owner` says whether the topic is assigned to it.
fn draw_broker(sheet: &mut Sheet, row: &ProductRow, broker: &ComparedBroker, index: usize, is_owner: bool) {
    let crashed_us = broker.history.crashed_us;
    let awaits_takeover = broker.model.outage().is_some_and(|outage| outage.takeover_us.is_some());
    // A crash hits the owner, which keeps the topic until the takeover. After that, the dead broker is the one that
    // does not own it.
    let has_died = if is_owner {
        awaits_takeover
    } else {
        !awaits_takeover && crashed_us.is_some()
    };
    let (ink, description) = if has_died {
        let is_recent = crashed_us.is_some_and(|at_us| sheet.now.saturating_sub(at_us) < DOWN_SHOWN_US);
        (is_recent.then_some(Ink::Bad), "This broker has died.")
    } else if is_owner {
        (Some(Ink::Ok), "This broker serves the topic.")
    } else {
        (None, "This broker can take the topic over.")
    };
    let id = format!("pulsar-broker-{}", index + 1);
    let rect = row.station(sheet, index);
    let shapes = station(sheet, rect, &format!("broker {}", index + 1), ink);
    sheet.layer(&id, shapes);
    let click = Click::on(Target::System(SystemPart::System(broker.product), None));
    sheet.hotspot(id, rect, description.to_owned(), click);
}

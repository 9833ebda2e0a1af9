//! The picture *Other brokers*: the same jobs in Kafka and in RabbitMQ, SQS or Pulsar, each in a row of its own.
//!
//! A queue is drawn like a log: the oldest job is at the left, new ones come from above, and consumers read from below.
//! The difference is that a job leaves its queue, while a log keeps it. A migration has a column for each job instead.
//!
//! A lesson's step chooses the brokers by the parts that it highlights. If it highlights none, all brokers of the run
//! are drawn.

mod broker;
mod consumers;
mod jobs;
mod kafka;
mod migration;
mod pulsar;
mod queue;
mod row;
#[cfg(test)]
mod tests;

use crate::drawing::{Click, ProducerCard, Sheet};
use crate::target::Target;
use broker::ComparedBroker;
use partitura_draw::{Point, Rect};
use partitura_engine::base::System;
use partitura_engine::sim::World;
use partitura_format::counted;
use row::ProductRow;

/// The maximum number of partitions, and of consumers, drawn in a row.
const MAX_LANES: usize = 6;
/// The limits of the height of one partition or consumer in a row.
const MIN_LANE: f64 = 23.0;
const MAX_LANE: f64 = 110.0;
/// The minimum height of the picture of a migration.
const MIN_MIGRATION: f64 = 200.0;
/// The space around the picture.
const MARGIN: f64 = 5.0;

/// Whether the run has a broker other than Kafka: RabbitMQ, SQS or Pulsar.
pub(crate) fn applies(world: &World) -> bool {
    System::OTHER_BROKERS
        .into_iter()
        .any(|product| world.other_broker(product).is_some())
}

/// Draws a row for Kafka and for each other broker. A migration from RabbitMQ to Kafka replaces the rows of those two.
pub(crate) fn draw(sheet: &mut Sheet) {
    let world = sheet.run.world();
    // Only one topic's records are also sent to the other brokers.
    let compared = world.beside_other_brokers();
    if !applies(world) {
        return sheet.nothing_to_show("This run has no other broker. Turn one on in the settings.");
    }
    if compared.topic != sheet.focus.topic {
        return sheet.nothing_to_show(&format!("Choose the topic “{}”.", compared.topic().name));
    }
    sheet.emphasise_logs();
    sheet.lists_keys = true;

    let mut brokers = chosen_brokers(sheet);
    let bounds = Rect::new(0.0, 0.0, sheet.size.0, sheet.size.1).inset(MARGIN);
    let is_migrated = |broker: &ComparedBroker| broker.product == System::RabbitMq && world.migration().is_some();
    let Some(index) = brokers.iter().position(is_migrated) else {
        // `None` is Kafka's row.
        let rows = std::iter::once(None).chain(brokers.iter().map(Some));
        return draw_rows(sheet, bounds, &Vec::from_iter(rows));
    };

    // The migration is at the top, and gets at least an equal share of the height. The other brokers follow.
    let queue = brokers.remove(index);
    let h = (bounds.h / (1 + brokers.len()) as f64).max(MIN_MIGRATION);
    sheet.grow_to(h + 2.0 * MARGIN);
    migration::draw(sheet, Rect { h, ..bounds }, &queue);
    if !brokers.is_empty() {
        let rest = Rect::new(bounds.x, bounds.y + h + MARGIN, bounds.w, bounds.h - h - MARGIN);
        draw_rows(sheet, rest, &Vec::from_iter(brokers.iter().map(Some)));
    }
}

/// Returns the other brokers that the open step highlights at any time, or all of them if it highlights none.
fn chosen_brokers<'r>(sheet: &Sheet<'r>) -> Vec<ComparedBroker<'r>> {
    let is_marked = |broker: &ComparedBroker| {
        sheet.style.highlights.iter().any(|pointer| match &pointer.target {
            partitura_lesson::Target::Part(name) => name.trim_start_matches("consumers of ") == broker.product.name(),
            _ => false,
        })
    };
    let all = System::OTHER_BROKERS.into_iter();
    let mut brokers = Vec::from_iter(all.filter_map(|product| ComparedBroker::from_run(sheet.run, product)));
    if brokers.iter().any(is_marked) {
        brokers.retain(is_marked);
    }
    brokers
}

/// Draws the producer, and below it a row for each of `brokers`. `None` stands for Kafka.
fn draw_rows(sheet: &mut Sheet, bounds: Rect, brokers: &[Option<&ComparedBroker>]) {
    let has_two_lines = false;
    let producer = ProducerCard::new(
        sheet,
        Point::new(bounds.x, bounds.y),
        ProducerCard::height(sheet.font, has_two_lines),
    );
    let lanes = |broker: &Option<&ComparedBroker>| match broker {
        Some(broker) => broker.lanes(),
        None => kafka::lanes(sheet),
    };
    // A row has a title and a number of lanes. The lanes of all rows share the height that the titles leave.
    let lanes = Vec::from_iter(brokers.iter().map(lanes));
    let title_height = ProductRow::title_height(sheet);
    let space = bounds.h - title_height * brokers.len() as f64;
    let lane_height = (space / lanes.iter().sum::<usize>() as f64).clamp(MIN_LANE, MAX_LANE);

    let mut y = bounds.y;
    for (number, (broker, lanes)) in (1..).zip(brokers.iter().zip(lanes)) {
        let h = title_height + lane_height * lanes as f64;
        let mut row = ProductRow::new(sheet, number, Rect { y, h, ..bounds }, lane_height, &producer);
        match broker {
            None => kafka::draw(sheet, &row),
            Some(broker) if broker.product == System::Pulsar => pulsar::draw(sheet, &mut row, broker),
            Some(broker) => queue::draw(sheet, &mut row, broker),
        }
        row.jobs.finish(sheet);
        y += h;
    }
    sheet.grow_to(y.floor());
    draw_producer(sheet, "producer", &producer);
}

/// Draws the producer, which gives each job to all brokers.
fn draw_producer(sheet: &mut Sheet, id: &str, card: &ProducerCard) {
    sheet.layer(id, card.shapes(None));
    let jobs = counted(sheet.focus.rate().into(), "job");
    sheet.target(Target::Producers, card.rect);
    sheet.part_bounds(&format!("producers of {}", sheet.focus.topic().name), card.rect);
    let description = format!("The producer sends {jobs} a second.");
    sheet.hotspot(id.to_owned(), card.rect, description, Click::NOTHING);
}

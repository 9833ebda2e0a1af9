//! The picture *Other brokers*: the same jobs in Kafka and in RabbitMQ, SQS or Pulsar, each in a row of its own.
//!
//! A queue deletes its jobs: a job leaves it, goes to a consumer, and then into a bin. A log keeps them: it grows, a
//! marker moves along it, and the consumer gets a copy. A migration has another layout, with a column for each job.
//!
//! A lesson's step chooses the brokers by the parts that it highlights. If it highlights none, all brokers of the run
//! are drawn.

mod bin;
mod consumers;
mod icons;
mod kafka;
mod log_strip;
mod migration;
mod producer;
mod pulsar;
mod rabbitmq;
mod row;
mod sqs;
mod stack;
#[cfg(test)]
mod tests;
mod worker;

use crate::drawing::Sheet;
use consumers::ComparedBroker;
use partitura_draw::{Point, Rect};
use partitura_engine::base::System;
use partitura_engine::sim::World;
use partitura_lesson::Target;
use row::ProductRow;

/// The maximum number of partitions, and of consumers, drawn in a row.
const MAX_LANES: usize = 6;
/// The minimum height for one partition or consumer in a row.
const MIN_LANE: f64 = 24.0;
/// The minimum height of the picture of a migration.
const MIN_MIGRATION: f64 = 240.0;
/// The space around the picture, and between its rows.
const GAP: f64 = 6.0;

/// Whether the run has a broker other than Kafka: RabbitMQ, SQS or Pulsar.
pub(crate) fn applies(world: &World) -> bool {
    System::OTHER_BROKERS
        .into_iter()
        .any(|product| world.other_broker(product).is_some())
}

pub(crate) fn draw(sheet: &mut Sheet) {
    let world = sheet.run.world();
    let beside = sheet.run.world().beside_other_brokers();
    if !applies(world) {
        return sheet.nothing_to_show("This run has no other broker. Turn one on in the settings.");
    }
    if beside.topic != sheet.world.topic {
        return sheet.nothing_to_show(&format!("Choose the topic “{}”.", beside.topic().name));
    }
    let mut sides = chosen_sides(sheet);
    let is_migrated = |side: &ComparedBroker| side.product == System::RabbitMq && world.migration().is_some();
    let bounds = Rect::new(0.0, 0.0, sheet.size.0, sheet.size.1).inset(GAP);
    match sides.iter().position(is_migrated).map(|index| sides.remove(index)) {
        None => draw_rows(sheet, bounds, true, &sides),
        Some(queue) => {
            let height = (bounds.h / (1 + sides.len()) as f64).max(MIN_MIGRATION);
            sheet.grow_to(height + 2.0 * GAP);
            migration::draw(sheet, Rect { h: height, ..bounds }, &queue);
            if !sides.is_empty() {
                let rest = Rect::new(
                    bounds.x,
                    bounds.y + height + GAP,
                    bounds.w,
                    (bounds.h - height - GAP).max(0.0),
                );
                draw_rows(sheet, rest, false, &sides);
            }
        }
    }
}

/// Returns the other brokers that the open step highlights at any time, or all of them if it highlights none.
fn chosen_sides<'r>(sheet: &Sheet<'r>) -> Vec<ComparedBroker<'r>> {
    let is_marked = |side: &ComparedBroker| {
        let mut targets = sheet.style.highlights.iter().map(|pointer| &pointer.target);
        targets.any(|target| {
            matches!(target, Target::Part(name) if name.trim_start_matches("consumers of ") == side.product.name())
        })
    };
    let all = System::OTHER_BROKERS.into_iter();
    let mut sides: Vec<ComparedBroker> = all
        .filter_map(|product| ComparedBroker::from_run(sheet.run, product))
        .collect();
    if sides.iter().any(is_marked) {
        sides.retain(is_marked);
    }
    sides
}

/// Draws the producer at the left, a row for Kafka if `has_kafka` is set, and a row for each broker in `sides`.
fn draw_rows(sheet: &mut Sheet, bounds: Rect, has_kafka: bool, sides: &[ComparedBroker]) {
    let consumers = sides.iter().map(|side| side.model.consumers().len()).max();
    let lanes = consumers.unwrap_or(0).max(sheet.shown.view.partitions.len());
    let lanes = lanes.clamp(2, MAX_LANES) as f64;
    let kafka = has_kafka.then_some(None).into_iter();
    let rows: Vec<Option<&ComparedBroker>> = kafka.chain(sides.iter().map(Some)).collect();
    // Pulsar's row is taller, because it has two tiers: the brokers and BookKeeper.
    let weight = |side: Option<&ComparedBroker>| match side {
        Some(side) if side.product == System::Pulsar => 1.35,
        _ => 1.0,
    };
    let weights: f64 = rows.iter().copied().map(weight).sum();
    let title = ProductRow::title_height(sheet);
    let gaps = GAP * (rows.len() - 1) as f64;
    let height = ((bounds.h - gaps) / weights).max(title + lanes * MIN_LANE);
    let whole = Rect {
        h: height * weights + gaps,
        ..bounds
    };
    sheet.grow_to((whole.bottom() + GAP).round());
    let unit = (bounds.w / 21.0).min(0.58 * (height - title) / lanes).clamp(14.0, 48.0);
    let card = Rect::new(bounds.x, whole.centre().y - 0.8 * unit, 1.6 * unit, 1.6 * unit);
    producer::draw(sheet, "producer", card);
    let source = Point::new(card.right(), card.centre().y);
    let left = card.right() + (0.035 * bounds.w).min(unit);
    let mut top = bounds.y;
    for (number, side) in (1..).zip(rows) {
        let panel = Rect::new(left, top, bounds.right() - left, height * weight(side));
        top = panel.bottom() + GAP;
        let mut row = ProductRow::new(sheet, number, panel, source, unit);
        match side.map(|side| (side.product, side)) {
            None => kafka::draw(sheet, &mut row),
            Some((System::Sqs, side)) => sqs::draw(sheet, &mut row, side),
            Some((System::Pulsar, side)) => pulsar::draw(sheet, &mut row, side),
            Some((_, side)) => rabbitmq::draw(sheet, &mut row, side),
        }
        row.finish(sheet);
    }
}

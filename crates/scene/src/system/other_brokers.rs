//! The cards of RabbitMQ, SQS and Pulsar, and of their consumers.

use super::card::{Card, CardTone};
use crate::palette::Palette;
use partitura_engine::apps::application::{MigrationSide, MigrationStep};
use partitura_engine::apps::systems::{OtherBroker, PulsarSubscription, RabbitMqQueueType, SqsQueueType};
use partitura_engine::base::{NodeId, System};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::ProcessFault;
use partitura_run::format::{capitalised, grouped, lasted};

/// The most consumers whose messages are listed.
const LISTED: usize = 6;

/// The other brokers of the run.
pub(super) fn all(world: &World, palette: &Palette) -> Vec<Card> {
    let one = |product| Some(broker(product, world.other_broker(product)?, world, palette));
    System::OTHER_BROKERS.into_iter().filter_map(one).collect()
}

/// Its kind of queue, and what that cannot do.
fn about(product: System, world: &World) -> (&'static str, &'static str) {
    let config = &world.setup().systems.others;
    match (product, config.sqs, config.pulsar) {
        (System::RabbitMq, ..) if config.queue_type == RabbitMqQueueType::Quorum => {
            ("quorum queue", "no replay, and no order with several consumers")
        }
        (System::RabbitMq, ..) => ("classic queue", "no replay, and no limit for retries"),
        (System::Sqs, Some(SqsQueueType::Fifo), _) => ("FIFO queue", "no replay, no priorities, 300 per second"),
        (System::Sqs, ..) => ("standard queue", "no order, no replay, no priorities"),
        (.., Some(PulsarSubscription::Shared)) => ("shared", "no order, no priorities"),
        (.., Some(PulsarSubscription::KeyShared)) => ("key_shared", "no priorities, and no order after a failure"),
        (.., subscription) => (
            subscription.map_or("", PulsarSubscription::name),
            "only one consumer works, no delay",
        ),
    }
}

fn broker(product: System, model: &OtherBroker, world: &World, palette: &Palette) -> Card {
    let (figures, (kind, cannot)) = (model.figures(), about(product, world));
    let mut card = Card::new(product.name(), kind, &capitalised(product.title()));
    let step = world
        .migration()
        .filter(|_| product == System::RabbitMq)
        .map(|(migration, _)| migration.step());
    card.is_fed =
        world.beside_other_brokers().rate() > 0 && step.is_none_or(|step| step.writes_to(MigrationSide::Queue));
    card.show(model.waiting(), "waiting");
    card.hold(&mut model.queued().map(|item| (item.subject, item.sequence)), palette);
    card.say(CardTone::Plain, cannot);
    let dropped = if product == System::Pulsar {
        "failed to send"
    } else {
        "not taken"
    };
    card.count(CardTone::Bad, figures.dropped, dropped);
    card.count(CardTone::Warn, figures.dead, "in dead letters");
    if let Some(outage) = model.outage() {
        card.is_down = true;
        let (what, at_us) = match outage.takeover_us {
            Some(at_us) => ("another broker takes over", at_us),
            None => ("clients retry", outage.reconnect_us),
        };
        let wait = lasted(at_us.saturating_sub(world.now()));
        card.say(CardTone::Bad, &format!("{what} in {wait}"));
    } else if product == System::Pulsar {
        let (node, fault) = (NodeId::System(product), ProcessFault::Crash);
        card.actions
            .push(("Crash its broker", Command::Process { node, fault }));
    }
    let mut consumers = Card::new(&format!("consumers of {}", product.name()), "", "Its consumers");
    consumers.is_fed = model.in_flight() > 0 || card.is_fed && !card.is_down;
    consumers.show(figures.processed(), "processed");
    let each = || model.consumers().iter().enumerate();
    let held = each()
        .take(LISTED)
        .map(|(place, one)| match grouped(model.held_by(place)) {
            _ if !one.is_up() => "down".to_owned(),
            count if one.is_stuck() => format!("{count} (stuck)"),
            count => count,
        });
    let held: Vec<String> = held.collect();
    let longest = lasted(figures.longest_us(None));
    if each().any(|(place, one)| !one.is_up() || one.is_stuck() || model.held_by(place) > 1) {
        consumers.say(CardTone::Plain, &format!("each holds: {}", held.join(" | ")));
    }
    consumers.say(CardTone::Plain, &format!("longest wait: {longest}"));
    consumers.count(CardTone::Warn, figures.out_of_order, "out of order");
    consumers.count(CardTone::Warn, figures.repeated(), "processed again");
    match step.map(MigrationStep::in_charge) {
        Some(MigrationSide::Queue) => consumers.say(CardTone::Good, "have the effects"),
        Some(MigrationSide::Kafka) => consumers.say(CardTone::Plain, "in the shadow"),
        None => {}
    }
    card.next.push(consumers);
    card
}

/// What the move to Kafka has come to, and its next steps.
pub(super) fn migration(world: &World) -> Option<Card> {
    let (migration, pending) = world.migration()?;
    let mut card = Card::new("effects", "of both sides", "Effects");
    card.show(migration.effects().applied, "done");
    card.count(CardTone::Warn, pending, "without an effect so far");
    card.count(CardTone::Bad, migration.effects().repeated, "done twice");
    card.count(CardTone::Plain, migration.differences(), "seen by only one side so far");
    let steps = [
        ("Only the queue", MigrationStep::Queue),
        ("Write to both", MigrationStep::Shadow),
        ("Switch to Kafka", MigrationStep::Switched),
        ("Only Kafka", MigrationStep::Kafka),
    ];
    let others = steps.into_iter().filter(|(_, step)| *step != migration.step());
    card.actions = others.map(|(label, step)| (label, Command::Migration(step))).collect();
    Some(card)
}

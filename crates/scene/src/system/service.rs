//! The cards of the service, its database, Kafka Connect and the schema registry.

use super::card::{Card, CardTone, TILES};
use super::topics;
use crate::palette::Palette;
use partitura_engine::apps::systems::{CONNECT_OFFSETS_TOPIC, SCHEMAS_TOPIC, ServiceWrites};
use partitura_engine::base::{NodeId, System};
use partitura_engine::sim::{Command, Focus, World};
use partitura_run::format::grouped;

pub(super) fn card(system: System, title: &str, world: &World) -> Card {
    let mut card = Card::new(system.name(), "", title);
    card.run_by(NodeId::System(system), world);
    card
}

/// The service with all that it feeds. `topic` is its topic.
pub(super) fn service(topic: Focus, palette: &Palette) -> Option<Card> {
    let (node, both, writes) = (
        topic.service()?,
        topic.agreement()?,
        topic.setup().systems.service_writes,
    );
    let mut service = card(System::Service, "Service", &topic);
    let is_active = !service.is_down && node.rate() > 0;
    service.show(node.requests(), "requests");
    let about = match writes {
        ServiceWrites::DatabaseFirst => "writes the row, then the event",
        ServiceWrites::KafkaFirst => "writes the event, then the row",
        ServiceWrites::Outbox => "writes row and event in one transaction",
        ServiceWrites::KafkaOnly => "writes an event for each",
    };
    match node.schema() {
        (schema, Some(id)) => service.say(CardTone::Plain, &format!("schema {}, id {id}", schema.name())),
        (schema, None) if topic.registry().is_some() => {
            service.say(CardTone::Warn, &format!("schema {}, no id", schema.name()));
        }
        _ => service.say(CardTone::Plain, about),
    }
    service.count(CardTone::Bad, node.failed(), "events not sent");
    let mut events = topics::with_readers(topic, palette);
    events.count(CardTone::Bad, both.only_in_kafka, "without a row");
    events.count(CardTone::Warn, both.repeated, "stored twice");
    let Some(node) = topic.database() else {
        service.next.push(events);
        return Some(service);
    };
    service.actions.push(("Kill between writes", Command::CrashBetween));
    let mut database = card(System::Database, "Database", &topic);
    database.is_fed = is_active;
    database.show(both.rows, "rows");
    let last = node.rows().iter().skip(node.rows().len().saturating_sub(TILES));
    database.hold(&mut last.map(|row| (row.subject, row.sequence)), palette);
    if let Some(worker) = topic.connect() {
        database.count(CardTone::Warn, both.only_in_database, "not in Kafka yet");
        database.count(CardTone::Plain, node.kept_for_connect(), "log entries kept for Connect");
        let mut connect = card(System::Connect, "Kafka Connect", &topic);
        connect.is_fed = is_active && !connect.is_down;
        if let Some((next, stored)) = worker.positions() {
            connect.show(next.into(), "read");
            connect.say(
                CardTone::Plain,
                &format!("{} stored in {CONNECT_OFFSETS_TOPIC}", grouped(stored.into())),
            );
        }
        if worker.has_failed() {
            connect.say(CardTone::Bad, "its task has failed");
        } else if let Some(at) = worker.reassigns_at() {
            let seconds = at.saturating_sub(topic.now()).div_ceil(1_000_000);
            connect.say(CardTone::Warn, &format!("the task moves in {} s", grouped(seconds)));
        }
        connect.next.push(events);
        database.next.push(connect);
        service.next.push(database);
    } else {
        database.count(CardTone::Bad, both.only_in_database, "without an event");
        service.next = vec![database, events];
    }
    Some(service)
}

/// The registry, and its topic.
pub(super) fn registry(world: &World) -> Option<Card> {
    let schemas = world.registry()?.schemas();
    let mut registry = card(System::Registry, "Schema registry", world);
    registry.say(
        CardTone::Plain,
        &format!("accepts {}", world.setup().systems.compatibility.name()),
    );
    let mut topic = Card::new(SCHEMAS_TOPIC, "topic", SCHEMAS_TOPIC);
    for (id, schema) in (1..).zip(schemas) {
        topic.say(CardTone::Plain, &format!("id {id}: {}", schema.name()));
    }
    if schemas.is_empty() {
        topic.say(CardTone::Plain, "keeps the schemas");
    }
    registry.next.push(topic);
    Some(registry)
}

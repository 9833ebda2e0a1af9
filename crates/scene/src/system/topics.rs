//! The cards of a topic and of its producers.

use super::card::{Card, CardTone, TILES};
use super::groups;
use crate::destination::Destination;
use crate::palette::Palette;
use partitura_engine::base::ErrorCode;
use partitura_engine::observe::Unit;
use partitura_engine::sim::Focus;
use partitura_engine::wire::Credentials;
use partitura_run::format::{counted, grouped, with_unit};

/// The producers of a topic.
pub(super) fn producers(topic: Focus) -> Card {
    let (setup, writes) = (topic.topic(), topic.writes());
    let mut card = Card::new(
        &format!("producers of {}", setup.name),
        "",
        &counted(setup.producers.into(), "producer"),
    );
    card.inside = Some(Destination::flow(topic));
    card.show(writes.acknowledged, "acknowledged");
    card.is_fed = topic.rate() > 0;
    let credentials = setup.producer.credentials;
    let about = if credentials != Credentials::Valid {
        credentials.name().replace('-', " ")
    } else if topic.rate() > 0 {
        let size = with_unit(setup.workload.value_bytes.into(), Unit::Bytes);
        format!("{} per second, {size} each", grouped(topic.rate().into()))
    } else {
        "no traffic".to_owned()
    };
    card.say(CardTone::Plain, &about);
    card.count(CardTone::Bad, writes.too_large, "× RecordTooLargeException");
    card.count(
        CardTone::Bad,
        writes.send_timed_out,
        if writes.acknowledged == 0 {
            "× TimeoutException: Topic not present in metadata"
        } else {
            "× TimeoutException in send()"
        },
    );
    card.count(
        CardTone::Bad,
        writes.unauthenticated,
        &format!("× {}", credentials.exception()),
    );
    for (error, records) in &writes.failed_by_error {
        let exception = match error {
            ErrorCode::ClusterAuthorizationFailed => "ClusterAuthorizationException: Cluster authorization failed",
            ErrorCode::TopicAuthorizationFailed => "TopicAuthorizationException: Not authorized to access topics",
            error => error.name(),
        };
        card.count(CardTone::Bad, *records, &format!("× {exception}"));
    }
    card
}

/// A topic, without its readers.
pub(super) fn alone(topic: Focus, palette: &Palette) -> Card {
    let name = &topic.topic().name;
    let mut card = Card::new(name, "topic", name);
    card.inside = Some(Destination::flow(topic));
    let (mut records, mut latest) = (0, Vec::new());
    for replica in topic.longest_logs() {
        let log = replica.log();
        records += log.records();
        let batches = log.entries_backwards().take(TILES).map(|entry| &entry.batch);
        for batch in batches {
            let last = batch.records().iter().enumerate().rev().take(TILES);
            latest.extend(last.map(|(place, record)| (batch.sent_us(place), record.subject, record.sequence)));
        }
    }
    latest.sort_by_key(|(sent_us, ..)| *sent_us);
    card.is_fed = latest
        .last()
        .is_some_and(|(sent_us, ..)| topic.now() < sent_us + 1_500_000);
    let shown = latest.iter().skip(latest.len().saturating_sub(TILES));
    card.hold(&mut shown.map(|(_, subject, sequence)| (*subject, *sequence)), palette);
    card.show(records, if records == 1 { "record" } else { "records" });
    let compacted = if topic.topic().log.cleanup.compact {
        ", compacted"
    } else {
        ""
    };
    card.say(
        CardTone::Plain,
        &(counted(topic.partition_count().into(), "partition") + compacted),
    );
    card
}

/// A topic with the groups that read it.
pub(super) fn with_readers(topic: Focus, palette: &Palette) -> Card {
    let mut card = alone(topic, palette);
    card.next = groups::cards(topic, palette);
    card
}

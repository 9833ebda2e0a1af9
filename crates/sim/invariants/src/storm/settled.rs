//! Checks the guarantees of the systems around Kafka after a storm.

use super::results::{unwritten, wrong_total};
use crate::{Checker, Waiver};
use partitura_engine::apps::application::{Guarantee, StreamOperation};
use partitura_engine::apps::systems::{CONNECT_OFFSETS_TOPIC, Database, OtherConsumer, ServiceWrites};
use partitura_engine::base::{NodeId, Offset, System};
use partitura_engine::command::Region;
use partitura_engine::log::{Log, LogEntry, Record};
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::{Focus, ProcessState, World};

/// Describes the first violated guarantee of the systems around Kafka, or returns `None` if all hold. A guarantee about
/// records is waived if Kafka may have lost records of a topic that it depends on.
pub(super) fn unsettled(world: &World, checker: &Checker) -> Option<String> {
    if world.rolling().is_some_and(|rolling| !rolling.is_done) {
        return Some("the rolling restart has not ended".to_owned());
    }
    let mut groups = world.topics().flat_map(Focus::groups);
    // In order: RabbitMQ, SQS and Pulsar, the service and its database, MirrorMaker, and the results of applications.
    System::OTHER_BROKERS
        .into_iter()
        .find_map(|product| undelivered(world, product))
        .or_else(|| disagreement(world, checker))
        .or_else(|| unmirrored(world, checker))
        .or_else(|| {
            groups.find_map(|focus| {
                miscounted(focus, checker)
                    .or_else(|| wrong_total(focus, checker))
                    .or_else(|| unwritten(focus, checker))
            })
        })
}

/// Returns the waiver that explains why one of `topics` may lack committed records, if any.
fn loss(topics: &[&str], checker: &Checker) -> Option<Waiver> {
    topics.iter().find_map(|topic| checker.history().topic_loss(topic))
}

/// Checks that the service's database and its topic agree, and describes the mismatch if not. With dual writes, the
/// second write may be missing, but never the first. With an outbox, only the writes that a snapshot has skipped may be
/// missing.
fn disagreement(world: &World, checker: &Checker) -> Option<String> {
    let both = world.agreement()?;
    let writes = world.setup().systems.service_writes;
    let skipped = world.database().map_or(0, Database::skipped_by_snapshot);
    let is_wrong = both.only_in_database > skipped.into() && writes != ServiceWrites::DatabaseFirst
        || both.only_in_kafka > 0 && writes != ServiceWrites::KafkaFirst;
    let topics = [&world.setup().systems.service_topic, CONNECT_OFFSETS_TOPIC];
    (checker.count_unless_waived("database-agrees", loss(&topics, checker)) && is_wrong)
        .then(|| format!("the database and the topic disagree: {both:?}"))
}

/// Checks that MirrorMaker has replicated every record, and that no translated offset skips one. Returns a description
/// of the violation.
fn unmirrored(world: &World, checker: &Checker) -> Option<String> {
    let source = world.mirrored()?;
    let history = checker.history();
    let remote_topic = world
        .remote_topic()
        .map_or("", |remote_topic| &remote_topic.topic().name);
    let waiver = loss(&[&source.topic().name, remote_topic, CONNECT_OFFSETS_TOPIC], checker)
        .or_else(|| history.group_loss(source.group().name(), world));
    [Region::East, Region::West].into_iter().find_map(|region| {
        // Records cannot arrive if the target's timestamp limits refuse them.
        let waiver = waiver.or_else(|| {
            let source = world.region(region)?;
            let target = world.region(region.other())?;
            (refuses_old_records(target) || refuses_future_records(source, target)).then_some(Waiver::Settings)
        });
        if !checker.count_unless_waived("mirror-copies-all", waiver) {
            return None;
        }
        // A group that commits records before it has finished them may skip some in a failover.
        let must_process_all = has_consumer(world.mirrored()) && !commits_polled_records(source.group());
        let not_mirrored = world.mirrored_from(region)?.not_mirrored;
        let unprocessed = if must_process_all {
            world.unprocessed_from(region).unwrap_or(0)
        } else {
            0
        };
        if not_mirrored == 0 && unprocessed == 0 {
            return None;
        }
        let name = region.name();
        Some(format!(
            "{not_mirrored} records of {name} are not copied, and {unprocessed} not processed"
        ))
    })
}

/// Whether a failover can close a careless application in the middle of its poll, while auto-commit is on.
/// `close()` then commits the position, which is past the records that the application has dropped.
fn commits_polled_records(group: &GroupSetup) -> bool {
    let holds_records = group.consumer.heartbeats_between_records || group.application.processing_us > 0;
    holds_records && group.consumer.commits_unfinished() && !group.application.finishes_poll
}

/// Whether MirrorMaker's task has failed in a region whose remote topic limits the age of records. The remote topic
/// inherits `message.timestamp.before.max.ms` from its source, because `DefaultConfigPropertyFilter` excludes only the
/// broker's setting of that name. A record keeps its timestamp, so it can be too old when it arrives, and at each later
/// attempt.
fn refuses_old_records(target: &World) -> bool {
    let remote_topic = target
        .remote_topic()
        .and_then(|remote_topic| target.authoritative_image().topic(&remote_topic.topic().name));
    let log = remote_topic.and_then(|(_, topic)| topic.log.as_deref());
    log.is_some_and(|log| log.timestamp_before_max.0.is_some())
        && target.process_of(NodeId::System(System::Mirror)) != Some(ProcessState::Running)
}

/// Whether MirrorMaker's task has failed, and its source has a record that is too far in the future for the target.
/// Brokers before 4.0 accept such a record by default.
fn refuses_future_records(source: &World, target: &World) -> bool {
    let limit_us = target
        .remote_topic()
        .and_then(|topic| topic.topic().log.timestamp_after_max.0);
    let logs = source.mirrored().into_iter().flat_map(Focus::leaders_or_longest);
    let latest = logs
        .filter_map(|replica| Some(replica.log.offset_of_max_timestamp()?.1))
        .max();
    latest
        .zip(limit_us)
        .is_some_and(|(latest, limit_us)| latest > (target.now() + limit_us).cast_signed())
        && target.process_of(NodeId::System(System::Mirror)) != Some(ProcessState::Running)
}

/// Checks that a counting application has counted each record once, if it restores its state by replay or from a
/// changelog with exactly-once. At-least-once guarantees nothing: a consumer that has lost its partition is not fenced,
/// and can overwrite a count with an older one. Returns a description of the violation.
fn miscounted(focus: Focus, checker: &Checker) -> Option<String> {
    let application = &focus.group().application;
    if application.stream.operation != StreamOperation::Count || !has_consumer(Some(focus)) {
        return None;
    }
    // Sum up the state stores of the live consumers, over all subjects.
    let counted: u64 = focus.counts(None).sum();
    // Kafka Streams drops a record without a key (see the recording `count-without-key`).
    let is_dropped = |(_, record): &(_, &Record)| application.stream.is_kafka_streams() && record.key.is_none();
    // Each offset of the input is a record to count, unless it is dropped.
    let to_count = |log: &Log| {
        let dropped = log
            .entries_from(Offset::ZERO)
            .flat_map(LogEntry::records)
            .filter(is_dropped);
        log.end().0 - dropped.count() as u64
    };
    let records: u64 = focus.leaders_or_longest().map(|replica| to_count(replica.log())).sum();

    let changelog = focus.world().setup().changelog_of(focus.group);
    let is_promised = changelog.is_none() || application.guarantee == Guarantee::ExactlyOnce;
    let history = checker.history();
    let mut changelog = history.topic(changelog.as_deref().unwrap_or_default());
    // The check is also waived if Kafka may have lost input records, changelog updates or commits.
    let waiver = (!is_promised)
        .then_some(Waiver::Settings)
        .or_else(|| history.topic_loss(&focus.topic().name))
        .or_else(|| changelog.find_map(|(_, partition)| partition.transaction_waiver()))
        .or_else(|| history.commit_waiver(focus.group().name(), focus.world()))
        .or_else(|| history.restore_waiver(focus.group().name()));
    let is_wrong = checker.count_unless_waived("each-record-counts-once", waiver) && counted != records;
    is_wrong.then(|| format!("{} has counted {counted} of {records} records", focus.group().name()))
}

/// Whether the group has a consumer that has not stopped. A consumer whose `poll()` threw has stopped for good.
pub(super) fn has_consumer(group: Option<Focus>) -> bool {
    let runs = |group: Focus| {
        group
            .own_apps()
            .any(|(number, _)| group.process_of(NodeId::Consumer(number)) != Some(ProcessState::Stopped))
    };
    group.is_some_and(runs)
}

/// Checks that a non-Kafka broker has lost no message, and that none is still waiting while a consumer is up. A message
/// is finished once it is processed, dead-lettered or rejected. Returns a description of the violation.
fn undelivered(world: &World, product: System) -> Option<String> {
    let broker = world.other_broker(product)?;
    let metrics = broker.metrics();
    let waiting = broker.waiting();
    let is_served = broker.consumers().iter().any(OtherConsumer::is_up);
    let is_lost = metrics.processed() + metrics.dead + metrics.dropped + waiting < metrics.published;
    (is_lost || is_served && waiting > 0)
        .then(|| format!("{} has {waiting} messages that wait: {metrics:?}", product.name()))
}

//! Finds the consumer group or broker that was too slow for the traffic of a fault scenario.

use super::Design;
use super::delivery_path::{DeliveryPath, the_group};
use super::hint::{Cause, Hint};
use partitura_engine::apps::application::{CommitStrategy, StreamOperation};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{BrokerId, GroupIndex, KeyId, Micros, Offset, TopicIndex};
use partitura_engine::server::coordinator::is_internal_topic;
use partitura_engine::setup::Commit;
use partitura_engine::sim::{Focus, World};
use partitura_format::{counted, grouped, listed, time_exact};
use partitura_lesson::challenge::ChallengeDatabase;
use partitura_run::derived::capacity::ConsumerCapacity;
use partitura_run::derived::symptom::{BROKER_LIMIT_PERMILLE, Bottleneck, BottleneckCause, ConsumerLoad};
use std::collections::BTreeMap;
use tiny_sort::stable::sort;

/// The label under which the records of Kafka's internal topics count towards a broker's load.
const COMMITS: &str = "commits";

/// The processing time from which the unprocessed records of a partition count as a backlog.
const MIN_BACKLOG_US: Micros = 500_000;

/// Samples a run at several times, and keeps the worst overload of a group and of a broker.
#[derive(Default)]
pub(super) struct OverloadTracker {
    /// The largest backlog of an overloaded group, in microseconds of work, with its cause.
    of_group: Option<(Micros, Cause)>,
    /// The largest backlog with any cause other than an overloaded group, as microseconds of work, and that cause.
    of_backlog: Option<(Micros, Cause)>,
    /// The highest rate of records per second, without internal topics, that a saturated broker has stored, with the
    /// cause to report.
    of_broker: Option<(u64, Cause)>,
    /// The time of the first sample and each partition's end at that time, by topic index.
    first_ends: BTreeMap<TopicIndex, (Micros, Vec<Option<Offset>>)>,
    /// The time of the last sample, and the records that each broker had stored by then.
    stored: Option<(Micros, StoredRecords)>,
}

/// The number of records that a broker has appended for a topic, as leader and as follower.
type StoredRecords = BTreeMap<(BrokerId, String), u64>;

impl OverloadTracker {
    /// Takes a sample of `world`, which must be later than the previous one.
    pub(super) fn sample(&mut self, design: &Design, database: &ChallengeDatabase, world: &World) {
        let path = DeliveryPath::new(design, database, world);
        for &focus in &path.groups {
            let rates = self.rates_of(focus);
            let backlogs = focus.progress().into_iter().map(|progress| progress.waiting);
            let work_us = backlogs.max().unwrap_or(0) * focus.group().record_us().max(1);
            match of_group(&path, focus, &rates) {
                Some((true, cause)) => keep_worst(&mut self.of_group, work_us, cause),
                Some((false, cause)) => keep_worst(&mut self.of_backlog, work_us, cause),
                None => {}
            }
        }
        self.look_at_brokers(design, world);
    }

    /// Returns the cause of the overload, or `None` if no group or broker was overloaded. `allowed_us` is the latency
    /// allowed for a record.
    pub(super) fn cause(&self, design: &Design, allowed_us: Micros) -> Option<Cause> {
        let group = self.of_group.as_ref();
        let broker = self.of_broker.as_ref();
        let far_behind_group = group.filter(|(work_us, _)| *work_us >= 2 * allowed_us);
        // Consumers commit less often when commits are slow, so a broker that is saturated by commits delays few
        // records. It counts as full only if other records take four fifths of its capacity.
        let full_broker = broker.filter(|(records, _)| 5 * records >= 4 * design.challenge.broker_records_per_s);
        let worst = far_behind_group.or(full_broker).or(group).or(broker);
        worst.map(|(_, cause)| cause.clone())
    }

    /// Returns the records per second appended to each partition of a topic since the first sample, by any writer.
    fn rates_of(&mut self, focus: Focus) -> Vec<f64> {
        let now = focus.now();
        let ends = Vec::from_iter(focus.progress().iter().map(|progress| progress.end));
        let (first_us, first) = self
            .first_ends
            .entry(focus.topic)
            .or_insert_with(|| (now, ends.clone()));
        let seconds = (now - *first_us).max(1) as f64 / 1e6;
        let added = |(index, (first, end)): (u16, (&Option<Offset>, Option<Offset>))| {
            let log = focus.log_of(focus.topic_id()?.partition_at(index))?;
            Some(log.records_in(first.unwrap_or(log.start())..end?, focus.group().reads_committed()))
        };
        let added = (0..).zip(first.iter().zip(ends)).map(added);
        added.map(|records| records.unwrap_or(0) as f64 / seconds).collect()
    }

    /// Returns the cause of the largest backlog of a group that was not overloaded, if there was one.
    pub(super) fn backlog(self) -> Option<Cause> {
        self.of_backlog.map(|(_, cause)| cause)
    }

    /// Measures what each broker has stored since the last sample, and keeps the worst that is at its limit.
    fn look_at_brokers(&mut self, design: &Design, world: &World) {
        let limit = design.challenge.broker_records_per_s;
        let stored = stored_records(world);
        let last = self.stored.replace((world.now(), stored.clone()));
        let Some((last_us, before)) = last else { return };
        // A limit of 0 means that there is none.
        if limit == 0 || last_us >= world.now() {
            return;
        }

        let mut loads: BTreeMap<BrokerId, Vec<(u64, &str)>> = BTreeMap::new();
        for (key, records) in &stored {
            let (broker, topic) = key;
            let added = records.saturating_sub(before.get(key).copied().unwrap_or(0));
            let per_s = added * 1_000_000 / (world.now() - last_us);
            loads.entry(*broker).or_default().push((per_s, topic.as_str()));
        }

        for (broker, load) in loads {
            let total_per_s: u64 = load.iter().map(|(per_s, _)| per_s).sum();
            if 1_000 * total_per_s < u64::from(BROKER_LIMIT_PERMILLE) * limit {
                continue;
            }
            // Brokers are ranked without their commits. Consumers commit less often when commits are slow, so those
            // delay few records.
            let without_commits = load.iter().filter(|(_, topic)| *topic != COMMITS);
            // The sentence names only the topics with at least a tenth of the load.
            let parts = load.iter().filter(|(per_s, _)| 10 * per_s >= total_per_s);
            let parts = parts.map(|(per_s, topic)| format!("{} % for {topic}", 100 * per_s / total_per_s));
            let parts = match parts.collect::<Vec<_>>() {
                parts if parts.len() > 1 => format!(", with {}", listed(parts)),
                _ => String::new(),
            };
            let id = design.setup.broker_ids.of(broker);
            let limit = grouped(limit);
            let cause = Hint::MoreBrokers.because(format!(
                "broker {id} is at its limit of {limit} records a second{parts}"
            ));
            keep_worst(
                &mut self.of_broker,
                without_commits.map(|(per_s, _)| per_s).sum(),
                cause,
            );
        }
    }
}

fn keep_worst(worst: &mut Option<(u64, Cause)>, amount: u64, cause: Cause) {
    if worst.as_ref().is_none_or(|(max, _)| amount > *max) {
        *worst = Some((amount, cause));
    }
}

fn stored_records(world: &World) -> StoredRecords {
    let mut stored = BTreeMap::new();
    for broker in world.brokers() {
        for (partition, replica) in broker.replicas() {
            let topic = world.names().topics.get(usize::from(partition.topic.0));
            let topic = topic.map_or("", |topic| &**topic);
            let topic = if is_internal_topic(topic) { COMMITS } else { topic };
            *stored.entry((broker.id(), topic.to_owned())).or_default() += replica.log().end().0;
        }
    }
    stored
}

/// Returns whether a group is overloaded, and why its lag grows. `None` if it has no significant backlog. `rates`
/// are the records per second of each partition.
fn of_group(path: &DeliveryPath, focus: Focus, rates: &[f64]) -> Option<(bool, Cause)> {
    let setup = focus.group();
    let partitions = focus.progress();
    let record_us = setup.record_us().max(1);
    let fullest = partitions.iter().max_by_key(|partition| partition.waiting)?;
    // Slow brokers are no overload of the group. `look_at_brokers` reports them.
    let bottleneck = Bottleneck::from_focus(focus).filter(|bottleneck| bottleneck.cause != BottleneckCause::Brokers);
    // A few records are a backlog, too, if each takes long.
    if bottleneck.is_none() && fullest.waiting * record_us < MIN_BACKLOG_US {
        return None;
    }

    // Without an overload, the cause is the backlog of the fullest partition.
    let excess = excess(path, focus, fullest.partition, rates);
    let is_overloaded = excess.is_some();
    let (hint, cause) = excess.unwrap_or_else(|| {
        let records = counted(fullest.waiting, &path.design.challenge.record);
        let each = time_exact(record_us);
        (
            Hint::MorePartitions,
            format!(
                "P{} has {records} for one consumer, and each takes {each}",
                fullest.partition
            ),
        )
    });

    // If all threads together could do the work, it is only spread unevenly.
    let work_us_per_s = rates.iter().sum::<f64>() * record_us as f64;
    let capacity_us_per_s = 1e6 * f64::from(setup.consumers) * f64::from(setup.application.workers);
    let is_uneven = work_us_per_s <= capacity_us_per_s;

    // A design choice that worsens the backlog brings its own hint. If the records wait in a group that writes another
    // database, the remedy is a group of their own.
    let (hint, remark) = remark(path.design, focus, is_uneven).unwrap_or((hint, String::new()));
    let hint = if path.writes_other_database(focus) {
        Hint::OwnGroup
    } else {
        hint
    };
    Some((
        is_overloaded,
        hint.because(format!("in {}, {cause}{remark}", the_group(focus))),
    ))
}

/// Returns a remedy, and a clause on why the consumer of a partition is overloaded. `None` if it is not.
///
/// `rates` are the records per second of each partition since the fault scenario began. A [`Bottleneck`] has only the
/// rates of the last seconds, which chance can double.
fn excess(path: &DeliveryPath, focus: Focus, partition: u16, rates: &[f64]) -> Option<(Hint, String)> {
    let view = focus.view();
    let setup = focus.group();
    let mut members = view.consumers.iter().filter(|one| *one.group == *view.group.id);
    let consumer = members.find(|one| one.owned.iter().any(|own| own.partition == partition))?;
    let rate_of = |partition: u16| rates.get(usize::from(partition)).copied().unwrap_or(0.0);
    let load = ConsumerLoad {
        focus,
        partition,
        consumer,
        consumers: setup.consumers.into(),
        capacity: ConsumerCapacity::new(setup.record_us().max(1), &setup.application)?,
        of_partition: rate_of(partition),
        of_consumer: consumer.owned.iter().map(|own| rate_of(own.partition)).sum(),
        of_group: rates.iter().sum(),
    };
    let most_specific = load.overload()?;
    let clause = most_specific.sentence;
    let has_free_partitions = u16::from(setup.consumers) < focus.topic().partitions;
    // A shortage is an overload that would remain even if the records were spread evenly, so it comes first.
    Some(match (load.shortage(), most_specific.cause) {
        (Some(clause), _) if has_free_partitions => (Hint::MoreConsumers, clause),
        (Some(clause), _) => (Hint::MorePartitions, clause),
        // Splitting a hot key would break its ordering.
        (None, BottleneckCause::HotKey) if path.needs_order() => (Hint::LessWork, clause),
        (None, BottleneckCause::HotKey) => (Hint::SplitKey, clause),
        (None, BottleneckCause::TooFewConsumers) => (Hint::MoreConsumers, clause),
        (None, _) => (Hint::MorePartitions, clause + &shared_by(path, focus, partition)),
    })
}

/// Names the subjects that the hash has put into one partition: `; concert-1 and concert-7 share that partition`. It is empty for
/// one subject, and for more than a sentence can list.
fn shared_by(path: &DeliveryPath, focus: Focus, partition: u16) -> String {
    const SAMPLE: u64 = 200;
    let end = focus
        .leader_of(partition)
        .map_or(Offset::ZERO, |leader| leader.log().end());
    let records = end
        .saturating_sub(SAMPLE)
        .until(end)
        .filter_map(|offset| focus.record_at(partition, offset));
    let mut keys: Vec<KeyId> = records.filter_map(|record| record.key).collect();
    sort(&mut keys);
    keys.dedup();
    let is_by_subject = path.design.setup.topics[path.design.source()].workload.key == KeyRule::Subject;
    if !is_by_subject || !(2..=6).contains(&keys.len()) {
        return String::new();
    }
    let names = keys.iter().map(|key| focus.dictionary().key_text(*key).to_string());
    format!("; {} share that partition", listed(names))
}

/// Returns a hint and a clause about a design choice that makes a backlog worse, if there is one. `is_uneven` means
/// that all consumers together would be fast enough.
fn remark(design: &Design, focus: Focus, is_uneven: bool) -> Option<(Hint, String)> {
    let topic = focus.topic();
    let is_keyless = focus.topic == design.source() && topic.workload.key == KeyRule::None && topic.partitions > 1;
    if is_uneven && let Some(writer) = narrow_writer(design, focus.topic) {
        Some((
            Hint::WiderInput,
            format!("; the group “{writer}” writes only as many partitions as it reads"),
        ))
    } else if is_keyless && is_uneven && focus.group().consumers > 1 {
        Some((
            Hint::Unstick,
            "; without a key, a producer stays with one partition until it has sent a full batch".to_owned(),
        ))
    } else if focus.group().commit() == Commit::Manual(CommitStrategy::EachRecord) {
        Some((
            Hint::CommitPerPoll,
            "; it also waits for a commit after each record".to_owned(),
        ))
    } else {
        None
    }
}

/// Returns the name of a group that writes to only some partitions of `topic`: its inputs have fewer, and a plain
/// consumer keeps each record's partition number.
fn narrow_writer(design: &Design, topic: TopicIndex) -> Option<&str> {
    let setup = &design.setup;
    let is_narrow = |group: &GroupIndex| {
        let is_smaller = |input: &TopicIndex| setup.topics[*input].partitions < setup.topics[topic].partitions;
        setup.groups[*group].application.stream.operation == StreamOperation::None
            && setup.topics_of(*group).iter().all(is_smaller)
    };
    let writer = setup.writers_of(topic).find(is_narrow)?;
    Some(setup.groups[writer].name())
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::SECOND;
    use partitura_engine::setup::{ScopedSetting, Setup, apply_all, parse_action};

    #[test]
    fn a_partition_keeps_its_rate_when_it_loses_its_leader() {
        let settings = [
            ("controllers", "1"),
            ("process.roles", "controller"),
            ("partitions", "1"),
            ("consumers", "0"),
            ("rate", "20"),
        ];
        let settings = settings.map(|(name, value)| (ScopedSetting::named(name).unwrap(), value.to_owned()));
        let mut setup = Setup::new(1, "orders");
        apply_all(&settings, &mut setup).unwrap();
        let mut world = World::new(&setup);
        let mut tracker = OverloadTracker::default();
        world.run_until(5 * SECOND);
        tracker.rates_of(world.first());

        world.run_until(20 * SECOND);
        for action in ["crash:b1", "crash:b2", "crash:b3"] {
            world.command(&parse_action(action).unwrap());
        }
        world.run_until(35 * SECOND);
        assert!(world.first().leader_of(0).is_none());
        // The producer has written for half of the time.
        let rates = tracker.rates_of(world.first());
        assert!((8.0..12.0).contains(&rates[0]), "{rates:?}");
    }
}

//! Finds out why a group falls behind. It reads one snapshot of a world, and needs neither a run nor its projections.

mod cause;
mod overload;
mod remedies;

pub use cause::BottleneckCause;
pub use overload::{BROKER_LIMIT_PERMILLE, ConsumerLoad};
pub use remedies::{Remedy, factor as capacity_factor};

use super::{process_symptom, records_wait};
use crate::derived::capacity::ConsumerCapacity;
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::observe::{ClusterView, ConsumerView, PartitionProgress, PartitionView};
use partitura_engine::sim::{Focus, ProcessState};
use partitura_format::two_digits_rounded;

/// The smallest number of waiting records that counts as a backlog.
const MIN_RECORDS: u64 = 10;

/// The reason why one group cannot keep up with one topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bottleneck {
    /// The index of the topic in the setup.
    pub topic: TopicIndex,
    /// The index of the group in the setup.
    pub group: GroupIndex,
    /// The kind of cause.
    pub cause: BottleneckCause,
    /// The cause with its numbers, as a clause for use inside a sentence: `ad-1 sends 6 000 a second to a consumer that
    /// handles 1 000`.
    pub sentence: String,
    /// The key that the sentence names, if a hot key is the cause.
    pub hot_key: Option<HotKey>,
}

/// A key that has more records than one consumer can process.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HotKey {
    /// The key, shortened to fit in a sentence.
    pub key: String,
    /// The index of its partition.
    pub partition: u16,
}

/// The cause of a backlog.
pub struct Finding {
    /// The kind of cause.
    pub cause: BottleneckCause,
    /// See [`Bottleneck::sentence`].
    pub sentence: String,
    hot_key: Option<HotKey>,
}

impl Finding {
    fn new(cause: BottleneckCause, sentence: String) -> Self {
        Self {
            cause,
            sentence,
            hot_key: None,
        }
    }
}

impl Bottleneck {
    /// Returns the cause of the largest backlog of the topic and group in `focus`, or `None` if no records are piling
    /// up.
    pub fn from_focus(focus: Focus) -> Option<Self> {
        let view = focus.view();
        // Brokers at their limit take precedence over any cause in the consumers.
        let Finding {
            cause,
            sentence,
            hot_key,
        } = of_brokers(&view).or_else(|| of_readers(focus, &view))?;
        Some(Self {
            topic: focus.topic,
            group: focus.group,
            cause,
            sentence,
            hot_key,
        })
    }
}

/// Returns a finding if a broker with a replica of the topic is at its limit, and records are waiting for it.
fn of_brokers(view: &ClusterView) -> Option<Finding> {
    let has_replica = |id| view.partitions.iter().any(|row| row.replicas.contains(&id));
    let brokers = view.brokers.iter().filter(|broker| has_replica(broker.id));
    let broker = brokers.max_by_key(|broker| broker.heat_permille)?;
    let heat = broker.heat_permille.filter(|heat| *heat >= BROKER_LIMIT_PERMILLE)?;
    let leaders = view.replicas.iter().filter(|replica| replica.is_leader);
    let unreplicated: u64 = leaders.map(|log| log.log_end.since(log.high_watermark).offsets()).sum();
    let unsent: u64 = view.producers.iter().map(|one| one.waiting + one.backlog).sum();
    let arriving: u64 = view.partitions.iter().map(|row| u64::from(row.sent_per_s)).sum();
    // Records pile up in the leaders or in the producers. The larger pile counts.
    let waiting = unreplicated.max(unsent);
    // Less than half a second's worth of records does not count as a backlog.
    if waiting < MIN_RECORDS.max(arriving / 2) {
        return None;
    }

    let id = view.broker_ids.of(broker.id);
    // The heat is the load in thousandths of the capacity. It is quoted only if it is clearly too much, from 110 %.
    let sentence = match heat {
        1_100.. => format!(
            "broker {id} gets {} % of what it can store",
            two_digits_rounded((heat / 10).into())
        ),
        _ => format!("broker {id} is at its limit, and {}", records_wait(waiting)),
    };
    Some(Finding::new(BottleneckCause::Brokers, sentence))
}

/// Returns the cause of the largest backlog among the partitions, or `None` if none has one.
fn of_readers(focus: Focus, view: &ClusterView) -> Option<Finding> {
    // Up to a quarter of a second's worth of records are merely in flight.
    let piles_up =
        |row: &&PartitionView| row.progress.waiting >= MIN_RECORDS.max(row.progress.rates.in_per_s as u64 / 4);
    let behind = view.partitions.iter().filter(piles_up);
    let partition = behind.max_by_key(|row| row.progress.waiting)?;
    let index = partition.index;
    if partition.leader.is_none() {
        return Some(Finding::new(
            BottleneckCause::NoLeader,
            format!("P{index} has no leader"),
        ));
    }

    let members = view.consumers.iter().filter(|one| *one.group == *view.group.id);
    let members: Vec<&ConsumerView> = members.collect();
    let owners = members
        .iter()
        .filter(|one| one.owned.iter().any(|own| own.partition == index));
    // A paused or hung consumer still believes that it owns its partitions, so prefer an owner that works.
    let owner = owners.max_by_key(|one| one.process == ProcessState::Running && !one.stalled);
    let Some((consumer, app)) = owner.and_then(|one| Some((*one, focus.consumer_app(one.node.number())?))) else {
        return Some(Finding::new(
            BottleneckCause::NoConsumer,
            format!("no consumer reads P{index}"),
        ));
    };

    let reader = LaggingConsumer {
        focus,
        view,
        partition,
        members,
        consumer,
        app,
    };
    // The most specific cause wins: no progress at all, a lock in the database, too much load, or else just the pace.
    let found = reader
        .standstill()
        .or_else(|| reader.lock())
        .or_else(|| reader.overload());
    Some(found.unwrap_or_else(|| reader.pace()))
}

/// The partition with the largest backlog, and the consumer that owns it.
struct LaggingConsumer<'a> {
    focus: Focus<'a>,
    view: &'a ClusterView,
    partition: &'a PartitionView,
    members: Vec<&'a ConsumerView>,
    consumer: &'a ConsumerView,
    app: &'a ConsumerApp,
}

impl LaggingConsumer<'_> {
    /// `None` if the consumer's work takes no time.
    fn capacity(&self) -> Option<ConsumerCapacity> {
        ConsumerCapacity::new(self.app.processing_us(), &self.focus.group().application)
    }

    /// Whether attempts have failed, and the application blocks while it retries them.
    fn retries_in_place(&self) -> bool {
        let policy = self.focus.group().application.policy;
        self.focus.reads().retries.failed_attempts > 0 && (policy == FailurePolicy::Stop || policy.blocks_consumer())
    }

    /// Returns the cause if the partition is not being processed at all.
    fn standstill(&self) -> Option<Finding> {
        let index = self.partition.index;
        let number = self.consumer.node.number();
        let down = process_symptom(self.consumer.process).map(|(_, state)| state);
        if let Some(state) = down.or(self.consumer.stalled.then_some("hangs")) {
            let sentence = format!("consumer {number} {state}, and P{index} waits for it");
            return Some(Finding::new(BottleneckCause::NoConsumer, sentence));
        }
        if self.app.restore_progress().is_some() {
            let sentence = format!("consumer {number} restores its state");
            return Some(Finding::new(BottleneckCause::Restore, sentence));
        }
        if self.focus.is_sink_down() && self.retries_in_place() {
            let sentence = "the service that the consumers call is down".to_owned();
            return Some(Finding::new(BottleneckCause::Retries, sentence));
        }
        if let Some(write) = self.app.failed_retry_writes().next() {
            let sentence = format!(
                "a failed record cannot leave P{}: {}",
                write.partition.index,
                write.error.name()
            );
            return Some(Finding::new(BottleneckCause::RetryWrite, sentence));
        }

        let owned = self.consumer.owned.iter();
        let rows = owned.filter_map(|own| self.view.partitions.get(usize::from(own.partition)));
        let processed_per_s: f64 = rows.map(|row| row.progress.rates.out_per_s).sum();
        // A busy consumer can also leave a partition untouched for seconds, while it works on another one. So it counts
        // as idle only below half of its capacity.
        let is_below_half = |capacity: ConsumerCapacity| processed_per_s < capacity.per_thread() / 2.0;
        let is_idle = self.partition.progress.rates.out_per_s == 0.0 && self.capacity().is_none_or(is_below_half);
        let is_blocked = is_idle && self.retries_in_place();
        is_blocked.then(|| Finding::new(BottleneckCause::Blocked, format!("a failing record blocks P{index}")))
    }

    /// Returns the cause if more records arrive than the lock of the group's database admits.
    fn lock(&self) -> Option<Finding> {
        let lock_us = self.focus.sink_lock_us();
        if lock_us == 0 {
            return None;
        }
        let admitted = 1e6 * f64::from(self.focus.group().application.batch_size) / lock_us as f64;
        let arriving: f64 = self.view.partitions.iter().map(|row| row.progress.rates.in_per_s).sum();
        let [arrive, admits] = [arriving, admitted].map(two_digits_rounded);
        let sentence = format!("{arrive} records arrive a second, and a lock in the database admits {admits}");
        (arriving > admitted).then(|| Finding::new(BottleneckCause::Lock, sentence))
    }

    /// Returns the cause if more records arrive than the consumer could process at full capacity.
    fn overload(&self) -> Option<Finding> {
        let capacity = self.capacity()?;
        // A consumer's heat is its load as a share of its capacity, which is converted back to records per second. It
        // includes the consumer's partitions of other topics.
        let rate = |one: &ConsumerView| {
            let threads = self
                .focus
                .consumer_app(one.node.number())
                .map_or(1, ConsumerApp::parallelism);
            f64::from(one.heat_permille.unwrap_or(0)) / 1_000.0 * capacity.per_thread() * f64::from(threads)
        };
        let running = self.members.iter().filter(|one| one.process == ProcessState::Running);
        let load = ConsumerLoad {
            focus: self.focus,
            partition: self.partition.index,
            consumer: self.consumer,
            consumers: running.clone().count(),
            capacity,
            of_partition: self.partition.progress.rates.in_per_s,
            of_consumer: rate(self.consumer),
            of_group: running.map(|one| rate(one)).sum(),
        };
        load.overload()
    }

    /// Returns the cause for a consumer that has enough capacity: it is either catching up, or losing time between
    /// records.
    fn pace(&self) -> Finding {
        let index = self.partition.index;
        let PartitionProgress { waiting, rates, .. } = self.partition.progress;
        let [arriving, done] = [rates.in_per_s, rates.out_per_s].map(two_digits_rounded);
        if rates.out_per_s > rates.in_per_s {
            let gain = two_digits_rounded(rates.out_per_s - rates.in_per_s);
            let sentence = format!(
                "{} in P{index} from before, {gain} fewer each second",
                records_wait(waiting)
            );
            return Finding::new(BottleneckCause::CatchingUp, sentence);
        }
        let sentence = format!("P{index} gets {arriving} a second, and its consumer finishes {done}");
        if self.retries_in_place() {
            Finding::new(BottleneckCause::Retries, sentence + " between its retries")
        } else {
            Finding::new(BottleneckCause::Slow, sentence)
        }
    }
}

#[cfg(test)]
mod tests;

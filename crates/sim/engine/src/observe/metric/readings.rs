//! The state of a run at one moment, as the metrics read it.

use super::{Metric, MetricScope};
use crate::apps::application::NeverRead;
use crate::apps::systems::{OtherBroker, OtherBrokerMetrics};
use crate::base::{BrokerId, KeyId, Micros, OffsetSpan, System};
use crate::command::Region;
use crate::log::Record;
use crate::observe::{
    ClusterView, DrainTime, EffectMetrics, LagTrend, PartitionProgress, PartitionView, ReplicaView, SharePartitionView,
};
use crate::server::broker::Replica;
use crate::sim::{Focus, MirroringCounts, ProcessState};
use crate::trace::{Counters, GroupHistory, LedgerMetrics, MergeMetrics, Reads, TopicWrites};
use std::cell::OnceCell;

/// The values of metrics at one moment. Parts that several metrics need are computed once.
pub struct Readings<'w> {
    pub(super) focus: Focus<'w>,
    selection: MetricSubject,
    view: OnceCell<ClusterView>,
    ledger: OnceCell<Vec<LedgerMetrics>>,
    effects: OnceCell<EffectMetrics>,
    /// The records of the whole topic. Counting them unpacks each log.
    stored: OnceCell<StoredRecords>,
}

/// The numbers of records in the leaders' logs.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct StoredRecords {
    pub(super) values: u64,
    pub(super) tombstones: u64,
}

/// The run, partition or key for which a metric is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum MetricSubject {
    Run,
    Partition(u16),
    /// A key; `None` if the run does not know it.
    Key(Option<KeyId>),
}

impl<'w> Readings<'w> {
    /// Creates the readings for the current state of a world.
    #[must_use]
    pub fn new(focus: Focus<'w>) -> Self {
        Self {
            focus,
            selection: MetricSubject::Run,
            view: OnceCell::new(),
            ledger: OnceCell::new(),
            effects: OnceCell::new(),
            stored: OnceCell::new(),
        }
    }

    /// Returns the value of a metric for the run or a partition, in the units of [`Readings::get`]. Returns 0 if there
    /// is none.
    #[must_use]
    pub fn value(&mut self, metric: &Metric, partition: Option<u16>) -> u64 {
        self.get(metric, partition, None).unwrap_or(0)
    }

    /// Returns the raw value of a metric for a partition, a key (or the key's partition), or the run; `None` if it has
    /// no value now. Times are always in microseconds, whatever the metric's unit.
    #[must_use]
    pub fn get(&mut self, metric: &Metric, partition: Option<u16>, key: Option<&str>) -> Option<u64> {
        let by_key = matches!(metric.of, MetricScope::Key | MetricScope::RunOrKey | MetricScope::Any);
        self.selection = match (partition, key) {
            (Some(partition), _) => MetricSubject::Partition(partition),
            (None, Some(key)) if by_key => MetricSubject::Key(self.focus.dictionary().find_key(key)),
            (None, Some(key)) => {
                let partitions = self.focus.key_routing().partitions;
                MetricSubject::Partition(self.focus.topic().producer.partition_of(key, partitions))
            }
            (None, None) => MetricSubject::Run,
        };
        (metric.read)(self)
    }
}

/// Returns whether the process runs.
pub(super) fn runs(process: ProcessState) -> bool {
    matches!(process, ProcessState::Running | ProcessState::ShuttingDown)
}

/// Helpers for the entries of the table of metrics.
impl Readings<'_> {
    pub(super) fn counters(&self) -> &Counters {
        self.focus.trace().counters()
    }

    /// The broker that the owner of the partition fetches it from.
    pub(super) fn read_replica(&self) -> Option<BrokerId> {
        let MetricSubject::Partition(index) = self.selection else {
            return None;
        };
        let partition = self.focus.topic_id()?.partition_at(index);
        let mut owned = self.focus.consumer(self.group().next()?.owner?)?.owned();
        owned.find(|owned| owned.partition == partition)?.read_replica
    }

    /// Reads a counter for the current selection: `all` for the run, else the result of `partition` or `key`.
    pub(super) fn count(
        &self,
        all: u64,
        partition: fn(Focus, usize) -> Option<u64>,
        key: fn(Focus, KeyId) -> u64,
    ) -> u64 {
        match self.selection {
            MetricSubject::Run => all,
            MetricSubject::Partition(index) => partition(self.focus, index.into()).unwrap_or(0),
            MetricSubject::Key(known) => known.map_or(0, |known| key(self.focus, known)),
        }
    }

    pub(super) fn writes(&self) -> &TopicWrites {
        self.focus.writes()
    }

    pub(super) fn reads(&self) -> &Reads {
        self.focus.reads()
    }

    /// Returns a percentile of the latency from `send()` to the end of processing, accurate to 0.8 %. `None` until a
    /// record is processed.
    pub(super) fn percentile_us(&self, permille: u64) -> Option<Micros> {
        let latency = &self.focus.reads().latency;
        (latency.count() > 0).then(|| latency.percentile_us(permille))
    }

    /// Returns `of` for the selected key, 0 if that key is unknown, or `run` if no key is selected.
    pub(super) fn of_key(&self, of: impl FnOnce(KeyId) -> u64, run: impl FnOnce() -> u64) -> u64 {
        match self.selection {
            MetricSubject::Key(key) => key.map_or(0, of),
            MetricSubject::Run | MetricSubject::Partition(_) => run(),
        }
    }

    pub(super) fn view(&self) -> &ClusterView {
        self.view.get_or_init(|| self.focus.view())
    }

    fn is_selected(&self, partition: u16) -> bool {
        !matches!(self.selection, MetricSubject::Partition(index) if index != partition)
    }

    /// The selected partition.
    pub(super) fn partition(&self) -> Option<&PartitionView> {
        let MetricSubject::Partition(index) = self.selection else {
            return None;
        };
        self.view().partitions.get(usize::from(index))
    }

    /// Sums `value` over all partitions, or returns it for the selected one.
    pub(super) fn partitions(&self, value: fn(&PartitionView) -> u64) -> u64 {
        let partitions = self.view().partitions.iter();
        partitions.filter(|row| self.is_selected(row.index)).map(value).sum()
    }

    /// Returns load divided by capacity, in thousandths, for the selected partition or else for the busiest broker.
    pub(super) fn heat(&self) -> Option<u64> {
        let hottest = || {
            self.view()
                .brokers
                .iter()
                .filter_map(|broker| broker.heat_permille)
                .max()
        };
        let heat = match self.selection {
            MetricSubject::Run => hottest(),
            MetricSubject::Partition(_) | MetricSubject::Key(_) => self.partition().and_then(|row| row.heat_permille),
        };
        heat.map(u64::from)
    }

    /// Returns the leader replicas of the selected partitions. Excludes a stale leader that has not yet learned of its
    /// successor.
    pub(super) fn leaders(&self) -> impl Iterator<Item = &ReplicaView> {
        let replicas = self.view().replicas.iter();
        replicas.filter(move |replica| self.is_selected(replica.partition) && self.leads(replica))
    }

    fn leads(&self, replica: &ReplicaView) -> bool {
        let partition = self.view().partitions.get(usize::from(replica.partition));
        replica.is_leader && partition.is_some_and(|partition| partition.leader == Some(replica.broker))
    }

    /// Sums `value` over the leader replicas of all partitions, or returns it for the selected partition's leader.
    pub(super) fn logs(&self, value: impl Fn(&Replica) -> u64) -> u64 {
        self.leader_logs().into_iter().map(value).sum()
    }

    /// Returns `value` for the selected partition's leader; `None` if it has no leader.
    pub(super) fn log(&self, value: impl Fn(&Replica) -> u64) -> Option<u64> {
        self.leader_logs().into_iter().next().map(value)
    }

    pub(super) fn remote_bytes(&self) -> u64 {
        let selected = self
            .focus
            .topic_partitions()
            .filter(|(id, _)| self.is_selected(id.index));
        selected.map(|(id, _)| self.focus.remote_store().bytes(id)).sum()
    }

    fn leader_logs(&self) -> Vec<&Replica> {
        let selected = (0..self.focus.partition_count()).filter(|index| self.is_selected(*index));
        selected.filter_map(|index| self.focus.leader_of(index)).collect()
    }

    /// Counts the records in the leaders' logs, from the log start offset on.
    pub(super) fn stored(&self) -> StoredRecords {
        match self.selection {
            MetricSubject::Run => *self.stored.get_or_init(|| self.count_stored()),
            _ => self.count_stored(),
        }
    }

    /// Counts the values and tombstones in the leaders' logs, from the log start offset on.
    fn count_stored(&self) -> StoredRecords {
        // If a key is selected, only the records about it count. Otherwise all do.
        let is_selected = |record: &Record| match self.selection {
            MetricSubject::Key(key) => key == Some(record.subject),
            MetricSubject::Run | MetricSubject::Partition(_) => true,
        };
        let mut stored = StoredRecords::default();
        for log in self.leader_logs().into_iter().map(Replica::log) {
            for entry in log.scan_from(log.start()) {
                for (_, record) in entry
                    .records()
                    .filter(|(offset, record)| *offset >= log.start() && is_selected(record))
                {
                    if record.is_tombstone() {
                        stored.tombstones += 1;
                    } else {
                        stored.values += 1;
                    }
                }
            }
        }
        stored
    }

    /// Largest difference between the log ends of a leader and a follower.
    pub(super) fn followers_behind(&self) -> Option<u64> {
        let behind = self.leaders().flat_map(|leader| {
            let replicas = self.view().replicas.iter();
            let partition_replicas = replicas.filter(move |replica| replica.partition == leader.partition);
            partition_replicas.map(move |replica| leader.log_end.since(replica.log_end))
        });
        behind.max().map(OffsetSpan::offsets)
    }

    pub(super) fn ledger(&self) -> LedgerMetrics {
        let partitions = self.ledger.get_or_init(|| self.focus.ledger_by_partition());
        let selected = (0..).zip(partitions).filter(|(index, _)| self.is_selected(*index));
        selected.map(|(_, metrics)| *metrics).sum()
    }

    pub(super) fn effects(&self) -> &EffectMetrics {
        self.effects.get_or_init(|| self.focus.effects())
    }

    /// Records that the group will never read. Includes its retry topics if no partition is selected.
    pub(super) fn never_read(&self) -> NeverRead {
        if let MetricSubject::Partition(index) = self.selection {
            let groups = self.focus.consumer_group_reads();
            let own = groups
                .iter()
                .find(|group| group.group == self.focus.group().name())
                .and_then(|group| group.partitions.get(usize::from(index)));
            return own.copied().unwrap_or_default();
        }
        let effects = self.effects();
        NeverRead {
            records: effects.lost,
            skipped_by_reset: effects.skipped_by_reset,
        }
    }

    /// Longest time for which a partition was not writable.
    pub(super) fn unavailable_us(&self) -> Option<Micros> {
        let partitions = self.view().partitions.iter().map(|row| row.index);
        let selected = partitions.filter(|index| self.is_selected(*index));
        selected.map(|index| self.focus.longest_unavailable_us(index)).max()
    }

    /// Returns the record count of the busiest partition, the record count of all partitions, and the number of
    /// partitions.
    pub(super) fn spread(&self) -> (u64, u64, u64) {
        let sent = || self.view().partitions.iter().map(|row| row.sent);
        (sent().max().unwrap_or(0), sent().sum(), sent().count() as u64)
    }

    /// Counts the selected partitions whose lag has this trend.
    pub(super) fn with_trend(&self, trend: LagTrend) -> u64 {
        self.group().filter(|row| row.rates.trend == Some(trend)).count() as u64
    }

    /// Returns the longest time until a partition's lag reaches zero. Ignores partitions whose lag never will.
    pub(super) fn longest_drain_us(&self) -> Option<Micros> {
        let finite = self.group().filter_map(|row| match row.drain {
            DrainTime::In(us) => Some(us),
            DrainTime::Empty | DrainTime::Never(_) => None,
        });
        finite.max()
    }

    /// Metrics of `order.repair`, if it is on.
    pub(super) fn repair(&self) -> Option<MergeMetrics> {
        self.focus.reads().merge_metrics(self.focus.now())
    }

    /// The history of the group.
    pub(super) fn history(&self) -> Option<&GroupHistory> {
        self.focus.history()
    }

    /// Returns the progress of the group in focus in each selected partition.
    pub(super) fn group(&self) -> impl Iterator<Item = &PartitionProgress> {
        let partitions = self.view().group.partitions.iter();
        partitions.filter(move |row| self.is_selected(row.partition))
    }

    /// Returns the progress of the topic's other groups in each selected partition.
    pub(super) fn other_groups(&self) -> impl Iterator<Item = &PartitionProgress> {
        let view = self.view();
        // Groups that read retries or dead letters come last. They have no offsets in this topic.
        let of_topic = view.groups.iter().take(self.focus.groups().count());
        let others = of_topic.filter(move |group| group.id != view.group.id);
        let partitions = others.flat_map(|group| &group.partitions);
        partitions.filter(move |row| self.is_selected(row.partition))
    }

    pub(super) fn other(&self, product: System) -> Option<&OtherBrokerMetrics> {
        self.focus.other_broker(product).map(OtherBroker::metrics)
    }

    pub(super) fn longest_at(&self, product: System) -> Option<Micros> {
        let metrics = self.other(product)?;
        Some(self.of_key(|key| metrics.longest_us(Some(key)), || metrics.longest_us(None)))
    }

    /// Sums a mirroring metric over both source regions.
    pub(super) fn mirrored(&self, value: fn(MirroringCounts) -> u64) -> Option<u64> {
        Region::ALL
            .into_iter()
            .map(|region| self.focus.mirrored_from(region).map(value))
            .sum()
    }

    /// Sums `value` over the partitions of all share groups.
    pub(super) fn shared(&self, value: fn(&SharePartitionView) -> u64) -> u64 {
        let groups = self.focus.share_groups();
        groups.iter().flat_map(|group| &group.partitions).map(value).sum()
    }

    /// Number of members of share groups.
    pub(super) fn share_members(&self) -> u64 {
        let groups = self.focus.share_groups();
        let members = groups.iter().flat_map(|group| &group.members);
        members.filter(|member| member.is_member).count() as u64
    }
}

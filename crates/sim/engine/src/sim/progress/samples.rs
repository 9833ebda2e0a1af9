//! Samples each backlog twice a second, because rates and trends need the past.
//!
//! A sample sees the world just before the first event of its moment. So it is the same however the run is played, and it
//! leaves no event in the trace.

use super::backlog::{Backlog, GroupReader};
use super::trend::{Flow, LagHistory, SAMPLE_US, Tolerance};
use crate::apps::application::ConsumerRole;
use crate::base::{GroupIndex, Micros, Offset, PartitionId, ShortMap};
use crate::sim::{Focus, World};

/// The recent past of each group in each partition that it reads.
#[derive(Debug, Clone, Default)]
pub(crate) struct ProgressSamples {
    /// The time of the next sample.
    pub(crate) due_us: Micros,
    of_groups: ShortMap<(GroupIndex, PartitionId), Sampled>,
    /// By the share group's index among those of its topic, with the end of the log and the waiting records.
    of_share_groups: ShortMap<(usize, PartitionId), (Offset, u64, LagHistory)>,
}

#[derive(Debug, Clone)]
pub(super) struct Sampled {
    pub(super) backlog: Backlog,
    pub(super) history: LagHistory,
}

/// What has come and gone in a partition since the last sample.
struct PartitionFlow {
    id: PartitionId,
    consumer: Option<u8>,
    flow: Flow,
}

impl PartitionFlow {
    /// Sums this flow and those of the same consumer's other partitions. A consumer works through the polled records of
    /// one partition while its others wait, so only that sum is steady.
    fn of_consumer(&self, all: &[Self]) -> Flow {
        if self.consumer.is_none() {
            return self.flow;
        }
        let owned = all.iter().filter(|other| other.consumer == self.consumer);
        owned.map(|other| other.flow).sum()
    }
}

impl ProgressSamples {
    pub(super) fn of(&self, group: GroupIndex, id: PartitionId) -> Option<&Sampled> {
        self.of_groups.get(&(group, id))
    }

    /// The [rate](super::Rates::in_per_s) at which records arrive for a group in a partition.
    pub(crate) fn in_per_s(&self, group: GroupIndex, id: PartitionId) -> f64 {
        let rates = |sampled: &Sampled| sampled.history.rates(sampled.backlog.waiting(), true);
        self.of(group, id).map_or_default(rates).in_per_s
    }

    pub(crate) fn of_share_group(&self, group: usize, id: PartitionId) -> Option<&LagHistory> {
        self.of_share_groups.get(&(group, id)).map(|(.., history)| history)
    }

    fn sample_group(&mut self, world: &World, group: GroupIndex) {
        let topics = world.setup.topics_of(group);
        let first = world.on(topics[0], group);
        let of_topics = topics.iter().map(|topic| (world.on(*topic, group), ConsumerRole::Main));
        let of_side_topics = first.group().side_roles().into_iter().map(|role| (first, role));

        let mut flows = Vec::new();
        for (focus, role) in of_topics.chain(of_side_topics) {
            let reader = GroupReader::new(focus, role);
            for id in reader.partitions() {
                flows.extend(self.sample_partition(focus, &reader, id));
            }
        }

        let tolerance = Tolerance::of(first);
        for own in &flows {
            if let Some(Sampled { backlog, history }) = self.of_groups.get_mut(&(group, own.id)) {
                history.add(own.flow, own.of_consumer(&flows), backlog.waiting(), &tolerance);
            }
        }
    }

    /// Measures a backlog. It has no flow without a log, or if its consumer is new.
    fn sample_partition(&mut self, focus: Focus, reader: &GroupReader, id: PartitionId) -> Option<PartitionFlow> {
        let key = (focus.group, id);
        let Some(readable) = focus.world().readable(id) else {
            self.of_groups.remove(&key);
            return None;
        };
        let sampled = self.of_groups.or_insert_with(key, || {
            let mut backlog = reader.backlog(id, readable, None);
            // A consumer that is there from the first sample on is a new one, too.
            backlog.consumer = None;
            let history = LagHistory::default();
            Sampled { backlog, history }
        });
        let backlog = reader.backlog(id, readable, Some(&sampled.backlog));
        let earlier = std::mem::replace(&mut sampled.backlog, backlog);
        if backlog.consumer.is_some() && backlog.consumer != earlier.consumer {
            sampled.history.change_consumer(self.due_us);
            return None;
        }
        let (arrived, finished) = reader.change(readable, &earlier, &backlog);
        Some(PartitionFlow {
            id,
            consumer: backlog.consumer,
            flow: Flow::new(arrived, finished),
        })
    }

    fn sample_share_groups(&mut self, topic: Focus) {
        for (index, group) in topic.topic().share_groups.iter().enumerate() {
            for shared in topic.share_partitions(index) {
                let Some(id) = topic.topic_id().map(|topic| topic.partition_at(shared.partition)) else {
                    continue;
                };
                let Some(readable) = topic.world().readable(id) else {
                    continue;
                };
                let first = || (readable.end, shared.lag, LagHistory::default());
                let (end, waiting, history) = self.of_share_groups.or_insert_with((index, id), first);
                let arrived = readable
                    .log
                    .records_in(*end..readable.end, topic.share_skips_aborted(&group.name));
                let flow = Flow::new(arrived.cast_signed(), (*waiting + arrived).saturating_sub(shared.lag));
                history.add(flow, flow, shared.lag, &Tolerance::of(topic));
                *end = readable.end;
                *waiting = shared.lag;
            }
        }
    }
}

impl World {
    /// Takes the samples that are due by `moment`. Nothing must have happened since the first of them was due.
    #[inline]
    pub(crate) fn sample_progress(&mut self, moment: Micros) {
        while self.progress_samples.due_us <= moment {
            self.take_sample();
        }
    }

    #[cold]
    fn take_sample(&mut self) {
        let mut samples = std::mem::take(&mut self.progress_samples);
        for group in self.setup.group_indexes() {
            samples.sample_group(self, group);
        }
        for topic in &self.trace.statistics.shared {
            samples.sample_share_groups(self.on_topic(*topic));
        }
        samples.due_us += SAMPLE_US;
        self.progress_samples = samples;
    }
}

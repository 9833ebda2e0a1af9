//! Attributes each event to the counters of its topic or group.

use super::merge::Merge;
use super::{
    Event, Fact, FatalError, FatalErrors, Reads, ShareCounters, ShareFact, SlowestAck, TopicWrites, fatal_errors,
};
use crate::base::{GroupIndex, KeyId, Limits, Micros, NodeId, PartitionId, PerTopic, TopicId, TopicIndex, grown};
use crate::log::{Batch, Record};
use std::ops::Range;

/// The counters of each topic, and of each group for each topic that it reads. Topics and groups have the same indexes
/// as in the setup.
#[derive(Debug, Clone, Default)]
pub(crate) struct Statistics {
    /// The write counters, by topic index.
    writes: Vec<TopicWrites>,
    /// The id of each topic, by topic index; `None` until the topic is created.
    ids: Vec<Option<TopicId>>,
    /// The read counters of each pair of a group and a topic, sorted by group.
    reads: Vec<Reads>,
    /// The topic index of each producer.
    producers: Vec<TopicIndex>,
    /// For each consumer, the range of `reads` that belongs to its group.
    consumers: Vec<Range<usize>>,
    has_merges: bool,
    has_partials: bool,
    /// The index of the topic that MirrorMaker replicates from this region.
    pub(crate) mirrored: Option<TopicIndex>,
    /// The indexes of the topics that simulated share groups read.
    pub(crate) shared: Vec<TopicIndex>,
    pub(crate) fatal_errors: Vec<FatalErrors>,
}

impl PerTopic for TopicWrites {}
impl PerTopic for Option<TopicId> {}

impl Statistics {
    /// Adds a topic at the next index, and assigns the next `producers` producer numbers to it.
    pub(crate) fn add_topic(&mut self, producers: u8) {
        self.producers
            .extend(std::iter::repeat_n(TopicIndex(self.writes.len()), producers.into()));
        self.writes.push(TopicWrites::default());
        self.ids.push(None);
    }

    /// Subscribes the most recently added group to a topic. With `merge_timeout_us`, a merge step after the consumers
    /// puts the records back in order.
    pub(crate) fn subscribe(&mut self, topic: TopicIndex, group: GroupIndex, merge_timeout_us: Option<Micros>) {
        self.has_merges |= merge_timeout_us.is_some();
        self.reads.push(Reads {
            of: (topic, group),
            topic: self.ids[topic],
            merge: merge_timeout_us.map(|us| Box::new(Merge::new(us))),
            ..Reads::default()
        });
    }

    /// Subscribes a group that was added earlier to one more topic. The group must have no consumers.
    pub(crate) fn subscribe_later(&mut self, topic: TopicIndex, group: GroupIndex) {
        let index = self.reads.partition_point(|reads| reads.of.1 <= group);
        let reads = Reads {
            of: (topic, group),
            topic: self.ids[topic],
            ..Reads::default()
        };
        self.reads.insert(index, reads);
        for part in self.consumers.iter_mut().filter(|part| part.start >= index) {
            *part = part.start + 1..part.end + 1;
        }
    }

    /// Unsubscribes a group from a topic, if it reads that topic. The group must have no consumers.
    pub(crate) fn unsubscribe(&mut self, topic: TopicIndex, group: GroupIndex) {
        if let Some(index) = self.reads.iter().position(|reads| reads.of == (topic, group)) {
            self.reads.remove(index);
            for part in self.consumers.iter_mut().filter(|part| part.start > index) {
                *part = part.start - 1..part.end - 1;
            }
        }
    }

    /// Adds the next consumer to `group`. Consumers of a group's retry topics and dead-letter topic count as part of
    /// that group.
    pub(crate) fn add_consumer(&mut self, group: GroupIndex) {
        let before = |group| self.reads.partition_point(|reads| reads.of.1 < group);
        self.consumers.push(before(group)..before(GroupIndex(group.0 + 1)));
    }

    /// Resets the counters of a topic that was deleted and is created again.
    pub(crate) fn restart_topic(&mut self, topic: TopicIndex) {
        self.writes[topic] = TopicWrites::default();
        for reads in self.readers(topic) {
            // The merge step, which puts records back in order, survives. The sequence numbers go on in the new topic,
            // so it must remember what it has released.
            let mut merge = reads.merge.take();
            if let Some(merge) = &mut merge {
                merge.forget_in_flight();
            }
            *reads = Reads {
                // The indexes of the topic and the group.
                of: reads.of,
                merge,
                ..Reads::default()
            };
        }
    }

    /// Sets the id that the controller gave a topic.
    pub(crate) fn set_id(&mut self, topic: TopicIndex, id: TopicId) {
        self.ids[topic] = Some(id);
        self.readers(topic).for_each(|reads| reads.topic = Some(id));
    }

    pub(crate) fn id(&self, topic: TopicIndex) -> Option<TopicId> {
        self.ids[topic]
    }

    /// Returns the index in the setup of the topic with this id, or `None` for retry topics and Kafka's internal
    /// topics.
    pub(crate) fn topic_with(&self, id: TopicId) -> Option<TopicIndex> {
        self.ids.iter().position(|known| *known == Some(id)).map(TopicIndex)
    }

    pub(crate) fn writes(&self, topic: TopicIndex) -> &TopicWrites {
        &self.writes[topic]
    }

    /// Returns the read counters of a group for a topic, or `None` if the group does not read the topic.
    pub(crate) fn reads(&self, topic: TopicIndex, group: GroupIndex) -> Option<&Reads> {
        self.reads.iter().find(|reads| reads.of == (topic, group))
    }

    /// Returns the indexes of the groups that read a topic, in ascending order.
    pub(crate) fn groups_reading(&self, topic: TopicIndex) -> impl Iterator<Item = GroupIndex> {
        let own = self.reads.iter().filter(move |reads| reads.of.0 == topic);
        own.map(|reads| reads.of.1)
    }

    /// Returns the index of the topic that a producer writes to, or `None` if `node` is not a known producer.
    #[inline]
    pub(crate) fn topic_of(&self, node: NodeId) -> Option<TopicIndex> {
        let NodeId::Producer(number) = node else { return None };
        self.producers.get(usize::from(number).wrapping_sub(1)).copied()
    }

    /// Returns the group index of a consumer, or of the producer in its process (its relay). `None` for other nodes.
    #[inline]
    pub(crate) fn group_of(&self, node: NodeId) -> Option<GroupIndex> {
        self.part_of(node).next().map(|first| self.reads[first].of.1)
    }

    /// The range of `reads` that belongs to the group of a consumer or its relay. Empty for other nodes.
    #[inline]
    fn part_of(&self, node: NodeId) -> Range<usize> {
        let (NodeId::Consumer(number) | NodeId::Relay(number)) = node else {
            return 0..0;
        };
        self.consumers
            .get(usize::from(number).wrapping_sub(1))
            .cloned()
            .unwrap_or(0..0)
    }

    fn readers(&mut self, topic: TopicIndex) -> impl Iterator<Item = &mut Reads> {
        self.reads.iter_mut().filter(move |reads| reads.of.0 == topic)
    }

    #[inline]
    fn writes_of(&mut self, producer: NodeId) -> Option<&mut TopicWrites> {
        let topic = self.topic_of(producer)?;
        self.writes.get_mut(topic.0)
    }

    /// Returns the read counters of the consumer's group for the topic of `partition`. If the group reads only one
    /// topic, every partition counts for that topic, because only such a group has retry topics.
    #[inline]
    fn reads_of(&mut self, consumer: NodeId, partition: PartitionId) -> Option<&mut Reads> {
        let part = self.part_of(consumer);
        match &mut self.reads[part] {
            [only] => Some(only),
            several => several.iter_mut().find(|reads| reads.topic == Some(partition.topic)),
        }
    }

    /// Makes the groups of a topic count processed records by key.
    pub(crate) fn count_partials(&mut self, topic: TopicIndex) {
        self.has_partials = true;
        self.readers(topic).for_each(Reads::count_partials);
    }

    /// Returns whether any group counts processed records by key.
    pub(crate) fn counts_partials(&self) -> bool {
        self.has_partials
    }

    /// Counts a record that a consumer's application processed, under its key.
    pub(crate) fn count_partial(&mut self, consumer: NodeId, partition: PartitionId, record: &Record) {
        if let Some(reads) = self.reads_of(consumer, partition) {
            reads.add_by_key(consumer, partition, record);
        }
    }

    /// Reports that an application has skipped a record, or stored it in the DLQ, `waited_us` after its first `send()`.
    pub(crate) fn given_up(&mut self, consumer: NodeId, partition: PartitionId, waited_us: Micros) {
        if let Some(reads) = self.reads_of(consumer, partition) {
            reads.longest_given_up_us = reads.longest_given_up_us.max(waited_us);
        }
    }

    /// The merge steps that wait for the records of a producer.
    fn merges(&mut self, producer: NodeId) -> impl Iterator<Item = &mut Box<Merge>> {
        // No group reads the fallback index, so any other node has no merge steps.
        let topic = self.topic_of(producer).unwrap_or(TopicIndex(usize::MAX));
        self.readers(topic).filter_map(|reads| reads.merge.as_mut())
    }

    /// Reports that a producer will never send the record with this sequence number.
    pub(crate) fn never_sent(&mut self, producer: NodeId, subject: KeyId, sequence: u32, now: Micros) {
        for merge in self.merges(producer) {
            merge.advance(now);
            merge.never_comes(subject, sequence, now);
        }
    }

    /// Reports an acknowledgement. `sent_us` is the time of `send()` for its first record.
    #[inline]
    pub(crate) fn acknowledged(&mut self, producer: NodeId, partition: u16, sent_us: Micros, now: Micros) {
        if let Some(writes) = self.writes_of(producer) {
            writes.ledger.acknowledged(SlowestAck {
                partition,
                sent_us,
                acknowledged_us: now,
            });
        }
    }

    /// Counts a batch of a consumer's application or of a system around Kafka when its leader appends it. The writer may
    /// die before it gets the response.
    #[inline]
    pub(crate) fn count_append(&mut self, partition: PartitionId, batch: &Batch) {
        if matches!(batch.producer, NodeId::Relay(_) | NodeId::System(_))
            && batch.marker().is_none()
            && let Some(topic) = self.topic_with(partition.topic)
        {
            self.writes[topic].add_relayed(partition.index, batch.len());
        }
    }

    /// Reports the marker that a leader is about to append.
    pub(crate) fn decided(&mut self, decision: super::Decision) {
        if let Some(topic) = self.topic_with(decision.partition.topic) {
            self.writes[topic].decisions.push(decision);
        }
    }

    /// Reports records that a broker has acknowledged to a consumer's application or to a system around Kafka.
    pub(crate) fn relayed(&mut self, partition: PartitionId, records: &[Record]) {
        if let Some(topic) = self.topic_with(partition.topic) {
            let acknowledged = grown(&mut self.writes[topic].identities.acknowledged, partition.index.into());
            for record in records {
                acknowledged.insert(record.subject, record.sequence);
            }
        }
    }

    pub(crate) fn share_counters(&mut self, partition: PartitionId) -> Option<&mut ShareCounters> {
        let topic = self
            .shared
            .iter()
            .find(|topic| self.ids[**topic] == Some(partition.topic))?;
        Some(&mut self.writes[*topic].share)
    }

    /// Reports records that retention, compaction or DeleteRecords has removed. `deltas` are offsets within the batch.
    pub(crate) fn expired(&mut self, partition: PartitionId, batch: &Batch, deltas: Range<u32>) {
        if let Some(writes) = self.writes_of(batch.producer) {
            // The ledger knows the records of a simulated producer by their ordinals. Each replica reports a removal,
            // and `expire` is true only for the first.
            let ordinals = batch.ordinal.saturating_add(deltas.start)..batch.ordinal.saturating_add(deltas.end);
            if writes.ledger.expire(batch.producer, partition.index, ordinals) {
                writes
                    .identities
                    .removed
                    .extend(batch.records_at(deltas).iter().map(Record::id));
            }
        } else if batch.payload().is_none()
            && let Some(topic) = self.topic_with(partition.topic)
        {
            // An application or a system wrote these. Real clients, whose batches have a payload, have a ledger of
            // their own. `removed` has the records of all writers, and `expired` only these.
            let records = batch.records_at(deltas).iter().map(Record::id);
            self.writes[topic].identities.expired.extend(records.clone());
            self.writes[topic].identities.removed.extend(records);
        }
    }

    /// Reports records that retention or DeleteRecords has removed, and that were not aborted. `deltas` are offsets
    /// within the batch. They are tracked only for topics that a share group reads or MirrorMaker replicates.
    pub(crate) fn deleted(&mut self, partition: PartitionId, batch: &Batch, deltas: Range<u32>) {
        if let Some(share) = self.share_counters(partition) {
            for record in batch.records_at(deltas.clone()) {
                grown(&mut share.deleted, partition.index.into()).insert(record.subject, record.sequence);
            }
        }
        if let Some(topic) = self.mirrored.filter(|topic| self.ids[*topic] == Some(partition.topic)) {
            for record in batch.records_at(deltas) {
                self.writes[topic]
                    .identities
                    .deleted
                    .insert(record.subject, record.sequence);
            }
        }
    }

    /// Reports an error that ends the process of a node.
    pub(crate) fn fatal_error(&mut self, node: NodeId, error: FatalError, now: Micros) {
        fatal_errors::add(&mut self.fatal_errors, node, error, now);
    }

    /// Adds an event to the counters of its topic or group.
    #[inline(always)]
    pub(super) fn add(&mut self, event: &Event) {
        match (event.node, event.fact) {
            // This is a network message, which only the totals of the run count.
            (_, Fact::Sent(_)) => {}
            (NodeId::Producer(_), _) => {
                if let Some(writes) = self.writes_of(event.node) {
                    writes.add(event);
                }
                // The merge step of a group, which puts records back in order, waits for those that were sent.
                if self.has_merges {
                    self.merges(event.node).for_each(|merge| merge.add(event));
                }
            }
            // A real client can name any partition, so its index needs a bound.
            (
                NodeId::External(client),
                Fact::RecordSent { partition, .. } | Fact::BatchAcknowledged { partition, .. },
            ) if partition.index < Limits::MAX_PARTITIONS => {
                if let Some(topic) = self.topic_with(partition.topic) {
                    self.writes[topic].add_real(client, event);
                }
            }
            (
                NodeId::Consumer(_),
                Fact::RecordProcessed {
                    partition,
                    subject,
                    sequence,
                    latency_us,
                    ..
                },
            ) => {
                if let Some(reads) = self.reads_of(event.node, partition) {
                    reads.add_processed(event.at, partition, (subject, sequence), latency_us);
                    reads.follow(event);
                }
            }
            (NodeId::Consumer(_), _) => {
                // The group has one entry in `reads` for each of its topics. An event without a partition counts for
                // all of them. A single entry gets every event, even one about a retry topic.
                let of_group = self.part_of(event.node);
                let has_several_topics = of_group.len() > 1;
                let partition = if has_several_topics {
                    event.fact.partition()
                } else {
                    None
                };
                for reads in &mut self.reads[of_group] {
                    if partition.is_none_or(|partition| reads.topic == Some(partition.topic)) {
                        reads.add_commit_or_failure(event);
                        reads.follow(event);
                    }
                }
            }
            (
                _,
                Fact::LeaderElected { partition, .. }
                | Fact::Truncated { partition, .. }
                | Fact::Share(ShareFact { partition, .. })
                | Fact::ShareFailed { partition, .. }
                | Fact::ShareProcessed { partition, .. },
            ) => {
                if let Some(topic) = self.topic_with(partition.topic) {
                    self.writes[topic].add(event);
                }
            }
            _ => {}
        }
    }

    /// For tests of the invariants: makes the merge steps report one finished record too many per subject.
    pub(crate) fn corrupt_merge(&mut self) {
        self.merges(NodeId::Producer(1)).for_each(|merge| merge.corrupt());
    }
}

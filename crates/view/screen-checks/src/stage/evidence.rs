//! The facts that milestones and symptoms are checked against. They come from the trace, the logs and the metadata.

use super::counters::Tally;
use crate::screen::{EventCounts, removed_after_fetch};
use partitura_engine::base::{BrokerId, EventId, KeyId, Micros, NodeId, Offset, PartitionId, RecordId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// How far back a trend may look. The page holds a trend for a while, so that it does not flicker.
const TREND_US: Micros = 6_000_000;
/// The longest time that the engine bases a trend on.
const LONGEST_TREND_US: Micros = 30_000_000;

/// What has happened to the shown topic and group.
#[derive(Debug, Clone, Default)]
pub(super) struct Evidence {
    seen: EventId,
    /// The elections, the changes of an ISR, the fencing of brokers, and the removals of members.
    pub(super) changes: Vec<Event>,
    /// What the group has done last with each record, and how often it has failed.
    pub(super) fates: BTreeMap<RecordId, (Option<Fact>, u32)>,
    /// When each subject last went to each partition.
    pub(super) sent_us: BTreeMap<(KeyId, u16), Micros>,
    pub(super) counts: EventCounts,
    pub(super) tally: Tally,
    /// The lag of each partition at the last moments, the oldest first.
    lags: VecDeque<(Micros, Vec<u64>)>,
    /// When each record was sent that has neither been acknowledged nor failed, by partition.
    pub(super) unacknowledged: BTreeMap<(u16, NodeId), VecDeque<Micros>>,
    /// When the record was sent that each partition has acknowledged last.
    pub(super) acknowledged_send_us: BTreeMap<u16, Micros>,
    pub(super) has_failed_sends: bool,
    pub(super) has_blocked_sends: bool,
    pub(super) has_refused_clients: bool,
    /// The records that have failed, and that the group has not got past. Unlike those of `counts`, they outlast their
    /// consumer, because the next owner of their partition begins with them.
    pub(super) unfinished: BTreeSet<(PartitionId, Offset)>,
    /// The consumer that last got a position in each partition. A former owner can believe that it still has one.
    readers: BTreeMap<PartitionId, NodeId>,
    /// The committed offsets that a coordinator had last. They still hold while the group has none.
    commits: BTreeMap<PartitionId, Option<Offset>>,
    /// The partition to which each subject last went with its plain key.
    pub(super) homes: BTreeMap<KeyId, u16>,
}

impl Evidence {
    /// Adds the events since the last call.
    pub(super) fn catch_up(&mut self, focus: Focus) {
        self.counts.catch_up(focus);
        for event in focus.trace().since(self.seen) {
            self.seen = event.id;
            self.tally.add(event, focus);
            self.count_write(event, focus);
            if let NodeId::Consumer(number) = event.node
                && focus.is_of_group(event)
                && focus.consumer_app(number).is_some()
            {
                self.count_read(event);
            }
        }
    }

    /// Reads the lag of each partition.
    pub(super) fn note_lags(&mut self, focus: Focus) {
        // Remember the committed offsets, because they still hold while the group has no coordinator.
        for id in partitions(focus) {
            if let Some(committed) = focus.committed_offset(focus.group().name(), id) {
                self.commits.insert(id, committed);
            }
        }
        // Keep a sliding window of lags, for what is said about a trend.
        self.lags.retain(|(at_us, _)| at_us + TREND_US >= focus.now());
        self.lags.push_back((focus.now(), self.read_lags(focus)));
    }

    /// Records an event of the cluster or a producer. `unacknowledged` has the send time of each record that has no
    /// result yet, and `finish_sends` removes the oldest of those.
    fn count_write(&mut self, event: &Event, focus: Focus) {
        let is_shown = |partition: PartitionId| Some(partition.topic) == focus.topic_id();
        match event.fact {
            Fact::LeaderElected { partition, .. }
            | Fact::LeaderLost { partition, .. }
            | Fact::IsrChanged { partition, .. }
                if is_shown(partition) =>
            {
                self.changes.push(*event);
            }
            Fact::BrokerFenced { .. } | Fact::MemberRemoved { .. } | Fact::PollTimedOut => self.changes.push(*event),
            Fact::RecordSent {
                partition,
                key,
                subject,
                ..
            } if is_shown(partition) => {
                self.sent_us.insert((subject, partition.index), event.at);
                // Only a plain key shows the subject's usual partition.
                if key == Some(subject) {
                    self.homes.insert(subject, partition.index);
                }
                self.unacknowledged
                    .entry((partition.index, event.node))
                    .or_default()
                    .push_back(event.at);
            }
            Fact::BatchAcknowledged { partition, records, .. } if is_shown(partition) => {
                if let Some(last_sent_us) = self.finish_sends(partition, event.node, records) {
                    self.acknowledged_send_us.insert(partition.index, last_sent_us);
                }
            }
            Fact::RecordsFailed { partition, records, .. } if is_shown(partition) => {
                self.has_failed_sends = true;
                self.finish_sends(partition, event.node, records);
            }
            Fact::RecordsAbandoned { partition, records, .. } if is_shown(partition) => {
                self.finish_sends(partition, event.node, records);
            }
            Fact::SendBlocked => self.has_blocked_sends = true,
            Fact::SendTimedOut
            | Fact::SourceDropped { .. }
            | Fact::RecordTooLarge { .. }
            | Fact::KeyRequired { .. } => self.has_failed_sends = true,
            Fact::NotAuthorized { .. } | Fact::AuthenticationFailed { .. } => {
                self.has_failed_sends = true;
                self.has_refused_clients = true;
            }
            Fact::ClientRefused { .. } | Fact::Denied { .. } => self.has_refused_clients = true,
            _ => {}
        }
    }

    /// Removes the oldest sends of a producer, and returns the time of the last of them.
    fn finish_sends(&mut self, partition: PartitionId, producer: NodeId, records: u32) -> Option<Micros> {
        let sends = self.unacknowledged.entry((partition.index, producer)).or_default();
        sends.drain(..sends.len().min(records as usize)).next_back()
    }

    /// Records an event of one of the shown group's consumers.
    fn count_read(&mut self, event: &Event) {
        // Track who reads each partition, and which failed records the group has not got past.
        match event.fact {
            Fact::PositionSet { partition, .. } => _ = self.readers.insert(partition, event.node),
            Fact::AttemptFailed { partition, offset, .. }
            | Fact::ForwardFailed {
                partition,
                offset,
                is_resent: false,
                ..
            } => _ = self.unfinished.insert((partition, offset)),
            Fact::RecordProcessed { partition, offset, .. }
            | Fact::RecordSkipped { partition, offset, .. }
            | Fact::RecordSentOn { partition, offset, .. } => _ = self.unfinished.remove(&(partition, offset)),
            _ => {}
        }

        match event.fact {
            Fact::AttemptFailed { subject, sequence, .. } => self.fates.entry((subject, sequence)).or_default().1 += 1,
            Fact::RecordProcessed { subject, sequence, .. }
            | Fact::RecordSkipped { subject, sequence, .. }
            | Fact::RecordStoredOn { subject, sequence, .. } => {
                self.fates.entry((subject, sequence)).or_default().0 = Some(event.fact);
            }
            _ => {}
        }
    }

    /// Counts the records below each partition's high watermark that the group has not processed.
    fn read_lags(&self, focus: Focus) -> Vec<u64> {
        let lag = |id: PartitionId| {
            let replicas = focus.brokers().filter_map(|broker| broker.replica(id));
            // After an unclean election, a former leader has a higher watermark than the log that is read.
            let elected = leader(focus, id).and_then(|broker| focus.running_broker(broker)?.replica(id));
            let highest = || replicas.max_by_key(|replica| (replica.high_watermark, replica.is_leader()));
            let Some(replica) = elected.filter(|replica| replica.is_leader()).or_else(highest) else {
                return 0;
            };
            let committed = self.commits.get(&id).copied().flatten();
            // A group without a commit has all records ahead of it.
            let next = self.position(focus, id).or(committed).unwrap_or(Offset::ZERO);
            // The lag leaves out what the log has removed, unless the consumer has fetched it before.
            if replica.log.may_have_removed(next) {
                let stored = replica.log.records_in(next..replica.high_watermark, false);
                return stored + removed_after_fetch(focus, id, &replica.log);
            }
            replica.high_watermark.since(next).offsets()
        };
        partitions(focus).map(lag).collect()
    }

    fn position(&self, focus: Focus, id: PartitionId) -> Option<Offset> {
        let reader = self.readers.get(&id).filter(|node| focus.is_alive(**node))?;
        let mut owned = focus.consumer(reader.number())?.owned();
        Some(
            owned
                .find(|owned| owned.partition == id && owned.has_position)?
                .processed,
        )
    }

    /// The lag of a partition over the last seconds, the oldest first.
    pub(super) fn recent_lags(&self, index: u16) -> impl Iterator<Item = u64> {
        self.lags
            .iter()
            .filter_map(move |(_, lags)| lags.get(usize::from(index)).copied())
    }

    /// The lag of a partition now.
    pub(super) fn lag(&self, index: u16) -> u64 {
        self.recent_lags(index).last().unwrap_or(0)
    }

    /// Whether a partition has a lag, which has grown at some time in the last seconds. A quiet partition that its
    /// consumer neglects may have got its last record before those.
    pub(super) fn falls_behind(&self, index: u16) -> bool {
        let lags = Vec::from_iter(self.recent_lags(index));
        let has_grown = lags.windows(2).any(|pair| pair[1] > pair[0]);
        let now = self.lags.back().map_or(0, |(at_us, _)| *at_us);
        let mut sends = self.sent_us.iter().filter(|((_, to), _)| *to == index);
        let is_neglected = lags.is_sorted() && sends.any(|(_, at_us)| at_us + LONGEST_TREND_US >= now);
        self.lag(index) > 0 && (has_grown || is_neglected) && lags.iter().any(|lag| *lag >= 5)
    }

    /// Whether this partition of the shown topic has a failed record that the group has not got past.
    pub(super) fn is_blocked(&self, focus: Focus, index: u16) -> bool {
        let id = focus.topic_id().map(|topic| topic.partition_at(index));
        self.unfinished.iter().any(|(partition, _)| Some(*partition) == id)
    }
}

/// The partitions of the shown topic.
pub(super) fn partitions(focus: Focus) -> impl Iterator<Item = PartitionId> {
    let ids = focus.world().authoritative_image().partitions.keys().copied();
    ids.filter(move |id| Some(id.topic) == focus.topic_id())
}

pub(super) fn leader(focus: Focus, id: PartitionId) -> Option<BrokerId> {
    focus.authoritative_image().partitions.get(&id)?.leader
}

/// Whether more than half of the controllers run.
pub(super) fn has_majority(focus: Focus) -> bool {
    let all = focus.setup().controllers;
    let running = (1..=all).filter(|number| focus.is_running(NodeId::Controller(*number)));
    2 * running.count() > all.into()
}

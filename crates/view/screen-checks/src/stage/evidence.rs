//! The facts that sentences are checked against. They come from the trace, the logs and the metadata.

use super::counters::Tally;
use crate::screen::{EventCounts, removed_after_fetch};
use partitura_engine::apps::application::{ConsumerRole, Destination};
use partitura_engine::base::{BrokerId, EventId, KeyId, Micros, NodeId, Offset, PartitionId, RecordId};
use partitura_engine::log::FailureWhy;
use partitura_engine::setup::Setup;
use partitura_engine::sim::{Command, Focus};
use partitura_engine::trace::{Event, Fact};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::RangeInclusive;

/// How far back a sentence about a trend may look. The page holds a trend for a while, so that it does not flicker.
const TREND_US: Micros = 6_000_000;

/// What has happened to the shown topic and group.
#[derive(Debug, Clone, Default)]
pub(super) struct Evidence {
    seen: EventId,
    /// The commands of the last action.
    pub(super) commands: Vec<Command>,
    pub(super) before: Before,
    pub(super) since: Since,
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
    /// When the group last processed a record of each partition.
    pub(super) processed_us: BTreeMap<u16, Micros>,
    /// The consumer that last got a position in each partition. A former owner can believe that it still has one.
    readers: BTreeMap<PartitionId, NodeId>,
    /// The committed offsets that a coordinator had last. They still hold while the group has none.
    commits: BTreeMap<PartitionId, Option<Offset>>,
    /// The partition to which each subject last went with its plain key.
    pub(super) homes: BTreeMap<KeyId, u16>,
}

/// The state just before the last action.
#[derive(Debug, Clone, Default)]
pub(super) struct Before {
    pub(super) at_us: Micros,
    pub(super) consumers: u8,
    pub(super) rate: u32,
    pub(super) setup: Setup,
    pub(super) leaders: Vec<Option<BrokerId>>,
    pub(super) had_majority: bool,
    pub(super) lags: Vec<u64>,
    pub(super) blocked: BTreeSet<u16>,
    pub(super) was_salted: bool,
    pub(super) lost: Option<RangeInclusive<u64>>,
    pub(super) without_effect: u64,
    pub(super) refused: u64,
}

/// The events since the last action.
#[derive(Debug, Clone, Default)]
pub(super) struct Since {
    /// The number of records sent, by subject, partition, and whether their key was more than the subject.
    pub(super) sent: BTreeMap<(KeyId, u16, bool), u64>,
    pub(super) poisoned: BTreeSet<RecordId>,
    pub(super) has_retried_pill: bool,
    pub(super) has_dead_pill: bool,
    pub(super) has_skipped_pill: bool,
    pub(super) redriven: Vec<RecordId>,
    /// The events of the commands that were executed.
    pub(super) command_events: Vec<Event>,
}

impl Evidence {
    /// Saves the state just before an action, and starts to collect the events since it.
    pub(super) fn before_action(&mut self, focus: Focus) {
        self.catch_up(focus);
        let failing = self.unfinished.iter().map(|(partition, _)| *partition);
        self.before = Before {
            at_us: focus.now(),
            consumers: focus.desired_consumers(),
            rate: focus.rate(),
            setup: focus.setup().clone(),
            leaders: partitions(focus).map(|id| leader(focus, id)).collect(),
            had_majority: has_majority(focus),
            lags: self.read_lags(focus),
            blocked: failing
                .filter(|id| Some(id.topic) == focus.topic_id())
                .map(|id| id.index)
                .collect(),
            lost: self.tally.lost(focus),
            was_salted: focus.key_rule().has_salt(),
            without_effect: focus.actions_without_effect(),
            refused: focus.refused_requests(),
        };
        self.since = Since::default();
    }

    /// Adds the events since the last call.
    pub(super) fn catch_up(&mut self, focus: Focus) {
        self.counts.catch_up(focus);
        for event in focus.trace().since(self.seen) {
            self.seen = event.id;
            self.tally.add(event, focus);
            self.count_write(event, focus);
            if let NodeId::Consumer(number) = event.node
                && focus.is_of_group(event)
                && let Some(app) = focus.consumer_app(number)
            {
                self.count_read(event, app.role(), focus);
            }
        }
        // Remember the committed offsets, because they still hold while the group has no coordinator.
        for id in partitions(focus) {
            if let Some(committed) = focus.committed_offset(focus.group().name(), id) {
                self.commits.insert(id, committed);
            }
        }
        // Keep a sliding window of lags, for headlines about a trend.
        self.lags.retain(|(at_us, _)| at_us + TREND_US >= focus.now());
        self.lags.push_back((focus.now(), self.read_lags(focus)));
    }

    /// Records an event of a command or a producer. `unacknowledged` has the send time of each record that has no
    /// result yet, and `finish_sends` removes the oldest of those.
    fn count_write(&mut self, event: &Event, focus: Focus) {
        let is_shown = |partition: PartitionId| Some(partition.topic) == focus.topic_id();
        match event.fact {
            Fact::Commanded(_) => self.since.command_events.push(*event),
            Fact::RecordSent {
                partition,
                key,
                subject,
                ..
            } if is_shown(partition) => {
                // The key is salted, compound or missing. Only a plain key shows the subject's usual partition, its
                // home.
                let is_derived = key != Some(subject);
                *self
                    .since
                    .sent
                    .entry((subject, partition.index, is_derived))
                    .or_default() += 1;
                if !is_derived {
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

    /// Records an event of one of the shown group's consumers, which has this `role`.
    fn count_read(&mut self, event: &Event, role: ConsumerRole, focus: Focus) {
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

        // Track progress, and what has become of poison pills and dead letters since the last action.
        let since = &mut self.since;
        match event.fact {
            Fact::RecordProcessed { partition, .. } if Some(partition.topic) == focus.topic_id() => {
                self.processed_us.insert(partition.index, event.at);
            }
            Fact::AttemptFailed {
                subject,
                sequence,
                why: FailureWhy::Poison,
                ..
            } => _ = since.poisoned.insert((subject, sequence)),
            Fact::RecordSkipped { subject, sequence, .. } => {
                since.has_skipped_pill |= since.poisoned.contains(&(subject, sequence));
            }
            // `RecordStoredOn` means that a consumer has written the record to another topic. For the consumer of the
            // DLQ, that is a redrive.
            Fact::RecordStoredOn { subject, sequence, .. } if role == ConsumerRole::DeadLetter => {
                since.redriven.push((subject, sequence));
            }
            Fact::RecordStoredOn {
                to,
                why: FailureWhy::Poison,
                ..
            } => {
                since.has_retried_pill |= matches!(to, Destination::Tier(_));
                since.has_dead_pill |= to == Destination::DeadLetters;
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

    /// Whether a partition has a lag, which has grown at some time in the last seconds.
    pub(super) fn falls_behind(&self, index: u16) -> bool {
        let lags = Vec::from_iter(self.recent_lags(index));
        self.lag(index) > 0 && lags.windows(2).any(|pair| pair[1] > pair[0]) && lags.iter().any(|lag| *lag >= 5)
    }

    /// Whether this partition of the shown topic has a failed record that the group has not got past.
    pub(super) fn is_blocked(&self, focus: Focus, index: u16) -> bool {
        let id = focus.topic_id().map(|topic| topic.partition_at(index));
        self.unfinished.iter().any(|(partition, _)| Some(*partition) == id)
    }

    /// Whether a consumer is retrying such a record now.
    pub(super) fn is_failing(&self, focus: Focus, index: u16) -> bool {
        let id = focus.topic_id().map(|topic| topic.partition_at(index));
        self.counts.failing.iter().any(|record| Some(record.partition) == id)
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

/// The broker that the page calls by this number.
pub(super) fn broker_called(focus: Focus, number: u64) -> Option<BrokerId> {
    let mut ids = (1..=focus.setup().brokers).map(BrokerId);
    ids.find(|id| u64::from(focus.names().brokers.of(*id)) == number)
}

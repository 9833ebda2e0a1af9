//! Consumers notice truncated logs.

use crate::{CheckContext, Invariant, InvariantError, PartitionHistory, Waiver};
use partitura_engine::base::{KeyId, LeaderEpoch, NodeId, Offset, PartitionId};
use partitura_engine::client::consumer::{Consumer, TruncationDetection};
use partitura_engine::trace::{Event, Fact, PositionWhy};
use smart_default::SmartDefault;
use std::collections::BTreeMap;

/// **A consumer does not silently continue after lost records**: if an unclean election has replaced records that it
/// has processed, it is notified before it gets the following ones (KIP-320, `OffsetsForLeaderEpoch`,
/// `SubscriptionState.maybeValidatePosition`). The same holds for a member that starts from a committed offset with a
/// leader epoch. `truncation.detection` says which of these two cases a consumer detects.
///
/// Does not apply after a `seek()` back to a record that was fetched but not processed. `KafkaConsumer.seek` with only
/// an offset has no epoch, so nothing is compared ("this will ensure we skip validation"). Such a seek is recognized by
/// a repeated fetch.
#[derive(Debug, Default)]
pub(super) struct Rule {
    readings: BTreeMap<(NodeId, PartitionId), ReaderProgress>,
}

/// A consumer's progress in a partition since its position was last set.
#[derive(Debug, SmartDefault)]
struct ReaderProgress {
    /// The offset after the last fetched record.
    #[default(Offset::ZERO)]
    fetched: Offset,
    /// Leader epoch of the last fetched record.
    epoch: Option<LeaderEpoch>,
    /// The last processed record.
    last: Option<Processed>,
    /// The committed offset that the consumer started from, with its leader epoch. Cleared when the consumer processes
    /// a record.
    resumed: Option<(Offset, LeaderEpoch)>,
    /// The offset at which the consumer continued after it detected a truncation. Earlier records had already been
    /// polled, and are still processed.
    #[default(Offset::ZERO)]
    continued_at: Offset,
}

impl ReaderProgress {
    /// Whether the consumer's last fetch was served from a log that an unclean election has replaced. The new log can
    /// have one of those records at the same offset by chance, from an earlier attempt of its producer.
    fn is_of_former_log(&self, history: &PartitionHistory) -> bool {
        let Some(epoch) = self.epoch else { return false };
        let epoch_before = |end: Offset| Some(history.committed_at(end.previous()?)?.leader_epoch);
        match epoch_before(self.fetched) {
            Some(there) => there < epoch,
            // The former log was longer than the new one.
            None => epoch_before(history.committed_end()).is_some_and(|last| last != epoch),
        }
    }
}

/// A processed record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Processed {
    offset: Offset,
    subject: KeyId,
    sequence: u32,
    /// An upper bound of the record's leader epoch. The same record in a later epoch is a producer retry that got the
    /// same offset by chance.
    epoch: Option<LeaderEpoch>,
}

impl Invariant for Rule {
    /// Follows what each consumer fetches and processes, and checks that none reads on past a truncation without
    /// noticing it (KIP-320).
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for event in context.events() {
            match event.fact {
                Fact::PositionSet {
                    partition,
                    offset,
                    why: PositionWhy::Committed,
                } => {
                    // The consumer must validate the committed offset against the leader epoch stored with it.
                    let reading = ReaderProgress {
                        resumed: committed_epoch(event.node, partition, offset, context).map(|epoch| (offset, epoch)),
                        ..ReaderProgress::default()
                    };
                    self.readings.insert((event.node, partition), reading);
                }
                Fact::PositionSet { partition, .. }
                | Fact::PartitionRevoked { partition }
                | Fact::PartitionLost { partition } => {
                    // The next record need not follow the last one.
                    self.readings.remove(&(event.node, partition));
                }
                Fact::LogTruncationDetected { partition, to } => {
                    let reading = ReaderProgress {
                        continued_at: to,
                        ..ReaderProgress::default()
                    };
                    self.readings.insert((event.node, partition), reading);
                }
                Fact::RecordsFetched {
                    partition,
                    base_offset,
                    records,
                } => {
                    let reading = self.readings.entry((event.node, partition)).or_default();
                    if base_offset < reading.fetched {
                        // A repeated fetch follows a `seek()` back, which skips the validation.
                        reading.last = None;
                        reading.resumed = None;
                    }
                    reading.fetched = base_offset + u64::from(records);
                    reading.epoch = epoch_of(event.node, partition, context);
                }
                Fact::RecordProcessed {
                    partition,
                    offset,
                    subject,
                    sequence,
                    ..
                } => {
                    let reading = self.readings.entry((event.node, partition)).or_default();
                    // Records that were polled before the consumer noticed a truncation are still processed.
                    if offset < reading.continued_at {
                        continue;
                    }
                    // Workers also finish records from before the position was set back. The last fetch does not
                    // tell their epoch.
                    let now = Processed {
                        offset,
                        subject,
                        sequence,
                        epoch: if offset < reading.fetched { reading.epoch } else { None },
                    };
                    let before = reading.last.replace(now);
                    // The log must still have the previous record, unless both were fetched from a log that is now
                    // replaced.
                    if let Some(before) = before.filter(|before| before.offset + 1 == offset) {
                        check_continuity(event, partition, now, context, |history| {
                            has(history, before) == Some(false) && !reading.is_of_former_log(history)
                        })?;
                    }
                    // After a start from a committed offset, the record before it must not be of a later epoch than the
                    // commit.
                    if let Some((_, epoch)) = reading.resumed.take().filter(|(at, _)| *at == offset && offset > 0) {
                        check_continuity(event, partition, now, context, |history| {
                            history
                                .committed_at(offset - 1)
                                .is_some_and(|entry| entry.leader_epoch > epoch)
                        })?;
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }
}

/// Whether the log has this record. `None` if it has no committed record at that offset.
fn has(history: &PartitionHistory, record: Processed) -> Option<bool> {
    let entry = history.committed_at(record.offset)?;
    let (_, stored) = entry.record_at(record.offset)?;
    let is_later = record.epoch.is_some_and(|epoch| entry.leader_epoch > epoch);
    Some((stored.subject, stored.sequence) == (record.subject, record.sequence) && !is_later)
}

/// Fails if the consumer has read past a truncation without noticing: the log has the record `now`, but `is_replaced`
/// says that the record before it was replaced.
fn check_continuity(
    event: &Event,
    id: PartitionId,
    now: Processed,
    context: &CheckContext,
    is_replaced: impl Fn(&PartitionHistory) -> bool,
) -> Result<(), InvariantError> {
    let Some(history) = context.history.partition(id) else {
        return Ok(());
    };
    // A leader forgets the epochs before its log start offset, so it cannot tell where they ended.
    if !context.count_unless_waived((now.offset <= history.deleted_before()).then_some(Waiver::Removed)) {
        return Ok(());
    }
    // If the log lacks `now` too, it was fetched before the election or from the previous leader, and the consumer
    // cannot know yet. Some client libraries never detect a truncation.
    if has(history, now) == Some(true)
        && is_replaced(history)
        && detection(event.node, context) != Some(TruncationDetection::Never)
    {
        let partition = context.name_of(id);
        let message = format!(
            "{} reads on at {partition}@{}, and what it has read before that is not there any more",
            event.node, now.offset
        );
        return Err(InvariantError::at(event.id, message));
    }
    Ok(())
}

fn consumer_of<'a>(node: NodeId, context: &'a CheckContext) -> Option<&'a Consumer> {
    let NodeId::Consumer(number) = node else { return None };
    let group = context.world.group_of(node)?;
    let (_, consumer) = context.world.consumers_of(group).find(|(of, _)| *of == number)?;
    Some(consumer)
}

fn detection(node: NodeId, context: &CheckContext) -> Option<TruncationDetection> {
    Some(consumer_of(node, context)?.config().truncation_detection)
}

/// Returns the leader epoch that `__consumer_offsets` has for the offset that a consumer starts from. `None` if there
/// is none, or the consumer need not validate it.
fn committed_epoch(
    node: NodeId,
    partition: PartitionId,
    offset: Offset,
    context: &CheckContext,
) -> Option<LeaderEpoch> {
    let group = context.world.group_of(node)?;
    let committed = context.history.offsets().of(group, partition)?;
    // Not every client validates a committed offset. And under a waiver, the stored commit may not be the one it got.
    let must_validate = detection(node, context) == Some(TruncationDetection::Always)
        && context.history.commit_waiver(group, context.world).is_none();
    if must_validate && committed.offset == offset {
        committed.leader_epoch
    } else {
        None
    }
}

/// Leader epoch of the last fetched record.
fn epoch_of(node: NodeId, partition: PartitionId, context: &CheckContext) -> Option<LeaderEpoch> {
    let owned = consumer_of(node, context)?
        .owned()
        .find(|owned| owned.partition == partition)?;
    owned.last_epoch
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::base::NodeSet;
    use partitura_engine::command::ProcessFault;
    use partitura_engine::node::Bug;
    use partitura_engine::setup::{ScopedSetting, apply_all};
    use partitura_engine::sim::Command;

    #[test]
    fn a_consumer_without_an_epoch_reads_on() {
        // While the consumers are cut off, the last replica loses its disk, and other records take the offsets of
        // those that were read.
        let process = |node, fault| Command::Process { node, fault };
        let cut = Command::Cut {
            from: (1..=3).map(NodeId::Consumer).collect(),
            to: NodeSet::only(NodeId::Broker(1)),
            both_ways: true,
        };
        let sick = |bug| {
            let cut = cut.clone();
            TestCluster::violation_with(|setup| {
                setup.bug = bug;
                setup.brokers = 1;
                setup.broker.startup_us = 0;
                setup.broker.groups.offsets_topic_replication_factor = 1;
                setup.topics[0].replication_factor = 1;
                setup.broker.min_insync_replicas = 1;
                setup.controller.min_insync_replicas = 1;
                setup.controller.broker_session_timeout_us = 1_000_000;
                setup.commands = vec![
                    (3_000_000, Command::Rate(0)),
                    (3_500_000, cut),
                    (3_600_000, process(NodeId::Broker(1), ProcessFault::LoseDisk)),
                    (5_000_000, process(NodeId::Broker(1), ProcessFault::Start)),
                    (5_500_000, Command::Rate(500)),
                    (7_500_000, Command::Heal),
                ];
            })
        };
        assert_eq!(sick(None), None);
        assert_eq!(sick(Some(Bug::NoFetchFencing)), Some("consumers-notice-truncation"));
    }

    #[test]
    fn a_restarted_consumer_that_ignores_the_committed_epoch_reads_on() {
        // While the consumer is stopped, the only replica of its partition loses its disk. The commits survive.
        let process = |node, fault| Command::Process { node, fault };
        let sick = |bug| {
            TestCluster::violation_with(|setup| {
                setup.bug = bug;
                setup.groups[0].consumers = 1;
                setup.topics[0].replication_factor = 1;
                let assignment = ScopedSetting::named("replica.assignment").expect("it is a setting");
                apply_all(&[(assignment, "1".to_owned())], setup).expect("it is valid");
                setup.controller.broker_session_timeout_us = 1_000_000;
                setup.broker.heartbeat_interval_us = 250_000;
                setup.commands = vec![
                    (2_000_000, Command::Rate(0)),
                    (2_500_000, process(NodeId::Consumer(1), ProcessFault::Stop)),
                    (3_000_000, process(NodeId::Broker(1), ProcessFault::LoseDisk)),
                    (5_000_000, process(NodeId::Broker(1), ProcessFault::Start)),
                    (5_500_000, Command::Rate(200)),
                    (7_500_000, process(NodeId::Consumer(1), ProcessFault::Start)),
                ];
            })
        };
        assert_eq!(sick(None), None);
        assert_eq!(sick(Some(Bug::NoFetchFencing)), Some("consumers-notice-truncation"));
    }

    #[test]
    fn a_consumer_that_seeks_back_notices_no_truncation() {
        let finding = |set_back: Offset| {
            let mut cluster = TestCluster::healthy();
            let partition = cluster.partition();
            let (reader, end) = cluster.reader();
            let batches = cluster.batches(cluster.leader());
            let mut records = batches.iter().flat_map(|entry| entry.batch.records());
            let last = records.nth(end.0 as usize - 1).expect("it was processed");
            let processed = |offset, sequence| Fact::RecordProcessed {
                partition,
                offset,
                subject: last.subject,
                sequence,
                latency_us: 0,
            };
            let fetched = Fact::RecordsFetched {
                partition,
                base_offset: end - set_back.0,
                records: 1,
            };
            cluster.claim(reader, processed(end - 2, u32::MAX));
            cluster.claim(reader, fetched);
            cluster.claim(reader, processed(end - 1, last.sequence));
            cluster.finding(&mut Rule::default())
        };
        let found = finding(Offset::ZERO).expect("it reads on behind a record that is not there");
        assert!(found.contains("is not there any more"), "{found}");
        assert_eq!(finding(Offset(1)), None);
    }
}

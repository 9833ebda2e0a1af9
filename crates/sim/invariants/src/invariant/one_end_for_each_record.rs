//! Every record that is read has exactly one outcome.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{EventId, KeyId, NodeId, Offset, PartitionId};
use partitura_engine::trace::Fact;
use std::collections::BTreeMap;

/// **Every record that an application reads has exactly one outcome**: it is processed, skipped by its policy, or sent
/// to a retry topic or a DLQ. So a consumer finishes the records of a partition in order,
/// starting at its position, without repetition or gap. And **records reported as stored in a retry or dead-letter
/// topic are there**, at that offset.
///
/// Workers finish records in any order, even after their partition is revoked. So does an application whose rebalance
/// does not wait for its work. A redrive leaves out the dead letters that it was not asked for. Such a consumer
/// finishes each record at most as often as it has fetched it.
///
/// Together with [`super::nothing_passed_over`], and with all groups at the end of their topics when the storm is over,
/// this shows that every record gets an outcome. Holds under all settings. For forwarded records, it holds while no
/// committed record is lost.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The next offset that the consumer must finish.
    next: BTreeMap<(NodeId, PartitionId), Offset>,
    /// The next offset that the consumer must finish, among the records that it polled before its position was set
    /// again.
    in_hand: BTreeMap<(NodeId, PartitionId), Offset>,
    /// The ranges of offsets that have no record for the application. The key has the start of a range, and the value
    /// is its end.
    gaps: BTreeMap<(NodeId, PartitionId, Offset), Offset>,
    /// The ranges of offsets without a record for the application, from before the consumer's position was last set. A
    /// log that was truncated since has other gaps.
    gaps_in_hand: BTreeMap<(NodeId, PartitionId, Offset), Offset>,
    /// For consumers that finish records in any order: how often each record was fetched but not yet finished.
    unfinished: BTreeMap<(NodeId, PartitionId, Offset), u32>,
    /// The current process of each consumer. A redeployment can replace it in the step in which it finishes its last
    /// record, so the world may already have the settings of its successor.
    processes: BTreeMap<NodeId, Process>,
}

/// The settings of a consumer's process that decide how it is checked.
#[derive(Debug, Clone, Copy, Default)]
struct Process {
    finishes_in_any_order: bool,
    /// If forwarding a record fails in a transaction, the consumer goes back with the abort, which sets its position. An
    /// application that commits before the acknowledgement does not go back at all.
    ignores_failed_forward: bool,
}

impl Process {
    fn of(app: &ConsumerApp) -> Self {
        let application = &app.config().application;
        Self {
            finishes_in_any_order: app.has_workers()
                || app.role() == ConsumerRole::DeadLetter
                || !app.consumer().config().rebalance_waits_for_work,
            ignores_failed_forward: application.has_transactions() || application.commits_before_ack,
        }
    }
}

impl Rule {
    /// Checks that a finished record is the next one of its consumer, and moves on to the one after it. There are two
    /// candidates: `next` counts from the current position, and `in_hand` through the records polled before it was set.
    fn finish(&mut self, node: NodeId, (partition, offset): (PartitionId, Offset)) -> Result<(), String> {
        let key = (node, partition);
        // Pass over the gaps: ranges of offsets that have no record for the application, such as markers.
        for (next, gaps) in [(&mut self.in_hand, &self.gaps_in_hand), (&mut self.next, &self.gaps)] {
            let Some(next) = next.get_mut(&key) else { continue };
            while let Some(to) = gaps.get(&(node, partition, *next))
                && *next < offset
            {
                *next = *to;
            }
        }

        // The record may be from a poll before the position was last set.
        if let Some(in_hand) = self.in_hand.get_mut(&(node, partition)).filter(|next| **next == offset) {
            *in_hand += 1;
            return Ok(());
        }
        match self.next.get_mut(&(node, partition)) {
            Some(next) if *next == offset => {
                *next += 1;
                Ok(())
            }
            Some(next) if *next < offset => Err(format!("{node} leaves out offset {next}, and is done with {offset}")),
            Some(_) => Err(format!("{node} is done with offset {offset} for the second time")),
            None => Err(format!(
                "{node} is done with offset {offset}, and reads it from nowhere"
            )),
        }
    }

    /// Returns the offset of the first unfinished record of the last poll, if the position was set after that poll.
    fn first_in_hand(&self, node: NodeId, partition: PartitionId) -> Option<Offset> {
        let mut first = *self.in_hand.get(&(node, partition))?;
        while let Some(to) = self
            .gaps_in_hand
            .get(&(node, partition, first))
            .filter(|to| **to > first)
        {
            first = *to;
        }
        Some(first)
    }

    fn forget(&mut self, node: NodeId) {
        self.next.retain(|(of, _), _| *of != node);
        self.in_hand.retain(|(of, _), _| *of != node);
    }

    /// Follows the position of a consumer that finishes records in order, and checks each record that it finishes.
    /// `next` has the offset that it must finish next. When the position is set, the consumer may still finish what it
    /// polled before, which `in_hand` follows until the next poll.
    fn check_in_order(&mut self, node: NodeId, fact: Fact) -> Result<(), (PartitionId, String)> {
        match fact {
            Fact::PositionSet { partition, offset, .. } | Fact::LogTruncationDetected { partition, to: offset } => {
                if let Some(before) = self.next.insert((node, partition), offset) {
                    self.in_hand.insert((node, partition), before);
                }
                // The gaps (offsets without a record) found so far belong to the records in hand. The log may have
                // others by now.
                let own = (node, partition, Offset::ZERO)..=(node, partition, Offset::MAX);
                self.gaps_in_hand.retain(|gap, _| !own.contains(gap));
                self.gaps_in_hand.extend(self.gaps.extract_if(own, |_, _| true));
            }
            // A truncation may have moved the position after the record was polled. The application's `seek()` to that
            // record replaces the position, even a lower one (`SubscriptionState.seekUnvalidated`).
            Fact::SoughtBack { partition, offset } => {
                let was_polled = self.first_in_hand(node, partition).is_some_and(|first| offset <= first);
                if let Some(next) = self.next.get_mut(&(node, partition)) {
                    *next = if was_polled { offset } else { offset.min(*next) };
                }
            }
            // Before a pause, the application seeks to its first unfinished record.
            Fact::PartitionPaused { partition, .. } => {
                if let Some(first) = self.first_in_hand(node, partition) {
                    self.next.insert((node, partition), first);
                }
            }
            Fact::OffsetsSkipped { partition, from, to } => _ = self.gaps.insert((node, partition, from), to),
            Fact::Polled { .. } => self.in_hand.retain(|(of, _), _| *of != node),
            Fact::PartitionRevoked { partition } | Fact::PartitionLost { partition } => {
                self.next.remove(&(node, partition));
                self.in_hand.remove(&(node, partition));
            }
            Fact::ConsumerStarted => self.forget(node),
            // Forwarding the record has failed, so it has no outcome yet, and the consumer goes back to it.
            Fact::ForwardFailed {
                partition,
                offset,
                is_resent: false,
                ..
            } => {
                for next in [&mut self.in_hand, &mut self.next] {
                    next.entry((node, partition))
                        .and_modify(|next| *next = offset.min(*next));
                }
            }
            Fact::RecordProcessed { partition, offset, .. }
            | Fact::RecordSkipped { partition, offset, .. }
            | Fact::RecordSentOn { partition, offset, .. } => {
                return self.finish(node, (partition, offset)).map_err(|text| (partition, text));
            }
            _ => {}
        }
        Ok(())
    }

    /// Like [`Rule::check_in_order`], but for a consumer that finishes records in any order: checks that no record is finished
    /// more often than it was fetched.
    fn check_in_any_order(&mut self, node: NodeId, fact: Fact) -> Result<(), (PartitionId, String)> {
        let (partition, offset) = match fact {
            Fact::ConsumerStarted => {
                self.unfinished.retain(|(of, ..), _| *of != node);
                return Ok(());
            }
            Fact::RecordsFetched {
                partition,
                base_offset,
                records,
            } => {
                for offset in base_offset.until(base_offset + u64::from(records)) {
                    *self.unfinished.entry((node, partition, offset)).or_default() += 1;
                }
                return Ok(());
            }
            // The record did not reach its retry topic or the DLQ, so it must be finished once more.
            Fact::ForwardFailed {
                partition,
                offset,
                is_resent: false,
                ..
            } => {
                *self.unfinished.entry((node, partition, offset)).or_default() += 1;
                return Ok(());
            }
            Fact::RecordProcessed { partition, offset, .. }
            | Fact::RecordSkipped { partition, offset, .. }
            | Fact::RecordSentOn { partition, offset, .. } => (partition, offset),
            _ => return Ok(()),
        };
        let unfinished = self.unfinished.entry((node, partition, offset)).or_default();
        let too_often = || {
            (
                partition,
                format!("{node} is done more often than it has fetched offset {offset}"),
            )
        };
        *unfinished = unfinished.checked_sub(1).ok_or_else(too_often)?;
        Ok(())
    }

    /// Whether the record is at the reported position. Returns `true` if committed records may be lost, because the
    /// history cannot tell then.
    fn is_stored(context: &CheckContext, (partition, offset): (PartitionId, Offset), record: (KeyId, u32)) -> bool {
        let Some(history) = context.history.partition(partition) else {
            return true;
        };
        if !context.count_unless_waived(history.loss()) {
            return true;
        }
        let found = history.record_at(offset);
        found.is_some_and(|found| (found.subject, found.sequence) == record)
    }

    /// Checks that a record which is reported as stored in a retry topic or the DLQ is there.
    fn check_forwarded_is_stored(context: &CheckContext, event: EventId, fact: Fact) -> Result<(), InvariantError> {
        let Fact::RecordStoredOn {
            partition,
            offset,
            subject,
            sequence,
            ..
        } = fact
        else {
            return Ok(());
        };
        let record = (subject, sequence);
        if Self::is_stored(context, (partition, offset), record) {
            return Ok(());
        }
        let name = context.name_of(partition);
        let subject = context.world.dictionary().key_text(subject);
        let message = format!("{subject} {sequence} is said to be stored in {name} at {offset}, and is not there");
        Err(InvariantError::at(event, message))
    }
}

impl Invariant for Rule {
    /// Checks that each record that a consumer reads gets exactly one outcome: it is processed, skipped, or forwarded
    /// to a retry topic or the DLQ.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for event in context.events() {
            let NodeId::Consumer(_) = event.node else { continue };
            if matches!(event.fact, Fact::RecordProcessed { .. } | Fact::RecordSkipped { .. }) {
                context.count_check();
            }
            // The settings are remembered for each process, because after a redeployment the world has those of its
            // successor.
            if matches!(event.fact, Fact::ConsumerStarted) {
                self.processes.remove(&event.node);
            }
            let app = context.world.consumer_app(event.node.number());
            let process = *self
                .processes
                .entry(event.node)
                .or_insert_with(|| app.map_or_default(Process::of));
            // A failed write to a retry topic usually makes the record due again. Not in an application that ignores
            // the failure, nor in one that aborts its transaction: that goes back with an event of its own.
            if matches!(event.fact, Fact::ForwardFailed { .. }) && process.ignores_failed_forward {
                continue;
            }
            let checked = if process.finishes_in_any_order {
                self.check_in_any_order(event.node, event.fact)
            } else {
                self.check_in_order(event.node, event.fact)
            };
            checked.map_err(|(partition, message)| {
                let name = context.name_of(partition);
                InvariantError::at(event.id, format!("{message} of {name}"))
            })?;
            Self::check_forwarded_is_stored(context, event.id, event.fact)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::apps::application::Destination;
    use partitura_engine::base::ErrorCode;
    use partitura_engine::log::FailureWhy;
    use partitura_engine::trace::PauseWhy;

    /// Skips the reader's next record, or one that is `ahead` of it.
    fn skipped(cluster: &mut TestCluster, ahead: Offset) {
        let partition = cluster.partition();
        let (node, next) = cluster.reader();
        let record = cluster.record();
        let skipped = Fact::RecordSkipped {
            partition,
            offset: next + ahead.0,
            subject: record.subject,
            sequence: 1,
        };
        cluster.claim(node, skipped);
    }

    #[test]
    fn a_skipped_record_is_noticed() {
        let mut cluster = TestCluster::healthy();
        skipped(&mut cluster, Offset::ZERO);
        assert_eq!(cluster.violation(), None);
        skipped(&mut cluster, Offset(5));
        assert_eq!(cluster.violation(), Some("one-end-for-each-record"));
    }

    #[test]
    fn a_record_that_ends_twice_is_noticed() {
        let mut cluster = TestCluster::healthy();
        skipped(&mut cluster, Offset::ZERO);
        skipped(&mut cluster, Offset::ZERO);
        assert_eq!(cluster.violation(), Some("one-end-for-each-record"));
    }

    #[test]
    fn a_seek_to_a_polled_record_replaces_the_position_of_a_truncation() {
        let mut cluster = TestCluster::healthy();
        let node = NodeId::Consumer(1);
        let partition = cluster.partition();
        let subject = cluster.record().subject;
        let truncated = |to| Fact::LogTruncationDetected { partition, to };
        let polled = Fact::Polled { records: 5 };
        // The consumer has polled from offset 5 when the log is truncated.
        let may_continue_at = |to, seek, offset| {
            let skipped = Fact::RecordSkipped {
                partition,
                offset,
                subject,
                sequence: 1,
            };
            let mut rule = Rule::default();
            let facts = [truncated(Offset(5)), polled, truncated(to), seek, polled, skipped];
            facts.into_iter().all(|fact| rule.check_in_order(node, fact).is_ok())
        };

        let paused = Fact::PartitionPaused {
            partition,
            until_us: 0,
            why: PauseWhy::Stopped,
        };
        for seek in [
            paused,
            Fact::SoughtBack {
                partition,
                offset: Offset(5),
            },
        ] {
            for to in [2, 8] {
                assert!(may_continue_at(Offset(to), seek, Offset(5)));
                assert!(!may_continue_at(Offset(to), seek, Offset(6)));
            }
        }
        assert!(!may_continue_at(
            Offset(2),
            Fact::SoughtBack {
                partition,
                offset: Offset(6)
            },
            Offset(6)
        ));
    }

    #[test]
    fn workers_end_a_record_in_any_order_but_once() {
        let mut cluster = TestCluster::healthy();
        let node = NodeId::Consumer(1);
        let partition = cluster.partition();
        let subject = cluster.record().subject;
        let skipped = |offset| Fact::RecordSkipped {
            partition,
            offset,
            subject,
            sequence: 1,
        };
        let fetched = Fact::RecordsFetched {
            partition,
            base_offset: Offset(5),
            records: 2,
        };
        let mut rule = Rule::default();
        let results = [
            fetched,
            skipped(Offset(6)),
            skipped(Offset(5)),
            skipped(Offset(5)),
            skipped(Offset(7)),
        ]
        .map(|fact| rule.check_in_any_order(node, fact).is_ok());
        assert_eq!(results, [true, true, true, false, false]);
    }

    #[test]
    fn a_record_that_is_passed_after_its_copy_has_failed_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let partition = cluster.partition();
        let (node, offset) = cluster.reader();
        let subject = cluster.record().subject;
        let to = Destination::DeadLetters;
        let sequence = 1;
        let sent_on = Fact::RecordSentOn {
            partition,
            offset,
            subject,
            sequence,
            to,
            due_us: 0,
            why: FailureWhy::Poison,
        };
        let failed = Fact::ForwardFailed {
            partition,
            offset,
            subject,
            sequence,
            to,
            error: ErrorCode::MessageTooLarge,
            is_resent: false,
        };
        for fact in [sent_on, failed, sent_on, failed] {
            cluster.claim(node, fact);
        }
        assert_eq!(cluster.violation(), None);
        skipped(&mut cluster, Offset(1));
        assert_eq!(cluster.violation(), Some("one-end-for-each-record"));
    }

    #[test]
    fn a_record_missing_in_its_partition_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let partition = cluster.partition();
        let leader = cluster.leader();
        let first = cluster.batches(leader)[0].clone();
        let record = first.batch.records()[0];
        let (node, _) = cluster.reader();
        let stored = |sequence| Fact::RecordStoredOn {
            partition,
            offset: first.base_offset,
            subject: record.subject,
            sequence,
            to: Destination::Main,
            why: FailureWhy::Poison,
        };
        cluster.claim(node, stored(record.sequence));
        assert_eq!(cluster.violation(), None);
        cluster.claim(node, stored(1_000_000));
        assert_eq!(cluster.violation(), Some("one-end-for-each-record"));
    }
}

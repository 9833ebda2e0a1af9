//! Recounts the counters of all tabs, from the trace and the logs.

use super::evidence::{Evidence, partitions};
use crate::screen::{TopicBacklog, has_other_writers, recount_waiting};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{KeyId, NodeId, PartitionId, RecordId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::Api;
use partitura_scene::stage::Counter;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// What the producers of the shown topic and the consumers of the shown group have done so far.
#[derive(Debug, Clone, Default)]
pub(super) struct Tally {
    /// The records that each producer has sent to each partition, by their ordinals.
    sent: BTreeMap<(NodeId, PartitionId), Vec<RecordId>>,
    /// Each acknowledged record, and whether a broker has said so. With `acks=0`, it may still be on its way.
    acknowledged: Vec<(RecordId, bool)>,
    /// Those of them that no response has acknowledged.
    unanswered: u64,
    refused: u64,
    /// The records that a producer had when it ended.
    abandoned: u64,
    skipped: BTreeSet<RecordId>,
    /// The records that the group has processed at least once.
    distinct: BTreeSet<RecordId>,
    /// The records that retention or compaction has removed from any replica. A log that is lost cannot tell any more.
    removed: u64,
    /// How many records about each subject were processed, and the highest sequence among them.
    processed: BTreeMap<KeyId, (u64, u32)>,
    out_of_order: u64,
}

impl Tally {
    pub(super) fn add(&mut self, event: &Event, focus: Focus) {
        let is_shown = |partition: PartitionId| {
            Some(partition.topic) == focus.topic_id() && matches!(event.node, NodeId::Producer(_))
        };
        match event.fact {
            Fact::RecordSent {
                partition,
                subject,
                sequence,
                ..
            } if is_shown(partition) => {
                self.sent
                    .entry((event.node, partition))
                    .or_default()
                    .push((subject, sequence));
            }
            Fact::BatchAcknowledged {
                partition,
                records,
                ordinal,
                base_offset,
            } if is_shown(partition) => {
                let sent = &self.sent[&(event.node, partition)];
                let batch = &sent[ordinal as usize..][..records as usize];
                self.acknowledged.extend(batch.iter().map(|id| (*id, base_offset > 0)));
                let cause = focus.trace().get(event.cause).map(|cause| cause.fact);
                if base_offset == 0
                    && !matches!(cause, Some(Fact::Sent(sent)) if sent.response && sent.api == Api::Produce)
                {
                    self.unanswered += u64::from(records);
                }
            }
            Fact::RecordsFailed { partition, records, .. } if is_shown(partition) => self.refused += u64::from(records),
            Fact::RecordsAbandoned { partition, records, .. } if is_shown(partition) => {
                self.abandoned += u64::from(records);
            }
            Fact::LogCleaned { partition, records, .. } | Fact::SegmentsDeleted { partition, records, .. }
                if Some(partition.topic) == focus.topic_id() =>
            {
                self.removed += u64::from(records);
            }
            Fact::RecordSkipped { subject, sequence, .. } if focus.is_of_group(event) => {
                _ = self.skipped.insert((subject, sequence));
            }
            Fact::RecordProcessed { subject, sequence, .. } if focus.is_of_group(event) => {
                self.distinct.insert((subject, sequence));
                let (count, highest) = self.processed.entry(subject).or_default();
                *count += 1;
                self.out_of_order += u64::from(sequence < *highest);
                *highest = sequence.max(*highest);
            }
            _ => {}
        }
    }

    /// Counts the acknowledged records that no leader has. `None` while a log cannot tell.
    pub(super) fn lost(&self, focus: Focus) -> Option<RangeInclusive<u64>> {
        // A broker that starts again still looks like the leader that it was, but answers no request.
        if focus.view().brokers.iter().any(|broker| broker.is_starting) {
            return None;
        }
        let mut stored = BTreeSet::new();
        for id in partitions(focus) {
            let state = focus.authoritative_image().partitions.get(&id)?;
            let replica = focus.running_broker(state.leader?)?.replica(id)?;
            let log = &replica.log;
            let leads = replica.is_leader() && replica.leader_epoch == state.leader_epoch;
            if !leads || log.start() > 0 || log.may_have_removed(log.start()) {
                return None;
            }
            let records = log
                .entries_from(log.start())
                .flat_map(partitura_engine::log::LogEntry::records);
            stored.extend(records.map(|(_, record)| record.id()));
        }
        let missing = self.acknowledged.iter().filter(|(id, _)| !stored.contains(id));
        let confirmed = missing.clone().filter(|(_, is_confirmed)| *is_confirmed);
        // The tally does not have the records of other writers.
        let most = if has_other_writers(focus) {
            u64::MAX
        } else {
            missing.count() as u64
        };
        Some((confirmed.count() as u64).saturating_sub(self.removed)..=most)
    }
}

/// Returns the values that a counter may have. `None` while the logs cannot tell, as without a leader.
pub(super) fn expected(
    counter: &Counter,
    evidence: &Evidence,
    backlogs: Option<&BTreeMap<ConsumerRole, TopicBacklog>>,
    focus: Focus,
) -> Option<RangeInclusive<u64>> {
    let tally = &evidence.tally;
    let count = match counter.id {
        "acknowledged" => tally.acknowledged.len() as u64 - tally.unanswered,
        "unacknowledged" => tally.unanswered,
        "pending" => {
            let own = evidence
                .unacknowledged
                .iter()
                .filter(|((_, node), _)| matches!(node, NodeId::Producer(_)));
            own.map(|(_, sends)| sends.len() as u64).sum()
        }
        "abandoned" => tally.abandoned,
        "skipped" => tally.skipped.len() as u64,
        // These two are checked by their sum.
        "twice" | "replayed" => return None,
        // `screen-matches-logs` compares the engine's count with the logs.
        "never" => return None,
        // A record that is retried in place is counted there.
        "waiting" => {
            let lag = recount_waiting(focus, &evidence.counts)?;
            return Some(lag.start().saturating_sub(evidence.unfinished.len() as u64)..=*lag.end());
        }
        "refused" => tally.refused,
        "lost" => return tally.lost(focus),
        "processed" => tally.processed.values().map(|(count, _)| count).sum(),
        "out-of-order" => tally.out_of_order,
        "total" => {
            let key = focus
                .dictionary()
                .find_key(counter.label.strip_prefix("merged total of ")?)?;
            tally.processed.get(&key).map_or(0, |(count, _)| *count)
        }
        "dead" => backlogs?.get(&ConsumerRole::DeadLetter).map_or(0, |dlq| dlq.waiting),
        "in-retry" => {
            let tiers = backlogs?.range(ConsumerRole::Retry(1)..ConsumerRole::DeadLetter);
            let stored: u64 = tiers.map(|(_, tier)| tier.waiting).sum();
            // A record that has just failed in the topic may be about to be given up or forwarded.
            let in_place = evidence
                .unfinished
                .iter()
                .filter(|(id, _)| Some(id.topic) == focus.topic_id());
            return Some(stored..=stored + in_place.count() as u64);
        }
        "lag" => return recount_waiting(focus, &evidence.counts),
        // The trace has no event for each record that is held back, so a test of `run` counts these.
        "at-source" => focus.view().producers.iter().map(|producer| producer.backlog).sum(),
        id => panic!("invariant counter-is-checked: {id}"),
    };
    Some(count..=count)
}

/// Checks that the counters account for each record that was sent, and for each time that one was processed.
pub(super) fn add_up(counters: &[Counter], evidence: &Evidence) -> Result<(), String> {
    let value = |id: &str| {
        counters
            .iter()
            .find(|counter| counter.id == id)
            .map_or(0, |counter| counter.value)
    };
    let tally = &evidence.tally;
    let sent: u64 = tally.sent.values().map(|records| records.len() as u64).sum();
    let ends: u64 = ["acknowledged", "unacknowledged", "pending", "refused", "abandoned"]
        .map(value)
        .iter()
        .sum();
    if ends != sent {
        return Err(format!("the counters have {ends} records, but {sent} were sent"));
    }
    let (once, distinct) = (
        value("processed") - value("twice") - value("replayed"),
        tally.distinct.len() as u64,
    );
    if once != distinct {
        return Err(format!(
            "the counters have {once} records as processed, but {distinct} were"
        ));
    }
    Ok(())
}

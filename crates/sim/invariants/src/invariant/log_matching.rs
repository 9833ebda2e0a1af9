//! Logs match up to the high watermark.

use crate::history::partition::is_same;
use crate::{CheckContext, Invariant, InvariantError, PartitionHistory};
use partitura_engine::base::{BrokerId, Offset, PartitionId};
use partitura_engine::log::LogEntry;
use partitura_engine::server::broker::Replica;
use std::collections::BTreeMap;

/// **Logs match up to the high watermark**: below its own high watermark every replica has the committed batches,
/// with the same epochs. Holds as long as no committed record is lost (`history/promise.rs`). After a loss it
/// holds for replicas that have matched once, except in older epochs, where a deposed leader may commit records that
/// no other replica has.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The offset up to which each replica has matched the committed records. `None` if a loss of records exempts the
    /// replica.
    matched: BTreeMap<(BrokerId, PartitionId), Option<Offset>>,
}

impl Invariant for Rule {
    /// Checks that each changed replica has the committed batches below its own high watermark. `matched` has the
    /// offset up to which each replica is checked, or `None` while a loss of records exempts it.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for change in context.changes() {
            let broker = change.broker;
            let id = change.partition;
            let Some(history) = context.history.partition(id) else {
                continue;
            };
            // Committed records were just lost, in a way that Kafka allows. `None` exempts each replica until it has
            // matched again.
            if history.has_just_lost_records() {
                let of_partition = self.matched.iter_mut().filter(|((_, partition), _)| *partition == id);
                of_partition.for_each(|(_, matched)| *matched = None);
            }
            let Some(replica) = context.replica(broker, id) else {
                continue;
            };

            let may_have_lost = history.loss().is_some();
            let matched = self
                .matched
                .entry((broker, id))
                .or_insert((!may_have_lost).then_some(Offset::ZERO));
            // After a loss, a replica that changes its epoch or is in an old one may have records of a deposed leader.
            let is_new_epoch = change.before.is_none_or(|before| before.epoch != change.now.epoch);
            if may_have_lost && (is_new_epoch || change.now.epoch < history.epoch()) {
                *matched = None;
            }
            let waiver = if matched.is_none() { history.loss() } else { None };
            // This only counts the check as applied or waived. An exempt replica is still compared, to see when it
            // matches.
            context.count_unless_waived(waiver);

            // Checks only new records, and those that replaced truncated ones.
            let from = matched.unwrap_or(Offset::ZERO).min(replica.log.end());
            match mismatch(history, replica, from) {
                None => *matched = Some(replica.high_watermark.min(replica.log.end())),
                // An exempt replica may differ.
                Some(_) if matched.is_none() => {}
                Some(offset) => {
                    return Err(InvariantError::new(format!(
                        "{broker} has something else at {}@{offset}, below its high watermark {}, than what is \
                         committed",
                        context.name_of(id),
                        replica.high_watermark
                    )));
                }
            }
        }
        Ok(())
    }
}

/// The first offset from `from` on, below the replica's high watermark, that differs from the committed records.
fn mismatch(history: &PartitionHistory, replica: &Replica, from: Offset) -> Option<Offset> {
    let end = replica.high_watermark.min(replica.log.end());
    // Skip what is before the log start offset. A follower keeps divergent batches there, because its leader has
    // forgotten those epochs.
    let from = from.max(replica.log.start());
    let mut matched_to = from;
    for entry in replica.log.entries_from(from) {
        if entry.end_offset() > end {
            break;
        }
        // A divergent batch is also tolerated where another replica has deleted the records, because a replica may
        // become leader before a fetch response has told it the old leader's log start offset. Batches of the same
        // epoch must still match.
        let is_left_over = |committed: &LogEntry| {
            entry.base_offset < history.deleted_before() && entry.leader_epoch != committed.leader_epoch
        };
        // A batch that the history lacks is accepted only if the checker has missed some committed records.
        let same = history
            .committed_at(entry.base_offset)
            .map_or(history.unseen().is_some(), |committed| {
                is_same(committed, entry) || is_left_over(committed)
            });
        if !same {
            return Some(matched_to);
        }
        matched_to = entry.end_offset();
    }
    None
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::log::Log;

    #[test]
    fn two_swapped_batches_are_noticed() {
        let mut cluster = TestCluster::healthy();
        let follower = cluster.follower();
        let mut entries = cluster.batches(follower);
        assert_eq!(cluster.check_afresh(), None);
        let index = (1..entries.len() - 1).find(|n| entries[*n].batch.len() == entries[n - 1].batch.len());
        let index = index.expect("two batches of a size");
        entries.swap(index - 1, index);
        let mut log = Log::default();
        for entry in entries {
            log.append(entry.batch, entry.leader_epoch);
        }
        cluster.replica(follower).log = log;
        assert_eq!(cluster.check_afresh(), Some("log-matching"));
    }
}

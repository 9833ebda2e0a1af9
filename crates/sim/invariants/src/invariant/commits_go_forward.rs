//! Committed offsets do not go back.

use super::commits::{Commit, Commits};
use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::apps::application::CommitStrategy;
use partitura_engine::base::{EventId, GroupId, NodeId, Offset, PartitionId};
use partitura_engine::trace::{Event, Fact, PositionWhy};
use std::collections::{BTreeMap, BTreeSet};

/// **A group's committed offset never goes back**, unless its application reads from an earlier offset (`seek()`,
/// `auto.offset.reset`, a truncated log, also one that it finds by the epoch of a committed offset), or an
/// administrator resets it. A removed member cannot move the offset of a partition that others now read, because the
/// coordinator only accepts the current generation (`ClassicGroup.validateOffsetCommit`,
/// `ConsumerGroup.validateOffsetCommit`). Holds under all settings, while the group's coordinators have lost no
/// committed record: a coordinator without its latest records continues from older offsets.
///
/// An application that commits before processing has already committed the end of a poll when a record blocks it. It
/// seeks back to that record, and the next poll may return fewer records. The same happens after a `TimeoutException`
/// of `commitSync()`, because the coordinator may have stored the commit, and when a heartbeat between two records
/// reveals a rebalance.
#[derive(Debug, Default)]
pub(super) struct Rule {
    commits: Commits,
    /// The position that an application was set to, if it differs from the committed offset. The entry is removed when
    /// a commit reaches the position, or when a member starts from the committed offset.
    position: BTreeMap<(GroupId, PartitionId), Offset>,
    /// The partitions whose log was truncated under a consumer. The consumer still commits its old position, and then
    /// goes back.
    truncated: BTreeSet<(GroupId, PartitionId)>,
    /// The last offset that was processed in each partition since its truncation. The application may still hold polled
    /// records of the old log, and commits them before it goes back.
    processed_since: BTreeMap<(GroupId, PartitionId), Option<Offset>>,
    /// The last position that an application was set to, with its event.
    set_to: BTreeMap<(GroupId, PartitionId), (Offset, EventId)>,
    /// The position that an application was set to before the last one, if it was higher. A commit of that position may
    /// still be in flight.
    earlier_position: BTreeMap<(GroupId, PartitionId), Offset>,
    /// The offset from which an application continues after it may have put back the rest of a committed poll.
    put_back: BTreeMap<(GroupId, PartitionId), Offset>,
}

impl Rule {
    /// Records the changes of an application's position that allow its group to commit a lower offset later.
    fn note(&mut self, event: &Event, context: &CheckContext) {
        let Some(group) = context.world.group_of(event.node) else {
            return;
        };
        // An application that commits ahead of its work can seek back to its first unprocessed record without an event.
        if may_have_put_back(event, context) {
            for (partition, offset) in processed_offsets(group, event.node, context) {
                self.put_back.insert((group.clone(), partition), offset);
            }
            return;
        }

        // The new position, or `None` if it is the committed offset.
        let (partition, offset) = match event.fact {
            // After a truncation, the application first finishes the records that it has polled. It has gone back once
            // the offsets that it processes, forwards or skips stop rising.
            Fact::RecordProcessed { partition, offset, .. }
            | Fact::RecordSentOn { partition, offset, .. }
            | Fact::RecordSkipped { partition, offset, .. }
                if !self.processed_since.is_empty() =>
            {
                let key = (group.clone(), partition);
                // Only a truncated partition has an entry.
                let last = self.processed_since.get_mut(&key).and_then(|last| last.replace(offset));
                if last.is_some_and(|last| offset <= last) {
                    self.processed_since.remove(&key);
                    self.position.insert(key, offset);
                }
                return;
            }
            Fact::PositionSet {
                partition,
                why: PositionWhy::Committed,
                ..
            } => (partition, None),
            Fact::PositionSet { partition, offset, .. } | Fact::LogTruncationDetected { partition, to: offset } => {
                (partition, Some(offset))
            }
            // An application that commits ahead of its work continues from its first unprocessed record.
            Fact::PartitionPaused { partition, .. } | Fact::SoughtBack { partition, .. } => {
                let processed = processed_offsets(group, event.node, context);
                match processed.into_iter().find(|(owned, _)| *owned == partition) {
                    None => return,
                    Some((_, offset)) => (partition, Some(offset)),
                }
            }
            _ => return,
        };

        let key = (group.clone(), partition);
        // `truncated` allows one step back to any offset, and `position` one as far as that position.
        if matches!(event.fact, Fact::LogTruncationDetected { .. }) {
            self.truncated.insert(key.clone());
            self.processed_since.insert(key.clone(), None);
        }
        match offset {
            None => {
                self.position.remove(&key);
            }
            Some(offset) => {
                // Keep the lowest position that no commit has used yet.
                let from = self.position.entry(key.clone()).or_insert(offset);
                if offset < *from {
                    // The application may already have committed its previous position, such as an offset
                    // beyond the log end.
                    self.truncated.insert(key.clone());
                    *from = offset;
                }
                // After a move back, a commit of the higher position before it may still be in flight.
                let before = self.set_to.insert(key.clone(), (offset, event.id));
                if let Some((before, _)) = before.filter(|(before, _)| offset < *before) {
                    self.earlier_position.insert(key, before);
                }
            }
        }
    }

    /// Whether the commit is allowed: it goes forward, or back at most to a position that the application was set to.
    /// Each reason to go back allows one step, so this call also uses up the reasons that apply.
    fn is_allowed(&mut self, commit: &Commit) -> bool {
        let key = (commit.group.clone(), commit.partition);
        // The position that the application was set to, unless the commit goes back even further.
        let from = self.position.get(&key).copied().filter(|from| *from <= commit.offset);
        let goes_back = commit.before.is_some_and(|before| commit.offset < before);
        if !goes_back && self.earlier_position.get(&key) == Some(&commit.offset) {
            // This commit was still in flight when the application was set back, and is unrelated to its new position.
            self.earlier_position.remove(&key);
            return true;
        }

        // A commit that was requested before the last `seek()` does not use up the step back that the seek allows.
        let set_at = self.set_to.get(&key).map(|(_, event)| *event);
        let is_before_seek = commit.request.zip(set_at).is_some_and(|(asked, set)| asked < set);
        // A consumer whose log was truncated commits its old position, and then goes back.
        let was_truncated = goes_back && self.truncated.contains(&key);
        if was_truncated && !is_before_seek {
            self.truncated.remove(&key);
        }

        // An application that commits ahead of its work may have gone back to its first unprocessed record.
        let was_put_back = self
            .put_back
            .get(&key)
            .is_some_and(|from| goes_back && *from <= commit.offset);
        if was_put_back {
            self.put_back.remove(&key);
        }

        // After one commit from the new position, that position allows no further step back.
        let is_from_new_position =
            from.is_some_and(|from| goes_back || commit.before.is_none_or(|before| before <= from));
        if is_from_new_position && !is_before_seek {
            self.position.remove(&key);
        }
        // An overtaken commit was sent before the previous one, but to another broker.
        !goes_back || was_truncated || was_put_back || commit.overtaken || from.is_some()
    }
}

/// Whether the application may have sought back to its first unprocessed record, which has no event of its own.
fn may_have_put_back(event: &Event, context: &CheckContext) -> bool {
    match event.fact {
        Fact::CommitTimedOut { .. } => true,
        Fact::Polled { .. } => {
            let consumer = context.world.consumer(event.node.number());
            consumer.is_some_and(|consumer| consumer.config().heartbeats_between_records)
        }
        _ => false,
    }
}

/// Returns how far a consumer has processed each of its partitions. Empty unless its commits may be ahead of the
/// work.
fn processed_offsets(group: &GroupId, node: NodeId, context: &CheckContext) -> Vec<(PartitionId, Offset)> {
    let mut members = context.world.consumer_apps_of(group);
    let member = members.find(|(number, _)| node == NodeId::Consumer(*number));
    let app = member.map(|(_, app)| app);
    let app = app.filter(|it| {
        it.config().application.commit == CommitStrategy::BeforeProcessing
            || it.consumer().config().commits_unfinished()
    });
    app.map_or_else(Vec::new, |app| {
        app.consumer()
            .owned()
            .map(|owned| (owned.partition, owned.processed))
            .collect()
    })
}

impl Invariant for Rule {
    /// Checks that no group's committed offset goes back, unless its application or an administrator has moved it.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for event in context.events() {
            self.note(event, context);
        }
        for commit in self.commits.of_step(context) {
            // The invariant is waived if the coordinator has lost records.
            let applies = context.count_unless_waived(context.history.commit_waiver(&commit.group, context.world));
            if self.is_allowed(&commit) {
                continue;
            }
            if commit.was_reset {
                // An administrator's reset allows one step back, which this commit uses up.
                self.commits.excuse(&commit);
            } else if applies {
                let name = context.name_of(commit.partition);
                let message = format!(
                    "{} has committed {} of {name}, after {}",
                    commit.group,
                    commit.offset,
                    commit.before.unwrap_or(Offset::ZERO)
                );
                return Err(InvariantError::at(commit.event, message));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::base::Offset;

    #[test]
    fn a_commit_that_goes_back_is_noticed() {
        let mut cluster = TestCluster::healthy();
        assert_eq!(cluster.violation(), None);
        cluster.committed(Offset(2));
        assert_eq!(cluster.violation(), Some("commits-go-forward"));
    }

    /// A cluster whose reader has committed and reads from offset 40.
    fn reads_on() -> TestCluster {
        let mut cluster = TestCluster::healthy();
        cluster.set_to(Offset(40));
        cluster.committed(Offset(40));
        assert_eq!(cluster.violation(), None);
        cluster
    }

    #[test]
    fn a_consumer_that_seeks_back_may_commit_an_earlier_offset_once() {
        let mut cluster = reads_on();
        cluster.set_to(Offset(30));
        cluster.committed(Offset(32));
        assert_eq!(cluster.violation(), None);
        cluster.committed(Offset(31));
        assert_eq!(cluster.violation(), Some("commits-go-forward"));
    }

    #[test]
    fn a_consumer_that_seeks_twice_may_commit_both_offsets() {
        let mut cluster = reads_on();
        cluster.set_to(Offset(50));
        cluster.set_to(Offset(30));
        cluster.committed(Offset(50));
        cluster.committed(Offset(30));
        assert_eq!(cluster.violation(), None);
        cluster.committed(Offset(29));
        assert_eq!(cluster.violation(), Some("commits-go-forward"));
    }

    #[test]
    fn a_commit_before_the_seek_is_noticed() {
        let mut cluster = reads_on();
        cluster.set_to(Offset(30));
        cluster.committed(Offset(29));
        assert_eq!(cluster.violation(), Some("commits-go-forward"));
    }

    #[test]
    fn a_consumer_that_seeks_forward_may_not_commit_an_earlier_offset() {
        let mut cluster = reads_on();
        cluster.set_to(Offset(50));
        cluster.committed(Offset(52));
        assert_eq!(cluster.violation(), None);
        cluster.committed(Offset(51));
        assert_eq!(cluster.violation(), Some("commits-go-forward"));
    }
}

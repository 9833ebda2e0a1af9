//! Finds the records that wait for one group, by reading the leaders' logs from start to end.

use super::events::EventCounts;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{Micros, NodeId, Offset, OffsetAndMetadata, PartitionId, RecordId};
use partitura_engine::log::Log;
use partitura_engine::sim::Focus;
use std::collections::{BTreeMap, BTreeSet};

/// The unfinished records of the main topic, a retry topic or the DLQ.
#[derive(Debug, Default)]
pub(crate) struct TopicBacklog {
    /// The number of records that the group has neither handled nor committed.
    pub(crate) waiting: u64,
    /// The records that the group would read after a crash.
    pub(crate) uncommitted: BTreeSet<RecordId>,
    /// How long the first waiting record of a partition has been stored and due, at most.
    pub(crate) overdue_us: Micros,
}

/// Reads the group's topics. Returns `None` while a partition has no leader or a group has no coordinator, because no
/// single log is the truth then.
pub(crate) fn read(focus: Focus, events: &EventCounts) -> Option<BTreeMap<ConsumerRole, TopicBacklog>> {
    let roles = [ConsumerRole::Main].into_iter().chain(focus.group().side_roles());
    roles
        .map(|role| Some((role, read_topic(focus, role, events)?)))
        .collect()
}

/// Whether a service or an application writes to the shown topic, beside its own producers.
pub(crate) fn has_other_writers(focus: Focus) -> bool {
    let (setup, name) = (focus.setup(), &focus.topic().name);
    let mut written = setup.groups.iter().flat_map(|group| group.application.written_topics());
    setup.systems.service_topic == *name || written.any(|topic| topic == name)
}

/// Reads the backlog in the topic of `role`. Returns `None` while a partition has no settled leader, or while it is not
/// clear where the group continues.
fn read_topic(focus: Focus, role: ConsumerRole, events: &EventCounts) -> Option<TopicBacklog> {
    let mut backlog = TopicBacklog::default();
    let image = focus.authoritative_image();
    // A topic that does not exist has no backlog.
    let Some((topic, _)) = image.topic(&focus.topic_for(role)) else {
        return Some(backlog);
    };

    for (id, state) in image.partitions_of(topic) {
        let replica = focus.running_broker(state.leader?)?.replica(id)?;
        // The elected leader has not learnt of its election yet.
        if !replica.is_leader() || replica.leader_epoch != state.leader_epoch {
            return None;
        }
        backlog.add_partition(focus, role, id, &replica.log, events)?;
    }
    Some(backlog)
}

impl TopicBacklog {
    /// Adds the unfinished records of one partition. Returns `None` if it is not clear yet where the group continues.
    fn add_partition(
        &mut self,
        focus: Focus,
        role: ConsumerRole,
        id: PartitionId,
        log: &Log,
        events: &EventCounts,
    ) -> Option<()> {
        let group = focus.group().name_for(role);
        let (_, coordinator) = focus.group_named(&group)?;
        let commit = coordinator.offset_and_metadata(id);
        let committed = commit.as_ref().map(|commit| resume_offset(commit, log));
        // The commit's metadata lists the offsets that were redriven out of turn. Ignore it after a truncation, because
        // those offsets then belong to other records.
        let commit = commit.filter(|commit| Some(commit.offset) == committed);

        // Find the next offset that the partition's owner processes. For the DLQ, only the commit counts.
        let position = if role == ConsumerRole::DeadLetter {
            None
        } else {
            // Until the first commit, the next reset decides which records the group gets.
            let starts_at_latest = role != ConsumerRole::Main && focus.group().application.retries_start_at_latest;
            if starts_at_latest && committed.is_none() && log.end() > 0 {
                return None;
            }
            // There is one entry for each live consumer that claims the partition, `None` while it has no position.
            match positions(focus, &group, id)[..] {
                // The owner has skipped records by a reset, and has not committed that. Its pending seek decides the
                // rest.
                [None] if committed.is_some() && events.resets.get(&id).copied() > committed => return None,
                [] | [None] => None,
                [Some(position)] if position <= log.end() => Some(position),
                // Two consumers claim the partition, or its owner has not noticed a truncation yet.
                _ => return None,
            }
        };

        // A redrive seeks to the dead letters that it wants, so an earlier reset does not limit it.
        let reset = match role {
            ConsumerRole::DeadLetter => None,
            _ => events.resets.get(&id).copied().filter(|reset| *reset <= log.end()),
        };
        // A commit below the log's start leads to another reset, so it brings no skipped record back.
        let resumes_at = committed
            .filter(|at| *at >= log.start())
            .or(reset)
            .unwrap_or(Offset::ZERO);
        // The records from `first_waiting` on are still to be processed. Those from `first_uncommitted` on would be
        // read again after a crash.
        let first_waiting = position.unwrap_or(resumes_at);
        let first_uncommitted = first_waiting.min(resumes_at);

        let waiting_before = self.waiting;
        for entry in log.entries_from(log.start()) {
            if log.is_aborted(entry) && focus.group().skips_aborted(role) {
                continue;
            }
            for (index, (offset, record)) in entry.records().enumerate() {
                if offset < first_uncommitted.max(log.start()) || is_redriven(commit.as_ref(), offset) {
                    continue;
                }
                self.uncommitted.insert((record.subject, record.sequence));
                if offset < first_waiting {
                    continue;
                }
                // Only the partition's first waiting record says how overdue it is.
                if self.waiting == waiting_before
                    && let Some(headers) = entry.batch.headers().get(index)
                {
                    // A record cannot be overdue before it was written.
                    let due_us = headers.due_us.max(entry.batch.sent_us(index));
                    self.overdue_us = self.overdue_us.max(focus.now().saturating_sub(due_us));
                }
                self.waiting += 1;
            }
        }
        Some(())
    }
}

/// Returns where a consumer continues after this commit. If the log has lost records, that is where it diverges
/// (KIP-320), or else its start.
fn resume_offset(commit: &OffsetAndMetadata, log: &Log) -> Offset {
    match commit.leader_epoch.and_then(|epoch| log.end_offset_for(epoch)) {
        Some(epoch) => commit.offset.min(epoch.end_offset),
        None if commit.offset > log.end() => Offset::ZERO,
        None => commit.offset,
    }
}

/// Returns each live consumer that believes it owns the partition, with its next offset to process. A new owner has none.
/// A former member does not count once another consumer has committed past it.
pub(super) fn owners(focus: Focus, group: &str, id: PartitionId) -> Vec<(u8, Option<Offset>)> {
    let coordinator = focus.group_named(group).map(|(_, group)| group);
    let committed = coordinator.and_then(|group| Some(group.offset_and_metadata(id)?.offset));
    let mut owners = Vec::new();
    for (number, consumer) in focus.consumers_of(group) {
        let node = NodeId::Consumer(number);
        let Some(owned) = consumer.owned().find(|owned| owned.partition == id) else {
            continue;
        };
        let position = owned.has_position.then_some(owned.processed);
        let is_member = coordinator.is_some_and(|group| group.members().any(|(member, ..)| member == node));
        let was_member = !is_member && consumer.generation().is_some();
        let is_passed = position.is_some() && committed > position && committed > owned.committed;
        if focus.is_alive(node) && !(was_member && is_passed) {
            owners.push((number, position));
        }
    }
    owners
}

/// Returns the positions of the partition's [`owners`].
pub(super) fn positions(focus: Focus, group: &str, id: PartitionId) -> Vec<Option<Offset>> {
    Vec::from_iter(owners(focus, group, id).into_iter().map(|(_, position)| position))
}

/// Whether the commit's metadata, such as `3-3,7-9`, lists the offset as redriven out of turn.
fn is_redriven(commit: Option<&OffsetAndMetadata>, offset: Offset) -> bool {
    let metadata = commit.and_then(|commit| commit.metadata.as_deref()).unwrap_or_default();
    let mut ranges = metadata.split(',').filter_map(|range| {
        let (first, last) = range.split_once('-')?;
        Some(first.parse::<u64>().ok()?..=last.parse().ok()?)
    });
    ranges.any(|range| range.contains(&offset.0))
}

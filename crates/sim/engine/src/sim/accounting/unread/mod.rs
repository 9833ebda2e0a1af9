//! Finds the part of each log that a group has yet to read: in its topic, its retry topics and its DLQ.

mod index;
mod passed;

pub(crate) use index::{IndexScope, UnreadIndex, UnreadIndexes};
pub(crate) use passed::PassedRange;

use super::ledger::AuthoritativeReplica;
use crate::apps::application::{ConsumerRole, RedrivenOffsets};
use crate::apps::consumer_app::ConsumerApp;
use crate::base::{GroupId, NodeId, Offset, OffsetAndMetadata, PartitionId, TopicId};
use crate::log::{Batch, CoordinatorRecord, Log, LogEntry, Record};
use crate::server::coordinator::{OFFSETS_TOPIC, partition_of};
use crate::server::share::DEAD_LETTER_PREFIX;
use crate::sim::{Focus, World};

/// The records of one partition that a group would read after a crash.
#[derive(Debug)]
pub(crate) struct UnreadRange<'w> {
    pub(crate) role: ConsumerRole,
    pub(crate) partition: PartitionId,
    replica: AuthoritativeReplica,
    pub(crate) log: &'w Log,
    pub(crate) start: Offset,
    /// The next offset that the partition's owner will process. `None` without an owner, and for a DLQ.
    pub(crate) position: Option<Offset>,
    /// The dead letters past `start` that were redriven out of turn.
    redriven: RedrivenOffsets,
    skips_aborted: bool,
    filter: Option<ShareLetterFilter>,
}

/// Selects dead letters of share groups by their headers, because several topics and groups can have the same
/// dead-letter topic.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ShareLetterFilter {
    /// The dead letters of all groups for a topic name, also those from before the topic was created again.
    Topic(String),
    /// The dead letters of one group for one topic.
    Group { topic: TopicId, group: GroupId },
}

impl ShareLetterFilter {
    fn accepts(&self, entry: &LogEntry, offset: Offset) -> bool {
        let headers = entry.batch.dead_letter_headers().get(entry.index_of(offset));
        headers.is_some_and(|headers| match self {
            Self::Topic(name) => *headers.topic == **name,
            Self::Group { topic, group } => headers.partition.topic == *topic && headers.group == *group,
        })
    }
}

impl<'w> UnreadRange<'w> {
    /// Iterates over the unread records from `from` on.
    pub(crate) fn records_from(&self, from: Offset) -> impl Iterator<Item = (Offset, &'w Record)> {
        let from = from.max(self.start);
        self.log
            .entries_from(from)
            .filter(|entry| !(self.skips_aborted && self.log.is_aborted(entry)))
            .flat_map(move |entry| entry.records().filter(move |(offset, _)| self.includes(entry, *offset)))
            .filter(move |(offset, _)| *offset >= from)
    }

    pub(crate) fn has_records(&self) -> bool {
        self.records_from(Offset::ZERO).next().is_some()
    }

    fn includes(&self, entry: &LogEntry, offset: Offset) -> bool {
        !self.redriven.contains(offset) && self.filter.as_ref().is_none_or(|filter| filter.accepts(entry, offset))
    }

    /// Returns the batch of the record at `offset`, and the record's index in it.
    pub(crate) fn locate(&self, offset: Offset) -> Option<(&'w Batch, usize)> {
        let entry = self.log.entries_from(offset).next()?;
        Some((&entry.batch, entry.record_at(offset)?.0))
    }
}

impl<'w> Focus<'w> {
    /// Returns the unread range of each partition that the group's consumers with this role read.
    pub(crate) fn unread_ranges(self, role: ConsumerRole) -> Vec<UnreadRange<'w>> {
        let group = self.group().name_for(role);
        self.partitions_for(role)
            .filter_map(|partition| self.unread_range(&group, role, partition))
            .collect()
    }

    /// The logs of all dead-letter topics of share groups, with only the records that pass the filter.
    pub(crate) fn share_dlq_ranges(self, filter: &ShareLetterFilter) -> Vec<UnreadRange<'w>> {
        self.world()
            .dead_letter_ranges(|name| name.starts_with(DEAD_LETTER_PREFIX), Some(filter))
    }

    /// Returns the part of a partition's log that `group`, which reads it in that `role`, has yet to read. Returns
    /// `None` if no replica has the log.
    fn unread_range(self, group: &str, role: ConsumerRole, partition: PartitionId) -> Option<UnreadRange<'w>> {
        let world = self.world();
        let (replica, log) = world.authoritative_replica(partition, world.image().partitions.get(&partition)?)?;
        let commit = world.last_commit(group, partition);
        // This is the committed offset, unless the log has lost the records before it.
        let resumes_at = commit.as_ref().map(|commit| resume_offset(commit, log));

        let mut redriven = RedrivenOffsets::default();
        let mut position = None;
        let start = if role == ConsumerRole::DeadLetter {
            // A commit's metadata lists the later dead letters that were already sent back. After a truncation, those
            // offsets belong to other records.
            if let Some(commit) = commit.filter(|commit| Some(commit.offset) == resumes_at) {
                redriven.add_listed(&commit);
            }
            resumes_at.unwrap_or(Offset::ZERO)
        } else {
            // The next offset that the consumer of the partition will process, if it has one.
            position = self
                .owner_with_position(group, partition)
                .map(|(_, owned)| owned.processed);
            let next = self.next_to_read(group, partition, log.start());
            // If the log has diverged below the commit, the group reads again from there. Otherwise it continues at
            // `next`, or at the log start if that is beyond the end.
            match resumes_at {
                Some(offset) if commit.is_some_and(|commit| offset < commit.offset) => next.min(offset),
                _ => resume_offset(&next.into(), log),
            }
        };
        Some(UnreadRange {
            role,
            partition,
            replica,
            log,
            start: start.max(log.start()),
            position: position.filter(|position| *position <= log.end()),
            redriven,
            skips_aborted: self.group().skips_aborted(role),
            filter: None,
        })
    }

    /// The group's live processes with their numbers, also those that read its retry topics and its DLQ.
    pub(crate) fn live_apps(self) -> impl Iterator<Item = (u8, &'w ConsumerApp)> {
        let apps = self.world().nodes.consumers.iter().map(|(app, _)| app);
        (1..=u8::MAX).zip(apps).filter(move |(number, _)| {
            let node = NodeId::Consumer(*number);
            self.application_of(node) == Some(self.group) && self.is_alive(node)
        })
    }

    /// The consumer that redrives the group's dead letters, with its number. `None` if it does not run.
    #[must_use]
    pub fn redrive_client(self) -> Option<(u8, &'w ConsumerApp)> {
        self.live_apps()
            .find(|(_, app)| app.role() == ConsumerRole::DeadLetter && app.consumer().is_open())
    }
}

/// Returns where a consumer continues after this commit. If the log has lost records, that is where it diverges
/// (KIP-320). An offset beyond the end will be reset, and only that reset decides what the group skips.
fn resume_offset(commit: &OffsetAndMetadata, log: &Log) -> Offset {
    let epoch_end = commit.leader_epoch.and_then(|epoch| log.end_offset_for(epoch));
    let offset = epoch_end.map_or(commit.offset, |epoch| epoch.end_offset.min(commit.offset));
    if offset > log.end() { log.start() } else { offset }
}

impl World {
    /// Returns the whole logs of the dead-letter topics whose names match, because no redrive reads these topics. Share
    /// groups have one DLQ between them, and `filter` selects among its dead letters.
    pub(crate) fn dead_letter_ranges(
        &self,
        has_name: impl Fn(&str) -> bool,
        filter: Option<&ShareLetterFilter>,
    ) -> Vec<UnreadRange<'_>> {
        let image = self.image();
        let topics = image.topics.iter().filter(|(_, topic)| has_name(&topic.name));
        topics
            .flat_map(|(topic, _)| image.partitions_of(*topic))
            .filter_map(|(partition, state)| {
                let (replica, log) = self.authoritative_replica(partition, state)?;
                Some(UnreadRange {
                    role: ConsumerRole::DeadLetter,
                    partition,
                    replica,
                    log,
                    start: log.start(),
                    position: None,
                    redriven: RedrivenOffsets::default(),
                    skips_aborted: true,
                    filter: filter.cloned(),
                })
            })
            .collect()
    }

    /// Whether a live broker coordinates groups of this name. If it does not know the group, the group has no commits.
    pub(crate) fn has_coordinator(&self, name: &str) -> bool {
        let mut brokers = self.brokers();
        brokers.any(|broker| self.is_alive(broker.id().into()) && broker.coordinates(name))
    }

    /// Returns a group's committed offset. While no broker coordinates the group, it is read from `__consumer_offsets`.
    pub(crate) fn last_commit(&self, name: &str, id: PartitionId) -> Option<OffsetAndMetadata> {
        if let Some((_, group)) = self.group_named(name) {
            return group.offset_and_metadata(id);
        }
        if self.has_coordinator(name) {
            return None;
        }

        let offsets = partition_of(name, OFFSETS_TOPIC, self.image())?;
        let (_, log) = self.authoritative_replica(offsets, self.image().partitions.get(&offsets)?)?;
        // The newest record for this group and partition decides.
        let entries = log.entries_backwards().filter(|entry| !log.is_aborted(entry));
        for record in entries.flat_map(|entry| entry.batch.coordinator_records().iter().rev()) {
            match record {
                CoordinatorRecord::Offset {
                    group,
                    partition,
                    offset,
                    ..
                } if *partition == id && **group == *name => {
                    return Some(offset.clone());
                }
                CoordinatorRecord::OffsetTombstone { group, partition } if *partition == id && **group == *name => {
                    break;
                }
                _ => {}
            }
        }
        None
    }
}

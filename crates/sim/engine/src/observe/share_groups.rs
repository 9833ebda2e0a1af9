//! Views of share groups.

use crate::base::{BrokerId, NodeId, Offset, PartitionId};
use crate::server::broker::Broker;
use crate::server::share::{RecordState, ShareGroup, SharePartition};
use crate::sim::{Focus, ProcessState, ReadableLog};
use crate::wire::IsolationLevel;
use std::ops::Range;

/// A snapshot of a share group, as its coordinator and the partition leaders see it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ShareGroupView {
    /// The group's `group.id`.
    pub id: String,
    /// The broker that coordinates the group.
    pub coordinator: Option<BrokerId>,
    /// The group epoch; 0 before the first member has joined.
    pub epoch: u32,
    /// The group's consumers, ascending.
    pub members: Vec<ShareMemberView>,
    /// The group's state in each partition of the topic that it has read, ascending.
    pub partitions: Vec<SharePartitionView>,
}

/// A share consumer.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct ShareMemberView {
    pub node: NodeId,
    /// The state of the consumer's process.
    pub process: ProcessState,
    /// Whether the coordinator counts the consumer as a member.
    pub is_member: bool,
    /// The partitions assigned to the consumer. Other members can have them, too.
    pub partitions: Vec<u16>,
    /// The number of records that the consumer has acquired but not processed.
    pub holds: u64,
    /// Whether the consumer's application is processing a record.
    pub busy: bool,
    /// Whether the consumer has closed.
    pub closed: bool,
}

/// A share group's state in a partition, from the partition's leader.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SharePartitionView {
    /// Index of the partition.
    pub partition: u16,
    /// Share-partition start offset: all records before it are acknowledged or archived.
    pub start: Offset,
    /// The end of the in-flight window: no record at or after this offset was ever acquired.
    pub end: Offset,
    /// Records below the high watermark that are not finished.
    pub lag: u64,
    /// Records between start and end that are acquired.
    pub acquired: u32,
    /// Records between start and end that any member can acquire.
    pub available: u32,
    /// The first records of the in-flight window, at most [`SharePartitionView::SHOWN`].
    pub records: Vec<SharedRecordView>,
}

/// A record in the in-flight window of a share partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct SharedRecordView {
    pub offset: Offset,
    pub state: RecordState,
    /// The member that has acquired the record, or the last one that had.
    pub member: NodeId,
}

impl SharePartitionView {
    /// Highest number of records listed per partition.
    pub const SHOWN: usize = 64;
}

impl Focus<'_> {
    /// The share groups, in the order of `share.groups`.
    #[must_use]
    pub fn share_groups(&self) -> Vec<ShareGroupView> {
        let groups = self.topic().share_groups.iter().enumerate();
        let views = groups.map(|(index, group)| self.share_group(&group.name, index));
        views.collect()
    }

    /// The indexes of the consumers of one of the topic's share groups, among all share consumers of the run.
    pub(super) fn share_consumers_of(&self, group: usize) -> Range<usize> {
        let groups = &self.topic().share_groups;
        let of_earlier_topics = self.setup.share_groups().filter(|(topic, _)| *topic < self.topic);
        let earlier = of_earlier_topics.map(|(_, group)| group).chain(&groups[..group]);
        let first: usize = earlier.map(|group| usize::from(group.consumers)).sum();
        first..first + usize::from(groups[group].consumers)
    }

    /// Describes the share group `name`, which has this index in `share.groups`.
    fn share_group(&self, name: &str, index: usize) -> ShareGroupView {
        let coordinator = self
            .nodes
            .brokers
            .iter()
            .map(|(broker, _)| broker)
            .find(|broker| self.is_alive(broker.id().into()) && broker.coordinates(name));
        let group = coordinator.and_then(|broker| broker.coordinator().share_group(name));
        let members = self.share_consumers_of(index).filter_map(|index| {
            let (app, _) = self.nodes.share_consumers.get(index)?;
            // Nodes are numbered from 1.
            let node = NodeId::ShareConsumer(u8::try_from(index + 1).ok()?);
            let mut joined = group.into_iter().flat_map(ShareGroup::members);
            Some(ShareMemberView {
                node,
                process: self
                    .processes
                    .of(node)
                    .map_or(ProcessState::Stopped, |process| process.state),
                is_member: joined.any(|member| member.member.node == node),
                partitions: app.consumer.assignment().iter().map(|id| id.index).collect(),
                holds: app.holds(),
                busy: app.is_busy(),
                closed: app.consumer.is_closed(),
            })
        });
        ShareGroupView {
            id: name.to_owned(),
            coordinator: coordinator.map(Broker::id),
            epoch: group.map_or(0, |group| u32::try_from(group.epoch()).unwrap_or(0)),
            members: members.collect(),
            partitions: self.share_partitions(index),
        }
    }

    /// Describes the group's state in each partition of the topic that has a leader and a share state.
    pub(crate) fn share_partitions(&self, group: usize) -> Vec<SharePartitionView> {
        let group = &self.topic().share_groups[group].name;
        let skips_aborted = self.share_skips_aborted(group);
        let Some(topic) = self.topic_id() else {
            return Vec::new();
        };
        let count = self.image().topics.get(&topic).map_or(0, |topic| topic.partitions);
        let seen = (0..count).filter_map(|index| {
            let id = PartitionId { topic, index };
            let readable = self.readable(id)?;
            let leader = self.image().leader(id).and_then(|leader| self.broker(leader));
            if let Some(shared) = leader.and_then(|leader| leader.share_partition(group, id)) {
                return Some(partition_view(index, shared, readable, skips_aborted));
            }
            // A leader caches the state only while members fetch from it, but the lag grows without them, too.
            let state = self.share_states.last_known(id, group)?;
            // This copy is only read, so its leader epoch of 0 does not matter.
            let shared = SharePartition::restored(self.share_group_config(group), 0, state);
            Some(partition_view(index, &shared, readable, skips_aborted))
        });
        seen.collect()
    }

    /// Whether the share group with this name has `share.isolation.level=read_committed`.
    pub(crate) fn share_skips_aborted(&self, group: &str) -> bool {
        self.share_group_config(group).isolation == IsolationLevel::ReadCommitted
    }
}

/// Describes a share partition.
fn partition_view(
    partition: u16,
    shared: &SharePartition,
    readable: ReadableLog,
    skips_aborted: bool,
) -> SharePartitionView {
    let count = |offsets| readable.log.records_in(offsets, skips_aborted);
    let mut view = SharePartitionView {
        partition,
        start: shared.start(),
        end: shared.end(),
        lag: 0,
        acquired: 0,
        available: 0,
        records: Vec::new(),
    };
    // The records that are finished, but come after an unfinished one.
    let mut finished = 0;
    for (offset, record) in shared.records() {
        match record.state {
            RecordState::Acquired => view.acquired += 1,
            RecordState::Available => view.available += 1,
            RecordState::Archiving => {}
            RecordState::Acknowledged | RecordState::Archived => finished += count(offset..offset + 1),
        }
        if view.records.len() < SharePartitionView::SHOWN {
            view.records.push(SharedRecordView {
                offset,
                state: record.state,
                member: record.member.node,
            });
        }
    }
    view.lag = count(shared.start()..readable.end).saturating_sub(finished);
    view
}

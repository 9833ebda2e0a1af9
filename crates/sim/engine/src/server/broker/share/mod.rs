//! Share groups at the broker: the state of the partitions it leads.

mod dead_letters;
mod fetch;

use crate::base::{ErrorCode, EventId, GroupId, Micros, PartitionId, ShortMap};
use crate::node::{Alarm, ReplyTo};
use crate::server::share::SharePartition;
use crate::wire::{Channel, ShareConfig, ShareFetchRequest, ShareMember};

/// The broker's share-group state. The persistent part is in `ShareStates`.
#[derive(Debug, Clone, Default)]
pub(super) struct SharePartitionManager {
    /// The share state of the partitions that the broker leads, by partition and group
    /// (`SharePartitionManager.partitionCache`).
    partitions: ShortMap<(PartitionId, GroupId), SharePartition>,
    /// Fetches that wait for records to acquire (`DelayedShareFetch`). At most one per connection.
    parked: Vec<ParkedShareFetch>,
    /// The open share sessions.
    sessions: ShortMap<ShareMember, ShareSession>,
    /// The dead letters that are being written, oldest first. The limit on record locks bounds them.
    dead_letters: Vec<dead_letters::PendingLetter>,
    parked_alarm: Alarm,
    lock_alarm: Alarm,
}

/// A member's share session, which ends with its connection.
#[derive(Debug, Clone)]
struct ShareSession {
    group: GroupId,
    channel: Channel,
}

#[derive(Debug, Clone)]
struct ParkedShareFetch {
    to: ReplyTo,
    request: ShareFetchRequest,
    /// The results of the acknowledgements that came with the fetch.
    acknowledged: Vec<(PartitionId, ErrorCode)>,
    deadline_us: Micros,
    cause: EventId,
}

impl SharePartitionManager {
    /// Whether the broker has neither share partitions nor parked share fetches.
    pub(super) fn is_idle(&self) -> bool {
        self.partitions.is_empty() && self.parked.is_empty()
    }

    /// Drops the cached state and the locks of a partition that the broker no longer leads
    /// (`SharePartitionListener.onBecomingFollower`).
    pub(super) fn resign(&mut self, partition: PartitionId) {
        self.partitions.retain(|(cached, _), _| *cached != partition);
    }
}

impl super::Broker {
    /// The settings of a share group: its own, or the broker's defaults.
    fn share_config(&self, group: &GroupId) -> &ShareConfig {
        let group_config = self.image.share_groups.get(group);
        group_config.map_or(&self.config.sharing, |group_config| group_config)
    }

    /// Applies a share group's changed settings to its cached partitions. Existing record locks are not affected.
    pub(super) fn configure_share_group(&mut self, group: &GroupId, config: &ShareConfig) {
        for ((_, known), shared) in self.sharing.partitions.iter_mut() {
            if known == group {
                shared.configure(config.clone());
            }
        }
    }

    pub(crate) fn delete_share_group(&mut self, group: &str) {
        self.coordinator.share_groups.delete(group);
    }

    /// Drops a group's cached state of a partition. The next request reads it again from `ShareStates`.
    pub(crate) fn forget_share_partition(&mut self, key: &(PartitionId, GroupId)) {
        self.sharing.partitions.remove(key);
    }

    /// A share group's state of a partition, if it is cached here.
    pub(crate) fn share_partition(&self, group: &str, partition: PartitionId) -> Option<&SharePartition> {
        let mut all = self.sharing.partitions.iter();
        all.find(|((id, name), _)| *id == partition && **name == *group)
            .map(|(_, shared)| shared)
    }
}

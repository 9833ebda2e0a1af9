//! Follows a rebalance of the shown group as a whole, however many rounds it takes.

use crate::derived::milestone::About;
use partitura_engine::base::{KeyId, ShortMap};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact, GroupHistory, GroupStateName};

/// The owners after the last rebalance, and what has stopped since.
#[derive(Debug, Clone, Default)]
pub(crate) struct RebalanceWatch {
    owners: Vec<u8>,
    stopped: ShortMap<u16, ()>,
    is_open: bool,
}

impl RebalanceWatch {
    /// Whether a rebalance has begun, and not each partition has its owner yet.
    pub(crate) fn is_open(&self) -> bool {
        self.is_open
    }

    /// The owner of each partition after the last rebalance.
    pub(crate) fn owners(&self) -> &[u8] {
        &self.owners
    }

    /// Notes an event of the shown topic or group. `group` is the group's name.
    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, focus: Focus, group: Option<KeyId>) {
        match event.fact {
            Fact::PartitionRevoked { partition } | Fact::PartitionLost { partition }
                if Some(partition.topic) == focus.topic_id() =>
            {
                self.stopped.insert(partition.index, ());
                self.is_open = true;
            }
            Fact::PartitionAssigned { partition, .. } => self.is_open |= Some(partition.topic) == focus.topic_id(),
            Fact::GroupState {
                group: name,
                state: GroupStateName::PreparingRebalance,
                ..
            } => self.is_open |= name == group,
            _ => {}
        }
    }

    /// Returns the rebalance, if it has just ended.
    pub(crate) fn check(&mut self, focus: Focus) -> Option<About> {
        if !self.is_open || focus.history().is_none_or(GroupHistory::is_rebalancing) || focus.is_redeploying() {
            return None;
        }
        let owners: Vec<u8> = focus.progress().iter().map(|row| row.owner).collect::<Option<_>>()?;
        let before = std::mem::replace(&mut self.owners, owners);
        let mut stopped = std::mem::take(&mut self.stopped);
        self.is_open = false;

        let partitions = self.owners.len() as u16;
        if before.is_empty() {
            let consumers = focus.view().group.members as u16;
            return Some(About::GroupReady { consumers, partitions });
        }
        let mut moved = Vec::new();
        for (partition, (&owner, former)) in (0..).zip(self.owners.iter().zip(before)) {
            if owner != former {
                moved.push((partition, owner));
                // A consumer that has crashed gives nothing up.
                stopped.insert(partition, ());
            }
        }
        Some(About::Rebalanced {
            partitions,
            stopped: stopped.len() as u16,
            moved,
        })
    }
}

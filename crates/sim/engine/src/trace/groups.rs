//! The histories of all groups.

use super::{Event, Fact, GroupHistory};
use crate::base::{KeyId, NodeId};

/// The histories of all groups, in the order of their creation.
#[derive(Debug, Clone, Default)]
pub struct Groups {
    all: Vec<GroupHistory>,
    /// The index in `all` of each consumer's group, in the order of the consumers' numbers.
    consumers: Vec<usize>,
}

impl Groups {
    /// The histories, in the order of their creation.
    #[must_use]
    pub fn all(&self) -> &[GroupHistory] {
        &self.all
    }

    /// The history of a group.
    #[must_use]
    pub fn of(&self, group: KeyId) -> Option<&GroupHistory> {
        self.all.iter().find(|history| history.id == group)
    }

    /// Adds a group if it is new, and returns its index.
    pub(crate) fn add_group(&mut self, group: KeyId) -> usize {
        let known = self.all.iter().position(|history| history.id == group);
        known.unwrap_or_else(|| {
            self.all.push(GroupHistory::new(group));
            self.all.len() - 1
        })
    }

    /// Adds the next consumer to a group.
    pub(crate) fn add_consumer(&mut self, group: KeyId) {
        let index = self.add_group(group);
        self.consumers.push(index);
    }

    /// Adds an event to the history of its group.
    #[inline(always)]
    pub(super) fn add(&mut self, event: &Event) {
        match event.fact {
            Fact::GroupState { group, .. } | Fact::GroupEpochBumped { group, .. } => {
                if let Some(history) = self.all.iter_mut().find(|history| Some(history.id) == group) {
                    history.add(event);
                }
            }
            // A member with a successor belongs to a consumer that has restarted and is in the group again.
            Fact::MemberRemoved {
                consumer,
                has_successor: false,
            } => self.add_of(consumer, event),
            Fact::PartitionAssigned { .. }
            | Fact::NothingAssigned { .. }
            | Fact::PartitionRevoked { .. }
            | Fact::PartitionLost { .. }
            | Fact::PollTimedOut
            | Fact::ConsumerStarted
            | Fact::ConsumerClosed
            | Fact::ProcessCrashed
            | Fact::ProcessStopped
            | Fact::ProcessPaused
            | Fact::ProcessResumed
            | Fact::ApplicationStalled
            | Fact::ApplicationGoesOn => self.add_of(event.node, event),
            _ => {}
        }
    }

    fn add_of(&mut self, consumer: NodeId, event: &Event) {
        if let NodeId::Consumer(number) = consumer
            && let Some(index) = self.consumers.get(usize::from(number).wrapping_sub(1))
        {
            self.all[*index].add(event);
        }
    }
}

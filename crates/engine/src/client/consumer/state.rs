//! A consumer's state, as shown to observers.

use super::Consumer;
use super::membership::MemberState;
use super::owned::OwnedPartition;
use super::poll::Call;
use crate::base::Micros;

/// Life cycle of a consumer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Life {
    Open,
    /// The application is stopping, and has not called `close()` yet.
    Stopping,
    /// `close()` was called, and times out at `until`.
    Closing {
        until: Micros,
    },
    Closed,
}

impl Life {
    pub(super) fn is_over(self, now: Micros) -> bool {
        matches!(self, Life::Closing { until } if until <= now)
    }
}

/// The state of a consumer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConsumerState {
    /// Waits for metadata, and for the topic to exist.
    Starting,
    /// Looks for the group's coordinator.
    FindingCoordinator,
    /// Is about to join, or waits for the other members to join (Kafka's `UNJOINED` and `PREPARING_REBALANCE`).
    Joining,
    /// Waits for its assignment (`COMPLETING_REBALANCE`).
    Syncing,
    /// Has its assignment.
    Stable,
    /// Commits and leaves.
    Closing,
    /// Has closed or crashed.
    Closed,
}

impl ConsumerState {
    /// Short name in lower case.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ConsumerState::Starting => "starting",
            ConsumerState::FindingCoordinator => "finding coordinator",
            ConsumerState::Joining => "joining",
            ConsumerState::Syncing => "syncing",
            ConsumerState::Stable => "stable",
            ConsumerState::Closing => "closing",
            ConsumerState::Closed => "closed",
        }
    }
}

impl Consumer {
    /// The consumer's `group.id`.
    #[must_use]
    pub fn group(&self) -> &crate::base::GroupId {
        &self.config.group
    }

    /// Whether the application has not begun to close it.
    pub(crate) fn is_open(&self) -> bool {
        self.life == Life::Open
    }

    /// Whether it has closed or crashed.
    pub(crate) fn is_closed(&self) -> bool {
        self.life == Life::Closed
    }

    /// The current state.
    #[must_use]
    pub fn state(&self) -> ConsumerState {
        match (self.life, self.membership.state) {
            (Life::Closed, _) => ConsumerState::Closed,
            (Life::Stopping | Life::Closing { .. }, _) => ConsumerState::Closing,
            (Life::Open, _) if !self.has_topics() => ConsumerState::Starting,
            (Life::Open, MemberState::Stable) => ConsumerState::Stable,
            (Life::Open, MemberState::Syncing) => ConsumerState::Syncing,
            (Life::Open, _) if self.coordinator.broker().is_none() => ConsumerState::FindingCoordinator,
            (Life::Open, _) => ConsumerState::Joining,
        }
    }

    /// The generation of the consumer's membership; `None` if it is not a member.
    #[must_use]
    pub fn generation(&self) -> Option<u32> {
        self.membership.generation
    }

    /// The owned partitions, ascending.
    pub fn owned(&self) -> impl ExactSizeIterator<Item = OwnedPartition> {
        self.fetcher.owned.iter().map(OwnedPartition::from)
    }

    /// Whether the application works on records, or waits for their commit.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.call != Some(Call::Poll)
    }
}

//! A consumer's state, as shown to observers.

use super::Consumer;
use super::membership::MemberState;
use super::owned::OwnedPartition;
use super::poll::Call;
use crate::base::Micros;

/// Life cycle of a consumer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Lifecycle {
    Open,
    /// The application is stopping, and has not called `close()` yet.
    Stopping,
    /// `close()` was called, and times out at `until`.
    Closing {
        until: Micros,
    },
    Closed,
}

impl Lifecycle {
    pub(super) fn is_over(self, now: Micros) -> bool {
        matches!(self, Lifecycle::Closing { until } if until <= now)
    }
}

/// The state of a consumer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConsumerState {
    /// The consumer is waiting for metadata, or for its topic to exist.
    Starting,
    /// The consumer is looking for the group's coordinator.
    FindingCoordinator,
    /// The consumer is about to join, or waits for the other members to join (Kafka's `UNJOINED` and
    /// `PREPARING_REBALANCE`).
    Joining,
    /// The consumer is waiting for its assignment (`COMPLETING_REBALANCE`).
    Syncing,
    /// The consumer has its assignment.
    Stable,
    /// The consumer is committing and leaving the group.
    Closing,
    /// The consumer has closed or crashed.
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

    /// Whether the consumer is running, and the application has not begun to close it.
    pub(crate) fn is_open(&self) -> bool {
        self.lifecycle == Lifecycle::Open
    }

    /// Whether the consumer has closed or crashed.
    pub(crate) fn is_closed(&self) -> bool {
        self.lifecycle == Lifecycle::Closed
    }

    /// The current state.
    #[must_use]
    pub fn state(&self) -> ConsumerState {
        match (self.lifecycle, self.membership.state) {
            (Lifecycle::Closed, _) => ConsumerState::Closed,
            (Lifecycle::Stopping | Lifecycle::Closing { .. }, _) => ConsumerState::Closing,
            (Lifecycle::Open, _) if !self.has_topics() => ConsumerState::Starting,
            (Lifecycle::Open, MemberState::Stable) => ConsumerState::Stable,
            (Lifecycle::Open, MemberState::Syncing) => ConsumerState::Syncing,
            (Lifecycle::Open, _) if self.coordinator.broker().is_none() => ConsumerState::FindingCoordinator,
            (Lifecycle::Open, _) => ConsumerState::Joining,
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

    /// Whether a broker throttles the consumer at `now`, because of a quota.
    #[must_use]
    pub fn is_throttled(&self, now: Micros) -> bool {
        self.requests.last_throttled_until(now).is_some()
    }

    /// Whether the application is outside `poll()`, such as when it processes records or waits for their commit.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.call != Some(Call::Poll)
    }

    /// Whether the application waits in `commitSync()`.
    #[must_use]
    pub fn is_committing(&self) -> bool {
        self.call == Some(Call::CommitSync)
    }
}

//! The quorum's timeouts.

use crate::base::Micros;

/// Settings of the quorum (`QuorumConfig`). [`super::Quorum::new`] raises timeouts of 0 to 1 µs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct QuorumConfig {
    /// `controller.quorum.election.timeout.ms`: a voter waits between this time and twice as long before
    /// it asks for votes.
    pub election_timeout_us: Micros,
    /// `controller.quorum.fetch.timeout.ms`: a follower that cannot fetch for this time starts an election.
    pub fetch_timeout_us: Micros,
    /// `controller.quorum.election.backoff.max.ms`: the upper bound on how long a voter waits to start an election
    /// after the leader has resigned.
    pub election_backoff_max_us: Micros,
    /// `controller.quorum.request.timeout.ms`.
    pub request_timeout_us: Micros,
}

impl QuorumConfig {
    /// Returns how long a leader waits for fetches from a majority before it resigns
    /// (`LeaderState.CHECK_QUORUM_TIMEOUT_FACTOR`).
    pub(crate) fn check_quorum_timeout_us(&self) -> Micros {
        self.fetch_timeout_us + self.fetch_timeout_us / 2
    }

    /// A voter that has not fetched for this time gets another BeginQuorumEpoch (`KafkaRaftClient.pollLeader`).
    pub(super) fn begin_epoch_interval_us(&self) -> Micros {
        (self.fetch_timeout_us / 2).max(1)
    }

    pub(super) fn without_zeros(self) -> Self {
        Self {
            election_timeout_us: self.election_timeout_us.max(1),
            fetch_timeout_us: self.fetch_timeout_us.max(1),
            election_backoff_max_us: self.election_backoff_max_us,
            request_timeout_us: self.request_timeout_us.max(1),
        }
    }
}

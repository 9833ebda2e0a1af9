//! The states of a voter (`QuorumState` and its `EpochState`s).

use crate::base::{EventId, MetadataOffset, Micros};
use crate::wire::QuorumRole;
use std::cmp::Reverse;
use tiny_sort::stable::{sort_by, sort_by_key};

#[derive(Debug, Clone)]
pub(super) enum EpochState {
    /// No leader is known for the epoch.
    Unattached {
        deadline_us: Micros,
    },
    /// Fetches from a leader.
    Follower(FollowerState),
    /// In a pre-vote (KIP-996).
    Prospective {
        deadline_us: Micros,
        votes: EpochElection,
    },
    /// Asks for votes in a new epoch.
    Candidate {
        deadline_us: Micros,
        votes: EpochElection,
    },
    Leader(LeaderState),
    /// Has resigned as leader of this epoch.
    Resigned {
        deadline_us: Micros,
        /// Voters that have not acknowledged the end of the epoch, the longest log first.
        untold: Vec<u8>,
        /// All other voters, the longest log first.
        successors: Vec<u8>,
    },
}

impl EpochState {
    pub(super) fn role(&self) -> QuorumRole {
        match self {
            EpochState::Unattached { .. } => QuorumRole::Unattached,
            EpochState::Follower(_) => QuorumRole::Follower,
            EpochState::Prospective { .. } => QuorumRole::Prospective,
            EpochState::Candidate { .. } => QuorumRole::Candidate,
            EpochState::Leader(_) => QuorumRole::Leader,
            EpochState::Resigned { .. } => QuorumRole::Resigned,
        }
    }
}

#[derive(Debug, Clone, Copy)]
pub(super) struct FollowerState {
    pub(super) leader: u8,
    /// When the fetch times out: `controller.quorum.fetch.timeout.ms` after the last successful fetch.
    pub(super) deadline_us: Micros,
    /// Whether a fetch has succeeded in this epoch. If so, the follower rejects pre-votes
    /// (`FollowerState.hasFetchedFromLeader`).
    pub(super) has_fetched: bool,
    /// The event to record as the cause of a fetch timeout: the last fetch, or whatever made it fail.
    pub(super) waits_for: EventId,
}

/// The votes of an election (`EpochElection`), for voters 1 to 8.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct EpochElection {
    granted: u8,
    refused: u8,
}

impl EpochElection {
    pub(super) fn new(me: u8) -> Self {
        let mut votes = Self::default();
        votes.record(me, true);
        votes
    }

    pub(super) fn record(&mut self, voter: u8, granted: bool) {
        let bit = 1u8.checked_shl(u32::from(voter.saturating_sub(1))).unwrap_or(0);
        if granted {
            self.granted |= bit;
        } else {
            self.refused |= bit;
        }
    }

    pub(super) fn has_answered(self, voter: u8) -> bool {
        let bit = 1u8.checked_shl(u32::from(voter.saturating_sub(1))).unwrap_or(0);
        (self.granted | self.refused) & bit != 0
    }

    pub(super) fn is_won(self, voters: u8) -> bool {
        self.granted.count_ones() >= u32::from(majority(voters))
    }

    /// Whether the voters that have not refused are too few for a majority.
    pub(super) fn is_lost(self, voters: u8) -> bool {
        u32::from(voters).saturating_sub(self.refused.count_ones()) < u32::from(majority(voters))
    }
}

/// Number of votes needed to win.
pub(super) fn majority(voters: u8) -> u8 {
    voters / 2 + 1
}

/// A leader's knowledge of its followers (`LeaderState`).
#[derive(Debug, Clone)]
pub(super) struct LeaderState {
    /// Offset of the `LeaderChange` record, the first of the epoch.
    pub(super) epoch_start: MetadataOffset,
    pub(super) followers: Vec<FollowerProgress>,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct FollowerProgress {
    pub(super) voter: u8,
    /// The follower's log end offset. `None` before its first fetch in this epoch.
    pub(super) log_end: Option<MetadataOffset>,
    /// Time of the last fetch, initially the start of the epoch.
    pub(super) last_fetch_us: Micros,
    /// The trace event of the follower's last fetch.
    pub(super) last_fetch: EventId,
    /// When to send BeginQuorumEpoch again.
    pub(super) begin_epoch_due_us: Micros,
}

impl LeaderState {
    /// The largest offset that a majority of the voters has reached, the leader included
    /// (`LeaderState.maybeUpdateHighWatermark`).
    pub(super) fn majority_end(&self, own_end: MetadataOffset, voters: u8) -> MetadataOffset {
        // A follower that has not fetched in this epoch confirms no record, so it counts as 0.
        let others = self.followers.iter().map(|follower| follower.log_end.unwrap_or(0));
        let mut ends: Vec<MetadataOffset> = others.chain([own_end]).collect();
        sort_by(&mut ends, |a, b| b.cmp(a));
        ends.get(usize::from(majority(voters)) - 1).copied().unwrap_or(0)
    }

    /// Returns the latest time since which a majority of the voters (counting the leader) has fetched, and the event of
    /// the fetch at that time. `None` for a single voter.
    pub(super) fn majority_heard(&self, voters: u8) -> Option<(Micros, EventId)> {
        let others = usize::from(majority(voters)) - 1;
        let mut heard: Vec<(Micros, EventId)> =
            self.followers.iter().map(|f| (f.last_fetch_us, f.last_fetch)).collect();
        sort_by(&mut heard, |a, b| b.cmp(a));
        heard.get(others.checked_sub(1)?).copied()
    }

    /// The followers, the longest log first (`LeaderState.nonLeaderVotersByDescendingFetchOffset`).
    pub(super) fn successors(&self) -> Vec<u8> {
        let mut followers: Vec<&FollowerProgress> = self.followers.iter().collect();
        sort_by_key(&mut followers, |follower| (Reverse(follower.log_end), follower.voter));
        followers.into_iter().map(|follower| follower.voter).collect()
    }
}

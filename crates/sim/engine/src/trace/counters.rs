//! Sums over a run as a whole, updated with each event.

use super::{Causes, Event, Fact};
use crate::base::{NodeId, ShortMap};
use crate::log::TransactionState;

/// Sums over all topics and groups.
#[derive(Debug, Clone, Default)]
pub struct Counters {
    /// Records that `send()` has accepted into an accumulator.
    pub sent: u64,
    /// The number of requests, responses and other messages sent.
    pub messages: u64,
    /// Total size of all messages, in bytes.
    pub bytes: u64,
    /// Total time for which brokers have throttled clients.
    pub throttled_ms: u64,
    /// Number of times that a broker learned of another leader or ISR.
    pub leader_changes: u64,
    /// The number of transactions that have completed with a commit.
    pub transactions_committed: u64,
    /// The number of transactions that have completed with an abort.
    pub transactions_aborted: u64,
    /// How often a producer's or consumer's call has thrown, by the names of the call and the exception.
    pub thrown: ShortMap<(&'static str, &'static str), u64>,
    /// The latest events that can be the cause of an alert.
    pub causes: Causes,
}

impl Counters {
    /// Adds an event to the run's totals, or remembers it as a possible cause of an alert. `sent` counts only the
    /// records of simulated producers.
    #[inline(always)]
    pub(super) fn add(&mut self, event: &Event) {
        match event.fact {
            Fact::RecordSent { .. } if matches!(event.node, NodeId::Producer(_)) => self.sent += 1,
            Fact::Sent(sent) => {
                self.messages += 1;
                self.bytes += u64::from(sent.bytes);
            }
            Fact::Throttled { throttle_ms, .. } => self.throttled_ms += u64::from(throttle_ms),
            Fact::BecameLeader { .. }
            | Fact::BecameFollower { .. }
            | Fact::BecameLeaderless { .. }
            | Fact::IsrUpdated { .. } => self.leader_changes += 1,
            Fact::TransactionChanged { state, .. } => {
                self.transactions_committed += u64::from(state == TransactionState::CompleteCommit);
                self.transactions_aborted += u64::from(state == TransactionState::CompleteAbort);
            }
            Fact::CallThrew { call, exception } => *self.thrown.or_default((call, exception)) += 1,
            Fact::Commanded(_)
            | Fact::IsrChanged { .. }
            | Fact::LeaderLost { .. }
            | Fact::ProcessCrashed
            | Fact::ProcessStopped
            | Fact::ProcessPaused => self.causes.add(event),
            _ => {}
        }
    }
}

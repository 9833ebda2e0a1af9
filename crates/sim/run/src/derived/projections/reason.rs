//! Finds out why a group rebalanced, as a short label for the band that shows the rebalance. The panel shows the full
//! chain of causes.

use crate::derived::why::node;
use partitura_engine::base::{EventId, NodeId};
use partitura_engine::trace::{EpochWhy, Event, Fact, GroupStateName, Trace};
use partitura_engine::wire::Api;
use std::collections::VecDeque;

/// The reason for a rebalance: an optional node, with the text before and after its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Reason(&'static str, Option<NodeId>, &'static str);

/// The reasons of all rebalances. They are kept because a long run forgets its oldest events.
#[derive(Debug, Clone, Default)]
pub struct RebalanceReasons {
    kept: VecDeque<(EventId, Reason)>,
}

/// The maximum number of reasons kept. It exceeds the number of rebalances that the engine keeps for all groups.
const KEPT: usize = 1_024;
/// The maximum number of events searched back along the chain of causes for the trigger of a rebalance.
const NEAR: usize = 24;

impl RebalanceReasons {
    /// Stores the reason for a rebalance if the event starts one.
    pub fn absorb(&mut self, event: &Event, trace: &Trace) {
        use GroupStateName::{Dead, Empty, Stable};
        let Fact::GroupState { state, .. } = event.fact else {
            return;
        };
        if !matches!(state, Dead | Empty | Stable) {
            if self.kept.len() == KEPT {
                self.kept.pop_front();
            }
            self.kept
                .push_back((event.cause, Reason::from_trace(trace, event.cause)));
        }
    }

    /// Returns the reason for the rebalance that event `id` caused, such as `consumer 4 joined` or
    /// `consumer 2 timed out`.
    pub fn label(&self, id: EventId) -> String {
        let found = self.kept.iter().find(|(of, _)| *of == id);
        let Some((_, Reason(before, who, after))) = found else {
            return "reason forgotten".to_owned();
        };
        let who = who.map_or_default(node);
        [before, &*who, after].concat()
    }
}

impl Reason {
    #[inline(never)]
    fn from_trace(trace: &Trace, id: EventId) -> Self {
        let mut why = None;
        let mut next = trace.get(id);
        for _ in 0..NEAR {
            let Some(event) = next else { break };
            next = trace.get(event.cause);
            if let Fact::GroupEpochBumped { why: bumped, .. } = event.fact {
                why = Some(bumped);
            } else if let Some(reason) = Self::from(event, why, trace) {
                return reason;
            }
        }
        Self(why.map_or("unknown reason", epoch_text), None, "")
    }

    /// Returns the reason if `event` is the trigger of a rebalance. `why` is that of the epoch bump that it caused.
    fn from(event: &Event, why: Option<EpochWhy>, trace: &Trace) -> Option<Self> {
        // A reason is the text before a node's name, the node, and the text after it.
        let by_node = |what| Some(Self("", Some(event.node), what));
        match event.fact {
            Fact::MemberRemoved { consumer, .. } => Some(Self("", Some(consumer), " timed out")),
            Fact::CoordinatorLoaded { .. } => Some(Self("new coordinator", None, "")),
            Fact::Sent(sent) if !sent.response => match (sent.api, why) {
                (Api::JoinGroup, _) if is_member(event, trace) => by_node(" joined again"),
                (Api::JoinGroup, _) | (Api::ConsumerGroupHeartbeat, Some(EpochWhy::MemberJoined)) => by_node(" joined"),
                (Api::LeaveGroup, _) | (Api::ConsumerGroupHeartbeat, Some(EpochWhy::MemberLeft)) => by_node(" left"),
                (Api::ConsumerGroupHeartbeat, Some(why)) => Some(Self(epoch_text(why), None, "")),
                _ => None,
            },
            _ => None,
        }
    }
}

/// Whether a joining consumer is already a member, and joins again to get its new assignment.
fn is_member(join: &Event, trace: &Trace) -> bool {
    let mut next = trace.get(join.cause);
    for _ in 0..NEAR {
        let Some(event) = next else { return false };
        match event.fact {
            Fact::PartitionRevoked { .. } => return true,
            Fact::Sent(sent) if sent.response && sent.api == Api::SyncGroup => return true,
            Fact::ConsumerStarted => return false,
            _ => next = trace.get(event.cause),
        }
    }
    false
}

fn epoch_text(why: EpochWhy) -> &'static str {
    match why {
        EpochWhy::RevocationTimedOut => "revocation timed out",
        _ => why.words(),
    }
}

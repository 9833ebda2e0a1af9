//! Claims about consumers that were added or removed.

use super::{Aftermath, Claim};
use partitura_engine::trace::GroupHistory;
use partitura_run::derived::headline::HeadlineTone::{self, Good, Plain, Warn};

pub(super) enum ConsumerClaim {
    Added {
        more: u8,
        all: u8,
    },
    Removed {
        fewer: u8,
        all: u8,
    },
    /// One consumer has joined, and each member has partitions.
    Shares,
    /// One consumer has joined a group that had a member for each partition.
    Idles,
}

impl ConsumerClaim {
    /// Chooses what to say after the number of consumers was set to `all`. A single new consumer that has joined either
    /// gets a share of the partitions, or is idle because there already was a consumer for each.
    pub(super) fn new(after: &Aftermath, all: u8) -> Self {
        let focus = after.focus;
        let before = after.action.before.consumers;
        if all < before {
            let fewer = before - all;
            return Self::Removed { fewer, all };
        }

        let more = all - before;
        let is_rebalancing = focus.history().is_some_and(GroupHistory::is_rebalancing);
        // The assignments include the group's other topics.
        let group = focus.group_named(focus.group().name());
        let members = group.iter().flat_map(|(_, group)| group.members());
        let assignment_sizes = Vec::from_iter(members.map(|(.., partitions)| partitions.len()));
        let has_joined = more == 1 && !is_rebalancing && assignment_sizes.len() == usize::from(all);
        let partitions: usize = assignment_sizes.iter().sum();
        let had_consumer_for_each = (1..=usize::from(before)).contains(&partitions);
        if has_joined && !assignment_sizes.contains(&0) {
            Self::Shares
        } else if has_joined && had_consumer_for_each {
            Self::Idles
        } else {
            Self::Added { more, all }
        }
    }
}

impl Claim for ConsumerClaim {
    /// Returns the tone and the headline after consumers were added or removed.
    fn words(&self) -> (HeadlineTone, String) {
        let consumers = |count: u8| match count {
            1 => "A consumer is".to_owned(),
            _ => format!("{count} consumers are"),
        };
        match *self {
            Self::Added { more, all } => (Plain, format!("{} added, for {all} in all", consumers(more))),
            Self::Removed { fewer, all } => (Plain, format!("{} removed, which leaves {all}", consumers(fewer))),
            Self::Shares => (
                Good,
                "A consumer was added, and takes a share of the partitions".to_owned(),
            ),
            Self::Idles => (
                Warn,
                "The added consumer does not help: a partition has one reader".to_owned(),
            ),
        }
    }
}

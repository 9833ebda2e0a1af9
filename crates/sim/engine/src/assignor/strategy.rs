//! The setting `partition.assignment.strategy`.

use super::{MemberAssignments, MemberSubscription, cooperative_sticky, range, roundrobin, sticky};
use partitura_format::table;

table! {
    /// An assignor of the consumer.
    #[derive(PartialOrd, Ord)]
    pub enum Strategy {
        /// `range`: consecutive blocks, topic by topic.
        Range = "range",
        /// `roundrobin`: in turn over all topics.
        RoundRobin = "roundrobin",
        /// `sticky`: balanced, with as few moves as possible.
        Sticky = "sticky",
        /// `cooperative-sticky`: like `sticky`, but in two rebalances, so that members only stop reading the partitions
        /// that they lose.
        CooperativeSticky = "cooperative-sticky",
    }
}

impl Strategy {
    /// The assignor with that name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|strategy| strategy.name() == name)
    }

    /// Whether members keep their partitions during a rebalance (`supportedProtocols`).
    pub const fn is_cooperative(self) -> bool {
        matches!(self, Strategy::CooperativeSticky)
    }

    /// Assigns the partitions, in the order of `members`. `topics` lists each topic once, with
    /// its number of partitions.
    pub fn assign<Topic: Copy + Ord>(
        self,
        topics: &[(Topic, u32)],
        members: &[MemberSubscription<'_, Topic>],
    ) -> MemberAssignments<Topic> {
        match self {
            Strategy::Range => range::assign(topics, members),
            Strategy::RoundRobin => roundrobin::assign(topics, members),
            Strategy::Sticky => sticky::assign(topics, members),
            Strategy::CooperativeSticky => cooperative_sticky::assign(topics, members),
        }
    }
}

//! The causes of consumer lag, and what a good candidate says about each.

use super::Fix;
use partitura_format::table;
use partitura_lesson::Detail;

/// What is known about a [`LagCause`].
#[derive(Debug, Clone, Copy)]
pub struct CauseFacts {
    /// The name under which browsers store the cause. It must not change.
    pub id: &'static str,
    /// The cause as an answer, without a full stop.
    pub title: &'static str,
    /// The usual fix. The task or the evidence of an [incident](super::Incident::fix) can call for another.
    pub fix: Fix,
    /// The id of the lesson that teaches it.
    pub lesson: &'static str,
    /// The step at which the first revision of that lesson comes to it, from 1.
    pub step: usize,
    /// What the picture must draw to show it.
    pub detail: Detail,
    /// The answer to say in an interview. Kafka's names are in backticks.
    pub answer: &'static str,
}

table! {
    /// Why the group of an [`Incident`](super::Incident) lags. Links rely on the order.
    pub enum LagCause: CauseFacts {
        /// One key has most of the records.
        HotKey = CauseFacts {
            id: "hot-key",
            title: "A hot key",
            fix: Fix::Salt,
            lesson: "hot-partition",
            step: 1,
            detail: Detail::Keys,
            answer: "One partition gets most of the traffic, and a sample shows a hot key. More consumers cannot share \
                     one key. If it needs its ordering, I make its consumer faster, usually with batches. If not, I \
                     can salt it.",
        },
        /// The traffic has outgrown the consumers.
        TooFewConsumers = CauseFacts {
            id: "too-few-consumers",
            title: "Too few consumers",
            fix: Fix::AddConsumers,
            lesson: "one-owner",
            step: 1,
            detail: Detail::Load,
            answer: "The traffic has grown, and all consumers are saturated at their usual time per record. There are \
                     more partitions than consumers, so I scale the group out.",
        },
        /// One consumer is slower than the others.
        SlowMember = CauseFacts {
            id: "slow-member",
            title: "One slow consumer",
            fix: Fix::ReplaceConsumer,
            lesson: "slow-not-dead",
            step: 1,
            detail: Detail::Load,
            answer: "The traffic is even, but the lag is on one consumer, which needs much longer per record. I \
                     suspect its host, and replace that instance.",
        },
        /// A record fails on every attempt.
        PoisonPill = CauseFacts {
            id: "poison-pill",
            title: "A poison pill",
            fix: Fix::AddDeadLetters,
            lesson: "poison-record",
            step: 1,
            detail: Detail::Load,
            answer: "One partition's offset does not move, and the same record fails again and again: a poison pill. I \
                     move it to a DLQ, and redrive it after the bug is fixed.",
        },
        /// Members keep exceeding `max.poll.interval.ms`.
        RebalanceLoop = CauseFacts {
            id: "rebalance-loop",
            title: "A rebalance loop",
            fix: Fix::PollFewer,
            lesson: "slow-not-dead",
            step: 2,
            detail: Detail::Commits,
            answer: "The records of one poll take longer than `max.poll.interval.ms`. So the consumer is removed, cannot \
                     commit, and gets the same records again. I lower `max.poll.records`.",
        },
        /// The application processes its records, but does not commit.
        MissingCommits = CauseFacts {
            id: "missing-commits",
            title: "Missing commits",
            fix: Fix::Commit,
            lesson: "before-or-after",
            step: 5,
            detail: Detail::Commits,
            answer: "The consumers keep up, but their committed offsets do not move, and lag is measured from those. \
                     Here auto-commit runs only hourly, and at a rebalance. I commit after processing.",
        },
        /// The only replica of a partition is on a broker that is down.
        NoLeader = CauseFacts {
            id: "no-leader",
            title: "A partition without a leader",
            fix: Fix::StartBrokers,
            lesson: "last-replica",
            step: 3,
            detail: Detail::Load,
            answer: "A partition has no leader, so no one can write or read it. Lag tools leave it out, so the alert \
                     even clears. I bring its broker back, raise the replication factor to 3, and alert on offline \
                     partitions.",
        },
        /// The consumers' database is saturated, or only answers later.
        SlowDependency = CauseFacts {
            id: "slow-dependency",
            title: "A slow dependency",
            fix: Fix::Batch,
            lesson: "many-workers",
            step: 2,
            detail: Detail::Effects,
            answer: "The traffic is as usual, but all consumers got slower at once, so I suspect what they share: the \
                     database. I check whether it is saturated. If so, I batch the writes, because more consumers \
                     would only queue. If it only answers later, more consumers help.",
        },
        /// The assignor `uniform` of KIP-848 has given one member all partitions of the busy topic.
        UnevenAssignment = CauseFacts {
            id: "uneven-assignment",
            title: "One consumer has the whole topic",
            fix: Fix::AssignByRange,
            lesson: "stop-the-world",
            step: 4,
            detail: Detail::Load,
            answer: "KIP-848's assignor `uniform` evens out the number of partitions, not each topic. So one consumer \
                     got all of the busy topic. I set `group.remote.assignor=range`.",
        },
        /// The lag is left over from an outage, and shrinks.
        CatchingUp = CauseFacts {
            id: "catching-up",
            title: "The group is only catching up",
            fix: Fix::Wait,
            lesson: "how-big",
            step: 3,
            detail: Detail::Load,
            answer: "The lag is left over from an outage. More goes out than comes in, so I estimate when it is gone, \
                     and wait.",
        },
        /// The traffic has outgrown the consumers, and each partition already has its own.
        TooFewPartitions = CauseFacts {
            id: "too-few-partitions",
            title: "Too few partitions",
            fix: Fix::AddPartitions,
            lesson: "how-big",
            step: 4,
            detail: Detail::Load,
            answer: "The traffic has grown, and each partition already has a saturated consumer, so more consumers \
                     would be idle. Ordering does not matter here, so I add partitions, and then consumers.",
        },
        /// Since a release, the application fails on every record.
        BadRelease = CauseFacts {
            id: "bad-release",
            title: "A release that fails on all records",
            fix: Fix::RollBack,
            lesson: "schema-registry",
            step: 4,
            detail: Detail::Load,
            answer: "All partitions began to fail at once, so I ask what has changed: a release. The records are good, \
                     so they do not belong in a DLQ. I roll back, and debug afterwards.",
        },
    }
}

impl LagCause {
    /// The causes that a learner can recognise without any lesson, or rule out.
    pub(super) const BASIC: [Self; 5] = [
        Self::HotKey,
        Self::TooFewConsumers,
        Self::SlowMember,
        Self::PoisonPill,
        Self::CatchingUp,
    ];

    /// Returns the cause with that [id](CauseFacts::id).
    #[must_use]
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|cause| cause.row().id == id)
    }
}

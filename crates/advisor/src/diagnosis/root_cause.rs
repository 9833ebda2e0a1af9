//! Offsets show a pattern, and several root causes can lead to the same one. A diagnosis names them, with the
//! observation that tells them apart.

use partitura_format::table;
use serde::Serialize;

table! {
    /// Why a group lags. Its row describes it to the user.
    #[derive(PartialOrd, Ord, Serialize)]
    #[serde(rename_all = "snake_case")]
    pub enum RootCause: &'static str {
        /// One key has most of a partition's records.
        HotKey = "one hot key",
        /// Many keys hash to the same partition.
        ManyKeys = "many keys that meet there",
        /// One consumer is slower than the others.
        SlowMember = "a member that is slow or hangs",
        /// Some records take much longer than the others.
        SlowRecords = "slow records",
        /// The consumers work at their normal speed, which is not enough.
        TooFewConsumers = "too few consumers for the work",
        /// A record fails on every attempt.
        PoisonPill = "a poison pill",
        /// A `read_committed` consumer cannot pass the last stable offset.
        OpenTransaction = "an open transaction",
        /// The records of a retry topic are not due yet.
        RetryDelay = "the delay of a retry topic",
        /// The application processes records, but commits rarely or never.
        MissingCommits = "missing commits",
        /// Members keep leaving and rejoining.
        RebalanceLoop = "a rebalance loop",
        /// Someone has stopped or restarted consumers.
        StoppedConsumers = "consumers that were stopped or restarted",
        /// The lag is left over from an outage or a burst.
        EarlierBacklog = "a backlog from an outage or a burst",
        /// A tool or a `seek()` has moved the offset.
        OffsetReset = "a reset of the offsets",
        /// Parallel workers commit their own offsets.
        UnorderedCommits = "workers that commit out of order",
    }
}

/// The root causes that fit a pattern in the offsets.
pub(super) struct Explanation {
    /// At most three, the most likely first.
    pub(super) causes: &'static [RootCause],
    /// What to look at to tell the causes apart.
    pub(super) check: &'static str,
}

impl Explanation {
    /// Names the causes, if there are several, and then the check.
    pub(super) fn text(&self) -> String {
        match self.causes {
            [first @ .., last] if !first.is_empty() => {
                let first = partitura_format::joined(first.iter().map(|cause| cause.row()), ", ");
                format!("The cause may be {first}, or {}. {}", last.row(), self.check)
            }
            _ => self.check.to_owned(),
        }
    }
}

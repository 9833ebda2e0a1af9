//! Waivers: the known cases in which a guarantee of Kafka does not hold.

macro_rules! waivers {
    ($($(#[$doc:meta])+ $waiver:ident = $name:literal,)*) => {
        /// Why an invariant does not apply to one partition, group or producer.
        ///
        /// A waiver needs a setting or a fault of the storm that allows it. What a broker, a controller or a client
        /// reports can make a waiver narrower, but never grants one.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Waiver {
            $($(#[$doc])+ $waiver,)*
        }

        impl Waiver {
            /// The waiver's name in reports.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$waiver => $name,)*
                }
            }
        }
    };
}

waivers! {
    /// The client's settings do not ask for the guarantee: `acks=1`, no idempotence, or commits before processing.
    Settings = "settings",
    /// An unclean election that a setting or an administrator has allowed.
    UncleanElection = "unclean election",
    /// More disks were lost than `min.insync.replicas` can tolerate.
    LostDisk = "lost disk",
    /// More machines have lost unflushed records in a power cut than `min.insync.replicas` can tolerate.
    PowerCut = "power cut",
    /// An administrator has changed `min.insync.replicas`.
    ChangedMinimum = "changed minimum",
    /// Late metadata made a leader drop its proposal to expand the ISR.
    WithdrawnProposal = "withdrawn proposal",
    /// A broker leads again, and never learned of the leader in between.
    MissedLeader = "missed leader",
    /// A stale leader answered the ListOffsets of a state restore, so the restore stopped short of committed records.
    DeposedLeader = "deposed leader",
    /// A paused broker has committed records and removed them in one step, so the checker never saw them.
    Paused = "paused",
    /// Retention, compaction or `delete-records` may have removed the record.
    Removed = "removed",
    /// A replica was away for longer than `delete.retention.ms`, and never got the marker of a transaction.
    MissedMarker = "missed marker",
    /// Compaction has removed the first records of a leader epoch, so a follower was not told to truncate its log.
    CompactedEpoch = "compacted epoch",
    /// `delete-records` has put the log start offset inside a batch, and a follower has truncated its log to that
    /// offset.
    CutInsideBatch = "cut inside a batch",
    /// A leader could not know the sequence numbers of a producer's earlier batches.
    ForgottenBatch = "forgotten batch",
    /// With `transaction.version` 1, a repeated request or marker may end up in the next transaction (KIP-890).
    LateRequest = "late request",
    /// An application has called `seek()`, or an administrator has reset the group's offsets.
    Moved = "seek or reset",
    /// A group with retry topics reads records again, so they are processed after later records.
    ReadAgain = "read again",
    /// An administrator has deleted the topic.
    DeletedTopic = "deleted topic",
}

//! Bugs that tests can build in, to check that the invariants notice them.

macro_rules! bugs {
    ($($(#[$doc:meta])* $bug:ident,)*) => {
        /// A deliberately injected bug. Set only by tests, and by experiments that show earlier versions of Kafka
        /// ([`crate::setup::Setup::bug`]). Scenario files cannot set one.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Bug {
            $($(#[$doc])* $bug,)*
        }

        impl Bug {
            /// All bugs.
            pub const ALL: [Bug; [$(Bug::$bug),*].len()] = [$(Bug::$bug),*];
        }
    };
}

bugs! {
    /// A new follower does not truncate its log.
    NoTruncation,
    /// A new follower truncates to its high watermark, as before KIP-101.
    TruncateToHighWatermark,
    /// A follower requests the end offset of its leader epoch only once and relies on that response, as before KIP-279.
    SingleEpochLookup,
    /// Fetches carry no leader epoch, as before KIP-320.
    NoFetchFencing,
    /// The last replica leaves the ISR without becoming an eligible leader, and any live replica may lead.
    ElectOutsideIsr,
    /// The ISR never shrinks.
    IsrNeverShrinks,
    /// A follower joins the ISR before it has caught up.
    IsrExpandsEarly,
    /// The leader acknowledges an `acks=all` write without waiting for its followers.
    AcksAllByLeaderAlone,
    /// The leader's high watermark is its own log end.
    HighWatermarkFromLogEnd,
    /// The high watermark advances although the ISR is below its minimum size.
    HighWatermarkBelowMinIsr,
    /// Sequence numbers are not checked.
    NoSequenceCheck,
    /// Duplicate batches are acknowledged and appended again.
    DuplicatesAppended,
    /// A new leader keeps the epoch of the previous one.
    EpochNotBumped,
    /// Consumers may read up to the log end.
    ReadsBeyondHighWatermark,
    /// A fenced broker stays in its ISRs.
    FencedStaysInIsr,
    /// The controller does not compare the partition epoch of AlterPartition.
    NoPartitionEpochCheck,
    /// A voter grants every vote.
    VoteForStaleLog,
    /// A broker that has lost its disk stays in the ISR, as before KIP-966.
    UncleanShutdownKeepsIsr,
    /// A group coordinator does not raise the generation.
    GenerationNotBumped,
    /// A group coordinator accepts commits of older generations and removed members.
    StaleCommitAccepted,
    /// The cooperative assignor assigns partitions before their owners have revoked them.
    HandedOutBeforeRevoked,
    /// An application commits the offset of a record that it forwards before the forwarded record is stored.
    CommittedBeforeStored,
    /// The deduplicating sink does not remember the records that it has seen.
    DedupForgets,
    /// A share group's record is given to another member while it is locked.
    LockIgnored,
    /// A `read_committed` consumer may read beyond the last stable offset.
    ReadsOpenTransactions,
    /// A `read_committed` consumer passes aborted records to its application.
    AbortedDelivered,
    /// A transaction coordinator does not retry a marker that a leader has rejected.
    MarkerNotRetried,
    /// A leader appends transactional batches without verifying them with the coordinator, and without checking their
    /// epoch.
    ProducerNotFenced,
    /// The controller elects a replica that is not in sync, although no setting allows that.
    UncleanWithoutPermission,
    /// A leader whose log has a second segment knows only the last batch of each producer.
    RollForgetsBatches,
    /// Retention deletes segments a second before `retention.ms` is over.
    RetentionTooEarly,
    /// The cleaner does not stop at the last stable offset, so a record of an open transaction replaces a committed
    /// one.
    CleanerPassesOpenTransactions,
    /// The cleaner removes tombstones and markers without waiting for `delete.retention.ms`.
    DeleteRetentionIgnored,
    /// A group coordinator applies the offsets of an aborted transaction.
    AbortedOffsetsApplied,
    /// A group coordinator accepts transactional offset commits without checking the generation, as before KIP-447.
    TransactionalCommitNotFenced,
    /// A new group coordinator does not load the last batch of its log.
    LastBatchNotLoaded,
    /// With the consumer protocol, a member gets a partition that another member still holds.
    RevocationNotAwaited,
    /// A user who may describe a topic may also read and write it.
    DescribeIsEnough,
}

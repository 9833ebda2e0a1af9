//! The records of a topic that the ledger cannot track by ordinal.
//!
//! After a restart, an application or a system around Kafka starts its ordinals over, and sends old records as new
//! ones. A mirrored record in another region has a different ordinal, too. So these records are tracked by their
//! identity: subject and sequence number.

use crate::base::RecordSet;

/// Sets of records of one topic, identified by subject and sequence number.
#[derive(Debug, Clone, Default)]
pub(crate) struct Identities {
    /// For each partition, the records that were acknowledged to consumers' applications and to the systems around
    /// Kafka.
    pub(crate) acknowledged: Vec<RecordSet>,
    /// The records of applications and systems that retention, compaction or DeleteRecords has removed from a replica.
    pub(crate) expired: RecordSet,
    /// Like `expired`, but with the records of producers, too.
    pub(crate) removed: RecordSet,
    /// The records that retention or DeleteRecords has removed from a replica, except aborted ones. Tracked only for
    /// the topic that MirrorMaker replicates.
    pub(crate) deleted: RecordSet,
}

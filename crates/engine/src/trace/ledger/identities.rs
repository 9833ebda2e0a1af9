//! The records of a topic that the ledger cannot follow by their ordinals.
//!
//! An application or a system begins its ordinals again after a restart, and sends old records as new ones. A copy in
//! another region has other ordinals, too. So these records count by their identity.

use crate::base::RecordSet;

/// Sets of the records of one topic.
#[derive(Debug, Clone, Default)]
pub(crate) struct Identities {
    /// By partition: the records that were acknowledged to applications and systems.
    pub(crate) acknowledged: Vec<RecordSet>,
    /// Their records that retention, compaction or DeleteRecords has removed from a replica.
    pub(crate) expired: RecordSet,
    /// Only for the topic that MirrorMaker copies: the records that retention or DeleteRecords has removed from a
    /// replica, without aborted ones.
    pub(crate) deleted: RecordSet,
}

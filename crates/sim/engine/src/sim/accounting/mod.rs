//! What has happened to the records and the partitions of a run. No node can see any of this.

pub(in crate::sim) mod availability;
pub(in crate::sim) mod ledger;
pub(super) mod progress;
pub(crate) mod unread;

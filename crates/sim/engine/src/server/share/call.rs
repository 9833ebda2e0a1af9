//! The calls that an application makes on a share consumer.

use crate::base::Offset;
use crate::wire::AcknowledgeType;

/// A call that an application makes on a share consumer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum ShareCall {
    /// `poll()` begins. The first poll joins the group.
    Poll,
    /// `poll()` returns the records that [have arrived](crate::client::share_consumer::ShareDriver::has_records), if
    /// any.
    Return,
    /// `acknowledge(record, type)`.
    Acknowledge {
        partition: u16,
        offset: Offset,
        /// Whether the record is accepted, released or rejected, or its lock is renewed.
        kind: AcknowledgeType,
    },
    /// `commitSync()` or `commitAsync()`. The commit is complete when no acknowledgement [is
    /// pending](crate::client::share_consumer::ShareDriver::is_committing).
    Commit,
}

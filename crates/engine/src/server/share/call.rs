//! What the application of a share consumer calls.

use crate::base::Offset;
use crate::wire::AcknowledgeType;

/// What the application calls.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ShareCall {
    /// `poll()` begins. The first one joins the group.
    Poll,
    /// `poll()` returns: with what [has come](crate::client::share_consumer::ShareByHand::has_come), or with nothing.
    Return,
    /// `acknowledge(record, type)`.
    Acknowledge {
        /// The record's partition.
        partition: u16,
        /// The record's offset.
        offset: Offset,
        /// What became of it.
        kind: AcknowledgeType,
    },
    /// `commitSync()` or `commitAsync()`: it is over when nothing [is under
    /// way](crate::client::share_consumer::ShareByHand::is_committing).
    Commit,
}

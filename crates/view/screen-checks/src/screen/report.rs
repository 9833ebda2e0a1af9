//! The numbers of `partitura run` that are checked. The command line writes that report, and so supplies them.

use partitura_engine::observe::Balance;
use partitura_engine::sim::Focus;

/// What the report says about one topic.
#[derive(Debug)]
pub struct Report {
    /// The committed lag of each partition, if a broker has its log.
    pub lags: Vec<Option<u64>>,
    /// The records in the DLQs of all groups.
    pub dead_letters: u64,
    /// The records that all groups have skipped.
    pub skipped: u64,
    /// Whether it warns of retries that wait long after their delay.
    pub has_overdue_retries: bool,
    /// The name and the balance of each group.
    pub groups: Vec<(String, Option<Balance>)>,
}

/// Writes the report on the topic in focus.
pub type Reporter = fn(Focus) -> Report;

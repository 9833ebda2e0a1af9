//! A sentence about some partitions, as the page and the command line show it.

use crate::PartitionList;
use partitura_format::{counted, for_count};

/// A sentence about some partitions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    /// How bad the news is.
    pub severity: Severity,
    /// The sentence, such as `2 partitions are offline.`
    pub text: String,
    /// The names of the first partitions, such as `orders: P0, P4`. Empty if the sentence is about none.
    pub partitions: String,
}

/// How bad the news of a [`Statement`] is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Severity {
    /// Writes stop, or records are lost.
    Broken,
    /// Partitions have less redundancy than they should, or the output does not say whether writes stop.
    Warning,
    /// Nothing stops.
    Ok,
}

impl Statement {
    pub(crate) fn new(severity: Severity, text: &str) -> Self {
        Self {
            severity,
            text: text.to_owned(),
            partitions: String::new(),
        }
    }

    /// Builds the sentence "N partitions VERB REST", from the singular and the plural of the verb. `None` if the list
    /// is empty.
    pub(crate) fn about(
        list: &PartitionList,
        severity: Severity,
        [one, several]: [&str; 2],
        rest: &str,
    ) -> Option<Self> {
        if list.is_empty() {
            return None;
        }
        let subject = counted(list.len() as u64, "partition");
        let verb = for_count(list.len(), one, several);
        Some(Self {
            severity,
            text: format!("{subject} {verb} {rest}"),
            partitions: list.names(),
        })
    }

    /// Says that partitions refuse writes, because too few of their replicas are in sync.
    pub(crate) fn refusing(list: &PartitionList) -> Option<Self> {
        let rest = "writes with acks=all: fewer than min.insync.replicas are in sync.";
        Self::about(list, Severity::Broken, ["refuses", "refuse"], rest)
    }

    /// Says that the output does not show whether partitions refuse writes.
    pub(crate) fn unknown(list: &PartitionList) -> Option<Self> {
        let rest = "refuse writes with acks=all: min.insync.replicas is unknown.";
        Self::about(list, Severity::Warning, ["may", "may"], rest)
    }
}

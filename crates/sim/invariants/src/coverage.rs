//! How often each invariant applied, and how often it was waived.

use crate::Waiver;
use std::collections::BTreeMap;

/// The check counts of one storm, by the name of the invariant.
pub type Coverage = BTreeMap<&'static str, CheckCount>;

/// How often one invariant was applied or waived. A check examines one thing, such as a batch, a commit or a new
/// leader.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CheckCount {
    /// The number of checks that were made, and so could have failed.
    pub applied: u64,
    /// The number of checks that were skipped, for each waiver.
    pub waived: BTreeMap<Waiver, u64>,
}

impl CheckCount {
    /// Counts a check as applied or as waived. Returns whether the check must be made, which is when `waiver` is
    /// `None`.
    pub(super) fn count(&mut self, waiver: Option<Waiver>) -> bool {
        match waiver {
            None => self.applied += 1,
            Some(waiver) => *self.waived.entry(waiver).or_default() += 1,
        }
        waiver.is_none()
    }
}

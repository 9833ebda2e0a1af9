//! Records that an import keeps, to show and to check how the file was read.

use super::Import;
use super::bad::excerpt;
use crate::keys::{KeyIndex, Weight};

/// The number of records that are shown to the user.
const FIRST_RECORDS: usize = 3;
/// The number of keys whose first record is kept.
const SAMPLED_KEYS: usize = 500;

/// A line of a file, for a message.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct SourceLine {
    /// The line number, from 1.
    pub number: u64,
    /// The start of the line.
    pub excerpt: String,
}

/// A record, and what was read from it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct SampleRecord {
    /// The line on which the record begins.
    pub line: SourceLine,
    /// The key; `None` for a record without one.
    pub key: Option<KeyIndex>,
    /// The partition, if the file names it.
    pub partition: Option<u32>,
    /// The weight, if the file has one.
    pub weight: Option<Weight>,
}

impl SourceLine {
    pub(super) fn new(number: u64, row: &[u8]) -> Self {
        Self {
            number,
            excerpt: excerpt(row),
        }
    }
}

impl Import {
    /// The first few records, in which a user can see a misreading at once.
    #[must_use]
    pub fn first_records(&self) -> &[SampleRecord] {
        &self.sample[..self.sample.len().min(FIRST_RECORDS)]
    }

    /// The keys that have a record in the sample.
    pub(crate) fn sampled_keys(&self) -> impl Iterator<Item = KeyIndex> + use<> {
        self.keys.ids().take(SAMPLED_KEYS)
    }

    /// Whether the record that was just counted belongs in the sample.
    pub(super) fn samples(&self, is_new_key: bool) -> bool {
        self.sample.len() < FIRST_RECORDS || (is_new_key && self.keys.len() <= SAMPLED_KEYS)
    }
}

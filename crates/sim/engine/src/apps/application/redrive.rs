//! What a redrive is asked to do, and how it stores its progress in Kafka.

use super::handled::narrow;
use crate::base::{Intervals, Micros, Offset, OffsetAndMetadata, PartitionId};
use std::ops::Range;
use std::sync::Arc;

/// A request to redrive dead letters from one partition of the DLQ.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RedriveRequest {
    pub(crate) partition: PartitionId,
    /// The offsets to redrive. They end within the log, so a record that fails again is not redriven in a loop.
    pub(crate) offsets: Range<Offset>,
    pub(crate) at_us: Micros,
}

impl RedriveRequest {
    /// Whether the request is for this dead letter. After a truncation, a newer one can take a requested offset.
    pub(crate) fn covers(&self, partition: PartitionId, offset: Offset, sent_us: Micros) -> bool {
        self.partition == partition && self.offsets.contains(&offset) && sent_us <= self.at_us
    }
}

/// The offsets of redriven dead letters in one partition.
///
/// A committed offset only covers a prefix of the log. If a user picks a dead letter from the middle, the commit lists
/// it in its metadata, as inclusive ranges: `3-3,7-9`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RedrivenOffsets(Intervals);

impl RedrivenOffsets {
    pub(crate) fn contains(&self, offset: Offset) -> bool {
        self.0.contains(narrow(offset))
    }

    pub(crate) fn insert(&mut self, offset: Offset) {
        self.0.add(narrow(offset)..narrow(offset + 1));
    }

    /// Removes the offsets from `end` on.
    pub(crate) fn truncate(&mut self, end: Offset) {
        self.0.truncate(narrow(end));
    }

    /// Adds the offsets that a commit lists. Ignores any other metadata.
    pub(crate) fn add_listed(&mut self, commit: &OffsetAndMetadata) {
        for range in commit.metadata.as_deref().unwrap_or_default().split(',') {
            if let Some((first, last)) = range.split_once('-')
                && let (Ok(first), Ok(last)) = (first.parse(), last.parse::<u32>())
            {
                self.0.add(first..last.saturating_add(1));
            }
        }
    }

    /// Returns the metadata for a commit of `offset`. Ranges that exceed `offset.metadata.max.bytes` are left out, so
    /// their dead letters can be redriven twice.
    pub(crate) fn metadata_past(&self, offset: Offset) -> Option<Arc<str>> {
        let mut text = String::new();
        for range in self.0.common(&(narrow(offset)..u32::MAX)) {
            let listed = format!("{}-{},", range.start, range.end - 1);
            if text.len() + listed.len() > OffsetAndMetadata::MAX_METADATA_BYTES {
                break;
            }
            text += &listed;
        }
        text.strip_suffix(',').map(Arc::from)
    }
}

//! Finds records and offset ranges in a log, without reading all of it.

use partitura_engine::base::Offset;
use partitura_engine::log::{Log, LogEntry};
use std::ops::Range;
use tiny_sort::stable::sort;

/// The number of evenly spaced offsets at which a log is probed for ranges.
const PROBES: u64 = 64;
/// The maximum number of batches searched for a record. Only batches whose timestamps are late enough to contain it
/// count.
const MAX_BATCHES: usize = 2_048;

/// Finds the offset in `log` of the record that `other` has at `offset`. The search begins at `expected`, and relies on
/// MirrorMaker keeping the record's timestamp.
pub(super) fn offset_in(log: &Log, expected: Offset, other: &Log, offset: Offset) -> Option<Offset> {
    let entry = other.entries_from(offset).next()?;
    let (index, wanted) = entry.record_at(offset)?;
    let timestamp = entry.batch.create_time_at(index);
    let search = |from: Offset| {
        let entries = log.entries_from(from);
        let late_enough = entries.filter(|entry| entry.batch.max_timestamp() >= timestamp);
        let mut records = late_enough.take(MAX_BATCHES).flat_map(LogEntry::records);
        records.find_map(|(offset, record)| (record.id() == wanted.id()).then_some(offset))
    };
    search(expected.max(log.start())).or_else(|| search(log.start()))
}

/// Maps a position in the remote log to one in the source: before the same record, or after the last replicated one.
/// Returns the source's log start offset if the source no longer has the record.
pub(super) fn position_in_source(source: &Log, remote: &Log, offset: Offset) -> Offset {
    let in_source = |offset: Offset| offset_in(source, offset, remote, offset);
    let after_previous = || Some(in_source(offset.previous()?)? + 1);
    let position = in_source(offset).or_else(after_previous);
    position
        .unwrap_or(Offset::ZERO)
        .clamp(source.start(), source.end().max(source.start()))
}

/// Returns the ranges of offsets in `all` for which `is_match` is true, ascending. The offsets are sampled, so a very
/// short range can be missed unless it includes `near` or the offset before it.
pub(super) fn matching_ranges(
    all: &Range<Offset>,
    near: Offset,
    is_match: impl Fn(Offset) -> bool,
) -> Vec<Range<Offset>> {
    let evenly_spaced = (0..PROBES).map(|probe| all.start + all.end.since(all.start).offsets() * probe / PROBES);
    let edges = [near.saturating_sub(1), near, all.end.saturating_sub(1)];
    let mut probes: Vec<Offset> = evenly_spaced
        .chain(edges)
        .filter(|offset| all.contains(offset))
        .collect();
    sort(&mut probes);

    let mut ranges = Vec::new();
    // The start of the range that the previous probe is in, or `None` if that probe did not match.
    let mut open_start = probes.first().copied().filter(|first| is_match(*first));
    for pair in probes.windows(2) {
        let mut before = pair[0];
        let mut after = pair[1];
        if is_match(after) == open_start.is_some() {
            continue;
        }
        // A range begins or ends between the two probes. Bisect to find where.
        while after - before > 1 {
            let middle = Offset(before.0.midpoint(after.0));
            if is_match(middle) == open_start.is_some() {
                before = middle;
            } else {
                after = middle;
            }
        }
        match open_start.take() {
            Some(start) => ranges.push(start..after),
            None => open_start = Some(after),
        }
    }
    ranges.extend(open_start.map(|start| start..all.end));
    ranges
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stretches_have_their_exact_ends() {
        let wanted = [10..4_321, 7_000..7_002, 9_990..10_000].map(|range| Offset(range.start)..Offset(range.end));
        let has = |offset| wanted.iter().any(|stretch| stretch.contains(&offset));
        assert_eq!(
            matching_ranges(&(Offset(10)..Offset(10_000)), Offset(7_002), has),
            wanted
        );
        assert_eq!(matching_ranges(&(Offset(5)..Offset(5)), Offset(5), |_| true), []);
    }
}

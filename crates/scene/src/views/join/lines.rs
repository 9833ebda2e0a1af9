//! What a task shows: a line for each key.

use super::journey::Journey;
use partitura_engine::apps::consumer_app::Store;
use partitura_engine::base::{KeyId, ShortMap};
use partitura_run::projections::streams::StreamOutcome;

/// What a line is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LineKind {
    /// A row of the table, with the last record that has found it.
    Row,
    /// The count of a key.
    Count,
    /// The last record of a key that has found no row.
    Miss,
    /// The last record of a subject that was dropped, because it has no key or no value.
    Dropped,
}

/// A line, as far as the picture has its records.
#[derive(Debug, Clone, Default)]
pub(super) struct Line<'j> {
    /// The size of the count. For a row it is 1, or 0 while the row is on its way.
    pub(super) count: u64,
    /// The last record of the stream that has arrived.
    pub(super) record: Option<&'j Journey>,
    /// The last record of the table that has arrived.
    pub(super) row: Option<&'j Journey>,
}

/// The lines of a task, in their order.
pub(super) type Lines<'j> = ShortMap<(LineKind, KeyId), Line<'j>>;

/// The line that a processed record goes to.
pub(super) fn kind_of(journey: &Journey) -> Option<LineKind> {
    Some(match journey.outcome? {
        StreamOutcome::Late | StreamOutcome::Incomplete => LineKind::Dropped,
        StreamOutcome::Unjoined => LineKind::Miss,
        StreamOutcome::Taken if !journey.is_row => LineKind::Count,
        StreamOutcome::Taken | StreamOutcome::Joined => LineKind::Row,
    })
}

/// `state` is the kind of the store's entries. `processed` has the last records of the task, the oldest first, each
/// with whether it has arrived in the picture. The store has the others already, so they are taken out.
pub(super) fn lines<'j>(store: Option<&Store>, state: LineKind, processed: &[(&'j Journey, bool)]) -> Lines<'j> {
    let mut lines = Lines::new();
    for ((_, key), count) in store.into_iter().flat_map(|store| &store.counts) {
        lines.or_default((state, *key)).count += u64::from(*count);
    }
    for (journey, has_arrived) in processed.iter().copied() {
        let Some(kind) = kind_of(journey) else { continue };
        let key = journey.id.0;
        if journey.is_row || kind == LineKind::Count {
            match lines.get_mut(&(kind, key)) {
                Some(line) if has_arrived && journey.is_row => line.row = Some(journey),
                Some(line) if !has_arrived && line.row.is_none() => line.count = line.count.saturating_sub(1),
                _ => {}
            }
            continue;
        }
        // A join by hand also finds the rows of the other tasks of its consumer.
        let line = lines.or_default((kind, key));
        if has_arrived {
            line.record = Some(journey);
        }
        if has_arrived && kind == LineKind::Row {
            lines.remove(&(LineKind::Miss, key));
        }
    }
    lines
}

//! The lines on a task's card, one for each key.

use super::journey::Journey;
use partitura_engine::apps::consumer_app::StateStore;
use partitura_engine::base::{KeyId, ShortMap};
use partitura_run::derived::projections::streams::StreamOutcome;

/// The kind of a line on a task's card.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LineKind {
    /// A row of the table, with the last stream record that was joined with it.
    Row,
    /// The count of a key.
    Count,
    /// The last stream record of a key that found no row in the table.
    Miss,
    /// The last record of a subject that was dropped, because it has no key or no value.
    Dropped,
}

/// A line on a task's card. It reflects only the records that have arrived in the picture.
#[derive(Debug, Clone, Default)]
pub(super) struct Line<'j> {
    /// The key's count. For a table row it is 1, or 0 while the row is still moving to the task.
    pub(super) count: u64,
    /// The last record of the stream that has arrived.
    pub(super) record: Option<&'j Journey>,
    /// The last record of the table that has arrived.
    pub(super) row: Option<&'j Journey>,
}

/// The lines of a task, sorted by kind and key.
pub(super) type Lines<'j> = ShortMap<(LineKind, KeyId), Line<'j>>;

/// Returns the kind of line that a record goes to, or `None` if it has not been processed yet.
pub(super) fn kind_of(journey: &Journey) -> Option<LineKind> {
    Some(match journey.outcome? {
        StreamOutcome::Late | StreamOutcome::Incomplete => LineKind::Dropped,
        StreamOutcome::Unjoined => LineKind::Miss,
        StreamOutcome::Taken if !journey.is_row => LineKind::Count,
        StreamOutcome::Taken | StreamOutcome::Joined => LineKind::Row,
    })
}

/// Builds the lines on a task's card, one for each key and kind. The entries of its `store` are of the kind `state`:
/// table rows or counts. `processed` lists the task's latest records, oldest first, each with whether its tile has
/// arrived at the task. The picture lags behind the store, so the effect of a record that has not is subtracted.
pub(super) fn lines<'j>(store: Option<&StateStore>, state: LineKind, processed: &[(&'j Journey, bool)]) -> Lines<'j> {
    let mut lines = Lines::new();
    for ((_, key), count) in store.into_iter().flat_map(|store| &store.counts) {
        lines.or_default((state, *key)).count += u64::from(*count);
    }
    for (journey, has_arrived) in processed.iter().copied() {
        let Some(kind) = kind_of(journey) else { continue };
        let (key, _) = journey.id;
        // A record of the table (`is_row`) or a counted record has changed the store. Take that back until it arrives.
        // A row's `count` is 1, and 0 hides it. It stays visible if an earlier row of its key has arrived.
        if journey.is_row || kind == LineKind::Count {
            match lines.get_mut(&(kind, key)) {
                Some(line) if has_arrived && journey.is_row => line.row = Some(journey),
                Some(line) if !has_arrived && line.row.is_none() => line.count = line.count.saturating_sub(1),
                _ => {}
            }
            continue;
        }
        // What remains is a stream record that was joined, found no row, or was dropped. Even a joined one may have no
        // line yet, because a hand-written join also finds the rows of its consumer's other tasks.
        let line = lines.or_default((kind, key));
        if has_arrived {
            line.record = Some(journey);
        }
        if has_arrived && kind == LineKind::Row {
            // The key has found its row now, so its earlier miss is no longer shown.
            lines.remove(&(LineKind::Miss, key));
        }
    }
    lines
}

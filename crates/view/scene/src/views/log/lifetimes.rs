//! The time that each record has left under `retention.ms`, according to its timestamp. It is drawn as a bar above the
//! record.

use super::strip::{ColumnContent, LogStrip};
use partitura_engine::base::Micros;
use partitura_engine::log::{Log, Timestamp, millis_since_1970};

/// A timestamp that is further than this from the time of `send()` gets a label.
const TOLERANCE_US: u64 = 1_000_000;
const DAY_US: u64 = 86_400_000_000;
/// The mean length of a year.
const YEAR_MS: i64 = 31_556_952_000;

/// The retention time that one record has left, drawn as a bar.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Lifetime {
    /// The fraction of `retention.ms` that is left, from 0 to 1. A record stamped with the current time has 1.
    pub(crate) left: f64,
    /// The time that is left, in microseconds.
    pub(crate) left_us: Micros,
    /// Set if the record's timestamp is outside the range that the bar can show.
    pub(crate) beyond: Option<Beyond>,
    /// A label for the producer's timestamp if that differs from the time of `send()`: `1970`, `+50 min`. Otherwise
    /// empty.
    pub(crate) label: String,
    /// Whether the broker has replaced the producer's timestamp.
    pub(crate) is_replaced: bool,
}

/// The side on which a timestamp lies outside a topic's retention window.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Beyond {
    /// The timestamp was too old when it was sent.
    Past,
    /// The timestamp is later than the broker's clock.
    Future,
}

/// Returns the lifetime of each column's record, with `None` for other columns. The list is empty if the log has no
/// time-based retention.
pub(crate) fn lifetimes(strip: &LogStrip, log: &Log, now: Micros) -> Vec<Option<Lifetime>> {
    if !log.config().cleanup.delete {
        return Vec::new();
    }
    let Some(retention_us) = log.config().retention.0 else {
        return Vec::new();
    };

    let lifetime = |offset| {
        let entry = log.entries_from(offset).next()?;
        let (index, _) = entry.record_at(offset)?;
        // Retention goes by `timestamp`. It differs from the producer's `created` if the broker has replaced it.
        let timestamp = entry.batch.timestamp_at(index);
        let created = entry.batch.create_time_at(index);
        let sent_us = entry.batch.sent_us(index);
        let expires_at = timestamp.saturating_add_unsigned(retention_us);
        // A skewed timestamp can lie in the future, or be so old that the record had expired when it was sent.
        let is_future = timestamp > (now + TOLERANCE_US).cast_signed();
        let is_past = expires_at < sent_us.cast_signed();
        let beyond = if is_future {
            Some(Beyond::Future)
        } else {
            is_past.then_some(Beyond::Past)
        };
        Some(Lifetime {
            left: ((expires_at - now.cast_signed()) as f64 / retention_us.max(1) as f64).clamp(0.0, 1.0),
            left_us: (expires_at - now.cast_signed()).max(0).cast_unsigned(),
            beyond,
            label: label(created, sent_us),
            is_replaced: timestamp != created,
        })
    };

    let columns = strip.columns.iter();
    let records =
        columns.map(|column| matches!(column.content, ColumnContent::Record { .. }).then_some(column.offsets.start));
    records.map(|offset| offset.and_then(lifetime)).collect()
}

/// Says how far `timestamp` is from the time of `send()`, such as `+50 min`, or gives its year if that is more than a
/// year. Empty within the tolerance.
fn label(timestamp: Timestamp, sent_us: Micros) -> String {
    let skew_us = timestamp.abs_diff(sent_us.cast_signed());
    if skew_us > 365 * DAY_US {
        return (1970 + millis_since_1970(timestamp) / YEAR_MS).to_string();
    }

    let sign = if timestamp > sent_us.cast_signed() { '+' } else { '−' };
    let units = [
        (DAY_US, "d"),
        (3_600_000_000, "h"),
        (60_000_000, "min"),
        (1_000_000, "s"),
    ];
    // Use the largest unit that fits, and round to the nearest whole number.
    match units.into_iter().find(|(unit_us, _)| skew_us >= *unit_us) {
        Some((unit_us, unit)) if skew_us > TOLERANCE_US => {
            format!("{sign}{} {unit}", (skew_us + unit_us / 2) / unit_us)
        }
        _ => String::new(),
    }
}

//! Converts between the time of a run and Kafka's timestamps, which are milliseconds since 1970.

use super::Timestamp;

/// The start of every run without real clients: 2026-12-17 18:00 UTC, in ms since 1970.
pub const START_MS: i64 = 1_797_530_400_000;
/// Times in ms since 1970 are clamped to this limit, in the year 128,725, so that the difference of two timestamps
/// cannot overflow.
const LATEST_MS: i64 = 4_000_000_000_000_000;

/// Converts milliseconds since 1970 to a `Timestamp`, which is in µs from `START_MS`.
#[must_use]
pub fn timestamp_from_millis(millis: i64) -> Timestamp {
    timestamp_since(START_MS, millis)
}

/// Converts milliseconds since 1970 to a timestamp of a run that has started at `start_ms`.
#[must_use]
pub fn timestamp_since(start_ms: i64, millis: i64) -> Timestamp {
    (millis.clamp(-LATEST_MS, LATEST_MS) - start_ms.clamp(0, 10 * START_MS)) * 1_000
}

/// Converts a `Timestamp`, which is in µs from `START_MS`, to milliseconds since 1970.
#[must_use]
pub fn millis_since_1970(timestamp: Timestamp) -> i64 {
    START_MS + timestamp.div_euclid(1_000)
}

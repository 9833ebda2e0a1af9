//! The ways in which the `failure-strategy` of a channel of SmallRye Reactive Messaging loses records.
//!
//! The retry topics were run with SmallRye 4.36.0 on Kafka 4.4.0.

use super::pair::Pair;
use super::reading::{ConfigFileReader, in_line};

/// The default of `delayed-retry-topic.timeout`.
const TIMEOUT_MS: u64 = 120_000;

/// Warns if a channel's settings can lose records. `setting` looks up one of the channel's settings by name.
pub(super) fn check<'p>(setting: impl Fn(&str) -> Option<&'p Pair>, reading: &mut ConfigFileReader) {
    let Some(strategy) = setting("failure-strategy").filter(|pair| pair.value == "delayed-retry-topic") else {
        return;
    };
    let location = in_line(strategy.line);
    // A value that comes from a variable is unknown, so it gets no warning.
    let may_start_early = |pair: &Pair| pair.value == "earliest" || pair.value.contains("${");
    if !setting("auto.offset.reset").is_some_and(may_start_early) {
        reading.caution(format!(
            "The channel with delayed-retry-topic{location} can lose records: its retry topics are read with \
             auto.offset.reset=latest. A restart before the first commit skips the retries that wait. Set \
             auto.offset.reset=earliest."
        ));
    }
    if setting("dead-letter-queue.topic").is_none() {
        reading.caution(format!(
            "The channel with delayed-retry-topic{location} drops a record after its last attempt. Set \
             dead-letter-queue.topic."
        ));
    }
    let timeout_ms = setting("delayed-retry-topic.timeout").map_or(Some(TIMEOUT_MS), |pair| pair.value.parse().ok());
    if let (Some(topics), Some(timeout_ms)) = (setting("delayed-retry-topic.topics"), timeout_ms) {
        let delay_ms = |name: &str| name.trim().rsplit_once('_')?.1.parse::<u64>().ok();
        if topics
            .value
            .split(',')
            .filter_map(delay_ms)
            .any(|delay_ms| delay_ms > timeout_ms)
        {
            reading.caution(format!(
                "A retry topic{} is never used: its delay is longer than delayed-retry-topic.timeout, which is \
                 {timeout_ms} ms. Raise that timeout.",
                in_line(topics.line)
            ));
        }
    }
}

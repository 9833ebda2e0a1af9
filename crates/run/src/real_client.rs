//! What the brokers know of one real client, in words.

use partitura_engine::sim::ExternalClientReport;
use partitura_words::{counted, seconds_rounded};

/// Such as `wrote 30 records, could not write for at most 8.2 s`.
#[must_use]
pub fn summary(client: &ExternalClientReport) -> String {
    let (seconds, mut parts) = (|ms: u64| seconds_rounded(ms * 1_000), Vec::new());
    // What it has sent includes its retries, so the acknowledgements say more.
    if client.acknowledged > 0 {
        parts.push(format!("wrote {}", counted(client.acknowledged, "record")));
    } else if client.sent > 0 {
        parts.push(format!("sent {}", counted(client.sent, "record")));
    }
    if client.acknowledged > 0 && client.unanswered_for_ms < Some(client.longest_stall_ms) {
        parts.push(format!(
            "could not write for at most {}",
            seconds(client.longest_stall_ms)
        ));
    }
    parts.extend(
        client
            .unanswered_for_ms
            .map(|ms| format!("has got no acknowledgement in the last {}", seconds(ms))),
    );
    if client.fetched > 0 {
        parts.push(format!("fetched {}", counted(client.fetched, "record")));
    }
    parts.join(", ")
}

//! Summarises as text what the brokers know about one real client.

use partitura_engine::sim::ExternalClientReport;
use partitura_format::{counted, seconds_rounded};

/// The shortest wait for an acknowledgement that is reported. Shorter waits are normal in a healthy cluster.
const NOTABLE_MS: u64 = 200;

/// Summarises a real client's activity, such as `wrote 30 records, could not write for at most 8.2 s`.
#[must_use]
pub fn summary(client: &ExternalClientReport) -> String {
    let seconds = |ms: u64| seconds_rounded(ms * 1_000);
    let mut parts = Vec::new();
    // The sent count includes retries, so the acknowledged count is more meaningful.
    if client.acknowledged > 0 {
        parts.push(format!("wrote {}", counted(client.acknowledged, "record")));
    } else if client.sent > 0 {
        parts.push(format!("sent {}", counted(client.sent, "record")));
    }
    let [stall_ms, unanswered_ms] =
        [Some(client.longest_stall_ms), client.unanswered_for_ms].map(|wait_ms| wait_ms.filter(|ms| *ms >= NOTABLE_MS));
    let stall_ms = stall_ms.filter(|_| unanswered_ms < stall_ms);
    parts.extend(stall_ms.map(|ms| format!("could not write for at most {}", seconds(ms))));
    parts.extend(unanswered_ms.map(|ms| format!("has got no acknowledgement in the last {}", seconds(ms))));
    if client.fetched > 0 {
        parts.push(format!("fetched {}", counted(client.fetched, "record")));
    }
    parts.join(", ")
}

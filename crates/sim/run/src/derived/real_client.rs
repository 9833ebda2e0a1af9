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

    let stall_ms = client.longest_stall_ms;
    let unanswered_ms = client.unanswered_for_ms.filter(|ms| *ms >= NOTABLE_MS);
    // The longest stall is left out if the current wait is at least as long.
    if stall_ms >= NOTABLE_MS && unanswered_ms.is_none_or(|ms| ms < stall_ms) {
        parts.push(format!("could not write for at most {}", seconds(stall_ms)));
    }
    if let Some(ms) = unanswered_ms {
        parts.push(format!("has got no acknowledgement in the last {}", seconds(ms)));
    }

    if client.fetched > 0 {
        parts.push(format!("fetched {}", counted(client.fetched, "record")));
    }
    parts.join(", ")
}

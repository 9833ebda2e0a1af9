//! What the brokers know of one real client, in words.

use partitura_engine::sim::ExternalClientReport;
use partitura_format::{counted, seconds_rounded};

/// A shorter wait for an acknowledgement is the usual work of a healthy cluster.
const NOTABLE_MS: u64 = 200;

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

//! The backoff between an application's retries, as durations and as text.

use partitura_engine::apps::application::{ApplicationConfig, FailurePolicy};
use partitura_engine::base::Micros;
use partitura_format::{listed, time_exact};

/// Returns the backoff before each retry of one record.
pub(super) fn retry_waits(application: &ApplicationConfig) -> Vec<Micros> {
    let count = match application.policy {
        FailurePolicy::Skip | FailurePolicy::SpringDefault => 0,
        FailurePolicy::RetryTopics => application.tiers(),
        FailurePolicy::Stop | FailurePolicy::InPlace | FailurePolicy::SeekBack => application.delays.count(),
    };
    let waits = (1..=count).filter_map(|attempt| application.delay_after(attempt.into()));
    waits.collect()
}

/// Formats the retry backoffs: `1 s, 5 s and 30 s`, or `6 waits of 31.5 s in all`.
pub(super) fn retry_waits_text(application: &ApplicationConfig) -> String {
    match retry_waits(application).as_slice() {
        [] => "no wait".to_owned(),
        waits if waits.len() > 3 => format!("{} waits of {} in all", waits.len(), time_exact(waits.iter().sum())),
        waits => listed(waits.iter().copied().map(time_exact)),
    }
}

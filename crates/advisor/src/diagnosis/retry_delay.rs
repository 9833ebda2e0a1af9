//! Retry topics, in which records wait on purpose. Only the name of a topic shows that it is one.

use super::root_cause::{Explanation, RootCause};
use super::{Cause, Diagnosis, Health};
use crate::load::GroupLoad;
use partitura_format::{time_exact, time_up};

/// The smallest number without a unit in a topic name that is read as a delay. A smaller one is the index of the retry
/// topic.
const MIN_DELAY_MS: u64 = 100;

/// The part of a wait that commits and polls can add, in seconds.
const COMMIT_SECONDS: f64 = 10.0;
/// How many times the delay a wait may seem to be, because the traffic varies.
const MARGIN: f64 = 1.25;

const NO_COMMIT: Explanation = Explanation {
    causes: &[RootCause::RetryDelay, RootCause::PoisonPill],
    check: "Take another reading after the delay. If the committed offsets have still not moved, a record fails again \
            and again, or the consumer hangs.",
};
const KNOWN_DELAY: Explanation = Explanation {
    causes: &[RootCause::RetryDelay],
    check: "The delay explains that, so more consumers would not lower the lag.",
};
const UNKNOWN_DELAY: Explanation = Explanation {
    causes: &[RootCause::RetryDelay, RootCause::TooFewConsumers],
    check: "Compare that time with the delay that you have configured. If it is about the same, nothing needs a fix.",
};

/// Replaces the diagnoses of a lag if the delay of a retry topic can explain it.
pub(super) fn explain(found: &mut Vec<Diagnosis>, load: &GroupLoad) {
    let name = load.topic.to_lowercase();
    let Some((_, suffix)) = name.rsplit_once("retry").filter(|_| !load.has_no_owner) else {
        return;
    };
    let delay_ms = delay_ms(suffix);
    let delay_seconds = delay_ms.map_or(f64::INFINITY, |ms| ms as f64 / 1_000.0);
    let is_stalled =
        |one: &Diagnosis| matches!(one.cause, Cause::StuckPartition | Cause::NotReading | Cause::NoCommits);

    let (observation, explanation) = if !load.progress.is_empty() && found.iter().any(is_stalled) {
        if delay_seconds < f64::from(load.seconds) {
            return;
        }
        let observation = "has committed nothing between its two readings, probably because the waiting records are \
                           not due yet. More consumers would not change that";
        (observation.to_owned(), &NO_COMMIT)
    } else {
        let explained = COMMIT_SECONDS..MARGIN * delay_seconds + COMMIT_SECONDS;
        let Some(wait) = longest_wait_seconds(load).filter(|wait| explained.contains(wait)) else {
            return;
        };
        let wait = time_up((wait as u64).saturating_mul(1_000_000));
        let explanation = if delay_ms.is_some() {
            &KNOWN_DELAY
        } else {
            &UNKNOWN_DELAY
        };
        (format!("has a lag of about {wait} of traffic"), explanation)
    };

    let had_alarm = found.iter().any(|one| one.health != Health::Note);
    let health = if had_alarm && delay_ms.is_none() {
        Health::Warning
    } else {
        Health::Note
    };
    let length = delay_ms.map(|ms| format!(" of {}", time_exact(ms.saturating_mul(1_000))));
    let text = format!(
        "By its name, {} is a retry topic with a delay{}. The group {} {observation}.",
        load.topic,
        length.unwrap_or_default(),
        load.label(),
    );
    let indexes = found.first().map(|one| one.partitions.clone()).unwrap_or_default();
    *found = vec![Diagnosis::new(Cause::RetryDelay, health, load, indexes, text).explained(explanation)];
}

/// How long a record waits for the member that is furthest behind, by Little's law.
fn longest_wait_seconds(load: &GroupLoad) -> Option<f64> {
    let members = load.rates.as_ref()?.members.iter();
    members
        .map(|member| member.lag / member.written.max(member.committed))
        .reduce(f64::max)
}

/// Reads the delay from what follows `retry` in a name: `-3600000` (Spring), `_2000` (SmallRye), or `.10m`.
fn delay_ms(suffix: &str) -> Option<u64> {
    let suffix = suffix.trim_start_matches(|char: char| !char.is_ascii_digit());
    let unit = suffix.trim_start_matches(|char: char| char.is_ascii_digit());
    let number: u64 = suffix[..suffix.len() - unit.len()].parse().ok()?;
    let unit_ms = match unit.trim_start_matches(['-', '_', '.']) {
        "" if number >= MIN_DELAY_MS => 1,
        "ms" => 1,
        "s" | "sec" => 1_000,
        "m" | "min" => 60_000,
        "h" => 3_600_000,
        _ => return None,
    };
    number.checked_mul(unit_ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_has_a_delay_or_an_index() {
        let delays = ["-3600000", "_2000", ".10m", "-topic-5s", "-1", ""].map(delay_ms);
        assert_eq!(
            delays,
            [Some(3_600_000), Some(2_000), Some(600_000), Some(5_000), None, None]
        );
    }
}

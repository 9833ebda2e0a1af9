//! Retry topics, in which records wait on purpose. Only the name of a topic shows that it is one.

use super::{Cause, Diagnosis, Health};
use crate::load::GroupLoad;
use partitura_format::time_exact;

/// The smallest number without a unit in a topic name that is read as a delay. A smaller one is the index of the retry
/// topic.
const MIN_DELAY_MS: u64 = 100;

/// Replaces the diagnosis of a stalled group if the delay of a retry topic can explain the stall. Otherwise returns it
/// unchanged.
pub(super) fn explain(standstill: Diagnosis, load: &GroupLoad) -> Diagnosis {
    let name = load.topic.to_lowercase();
    let Some((_, suffix)) = name.rsplit_once("retry").filter(|_| !load.has_no_owner) else {
        return standstill;
    };
    let (health, delay) = match delay_ms(suffix) {
        // The delay is shorter than the time between the two snapshots, so it cannot explain the stall.
        Some(delay_ms) if delay_ms < u64::from(load.seconds) * 1_000 => return standstill,
        Some(delay_ms) => (
            Health::Note,
            format!("a delay of {}", time_exact(delay_ms.saturating_mul(1_000))),
        ),
        None => (Health::Warning, "a delay".to_owned()),
    };
    let text = format!(
        "By its name, {} is a retry topic with {delay}. The group {} has committed nothing between its two readings, \
         probably because the waiting records are not due yet. More consumers would not change that.",
        load.topic,
        load.label(),
    );
    let doubt = "Take another reading after the delay. If the committed offsets have still not moved, a record fails \
                 again and again, or the consumer hangs.";
    Diagnosis::new(Cause::RetryDelay, health, load, standstill.partitions, text, doubt)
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

//! The text forms of the log settings, of the producers' clocks, and of `auto.offset.reset`.

use super::forms::{TextForm, each, list};
use super::kind::wrong;
use crate::apps::workload::ProducerClock;
use crate::base::Micros;
use crate::log::{CleanupPolicy, MaxBytes, MaxMillis, MaxRecords, Ratio, Signed};
use crate::setup::{Limits, decimal};
use crate::wire::OffsetSpec;

/// The values that mean no limit: -1, and the largest number, which is how Kafka says "never".
const NO_LIMIT: [&str; 2] = ["-1", "9223372036854775807"];

impl TextForm for CleanupPolicy {
    const ALLOWED: &'static str = "delete, compact, both as compact,delete, or empty for neither";

    fn read(text: &str) -> Result<Self, String> {
        let words = || text.split(',').map(str::trim).filter(|word| !word.is_empty());
        if words().any(|word| word != "compact" && word != "delete") {
            return Err(wrong(Self::ALLOWED, text));
        }
        Ok(Self {
            compact: words().any(|word| word == "compact"),
            delete: words().any(|word| word == "delete"),
        })
    }

    fn write(&self) -> String {
        self.as_str().to_owned()
    }
}

impl TextForm for MaxMillis {
    const ALLOWED: &'static str = "a number of milliseconds, or -1 for no limit";

    fn read(text: &str) -> Result<Self, String> {
        if NO_LIMIT.contains(&text.trim()) {
            return Ok(Self(None));
        }
        let us = decimal::parse(text.trim(), 3)
            .ok()
            .filter(|us| *us <= i64::MAX.cast_unsigned() / 2);
        us.map(|us| Self(Some(us))).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        self.0.map_or_else(|| "-1".to_owned(), |us| decimal::format(us, 3))
    }
}

impl TextForm for MaxBytes {
    const ALLOWED: &'static str = "a number of bytes, or -1 for no limit";

    fn read(text: &str) -> Result<Self, String> {
        // Kafka treats any negative number as no limit.
        let negative = text.trim().strip_prefix('-');
        let bytes = decimal::parse(negative.unwrap_or(text.trim()), 0).map_err(|_| wrong(Self::ALLOWED, text))?;
        Ok(Self(negative.is_none().then_some(bytes)))
    }

    fn write(&self) -> String {
        self.0.map_or_else(|| "-1".to_owned(), |bytes| bytes.to_string())
    }
}

impl<const MIN: i64> TextForm for Signed<MIN> {
    const ALLOWED: &'static str = if MIN < -1 {
        "a whole number from -2 on"
    } else {
        "a whole number from -1 on"
    };

    fn read(text: &str) -> Result<Self, String> {
        let number = text.trim().parse().ok().filter(|number| *number >= MIN);
        number.map(Self).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        self.0.to_string()
    }
}

impl TextForm for MaxRecords {
    const ALLOWED: &'static str = "a number of records from 1 on, or -1 for no limit";

    fn read(text: &str) -> Result<Self, String> {
        if NO_LIMIT.contains(&text.trim()) {
            return Ok(Self(None));
        }
        let records = decimal::parse(text.trim(), 0).ok().filter(|records| *records > 0);
        records
            .map(|records| Self(Some(records)))
            .ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        self.0.map_or_else(|| "-1".to_owned(), |records| records.to_string())
    }
}

impl TextForm for Ratio {
    const ALLOWED: &'static str = "a number from 0 to 1 with at most three decimals, as 0.5";

    fn read(text: &str) -> Result<Self, String> {
        let permille = decimal::parse(text.trim(), 3)
            .ok()
            .filter(|permille| *permille <= 1_000);
        permille
            .map(|permille| Self(permille as u16))
            .ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        decimal::format(self.0.into(), 3)
    }
}

/// A list of clocks, assigned to the producers round robin.
impl TextForm for Vec<ProducerClock> {
    const ALLOWED: &'static str =
        "right, seconds, microseconds, or milliseconds as in ahead:60000 and behind:60000; several with commas";

    /// Reads a list of producers' clocks. A clock is right, uses the wrong unit, or is off by some milliseconds.
    fn read(text: &str) -> Result<Self, String> {
        /// A hundred years.
        const MAX_US: Micros = 100 * 365 * 86_400_000_000;
        // Milliseconds with three decimals are microseconds.
        let skew_us = |millis: &str| decimal::parse(millis, 3).ok().filter(|us| *us <= MAX_US);
        // The text is a comma-separated list such as `right,ahead:500`.
        let clock = |word: &str| match word.split_once(':').unwrap_or((word, "")) {
            ("right", "") => Some(ProducerClock::Right),
            ("seconds", "") => Some(ProducerClock::Seconds),
            ("microseconds", "") => Some(ProducerClock::Microseconds),
            ("ahead", millis) => skew_us(millis).map(ProducerClock::Ahead),
            ("behind", millis) => skew_us(millis).map(ProducerClock::Behind),
            _ => None,
        };
        let clocks =
            each(text, clock).filter(|clocks| (1..=usize::from(Limits::MAX_PRODUCERS)).contains(&clocks.len()));
        clocks.ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        list(&mut self.iter().map(|clock| match clock {
            ProducerClock::Right => "right".to_owned(),
            ProducerClock::Seconds => "seconds".to_owned(),
            ProducerClock::Microseconds => "microseconds".to_owned(),
            ProducerClock::Ahead(us) => format!("ahead:{}", decimal::format(*us, 3)),
            ProducerClock::Behind(us) => format!("behind:{}", decimal::format(*us, 3)),
        }))
    }
}

/// `auto.offset.reset`.
impl TextForm for Option<OffsetSpec> {
    const ALLOWED: &'static str = "earliest, latest, none, or a duration, as by_duration:PT5M for five minutes";

    fn read(text: &str) -> Result<Self, String> {
        Ok(match text.trim().to_ascii_lowercase().as_str() {
            "earliest" => Some(OffsetSpec::Earliest),
            "latest" => Some(OffsetSpec::Latest),
            "none" => None,
            other => {
                let duration = other.strip_prefix("by_duration:").and_then(iso_duration);
                Some(OffsetSpec::ByDuration(
                    duration.ok_or_else(|| wrong(Self::ALLOWED, text))?,
                ))
            }
        })
    }

    fn write(&self) -> String {
        match self {
            None => "none".to_owned(),
            Some(OffsetSpec::Latest) => "latest".to_owned(),
            Some(OffsetSpec::ByDuration(us)) => format!("by_duration:PT{}S", decimal::format(*us, 6)),
            Some(_) => "earliest".to_owned(),
        }
    }
}

/// `share.auto.offset.reset`, which cannot be `none`.
impl TextForm for OffsetSpec {
    const ALLOWED: &'static str = "earliest, latest, or a duration, as by_duration:PT5M for five minutes";

    fn read(text: &str) -> Result<Self, String> {
        Option::read(text)
            .ok()
            .flatten()
            .ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        Some(*self).write()
    }
}

/// Reads `PnDTnHnMn.nS` (`java.time.Duration.parse`).
fn iso_duration(text: &str) -> Option<Micros> {
    let text = text.to_ascii_uppercase();
    let rest = text
        .strip_prefix('P')
        .filter(|rest| rest.ends_with(['D', 'H', 'M', 'S']))?;
    let (days, mut time) = rest.split_once('T').unwrap_or((rest, ""));
    // A number with six decimals is read as millionths, so times the seconds of its unit it is in microseconds.
    let micros = |number: &str, seconds: u64| decimal::parse(number, 6).ok()?.checked_mul(seconds);
    let mut sum = if days.is_empty() {
        0
    } else {
        micros(days.strip_suffix('D')?, 86_400)?
    };
    for (unit, seconds) in [('H', 3_600), ('M', 60), ('S', 1)] {
        if let Some((number, later)) = time.split_once(unit) {
            sum = sum.checked_add(micros(number, seconds)?)?;
            time = later;
        }
    }
    let is_fully_read = time.is_empty();
    let fits_timestamp = sum <= i64::MAX.cast_unsigned();
    (is_fully_read && fits_timestamp).then_some(sum)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_as_in_java() {
        assert_eq!(iso_duration("PT5M"), Some(300_000_000));
        assert_eq!(iso_duration("p1dt1h0.5s"), Some(90_000_500_000));
        for wrong in ["", "P", "PT", "5M", "P5M", "PT1S1M", "PT-1S", "P99999999999999D"] {
            assert_eq!(iso_duration(wrong), None, "{wrong}");
        }
    }
}

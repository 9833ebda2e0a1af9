//! Formats the values of metrics with their units.

use partitura_engine::observe::Unit;
use partitura_format::{bytes_down, grouped, percent_rounded, ratio_rounded, seconds_rounded, time_down};

/// Formats a [reading](partitura_engine::observe::Readings::get) in few digits, with its unit: `2.85 s`, `12.5 kB`,
/// `2.41×`.
#[must_use]
pub fn with_unit(reading: u64, unit: Unit) -> String {
    match unit {
        Unit::Count | Unit::Permille | Unit::Broker | Unit::Consumer => grouped(reading),
        Unit::Hundredths => ratio_rounded(reading) + "×",
        Unit::Us | Unit::Ms => time_down(reading),
        Unit::Bytes => bytes_down(reading),
    }
}

/// A value of a metric in its unit, as a person says it: `1 050`, `8.6 s`, `34 %`, `broker 2`.
#[must_use]
pub(crate) fn natural_text(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Broker => format!("broker {value}"),
        Unit::Consumer => format!("consumer {value}"),
        Unit::Ms if (1..1_000).contains(&value) => format!("{value} ms"),
        Unit::Ms => seconds_rounded(value.saturating_mul(1_000)),
        Unit::Permille => percent_rounded(value),
        _ => grouped(value),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn readings_are_short() {
        let cases = [
            (2_414, Unit::Hundredths, "2.41×"),
            (1_000, Unit::Hundredths, "1.00×"),
            (840, Unit::Us, "840 µs"),
            (12_340, Unit::Us, "12.3 ms"),
            (561_200, Unit::Ms, "561 ms"),
            (12_050_000, Unit::Ms, "12.0 s"),
            (1_050_000, Unit::Us, "1.05 s"),
            (999, Unit::Bytes, "999 B"),
            (12_500, Unit::Bytes, "12.5 kB"),
            (3_250_000, Unit::Bytes, "3.2 MB"),
        ];
        for (n, unit, text) in cases {
            assert_eq!(with_unit(n, unit), text);
        }
    }

    #[test]
    fn a_metric_is_said_as_people_say_it() {
        assert_eq!(natural_text(1050, Unit::Count), "1\u{202f}050");
        assert_eq!(natural_text(162, Unit::Ms), "162 ms");
        assert_eq!(natural_text(8649, Unit::Ms), "8.6 s");
        assert_eq!(natural_text(9950, Unit::Ms), "10.0 s");
        assert_eq!(natural_text(345, Unit::Permille), "35 %");
        assert_eq!(natural_text(2, Unit::Broker), "broker 2");
        assert_eq!(natural_text(0, Unit::Broker), "broker 0");
    }
}

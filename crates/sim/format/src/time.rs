//! Formats timestamps and durations that are given in microseconds.
//!
//! | for | use | 1.96 seconds |
//! | --- | --- | --- |
//! | a timestamp in the run | [`clock_s`], [`clock_ms`], [`clock_us`] | `00:01`, `00:01.960` |
//! | a measurement | [`time_down`] | `1.96 s` |
//! | a setting | [`time_exact`] | `1.96 s` |
//! | a remaining time | [`time_up`] | `2 s` |
//! | a running timer | [`seconds_down`] | `1.9 s` |
//! | a duration in a sentence | [`seconds_rounded`] | `2.0 s` |

use crate::count::{decimal_down, grouped, short_decimal_down};

/// A millisecond, in microseconds.
pub const MS: u64 = 1_000;
/// A second, in microseconds.
pub const SECOND: u64 = 1_000 * MS;
const MINUTE: u64 = 60 * SECOND;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;

/// Formats a timestamp to the second: `00:12`, or `1:00:12` from one hour on.
#[must_use]
pub fn clock_s(us: u64) -> String {
    let hours = us / HOUR;
    let minutes = us / MINUTE % 60;
    let seconds = us / SECOND % 60;
    if hours > 0 {
        format!("{hours}:{minutes:02}:{seconds:02}")
    } else {
        format!("{minutes:02}:{seconds:02}")
    }
}

/// Formats a timestamp to the millisecond: `00:12.350`.
#[must_use]
pub fn clock_ms(us: u64) -> String {
    format!("{}.{:03}", clock_s(us), us / MS % 1000)
}

/// Formats a timestamp in two parts: `00:12.350`, and the remaining microseconds, `412`, which the page draws smaller.
#[must_use]
pub fn clock_us(us: u64) -> (String, String) {
    (clock_ms(us), format!("{:03}", us % MS))
}

/// Formats a duration, rounded down to about three digits: `840 µs`, `12.3 ms`, `2.85 s`.
#[must_use]
pub fn time_down(us: u64) -> String {
    match us {
        0..MS => format!("{us} µs"),
        MS..100_000 => decimal_down(us, MS, 1) + " ms",
        100_000..SECOND => format!("{} ms", us / MS),
        SECOND..10_000_000 => decimal_down(us, SECOND, 2) + " s",
        _ => decimal_down(us, SECOND, 1) + " s",
    }
}

/// Formats a duration, rounded up to whole seconds, minutes, hours or days: `99 s`, `2 min`, `2 h`, `7 days`.
#[must_use]
pub fn time_up(us: u64) -> String {
    let rounded_us = us.div_ceil(SECOND).saturating_mul(SECOND);
    let (size, unit) = if rounded_us <= 99 * SECOND {
        (SECOND, "s")
    } else if rounded_us <= 99 * MINUTE {
        (MINUTE, "min")
    } else if rounded_us < 2 * DAY {
        (HOUR, "h")
    } else {
        (DAY, "days")
    };
    format!("{} {unit}", grouped(us.div_ceil(size)))
}

/// Formats a duration without trailing zeros: `0.5 ms`, `250 ms`, `1.25 s`, `60 s`, `5 min`, `7 days`. From 10 ms on,
/// it is exact only to the millisecond.
#[must_use]
pub fn time_exact(us: u64) -> String {
    let mut units = [(DAY, "days"), (HOUR, "h"), (MINUTE, "min")].into_iter();
    if let Some((size, unit)) = units.find(|(size, _)| us > *size && us.is_multiple_of(*size)) {
        return format!("{} {unit}", grouped(us / size));
    }
    match us {
        1..10_000 => short_decimal_down(us, MS, 3) + " ms",
        10_000..SECOND => format!("{} ms", us / MS),
        _ => short_decimal_down(us, SECOND, 3) + " s",
    }
}

/// Formats a duration, rounded down to tenths of a second so that a running timer keeps its width: `0.0 s`, `1.2 s`.
/// From 100 s on, it shows whole seconds.
#[must_use]
pub fn seconds_down(us: u64) -> String {
    if us < 100 * SECOND {
        decimal_down(us, SECOND, 1) + " s"
    } else {
        format!("{} s", us / SECOND)
    }
}

/// Formats a duration, rounded to the nearest tenth of a second: `8.6 s`, `120.0 s`.
#[must_use]
pub fn seconds_rounded(us: u64) -> String {
    decimal_down(us.saturating_add(50 * MS), SECOND, 1) + " s"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_shows_minutes_and_hours_when_there_are_any() {
        assert_eq!(clock_us(12_350_412), ("00:12.350".to_owned(), "412".to_owned()));
        assert_eq!(clock_ms(HOUR + 61 * SECOND), "1:01:01.000");
        assert_eq!(clock_s(125_999_999), "02:05");
    }

    #[test]
    fn a_measured_time_is_short() {
        let times = [840, 12_340, 561_200, 1_050_000, 12_050_000];
        assert_eq!(
            times.map(time_down),
            ["840 µs", "12.3 ms", "561 ms", "1.05 s", "12.0 s"]
        );
    }

    #[test]
    fn the_time_left_is_rounded_up() {
        assert_eq!([0, 1, SECOND, SECOND + 1].map(time_up), ["0 s", "1 s", "1 s", "2 s"]);
        let long = [99, 100, 5_940, 7_200, 604_800].map(|s| time_up(s * SECOND));
        assert_eq!(long, ["99 s", "2 min", "99 min", "2 h", "7 days"]);
    }

    #[test]
    fn a_time_that_is_set_loses_nothing() {
        let short = [0, 500, 250 * MS, 1_250 * MS, 2 * SECOND].map(time_exact);
        assert_eq!(short, ["0 s", "0.5 ms", "250 ms", "1.25 s", "2 s"]);
        let long = [MINUTE, 150 * SECOND, 5 * MINUTE, DAY, 7 * DAY].map(time_exact);
        assert_eq!(long, ["60 s", "150 s", "5 min", "24 h", "7 days"]);
    }

    #[test]
    fn seconds_keep_their_width_while_they_change() {
        assert_eq!(
            [40_000, 1_250_000, 125_900_000].map(seconds_down),
            ["0.0 s", "1.2 s", "125 s"]
        );
        assert_eq!([8_649_000, 9_950_000].map(seconds_rounded), ["8.6 s", "10.0 s"]);
    }
}

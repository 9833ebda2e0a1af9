//! Numbers and times as the page writes them.

use partitura_engine::base::Micros;
use partitura_engine::observe::Unit;
use partitura_engine::setup::decimal::thousands;

/// A narrow no-break space, between the thousands.
pub const THIN: char = '\u{202f}';

/// `2913` → `2 913`.
pub fn grouped(n: u64) -> String {
    thousands(n, THIN)
}

/// A reading of a measure in few figures, with its unit: `2.85 s`, `12.5 kB`, `2.41×`.
#[must_use]
pub fn with_unit(n: u64, unit: Unit) -> String {
    match unit {
        Unit::Count | Unit::Permille | Unit::Broker | Unit::Consumer => grouped(n),
        Unit::Hundredths => decimal(n, 1_000, 2, "×"),
        Unit::Us | Unit::Ms => match n {
            0..1_000 => format!("{n} µs"),
            1_000..100_000 => decimal(n, 1_000, 1, " ms"),
            100_000..1_000_000 => format!("{} ms", n / 1_000),
            1_000_000..10_000_000 => decimal(n, 1_000_000, 2, " s"),
            _ => decimal(n, 1_000_000, 1, " s"),
        },
        Unit::Bytes => match n {
            0..1_000 => format!("{n} B"),
            1_000..1_000_000 => decimal(n, 1_000, 1, " kB"),
            _ => decimal(n, 1_000_000, 1, " MB"),
        },
    }
}

/// A span of time in few figures: `2.85 s`, `340 ms`.
#[must_use]
pub fn lasted(us: Micros) -> String {
    with_unit(us, Unit::Us)
}

/// A value of a measure in its unit, as a person says it: `1 050`, `8.6 s`, `34 %`, `broker 2`.
#[must_use]
pub fn in_words(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Broker => format!("broker {value}"),
        Unit::Consumer => format!("consumer {value}"),
        Unit::Ms if (1..1_000).contains(&value) => format!("{value} ms"),
        Unit::Ms => format!("{}.{} s", (value + 50) / 1000, (value + 50) / 100 % 10),
        Unit::Permille => format!("{} %", (value + 5) / 10),
        _ => grouped(value),
    }
}

/// `n` in that unit, rounded down, with one or two places.
fn decimal(n: u64, unit: u64, places: u32, name: &str) -> String {
    let rest = n % unit * 10_u64.pow(places) / unit;
    let mut text = grouped(n / unit);
    text.push('.');
    if places == 2 && rest < 10 {
        text.push('0');
    }
    text.push_str(&rest.to_string());
    text.push_str(name);
    text
}

/// The virtual clock: `00:12.350`, and the microseconds `412`.
pub fn clock(us: Micros) -> (String, String) {
    (moment(us), format!("{:03}", us % 1000))
}

/// `00:12.350`, from an hour on `1:00:12.350`.
pub fn moment(us: Micros) -> String {
    format!("{}.{:03}", short_moment(us), us / 1000 % 1000)
}

/// `00:12`
pub fn short_moment(us: Micros) -> String {
    let seconds = us / 1_000_000;
    let (hours, minutes, seconds) = (seconds / 3600, seconds / 60 % 60, seconds % 60);
    if hours > 0 {
        format!("{hours}:{minutes:02}:{seconds:02}")
    } else {
        format!("{minutes:02}:{seconds:02}")
    }
}

/// `1 record`, `2 records`
pub fn counted(n: u64, one: &str) -> String {
    if n == 1 {
        format!("1 {one}")
    } else {
        format!("{} {one}s", grouped(n))
    }
}

/// `240`, `12.5 k`, `1.2 M`
pub fn rate(per_second: u64) -> String {
    match per_second {
        0..10_000 => grouped(per_second),
        10_000..1_000_000 => format!("{}.{} k", per_second / 1000, per_second % 1000 / 100),
        _ => format!("{}.{} M", per_second / 1_000_000, per_second % 1_000_000 / 100_000),
    }
}

/// Makes a first letter from A to Z a capital one.
pub fn capitalised(text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// Cut to at most `most` characters.
pub fn shortened(text: &str, most: usize) -> String {
    if text.chars().count() <= most {
        return text.to_owned();
    }
    text.chars().take(most.saturating_sub(1)).chain(['…']).collect()
}

/// `1.2 s`, from a hundred seconds on without a fraction.
pub fn seconds(us: Micros) -> String {
    let tenths = us / 100_000;
    if tenths < 1_000 {
        format!("{}.{} s", tenths / 10, tenths % 10)
    } else {
        format!("{} s", tenths / 10)
    }
}

/// A time that is still to pass, in its largest unit and rounded up: `99 s`, `2 min`, `2 h`, `7 days`. The space does
/// not break.
pub fn time_left(us: Micros) -> String {
    let (count, unit) = match us.div_ceil(1_000_000) {
        seconds @ 0..=99 => (seconds, "s"),
        seconds @ 100..=5_940 => (seconds.div_ceil(60), "min"),
        seconds @ 5_941..172_800 => (seconds.div_ceil(3_600), "h"),
        seconds => (seconds.div_ceil(86_400), "days"),
    };
    format!("{}\u{a0}{unit}", grouped(count))
}

/// A configured delay: `2 s`, `1.5 s`, `250 ms`.
pub fn delay(us: Micros) -> String {
    if us.is_multiple_of(1_000_000) {
        format!("{} s", us / 1_000_000)
    } else if us >= 1_000_000 {
        seconds(us)
    } else {
        format!("{} ms", us / 1_000)
    }
}

/// Short enough for a narrow cell: `999`, `12k`, `3.4M`.
pub fn brief(number: u64) -> String {
    match number {
        0..10_000 => number.to_string(),
        10_000..1_000_000 => format!("{}k", number / 1000),
        1_000_000..10_000_000 => format!("{}.{}M", number / 1_000_000, number / 100_000 % 10),
        _ => format!("{}M", number / 1_000_000),
    }
}

/// Formats a number with thousands separators and a minus sign if it is negative.
pub fn signed(number: i32) -> String {
    let minus = if number < 0 { "−" } else { "" };
    format!("{minus}{}", grouped(u64::from(number.unsigned_abs())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_left_is_rounded_up() {
        let short = [0, 1, 1_000_000, 1_000_001].map(time_left);
        assert_eq!(short, ["0\u{a0}s", "1\u{a0}s", "1\u{a0}s", "2\u{a0}s"]);
        let long = [99, 100, 5_940, 7_200, 604_800].map(|s| time_left(s * 1_000_000).replace('\u{a0}', " "));
        assert_eq!(long, ["99 s", "2 min", "99 min", "2 h", "7 days"]);
    }

    #[test]
    fn numbers_are_grouped_by_thousands() {
        assert_eq!(grouped(7), "7");
        assert_eq!(grouped(2913), "2\u{202f}913");
        assert_eq!(grouped(1_000_000), "1\u{202f}000\u{202f}000");
    }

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
    fn a_figure_is_said_as_people_say_it() {
        assert_eq!(in_words(1050, Unit::Count), "1\u{202f}050");
        assert_eq!(in_words(162, Unit::Ms), "162 ms");
        assert_eq!(in_words(8649, Unit::Ms), "8.6 s");
        assert_eq!(in_words(9950, Unit::Ms), "10.0 s");
        assert_eq!(in_words(345, Unit::Permille), "35 %");
        assert_eq!(in_words(2, Unit::Broker), "broker 2");
        assert_eq!(in_words(0, Unit::Broker), "broker 0");
    }

    #[test]
    fn the_clock_shows_minutes_and_hours_when_there_are_any() {
        assert_eq!(clock(12_350_412), ("00:12.350".to_owned(), "412".to_owned()));
        assert_eq!(moment(3_600_000_000 + 61_000_000), "1:01:01.000");
        assert_eq!(short_moment(125_999_999), "02:05");
    }

    #[test]
    fn words_agree_with_their_numbers() {
        assert_eq!(counted(1, "record"), "1 record");
        assert_eq!(counted(0, "record"), "0 records");
        assert_eq!(rate(240), "240");
        assert_eq!(rate(12_543), "12.5 k");
        assert_eq!(rate(1_250_000), "1.2 M");
        assert_eq!(shortened("match-7", 5), "matc…");
        assert_eq!(shortened("goal", 5), "goal");
    }

    #[test]
    fn spans_keep_their_width_while_they_change() {
        assert_eq!([seconds(1_250_000), seconds(40_000)], ["1.2 s", "0.0 s"]);
        assert_eq!(seconds(125_900_000), "125 s");
        assert_eq!(
            [delay(2_000_000), delay(1_500_000), delay(250_000)],
            ["2 s", "1.5 s", "250 ms"]
        );
    }
}

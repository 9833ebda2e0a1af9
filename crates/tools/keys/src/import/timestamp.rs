//! Parses timestamps.

use time::format_description::BorrowedFormatItem;
use time::macros::format_description;
use time::parsing::Parsed;
use time::{Date, Time, UtcOffset};

/// RFC 3339, and what spreadsheets and databases make of it.
const DATE_AND_TIME: &[BorrowedFormatItem<'_>] = format_description!(
    version = 2,
    "[year]-[month]-[day][optional [[first [T][t][ ]][hour]:[minute]\
     [optional [:[second][optional [[first [.][,]][subsecond]]]]]\
     [optional [[first [Z][z][[offset_hour sign:mandatory][optional [[optional [:]][offset_minute]]]]]]]]]"
);

/// Parses a timestamp and returns it in µs since 1970.
///
/// A number can be in seconds, milliseconds, microseconds or nanoseconds; its size decides (seconds up to the year
/// 5138, and so on). A text must be RFC 3339. A space instead of `T`, a missing zone (UTC), and missing seconds or time
/// are allowed. Spaces around the timestamp and a prefix of `CreateTime:` or `LogAppendTime:` are ignored. Times before
/// 1970 are refused, as in Kafka.
pub(crate) fn parse_timestamp(text: &str) -> Option<u64> {
    let text = text.trim();
    let of_kafka = text
        .strip_prefix("CreateTime:")
        .or_else(|| text.strip_prefix("LogAppendTime:"));
    let text = of_kafka.unwrap_or(text);
    epoch(text).or_else(|| date_and_time(text))
}

/// Parses a Unix timestamp and returns it in µs. Seconds and milliseconds may have decimals.
fn epoch(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let only_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !only_digits(whole) || !only_digits(fraction) {
        return None;
    }
    let number: u64 = whole.parse().ok()?;
    // The size shows the unit: seconds, milliseconds, microseconds, or else nanoseconds. Each limit is the year 5138 in
    // one unit, and 1973 in the next. `scaled` reads the decimals that make up whole microseconds.
    match number {
        0..100_000_000_000 => Some(number * 1_000_000 + scaled(fraction.as_bytes(), 6)),
        100_000_000_000..100_000_000_000_000 => Some(number * 1000 + scaled(fraction.as_bytes(), 3)),
        100_000_000_000_000..100_000_000_000_000_000 => Some(number),
        _ => Some(number / 1000),
    }
}

/// Returns the first `places` decimal digits of `fraction` as an integer, padded with zeros.
fn scaled(fraction: &[u8], places: usize) -> u64 {
    let digits = fraction.iter().chain([b'0'; 6].iter()).take(places);
    digits.fold(0, |sum, digit| sum * 10 + u64::from(digit - b'0'))
}

/// Parses a date with an optional time and zone.
fn date_and_time(text: &str) -> Option<u64> {
    let mut parsed = Parsed::new();
    if !parsed.parse_items(text.as_bytes(), DATE_AND_TIME).ok()?.is_empty() {
        return None;
    }
    let time = match parsed.hour_24() {
        Some(_) => Time::try_from(parsed).ok()?,
        None => Time::MIDNIGHT,
    };
    let zone = match parsed.offset_hour() {
        Some(_) => UtcOffset::try_from(parsed)
            .ok()
            .filter(|zone| zone.whole_hours().abs() < 24)?,
        None => UtcOffset::UTC,
    };
    let moment = Date::try_from(parsed).ok()?.with_time(time).assume_offset(zone);
    u64::try_from(moment.unix_timestamp_nanos() / 1000).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEW_YEAR: u64 = 1_704_067_200_000_000;

    #[test]
    fn the_size_of_a_number_decides_its_unit() {
        for text in [
            "1704067200",
            "1704067200000",
            "1704067200000000",
            "1704067200000000000",
            "1704067200.0",
            "CreateTime:1704067200000",
            "LogAppendTime:1704067200000",
        ] {
            assert_eq!(parse_timestamp(text), Some(NEW_YEAR), "{text}");
        }
        assert_eq!(parse_timestamp("1704067200.25"), Some(NEW_YEAR + 250_000));
        assert_eq!(parse_timestamp("1704067200000.5"), Some(NEW_YEAR + 500));
        assert_eq!(parse_timestamp("0"), Some(0));
    }

    #[test]
    fn rfc_3339_and_common_variants_are_read() {
        for text in [
            "2024-01-01T00:00:00Z",
            "2024-01-01t00:00:00.000z",
            "2024-01-01 00:00:00",
            "2024-01-01",
            "2024-01-01T01:00:00+01:00",
            "2023-12-31T19:00:00-0500",
            "2024-01-01T05:30:00,0+05:30",
            "2024-01-01T02:00:00+02",
            "2024-01-01 00:00",
        ] {
            assert_eq!(parse_timestamp(text), Some(NEW_YEAR), "{text}");
        }
        assert_eq!(
            parse_timestamp("2024-02-29T12:34:56.789012345Z"),
            Some(1_709_210_096_789_012)
        );
        assert_eq!(parse_timestamp("1970-01-01T00:00:00Z"), Some(0));
        assert_eq!(parse_timestamp("9999-12-31T23:59:59Z"), Some(253_402_300_799_000_000));
    }

    #[test]
    fn invalid_times_are_refused() {
        for text in [
            "",
            "yesterday",
            "-1",
            "2023-02-29",
            "2024-13-01",
            "2024-00-10",
            "2024-01-32",
            "2024-1-1",
            "1969-12-31T23:59:59Z",
            "2024-01-01T24:00:00Z",
            "2024-01-01T00:60:00Z",
            "2024-01-01T00:00:00.Z",
            "2024-01-01X00:00:00Z",
            "2024-01-01T00:00:00+1",
            "2024-01-01T00:00:00+24:00",
            "1.2.3",
            "99999999999999999999",
            "２０２４-01-01",
            "2024-01-01T00:00:00 UTC",
        ] {
            assert_eq!(parse_timestamp(text), None, "{text}");
        }
    }

    #[test]
    fn consecutive_days_differ_by_one() {
        let dates = (1970..2105).flat_map(|year| (1..=12).map(move |month| (year, month)));
        let dates = dates.flat_map(|(year, month)| (1..=31).map(move |day| format!("{year}-{month:02}-{day:02}")));
        let midnights: Vec<u64> = dates.filter_map(|date| parse_timestamp(&date)).collect();
        assert_eq!(midnights.len(), 135 * 365 + 33, "2100 is no leap year");
        assert!(
            midnights
                .into_iter()
                .zip(0..)
                .all(|(at, day)| at == day * 86_400_000_000)
        );
    }
}

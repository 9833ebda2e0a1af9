//! Dates, as Kafka's tools read and write them.

use partitura_engine::base::Micros;
pub use partitura_engine::log::START_MS;
pub(crate) use partitura_engine::log::timestamp_from_millis as timestamp;
use time::{Date, Month};

const DAY_MS: i64 = 86_400_000;
/// The Julian day of 1970-01-01.
const EPOCH_DAY: i64 = 2_440_588;

/// Converts a simulated time to milliseconds since the Unix epoch.
pub(crate) fn millis(at_us: Micros) -> i64 {
    START_MS + (at_us / 1_000).cast_signed()
}

/// Formats a simulated time as a log timestamp, such as `2026-12-17 18:00:01,500`.
pub(crate) fn date(at_us: Micros) -> String {
    let days = millis(at_us) / DAY_MS;
    let ms = millis(at_us) % DAY_MS;
    let day = Date::from_julian_day((EPOCH_DAY + days) as i32).unwrap_or(Date::MAX);
    let year = day.year();
    let month = u8::from(day.month());
    let day = day.day();
    let hour = ms / 3_600_000;
    let minute = ms / 60_000 % 60;
    let second = ms / 1_000 % 60;
    format!(
        "{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02},{:03}",
        ms % 1_000
    )
}

/// Reads `2026-01-01T00:00:00.000`, with `Z`, an offset or nothing for UTC (`Utils.getDateTime`). Returns ms since
/// 1970, or Java's message.
pub(crate) fn parse_date(text: &str) -> Result<i64, String> {
    let no_t = "Error parsing timestamp. It does not contain a 'T' according to ISO8601 format";
    let (day, time) = text.split_once('T').ok_or(no_t)?;
    let (time, zone) = time.split_at(time.find(['Z', '+', '-']).unwrap_or(time.len()));
    let parsed = || {
        let (&[year, month, day], &[hour, minute, second, ms]) = (&numbers(day)?[..], &numbers(time)?[..]) else {
            return None;
        };
        // Java rolls days beyond the end of a month over into the next month.
        let first_of_month =
            Date::from_calendar_date(year as i32, Month::try_from(u8::try_from(month).ok()?).ok()?, 1).ok()?;
        // After its sign, the zone has hours and optionally minutes. Kafka ignores minutes that follow no colon: see
        // `docs/findings/reset-to-datetime-drops-zone-minutes.sh`.
        let mut digits = zone.get(1..).unwrap_or_default();
        if !digits.contains(':') {
            digits = digits.get(..2).unwrap_or(digits);
        }
        let minutes = match numbers(digits).as_deref() {
            _ if matches!(zone, "" | "Z") => 0,
            Some([hours]) => hours * 60,
            Some([hours, minutes]) => hours * 60 + minutes,
            _ => return None,
        };
        let zone_offset_minutes = if zone.starts_with('-') { -minutes } else { minutes };
        let days = i64::from(first_of_month.to_julian_day()) - EPOCH_DAY + day - 1;
        let utc_minutes = hour * 60 + minute - zone_offset_minutes;
        Some(days * DAY_MS + (utc_minutes * 60 + second) * 1_000 + ms)
    };
    // Kafka appends `Z` to a text without a zone before it parses it, so its message has that `Z`.
    parsed().ok_or_else(|| format!("Unparseable date: \"{text}{}\"", if zone.is_empty() { "Z" } else { "" }))
}

fn numbers(text: &str) -> Option<Vec<i64>> {
    let parts = text.split(['-', ':', '.']);
    parts.map(|part| part.parse::<u16>().ok().map(i64::from)).collect()
}

/// Reads `PnDTnHnMn.nS` (`Duration.parse`), and returns ms.
pub(crate) fn parse_duration(text: &str) -> Option<i64> {
    let text = text.to_ascii_uppercase();
    // The days come before the `T`, and the other units after it. Each unit is optional, but their order is fixed.
    let (days, time) = text.strip_prefix('P')?.split_once('T').unwrap_or((&text[1..], ""));
    let mut ms = 0i64;
    let mut has_part = false;
    for (mut rest, units) in [
        (days, &[('D', DAY_MS)][..]),
        (time, &[('H', 3_600_000), ('M', 60_000), ('S', 1_000)]),
    ] {
        for &(letter, unit) in units {
            let Some((number, after)) = rest.split_once(letter) else {
                continue;
            };
            // Only the seconds can have a fraction. Padded or cut to three digits, it is the milliseconds.
            let (whole, fraction) = if letter == 'S' {
                number.split_once('.').unwrap_or((number, ""))
            } else {
                (number, "")
            };
            let fraction: i64 = format!("{fraction:0<3.3}").parse().ok()?;
            // The sign is read from the text, because `-0` has none as a number.
            let fraction = if whole.starts_with('-') { -fraction } else { fraction };
            ms = ms.checked_add(whole.parse::<i64>().ok()?.checked_mul(unit)?.checked_add(fraction)?)?;
            rest = after;
            has_part = true;
        }
        if !rest.is_empty() {
            return None;
        }
    }
    has_part.then_some(ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_read_in_its_zone() {
        assert_eq!(parse_date("2026-12-17T18:00:00.000"), Ok(START_MS));
        assert_eq!(parse_date("2026-12-17T13:00:01.500-05:00"), Ok(START_MS + 1_500));
        assert_eq!(parse_date("2026-12-17T20:00:00.000+02"), Ok(START_MS));
        assert!(parse_date("2026-13-17T20:00:00.000").is_err());
        assert_eq!(date(6 * 3_600_000_000 + 1_500_000), "2026-12-18 00:00:01,500");
    }

    #[test]
    fn the_minutes_of_a_zone_count_only_after_a_colon() {
        assert_eq!(parse_date("2026-12-17T23:30:00.000+05:30"), Ok(START_MS));
        assert_eq!(parse_date("2026-12-17T23:00:00.000+0530"), Ok(START_MS));
    }

    #[test]
    fn a_duration_has_its_units_in_order() {
        assert_eq!(parse_duration("P1DT2H3M4.5S"), Some(93_784_500));
        assert_eq!(parse_duration("pt1m"), Some(60_000));
        for wrong in ["1h", "P", "PT", "P1H", "PT1S1M", "PT1.5H", "P99999999999999999D"] {
            assert_eq!(parse_duration(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn a_fraction_has_the_sign_of_its_seconds() {
        assert_eq!(parse_duration("PT-1.5S"), Some(-1_500));
        assert_eq!(parse_duration("PT1M-0.5S"), Some(59_500));
    }
}

//! Decimal numbers, read exactly: the engine uses integers only, and `0.1` must have the same value on every machine.

use crate::base::{Micros, into_message};

/// Why a text is not a valid number or duration. Each variant has the text, [shortened](shorten).
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ParseNumberError {
    /// The text is not a plain, non-negative decimal.
    #[error("\"{0}\" is not a number")]
    NotANumber(String),
    /// The number has too many decimals.
    #[error("{text} is too precise: the smallest step is {}", format(1, *places))]
    TooPrecise {
        /// The rejected text.
        text: String,
        /// How many decimals are allowed.
        places: u32,
    },
    /// The value does not fit into 64 bits.
    #[error("{0} is too large")]
    TooLarge(String),
    /// A duration has an unknown unit.
    #[error("\"{0}\" has an unknown unit: use us, ms, s, m or h")]
    UnknownUnit(String),
    /// A duration has no number.
    #[error("\"{0}\" is not a duration, such as 60s or 1500ms")]
    NotADuration(String),
}

into_message!(ParseNumberError);

/// Reads a decimal number as an integer with `places` decimals: with 3 places, `12.5` is 12500.
///
/// # Errors
///
/// Fails if the text is not a number, is too large, or has more decimals. It is never rounded.
pub fn parse(text: &str, places: u32) -> Result<u64, ParseNumberError> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let digits = |part: &str| part.bytes().all(|b| b.is_ascii_digit());
    if whole.is_empty() || !digits(whole) || !digits(fraction) || text.ends_with('.') {
        return Err(ParseNumberError::NotANumber(shorten(text)));
    }
    let fraction = fraction.trim_end_matches('0');
    if fraction.len() > places as usize {
        let text = shorten(text);
        return Err(ParseNumberError::TooPrecise { text, places });
    }
    let padded = format!("{whole}{fraction:0<width$}", width = places as usize);
    padded.parse().map_err(|_| ParseNumberError::TooLarge(shorten(text)))
}

/// Writes an integer with `places` decimals, the reverse of [`parse`]: with 3 places, 12500 is `12.5`.
pub fn format(value: u64, places: u32) -> String {
    let one = 10_u64.pow(places);
    let whole = value / one;
    let fraction = value % one;
    if fraction == 0 {
        return whole.to_string();
    }
    let digits = format!("{fraction:0width$}", width = places as usize);
    format!("{whole}.{}", digits.trim_end_matches('0'))
}

/// Truncates a text to 40 characters and an ellipsis, for error messages.
pub fn shorten(text: &str) -> String {
    const SHOWN: usize = 40;
    match text.char_indices().nth(SHOWN) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Reads a duration: `60s`, `1500ms`, `250us`, `2m`, `1h`, or a number of seconds.
///
/// # Errors
///
/// Fails like [`parse`], and for an unknown unit.
pub fn parse_duration(text: &str) -> Result<Micros, ParseNumberError> {
    let text = text.trim();
    let end = text
        .find(|c: char| c.is_ascii_alphabetic() || c == 'µ')
        .unwrap_or(text.len());
    let (number, unit) = text.split_at(end);
    // Moving the decimal point by `places`, and then multiplying by `times`, gives microseconds.
    let (places, times) = match unit {
        "us" | "µs" => (0, 1),
        "ms" => (3, 1),
        "s" | "" => (6, 1),
        "m" | "min" => (6, 60),
        "h" => (6, 3600),
        _ => return Err(ParseNumberError::UnknownUnit(shorten(text))),
    };
    let number = number.trim_end();
    if number.is_empty() {
        return Err(ParseNumberError::NotADuration(shorten(text)));
    }
    let value = parse(number, places)?;
    value
        .checked_mul(times)
        .ok_or_else(|| ParseNumberError::TooLarge(shorten(text)))
}

/// Writes a time as seconds, without trailing zeros: `12.35`.
#[must_use]
pub fn format_seconds(at: Micros) -> String {
    format(at, 6)
}

/// Reads a number of seconds: `12.35`.
///
/// # Errors
///
/// Fails like [`parse`].
pub fn parse_seconds(text: &str) -> Result<Micros, ParseNumberError> {
    parse(text, 6)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decimals_are_exact() {
        assert_eq!(parse("12.5", 3), Ok(12_500));
        assert_eq!(parse("0.1", 6), Ok(100_000));
        assert_eq!(parse("7.000", 0), Ok(7));
        assert_eq!(
            parse("0.0005", 3).unwrap_err().to_string(),
            "0.0005 is too precise: the smallest step is 0.001"
        );
        for wrong in ["", ".", "1.", ".5", "-1", "1e3", "1.2.3", "inf", "1_0", "٣"] {
            assert!(parse(wrong, 3).is_err(), "{wrong}");
        }
        assert!(matches!(
            parse("99999999999999999999", 3),
            Err(ParseNumberError::TooLarge(_))
        ));
        assert_eq!(format(12_500, 3), "12.5");
        assert_eq!(format(12_000, 3), "12");
        assert_eq!(format(1, 6), "0.000001");
    }

    #[test]
    fn durations_have_units() {
        assert_eq!(parse_duration("60s"), Ok(60_000_000));
        assert_eq!(parse_duration("1.5 s"), Ok(1_500_000));
        assert_eq!(parse_duration("1500ms"), Ok(1_500_000));
        assert_eq!(parse_duration("250us"), Ok(250));
        assert_eq!(parse_duration("2m"), Ok(120_000_000));
        assert_eq!(parse_duration("7"), Ok(7_000_000));
        for wrong in ["", "s", "5 parsecs", "-3s", "1e9s", "99999999999999h", "1s2"] {
            assert!(parse_duration(wrong).is_err(), "{wrong}");
        }
    }
}

//! Parses weights.

use crate::keys::{ONE, Weight};
use crate::layout::DecimalMark;
use std::borrow::Cow;

/// The largest weight of a row. With this limit, a sum over all rows times the number of partitions does not overflow.
const LARGEST: Weight = 1_000_000_000_000 * ONE;

/// Parses a number from 0 to 10¹², whole or decimal (`3`, `0.25`, `1.5e3`, `1,234.5`, `62 %`). The result is in
/// millionths; further decimals are rounded. Spaces around the number are ignored.
pub(crate) fn parse_weight(text: &str, mark: DecimalMark) -> Option<Weight> {
    let text = text.trim();
    let text = text.strip_suffix('%').map_or(text, str::trim_end);
    let (number, exponent) = match text.split_once(['e', 'E']) {
        Some((number, exponent)) => (number, exponent.parse::<i32>().ok()?),
        None => (text, 0),
    };
    let mark = if mark == DecimalMark::Point { '.' } else { ',' };
    let (whole, fraction) = number.split_once(mark).unwrap_or((number, ""));
    let whole = &*without_groups(whole, mark)?;
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }

    // The millionths are the digits up to the sixth decimal, without the decimal mark. The next digit rounds them.
    let digits = whole.bytes().chain(fraction.bytes());
    let kept_digits = i64::from(exponent) + whole.len() as i64 + 6;
    let mut value: Weight = 0;
    let mut rounding = 0;
    for (position, digit) in (0..).zip(digits) {
        if !digit.is_ascii_digit() {
            return None;
        }
        let digit = Weight::from(digit - b'0');
        if position < kept_digits {
            value = value * 10 + digit;
        } else if position == kept_digits {
            rounding = Weight::from(digit >= 5);
        }
        if value > LARGEST {
            return None;
        }
    }

    // Append the zeros that the text leaves out, up to the sixth decimal.
    let written = (whole.len() + fraction.len()) as i64;
    if value > 0 {
        for _ in written..kept_digits {
            value *= 10;
            if value > LARGEST {
                return None;
            }
        }
    }
    Some(value + rounding)
}

/// Removes the separators from a whole number with groups of three digits: `1,234,567`, `1 234 567`, `1'234'567`.
fn without_groups(whole: &str, mark: char) -> Option<Cow<'_, str>> {
    if whole.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some(Cow::Borrowed(whole));
    }
    let between = whole.chars().find(|char| !char.is_ascii_digit())?;
    let is_known = matches!(between, '.' | ',' | ' ' | '\u{a0}' | '\u{202f}' | '\'' | '’' | '_') && between != mark;
    let mut groups = whole.split(between);
    let starts_well = groups
        .next()
        .is_some_and(|first| (1..=3).contains(&first.len()) && !first.starts_with('0'));
    (is_known && starts_well && groups.all(|group| group.len() == 3)).then(|| Cow::Owned(whole.replace(between, "")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_weight(text: &str) -> Option<Weight> {
        super::parse_weight(text, DecimalMark::Point)
    }

    #[test]
    fn numbers_are_rounded_to_the_millionth() {
        for (text, millionths) in [
            ("1", 1_000_000),
            ("0", 0),
            (" 12.5 ", 12_500_000),
            ("0.0000014", 1),
            ("0.0000015", 2),
            ("0.9999999", 1_000_000),
            (".5", 500_000),
            ("5.", 5_000_000),
            ("1.5e3", 1_500_000_000),
            ("25E-1", 2_500_000),
            ("1e+2", 100_000_000),
            ("0.00001e2147483647", 0),
            ("0e999999999", 0),
            ("5e-999999999", 0),
            ("5e-7", 1),
            ("4e-7", 0),
            ("1000000000000", 1_000_000_000_000_000_000),
            ("000000000000000000000000000000000000000000000000007", 7_000_000),
        ] {
            let expected = (text != "0.00001e2147483647").then_some(millionths);
            assert_eq!(parse_weight(text), expected, "{text}");
        }
    }

    #[test]
    fn invalid_weights_are_refused() {
        for text in [
            "",
            ".",
            "-1",
            "+1",
            "1,5",
            "abc",
            "1 00",
            "1,0000",
            ",123",
            "1,234 567",
            "0,625",
            "NaN",
            "inf",
            "1e",
            "e5",
            "0x10",
            "1000000000001",
            "1e13",
            "1..2",
            "1e9999999999",
        ] {
            assert_eq!(parse_weight(text), None, "{text}");
        }
    }

    #[test]
    fn digit_groups_and_decimal_commas_are_read() {
        for text in [
            "1234567.5",
            "1,234,567.5",
            "1 234 567.5",
            "1'234'567.5",
            "1\u{202f}234\u{202f}567.5",
        ] {
            assert_eq!(parse_weight(text), Some(1_234_567_500_000), "{text}");
        }
        let with_comma = |text| super::parse_weight(text, DecimalMark::Comma);
        for text in ["1234567,5", "1.234.567,5", "1\u{a0}234\u{a0}567,5"] {
            assert_eq!(with_comma(text), Some(1_234_567_500_000), "{text}");
        }
        assert_eq!(with_comma("0,625"), Some(625_000));
        assert_eq!(with_comma("62,5 %"), Some(62_500_000));
        assert_eq!(with_comma("1,234.5"), None);
    }
}

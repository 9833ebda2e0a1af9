//! Parses weights.

use crate::keys::{ONE, Weight};
use crate::layout::DecimalMark;
use rust_decimal::{Decimal, RoundingStrategy};
use std::borrow::Cow;

/// The largest weight of a row. With this limit, a sum over all rows times the number of partitions does not overflow.
const LARGEST: Weight = 1_000_000_000_000 * ONE;
/// No longer text is a weight.
const MAX_CHARS: usize = 64;

/// Parses a number from 0 to 10¹², whole or decimal (`3`, `0.25`, `1.5e3`, `1,234.5`, `62 %`). The result is in
/// millionths; further decimals are rounded. Spaces around the number are ignored.
pub(crate) fn parse_weight(text: &str, mark: DecimalMark) -> Option<Weight> {
    let text = text.trim();
    let text = text.strip_suffix('%').map_or(text, str::trim_end);
    if text.len() > MAX_CHARS {
        return None;
    }
    let mark = if mark == DecimalMark::Point { '.' } else { ',' };
    let (whole, rest) = text.split_at(text.find([mark, 'e', 'E']).unwrap_or(text.len()));
    let plain = without_groups(whole, mark)?.into_owned() + &rest.replacen(mark, ".", 1);
    // The library would accept a sign and underscores.
    if !plain.starts_with(|char: char| char.is_ascii_digit() || char == '.') || plain.contains('_') {
        return None;
    }
    let millionths = plain.parse::<Decimal>().ok()?.checked_mul(Decimal::from(ONE))?;
    let rounded = millionths.round_dp_with_strategy(0, RoundingStrategy::MidpointAwayFromZero);
    Weight::try_from(rounded).ok().filter(|weight| *weight <= LARGEST)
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
            ("5e-7", 1),
            ("4e-7", 0),
            ("1000000000000", 1_000_000_000_000_000_000),
            ("000000000000000000000000000000000000000000000000007", 7_000_000),
        ] {
            assert_eq!(parse_weight(text), Some(millionths), "{text}");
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
            "0.00001e2147483647",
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

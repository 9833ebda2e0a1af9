//! Formats counts and rates.

/// The thousands separator: a narrow no-break space.
pub const THIN_SPACE: char = '\u{202f}';

/// Formats a number with thousands separators: `2913` → `2 913`.
#[must_use]
pub fn grouped(n: u64) -> String {
    thousands(n, THIN_SPACE)
}

/// Formats a signed number with thousands separators and a typographic minus: `−2 913`.
#[must_use]
pub fn signed(n: i32) -> String {
    let minus = if n < 0 { "−" } else { "" };
    format!("{minus}{}", grouped(n.unsigned_abs().into()))
}

/// Like [`grouped`], but with ASCII spaces, for messages that also appear in a terminal or a file.
#[must_use]
pub fn grouped_ascii(n: u64) -> String {
    thousands(n, ' ')
}

fn thousands(n: u64, space: char) -> String {
    let digits = n.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3 * space.len_utf8());
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(space);
        }
        text.push(digit);
    }
    text
}

/// Formats `n / unit`, rounded down to `places` decimal places: 12 590 with a unit of 1 000 and one place is `12.5`.
pub(crate) fn decimal_down(n: u64, unit: u64, places: u32) -> String {
    let fraction = n % unit * 10_u64.pow(places) / unit;
    format!("{}.{fraction:0width$}", grouped(n / unit), width = places as usize)
}

/// Like [`decimal_down`], but without trailing zeros, and without the point if only zeros follow it.
pub(crate) fn short_decimal_down(n: u64, unit: u64, places: u32) -> String {
    let mut text = decimal_down(n, unit, places);
    text.truncate(text.trim_end_matches('0').trim_end_matches('.').len());
    text
}

/// Formats a count with the noun `one`, adding an s for the plural: `1 record`, `2 records`.
#[must_use]
pub fn counted(n: u64, one: &str) -> String {
    if n == 1 {
        format!("1 {one}")
    } else {
        format!("{} {one}s", grouped(n))
    }
}

/// Returns `one` if `n` is 1, and otherwise `several`: `is` or `are`.
#[must_use]
pub fn for_count<'w>(n: usize, one: &'w str, several: &'w str) -> &'w str {
    if n == 1 { one } else { several }
}

/// Abbreviates a count for a narrow cell, rounding down: `999`, `12k`, `3.4M`.
#[must_use]
pub fn compact_down(n: u64) -> String {
    match n {
        0..10_000 => n.to_string(),
        10_000..1_000_000 => format!("{}k", n / 1000),
        1_000_000..10_000_000 => decimal_down(n, 1_000_000, 1) + "M",
        _ => format!("{}M", n / 1_000_000),
    }
}

/// Rounds a measurement to at most two significant digits, so that it does not flicker from frame to frame: `0.5`, `3`,
/// `83`, `6 000`. A value close to the middle between two such numbers, as `125` is, keeps that middle.
#[must_use]
pub fn two_digits_rounded(value: f64) -> String {
    if 0.05 < value && value < 0.95 {
        return format!("{value:.1}");
    }
    let whole = value.round() as u64;
    // The unit is the place value of the second digit. Zero has no logarithm, and counts as one digit.
    let unit = 10_u64.pow(whole.checked_ilog10().unwrap_or(0).saturating_sub(1));
    let middle = (whole / unit * unit).saturating_add(unit / 2);
    if unit > 1 && whole.abs_diff(middle) <= unit / 10 {
        return grouped(middle);
    }
    grouped(whole.saturating_add(unit / 2) / unit * unit)
}

/// Formats an English ordinal: `1st`, `12th`.
#[must_use]
pub fn ordinal(rank: usize) -> String {
    let ending = match (rank % 100, rank % 10) {
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    };
    format!("{rank}{ending}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_grouped_by_thousands() {
        assert_eq!(
            [7, 2913, 1_000_000].map(grouped),
            ["7", "2\u{202f}913", "1\u{202f}000\u{202f}000"]
        );
        assert_eq!(
            [0, 999, 1_000, 1_234_567].map(grouped_ascii),
            ["0", "999", "1 000", "1 234 567"]
        );
    }

    #[test]
    fn words_agree_with_their_numbers() {
        assert_eq!([0, 1].map(|n| counted(n, "record")), ["0 records", "1 record"]);
        assert_eq!([1, 2].map(|n| for_count(n, "is", "are")), ["is", "are"]);
        assert_eq!(
            [1, 2, 3, 4, 11, 12, 13, 21, 112].map(ordinal),
            ["1st", "2nd", "3rd", "4th", "11th", "12th", "13th", "21st", "112th"]
        );
    }

    #[test]
    fn a_compact_count_has_four_characters_at_most() {
        let counts = [9_999, 12_999, 999_999, 3_490_000, 25_000_000];
        assert_eq!(counts.map(compact_down), ["9999", "12k", "999k", "3.4M", "25M"]);
    }

    #[test]
    fn a_measured_number_has_two_digits() {
        let values = [0.0, 0.04, 0.52, 0.96, 83.4, 124.0, 126.0, 993.0, 5_961.0];
        assert_eq!(
            values.map(two_digits_rounded),
            ["0", "0", "0.5", "1", "83", "125", "125", "990", "6\u{202f}000"]
        );
    }
}

//! Formats estimates. Unlike the measurements of a run, estimates have fractions and can reach petabytes.

use crate::grouped;

/// Rounds `value` to `digits` significant digits. `digits` must be at least 1. Halves round up.
#[must_use]
pub fn round_to_digits(value: f64, digits: usize) -> f64 {
    // Formatting alone would round a half to the even digit.
    let nudged = value * (1.0 + 4.0 * f64::EPSILON);
    format!("{nudged:.*e}", digits - 1).parse().unwrap_or(value)
}

/// Formats a number with four significant digits, or as a whole number from 1 000 on: `0.3125`, `90.72`, `7 258`.
#[must_use]
pub fn four_digits_rounded(value: f64) -> String {
    let short = round_to_digits(value, 4);
    if short < 1000.0 {
        short.to_string()
    } else {
        grouped(value.round() as u64)
    }
}

/// Formats a size with four significant digits: `90.72 TB`. A kB has 1 000 bytes.
#[must_use]
pub fn bytes_rounded(bytes: f64) -> String {
    let mut value = bytes;
    for unit in ["B", "kB", "MB", "GB", "TB"] {
        if round_to_digits(value, 4) < 1000.0 {
            return format!("{} {unit}", four_digits_rounded(value));
        }
        value /= 1000.0;
    }
    format!("{} PB", four_digits_rounded(value))
}

/// Formats a price, with cents only below $100: `$4.84`, `$7 258`.
#[must_use]
pub fn dollars_rounded(dollars: f64) -> String {
    if dollars > 0.0 && dollars < 0.01 {
        "under $0.01".to_owned()
    } else if dollars < 100.0 {
        format!("${dollars:.2}")
    } else {
        format!("${}", grouped(dollars.round() as u64))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_estimate_has_four_digits() {
        assert_eq!(
            [0.3125, 90.724, 7_257.6].map(four_digits_rounded),
            ["0.3125", "90.72", "7\u{202f}258"]
        );
        assert_eq!([999_990.0, 90.72e12].map(bytes_rounded), ["1 MB", "90.72 TB"]);
        assert_eq!(
            [0.001, 4.839, 250.4].map(dollars_rounded),
            ["under $0.01", "$4.84", "$250"]
        );
    }
}

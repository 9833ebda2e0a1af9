//! Rounds counts and formats throughputs for the sizing calculator.

use partitura_format::{bytes_rounded, round_to_digits};

/// Rounds up to a whole number of at least 1.
pub(crate) fn whole(value: f64) -> f64 {
    // 0.1 × 30 is a little more than 3 in floating point. That must not cost a consumer.
    round_to_digits(value, 12).ceil().max(1.0)
}

/// Formats a throughput, such as `50 MB/s`.
pub(crate) fn speed(bytes_per_s: f64) -> String {
    format!("{}/s", bytes_rounded(bytes_per_s))
}

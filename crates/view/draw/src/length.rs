//! Formats lengths for SVG attributes.

use std::fmt::Write;

/// Formats a length, rounded to a tenth of a pixel and without trailing zeros.
pub fn px(value: f64) -> String {
    let mut text = String::new();
    write_length(&mut text, value);
    text
}

pub(crate) fn write_length(text: &mut String, value: f64) {
    // Whole numbers are written much faster than floats.
    let tenths = (value * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    let size = tenths.unsigned_abs();
    let _ = match size % 10 {
        0 => write!(text, "{}", tenths / 10),
        rest => write!(text, "{sign}{}.{rest}", size / 10),
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_length_has_at_most_one_decimal() {
        assert_eq!(
            [2.04, 2.96, 12.34, -0.5, -0.01].map(px),
            ["2", "3", "12.3", "-0.5", "0"]
        );
    }
}

//! Sizes in bytes. A kB has 1 000 bytes.

use crate::count::short_decimal_down;

/// Formats a size, rounded down to one decimal: `999 B`, `1 kB`, `12.5 kB`, `3.2 MB`.
#[must_use]
pub fn bytes_down(bytes: u64) -> String {
    match bytes {
        0..1_000 => format!("{bytes} B"),
        1_000..1_000_000 => short_decimal_down(bytes, 1_000, 1) + " kB",
        _ => short_decimal_down(bytes, 1_000_000, 1) + " MB",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_size_has_one_decimal_at_most() {
        let sizes = [999, 1_000, 12_599, 100_000, 3_250_000];
        assert_eq!(sizes.map(bytes_down), ["999 B", "1 kB", "12.5 kB", "100 kB", "3.2 MB"]);
    }
}

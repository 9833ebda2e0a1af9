//! Formats values in thousandths as percentages and ratios.

use crate::count::{decimal_down, grouped, short_decimal_down};

/// Formats thousandths as a percentage with at most one decimal: `14.2 %`, `50 %`.
#[must_use]
pub fn percent_exact(permille: u64) -> String {
    short_decimal_down(permille, 10, 1) + " %"
}

/// Formats thousandths as a whole percentage: `14 %`. A share above 0 but below 1 % is `<1 %`.
#[must_use]
pub fn percent_rounded(permille: u64) -> String {
    match permille {
        1..10 => "<1 %".to_owned(),
        _ => grouped(permille.saturating_add(5) / 10) + " %",
    }
}

/// Formats thousandths as a ratio with two decimals: `1730` → `1.73`.
#[must_use]
pub fn ratio_rounded(permille: u64) -> String {
    decimal_down(permille.saturating_add(5), 1_000, 2)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shares_are_exact_or_whole() {
        assert_eq!(
            [0, 4, 142, 1_000].map(percent_exact),
            ["0 %", "0.4 %", "14.2 %", "100 %"]
        );
        assert_eq!([0, 4, 142, 345].map(percent_rounded), ["0 %", "<1 %", "14 %", "35 %"]);
        assert_eq!(
            [45, 1_000, 1_734, 1_995].map(ratio_rounded),
            ["0.05", "1.00", "1.73", "2.00"]
        );
    }
}

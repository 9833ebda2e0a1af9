//! Numbers and sentences of the view.

use partitura_keys::Hottest;
use partitura_run::format::{counted, grouped};

/// Thousandths as percent: `142` → `14.2 %`.
pub fn percent(permille: u64) -> String {
    let whole = grouped(permille / 10);
    match permille % 10 {
        0 => format!("{whole}\u{202f}%"),
        tenth => format!("{whole}.{tenth}\u{202f}%"),
    }
}

/// A share as percent. A small one is not 0.
pub fn part(permille: u32, is_some: bool) -> String {
    if permille == 0 && is_some {
        "< 0.1\u{202f}%".to_owned()
    } else {
        percent(u64::from(permille))
    }
}

/// Thousandths as a ratio: `1730` → `1.73`.
pub fn ratio(permille: u64) -> String {
    let hundredths = (permille + 5) / 10;
    format!("{}.{:02}", grouped(hundredths / 100), hundredths % 100)
}

/// The start and the end of a long key: keys with a schema differ only at the end.
pub fn both_ends(key: &str) -> String {
    const START: usize = 12;
    const END: usize = 28;
    let count = key.chars().count();
    if count <= START + END {
        return key.to_owned();
    }
    let start = key.chars().take(START).chain(['…']);
    start.chain(key.chars().skip(count - END)).collect()
}

/// A sentence about the hottest key, and up to how many partitions more of them help.
pub fn hottest(key: &str, hottest: Hottest, partitions: u32) -> String {
    let (key, share) = (both_ends(key), percent(u64::from(hottest.permille)));
    match hottest.fits_until {
        None => format!(
            "“{key}” alone is {share} of the load. Its partition stays the hottest, however many partitions there are. \
             Only splitting the key helps."
        ),
        Some(most) => {
            let mut text = format!(
                "“{key}” alone is {share} of the load. Up to {}, adding more helps. Beyond that, the partition of this \
                 key stays the hottest.",
                counted(most, "partition")
            );
            if u64::from(partitions) > most {
                text.push_str(" This topic has more.");
            }
            text
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentage_has_a_decimal_only_if_it_is_not_0() {
        assert_eq!(percent(142), "14.2\u{202f}%");
        assert_eq!(percent(600), "60\u{202f}%");
        assert_eq!(percent(3), "0.3\u{202f}%");
        assert_eq!(percent(0), "0\u{202f}%");
        assert_eq!(part(0, true), "< 0.1\u{202f}%");
        assert_eq!(part(0, false), "0\u{202f}%");
    }

    #[test]
    fn a_ratio_has_two_decimals() {
        assert_eq!(
            (ratio(1732).as_str(), ratio(1000).as_str(), ratio(2045).as_str()),
            ("1.73", "1.00", "2.05")
        );
    }

    #[test]
    fn long_keys_differ_at_their_ends() {
        assert_eq!(both_ends("cart-1"), "cart-1");
        let long = |id: u32| {
            both_ends(&format!(
                "{{\"schema\":{},\"payload\":{{\"id\":{id}}}}}",
                "x".repeat(300)
            ))
        };
        assert!(long(1) != long(2) && long(1).starts_with("{\"schema\"") && long(1).chars().count() == 41);
    }

    #[test]
    fn more_partitions_help_until_the_hottest_key_is_a_fair_share() {
        let told = |permille, fits_until, partitions| {
            let of = Hottest {
                key: 0,
                permille,
                fits_until,
            };
            hottest("ad-1", of, partitions)
        };
        assert!(told(600, None, 6).contains("Only splitting"));
        assert!(told(125, Some(8), 6).contains("Up to 8 partitions"));
        assert!(!told(125, Some(8), 8).contains("has more"));
        assert!(told(125, Some(8), 9).contains("has more"));
    }
}

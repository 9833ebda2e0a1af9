//! Formats the numbers and sentences of the view *Keys*.

use partitura_format::{counted, percent_exact};
use partitura_keys::Hottest;

/// Formats a share in percent. If `is_some` is set, a share that rounds to zero becomes `< 0.1 %`.
pub fn part(permille: u32, is_some: bool) -> String {
    if permille == 0 && is_some {
        "< 0.1 %".to_owned()
    } else {
        percent_exact(u64::from(permille))
    }
}

/// Shortens a long key to its start and its end, because keys with a schema differ only at the end.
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

/// Describes the hottest key, and the partition count beyond which adding partitions no longer helps.
pub fn hottest(key: &str, hottest: Hottest, partitions: u32) -> String {
    // A long key is shortened to its start and its end.
    let key = both_ends(key);
    let share = percent_exact(u64::from(hottest.permille));
    // `fits_until` is the largest partition count at which the key alone is at most one partition's fair share. It is
    // `None` if the key has more than half of the load.
    match hottest.fits_until {
        None => format!(
            "“{key}” alone is {share} of the load. Its partition stays the hottest, however many partitions there are. \
             Only splitting the key helps."
        ),
        Some(max_partitions) => {
            let mut text = format!(
                "“{key}” alone is {share} of the load. Up to {}, adding more helps. Beyond that, the partition of this \
                 key stays the hottest.",
                counted(max_partitions, "partition")
            );
            if u64::from(partitions) > max_partitions {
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
    fn a_small_share_is_not_0() {
        assert_eq!(part(0, true), "< 0.1 %");
        assert_eq!(part(0, false), "0 %");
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

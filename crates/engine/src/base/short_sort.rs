//! Sorts short lists with little code.
//!
//! The standard library's sorts are fast on millions of elements, but add up to 15 KB of code for each type. Twenty of
//! them made up an eighth of the app's download. Lists of brokers, members or actions are short.
//!
//! Collecting into a `BTreeSet` or a `BTreeMap` adds such code too, because it sorts. `extend` does not.

use std::cmp::Ordering;

/// Sorts stably: equal elements keep their order. The number of moves is quadratic unless the list is nearly sorted, so
/// the function suits up to a few thousand elements.
pub fn sort_short_by<T>(list: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    for next in 1..list.len() {
        let (sorted, rest) = list.split_at(next);
        let place = sorted.partition_point(|earlier| compare(earlier, &rest[0]).is_le());
        if place < next {
            list[place..=next].rotate_right(1);
        }
    }
}

/// Like [`sort_short_by`], but compares the keys that `key` returns.
pub fn sort_short_by_key<T, K: Ord>(list: &mut [T], key: impl Fn(&T) -> K) {
    sort_short_by(list, |a, b| key(a).cmp(&key(b)));
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn sorts_like_the_standard_library(list: Vec<(u8, u16)>) {
            let (mut ours, mut theirs) = (list.clone(), list);
            sort_short_by_key(&mut ours, |(key, _)| *key);
            theirs.sort_by_key(|(key, _)| *key);
            prop_assert_eq!(ours, theirs);
        }
    }
}

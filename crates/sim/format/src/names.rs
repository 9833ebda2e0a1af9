//! Shortens names while keeping the part that distinguishes them from similar names.

use crate::shortened;

/// The maximum number of characters kept on each side of the index at which two names differ.
const WORD: usize = 11;

/// Shortens `name` to at most `max_chars` characters, and keeps the words in which it differs from `others`:
/// `count-KS…changelog`. If its start already distinguishes it from all of them, this equals [`shortened`]. `others`
/// may contain `name` itself.
#[must_use]
pub fn shortened_among(name: &str, others: &[&str], max_chars: usize) -> String {
    let letters: Vec<char> = name.chars().collect();
    if letters.len() <= max_chars {
        return name.to_owned();
    }
    let last = letters.len() - 1;
    // For each other name, the index of the first character that differs from it.
    let differences: Vec<usize> = differences(name, others).map(|index| index.min(last)).collect();
    // The usual cut keeps them all. The last of its `max_chars` characters is the `…`.
    if differences.iter().all(|index| index + 1 < max_chars) {
        return shortened(name, max_chars);
    }

    let mut is_kept = vec![false; letters.len()];
    // While nothing is kept, the result is a single `…`.
    let mut length = 1;
    // Keeps the character at `index`, unless the result would get too long.
    let mut keep = |index: usize| {
        // Each run of dropped characters becomes one `…`. Keeping a character splits, shortens or removes such a run.
        let is_gap = |beside: usize| usize::from(is_kept.get(beside) == Some(&false));
        let longer = length + is_gap(index.wrapping_sub(1)) + is_gap(index + 1);
        if !is_kept[index] && longer <= max_chars {
            is_kept[index] = true;
            length = longer;
        }
    };
    let is_word = |from: usize, to: usize| {
        let part = letters.get(from..to);
        part.is_some_and(|part| part.iter().all(|letter| letter.is_alphanumeric()))
    };

    // Space goes first to the characters that differ, then to the words around them, and last to the start of the name.
    differences.iter().for_each(|index| keep(*index));
    for distance in 1..=WORD {
        for &index in &differences {
            if index >= distance && is_word(index - distance, index) {
                keep(index - distance);
            }
            // The rest of a word in the first half is kept below, with the start of the name, if there is space.
            if index >= max_chars / 2 && is_word(index + 1, index + distance + 1) {
                keep(index + distance);
            }
        }
    }
    (0..max_chars).for_each(keep);

    let mut short = String::new();
    for (index, letter) in letters.iter().enumerate() {
        if is_kept[index] {
            short.push(*letter);
        } else if index == 0 || is_kept[index - 1] {
            short.push('…');
        }
    }
    short
}

/// Returns the length of the common prefix of `name` and each different name in `others`, in characters.
fn differences(name: &str, others: &[&str]) -> impl Iterator<Item = usize> {
    let others = others.iter().filter(move |other| **other != name);
    others.map(move |other| name.chars().zip(other.chars()).take_while(|(a, b)| a == b).count())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn short<const N: usize>(names: [&str; N], most: usize) -> [String; N] {
        names.map(|name| shortened_among(name, &names, most))
    }

    #[test]
    fn a_name_keeps_the_words_that_differ() {
        let store = ["changelog", "repartition"].map(|end| format!("count-KSTREAM-AGGREGATE-STATE-STORE-02-{end}"));
        assert_eq!(
            short([&store[0], &store[1], "clicks"], 18),
            ["count-KS…changelog", "count-…repartition", "clicks"]
        );
        assert_eq!(
            short(["orders-of-today", "payments-of-today"], 8),
            ["orders-…", "payment…"]
        );
        assert_eq!(
            short(["orders-of-today", "orders-of-today-2"], 8),
            ["or…today", "…today-2"]
        );
    }

    #[test]
    fn names_that_differ_in_several_places_stay_different_and_fit() {
        let name = |number: usize| {
            let id = ["454c4d12", "4f0d9a77"][number % 2];
            let role = ["producer", "consumer"][number / 4];
            format!("zähler-{id}-e721-4289-StreamThread-{}-{role}", number / 2 % 2 + 1)
        };
        let names: [String; 8] = std::array::from_fn(name);
        for most in 0..60 {
            let all = short(names.each_ref().map(String::as_str), most);
            assert!(all.iter().all(|name| name.chars().count() <= most.max(1)));
            let distinct = std::collections::BTreeSet::from_iter(&all);
            assert!(most < 7 || distinct.len() == 8, "{all:?}");
        }
    }
}

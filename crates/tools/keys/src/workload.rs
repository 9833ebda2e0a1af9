//! Converts imported keys to the workload of a run: `own.keys` with `own.weights`.

use crate::import::Import;
use crate::keys::{KeyIndex, Keys, Tally, Weight};
use crate::stand_in::stand_in;
use partitura_engine::setup::{MAX_KEY_BYTES, MAX_KEYS};
use std::collections::BTreeSet;

/// The keys for a simulated run, with integer weights.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Workload {
    /// The keys, the heaviest first. A key that a scenario cannot contain has a substitute name.
    pub keys: Vec<String>,
    /// The number of substitute names. A key gets one if it is empty, too long or not text, has control characters, or
    /// begins or ends with a space. The name has the same hash, so that Java's client puts it into the same partition.
    pub stand_ins: usize,
    /// The weight of each key, in the same order; at least 1.
    pub weights: Vec<u32>,
    /// Whether the weights have exactly the proportions of the file. Otherwise they are scaled so that the heaviest key
    /// has the largest possible weight. The others are rounded down, but are at least 1.
    pub exact: bool,
    /// The row count and total weight, in the file, of the keys in this workload.
    pub covered: Tally,
    /// The included keys' share of the weight of all keys, in thousandths, rounded down.
    pub covered_permille: u32,
    /// The keys and rows that are not included.
    pub left_out: LeftOut,
    /// The number of rows per second from the first timestamp to the last, including rows without a key; at least 1.
    /// `None` without timestamps, or if all timestamps are the same.
    pub rows_per_s: Option<u64>,
}

/// The keys that are not in the workload, by reason, and the rows without a key.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct LeftOut {
    /// The number of keys dropped because only the heaviest fit in the workload.
    pub lighter: u64,
    /// The number of keys with a weight of 0.
    pub weightless: u64,
    /// Rows without a key.
    pub without_key: Tally,
}

impl Workload {
    /// The value of the setting `own.keys`: one key per line.
    #[must_use]
    pub fn own_keys(&self) -> String {
        self.keys.iter().flat_map(|key| [key.as_str(), "\n"]).collect()
    }

    /// The value of the setting `own.weights`: numbers, separated by commas.
    #[must_use]
    pub fn own_weights(&self) -> String {
        let numbers: Vec<String> = self.weights.iter().map(u32::to_string).collect();
        numbers.join(",")
    }
}

/// Creates a workload from the `max_keys` heaviest keys, capped at the number of keys that a scenario can hold.
#[must_use]
pub fn workload(import: &Import, max_keys: usize) -> Workload {
    let keys = &import.keys;
    let mut left_out = LeftOut {
        without_key: import.without_key,
        ..LeftOut::default()
    };
    left_out.weightless = keys.ids().filter(|key| keys.tally(*key).weight == 0).count() as u64;
    // Keys with a weight of 0 sort last, so they take no other key's place before they are dropped.
    let mut chosen = keys.top(max_keys.min(MAX_KEYS));
    chosen.retain(|key| keys.tally(*key).weight > 0);
    left_out.lighter = keys.len() as u64 - left_out.weightless - chosen.len() as u64;

    let covered = covered(keys, &chosen);
    let weights: Vec<Weight> = chosen.iter().map(|key| keys.tally(*key).weight).collect();
    // A scenario needs small whole weights. `exact` says whether they keep the proportions of the file.
    let (weights, exact) = scaled(&weights);
    let (names, stand_ins) = names(keys, &chosen);
    Workload {
        keys: names,
        stand_ins,
        weights,
        exact,
        covered,
        covered_permille: (covered.weight * 1000).checked_div(keys.total().weight).unwrap_or(0) as u32,
        left_out,
        rows_per_s: import.rows_per_s(),
    }
}

fn covered(keys: &Keys, chosen: &[KeyIndex]) -> Tally {
    let tallies = chosen.iter().map(|at| keys.tally(*at));
    tallies.fold(Tally::default(), |sum, tally| Tally {
        rows: sum.rows + tally.rows,
        weight: sum.weight + tally.weight,
    })
}

/// Returns the keys as a scenario can contain them, and the number of substitute names.
fn names(keys: &Keys, chosen: &[KeyIndex]) -> (Vec<String>, usize) {
    // A key that a scenario cannot spell, or whose bytes are not its text, gets a name with the same hash.
    let keeps_its_name = |key: KeyIndex| is_writable(keys.key(key)) && *keys.bytes(key) == *keys.key(key).as_bytes();
    let mut taken = BTreeSet::new();
    taken.extend(
        chosen
            .iter()
            .filter(|key| keeps_its_name(**key))
            .map(|key| keys.key(*key).to_owned()),
    );
    let mut stand_ins = 0;
    let name = |key: &KeyIndex| {
        if keeps_its_name(*key) {
            return keys.key(*key).to_owned();
        }
        let name = stand_in(keys.key(*key), &keys.bytes(*key), |name| !taken.contains(name));
        taken.insert(name.clone());
        stand_ins += 1;
        name
    };
    (chosen.iter().map(name).collect(), stand_ins)
}

/// Returns whether a scenario's list of keys can contain this key unchanged.
fn is_writable(key: &str) -> bool {
    !key.is_empty() && key.len() <= MAX_KEY_BYTES && key.trim() == key && !key.chars().any(char::is_control)
}

/// Scales the weights, which are in descending order, to small whole numbers. Also returns whether the proportions are
/// exact.
fn scaled(weights: &[Weight]) -> (Vec<u32>, bool) {
    const LARGEST: Weight = u32::MAX as Weight;
    let Some(heaviest) = weights.first().copied().filter(|heaviest| *heaviest > 0) else {
        return (Vec::new(), true);
    };
    let common = weights.iter().copied().fold(0, greatest_common_divisor);
    if heaviest / common <= LARGEST {
        return (weights.iter().map(|weight| (weight / common) as u32).collect(), true);
    }
    let part = |weight: &Weight| (weight * LARGEST / heaviest).max(1) as u32;
    (weights.iter().map(part).collect(), false)
}

fn greatest_common_divisor(a: Weight, b: Weight) -> Weight {
    if b == 0 { a } else { greatest_common_divisor(b, a % b) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::hash_of;
    use crate::{Field, Format, Importer, Layout};

    fn import(text: &str) -> Import {
        let mut importer = Importer::new(Layout {
            format: Format::CSV,
            weight: Some(Field::Column(1)),
            ..Layout::list()
        });
        importer.push(text.as_bytes());
        importer.finish()
    }

    #[test]
    fn weights_are_the_smallest_whole_numbers_with_the_same_proportions() {
        let made = workload(&import("a,0.5\nb,20\nc,7.5\n"), 10);
        assert_eq!(
            (made.own_keys().as_str(), made.own_weights().as_str()),
            ("b\nc\na\n", "40,15,1")
        );
        assert_eq!((made.exact, made.covered_permille), (true, 1000));
    }

    #[test]
    fn omitted_keys_are_counted() {
        let made = workload(&import("a,5\nb,2\nc,0\nd,1\n"), 2);
        assert_eq!(made.keys, ["a", "b"]);
        assert_eq!((made.left_out.lighter, made.left_out.weightless), (1, 1));
        assert_eq!((made.covered.rows, made.covered_permille), (2, 7000 / 8));
    }

    #[test]
    fn keys_that_a_scenario_cannot_contain_get_names_with_the_same_partition() {
        let long = "x".repeat(MAX_KEY_BYTES + 1);
        let import = import(&format!(",9\n\"x\ny\",3\n x,4\n{long},5\na,1\n"));
        let made = workload(&import, 10);
        assert_eq!((made.keys.len(), made.stand_ins, made.keys[4].as_str()), (5, 4, "a"));
        for (name, at) in made.keys.iter().zip(import.keys.top(10)) {
            assert!(is_writable(name), "{name}");
            assert_eq!(hash_of(name.as_bytes()), import.keys.hash(at), "{name}");
        }
    }

    #[test]
    fn rounded_weights_are_marked_as_not_exact() {
        let made = workload(&import("a,999999999999\nb,0.000001\n"), 10);
        assert_eq!((made.weights, made.exact), (vec![u32::MAX, 1], false));
        assert_eq!(
            workload(&import(""), 10),
            Workload {
                exact: true,
                ..Workload::default()
            }
        );
    }
}

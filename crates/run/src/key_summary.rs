//! What the dialog *Your cluster* keeps of a file of keys: a hash and a weight for each key, and one name.

use partitura_keys::{Importer, ONE, detect, placed};

/// The bytes from which the layout is guessed.
const START_BYTES: usize = 64 << 10;

/// A file of keys, without its keys and values.
#[derive(Debug, Default)]
pub struct KeySummary {
    /// Each key's murmur2 hash without its sign. The remainder by the number of partitions is its partition.
    pub hashes: Vec<u32>,
    /// The weight of each key, in the same order: its number of rows, or the sum of a column.
    pub weights: Vec<f64>,
    /// The key with the largest weight.
    pub heaviest: String,
    /// The number of rows without a key.
    pub without_key: u64,
    /// The first lines that could not be read, from 1.
    pub bad_lines: Vec<u64>,
    /// Sentences about what was assumed, and about the hash that has placed the keys.
    pub remarks: Vec<String>,
}

impl KeySummary {
    /// Reads any of the formats that the view *Keys* reads, with the layout that it would guess.
    pub fn from_file(file: &[u8]) -> Self {
        let guess = detect(&file[..file.len().min(START_BYTES)]);
        let mut importer = Importer::new(guess.layout);
        importer.push(file);
        let import = importer.finish();
        let keys = &import.keys;
        let assumed = guess.doubt.map(|doubt| format!("Assumed: {}.", doubt.assumed));
        let hash = placed(keys, &import.places, None).map(|placed| placed.sentence());
        Self {
            hashes: keys.ids().map(|key| keys.hash(key)).collect(),
            weights: keys
                .ids()
                .map(|key| keys.tally(key).weight as f64 / ONE as f64)
                .collect(),
            heaviest: keys
                .top(1)
                .first()
                .map(|key| keys.key(*key).to_owned())
                .unwrap_or_default(),
            without_key: import.without_key.rows,
            bad_lines: import.bad.shown().iter().map(|row| row.line).collect(),
            remarks: assumed.into_iter().chain(hash).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_gives_the_partitions_and_weights_of_its_keys() {
        let summary = KeySummary::from_file(b"depot_id,scans\nDEP-0079,4354\nHUB-004,72000\nDEP-0095,3712\n");
        assert_eq!(
            (summary.heaviest.as_str(), summary.weights),
            ("HUB-004", vec![4354.0, 72000.0, 3712.0])
        );
        assert_eq!([24, 48].map(|partitions| summary.hashes[1] % partitions), [17, 41]);
    }
}

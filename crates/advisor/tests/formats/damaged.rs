//! Damaged texts give a cluster that keeps its promises, or a refusal. `fuzz/` tries much more of them.

use crate::invariants;
use partitura_advisor::cluster::Cluster;
use partitura_advisor::read::read;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use std::sync::LazyLock;

/// Only the start of a long file is used, so that the damage hits each kind of line.
const MAX_BYTES: usize = 1500;
const INSERTS: [&str; 14] = [
    "\n",
    " ",
    ",",
    ":",
    "-",
    "0",
    "-1",
    "99999999999",
    "{",
    "]",
    "\"",
    "\\t",
    "é",
    "Topic:",
];

static SAMPLES: LazyLock<Vec<Vec<u8>>> = LazyLock::new(|| {
    let folder = |name| std::fs::read_dir(format!("{}/tests/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let mut paths: Vec<_> = ["pastes", "harbour"]
        .into_iter()
        .flat_map(folder)
        .map(|entry| entry.unwrap().path())
        .collect();
    paths.sort();
    let start = |path| std::fs::read(path).unwrap().into_iter().take(MAX_BYTES).collect();
    paths.into_iter().map(start).collect()
});

/// A sample in which some bytes are replaced, by a sign or by a piece from another place.
fn damaged() -> impl Strategy<Value = Vec<u8>> {
    let change = (
        any::<Index>(),
        0..12_usize,
        select(&INSERTS[..]),
        any::<Option<Index>>(),
    );
    (any::<Index>(), prop::collection::vec(change, 0..5)).prop_map(|(sample, changes)| {
        let sample = sample.get(&SAMPLES);
        let mut text = sample.clone();
        for (index, length, sign, source) in changes {
            let start = index.index(text.len() + 1);
            let piece = source.map_or(sign.as_bytes(), |source| &sample[source.index(sample.len())..]);
            text.splice(start..(start + length).min(text.len()), piece.iter().copied().take(40));
        }
        text
    })
}

proptest! {
    #[test]
    fn damaged_texts_are_read_or_refused(first in damaged(), second in damaged()) {
        let both = [&first[..], &second].concat();
        let mut cluster = Cluster::default();
        for text in [first, second, both] {
            if let Ok(paste) = read(&text, None) {
                invariants::check(&paste.cluster);
                cluster.merge(paste.cluster);
                invariants::check(&cluster);
            }
        }
    }
}

//! Fuzzes the advisor's parser: parses one or two pasted texts, merges them, and checks the model's invariants after
//! each step.

#![no_main]

#[path = "../../crates/advisor/tests/formats/invariants.rs"]
mod invariants;

use libfuzzer_sys::fuzz_target;
use partitura_advisor::cluster::Cluster;
use partitura_advisor::read::read;

/// A form feed separates the two texts. No sample contains one, so each sample is a valid input.
const SEPARATOR: u8 = 0x0c;

fuzz_target!(|input: &[u8]| {
    let mut cluster = Cluster::default();
    for text in input.splitn(2, |byte| *byte == SEPARATOR) {
        if let Ok(paste) = read(text, None) {
            invariants::check(&paste.cluster);
            cluster.merge(paste.cluster);
            invariants::check(&cluster);
        }
    }
});

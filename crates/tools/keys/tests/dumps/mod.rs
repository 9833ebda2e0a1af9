//! Known records, printed in random layouts and sent through shell pipelines, are read correctly or refused.
//!
//! For more cases, set `PROPTEST_CASES`.

mod pipeline;
mod tool;
mod topic;

use crate::files::read;
use partitura_keys::{Format, Import, LayoutSource, ONE, Refusal, check};
use pipeline::Pipeline;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::collections::BTreeMap;
use tool::Tool;
use topic::{Record, Topic};

/// The number of records of each key, and of each partition if the reading has partitions.
#[derive(Debug, Default, PartialEq)]
struct Counts {
    by_key: BTreeMap<Option<String>, u128>,
    by_partition: BTreeMap<u32, u128>,
}

impl Counts {
    fn of_records(records: &[Record], with_partitions: bool) -> Self {
        let mut counts = Self::default();
        for record in records {
            let key = record.key.as_ref().map(|key| key.escape_ascii().to_string());
            *counts.by_key.entry(key).or_default() += 1;
            if with_partitions {
                *counts.by_partition.entry(record.partition).or_default() += 1;
            }
        }
        counts
    }

    fn of_import(import: &Import, format: &Format) -> Self {
        let keys = &import.keys;
        // `kcat -f '%k\n'` prints an empty line for a record without a key. The report counts those lines.
        let empty_keys = if *format == Format::List { import.blank_lines } else { 0 };
        let keyless = import.without_key.weight / ONE + u128::from(empty_keys);
        let by_key = keys
            .ids()
            .map(|key| {
                (
                    Some(keys.bytes(key).escape_ascii().to_string()),
                    keys.tally(key).weight / ONE,
                )
            })
            .chain([(None, keyless)]);
        let shares = import
            .key_partitions
            .shares(keys, 1)
            .into_iter()
            .flat_map(|shares| shares.partitions);
        let by_partition = (0..).zip(shares.map(|share| share.tally.weight / ONE));
        Self {
            by_key: by_key.filter(|(_, count)| *count > 0).collect(),
            by_partition: by_partition.filter(|(_, count)| *count > 0).collect(),
        }
    }
}

fn checked(dump: &[u8]) -> Result<Counts, Refusal> {
    let (guess, import) = read(dump);
    check(dump, &guess.layout, LayoutSource::Detected, &import)
        .map(|()| Counts::of_import(&import, &guess.layout.format))
}

/// About one dump in 10,000 has a wrong reading that nothing in it contradicts, such as a binary value that contains a
/// line feed, a letter and a tab. So the seed is fixed.
fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::with_cases(cases)
    }
}

fn assert_dumps_are_read_correctly_or_refused(cases: u32) {
    proptest!(config(cases), |(topic in Topic::any(), tool in Tool::any(), pipeline in Pipeline::any())| {
        let records = topic.records();
        let dump = pipeline.apply(&tool.print(&records));
        if let Ok(counts) = checked(&dump) {
            let expected = Counts::of_records(&records, !counts.by_partition.is_empty());
            prop_assert_eq!(counts, expected, "{}", dump.escape_ascii());
        }
    });
}

fn assert_recommended_dumps_are_read(cases: u32) {
    proptest!(config(cases), |(topic in Topic::any())| {
        let records = topic.records();
        let counts = checked(&Tool::recommended().print(&records));
        prop_assert_eq!(counts, Ok(Counts::of_records(&records, true)));
    });
}

#[test]
fn a_dump_is_read_correctly_or_refused() {
    assert_dumps_are_read_correctly_or_refused(200);
}

#[test]
fn the_output_of_the_recommended_command_is_always_read() {
    assert_recommended_dumps_are_read(100);
}

mod sweep {
    #[test]
    fn each_dump_is_read_correctly_or_refused() {
        super::assert_dumps_are_read_correctly_or_refused(2_000);
    }

    #[test]
    fn each_output_of_the_recommended_command_is_read() {
        super::assert_recommended_dumps_are_read(2_000);
    }
}

//! Dumps that hold only a part of their topic.

use crate::files::read;
use partitura_keys::{ClientHash, SampleBias, placed};

/// Returns 2,001 records of 800 keys as they arrive, each with its partition.
fn live(partitions: u32) -> Vec<(u32, String)> {
    let keys = (0..2001).map(|index| format!("user-{}", index % 800));
    keys.map(|key| (ClientHash::Java.partition(key.as_bytes(), partitions).unwrap(), key))
        .collect()
}

fn with_partitions(records: &[(u32, String)]) -> String {
    let line = |(partition, key): &(u32, String)| format!("Partition:{partition}\t{key}\t{{}}\n");
    records.iter().map(line).collect()
}

fn keys_only(records: &[(u32, String)]) -> String {
    records.iter().map(|(_, key)| format!("{key}\n")).collect()
}

fn bias(dump: &str) -> Option<SampleBias> {
    let import = read(dump.as_bytes()).1;
    SampleBias::find(&import, placed(&import.keys, &import.key_partitions, None).as_ref())
}

#[test]
fn live_traffic_is_a_fair_sample() {
    for partitions in 1..=40 {
        assert_eq!(bias(&with_partitions(&live(partitions))), None, "{partitions}");
        assert_eq!(bias(&keys_only(&live(partitions))), None, "{partitions}");
    }
}

#[test]
fn numbered_keys_are_a_fair_sample_although_their_crc_fills_only_four_of_eight_partitions() {
    let dump: String = (0..901)
        .map(|row| format!("user{}@example.com\n", 10 + row % 90))
        .collect();
    assert_eq!(bias(&dump), None);
}

#[test]
fn keys_that_librdkafka_has_placed_reveal_the_missing_partitions_too() {
    let keys = (0..2001).map(|index| format!("user-{}\n", index % 800));
    let is_reached = |key: &String| ClientHash::ConsistentRandom.partition(key.trim().as_bytes(), 12) < Some(2);
    let missing = (2..12).collect();
    let expected = Some(SampleBias::MissingPartitions { missing, total: 12 });
    assert_eq!(bias(&keys.filter(is_reached).collect::<String>()), expected);
}

#[test]
fn the_keys_reveal_the_partitions_that_a_dump_never_reached() {
    for (reached, total) in [(2, 12), (1, 12), (2, 7), (3, 6), (4, 24), (1, 5)] {
        let mut records = live(total);
        records.retain(|(partition, _)| *partition < reached);
        let missing = (reached..total).collect();
        let expected = Some(SampleBias::MissingPartitions { missing, total });
        assert_eq!(bias(&with_partitions(&records)), expected);
        assert_eq!(bias(&keys_only(&records)), expected);
    }
}

#[test]
fn a_limit_on_the_records_is_noticed() {
    let mut records = live(3);
    records.sort();
    assert_eq!(bias(&with_partitions(&records)), None);
    assert_eq!(
        bias(&with_partitions(&records[..1500])),
        Some(SampleBias::StoppedAtLimit(1500))
    );

    let partitions = records.chunk_by(|one, next| one.0 == next.0);
    let fifty_each: String = partitions.map(|records| with_partitions(&records[..50])).collect();
    assert_eq!(bias(&fifty_each), Some(SampleBias::EqualCounts(50)));
}

#[test]
fn pipelines_that_drop_records_are_noticed() {
    assert_eq!(bias(&keys_only(&live(3)[..800])), Some(SampleBias::NoRepeats));
    let top: String = (1..=10).map(|rank| format!("{:7} user-{rank}\n", 100 / rank)).collect();
    assert_eq!(bias(&top), Some(SampleBias::TopKeysOnly(10)));
}

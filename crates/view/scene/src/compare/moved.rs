//! Finds the keys whose partition differs between two runs.

use partitura_engine::base::KeyId;
use partitura_engine::sim::Focus;
use partitura_engine::trace::PartitionWrites;

/// Counts of keys and records whose partition differs between two runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Moved {
    /// The number of subjects that have records in a partition that holds none of their records in the first run.
    pub keys: u64,
    /// The number of subjects that have records in both runs.
    pub of_keys: u64,
    /// The number of records that the second run wrote to a partition that their subject did not use in the first run.
    pub records: u64,
}

/// Counts the subjects, and their records, that the `second` run has written to other partitions than the `first`.
/// Only the first `Writes::COUNTED_SUBJECTS` subjects are counted by partition.
#[must_use]
pub fn moved(first: Focus, second: Focus) -> Moved {
    let before = &first.writes().partitions;
    let after = second.writes();
    let has_records = |partitions: &[PartitionWrites], key| partitions.iter().any(|partition| partition.about(key) > 0);
    let mut moved = Moved::default();
    for (index, _) in after.subjects.iter().enumerate().filter(|(_, about)| about.sent > 0) {
        let Some(key) = second.dictionary().key_at(index) else {
            continue;
        };
        // Each run has its own ids for the keys. Only a subject with records in both runs can be compared.
        let Some(key_in_first) = same_key(first, second, key).filter(|id| has_records(before, *id)) else {
            continue;
        };
        // A record has moved if its key had no record in the same partition in the first run. `about` counts the
        // records of a key in a partition.
        let moved_records = |(partition, counters): (usize, &PartitionWrites)| {
            let was_used = before
                .get(partition)
                .is_some_and(|before| before.about(key_in_first) > 0);
            if was_used { 0 } else { counters.about(key) }
        };
        let records: u64 = after.partitions.iter().enumerate().map(moved_records).sum();
        // `of_keys` counts the compared subjects, and `keys` those that have moved.
        moved.of_keys += 1;
        if records > 0 {
            moved.keys += 1;
        }
        moved.records += records;
    }
    moved
}

/// Finds a key of the second run in the first one by its text. Usually both have the same id.
fn same_key(first: Focus, second: Focus, key: KeyId) -> Option<KeyId> {
    let text = second.dictionary().key_text(key);
    let texts = first.dictionary();
    let same = key.index() < texts.key_count() && texts.key_text(key) == text;
    if same { Some(key) } else { texts.find_key(text) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::murmur2::{murmur2, to_positive};
    use partitura_engine::setup::Setting;
    use partitura_engine::sim::World;
    use partitura_lesson::Scenario;
    use partitura_run::{Plan, Run};
    use std::rc::Rc;

    const LITTLE: &str = r#"
format = 1
id = "little"
title = "Little"
summary = "A little run."
until = 30
settings = { rate = 100, key = "subject", "own.keys" = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j"] }
"#;

    fn world(settings: &[(&str, &str)]) -> World {
        let mut plan = Plan::new(Rc::new(Scenario::parse(LITTLE).unwrap()));
        for (name, value) in settings {
            plan.set(Setting::named(name).unwrap(), value).unwrap();
        }
        let mut run = Run::open(plan).unwrap();
        run.advance_to(5_000_000, || true);
        run.world().clone()
    }

    #[test]
    fn no_key_moves_if_the_partition_count_is_the_same() {
        let moved = moved(
            world(&[("partitions", "6")]).first(),
            world(&[("partitions", "6"), ("acks", "1")]).first(),
        );
        assert_eq!(
            moved,
            Moved {
                keys: 0,
                of_keys: 10,
                records: 0
            }
        );
    }

    #[test]
    fn with_more_partitions_only_keys_with_another_hash_remainder_move() {
        let moved = moved(
            world(&[("partitions", "6")]).first(),
            world(&[("partitions", "12")]).first(),
        );
        let moves = |key: &u8| {
            let hash = to_positive(murmur2(&[*key]));
            hash % 6 != hash % 12
        };
        let expected = (b'a'..=b'j').filter(moves).count() as u64;
        assert!(expected > 0 && moved.records > 0);
        assert_eq!((moved.keys, moved.of_keys), (expected, 10));
    }
}

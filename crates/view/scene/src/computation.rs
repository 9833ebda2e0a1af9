//! Explains in two lines how the partitioner found the partition of the last record.

use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{Dictionary, KeyId, NodeId};
use partitura_engine::client::producer::key_hash::{Algorithm, KeyHash, Sign};
use partitura_engine::client::producer::keyless::Keyless;
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_engine::observe::{ClusterView, KeyRouting, LastSentView};
use partitura_engine::sim::Focus;
use partitura_format::{counted, grouped, shortened, signed, time_up};

/// The maximum length of a displayed key, in characters. Longer keys are shortened.
const MAX_LETTERS: usize = 24;

/// Says that the producers do not know all partitions yet, and for how long. `None` if they do.
#[must_use]
pub fn stale_metadata(routing: KeyRouting) -> Option<String> {
    let known = counted(routing.partitions.into(), "partition");
    let wait = time_up(routing.stale_for_us?);
    Some(format!(
        "The producer still knows only {known}. It refreshes its metadata in {wait} (metadata.max.age.ms)."
    ))
}

/// Returns the lines that explain the partition of the last record that any producer sent; empty before the first
/// record. If that record has a key and a subject `about` is given, the key of that subject is explained instead.
#[must_use]
pub(crate) fn lines(focus: Focus, view: &ClusterView, about: Option<KeyId>) -> Vec<String> {
    let sent = view
        .producers
        .iter()
        .filter_map(|producer| Some((producer.node, producer.last?)));
    let Some((node, last)) = sent.max_by_key(|(_, last)| last.at_us) else {
        return Vec::new();
    };
    let setup = &focus.topic().producer;
    let class = match node {
        NodeId::Producer(number) => focus.partitioner_of(number),
        // The partitioner is known only for a simulated producer.
        _ => PartitionerClass::default(),
    };
    let ignores_keys = class.is_built_in() && setup.partitioner_ignore_keys;
    let sent = Sent {
        last,
        partitions: view.routing.partitions.into(),
        texts: focus.dictionary(),
    };

    if ignores_keys {
        return sent.without_key(&class, IGNORED);
    }
    if last.key.is_none() {
        return sent.without_key(&class, "no key");
    }
    // Without `about`, or if its partition cannot be computed, the last record's own key is explained.
    about
        .and_then(|subject| key_of(subject, view, focus.key_rule()))
        .and_then(|key| sent.as_if(key, &class))
        .unwrap_or(sent)
        .with_key(&class)
}

/// Returns the key that records about `subject` are sent with. A salted or compound key differs from the subject, so it
/// is read from the subject's newest record in `view`; `None` if there is no such record.
fn key_of(subject: KeyId, view: &ClusterView, rule: &KeyRule) -> Option<KeyId> {
    if *rule == KeyRule::Subject {
        return Some(subject);
    }
    let stored = view.replicas.iter().flat_map(|replica| &replica.last);
    stored
        .filter(|record| record.subject == subject)
        .max_by_key(|record| record.sent_us)?
        .key
}

const IGNORED: &str = "the key is ignored";

/// The last record sent, with the partition count at that time.
#[derive(Clone, Copy)]
struct Sent<'w> {
    last: LastSentView,
    partitions: u32,
    texts: &'w Dictionary,
}

impl Sent<'_> {
    /// Returns this record as if it had another key. `None` if the partition does not follow from the key and the
    /// partition count alone.
    fn as_if(self, key: KeyId, class: &PartitionerClass) -> Option<Self> {
        let partition_of = |key: KeyId| {
            let part = class.part_of(self.texts.key_text(key));
            u16::try_from(class.by_key().hash()?.partition(part.as_bytes(), self.partitions)?).ok()
        };
        // The hash predicts the partition of another key only if it explains that of the real record.
        let is_placed_by_hash = partition_of(self.last.key?) == Some(self.last.partition);
        if !is_placed_by_hash {
            return None;
        }
        let partition = partition_of(key)?;
        let last = LastSentView {
            key: Some(key),
            partition,
            ..self.last
        };
        Some(Self { last, ..self })
    }

    fn to(&self) -> String {
        format!("→ P{}", self.last.partition)
    }

    fn stays(&self) -> String {
        format!("→ P{} for this batch", self.last.partition)
    }

    /// Returns the lines for a record whose partition does not depend on a key. `why` begins the first line.
    fn without_key(&self, class: &PartitionerClass, why: &str) -> Vec<String> {
        let (how, is_sticky) = match class.without_key() {
            Keyless::StickyByBatchSize => ("sticky partitioner", true),
            Keyless::StickyByBatch => ("sticky until a batch is full", true),
            Keyless::StickyBy64KiB => ("sticky until 64 KiB are sent", true),
            Keyless::InTurn | Keyless::InTurnFromAny => ("round-robin", false),
            Keyless::StickyByTime => ("random, for up to 10 ms", false),
            Keyless::Random => ("random for each record", false),
            Keyless::First => ("always P0", false),
            Keyless::AsEmptyKey => ("treated as an empty key", false),
            Keyless::LeastBytes => ("the one with the fewest bytes", false),
            Keyless::Refused | Keyless::ByApplication => ("the application chooses", false),
        };
        // The second line is `→ P2`. A sticky partitioner adds `for this batch`.
        let to = if is_sticky { self.stays() } else { self.to() };
        vec![format!("{why}: {how}"), to]
    }

    fn with_key(&self, class: &PartitionerClass) -> Vec<String> {
        let key = self.last.key.map_or("", |key| &**self.texts.key_text(key));
        let Some(hash) = class.by_key().hash() else {
            return self.without_key(class, IGNORED);
        };
        // There is no computation to show if the application chose the partition, or if the
        // partition count has changed.
        let hashed = self.hashed(hash, class.part_of(key), key);
        hashed.unwrap_or_else(|| vec![format!("\"{}\"", shortened(key, MAX_LETTERS)), self.to()])
    }

    /// Returns the lines that show the hash, the handling of its sign, and the modulo. `part` is the part of `key` that
    /// is hashed. `None` if the result is not the record's partition.
    fn hashed(&self, rule: KeyHash, part: &str, key: &str) -> Option<Vec<String>> {
        let partition = rule.partition(part.as_bytes(), self.partitions)?;
        if partition != u32::from(self.last.partition) {
            return None;
        }

        let hash = rule.algorithm.hash(part.as_bytes());
        let is_negative = hash > i32::MAX as u32;
        let number = match rule.sign {
            Sign::Unsigned => grouped(hash.into()),
            Sign::Dropped | Sign::Absolute => signed(hash.cast_signed()),
        };
        let sign = match rule.sign {
            // `Utils.toPositive` clears the sign bit, which is visible for negative hashes only.
            Sign::Dropped if is_negative => "made positive: ",
            Sign::Absolute if is_negative => "without its sign ",
            _ => "",
        };

        let shown = shortened(part, MAX_LETTERS);
        let of_key = if part == key { "" } else { " of the key" };
        // The SHA-1 hash is divided as a whole. Its 49 digits would not help the reader.
        let (number, dividend) = match rule.algorithm {
            Algorithm::Sha1 => ("160 bits".to_owned(), "the hash".to_owned()),
            _ => (number, grouped(rule.sign.of(hash).into())),
        };
        Some(vec![
            format!("{}(\"{shown}\"{of_key}) = {number}", rule.algorithm.name()),
            format!("{sign}{dividend} mod {} = {partition} {}", self.partitions, self.to()),
        ])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::murmur2::partition_for_key;
    use partitura_engine::client::producer::key_hash::{crc32, fnv1a};

    /// The lines for a key and a partitioner, with ordinary spaces.
    fn said(class: &str, key: &str, partition: u32) -> Vec<String> {
        let mut texts = Dictionary::default();
        let key = texts.key(key);
        let last = LastSentView {
            at_us: 0,
            key,
            subject: key.unwrap(),
            partition: partition as u16,
        };
        let sent = Sent {
            last,
            partitions: 6,
            texts: &texts,
        };
        let lines = sent.with_key(&PartitionerClass::parse(class).unwrap());
        lines.iter().map(|line| line.replace('\u{202f}', " ")).collect()
    }

    #[test]
    fn the_computation_shows_the_sign_bit_that_is_cleared() {
        let at = |key: &str| partition_for_key(key.as_bytes(), 6);
        let negative = said("default", "match-4", at("match-4"));
        assert_eq!(negative[0], "murmur2(\"match-4\") = −1 533 637 136");
        assert!(
            negative[1].starts_with("made positive: 613 846 512 mod 6"),
            "{negative:?}"
        );
        assert!(!said("default", "match-7", at("match-7"))[1].starts_with("made"));
    }

    #[test]
    fn each_partitioner_shows_its_own_computation() {
        let crc = said("consistent_random", "match-7", crc32(b"match-7") % 6);
        assert!(
            crc[0].starts_with("CRC-32(\"match-7\") = ") && crc[1].contains("mod 6"),
            "{crc:?}"
        );
        let fnv = fnv1a(b"match-7").cast_signed().unsigned_abs() % 6;
        assert!(said("fnv1a_random", "match-7", fnv)[0].starts_with("FNV-1a("));
        let mat = partition_for_key(b"mat", 6);
        assert!(said("prefix:3", "match-7", mat)[0].starts_with("murmur2(\"mat\" of the key) = "));
        let region = partition_for_key(b"region-2", 6);
        assert!(said("part:|:1", "ad-1|region-2", region)[0].starts_with("murmur2(\"region-2\" of the key) = "));
        assert_eq!(said("round-robin", "match-7", 3)[1], "→ P3");
        assert_eq!(said("uniform-sticky", "match-7", 3)[1], "→ P3 for this batch");
        assert_eq!(said("kafka-node", "match-7", 0)[0], "the key is ignored: always P0");
        let unsigned = said("platformatic", "user-2", 4);
        assert!(
            unsigned[0].starts_with("murmur2(\"user-2\") = ") && !unsigned[1].starts_with('&'),
            "{unsigned:?}"
        );
        assert_eq!(said("pykafka-hashing", "user-1", 4)[1], "the hash mod 6 = 4 → P4");
    }

    #[test]
    fn a_computation_that_gives_another_partition_is_hidden() {
        let other = (partition_for_key(b"match-7", 6) + 1) % 6;
        assert_eq!(
            said("default", "match-7", other),
            ["\"match-7\"".to_owned(), format!("→ P{other}")]
        );
    }

    #[test]
    fn a_subject_stands_for_its_salted_key() {
        let mut view = crate::playing::open("empty-cluster;partitions=1;rate=20", 3_000_000)
            .run()
            .focus()
            .view();
        let [subject, salted] = [900, 901].map(|index| KeyId::from_index(index).unwrap());
        let salt = KeyRule::Salt {
            shards: 8,
            only: Vec::new(),
        };
        assert_eq!(key_of(subject, &view, &KeyRule::Subject), Some(subject));
        assert_eq!(key_of(subject, &view, &salt), None, "its salt is not known");
        (view.replicas[0].last[0].subject, view.replicas[0].last[0].key) = (subject, Some(salted));
        assert_eq!(key_of(subject, &view, &salt), Some(salted));
    }

    #[test]
    fn a_salted_key_is_hashed_with_its_salt() {
        let at = partition_for_key(b"ad-1#3", 6);
        let lines = said("default", "ad-1#3", at);
        assert!(lines[0].starts_with("murmur2(\"ad-1#3\") = "), "{lines:?}");
    }
}

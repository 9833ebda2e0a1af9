//! How a record's key is derived from its *subject*, the entity that the record is about. The subject stays the same
//! under every rule, but the key is what gets hashed to select the partition.

use super::KeyDistribution;
use super::shares::{AliasTable, weights};
use crate::base::{Dictionary, KeyId, Micros, Random, grown};
use std::fmt::Write as _;
use std::ops::Range;
use std::sync::Arc;

/// The rule that derives a record's key from its subject (the entity that the record is about).
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum KeyRule {
    /// No key: the partitioner chooses the partition.
    None,
    /// The subject is the key: all records of a subject go to one partition.
    #[default]
    Subject,
    /// The subject with a random number, `ad-1#0` to `ad-1#7`. Spreads a subject over several keys.
    Salt {
        /// Number of keys per subject.
        shards: u32,
        /// The subjects to salt, or empty to salt all. Any other subject is its own key.
        only: Vec<String>,
    },
    /// The subject with the number of the current time bucket, `ad-1#0`, then `ad-1#1`. At any time, a subject has one
    /// key. The numbers repeat after [`KeyRule::TIME_BUCKETS`].
    TimeSalt {
        /// The length of a bucket, in milliseconds. It is not 0.
        bucket_ms: u32,
    },
    /// The subject with another property of the record, `ad-1|region-0` to `ad-1|region-5`. Keeps the records of a
    /// subject *and* region together.
    Compound {
        /// The name of the property that forms the second part of the key, such as `region`.
        part: String,
        /// The number of distinct values of the key's second part.
        count: u32,
        /// The distribution of the values of the key's second part.
        distribution: KeyDistribution,
    },
    /// A salt or a uniform compound key for each of these subjects. Any other subject is its own key.
    PerSubject(Vec<(String, KeyRule)>),
}

impl KeyRule {
    /// The maximum number of keys per salted subject.
    pub(crate) const MAX_SHARDS: u32 = 1_000;
    /// The number of time buckets after which time-salted keys repeat.
    pub const TIME_BUCKETS: u32 = 200;
    /// The maximum number of distinct values in the second part of a compound key.
    pub(crate) const MAX_PARTS: u32 = 100_000;
    /// The maximum number of keys that a rule may create over all subjects. All are stored with their hashes, so that
    /// sending a record allocates no string.
    pub const MAX_KEYS: u64 = 250_000;

    /// Whether a subject's records can have several keys, or none. Then they are in several partitions, and totals
    /// have to be merged.
    pub fn spreads(&self) -> bool {
        *self != KeyRule::Subject
    }

    /// Whether the rule gives any subject a salt.
    pub fn has_salt(&self) -> bool {
        self.any(|rule| matches!(rule, KeyRule::Salt { .. } | KeyRule::TimeSalt { .. }))
    }

    /// Whether the rule gives any subject a compound key.
    pub fn has_compound_key(&self) -> bool {
        self.any(|rule| matches!(rule, KeyRule::Compound { .. }))
    }

    fn any(&self, is: fn(&KeyRule) -> bool) -> bool {
        match self {
            KeyRule::PerSubject(rules) => rules.iter().any(|(_, rule)| is(rule)),
            rule => is(rule),
        }
    }

    /// Returns the rule that applies to `subject`, which is never [`KeyRule::PerSubject`].
    pub fn of_subject(&self, subject: &str) -> &KeyRule {
        match self {
            KeyRule::Salt { only, .. } if !only.is_empty() && only.iter().all(|name| name != subject) => {
                &KeyRule::Subject
            }
            KeyRule::PerSubject(rules) => {
                let own = rules.iter().find(|(name, _)| name == subject);
                own.map_or(&KeyRule::Subject, |(_, rule)| rule)
            }
            rule => rule,
        }
    }

    /// Returns the most keys that a salted or compound subject has, or 0 if the rule creates no keys.
    pub fn keys_per_subject(&self) -> u32 {
        match self {
            KeyRule::None | KeyRule::Subject => 0,
            KeyRule::Salt { shards, .. } => *shards,
            KeyRule::TimeSalt { .. } => Self::TIME_BUCKETS,
            KeyRule::Compound { count, .. } => *count,
            KeyRule::PerSubject(rules) => rules.iter().map(|(_, rule)| rule.keys_per_subject()).max().unwrap_or(0),
        }
    }

    /// Returns the total number of salted or compound keys that the rule creates for that many subjects.
    pub fn keys_of(&self, subjects: usize) -> u64 {
        let spread = match self {
            KeyRule::Salt { only, .. } if !only.is_empty() => only.len().min(subjects),
            KeyRule::PerSubject(rules) => return rules.iter().map(|(_, rule)| rule.keys_of(1)).sum(),
            _ => subjects,
        };
        (spread as u64).saturating_mul(u64::from(self.keys_per_subject()))
    }

    /// Returns the keys of `subject` if the rule gives it a random salt, and otherwise none.
    pub fn salted_keys(&self, subject: &str) -> Vec<String> {
        let rule = self.of_subject(subject);
        let shards = match rule {
            KeyRule::Salt { shards, .. } => *shards,
            _ => 0,
        };
        let key = |number| {
            let mut text = String::new();
            rule.write_key(subject, number, &mut text);
            text
        };
        (0..shards).map(key).collect()
    }

    /// Appends a key to `text`: the unsalted key `subject`, with the salt or second part `number`, counted from 0.
    fn write_key(&self, subject: &str, number: u32, text: &mut String) {
        text.push_str(subject);
        let _ = match self {
            KeyRule::None | KeyRule::Subject | KeyRule::PerSubject(_) => Ok(()),
            KeyRule::Salt { .. } | KeyRule::TimeSalt { .. } => write!(text, "#{number}"),
            KeyRule::Compound { part, .. } => write!(text, "|{part}-{number}"),
        };
    }
}

/// A key rule with all its keys precomputed in the dictionary, so that a producer only has to pick one.
#[derive(Debug, Clone)]
pub(crate) struct KeyGenerator {
    rule: Arc<KeyRule>,
    /// The keys, grouped by subject.
    keys: Arc<Vec<KeyId>>,
    /// For each subject, by dictionary index: where its keys are in `keys`.
    ranges: Arc<Vec<Range<u32>>>,
    /// The sampler for the second part of a compound key; `None` for a uniform choice.
    sampler: Option<Arc<AliasTable>>,
}

impl Default for KeyGenerator {
    fn default() -> Self {
        Self::plain(KeyRule::Subject)
    }
}

impl KeyGenerator {
    fn plain(rule: KeyRule) -> Self {
        Self {
            rule: Arc::new(rule),
            keys: Arc::default(),
            ranges: Arc::default(),
            sampler: None,
        }
    }

    /// Creates a generator with all keys that `rule` derives from these subjects, such as their salted keys, and adds
    /// the keys to the dictionary.
    ///
    /// # Errors
    /// The number of keys needed, if that is too large ([`KeyRule::MAX_KEYS`], [`Dictionary::LIMIT`]).
    pub(crate) fn new(rule: &KeyRule, subjects: &[KeyId], dictionary: &mut Dictionary) -> Result<Self, u64> {
        let mut keying = Self::plain(rule.clone());
        let keys_per_subject = rule.keys_per_subject();
        // The rule derives no keys, for example because the key is the subject itself.
        if keys_per_subject == 0 {
            return Ok(keying);
        }
        let needed = rule.keys_of(subjects.len());
        if needed > KeyRule::MAX_KEYS {
            return Err(needed);
        }

        let mut keys = Vec::new();
        let mut ranges: Vec<Range<u32>> = Vec::new();
        let mut text = String::new();
        for subject in subjects {
            let name = dictionary.key_text(*subject).clone();
            let own = rule.of_subject(&name);
            if own.keys_per_subject() == 0 {
                continue;
            }
            let first = u32::try_from(keys.len()).map_err(|_| needed)?;
            *grown(&mut ranges, subject.index()) = first..first + own.keys_per_subject();
            for number in 0..own.keys_per_subject() {
                text.clear();
                own.write_key(&name, number, &mut text);
                keys.push(dictionary.key_of_subject(&text, *subject).ok_or(needed)?);
            }
        }

        // The second part of a compound key is drawn with weights, unless it is uniform.
        if let KeyRule::Compound { distribution, .. } = rule
            && *distribution != KeyDistribution::Uniform
        {
            let part_weights = weights(keys_per_subject as usize, *distribution, &[]);
            keying.sampler = Some(Arc::new(AliasTable::new(&part_weights)));
        }
        keying.keys = Arc::new(keys);
        keying.ranges = Arc::new(ranges);
        Ok(keying)
    }

    pub(crate) fn rule(&self) -> &KeyRule {
        &self.rule
    }

    /// Returns the salted or compound keys of a subject, or an empty slice if it has none.
    pub(crate) fn keys_of(&self, subject: KeyId) -> &[KeyId] {
        let range = self.ranges.get(subject.index()).cloned().unwrap_or_default();
        &self.keys[range.start as usize..range.end as usize]
    }

    /// Whether the rule spreads this subject, but the generator was created without it.
    pub(crate) fn lacks_keys_of(&self, subject: KeyId, dictionary: &Dictionary) -> bool {
        self.rule.keys_per_subject() > 0
            && self.keys_of(subject).is_empty()
            && self.rule.of_subject(dictionary.key_text(subject)).spreads()
    }

    /// Picks the key for a record of `subject` that is sent at `now`, or `None` if records have no key. Draws a random
    /// number only if there is a choice.
    #[must_use]
    #[inline(always)]
    pub(crate) fn key(&self, subject: KeyId, now: Micros, random: &mut Random) -> Option<KeyId> {
        match *self.rule {
            KeyRule::None => None,
            KeyRule::Subject => Some(subject),
            _ => self.spread_key(subject, now, random),
        }
    }

    fn spread_key(&self, subject: KeyId, now: Micros, random: &mut Random) -> Option<KeyId> {
        let keys = self.keys_of(subject);
        if keys.is_empty() {
            return Some(subject);
        }
        let number = match (&*self.rule, &self.sampler) {
            (KeyRule::TimeSalt { bucket_ms }, _) => (now / 1000 / u64::from(*bucket_ms) % keys.len() as u64) as usize,
            (_, Some(sampler)) => sampler.draw(random),
            (_, None) => random.below(u32::try_from(keys.len()).unwrap_or(u32::MAX)) as usize,
        };
        keys.get(number).copied().or(Some(subject))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::apps::workload::ZipfExponent;

    fn subjects(dictionary: &mut Dictionary, names: &[&str]) -> Vec<KeyId> {
        names.iter().map(|name| dictionary.key(name).unwrap()).collect()
    }

    /// How often each key occurs in 60 000 draws.
    fn drawn(rule: &KeyRule, about: usize) -> Vec<(String, u32)> {
        let mut dictionary = Dictionary::default();
        let subjects = subjects(&mut dictionary, &["ad-1", "ad-2"]);
        let keying = KeyGenerator::new(rule, &subjects, &mut dictionary).unwrap();
        let mut random = Random::named(3, "p1");
        let mut counts = std::collections::BTreeMap::new();
        for _ in 0..60_000 {
            let key = keying.key(subjects[about], 0, &mut random);
            *counts
                .entry(key.map_or("null", |key| dictionary.key_text(key)).to_owned())
                .or_default() += 1;
        }
        counts.into_iter().collect()
    }

    #[test]
    fn salt_stays_below_its_number_and_is_even() {
        let salt = |only: &[&str]| KeyRule::Salt {
            shards: 6,
            only: only.iter().map(|name| (*name).to_owned()).collect(),
        };
        let keys = drawn(&salt(&[]), 0);
        let names: Vec<&str> = keys.iter().map(|(key, _)| key.as_str()).collect();
        assert_eq!(names, ["ad-1#0", "ad-1#1", "ad-1#2", "ad-1#3", "ad-1#4", "ad-1#5"]);
        assert!(keys.iter().all(|(_, n)| n.abs_diff(10_000) < 400), "{keys:?}");
        assert_eq!(drawn(&salt(&["ad-2"]), 0), [("ad-1".to_owned(), 60_000)]); // not this one
        assert_eq!(drawn(&salt(&["ad-2"]), 1).len(), 6);
    }

    #[test]
    fn each_subject_can_have_a_rule_of_its_own() {
        let salt = KeyRule::Salt {
            shards: 2,
            only: Vec::new(),
        };
        let compound = KeyRule::Compound {
            part: "region".to_owned(),
            count: 3,
            distribution: KeyDistribution::Uniform,
        };
        let rules = vec![("ad-1".to_owned(), salt), ("ad-2".to_owned(), compound)];
        let keys = |rules: &[_], about| {
            let drawn = drawn(&KeyRule::PerSubject(rules.to_vec()), about);
            Vec::from_iter(drawn.into_iter().map(|(key, _)| key))
        };
        assert_eq!(keys(&rules, 0), ["ad-1#0", "ad-1#1"]);
        assert_eq!(keys(&rules, 1), ["ad-2|region-0", "ad-2|region-1", "ad-2|region-2"]);
        assert_eq!(keys(&rules[1..], 0), ["ad-1"]);
    }

    #[test]
    fn the_second_part_of_a_compound_key_follows_its_distribution() {
        let compound = |distribution| KeyRule::Compound {
            part: "region".to_owned(),
            count: 3,
            distribution,
        };
        let even = drawn(&compound(KeyDistribution::Uniform), 0);
        assert_eq!(even[2].0, "ad-1|region-2");
        assert!(even.iter().all(|(_, n)| n.abs_diff(20_000) < 500), "{even:?}");
        let zipf = drawn(&compound(KeyDistribution::Zipf(ZipfExponent::One)), 0);
        for ((key, n), expected) in zipf.iter().zip([32_727_u32, 16_364, 10_909]) {
            assert!(n.abs_diff(expected) < 500, "{key}: {n}, not {expected}");
        }
    }

    #[test]
    fn without_a_choice_nothing_is_drawn() {
        for rule in [KeyRule::None, KeyRule::Subject] {
            let mut dictionary = Dictionary::default();
            let subjects = subjects(&mut dictionary, &["ad-1"]);
            let keying = KeyGenerator::new(&rule, &subjects, &mut dictionary).unwrap();
            let mut random = Random::named(1, "p1");
            let mut untouched = Random::named(1, "p1");
            let key = keying.key(subjects[0], 0, &mut random);
            assert_eq!(key, (rule == KeyRule::Subject).then_some(subjects[0]));
            assert_eq!(random.bits(), untouched.bits(), "{rule:?} has drawn");
            assert_eq!(dictionary.key_count(), 1);
        }
    }

    #[test]
    fn too_many_keys_are_refused_before_they_are_made() {
        let mut dictionary = Dictionary::default();
        let subjects = subjects(&mut dictionary, &["a", "b", "c"]);
        let rule = KeyRule::Compound {
            part: "user".to_owned(),
            count: KeyRule::MAX_PARTS,
            distribution: KeyDistribution::Uniform,
        };
        assert_eq!(
            KeyGenerator::new(&rule, &subjects, &mut dictionary).unwrap_err(),
            300_000
        );
        assert_eq!(dictionary.key_count(), 3);
    }
}

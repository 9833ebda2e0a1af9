//! The keys of the shown topic as the stage offers them: a few with a name, a rate and a rule each, and a long tail.

use crate::derived::remedy::SettingChange;
use partitura_engine::apps::workload::{KeyDistribution, KeyRule};
use partitura_engine::setup::{MAX_KEY_BYTES, Setting};
use partitura_engine::sim::Focus;

/// The names of the keys that the stage makes for a long tail begin with this.
const TAIL_PREFIX: &str = "tail-";
const TAIL_KEYS: usize = 24;
/// The most keys that a run may have for the stage to change them. Each change lists all their weights in the link.
const MAX_KEYS: usize = 100;
/// The longest name of a key. Its rule is written behind it, and must fit into the length of a key, too.
const MAX_NAME_BYTES: usize = MAX_KEY_BYTES - "=compound:country:4".len();

/// A key that has a row of its own.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NamedKey {
    /// The key, without a salt or a second part.
    pub name: String,
    /// Its records per second.
    pub rate: u32,
    /// [`KeyRule::Subject`], or its salt or compound key.
    pub rule: KeyRule,
    /// The records per second to which the producers throttle it.
    pub limit: Option<u32>,
}

/// The keys of a topic with their rates.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyLoad {
    /// The keys that have a row each.
    pub named: Vec<NamedKey>,
    tail: Vec<String>,
    /// The records per second of all other keys together.
    pub tail_rate: u32,
    /// Whether the records are sent without their keys.
    pub is_keyless: bool,
}

impl KeyLoad {
    /// The most keys with a name.
    pub(crate) const MAX_NAMED: usize = 8;

    /// Whether a key is one of those that the stage makes for a long tail.
    pub fn is_of_tail(name: &str) -> bool {
        name.starts_with(TAIL_PREFIX)
    }

    /// Reads the load of the topic of `focus`. `None` if the stage cannot change it.
    pub fn new(focus: Focus) -> Option<Self> {
        Self::at_rate(focus, focus.rate())
    }

    /// Like [`Self::new`], for a topic that gets `rate` records a second.
    pub(super) fn at_rate(focus: Focus, rate: u32) -> Option<Self> {
        let workload = &focus.topic().workload;
        let keys = focus.keys();
        let has_keys = (1..=MAX_KEYS).contains(&keys.len()) && focus.topic().producers > 0;
        if !has_keys || matches!(focus.key_rule(), KeyRule::TimeSalt { .. }) {
            return None;
        }

        let weights = workload.key_weights(keys.len());
        let total = weights.iter().sum::<u64>().max(1) as f64;
        let rate_of = |weight: u64| (f64::from(rate) * weight as f64 / total).round() as u32;
        let (mut named, mut tail, mut tail_weight) = (Vec::new(), Vec::new(), 0);
        for (key, weight) in keys.iter().zip(weights) {
            let name = focus.dictionary().key_text(*key).to_string();
            if named.len() == Self::MAX_NAMED || (Self::is_of_tail(&name) && !named.is_empty()) {
                tail.push(name);
                tail_weight += weight;
                continue;
            }
            let limit = workload.limits.iter().find(|limit| limit.subject == name);
            named.push(NamedKey {
                rate: rate_of(weight),
                rule: match focus.key_rule().of_subject(&name) {
                    KeyRule::Salt { shards, .. } => salt(*shards),
                    KeyRule::Compound { part, count, .. } => compound(part, *count),
                    _ => KeyRule::Subject,
                },
                limit: limit.map(|limit| limit.per_second),
                name,
            });
        }
        Some(Self {
            named,
            tail,
            tail_rate: rate_of(tail_weight),
            is_keyless: *focus.key_rule() == KeyRule::None,
        })
    }

    /// Returns `name` without the spaces around it, or a sentence that says why no new key can have it.
    pub(super) fn check_name(&self, name: &str) -> Result<String, String> {
        let name = name.trim();
        if name.is_empty() {
            Err("A key needs a name.".to_owned())
        } else if name.contains(char::is_control) {
            Err("The name of a key cannot have a line break or a tab.".to_owned())
        } else if self.named.iter().any(|key| key.name == name) || self.tail.iter().any(|key| key == name) {
            Err(format!("There is a key {name} already."))
        } else if name.len() > MAX_NAME_BYTES {
            Err(format!(
                "The name of a key can have {MAX_NAME_BYTES} bytes, so that a salt or a second part still fits."
            ))
        } else if let Some(other) = self
            .named
            .iter()
            .find(|key| is_part_of(name, &key.name) || is_part_of(&key.name, name))
        {
            Err(format!(
                "With a salt or a second part, {name} and {} could become the same key.",
                other.name
            ))
        } else if Self::is_of_tail(name) {
            Err(format!("Names that begin with {TAIL_PREFIX} belong to the long tail."))
        } else {
            Ok(name.to_owned())
        }
    }

    /// Returns the rate at which the topic's stream starts again: that of its weights, if the stage has set them.
    pub(super) fn usual_rate(&self, focus: Focus) -> Option<u32> {
        let workload = &focus.topic().workload;
        let total: u64 = workload.weights.iter().copied().map(u64::from).sum();
        let rate = u32::try_from(total / self.tail.len().max(1) as u64).ok()?;
        (workload.distribution == KeyDistribution::Weights && (1..=1_000).contains(&rate)).then_some(rate)
    }

    /// The names of the named keys, as the value of `own.keys`.
    pub(super) fn names(&self) -> String {
        lines(self.named.iter().map(|key| key.name.clone()))
    }

    /// Returns the settings that turn the load `before` into this one.
    pub(super) fn changes_from(&self, before: &Self) -> Vec<SettingChange> {
        let mut changes = Vec::new();
        let (old, new) = (before.rates(), self.rates());
        if new[1..] != old[1..] {
            changes.extend(new);
        } else if new[0] != old[0] {
            // The rates are rounded, so a new name leaves them alone.
            changes.push(new[0].clone());
        }
        if self.limits() != before.limits() {
            changes.push((Setting::SEND_LIMIT, self.limits()));
        }
        if self.rule() != before.rule() {
            changes.push((Setting::KEY, self.rule()));
        }
        changes
    }

    /// The setting with the names, and then those with the rates.
    fn rates(&self) -> Vec<SettingChange> {
        let mut tail = self.tail.clone();
        if tail.is_empty() && self.tail_rate > 0 {
            tail.extend((1..=TAIL_KEYS).map(|number| format!("{TAIL_PREFIX}{number}")));
        }
        let mut changes = vec![(Setting::OWN_KEYS, self.names() + &lines(tail.iter().cloned()))];

        let rate = self.tail_rate + self.named.iter().map(|key| key.rate).sum::<u32>();
        // Each key of the tail has the whole tail's rate as its weight, so that all weights are whole numbers. They must
        // not all be 0.
        let scale = tail.len().max(1) as u32;
        let named = self
            .named
            .iter()
            .map(|key| scale * if rate == 0 { 1 } else { key.rate });
        let weights = named.chain(tail.iter().map(|_| self.tail_rate));
        changes.extend([
            (
                Setting::OWN_WEIGHTS,
                Vec::from_iter(weights.map(|weight| weight.to_string())).join(","),
            ),
            (Setting::KEYS, "weights".to_owned()),
            (Setting::RATE, rate.to_string()),
        ]);
        changes
    }

    fn limits(&self) -> String {
        let limited = self
            .named
            .iter()
            .filter_map(|key| Some(format!("{}:{}", key.name, key.limit?)));
        lines(limited)
    }

    /// The value of the setting `key`.
    fn rule(&self) -> String {
        let own_rule = |key: &NamedKey| match &key.rule {
            KeyRule::Salt { shards, .. } => Some(format!("{}=salt:{shards}", key.name)),
            KeyRule::Compound { part, count, .. } => Some(format!("{}=compound:{part}:{count}", key.name)),
            _ => None,
        };
        let rules = lines(self.named.iter().filter_map(own_rule));
        if self.is_keyless {
            "none".to_owned()
        } else if rules.is_empty() {
            "subject".to_owned()
        } else {
            format!("each:{rules}")
        }
    }
}

/// Whether a salt or a second part can turn `key` into `name`, as in `book#1` and `book|country-1`.
fn is_part_of(name: &str, key: &str) -> bool {
    let suffix = name.strip_prefix(key).unwrap_or_default();
    let is_salt = suffix.strip_prefix('#').is_some_and(|salt| salt.parse::<u32>().is_ok());
    is_salt || suffix.starts_with("|country-")
}

/// Writes a list with an entry on each line, so that an entry can have a comma.
fn lines(entries: impl Iterator<Item = String>) -> String {
    entries.map(|entry| entry + "\n").collect()
}

/// The rule of a key with that many salts.
pub(super) fn salt(shards: u32) -> KeyRule {
    if shards < 2 {
        return KeyRule::Subject;
    }
    let only = Vec::new();
    KeyRule::Salt { shards, only }
}

/// The rule of a key that has one of `count` values of `part` added.
pub(super) fn compound(part: &str, count: u32) -> KeyRule {
    KeyRule::Compound {
        part: part.to_owned(),
        count,
        distribution: KeyDistribution::Uniform,
    }
}

/// Returns the group's `processing.ms` as records per second, which is how the stage shows it. `None` if it is 0.
pub fn consumer_speed(focus: Focus) -> Option<f64> {
    let processing_us = focus.desired_setup(focus.group).groups[focus.group]
        .application
        .processing_us;
    (processing_us > 0).then(|| 1e6 / processing_us as f64)
}

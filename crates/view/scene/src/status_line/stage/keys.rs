//! Claims about a hot key, and about a salt.

use super::{Aftermath, Claim};
use partitura_engine::apps::workload::{KeyDistribution, KeyRule};
use partitura_engine::base::murmur2::partition_for_key;
use partitura_run::busiest_key;
use partitura_run::derived::headline::HeadlineTone::{self, Bad, Good, Plain, Warn};
use partitura_run::derived::projections::last_action::{HotPartition, overloads_owner};
use partitura_run::derived::symptom::{Symptom, SymptomArea, SymptomKind};

/// With fewer records than these, a majority can be chance.
const MIN_RECORDS: u64 = 20;
/// A lag that grows sooner after the action than this has begun to grow for another reason.
const MIN_SECONDS: f64 = 1.5;
/// A partition with a smaller lag than this has caught up.
const CAUGHT_UP: u64 = 10;

pub(super) struct KeyClaim {
    key: String,
    /// Whether a second part splits the key, and not a salt.
    is_compound: bool,
    state: KeyState,
}

enum KeyState {
    /// The key is new, and its records have gone to this partition.
    New {
        partition: u16,
    },
    /// The workload gives the key this share of its records.
    Skewed {
        percent: u8,
    },
    /// Most records since the action have had the key, and have gone to this partition.
    Hot {
        partition: u16,
    },
    /// The key alone is more than the consumer of its partition can process, and the lag there grows.
    Overloads {
        partition: u16,
    },
    Unsalted,
    /// The key has a salt, but its records have not gone to several partitions yet.
    Salted,
    /// All of the key's salts hash to one partition.
    Collides {
        salts: usize,
        partition: u16,
    },
    /// The salted key has gone to this many partitions.
    Spread {
        partitions: usize,
        /// The partition that the key had overloaded, and how it recovers.
        hot: Option<(u16, Recovery)>,
    },
}

#[derive(Clone, Copy)]
enum Recovery {
    NotYet,
    CatchesUp,
    CaughtUp,
}

impl KeyClaim {
    fn new(after: &Aftermath, state: KeyState) -> Option<Self> {
        let key = after.focus.dictionary().key_text(after.action.key?).to_string();
        let is_compound = matches!(after.focus.key_rule().of_subject(&key), KeyRule::Compound { .. });
        Some(Self {
            key,
            is_compound,
            state,
        })
    }

    /// Says where a key goes that the action has added, once it has been sent to one partition.
    pub(super) fn new_key(after: &Aftermath) -> Option<Self> {
        let plain = &after.action.since.plain;
        let partition = *plain
            .keys()
            .next()
            .filter(|_| after.action.has_new_key && plain.len() == 1)?;
        Self::new(after, KeyState::New { partition })
    }

    /// Describes how far a new hot key has got: it is configured, fills a partition, or overloads a consumer. Returns
    /// `None` unless the workload has a hot key.
    pub(super) fn hot_key(after: &Aftermath) -> Option<Self> {
        let focus = after.focus;
        let (key, percent) = busiest_key(focus).filter(|(key, _)| Some(*key) == after.action.key)?;
        let is_skewed = match focus.distribution() {
            KeyDistribution::Hot { .. } => true,
            KeyDistribution::Weights => percent > 50 && focus.rate() > 0,
            _ => false,
        };
        // The distribution picks subjects, such as customers. With another rule, the hot one is not a key.
        if !is_skewed || *focus.key_rule().of_subject(focus.dictionary().key_text(key)) != KeyRule::Subject {
            return None;
        }
        let since = &after.action.since;
        // `plain` counts the hot key's unsalted records since the action, by partition. Find the partition in which
        // they make up more than half of all sent records. With only a few records, that could be chance.
        let mut key_records = since.plain.iter();
        let majority = key_records.find(|(_, records)| **records >= MIN_RECORDS && 2 * **records > since.sent);
        let Some((&partition, &records)) = majority else {
            return Self::new(after, KeyState::Skewed { percent });
        };

        let seconds = (after.focus.now() - after.action.at_us) as f64 / 1e6;
        // The key is to blame for a lag only if it alone is too much for the consumer, and there is no other fault.
        let is_cause =
            overloads_owner(after.focus, partition, records as f64 / seconds) && !is_held_up(after, partition);
        // A lag that grows right after the action has begun to grow for another reason.
        if is_cause && seconds >= MIN_SECONDS && after.has(partition, SymptomKind::LagGrows) {
            Self::new(after, KeyState::Overloads { partition })
        } else {
            Self::new(after, KeyState::Hot { partition })
        }
    }

    /// The claim after the records have got their subjects as keys again.
    pub(super) fn plain_keys(after: &Aftermath) -> Option<Self> {
        match Self::hot_key(after) {
            None if after.action.before.was_salted && !after.action.has_new_key => Self::new(after, KeyState::Unsalted),
            claim => claim,
        }
    }

    /// Returns how far a new salt or second part has spread the key, or `None` if that is not in effect.
    pub(super) fn salt(after: &Aftermath) -> Option<Self> {
        // The action may have failed, because the engine refuses a salt that makes too many keys.
        let focus = after.focus;
        let name = focus.dictionary().key_text(after.action.key?);
        let salted = focus.key_rule().salted_keys(name);
        if !focus.key_rule().of_subject(name).spreads() || !after.action.has_split_key {
            return None;
        }
        // The number of partitions that have got the salted key since the action.
        let partitions = after.action.since.salted.len();
        if partitions < 2 {
            let hashed = |key: &String| partition_for_key(key.as_bytes(), focus.partition_count().max(1).into());
            // Another partitioner can hash in its own way, so the records must confirm it.
            if let Some(&partition) = after.action.since.salted.keys().next()
                && salted.len() > 1
                && salted.iter().all(|key| hashed(key) == u32::from(partition))
            {
                let salts = salted.len();
                return Self::new(after, KeyState::Collides { salts, partition });
            }
            return Self::new(after, KeyState::Salted);
        }
        // The partition that the key had overloaded, if any, and how far it has recovered.
        let hot = after
            .action
            .before
            .hot_partition
            .map(|hot| (hot.index, recovery(after, hot)));
        Self::new(after, KeyState::Spread { partitions, hot })
    }
}

/// Whether a fault other than its load keeps a partition from being read.
fn is_held_up(after: &Aftermath, partition: u16) -> bool {
    // A record that has only just failed is no symptom yet.
    if after.is_blocked(partition) {
        return true;
    }
    let own = after.symptoms.of_partition_in(partition, SymptomArea::Reading);
    let owners = own.map_or(&[][..], |symptom| &symptom.nodes);
    after.symptoms.iter().any(|symptom| {
        // A record that fails in another partition can block the whole consumer.
        let is_at_owner = symptom.nodes.iter().any(|node| owners.contains(node));
        let is_near = symptom.is_of_group || is_at_owner || symptom.partitions.contains(&partition);
        is_near && symptom.is_fault() && symptom.kind != SymptomKind::LagGrows
    })
}

fn recovery(after: &Aftermath, before: HotPartition) -> Recovery {
    let partition = before.index;
    let progress = after.focus.progress();
    let row = progress.get(usize::from(partition));
    // A lag that was small from the start says nothing about the salt until it has fallen.
    let is_small = row.is_some_and(|row| row.waiting < CAUGHT_UP.min(before.unprocessed));
    // Retention also takes a lag away. The deleted records lie ahead of the group until it resets its position.
    let is_deleted = row.is_some_and(|row| row.has_deleted_ahead) || after.action.since.has_reset_hot_partition;
    if is_deleted {
        Recovery::NotYet
    } else if is_small {
        Recovery::CaughtUp
    } else if after.has(partition, SymptomKind::LagDrains) && !is_held_up(after, partition) {
        Recovery::CatchesUp
    } else {
        Recovery::NotYet
    }
}

impl Claim for KeyClaim {
    /// Returns the tone and the headline for a hot key or its salt.
    fn words(&self) -> (HeadlineTone, String) {
        let key = &self.key;
        match self.state {
            KeyState::New { partition } => (Plain, format!("The new key {key} goes to P{partition}")),
            KeyState::Collides { salts: 2, partition } => (Warn, format!("Both salts of {key} hash to P{partition}")),
            KeyState::Collides { salts, partition } => {
                (Warn, format!("All {salts} salts of {key} hash to P{partition}"))
            }
            KeyState::Skewed { percent } => (Warn, format!("The key {key} now gets {percent} % of the records")),
            KeyState::Hot { partition } => (Warn, format!("The key {key} is hot: most records go to P{partition}")),
            KeyState::Overloads { partition } => (
                Bad,
                format!("P{partition} falls behind, because it gets the hot key {key}"),
            ),
            KeyState::Unsalted => (
                Plain,
                "The salt is gone: records have their plain keys again".to_owned(),
            ),
            KeyState::Salted if self.is_compound => (Plain, format!("The key {key} gets a second part")),
            KeyState::Salted => (Plain, format!("The key {key} gets a salt: a random suffix")),
            KeyState::Spread { partitions, hot } => {
                let means = if self.is_compound { "second part" } else { "salt" };
                let cause = format!("The {means} spreads {key} over {partitions} partitions");
                match hot {
                    Some((index, Recovery::CatchesUp)) => (Plain, format!("{cause}, so P{index} catches up")),
                    Some((index, Recovery::CaughtUp)) => (Good, format!("{cause}, so P{index} has caught up")),
                    Some((_, Recovery::NotYet)) | None => (Plain, cause),
                }
            }
        }
    }

    fn covers(&self, symptom: &Symptom) -> bool {
        match self.state {
            KeyState::Overloads { partition }
            // A trend is held for a while, so it outlasts the salt's effect.
            | KeyState::Spread {
                hot: Some((partition, _)),
                ..
            } => symptom.kind == SymptomKind::LagGrows && symptom.partitions == [partition],
            _ => false,
        }
    }
}

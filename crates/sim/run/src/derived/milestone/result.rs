//! What has come of a gesture.

use super::{Gesture, Harm, HarmKind, Load, RecordLabel, key_name, partition_names, sharing};
use crate::derived::headline::HeadlineTone::{self, Bad, Good, Plain, Warn};
use crate::derived::why::Labels;
use partitura_engine::base::{BrokerId, KeyId};
use partitura_engine::command::CommandFact;
use partitura_format::{counted, for_count, grouped, ordinal};

/// The run after a gesture, compared with the moment before it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GestureResult {
    #[allow(missing_docs)] // Plain data.
    pub finding: Finding,
    /// The worst harm since the gesture.
    pub harm: Option<Harm>,
    /// Whether records had been lost or repeated before the gesture.
    pub had_harm: bool,
    /// How the group copes, if the gesture was about that, or if it falls behind.
    pub load: Option<Load>,
}

/// The effect of a gesture on the thing that it was about.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Finding {
    /// The gesture's own sentence still says it all.
    Applied(Gesture),
    /// The run had the values already.
    Redundant(CommandFact),
    /// The command had no effect, or Kafka has refused it.
    NotDone {
        command: CommandFact,
        is_refused: bool,
        why: String,
    },
    /// Only the load has changed.
    Load,
    KeyPlaced {
        key: KeyId,
        partition: u16,
    },
    /// The records of a split key have gone to these partitions.
    Spread {
        key: KeyId,
        partitions: Vec<u16>,
    },
    /// All salts of a key, or all its second parts, hash to one partition.
    Collides {
        key: KeyId,
        partition: u16,
    },
    /// With `after` partitions, `moved` of the `keys` have another one than with `before`.
    KeysMoved {
        before: u16,
        after: u16,
        moved: u64,
        keys: u64,
    },
    NoMajority,
    NoLeader {
        partition: u16,
    },
    UnderMinIsr {
        partition: u16,
        in_sync: u8,
        needed: u8,
    },
    /// `has_all_losses` says whether all records of the result's harm were lost in this partition.
    Leader {
        partition: u16,
        leader: BrokerId,
        is_new: bool,
        in_sync: u8,
        replicas: u8,
        has_all_losses: bool,
    },
    /// The group's running consumers, and those of them without a partition. `has_grown` says whether the gesture added one.
    Sharing {
        consumers: u16,
        idle: u16,
        partitions: u16,
        has_grown: bool,
    },
    /// A consumer that does not work is still a member, and has its partitions.
    StillMember {
        consumer: u8,
    },
    /// Others read the partitions that a consumer had. `by` is there if one has them all.
    TakenOver {
        partitions: Vec<u16>,
        by: Option<u8>,
    },
    Replayed {
        records: u64,
        is_over: bool,
    },
    OtherGroup {
        group: KeyId,
        processed: u64,
        has_caught_up: bool,
    },
    /// The end of the last record that the user has sent or redriven, after its failed attempts.
    Record {
        record: RecordLabel,
        fate: RecordFate,
        failures: u32,
    },
    /// A record that will not stop failing is retried without end.
    Blocked {
        partition: u16,
    },
    Unblocked {
        partition: u16,
    },
    /// A record still blocks its partition, until its backoff is over.
    AwaitsAttempt {
        partition: u16,
    },
    /// Attempts have failed since the gesture.
    Failures {
        attempts: u64,
    },
    /// The bug is fixed, and this many dead letters wait.
    DeadLettersWait(u64),
}

/// What has become of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum RecordFate {
    Processed,
    Skipped,
    Dead,
    Lost,
    Refused,
    /// It is retried without end, and blocks this partition.
    Blocks(u16),
    Waits,
}

impl GestureResult {
    pub(super) fn words(&self, labels: &Labels) -> (HeadlineTone, String) {
        let (tone, text) = self.finding.words(labels);
        let load = self.load.as_ref().map(|load| load.words(labels));
        let harm = self.harm.as_ref().filter(|harm| !self.finding.covers(harm));
        let nothing = if self.had_harm { "This time nothing" } else { "Nothing" };
        match (&self.finding, harm, load) {
            (
                &Finding::Leader {
                    partition,
                    leader,
                    has_all_losses: true,
                    ..
                },
                Some(harm),
                _,
            ) => {
                let leader = labels.names.brokers.of(leader);
                let (victims, loss) = (harm.victims(labels), harm.loss());
                (
                    Bad,
                    format!("Broker {leader} leads P{partition}, but does not have {victims}: {loss}"),
                )
            }
            (Finding::Load, _, Some(load)) => load,
            (Finding::Record { record, .. }, Some(harm), _)
                if harm.kind == HarmKind::Overtaken && harm.record.as_ref().is_some_and(|one| one.id == record.id) =>
            {
                (Warn, format!("{text}, but after later records: out of order"))
            }
            // A split key is out of order by design, so its load is the news.
            (_, Some(harm), load) if harm.kind != HarmKind::Overtaken || load.is_none() => {
                let harm = if self.finding.lasts() {
                    harm.lasting_sentence(labels)
                } else {
                    harm.sentence(labels)
                };
                (Bad, format!("{text}. {harm}"))
            }
            (_, _, Some((load_tone, load))) => {
                let tone = if tone == Plain { load_tone } else { tone };
                (if load_tone == Bad { Bad } else { tone }, format!("{text}. {load}"))
            }
            (Finding::Leader { .. }, ..) => (Good, format!("{text}. {nothing} is lost")),
            (Finding::TakenOver { .. }, ..) => (Good, format!("{text}. {nothing} is lost or repeated")),
            (Finding::Applied(_), ..) => (tone, format!("{text}. No harm so far")),
            _ => (tone, text),
        }
    }
}

impl Finding {
    /// Whether the finding is a state in which harm can continue.
    fn lasts(&self) -> bool {
        matches!(
            self,
            Self::Applied(_)
                | Self::NoMajority
                | Self::NoLeader { .. }
                | Self::UnderMinIsr { .. }
                | Self::Failures { .. }
        )
    }

    /// Whether the finding's own sentence says what `harm` would.
    fn covers(&self, harm: &Harm) -> bool {
        let Self::Record { fate, .. } = self else { return false };
        let kind = match fate {
            RecordFate::Skipped => HarmKind::Skipped,
            RecordFate::Dead => HarmKind::Dead,
            RecordFate::Lost => HarmKind::Lost,
            RecordFate::Refused => HarmKind::Refused,
            RecordFate::Processed | RecordFate::Blocks(_) | RecordFate::Waits => return false,
        };
        harm.kind == kind
    }

    fn words(&self, labels: &Labels) -> (HeadlineTone, String) {
        let name = |key: &KeyId| key_name(*key, labels);
        let did = |command: &CommandFact| Gesture::Command(*command).sentence(labels);
        match self {
            Self::Applied(gesture) => (Plain, gesture.sentence(labels)),
            Self::Redundant(command) => (Warn, format!("{}, but it was so already", did(command))),
            Self::NotDone {
                command: CommandFact::RedeployConsumers(_),
                why,
                ..
            } => (Warn, format!("That needs a new run: {why}")),
            Self::NotDone {
                command,
                is_refused,
                why,
            } => {
                let what = if *is_refused {
                    "Kafka refused"
                } else {
                    "nothing changed"
                };
                (Warn, format!("{}, but {what}: {why}", did(command)))
            }
            Self::Load => (Plain, "The load has changed".to_owned()),
            Self::KeyPlaced { key, partition } => (Plain, format!("The new key {} goes to P{partition}", name(key))),
            Self::Spread { key, partitions } => (
                Plain,
                format!("The records of {} now go to {}", name(key), partition_names(partitions)),
            ),
            Self::Collides { key, partition } => (
                Warn,
                format!(
                    "It does not help, because all parts of {} hash to P{partition}",
                    name(key)
                ),
            ),
            Self::KeysMoved {
                before,
                after,
                moved,
                keys,
            } => {
                let verb = for_count(*moved as usize, "moves", "move");
                let (moved, keys) = (grouped(*moved), counted(*keys, "key"));
                (
                    Plain,
                    format!("From {before} to {after} partitions, {moved} of {keys} {verb}"),
                )
            }
            Self::NoMajority => (
                Bad,
                "The controllers have no majority, so no leader can be replaced".to_owned(),
            ),
            Self::NoLeader { partition } => (
                Bad,
                format!("P{partition} has no leader, and cannot be written or read"),
            ),
            Self::UnderMinIsr {
                partition,
                in_sync,
                needed,
            } => (
                Bad,
                format!("P{partition} has {in_sync} in sync and needs {needed}, so consumers get nothing new"),
            ),
            Self::Leader {
                partition,
                leader,
                is_new,
                in_sync,
                replicas,
                ..
            } => {
                let (leader, leads) = (labels.names.brokers.of(*leader), if *is_new { "now" } else { "still" });
                let replicas = counted((*replicas).into(), "replica");
                let text = format!("Broker {leader} {leads} leads P{partition}, with {in_sync} of {replicas} in sync");
                (Plain, text)
            }
            Self::Sharing { consumers: 0, .. } => {
                (Warn, "No consumer is left, so the records wait in the log".to_owned())
            }
            Self::Sharing {
                idle: idle @ 1..,
                consumers,
                has_grown,
                ..
            } => {
                let is = for_count((*idle).into(), "is", "are");
                let why = if *has_grown { "It does not help, because a" } else { "A" };
                (
                    Warn,
                    format!("{why} partition has one reader: {idle} of {consumers} consumers {is} idle"),
                )
            }
            Self::Sharing {
                consumers, partitions, ..
            } => (Plain, sharing(*consumers, *partitions)),
            Self::StillMember { consumer } => (
                Bad,
                format!("Consumer {consumer} is still a member, so its partitions wait for it"),
            ),
            Self::TakenOver { partitions, by } => {
                let who = by.map_or("The others have".to_owned(), |by| format!("Consumer {by} has"));
                (Plain, format!("{who} taken over {}", partition_names(partitions)))
            }
            Self::Replayed { records, is_over } => {
                let (records, so_far) = (counted(*records, "record"), if *is_over { "" } else { " so far" });
                (
                    Good,
                    format!("The replay has repeated {records}{so_far}, because the log keeps what was read"),
                )
            }
            Self::OtherGroup {
                group,
                processed,
                has_caught_up,
            } => {
                let (group, records) = (name(group), counted(*processed, "record"));
                let state = if *has_caught_up {
                    "has caught up"
                } else {
                    "still catches up"
                };
                (
                    Good,
                    format!("The group {group} {state}. It has read {records} for itself"),
                )
            }
            Self::Record { record, fate, failures } => fate.words(&record.subject(labels), *failures),
            Self::Blocked { partition } => (
                Bad,
                format!("A record blocks P{partition}, because it fails and is retried without end"),
            ),
            Self::AwaitsAttempt { partition } => (Warn, format!("P{partition} still waits for the next attempt")),
            Self::Unblocked { partition } => (Good, format!("P{partition} is read again")),
            Self::Failures { attempts } => (Warn, format!("{} failed since then", counted(*attempts, "attempt"))),
            Self::DeadLettersWait(count) => {
                let waits = for_count(*count as usize, "waits", "wait");
                let letters = counted(*count, "dead letter");
                (
                    Warn,
                    format!("The bug is fixed, but {letters} still {waits} for a redrive"),
                )
            }
        }
    }
}

impl RecordFate {
    fn words(self, record: &str, failures: u32) -> (HeadlineTone, String) {
        match self {
            Self::Processed if failures == 0 => (Good, format!("{record} is processed")),
            Self::Processed => {
                let attempt = ordinal(failures as usize + 1);
                (Good, format!("{record} succeeds in its {attempt} attempt"))
            }
            Self::Skipped => (
                Bad,
                format!("{record} has failed and is skipped: no one will process it"),
            ),
            Self::Dead => {
                let attempts = counted(failures.into(), "attempt");
                (
                    Warn,
                    format!("{record} is in the DLQ after {attempts}, and blocks nothing"),
                )
            }
            Self::Lost => (Bad, format!("{record} is lost")),
            Self::Refused => (Bad, format!("{record} is refused: the producer gives up")),
            Self::Blocks(partition) => (
                Bad,
                format!("{record} blocks P{partition}, because it is retried without end"),
            ),
            Self::Waits => (Warn, format!("{record} has not been processed yet")),
        }
    }
}

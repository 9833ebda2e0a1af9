//! Milestones: the events that a viewer must not miss. Each is a value with one sentence, which is made from that value
//! alone. [`projections::milestones`](super::projections::milestones) keeps the list of them.

mod gesture;
mod harm;
mod load;
mod result;

pub use gesture::{CrashMoment, Gesture};
pub use harm::{Harm, HarmKind, RecordLabel};
pub use load::{LagCause, Load};
pub use result::{Finding, GestureResult, RecordFate};

use super::headline::HeadlineTone::{self, Bad, Good, Plain, Warn};
use super::why::Labels;
use partitura_engine::base::{BrokerId, KeyId, Micros, RecordId, TopicId};
use partitura_engine::setup::{Scope, Setting, Setup};
use partitura_engine::sim::Focus;
use partitura_format::{counted, for_count, grouped, shortened, time_exact};
use std::rc::Rc;

/// An event that a viewer must not miss.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Milestone {
    /// The time of the event that shows it to have happened. Several milestones can have the same.
    pub at_us: Micros,
    #[allow(missing_docs)] // Plain data.
    pub about: About,
    /// The timer that it depends on, if that is shorter than Kafka's default.
    pub timer: Option<ShortTimer>,
}

/// What happens at a milestone. Partitions are those of the shown topic, and consumers those of the shown group.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum About {
    /// The user does something. `revived` is a consumer that was down, and that it starts, too.
    Gesture {
        gesture: Gesture,
        revived: Option<u8>,
    },
    /// What has come of the user's gestures.
    Result(Rc<GestureResult>),
    /// The leader `from` has failed, and `to` replaces it.
    Failover {
        step: MilestoneStep,
        partition: u16,
        from: BrokerId,
        to: BrokerId,
    },
    /// The producers have begun to add one of this many salts to a key.
    Salt {
        step: MilestoneStep,
        salts: u32,
    },
    /// A named record, with the topic and the partition that it is in.
    Record {
        step: MilestoneStep,
        id: RecordId,
        /// Its value, if someone has given it one.
        text: Option<Rc<str>>,
        topic: TopicId,
        partition: u16,
    },
    /// An election that is no step of a failover.
    Elected {
        partition: u16,
        leader: BrokerId,
        is_unclean: bool,
    },
    NoLeader {
        partition: u16,
    },
    /// A broker joins or leaves the ISR of these partitions.
    Isr {
        broker: BrokerId,
        joins: bool,
        partitions: Vec<u16>,
    },
    /// The coordinator removes a silent consumer.
    MemberRemoved {
        consumer: u8,
    },
    /// A consumer leaves its group, because its application has not polled.
    PollTimedOut {
        consumer: u8,
    },
    /// The group has its first owners.
    GroupReady {
        consumers: u16,
        partitions: u16,
    },
    /// A rebalance has ended. `moved` has each partition that has another owner now, with that owner.
    Rebalanced {
        partitions: u16,
        stopped: u16,
        moved: Vec<(u16, u8)>,
    },
    /// A counter of harm rises for the first time since the last gesture, or for a while.
    Harm(Harm),
    /// The group falls behind, or has caught up.
    Load(Load),
    /// The consumers have `parts` counts of a split key, which add up to `total`.
    PartialCounts {
        key: KeyId,
        parts: u32,
        total: u64,
    },
}

/// A step of a failover, of a new salt, or of a record's way. The picture has a hold for each. Those about the same thing
/// are in the order in which they happen.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MilestoneStep {
    /// The controller fences the leader.
    SessionExpired,
    /// The leader leaves the ISR.
    IsrShrunk,
    /// The controller elects another replica.
    LeaderElected,
    /// A producer addresses the new leader.
    ProducerRerouted,
    /// The new leader stores its first records.
    BufferSent,
    /// A salt turns a key into several.
    KeySplit,
    /// The partitioner hashes a record's key, or the salted keys.
    Hashed,
    /// The remainder of the hash gives the partition.
    Partitioned,
    /// A leader stores a record from a producer.
    Stored,
    /// A consumer's attempt at the record fails.
    Failed,
    /// A leader stores the record as a retry, as a dead letter, or from a redrive.
    Forwarded,
    /// A consumer processes the record.
    Processed,
}

/// A timer that is shorter than Kafka's default.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct ShortTimer {
    pub us: Micros,
    pub default_us: Micros,
}

impl ShortTimer {
    /// Reads a setting in milliseconds for the topic or the group of `focus`. `None` unless it is below its default.
    pub(crate) fn of(setting: &Setting, focus: Focus) -> Option<Self> {
        let index = match setting.scope() {
            Scope::Group => focus.group.0,
            Scope::Topic | Scope::Run => focus.topic.0,
        };
        let micros = |ms: String| Some(1_000 * ms.parse::<Micros>().ok()?);
        let us = micros(setting.read_of(Some(index), focus.setup()))?;
        let default_us = micros(setting.read(&Setup::default()))?;
        (us < default_us).then_some(Self { us, default_us })
    }
}

impl Milestone {
    pub(crate) fn new(at_us: Micros, about: About) -> Self {
        let timer = None;
        Self { at_us, about, timer }
    }

    pub(crate) fn with_timer(self, setting: &Setting, focus: Focus) -> Self {
        let timer = ShortTimer::of(setting, focus);
        Self { timer, ..self }
    }

    /// The step that this is, if the picture has a hold for it.
    pub fn step(&self) -> Option<MilestoneStep> {
        match self.about {
            About::Failover { step, .. } | About::Salt { step, .. } | About::Record { step, .. } => Some(step),
            _ => None,
        }
    }

    /// Returns the milestone's tone, and its sentence without a full stop.
    pub fn words(&self, labels: &Labels) -> (HeadlineTone, String) {
        let number = |broker: &BrokerId| labels.names.brokers.of(*broker);
        match &self.about {
            About::Gesture { gesture, revived } => {
                let also =
                    revived.map_or_default(|consumer| format!(". The redeployment starts consumer {consumer}, too"));
                (Plain, gesture.sentence(labels) + &also)
            }
            About::Result(result) => result.words(labels),
            About::Failover { step, from, to, .. } => (Warn, of_failover(*step, number(from), number(to))),
            About::Salt { step, salts } => match step {
                MilestoneStep::KeySplit => (Plain, format!("The salt turns one key into {salts}")),
                MilestoneStep::Hashed => (Plain, "Each salted key has its own hash".to_owned()),
                _ => (Plain, "Each goes where its remainder leads".to_owned()),
            },
            About::Record {
                step, topic, partition, ..
            } => match step {
                MilestoneStep::Hashed => (Plain, "The hash turns the key into a number".to_owned()),
                MilestoneStep::Partitioned => (Plain, format!("The remainder is {partition}")),
                MilestoneStep::Stored => (Plain, format!("P{partition} stores the record")),
                MilestoneStep::Failed => (Warn, "The attempt fails".to_owned()),
                MilestoneStep::Forwarded => (
                    Plain,
                    format!("The record is written to {}", labels.names.topic(*topic)),
                ),
                _ => (Plain, "The attempt succeeds".to_owned()),
            },
            About::Elected {
                partition,
                leader,
                is_unclean,
            } => {
                let elects = format!("{} for P{partition}", elects(number(leader)));
                if *is_unclean {
                    (
                        Bad,
                        format!("{elects}, although it is not in sync: an unclean election"),
                    )
                } else {
                    (Warn, elects)
                }
            }
            About::NoLeader { partition } => (Bad, format!("No replica that may lead P{partition} is left")),
            About::Isr {
                broker,
                joins,
                partitions,
            } => {
                let (broker, partitions) = (number(broker), partition_names(partitions));
                if *joins {
                    (
                        Good,
                        format!("Broker {broker} has caught up, and joins the ISR of {partitions}"),
                    )
                } else {
                    (Warn, format!("Broker {broker} leaves the ISR of {partitions}"))
                }
            }
            About::MemberRemoved { consumer } => (Warn, format!("The session of consumer {consumer} runs out")),
            About::PollTimedOut { consumer } => (
                Warn,
                format!("Consumer {consumer} has not polled in time, and leaves its group"),
            ),
            About::GroupReady { consumers, partitions } => (
                Good,
                format!("The group is ready: {}", sharing(*consumers, *partitions)),
            ),
            About::Rebalanced {
                partitions,
                stopped,
                moved,
            } => (Plain, of_rebalance(*partitions, *stopped, moved)),
            About::Harm(harm) => (Bad, harm.sentence(labels)),
            About::Load(load) => load.words(labels),
            About::PartialCounts { key, parts, total } => {
                let (key, total) = (key_name(*key, labels), grouped(*total));
                let text = format!("The {parts} partial counts of {key} add up to {total}, all that were processed");
                (Plain, text)
            }
        }
    }

    /// Like [`Self::words`], with what a lesson says in its own text: the partition, and Kafka's default for a timer.
    pub fn words_on_stage(&self, labels: &Labels) -> (HeadlineTone, String) {
        let (tone, mut text) = self.words(labels);
        // The stage shows the first partition.
        if let About::Failover {
            partition: partition @ 1..,
            ..
        } = self.about
        {
            text += &format!(" for P{partition}");
        }
        if let About::Record { text: Some(value), .. } = &self.about {
            text = format!("“{}”: {text}", shortened(value, 24));
        }
        if let Some(ShortTimer { us, default_us }) = self.timer {
            text += &format!(" ({} here, {} by default)", time_exact(us), time_exact(default_us));
        }
        (tone, text)
    }
}

fn elects(broker: u32) -> String {
    format!("The controller elects broker {broker}")
}

fn of_failover(step: MilestoneStep, from: u32, to: u32) -> String {
    match step {
        MilestoneStep::SessionExpired => format!("The session of broker {from} runs out"),
        MilestoneStep::IsrShrunk => format!("Broker {from} leaves the ISR"),
        MilestoneStep::LeaderElected => elects(to),
        MilestoneStep::ProducerRerouted => format!("The producer turns to broker {to}"),
        _ => "The producer sends what it has buffered".to_owned(),
    }
}

fn of_rebalance(partitions: u16, stopped: u16, moved: &[(u16, u8)]) -> String {
    let stopped = match (stopped, partitions) {
        (1, 1) => "P0".to_owned(),
        _ => format!("{stopped} of {}", counted(partitions.into(), "partition")),
    };
    let moved = match moved {
        [] => "none".to_owned(),
        [(partition, consumer)] => format!("P{partition} to consumer {consumer}"),
        several => partition_names(&Vec::from_iter(several.iter().map(|(partition, _)| *partition))),
    };
    format!("The rebalance has stopped {stopped}, and moved {moved}")
}

/// Returns `2 consumers share 3 partitions`.
fn sharing(consumers: u16, partitions: u16) -> String {
    let verb = for_count(consumers.into(), "reads", "share");
    let (consumers, partitions) = (
        counted(consumers.into(), "consumer"),
        counted(partitions.into(), "partition"),
    );
    format!("{consumers} {verb} {partitions}")
}

/// Names the partitions, or counts them if there are more than two: `P1`, `P0 and P2`, `5 partitions`.
pub(crate) fn partition_names(partitions: &[u16]) -> String {
    match partitions {
        [only] => format!("P{only}"),
        [first, second] => format!("P{first} and P{second}"),
        _ => format!("{} partitions", partitions.len()),
    }
}

/// The text of a key or of a group's name, short enough for a sentence.
fn key_name(key: KeyId, labels: &Labels) -> String {
    const MAX_CHARS: usize = 24;
    let name = labels.names.dictionary.key_text(key);
    // Ids mostly differ at their end.
    match name.char_indices().rev().nth(MAX_CHARS / 2 - 1) {
        Some((end, _)) if name.chars().count() > MAX_CHARS => shortened(name, MAX_CHARS / 2) + &name[end..],
        _ => name.to_string(),
    }
}

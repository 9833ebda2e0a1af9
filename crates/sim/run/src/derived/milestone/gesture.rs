//! What the user has done.

use super::key_name;
use crate::controls::stage::{CommitTime, ServiceState};
use crate::derived::why::Labels;
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::base::{BrokerId, KeyId, Micros};
use partitura_engine::command::CommandFact;
use partitura_engine::wire::Acks;
use partitura_format::{counted, shortened, time_exact};
use std::rc::Rc;

/// One press, drag or entry of the user. It can have several commands.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Gesture {
    /// A command whose own text says enough, such as `crashed broker 3`.
    Command(CommandFact),
    /// The topic's records per second. With 0 its stream has stopped.
    Rate(u32),
    KeyRate {
        key: KeyId,
        per_second: u32,
    },
    KeyShare {
        key: KeyId,
        percent: u8,
    },
    TailRate(u32),
    KeyAdded(KeyId),
    /// A key is removed, or gets the name `to`. Its throttle ends with it.
    KeyEnded {
        key: KeyId,
        to: Option<KeyId>,
        releases_backlog: bool,
    },
    /// A key gets a salt or a second part.
    KeySplit {
        key: KeyId,
        is_compound: bool,
    },
    KeyUnsplit(KeyId),
    Keyless(bool),
    Throttle {
        key: KeyId,
        per_second: Option<u32>,
    },
    Partitions {
        before: u16,
        after: u16,
    },
    Consumers {
        before: u8,
        after: u8,
    },
    /// The records that a consumer can process in a second.
    Speed(u32),
    Acks(Acks),
    /// Kafka caps the minimum at the number of replicas.
    MinIsr {
        asked: u8,
        replicas: u8,
    },
    Unclean(bool),
    Replicas(u8),
    /// The start of a broker's crash at the worst moment.
    CutOff(BrokerId),
    /// A consumer's crash waits for this moment.
    CrashAhead {
        consumer: u8,
        moment: CrashMoment,
    },
    ConsumerCrash {
        consumer: u8,
        moment: Option<CrashMoment>,
    },
    Commit(CommitTime),
    Assignor {
        is_cooperative: bool,
    },
    Replay,
    /// Another group of the topic gets this many consumers.
    OtherGroup {
        group: KeyId,
        consumers: u8,
    },
    /// A record with this value is sent.
    Send(Rc<str>),
    Service {
        state: ServiceState,
        failure_percent: u8,
    },
    /// `last_us` is the wait before the last retry.
    Policy {
        policy: FailurePolicy,
        first_us: Micros,
        last_us: Micros,
    },
}

/// Where a consumer is between its work and its commits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CrashMoment {
    /// The consumer has committed records that it has not processed.
    DuringWork,
    /// The consumer has processed records that it has not committed.
    BeforeCommit,
}

impl CrashMoment {
    fn phrase(self) -> &'static str {
        match self {
            Self::DuringWork => "during the work, after its commit",
            Self::BeforeCommit => "between the work and its commit",
        }
    }
}

impl Gesture {
    /// Says what the user has done, without a full stop.
    pub(super) fn sentence(&self, labels: &Labels) -> String {
        let name = |key: &KeyId| key_name(*key, labels);
        let records = |count: &u32| counted((*count).into(), "record");
        match self {
            Self::Command(fact) => format!("You {}", fact.text(|texts| texts.page, labels)),
            Self::Rate(0) => "The stream of records has stopped".to_owned(),
            Self::Rate(rate) => format!("The topic gets {} a second", records(rate)),
            Self::KeyRate { key, per_second } => format!("The key {} gets {} a second", name(key), records(per_second)),
            Self::KeyShare { key, percent } => format!("The key {} gets {percent} % of the records", name(key)),
            Self::TailRate(rate) => format!("The long tail gets {} a second", records(rate)),
            Self::KeyAdded(key) => format!("The key {} is new", name(key)),
            Self::KeyEnded {
                key,
                to,
                releases_backlog,
            } => {
                let fate = to.map_or("is gone".to_owned(), |to| format!("is now {}", name(&to)));
                let backlog = if *releases_backlog {
                    ", so the producer sends all that it had held back"
                } else {
                    ""
                };
                format!("The key {} {fate}{backlog}", name(key))
            }
            Self::KeySplit { key, is_compound: true } => format!("The key {} gets a second part", name(key)),
            Self::KeySplit { key, .. } => format!("The key {} gets a salt: a random suffix", name(key)),
            Self::KeyUnsplit(key) => format!("The records of {} have their plain key again", name(key)),
            Self::Keyless(true) => "Without a key, records go to any partition".to_owned(),
            Self::Keyless(false) => "The records have their keys again".to_owned(),
            Self::Throttle { key, per_second } => match per_second {
                Some(rate) => format!("The producer sends {} of {} a second at most", records(rate), name(key)),
                None => format!("The producer sends all that it had held back of {}", name(key)),
            },
            Self::Partitions { after, .. } => {
                format!("The topic gets {after} partitions, once its producer looks them up")
            }
            Self::Consumers { before, after } if after > before => {
                format!("The group grows to {}", counted((*after).into(), "consumer"))
            }
            Self::Consumers { after, .. } => format!("The group shrinks to {}", counted((*after).into(), "consumer")),
            Self::Speed(speed) => format!("Each consumer can process about {} a second", records(speed)),
            Self::Acks(Acks::None) => "With acks=0, the producer waits for no broker".to_owned(),
            Self::Acks(Acks::Leader) => "With acks=1, the producer waits only for the leader".to_owned(),
            Self::Acks(_) => "With acks=all, the producer waits for each replica in the ISR".to_owned(),
            Self::MinIsr { asked, replicas } => {
                let needed = counted((*asked.min(replicas)).into(), "replica");
                if asked > replicas {
                    format!("Kafka caps the minimum at the {needed} that P0 has")
                } else {
                    format!("A record is now committed only with {needed} in sync")
                }
            }
            Self::Unclean(true) => "A replica that is not in sync may now become the leader".to_owned(),
            Self::Unclean(false) => "Only a replica that is in sync may now become the leader".to_owned(),
            Self::Service { state, failure_percent } => match state {
                ServiceState::Up => "The service is up".to_owned(),
                ServiceState::Flaky => format!("The service now fails {failure_percent} % of its calls"),
                ServiceState::Down => "The service is down, so each attempt fails".to_owned(),
            },
            Self::Replicas(count) => format!("Each partition gets {}", counted((*count).into(), "replica")),
            Self::CutOff(broker) => format!(
                "Broker {} is cut off from the others, and is about to crash",
                labels.names.brokers.of(*broker)
            ),
            Self::CrashAhead { consumer, moment } => {
                format!(
                    "Consumer {consumer} will crash at the worst moment: {}",
                    moment.phrase()
                )
            }
            Self::ConsumerCrash { consumer, moment } => match moment {
                Some(moment) => format!("Consumer {consumer} crashes {}", moment.phrase()),
                None => format!("Consumer {consumer} crashes"),
            },
            Self::Commit(CommitTime::Before) => "The consumers now commit before the work".to_owned(),
            Self::Commit(CommitTime::After) => "The consumers now commit after each record".to_owned(),
            Self::Commit(CommitTime::Timer) => "The consumers now commit on a timer, inside poll()".to_owned(),
            Self::Assignor { is_cooperative: true } => "A rebalance now stops only the partitions that move".to_owned(),
            Self::Assignor { .. } => "A rebalance now stops all partitions".to_owned(),
            Self::Replay => "The group stops, because only then its offsets can be reset".to_owned(),
            Self::OtherGroup { group, consumers: 0 } => format!("The group {} stops", name(group)),
            Self::OtherGroup { group, .. } => format!("The group {} starts, with offsets of its own", name(group)),
            Self::Send(value) => format!("The producer sends “{}”", shortened(value, 24)),
            Self::Policy {
                policy,
                first_us,
                last_us,
            } => format!("A record that fails {}", fate(*policy, *first_us, *last_us)),
        }
    }
}

fn fate(policy: FailurePolicy, first_us: Micros, last_us: Micros) -> String {
    let mut wait = time_exact(first_us);
    if last_us != first_us {
        wait += &format!(" to {}", time_exact(last_us));
    }
    match policy {
        FailurePolicy::Skip => "is now skipped".to_owned(),
        FailurePolicy::Stop => format!("is now retried without end, after {wait}"),
        FailurePolicy::RetryTopics => format!("now waits in retry topics, for {wait}"),
        _ => format!("now waits in its partition, for {wait}"),
    }
}

//! Claims about a broker that goes down, and about one that returns.

use super::{Aftermath, Claim};
use partitura_engine::base::{BrokerId, NodeId, Offset};
use partitura_engine::command::ProcessFault;
use partitura_engine::log::Log;
use partitura_engine::observe::{BrokerView, ClusterView, Metric, PartitionView};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_format::grouped;
use partitura_run::derived::headline::HeadlineTone::{self, Bad, Good, Plain, Warn};
use partitura_run::derived::symptom::{Symptom, SymptomKind};

/// A broker does not run.
pub(super) struct OutageClaim {
    broker: BrokerId,
    /// The broker's number on the screen.
    number: u32,
    /// What happened to it: `crashed`.
    verb: &'static str,
    consequence: Consequence,
}

enum Consequence {
    None,
    /// The broker's session has not expired yet.
    Unnoticed,
    /// The broker's session has not expired yet, and writes wait for the broker.
    WritesWait,
    /// The broker led this partition, and the one with that number does now.
    NewLeader {
        partition: u16,
        number: u32,
        /// The acknowledged records that were lost since. `None` if there are none, and nobody would expect any.
        lost: Option<u64>,
    },
    NoLeader {
        partition: u16,
    },
    /// Without the broker, this partition's ISR is below `min.insync.replicas`.
    UnderMinIsr {
        partition: u16,
    },
    /// The broker led nothing, and is in no ISR any more.
    OutOfIsr,
    /// The broker's process had a controller, and too few are left.
    MajorityLost {
        /// A partition whose leader is down, and cannot be replaced.
        stuck: Option<u16>,
    },
    /// The controllers have no majority, for another reason.
    NoMajority,
}

impl OutageClaim {
    /// Describes what `fault` has done to `broker`, and what has followed from it. Returns `None` while the broker
    /// still runs, as during a clean shutdown.
    pub(super) fn new(after: &Aftermath, broker: BrokerId, fault: ProcessFault) -> Option<Self> {
        if after.focus.is_running(broker.into()) {
            return None;
        }
        let verb = match fault {
            ProcessFault::Crash => "crashed",
            ProcessFault::Stop => "was stopped",
            ProcessFault::Pause => "is paused",
            ProcessFault::PowerCut => "lost its power",
            ProcessFault::LoseDisk => "lost its disk",
            ProcessFault::Start | ProcessFault::Resume => return None,
        };
        Some(Self {
            broker,
            number: after.focus.names().brokers.of(broker),
            verb,
            consequence: consequence(after, broker),
        })
    }
}

/// Returns the worst thing that the outage of `broker` has led to so far.
fn consequence(after: &Aftermath, broker: BrokerId) -> Consequence {
    let focus = after.focus;
    let view = focus.view();
    if !focus.controllers_have_majority() {
        // The outage has cost the majority only if there was one before, and this broker also runs a controller.
        let has_controller = view
            .brokers
            .iter()
            .any(|one| one.id == broker && one.controller.is_some());
        if !after.action.before.had_majority || !has_controller {
            return Consequence::NoMajority;
        }
        let is_down = |leader: BrokerId| !focus.is_running(leader.into());
        let stuck = view.partitions.iter().find(|row| row.leader.is_none_or(is_down));
        return Consequence::MajorityLost {
            stuck: stuck.map(|row| row.index),
        };
    }

    // The controller notices an outage only when it fences the broker.
    if view.brokers.iter().any(|one| one.id == broker && one.unfenced) {
        // Producers with old metadata can also wait for a deposed leader. Fencing that one does not help them.
        let is_in_isr = |index: &u16| {
            let row = view.partitions.get(usize::from(*index));
            row.is_some_and(|row| row.isr.contains(&broker))
        };
        let mut stuck = after.symptoms.iter().filter(|one| one.kind == SymptomKind::RecordsWait);
        let waits_for_it = stuck.any(|one| one.nodes.contains(&broker.into()) && one.partitions.iter().any(is_in_isr));
        return if waits_for_it {
            Consequence::WritesWait
        } else {
            Consequence::Unnoticed
        };
    }

    let has_led = |row: &&PartitionView| after.action.before.leaders.get(usize::from(row.index)) == Some(&Some(broker));
    // Of the partitions that the broker led, prefer one without a leader, which is the worse news.
    let led = view
        .partitions
        .iter()
        .filter(has_led)
        .min_by_key(|row| row.leader.is_some());
    let is_short =
        |row: &&PartitionView| row.under_min_isr && row.replicas.contains(&broker) && !row.isr.contains(&broker);
    if let Some(row) = view.partitions.iter().find(is_short)
        && !after.action.before.was_under_min_isr
        && view.partitions.iter().all(|row| row.leader.is_some())
    {
        return Consequence::UnderMinIsr { partition: row.index };
    }
    if let Some(row) = led {
        let partition = row.index;
        return match row.leader {
            Some(leader) => Consequence::NewLeader {
                partition,
                number: view.broker_ids.of(leader),
                lost: lost_since(after),
            },
            None => Consequence::NoLeader { partition },
        };
    }

    let has_replicas = view.partitions.iter().any(|row| row.replicas.contains(&broker));
    if has_replicas && view.partitions.iter().all(|row| !row.isr.contains(&broker)) {
        Consequence::OutOfIsr
    } else {
        Consequence::None
    }
}

/// Counts the acknowledged records that were lost since the action. That there are none is news only after an earlier
/// loss, or without `acks=all`.
fn lost_since(after: &Aftermath) -> Option<u64> {
    let before = after.action.before.lost;
    let lost = Metric::LOST.read(after.focus, None, None).saturating_sub(before);
    (lost > 0 || before > 0 || after.run.value(Setting::ACKS) != "all").then_some(lost)
}

impl Claim for OutageClaim {
    /// Returns the tone and the headline for a broker's outage and its worst consequence.
    fn words(&self) -> (HeadlineTone, String) {
        let cause = format!("Broker {} {}", self.number, self.verb);
        match self.consequence {
            Consequence::None => (Warn, cause),
            Consequence::Unnoticed => (Bad, format!("{cause}, so its heartbeats stop")),
            Consequence::WritesWait => (Bad, format!("{cause}, so writes wait until a controller notices")),
            Consequence::NewLeader {
                partition,
                number,
                lost,
            } => {
                let elected = format!("{cause}, so broker {number} now leads P{partition}");
                match lost {
                    None => (Warn, elected),
                    Some(0) => (Warn, format!("{elected}, and this time nothing is lost")),
                    Some(1) => (Bad, format!("{elected}, and 1 acknowledged record is lost")),
                    Some(lost) => (
                        Bad,
                        format!("{elected}, and {} acknowledged records are lost", grouped(lost)),
                    ),
                }
            }
            Consequence::NoLeader { partition } => (Bad, format!("{cause}, so P{partition} has no leader")),
            Consequence::UnderMinIsr { partition } => (
                Bad,
                format!("{cause}, so the ISR of P{partition} is too small for acks=all"),
            ),
            Consequence::OutOfIsr => (Warn, format!("{cause}, so it is out of the ISR")),
            Consequence::MajorityLost { stuck } => {
                let stuck = stuck.map(|index| format!(", and P{index} gets no new leader"));
                let stuck = stuck.unwrap_or_default();
                (Bad, format!("{cause}, so the controllers lost their majority{stuck}"))
            }
            Consequence::NoMajority => (Bad, format!("{cause} while the controllers have no majority")),
        }
    }

    fn covers(&self, symptom: &Symptom) -> bool {
        let is_of_broker = symptom.nodes.contains(&NodeId::from(self.broker));
        match (symptom.kind, &self.consequence) {
            (SymptomKind::BrokerDown, _) | (SymptomKind::RecordsWait, Consequence::WritesWait) => is_of_broker,
            (SymptomKind::Unwritable, Consequence::Unnoticed | Consequence::WritesWait) => true,
            // The counter has the earlier losses.
            (SymptomKind::RecordsLost, Consequence::NewLeader { lost, .. }) => lost.is_some(),
            (SymptomKind::NoLeader, Consequence::NoLeader { partition }) => symptom.partitions == [*partition],
            (SymptomKind::NoController, Consequence::MajorityLost { .. } | Consequence::NoMajority) => true,
            _ => false,
        }
    }
}

/// Brokers were started again.
pub(super) struct RestartClaim {
    /// The numbers on the screen of those brokers that have made the least progress.
    numbers: Vec<u32>,
    progress: Progress,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Progress {
    /// The broker has not registered yet, or is still fenced.
    Starting,
    /// The broker lacks records that this partition got before the restart.
    Behind {
        partition: u16,
    },
    Running,
    /// The broker is in the ISR of each of its partitions.
    InSync,
}

impl RestartClaim {
    /// Describes the brokers that have made the least progress among those that the action has started. Returns `None`
    /// if none of the started brokers runs.
    pub(super) fn new(after: &Aftermath) -> Option<Self> {
        let view = after.focus.view();
        let is_started = |broker: &&BrokerView| {
            let start = Command::Process {
                node: broker.id.into(),
                fault: ProcessFault::Start,
            };
            after.action.commands.contains(&start) && after.focus.is_running(broker.id.into())
        };
        let started = view.brokers.iter().filter(is_started);
        let least = started.clone().map(|broker| progress(after, &view, broker)).min()?;
        let slowest = started.filter(|broker| progress(after, &view, broker) == least);
        Some(Self {
            numbers: slowest.map(|broker| view.broker_ids.of(broker.id)).collect(),
            progress: least,
        })
    }
}

/// Returns how far a broker has come since its restart.
fn progress(after: &Aftermath, view: &ClusterView, broker: &BrokerView) -> Progress {
    let own = view.partitions.iter().filter(|row| row.replicas.contains(&broker.id));
    let mut out_of_sync = own.clone().filter(|row| !row.isr.contains(&broker.id));
    if broker.is_starting || !broker.unfenced {
        Progress::Starting
    } else if own.count() > 0 && out_of_sync.clone().count() == 0 {
        Progress::InSync
    } else if let Some(row) = out_of_sync.find(|row| has_missed_records(after, row, broker.id)) {
        Progress::Behind { partition: row.index }
    } else {
        Progress::Running
    }
}

/// Whether the broker lacks a record from before its restart. Any follower lacks the newest ones for a moment.
fn has_missed_records(after: &Aftermath, partition: &PartitionView, broker: BrokerId) -> bool {
    let focus = after.focus;
    let log_of = |broker: BrokerId| {
        let id = focus.topic_id()?.partition_at(partition.index);
        Some(focus.replica_at(broker, id)?.log())
    };
    let Some(leader) = partition.leader.and_then(log_of) else {
        return false;
    };
    let next = leader
        .entries_from(log_of(broker).map_or(Offset::ZERO, Log::end))
        .next();
    // The batch may have no records: it can be a transaction's marker, or compaction has emptied it.
    next.is_some_and(|entry| entry.batch.base_timestamp_us < after.action.at_us)
}

impl Claim for RestartClaim {
    /// Returns the tone and the headline that says how far the restarted brokers have got.
    fn words(&self) -> (HeadlineTone, String) {
        // `numbers` has the ids of the slowest brokers, and is never empty. Two are named together if they are starting
        // or in sync. In any other case, only the first is named.
        if let [first, second] = self.numbers[..] {
            let both = format!("Brokers {first} and {second}");
            match self.progress {
                Progress::Starting => return (Plain, format!("{both} restart, and serve no clients yet")),
                Progress::InSync => return (Good, format!("{both} have restarted, and are back in the ISR")),
                Progress::Behind { .. } | Progress::Running => {}
            }
        }
        let (tone, progress) = match self.progress {
            Progress::Starting => (Plain, "restarts, and serves no clients yet".to_owned()),
            Progress::Behind { partition } => (
                Plain,
                format!("has restarted, and must fetch what it has missed in P{partition}"),
            ),
            Progress::Running => (Plain, "has restarted".to_owned()),
            Progress::InSync => (Good, "has restarted, and is back in the ISR".to_owned()),
        };
        (tone, format!("Broker {} {progress}", self.numbers[0]))
    }
}

//! Claims about what the stage's other controls have done, most of which change a setting.

use super::{Aftermath, Claim};
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::NodeId;
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::command::{Fields, ProcessFault};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_format::{counted, grouped, time_exact};
use partitura_run::ActionOrigin;
use partitura_run::controls::stage::{RecordKind, consumer_speed};
use partitura_run::derived::headline::HeadlineTone::{self, Plain};

pub(super) struct SettingClaim(String);

impl SettingClaim {
    /// Returns the claim about `command`, if the stage has a control for it.
    pub(super) fn new(after: &Aftermath, command: &Command) -> Option<Self> {
        let focus = after.focus;
        Some(Self(match command {
            Command::Rate(0) => "The stream of records has stopped".to_owned(),
            Command::Weights(_) => {
                let keys = counted(focus.keys().len() as u64, "key");
                format!("The topic now gets {} a second, with {keys}", records(focus.rate()))
            }
            Command::Key(KeyRule::None) => {
                "Without a key, records go to any partition, and can overtake each other".to_owned()
            }
            Command::SendLimits(limits) => match &limits[..] {
                [] => "No key is throttled any more".to_owned(),
                [only] => format!(
                    "A producer sends the key {} at most {} times a second, and holds back the rest",
                    only.subject,
                    grouped(only.per_second.into())
                ),
                all => format!("The producers throttle {} keys, and hold back the rest", all.len()),
            },
            Command::AddPartitions(count) => of_partitions(after, *count)?,
            Command::Reassign { partition, replicas } => {
                let view = focus.view();
                let row = view.partitions.get(usize::from(*partition))?;
                let verb = if row.replicas == *replicas { "has" } else { "is to have" };
                format!("P{partition} {verb} {}", counted(replicas.len() as u64, "replica"))
            }
            Command::Send { value, .. } if value == RecordKind::FailsTwice.row() => {
                "A record was sent for which the service fails twice".to_owned()
            }
            Command::RedeployProducers(fields) => match only_value(fields, Setting::ACKS)? {
                "0" => "With acks=0, the producer waits for no broker",
                "1" => "With acks=1, the producer waits only for the leader",
                _ => "With acks=all, the producer waits for each replica in the ISR",
            }
            .to_owned(),
            // The change takes a controller.
            Command::MinInsyncReplicas(count) if focus.topic().min_insync_replicas == Some(*count) => {
                let needs = format!("The topic now needs {} in sync", counted((*count).into(), "replica"));
                let of_offsets = focus.setup().broker.min_insync_replicas;
                let running = focus
                    .view()
                    .brokers
                    .iter()
                    .filter(|one| focus.is_running(one.id.into()))
                    .count();
                if *count < of_offsets && running < of_offsets.into() {
                    format!("{needs}, but __consumer_offsets still needs {of_offsets}")
                } else {
                    format!("{needs} for acks=all")
                }
            }
            Command::Cut { .. } | Command::Send { .. } if after.action.origin == ActionOrigin::WorstMoment => {
                "The broker is cut off from the others, and is about to crash".to_owned()
            }
            &Command::Process {
                node: node @ NodeId::Consumer(_),
                fault: ProcessFault::Crash,
            } => of_crashed_consumer(after, node)?,
            Command::RedeployConsumers(fields) => of_consumers(after, fields)?,
            _ => return None,
        }))
    }
}

fn records(count: u32) -> String {
    counted(count.into(), "record")
}

/// Returns the value of `setting`, if the redeployment changes nothing else.
fn only_value<'f>(fields: &'f Fields, setting: &Setting) -> Option<&'f str> {
    match &fields.0[..] {
        [(name, value)] if name == setting.name => value.as_deref(),
        _ => None,
    }
}

fn of_partitions(after: &Aftermath, count: u16) -> Option<String> {
    let (focus, run) = (after.focus, after.run);
    let is_hashed = run.value(Setting::PARTITIONER_CLASS) == "default"
        && run.value(Setting::PARTITIONER_IGNORE_KEYS) == "false"
        && *focus.key_rule() == KeyRule::Subject;
    if focus.partition_count() != count || focus.topic().producers == 0 || !is_hashed {
        return None;
    }
    if focus.view().routing.partitions != count {
        return Some(format!(
            "The topic has {count} partitions, but its producer does not know that yet"
        ));
    }
    let before = after.action.before.leaders.len().max(1) as u32;
    let keys = focus
        .keys()
        .iter()
        .map(|key| focus.dictionary().key_text(*key).as_bytes());
    let moved = keys.filter(|key| partition_for_key(key, before) != partition_for_key(key, count.into()));
    Some(format!(
        "Hash mod {count} sends {} of {} to another partition",
        grouped(moved.count() as u64),
        counted(focus.keys().len() as u64, "key")
    ))
}

fn of_crashed_consumer(after: &Aftermath, node: NodeId) -> Option<String> {
    let focus = after.focus;
    let (_, group) = focus.group_named(focus.group().name())?;
    if focus.is_alive(node) || focus.group_of(node).is_none_or(|name| **name != *focus.group().name()) {
        return None;
    }
    let consequence = if group.members().any(|(member, ..)| member == node) {
        "but stays in its group until its session runs out"
    } else {
        "so its group goes on without it"
    };
    Some(format!("Consumer {} crashed, {consequence}", node.number()))
}

fn of_consumers(after: &Aftermath, fields: &Fields) -> Option<String> {
    let focus = after.focus;
    if only_value(fields, Setting::PROCESSING_MS).is_some() {
        let speed = consumer_speed(focus).filter(|speed| *speed >= 1.0)?;
        return Some(format!(
            "Each consumer can now process about {} a second",
            records(speed.round() as u32)
        ));
    }
    only_value(fields, Setting::FAILURE_POLICY).or(only_value(fields, Setting::RETRY_DELAYS_MS))?;
    let application = &focus.desired_setup(focus.group).groups[focus.group].application;
    let backoff = time_exact(application.delays.after(1)?);
    let fate = match application.policy {
        FailurePolicy::Skip => "is skipped".to_owned(),
        FailurePolicy::Stop => format!("is retried without end, first after {backoff}"),
        FailurePolicy::InPlace => format!("is retried in its partition, first after {backoff}"),
        FailurePolicy::RetryTopics => format!("is retried in a retry topic, first after {backoff}"),
        _ => return None,
    };
    Some(format!("From now on, a record that fails {fate}"))
}

impl Claim for SettingClaim {
    fn words(&self) -> (HeadlineTone, String) {
        (Plain, self.0.clone())
    }
}

//! Translates a scenario's commands into the driver's actions (`Action.java`).

use super::clients::Group;
use super::dry_run::DryRun;
use partitura_engine::apps::application::{Poison, PoisonTarget};
use partitura_engine::base::{Micros, NodeId, Offset};
use partitura_engine::command::{AdminCall, ProcessFault};
use partitura_engine::setup::{Scope, Setting, Setup};
use partitura_engine::sim::Command;
use partitura_engine::wire::{OffsetSpec, ResetTo};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The settings that the driver applies as actions at the start.
pub(super) const INITIAL_SETTINGS: [&Setting; 5] = [
    Setting::POISON,
    Setting::DOWNSTREAM,
    Setting::FAILURE_PERCENT,
    Setting::PRODUCER_BYTE_RATE,
    Setting::CONSUMER_BYTE_RATE,
];

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct TimedAction {
    pub(super) at_us: Micros,
    pub(super) action: Action,
}

/// Something that the driver does. A `group` is an index into the plan's groups.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(tag = "type")]
#[rustfmt::skip]
pub(super) enum Action {
    ServerFault { number: u8, controller: bool, fault: String },
    /// `config` has the settings of that time, which a redeployment may have changed.
    StartConsumer { consumer: u8, group: usize, stage: u8, config: Box<Group> },
    StopConsumer { consumer: u8 },
    CrashConsumer { consumer: u8 },
    SlowConsumer { consumer: u8, processing_us: Option<Micros> },
    StallConsumer { consumer: u8, stalled: bool },
    SetOutage { group: usize, down: bool },
    SetFailurePercent { group: usize, percent: u8 },
    SetPoison { group: usize, subjects: Vec<String>, positions: Vec<Position> },
    Redrive { group: usize },
    AddPartitions { topic: String, total: u16, replicas: Vec<Vec<u8>> },
    Reassign { topic: String, partition: u16, replicas: Vec<u8> },
    ElectLeaders { topic: String, unclean: bool },
    AlterTopic { topic: String, configs: BTreeMap<String, Option<String>> },
    SetQuota { name: String, bytes_per_second: Option<u64> },
    DeleteRecords { topic: String, partition: u16, offset: Offset },
    ResetOffsets { group: usize, to_earliest: bool },
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Position {
    partition: u16,
    offset: Offset,
}

/// Returns all actions of the real run, in the order of time: the starts and stops of consumers in the dry run, which
/// is a simulation of the same experiment, and the scenario's commands.
pub(super) fn script(dry_run: &DryRun) -> Vec<TimedAction> {
    let setup = dry_run.world.setup();
    let mut script = dry_run.membership.clone();
    let mut partition_counts: BTreeMap<&str, u16> = setup
        .topics
        .iter()
        .map(|topic| (&*topic.name, topic.partitions))
        .collect();
    for (at_us, command) in commands(setup) {
        let mut action = translate(&command, setup).expect("`support::check` has accepted each command");
        if let Action::AddPartitions { topic, total, replicas } = &mut action
            && let Some(count) = partition_counts.get_mut(topic.as_str())
        {
            // The new partitions, from `count` up to `total`, get the replicas that they had in the simulation.
            let all = dry_run.replicas[topic.as_str()].iter().take((*total).into());
            *replicas = all.skip((*count).into()).cloned().collect();
            *count = (*count).max(*total);
        }
        script.push(TimedAction { at_us, action });
    }
    script.sort_by_key(|step| step.at_us);
    script
}

/// Returns the commands that the driver must play, with their times. First comes one at time 0 for each of the
/// [`INITIAL_SETTINGS`] that is not at its default. The scenario's script follows, except for changes to the workload
/// and to the set of consumers, which the plan copies from a simulated dry run.
pub(super) fn commands(setup: &Setup) -> Vec<(Micros, Command)> {
    let mut commands = Vec::new();
    for setting in INITIAL_SETTINGS {
        // A setting of topics or groups has a value for each of them.
        for index in 0..setup.names(setting.scope()).len() {
            let value = setting.read_of(Some(index), setup);
            if value != setting.default() {
                let command = setting.command(&value).expect("the setting can change during a run");
                commands.push((0, setup.addressed(command, index)));
            }
        }
    }
    let scripted = setup.commands.iter().filter(|(_, command)| {
        let (_addressee, inner) = command.split();
        !is_covered_by_dry_run(inner)
    });
    commands.extend(scripted.cloned());
    commands
}

/// Whether a command only changes the workload, or which consumers run and how.
fn is_covered_by_dry_run(command: &Command) -> bool {
    use Command::{Consumers, Distribution, Group, Key, Keys, Process, Rate, Send, Weights};
    match command {
        Rate(_) | Distribution(_) | Keys(_) | Weights(_) | Key(_) | Send { .. } | Consumers(_) | Group { .. } => true,
        Command::RedeployConsumers(_) => true,
        Process { node, fault } => matches!((node, fault), (NodeId::Consumer(_), ProcessFault::Start)),
        _ => false,
    }
}

/// Returns the action for a command, or `None` if the driver has none.
pub(super) fn translate(command: &Command, setup: &Setup) -> Option<Action> {
    let (name, command) = command.split();
    let scope = command.fact().scope();
    let index = setup.addressee(scope, name)?;
    match scope {
        Scope::Run => for_cluster(command),
        Scope::Topic => for_topic(command, setup.topics[index].name.clone(), setup),
        Scope::Group => for_group(command, index, setup),
    }
}

/// Translates a command that addresses no topic or group. `None` if the driver has no such action.
fn for_cluster(command: &Command) -> Option<Action> {
    Some(match command {
        &Command::Process { node, fault } => for_process(node, fault)?,
        &Command::Slow {
            consumer,
            processing_us,
        } => Action::SlowConsumer {
            consumer,
            processing_us,
        },
        &Command::Stall { consumer, stalled } => Action::StallConsumer { consumer, stalled },
        &Command::ClientQuota(_, rate) => Action::SetQuota {
            name: Setting::of_command(command).map(|(setting, _)| setting.to_string())?,
            // A rate of 0 removes the quota.
            bytes_per_second: (rate > 0).then_some(rate),
        },
        Command::Admin {
            call: AdminCall::AlterConfigs,
            resource,
            value,
        } => Action::AlterTopic {
            topic: resource.0.strip_prefix("topics/")?.to_owned(),
            configs: value.0.iter().cloned().collect(),
        },
        _ => return None,
    })
}

/// Translates a fault of a consumer, a broker or a controller. `None` if the driver has no such action.
fn for_process(node: NodeId, fault: ProcessFault) -> Option<Action> {
    let is_controller = match (node, fault) {
        (NodeId::Consumer(consumer), ProcessFault::Crash) => return Some(Action::CrashConsumer { consumer }),
        (NodeId::Consumer(consumer), ProcessFault::Stop) => return Some(Action::StopConsumer { consumer }),
        (NodeId::Broker(_), _) => false,
        (NodeId::Controller(_), _) => true,
        _ => return None,
    };
    let fault = match fault {
        ProcessFault::Crash => "CRASH",
        ProcessFault::Stop => "STOP",
        ProcessFault::Start => "START",
        ProcessFault::Pause => "PAUSE",
        ProcessFault::Resume => "RESUME",
        ProcessFault::LoseDisk => "LOSE_DISK",
        ProcessFault::PowerCut => return None,
    };
    Some(Action::ServerFault {
        number: node.number(),
        controller: is_controller,
        fault: fault.to_owned(),
    })
}

/// Translates a command for `topic`. `None` if the driver has no such action.
fn for_topic(command: &Command, topic: String, setup: &Setup) -> Option<Action> {
    Some(match command {
        &Command::AddPartitions(total) => Action::AddPartitions {
            topic,
            total,
            // `script` fills these in from the dry run.
            replicas: Vec::new(),
        },
        &Command::ElectLeaders { unclean } => Action::ElectLeaders { topic, unclean },
        &Command::DeleteRecords { partition, offset } => Action::DeleteRecords {
            topic,
            partition,
            offset,
        },
        Command::Reassign { partition, replicas } => Action::Reassign {
            topic,
            partition: *partition,
            replicas: replicas.iter().map(|broker| broker.0).collect(),
        },
        Command::Unclean(_) | Command::MinInsyncReplicas(_) | Command::Retention(_) | Command::CleanupPolicy(_) => {
            let (setting, value) = Setting::of_command(command)?;
            let configs = BTreeMap::from([(setting.to_string(), Some(value))]);
            Action::AlterTopic { topic, configs }
        }
        Command::ResetOffsets {
            group,
            to: ResetTo::All(to @ (OffsetSpec::Earliest | OffsetSpec::Latest)),
        } => Action::ResetOffsets {
            // The driver resets all topics of a group, but the command is for one. So the group must read only one.
            group: setup
                .find_group(group)
                .filter(|group| setup.topics_of(*group).len() == 1)
                .map(|group_index| group_index.0)?,
            to_earliest: *to == OffsetSpec::Earliest,
        },
        _ => return None,
    })
}

fn for_group(command: &Command, group: usize, setup: &Setup) -> Option<Action> {
    Some(match command {
        &Command::Downstream { down } => Action::SetOutage { group, down },
        &Command::FailurePercent(percent) => Action::SetFailurePercent { group, percent },
        Command::Poison(rules) if !rules.iter().any(|rule| rule.crash) => set_poison(group, rules),
        Command::Redrive(None) if setup.groups[group].application.has_dead_letters() => Action::Redrive { group },
        _ => return None,
    })
}

/// Returns the action that sets a group's poison pills: the records that it fails to process, by subject or by offset.
fn set_poison(group: usize, rules: &[Poison]) -> Action {
    let mut subjects = Vec::new();
    let mut positions = Vec::new();
    for rule in rules {
        match rule.what.clone() {
            PoisonTarget::Key(subject) => subjects.push(subject),
            PoisonTarget::Offset { partition, offset } => positions.push(Position { partition, offset }),
        }
    }
    Action::SetPoison {
        group,
        subjects,
        positions,
    }
}

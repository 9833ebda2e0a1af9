//! Checks the limits of commands, and the existence of their nodes.

use super::{SetupProblem, find_in, problem};
use crate::base::{BrokerIds, NodeId, NodeSet, System, TopicIndex};
use crate::command::{AdminCall, Command, ProcessFault};
use crate::setup::setting::{self, Redeployment, Setting};
use crate::setup::{Limits, Scope, Setup, checked_fields, decimal, write_action, write_action_for};
use crate::wire::UpgradeType;
use partitura_format::grouped_ascii;
use tiny_sort::stable::sort;

/// The maximum size of the value of a record that the user sends manually, in bytes.
pub(crate) const MAX_SENT_BYTES: usize = 1_000;

/// Checks whether the values of a command are within their limits.
///
/// # Errors
///
/// Returns the limit that the command exceeds.
pub fn check_command(command: &Command) -> Result<(), SetupProblem> {
    // A problem for which no setting is to blame.
    let wrong = |message| problem([], message);
    // A command can be addressed to one topic or group, as in `name/action`.
    let (name, command) = command.split();
    if let Some(name) = name {
        let shown = decimal::shorten(name);
        if !setting::is_group_name(name) {
            return wrong(format!("\"{shown}\" is not a valid topic or group name"));
        }
        if command.fact().scope() == Scope::Run {
            return wrong(format!("this action is not for one topic or group: leave out {shown}/"));
        }
    }
    // Without a setup, a node's number is checked against the highest that its kind can ever have. 0 rules a kind out,
    // and `u8::MAX` accepts any number.
    no_higher_than(command, "is not in the range", BrokerIds::PLAIN, |node| match node {
        NodeId::User | NodeId::External(_) => 0,
        NodeId::System(_) => u8::MAX,
        NodeId::ShareConsumer(_) => Limits::MAX_SHARE_CONSUMERS,
        NodeId::Controller(_) => Limits::MAX_CONTROLLERS,
        NodeId::Broker(_) => Limits::MAX_BROKERS,
        NodeId::Producer(_) => Limits::MAX_ALL_PRODUCERS,
        NodeId::Consumer(_) | NodeId::Relay(_) => u8::MAX,
    })?;

    // A command that changes a setting has that setting's limits.
    if let Some((setting, value)) = Setting::of_command(command) {
        return match setting.canonical(&value) {
            Ok(_) => Ok(()),
            Err(error) => problem([setting.name], error.to_string()),
        };
    }

    match command {
        Command::Send { key, value, .. } => {
            if let Some(Err(message)) = key.as_deref().map(setting::check_key) {
                return problem(["own.keys"], format!("send {message}"));
            }
            if value.len() > MAX_SENT_BYTES {
                let bytes = value.len();
                let message = format!("a record sent by hand must be at most {MAX_SENT_BYTES} bytes, not {bytes}");
                return problem(["value.bytes"], message);
            }
        }
        Command::RedeployProducers(fields) | Command::RedeployConsumers(fields) => {
            if let Err(message) = Redeployment::from_fields(command.fact().scope(), fields).map_err(String::from) {
                return wrong(message);
            }
        }
        Command::Admin { call, resource, value } => {
            // Messages start with the action's name, which is its text up to the first colon.
            let action = write_action(command).unwrap_or_default();
            let action = action.split(':').next().unwrap_or_default();
            // For these two calls, the resource is the kind of election or of update.
            if *call == AdminCall::ElectLeaders && !["preferred", "unclean"].contains(&resource.0.as_str()) {
                let kind = decimal::shorten(&resource.0);
                return wrong(format!("{action}: an election is preferred or unclean, not {kind}"));
            }
            if *call == AdminCall::UpdateFeatures && UpgradeType::ALL.iter().all(|kind| kind.name() != resource.0) {
                let kind = decimal::shorten(&resource.0);
                return wrong(format!(
                    "{action}: write upgrade, downgrade or unsafe-downgrade, not {kind}"
                ));
            }
            if let Err(message) = checked_fields(*call, value) {
                return wrong(format!("{action}: {message}"));
            }
        }
        Command::Process {
            node: node @ NodeId::Producer(_),
            fault:
                ProcessFault::Stop
                | ProcessFault::Pause
                | ProcessFault::Resume
                | ProcessFault::LoseDisk
                | ProcessFault::PowerCut,
        }
        | Command::Process {
            node: node @ NodeId::Consumer(_),
            fault: ProcessFault::LoseDisk | ProcessFault::PowerCut,
        } => return wrong(format!("that does not happen to {node}")),
        Command::Group { group, .. } | Command::ResetOffsets { group, .. } | Command::DeleteGroup { group }
            if !setting::is_group_name(group) =>
        {
            return wrong(format!(
                "a group's name is 1 to 249 letters, digits, dots, underscores or hyphens, not \"{}\"",
                decimal::shorten(group)
            ));
        }
        Command::TransactionalId { id, .. } if !setting::is_group_name(id) => {
            return wrong(format!(
                "a transactional id is 1 to 249 letters, digits, dots, underscores or hyphens, not \"{}\"",
                decimal::shorten(id)
            ));
        }
        Command::Cut { from, to, .. } | Command::Impair { from, to, .. }
            if *from == NodeSet::default() || *to == NodeSet::default() =>
        {
            return wrong("cut and impair need at least one node on each side".to_owned());
        }
        // A node set cannot tell the consumers above 64 apart: `LATE_CONSUMERS` stands for all of them.
        Command::Cut { from, to, .. } | Command::Impair { from, to, .. }
            if [from, to]
                .iter()
                .any(|set| set.parts().contains(&NodeSet::LATE_CONSUMERS)) =>
        {
            return wrong("cut and impair can name the consumers c1 to c64, or c for all of them".to_owned());
        }
        Command::Rack { rack, .. } | Command::AddBroker(Some(rack)) if !setting::is_group_name(rack) => {
            return wrong(format!(
                "a rack's name is letters, digits, dots, underscores or hyphens, not \"{}\"",
                decimal::shorten(rack)
            ));
        }
        Command::Reassign { replicas, .. } | Command::ReassignTopic(replicas) | Command::ReassignAll(replicas) => {
            if (1..replicas.len()).any(|index| replicas[..index].contains(&replicas[index])) {
                return wrong("reassign names a broker twice".to_owned());
            }
            if replicas.is_empty() {
                return wrong("reassign names no broker".to_owned());
            }
        }
        _ => {}
    }
    match beyond_limit(command) {
        Some(message) => wrong(message),
        None => Ok(()),
    }
}

/// Returns the message for the first value that exceeds its limit.
fn beyond_limit(command: &Command) -> Option<String> {
    let (form, arguments) = command.form()?;
    form.limits.iter().find_map(|limit| {
        let (name, value) = arguments.iter().find(|(name, _)| *name == limit.value)?;
        if limit.range.contains(&value.amount()?) {
            return None;
        }
        let unit = if name.ends_with("_us") { 1_000 } else { 1 };
        let min = grouped_ascii(limit.range.start() / unit);
        let max = grouped_ascii(limit.range.end() / unit);
        let message = limit.message.replacen("{}", &format!("{min} to {max}"), 1);
        Some(message.replacen("{}", &value.write(name), 1))
    })
}

/// Checks that the command's topic and nodes exist, and that the keys it creates stay within the limit. Any consumer
/// number up to the maximum is valid, because consumers can be added and removed.
///
/// # Errors
///
/// Returns a problem that names the missing node, or the number of keys if there are too many.
pub fn check_nodes(command: &Command, setup: &Setup) -> Result<(), SetupProblem> {
    let (name, command) = command.split();
    let is_for_topic = command.fact().scope() == Scope::Topic;
    let topic = if is_for_topic { name } else { None };
    // A command that names no topic is checked against the first one.
    match topic.map_or(Ok(0), |name| find_in(setup, Scope::Topic, name)) {
        // Check the limit on the number of keys.
        Ok(topic) => super::keying::live(command, setup, TopicIndex(topic))?,
        // The script creates the topic, so it is not in the setup.
        Err(_) if setup.commands.iter().any(|(_, other)| other.created_topic() == topic) => {}
        Err(error) => return problem(["more.topics", "topic"], error.to_string()),
    }

    // A fault needs its system to exist. A run with two regions always has the `Link` between them, and MirrorMaker is
    // then a valid target even if only the other region runs one.
    if let Command::Process {
        node: NodeId::System(system),
        ..
    } = command
        && !setup.has_system(*system)
        && !(*system == System::Mirror && setup.systems.has(System::Link))
    {
        let message = format!(
            "{}: {} does not have {}",
            write_action_for(command, &setup.broker_ids).unwrap_or_default(),
            if setup.systems.has(System::Link) {
                "the region east"
            } else {
                "the run"
            },
            system.title()
        );
        return problem(["service.topic"], message);
    }
    check_rack(command, setup)?;

    // 0 rules a kind of node out, and `u8::MAX` accepts any number.
    let highest_number = |node: NodeId| match node {
        NodeId::System(_) => u8::MAX,
        NodeId::User | NodeId::External(_) => 0,
        NodeId::ShareConsumer(_) => setup.share_consumer_count(),
        NodeId::Controller(_) => setup.controllers,
        NodeId::Broker(_) => setup.max_brokers(),
        NodeId::Producer(_) => setup.producer_count(),
        NodeId::Consumer(_) | NodeId::Relay(_) => u8::MAX,
    };
    // With an empty predicate, the message quotes the command.
    no_higher_than(command, "", &setup.broker_ids, highest_number)
}

/// Checks a command that names a rack: the brokers must have racks, and a fault must name one of them. An added broker
/// may bring a new rack.
fn check_rack(command: &Command, setup: &Setup) -> Result<(), SetupProblem> {
    let (Command::Rack { rack, .. } | Command::AddBroker(Some(rack))) = command else {
        return Ok(());
    };
    let added = setup.commands.iter().filter_map(|(_, other)| match other {
        Command::AddBroker(rack) => rack.as_deref(),
        _ => None,
    });
    let mut racks: Vec<&str> = setup.racks.iter().map(String::as_str).chain(added).collect();
    sort(&mut racks);
    racks.dedup();
    let wrong = if setup.racks.is_empty() {
        "the brokers have no rack: set racks, as racks = 3".to_owned()
    } else if matches!(command, Command::Rack { .. }) && !racks.contains(&rack.as_str()) {
        format!("there is no rack {rack}, only {}", racks.join(", "))
    } else {
        return Ok(());
    };
    let action = write_action_for(command, &setup.broker_ids).unwrap_or_default();
    problem(["racks"], format!("{action}: {wrong}"))
}

/// Checks that each node of the command has a number from 1 to `highest_number(node)`. The message is like `b13
/// {predicate} b1 to b12`, or quotes the command if `predicate` is empty. It names brokers by their `ids`.
fn no_higher_than(
    command: &Command,
    predicate: &str,
    ids: &BrokerIds,
    highest_number: impl Fn(NodeId) -> u8,
) -> Result<(), SetupProblem> {
    // Find the first node among the command's arguments that is out of range.
    let arguments = command.form().map_or(Vec::new(), |(_, arguments)| arguments);
    let Some(node) = arguments.iter().find_map(|(_, value)| value.missing(&highest_number)) else {
        return Ok(());
    };
    let first = ids.node(numbered(node, 1));
    let last = ids.node(numbered(node, highest_number(node)));
    let range = if first == last {
        first
    } else {
        format!("{first} to {last}")
    };
    let message = if predicate.is_empty() && highest_number(node) == 0 {
        let action = write_action_for(command, ids).unwrap_or_default();
        format!(
            "{action}: there is no {}, and no other node of its kind",
            ids.node(node)
        )
    } else if predicate.is_empty() {
        let action = write_action_for(command, ids).unwrap_or_default();
        format!("{action}: there is no {}, only {range}", ids.node(node))
    } else {
        format!("{node} {predicate} {range}")
    };
    match node {
        NodeId::Broker(_) => problem(["brokers"], message),
        NodeId::Controller(_) => problem(["controllers"], message),
        NodeId::ShareConsumer(_) => problem(["share.groups"], message),
        _ => problem(["producers"], message),
    }
}

/// Returns the node of the same kind with the number `n`.
fn numbered(node: NodeId, n: u8) -> NodeId {
    match node {
        NodeId::User | NodeId::System(_) => node,
        NodeId::External(_) => NodeId::External(n),
        NodeId::ShareConsumer(_) => NodeId::ShareConsumer(n),
        NodeId::Controller(_) => NodeId::Controller(n),
        NodeId::Broker(_) => NodeId::Broker(n),
        NodeId::Producer(_) => NodeId::Producer(n),
        NodeId::Consumer(_) => NodeId::Consumer(n),
        NodeId::Relay(_) => NodeId::Relay(n),
    }
}

//! A changed setting as a command, or as lines of the file that was pasted.

use super::Block;
use super::commands::{SERVER, StepInstructions, for_each, names, shell, text};
use super::shared_step::SharedStep;
use crate::client_check::number_or_default;
use crate::cluster::{ClientLibrary, Role, Settings, Topic, ValueOrigin};
use crate::phrases;
use crate::remedy_plan::{Step, Subject};
use crate::report::Report;
use crate::risk::broker_settings;
use crate::state::{TopicOrigin, TopicState};
use partitura_engine::setup::Setting;
use partitura_format::{for_count, joined};
use std::collections::BTreeSet;

const MINIMUM: &str = Setting::MIN_INSYNC_REPLICAS.name;
const OFFSETS_REPLICATION_FACTOR: &Setting = Setting::OFFSETS_TOPIC_REPLICATION_FACTOR;

/// Kafka's name for a setting, and its new value.
type NewValue<'v> = (&'v str, &'v str);

/// The source of a dynamic setting's previous value, which decides how to undo the change.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum PreviousValue<'v> {
    Own(&'v str),
    Inherited,
    /// The source is unknown, because a describe also prints the values that a topic inherits from the brokers.
    NotKnown,
}

impl<'v> PreviousValue<'v> {
    /// Finds the source of the previous value of the setting `name`. `earlier` are the preceding steps of this topic's
    /// remedy.
    pub(super) fn new(topic: &'v Topic, name: &str, earlier: &'v [Step]) -> Self {
        let before = new_values(earlier).into_iter().rfind(|(set, _)| *set == name);
        let notation = &topic.settings.notation;
        // If a file manages the topic, the undo only restores a value that came from that file.
        let own = topic
            .settings
            .get(name)
            .filter(|own| notation.owner().is_none() || own.notation == *notation);
        match (before, own.map(|own| (own.origin, own.value.as_str()))) {
            (Some((_, value)), _) => Self::Own(value),
            (None, None | Some((ValueOrigin::Inherited, _))) => Self::Inherited,
            (None, Some((ValueOrigin::Printed, _))) => Self::NotKnown,
            (None, Some((_, value))) => Self::Own(value),
        }
    }
}

/// Returns the instructions for a step that changes a setting.
pub(super) fn parts(report: &Report, subject: Subject, new: NewValue, shared: &SharedStep) -> StepInstructions {
    if let Some(first) = shared
        .topics
        .first()
        .and_then(|topic| report.cluster.topics.get(&topic.name))
    {
        return if fits_brokers(report, &shared.topics, new) {
            of_brokers(report, &[new])
        } else {
            of_topics(first, shared, new)
        };
    }
    let (earlier, from_here) = shared.steps.split_at(shared.index);
    let earlier = new_values(earlier);
    let from_here = new_values(from_here);
    // The first step lists all settings together, because a producer may refuse to start with only some of them.
    if !earlier.is_empty() {
        return StepInstructions::default();
    }
    let client = match subject {
        Subject::Client(index) => report.cluster.clients.iter().nth(index),
        _ => None,
    };
    let Some(client) = client else {
        return of_brokers(report, &from_here);
    };
    let mut parts = in_file(&client.settings, &phrases::client(client), &from_here);
    if client.library == ClientLibrary::Librdkafka {
        parts.check = vec![text("With debug=conf, librdkafka logs its settings when it starts.")];
    }
    parts
}

fn new_values(steps: &[Step]) -> Vec<NewValue<'_>> {
    let values = steps.iter().filter_map(|step| match step {
        Step::Set { name, value, .. } => Some((*name, value.as_str())),
        _ => None,
    });
    values.collect()
}

/// Whether setting `min.insync.replicas` once in the broker configuration fixes these topics and harms no other.
fn fits_brokers(report: &Report, topics: &[&TopicState], (name, value): NewValue) -> bool {
    let Some(minimum) = value.parse::<usize>().ok().filter(|_| name == MINIMUM) else {
        return false;
    };
    let inherits = |topic: &TopicState| {
        let pasted = report.cluster.topics.get(&topic.name);
        pasted.is_some_and(|pasted| pasted.settings.get(name).is_none())
    };
    let remedied: BTreeSet<&String> = topics.iter().map(|topic| &topic.name).collect();
    let fits = |topic: &TopicState| match remedied.contains(&topic.name) {
        true => inherits(topic),
        false => !inherits(topic) || (topic.min_isr_or_default()..topic.fewest_replicas()).contains(&minimum),
    };
    let mut all = report.state.topics.iter();
    topics.len() > 1
        && report.cluster.brokers.is_declared
        && offsets_replication_factor(report) > minimum
        && all.all(|topic| topic.origin == TopicOrigin::Declared && fits(topic))
}

fn offsets_replication_factor(report: &Report) -> usize {
    number_or_default(
        &broker_settings(&report.cluster, &report.state),
        OFFSETS_REPLICATION_FACTOR,
    ) as usize
}

/// Returns the instructions to change a setting of the topics in `shared`. `first` is the first of them, and all use
/// its notation.
fn of_topics(first: &Topic, shared: &SharedStep, (name, value): NewValue) -> StepInstructions {
    let notation = &first.settings.notation;
    let topics = &shared.topics;
    let former = PreviousValue::new(first, name, &shared.steps[..shared.index]);
    let mut parts = match notation.owner() {
        Some(owner) => {
            let names = names(topics);
            let line = |value| Block::Code(notation.block(&notation.key(name), value));
            let each = for_count(topics.len(), "", "each of ");
            StepInstructions {
                change: vec![text(format!("For {each}{names}, set this in {owner}:")), line(value)],
                check: Vec::new(),
                undo: match former {
                    PreviousValue::Own(before) => vec![text(format!("For {each}{names}:")), line(before)],
                    _ => vec![text(format!("Remove {name} from {names} again."))],
                },
            }
        }
        None => with_tool(topics, (name, value), former),
    };
    if shared.has_replicas_next() {
        let why = "Lower the minimum first. A new replica counts for it at once, so writes would stop until that \
                   replica is in sync.";
        parts.change.insert(0, text(why));
    }
    parts
}

/// Returns the instructions to change broker settings. A broker default for topics can also be dynamic, and then
/// overrides every file (KIP-226). With eligible leader replicas, a cluster always has a dynamic `min.insync.replicas`,
/// which it first takes from the active controller.
pub(super) fn of_brokers(report: &Report, new: &[NewValue]) -> StepInstructions {
    let settings = &report.cluster.brokers.settings;
    let mut parts = in_file(settings, "each broker and controller", new);
    let value = |name: &str| new.iter().find(|(set, _)| *set == name)?.1.parse::<usize>().ok();
    let replicas = value(OFFSETS_REPLICATION_FACTOR.name).unwrap_or_else(|| offsets_replication_factor(report));
    if value(MINIMUM) >= Some(replicas) {
        let replicas = phrases::replica_count(replicas);
        let first = format!("__consumer_offsets gets this minimum, too, and has only {replicas}. Give it 3 first.");
        parts.change.insert(0, text(first));
    }
    for new in new.iter().filter(|(name, _)| Role::Topic.settings().contains(name)) {
        let dynamic = with_tool(&[], *new, PreviousValue::NotKnown);
        parts.change.push(text(format!(
            "A cluster that runs already can have a dynamic {}, which wins over the files. Set that, too. It counts \
             at once for each topic without its own, so first make sure that all replicas are in sync.",
            new.0
        )));
        parts.change.extend(dynamic.change);
        parts.undo.extend(dynamic.undo);
    }
    parts
}

/// Returns the `kafka-configs` commands that change a setting of `topics`, or the brokers' default if `topics` is
/// empty.
fn with_tool(topics: &[&TopicState], (name, value): NewValue, former: PreviousValue) -> StepInstructions {
    // `command` gets the `kafka-configs.sh` call for one entity, and the name of the file that saves the old value.
    let commands = |command: &dyn Fn(&str, &str) -> String| {
        let of = |entity: &str, label: &str| {
            command(
                &format!("kafka-configs.sh {SERVER} --entity-type {entity}"),
                &format!("./{label}-{name}-before.txt"),
            )
        };
        match topics {
            [] => shell(of("brokers --entity-default", "brokers")),
            _ => for_each(topics, |topic| of(&format!("topics --entity-name {topic}"), topic)),
        }
    };
    let add = |tool: &str, value: &str| format!("{tool} --alter --add-config {name}={value}");
    let delete = |tool: &str| format!("{tool} --alter --delete-config {name}");
    let change = commands(&|tool, file| match former {
        // Two warnings can have the same remedy. The second must not overwrite the value that the first has saved.
        PreviousValue::NotKnown => format!("[ -s {file} ] || {tool} --describe > {file}\n{}", add(tool, value)),
        _ => add(tool, value),
    });
    let undo = commands(&|tool, file| match former {
        PreviousValue::Own(before) => add(tool, before),
        PreviousValue::Inherited => delete(tool),
        PreviousValue::NotKnown => format!(
            "if before=$(grep -o '^ *{name}=[^ ]*' {file}); then\n  {tool} --alter --add-config $before\nelse\n  \
             {}\nfi",
            delete(tool)
        ),
    });
    let why =
        format!("The paste does not say where {name} was set. The saved file shows it, and this reads that file.");
    let why = (former == PreviousValue::NotKnown).then(|| text(why));
    StepInstructions {
        change: vec![change],
        check: Vec::new(),
        undo: why.into_iter().chain([undo]).collect(),
    }
}

/// Returns the instructions for settings that a process reads at startup. A setting that is not set yet goes into the
/// file that has the others.
fn in_file(settings: &Settings, whose: &str, new: &[NewValue]) -> StepInstructions {
    let these = for_count(new.len(), "this", "all of these");
    let names = joined(new.iter().map(|(name, _)| *name), " and ");
    let mut parts = StepInstructions {
        change: vec![text(format!(
            "Set {these} for {whose}. Then restart one process after the other."
        ))],
        check: vec![text(format!(
            "Java's brokers and clients log their settings when they start. Look for {names} there."
        ))],
        undo: Vec::new(),
    };
    let mut has_placeholder = false;
    for (name, value) in new {
        let own = settings.get(name).filter(|own| own.origin != ValueOrigin::Default);
        let notation = own.map_or(&settings.notation, |own| &own.notation);
        let key = own.map_or_else(|| notation.key(name), |own| own.key.clone());
        let line = |value: &str| Block::Code(notation.block(&key, value));
        parts.change.push(line(value));
        parts
            .undo
            .push(own.map_or_else(|| text(format!("Remove {key} again.")), |own| line(&own.value)));
        has_placeholder |= own.is_some_and(|own| own.origin == ValueOrigin::Placeholder);
    }
    let placeholder = "Your file has a placeholder there. Look for a variable that fills it, too.";
    parts.change.extend(has_placeholder.then(|| text(placeholder)));
    parts
}

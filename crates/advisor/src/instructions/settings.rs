//! A changed setting as a command, or as lines of the file that was pasted.

use super::Block;
use super::commands::{Parts, SERVER, describe_topic, shell, text};
use crate::cluster::{ClientLibrary, Role, SettingValue, Settings, Topic, ValueOrigin};
use crate::cure::{Step, Subject};
use crate::report::Report;
use crate::state::TopicOrigin;
use crate::words;
use partitura_words::{for_count, joined};

/// Kafka's name, and the new value.
type NewValue<'v> = (&'v str, &'v str);

/// Where a dynamic setting had its value from. That decides its undoing.
#[derive(Clone, Copy)]
enum Former<'v> {
    Own(&'v str),
    Inherited,
    /// A describe also prints the values that a topic has from its brokers.
    NotKnown,
}

impl<'v> Former<'v> {
    fn new(before: Option<&'v str>, pasted: Option<&'v SettingValue>) -> Self {
        match (before, pasted.map(|pasted| (pasted.origin, pasted.value.as_str()))) {
            (Some(value), _) => Self::Own(value),
            (None, None | Some((ValueOrigin::Inherited, _))) => Self::Inherited,
            (None, Some((ValueOrigin::Printed, _))) => Self::NotKnown,
            (None, Some((_, value))) => Self::Own(value),
        }
    }
}

/// The parts of the step at a place of its cure.
pub(super) fn parts(report: &Report, subject: Subject, new: NewValue, steps: &[Step], place: usize) -> Parts {
    let topic = match subject {
        Subject::Topic(place) => Some(&report.state.topics[place]).filter(|topic| topic.origin != TopicOrigin::StandIn),
        _ => None,
    };
    let (earlier, from_here) = (new_values(&steps[..place]), new_values(&steps[place..]));
    if let Some(topic) = topic.and_then(|topic| report.cluster.topics.get(&topic.name)) {
        let before = earlier
            .iter()
            .rev()
            .find(|(name, _)| *name == new.0)
            .map(|(_, value)| *value);
        let has_copies_next = matches!(steps.get(place + 1), Some(Step::AddCopies { .. }));
        return of_topic(topic, new, before, has_copies_next);
    }
    // A process reads its settings together. With only some of them, a producer may refuse to start.
    if !earlier.is_empty() {
        return Parts::default();
    }
    let client = match subject {
        Subject::Client(place) => report.cluster.clients.iter().nth(place),
        _ => None,
    };
    let Some(client) = client else {
        return of_brokers(report, &from_here);
    };
    let mut parts = in_file(&client.settings, &words::client(client), &from_here);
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

/// `before` is the value that an earlier step of the same cure has set.
fn of_topic(topic: &Topic, (name, value): NewValue, before: Option<&str>, has_copies_next: bool) -> Parts {
    let (own, notation) = (topic.settings.get(name), &topic.settings.notation);
    let mut parts = match notation.owner() {
        Some(owner) => {
            let line = |value| Block::Code(notation.block(&notation.key(name), value));
            let written = own
                .filter(|own| own.notation == *notation)
                .map(|own| own.value.as_str());
            let removed = || text(format!("Remove {name} from {} again.", topic.name));
            Parts {
                change: vec![text(format!("For {}, set this in {owner}:", topic.name)), line(value)],
                check: Vec::new(),
                undo: vec![before.or(written).map_or_else(removed, line)],
            }
        }
        None => {
            let entity = format!("--entity-type topics --entity-name {}", topic.name);
            with_tool(&entity, &topic.name, (name, value), Former::new(before, own))
        }
    };
    if has_copies_next {
        let why = "Lower the minimum first. A new copy counts for it at once, so writes would stop until that copy is \
                   in sync.";
        parts.change.insert(0, text(why));
    }
    parts.check.push(describe_topic(&topic.name));
    parts
}

/// The brokers' defaults for topics can be dynamic, too, and such a value wins over each file (KIP-226). With eligible
/// leader replicas, a cluster always has one for `min.insync.replicas`, which it first takes from the active
/// controller.
pub(super) fn of_brokers(report: &Report, new: &[NewValue]) -> Parts {
    let settings = &report.cluster.brokers.settings;
    let mut parts = in_file(settings, "each broker and controller", new);
    for new in new.iter().filter(|(name, _)| Role::Topic.settings().contains(name)) {
        let dynamic = with_tool(
            "--entity-type brokers --entity-default",
            "brokers",
            *new,
            Former::NotKnown,
        );
        parts.change.push(text(format!(
            "A cluster that runs already can have a dynamic {}, which wins over the files. Set that, too. It counts \
             at once for each topic without its own, so first make sure that all copies are in sync.",
            new.0
        )));
        parts.change.extend(dynamic.change);
        parts.undo.extend(dynamic.undo);
    }
    parts
}

/// `entity` is what `kafka-configs` changes, and `label` its name in the name of a file.
fn with_tool(entity: &str, label: &str, (name, value): NewValue, former: Former) -> Parts {
    let tool = format!("kafka-configs.sh {SERVER} {entity}");
    let add = |value: &str| format!("{tool} --alter --add-config {name}={value}");
    let delete = format!("{tool} --alter --delete-config {name}");
    let (change, undo) = match former {
        Former::Own(before) => (add(value), vec![shell(add(before))]),
        Former::Inherited => (add(value), vec![shell(delete)]),
        Former::NotKnown => {
            let file = format!("./{label}-{name}-before.txt");
            let why = format!(
                "The paste does not say where {name} was set. The saved file shows it, and this reads that file."
            );
            let undo = format!(
                "if before=$(grep -o '^ *{name}=[^ ]*' {file}); then\n  {tool} --alter --add-config $before\nelse\n  \
                 {delete}\nfi"
            );
            // Two warnings can have the same cure. The second must not overwrite what the first has saved.
            let save = format!("[ -s {file} ] || {tool} --describe > {file}");
            (format!("{save}\n{}", add(value)), vec![text(why), shell(undo)])
        }
    };
    Parts {
        change: vec![shell(change)],
        check: Vec::new(),
        undo,
    }
}

/// Settings that a process reads when it starts. One that is not there goes into the file that has the others.
fn in_file(settings: &Settings, whose: &str, new: &[NewValue]) -> Parts {
    let these = for_count(new.len(), "this", "all of these");
    let names = joined(new.iter().map(|(name, _)| *name), " and ");
    let mut parts = Parts {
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

//! Notes about salts, poison pills and slow records that select no record.

use crate::apps::application::{Poison, PoisonTarget, SlowTarget};
use crate::apps::workload::KeyRule;
use crate::base::TopicIndex;
use crate::command::{AdminCall, Command};
use crate::setup::Setup;

/// Returns a note for each key or partition that a salt, `slow.records` or a poison pill names, but that no record of
/// the scenario has.
#[must_use]
pub fn unknown_targets(setup: &Setup) -> Vec<String> {
    let mut notes = Vec::new();
    for (index, topic) in setup.indexed_topics() {
        let from_script = setup.commands_for(index).filter_map(|(_, command)| match command {
            Command::Key(rule) => Some(rule),
            _ => None,
        });
        for rule in [&topic.workload.key].into_iter().chain(from_script) {
            let (what, named) = match rule {
                KeyRule::Salt { only, .. } => ("salt", Vec::from_iter(only)),
                KeyRule::PerSubject(rules) => ("rule", Vec::from_iter(rules.iter().map(|(subject, _)| subject))),
                _ => continue,
            };
            for key in named.into_iter().filter(|key| !may_have_key(setup, index, key)) {
                notes.push(format!(
                    "the {what} for {key} has no effect: no record of {} has that key",
                    topic.name
                ));
            }
        }
    }

    for (index, group) in setup.indexed_groups() {
        let from_script = setup.commands.iter().flat_map(|(_, command)| match command.split() {
            (name, Command::Poison(rules)) if setup.addressed_group(name) == Some(index) => &rules[..],
            _ => &[],
        });
        let topics = setup.topics_of(index);
        if let Some(slow) = &group.application.slow_records
            && let SlowTarget::Key(key) = &slow.target
            && !topics.iter().any(|topic| may_have_key(setup, *topic, key))
        {
            notes.push(format!("slow.records has no effect: no record has the key {key}"));
        }
        notes.extend(
            group
                .downstream
                .poison
                .iter()
                .chain(from_script)
                .filter_map(|rule| poison_note(setup, &topics, rule)),
        );
    }
    notes.dedup();
    notes
}

/// Returns a note if the poison pill names a key or a partition that none of `topics` can have.
fn poison_note(setup: &Setup, topics: &[TopicIndex], rule: &Poison) -> Option<String> {
    match &rule.what {
        PoisonTarget::Key(key) if !topics.iter().any(|topic| may_have_key(setup, *topic, key)) => Some(format!(
            "the poison pill for {key} has no effect: no record has that key"
        )),
        PoisonTarget::Offset { partition, .. }
            if !topics.iter().any(|topic| may_have_partition(setup, *topic, *partition)) =>
        {
            Some(format!(
                "the poison pill in partition {partition} has no effect: there is no such partition"
            ))
        }
        _ => None,
    }
}

/// Whether a record of the topic can have `key`. Returns `true` if the setup does not tell.
fn may_have_key(setup: &Setup, index: TopicIndex, key: &str) -> bool {
    let topic = &setup.topics[index];
    // The setup does not tell which keys other writers use.
    let has_other_writers = topic.producers == 0
        || setup.serves_clients
        || setup.systems.service_topic == topic.name
        || setup
            .groups
            .iter()
            .any(|group| group.application.has_output_to(&topic.name))
        || has_admin_call(setup, AdminCall::Produce);
    let is_sent_later = setup.commands_for(index).any(|(_, command)| match command {
        Command::Keys(keys) => keys.iter().any(|other| other == key),
        Command::Send { key: sent, .. } => sent.as_deref() == Some(key),
        _ => false,
    });

    has_other_writers
        || is_sent_later
        || topic.workload.keys.iter().any(|other| other == key)
        || topic.workload.listed.iter().any(|event| event.key == key)
}

fn may_have_partition(setup: &Setup, topic: TopicIndex, partition: u16) -> bool {
    let is_added = |(_, command): (_, &Command)| matches!(command, Command::AddPartitions(count) if *count > partition);
    partition < setup.topics[topic].partitions
        || setup.commands_for(topic).any(is_added)
        || has_admin_call(setup, AdminCall::CreatePartitions)
}

fn has_admin_call(setup: &Setup, wanted: AdminCall) -> bool {
    setup
        .commands
        .iter()
        .any(|(_, command)| matches!(command, Command::Admin { call, .. } if *call == wanted))
}

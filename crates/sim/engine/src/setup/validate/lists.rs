//! Checks the lists of topics and groups: their names and their totals.

use super::{SetupProblem, problem};
use crate::apps::application::ConsumerRole;
use crate::base::{GroupIndex, into_message};
use crate::command::Command;
use crate::server::coordinator::{OFFSETS_TOPIC, TRANSACTIONS_TOPIC};
use crate::setup::decimal::shorten;
use crate::setup::{Limits, Scope, Setup, nearest, suggestion_suffix};

/// The maximum number of consumers of retry topics and dead-letter topics. Consumer numbers end at 255, and some must
/// be left for consumers that start later.
const MAX_SIDE_CONSUMERS: usize = 64;

/// Why a name does not refer to a topic or a group.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)] // The messages explain the fields.
pub enum LookupError {
    /// Nothing has this name.
    #[error("there is no {} {name}{}", scope.name(), suggestion_suffix(suggestion.as_deref()))]
    Unknown {
        scope: Scope,
        name: String,
        suggestion: Option<String>,
    },
    /// A topic is needed, but the name is a group's.
    #[error("{0} is a group, but this needs a topic")]
    IsGroup(String),
    /// A group is needed, but the name is a topic's.
    #[error("{0} is a topic, but this needs a group")]
    IsTopic(String),
    /// The group is only a placeholder for a topic that no group reads, so it has no settings of its own.
    #[error("add {0} to more.groups to give it settings")]
    UndeclaredGroup(String),
}

into_message!(LookupError);

/// Returns the index of a topic or group in `names`.
///
/// # Errors
///
/// Returns [`LookupError::Unknown`], with the most similar name.
pub fn find_named(scope: Scope, name: &str, names: &[&str]) -> Result<usize, LookupError> {
    let index = names.iter().position(|known| *known == name);
    index.ok_or_else(|| LookupError::Unknown {
        scope,
        name: shorten(name),
        suggestion: nearest(name, names.iter().copied()).map(str::to_owned),
    })
}

/// Returns the index of a topic or group in the setup.
pub(crate) fn find_in(setup: &Setup, scope: Scope, name: &str) -> Result<usize, LookupError> {
    find_named(scope, name, &setup.names(scope)).map_err(|unknown| match scope {
        Scope::Topic if setup.find_group(name).is_some() => LookupError::IsGroup(name.to_owned()),
        Scope::Group if setup.find_topic(name).is_some() => LookupError::IsTopic(name.to_owned()),
        Scope::Group if is_missing_group(setup, name) => LookupError::UndeclaredGroup(name.to_owned()),
        _ => unknown,
    })
}

fn is_missing_group(setup: &Setup, name: &str) -> bool {
    setup.missing_groups().iter().any(|(_, missing)| missing == name)
}

/// Checks that topic names and group names are unique, including those for retries and dead letters.
pub(super) fn names(setup: &Setup) -> Result<(), SetupProblem> {
    let mut topics: Vec<String> = setup.topics.iter().map(|topic| topic.name.clone()).collect();
    let mut groups: Vec<String> = setup.share_groups().map(|(_, group)| group.name.clone()).collect();
    topics.extend([OFFSETS_TOPIC, TRANSACTIONS_TOPIC].map(str::to_owned));
    for (index, group) in setup.indexed_groups() {
        groups.push(group.name_for(ConsumerRole::Main));
        topics.extend(setup.internal_changelog(index));
        for role in group.side_roles() {
            let topic = setup.topic_for(index, role);
            // Several groups may share a retry topic, but it must not have the name of one of the setup's own topics.
            let derived_topics = &topics[setup.topics.len()..];
            let is_shared = group.shares_topic_for(role) && derived_topics.contains(&topic);
            if !is_shared {
                topics.push(topic);
            }
            groups.push(group.name_for(role));
        }
    }

    let first_duplicate = |names: &[String]| (1..names.len()).find(|index| names[..*index].contains(&names[*index]));
    if let Some(duplicate_index) = first_duplicate(&topics) {
        return problem(
            ["more.topics", "topic"],
            format!(
                "two topics are called {}: each needs its own name",
                topics[duplicate_index]
            ),
        );
    }
    // Names that differ only in `.` and `_` collide in metrics (`Topic.hasCollision`).
    let unified: Vec<String> = topics.iter().map(|name| name.replace('.', "_")).collect();
    if let Some(duplicate_index) = first_duplicate(&unified) {
        return problem(
            ["more.topics", "topic"],
            format!(
                "Kafka refuses {}: it differs from another topic only in . and _",
                topics[duplicate_index]
            ),
        );
    }
    if let Some(duplicate_index) = first_duplicate(&groups) {
        return problem(
            ["more.groups", "share.groups", "group.id"],
            format!(
                "two groups are called {}: each needs its own name",
                groups[duplicate_index]
            ),
        );
    }

    let sinks = setup.groups.iter().map(|group| group.downstream.name.clone());
    let sinks: Vec<String> = sinks.filter(|name| !name.is_empty()).collect();
    if let Some(duplicate_index) = first_duplicate(&sinks) {
        let message = format!(
            "two groups write {}, but a sink is simulated for one",
            sinks[duplicate_index]
        );
        return problem(["sink.name"], message);
    }
    // The topic that is compared with other message brokers must exist, if one is named.
    match setup.systems.others.topic.as_str() {
        "" => Ok(()),
        topic => is_topic(setup, "queue.topic", topic),
    }
}

fn is_topic(setup: &Setup, setting: &'static str, name: &str) -> Result<(), SetupProblem> {
    match find_in(setup, Scope::Topic, name) {
        Ok(_) => Ok(()),
        Err(error) => problem([setting, "more.topics", "topic"], format!("{setting}: {error}")),
    }
}

/// Checks the limits that hold for all topics or groups together.
pub(super) fn totals(setup: &Setup) -> Result<(), SetupProblem> {
    let mut partitions = 0;
    let mut consumers = 0;
    let mut side_consumers = 0;
    for topic in &setup.topics {
        partitions += usize::from(topic.partitions);
    }
    for group in &setup.groups {
        consumers += usize::from(group.consumers);
        for role in group.side_roles() {
            side_consumers += usize::from(group.consumers_for(role));
        }
    }
    #[rustfmt::skip]
    let totals = [
        ("partitions", "partitions", partitions, Limits::MAX_PARTITIONS.into()),
        ("producers", "producers", setup.producer_count().into(), Limits::MAX_ALL_PRODUCERS.into()),
        ("consumers", "consumers", consumers, Limits::MAX_CONSUMERS.into()),
        ("retry.consumers", "consumers of retries and dead letters", side_consumers, MAX_SIDE_CONSUMERS),
        ("share.groups", "share consumers", setup.share_consumer_count().into(), Limits::MAX_SHARE_CONSUMERS.into()),
    ];
    match totals.into_iter().find(|(_, _, total, max)| total > max) {
        Some((setting, what, total, max)) => {
            problem([setting], format!("a run can have {max} {what} in all, not {total}"))
        }
        None => Ok(()),
    }
}

/// Checks the topics that a group reads.
pub(super) fn subscription(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let consumer = &setup.groups[group].consumer;
    consumer
        .topics
        .iter()
        .try_for_each(|name| is_topic(setup, "group.topics", name))?;
    if consumer.topics.len() > 1 && setup.groups[group].application.forwards_records() {
        let message = "retry topics and dead letters are simulated only for a group that reads one topic";
        return problem(["failure.policy", "group.topics"], message.to_owned());
    }
    Ok(())
}

/// Returns the names of all groups, including those that the script creates.
pub fn all_groups(setup: &Setup) -> Vec<&str> {
    let mut names = setup.names(Scope::Group);
    for (_, command) in &setup.commands {
        if let (_, Command::Group { group, .. }) = command.split()
            && !names.contains(&group.as_str())
        {
            names.push(group);
        }
    }
    names
}

/// Checks that the number of groups, including those that the script creates, is within the limit.
pub fn check_group_count(setup: &Setup) -> Result<(), SetupProblem> {
    let groups = all_groups(setup).len();
    let max = Limits::MAX_GROUPS;
    if groups > max {
        return problem(["more.groups"], format!("a run can have {max} groups, not {groups}"));
    }
    Ok(())
}

/// Whether `command` may create the group `name`: a new topic comes with a group, and a console consumer can use a new
/// one.
fn may_create_group(command: &Command, name: &str) -> bool {
    matches!(command, Command::Admin { call: crate::command::AdminCall::OpenConsumer, resource, .. } if resource.0 == name)
        || command
            .created_topic()
            .is_some_and(|topic| name.strip_suffix("-readers") == Some(topic))
}

/// Checks that a script's command is for a group that the setup has or the script creates. This is separate from
/// [`check_nodes`](super::check_nodes), because the user can create more groups during a run.
pub fn check_group(command: &Command, setup: &Setup) -> Result<(), SetupProblem> {
    if let (Some(name), action) = command.split()
        && action.fact().scope() == Scope::Group
        && !all_groups(setup).contains(&name)
        && !is_missing_group(setup, name)
        && !setup.commands.iter().any(|(_, other)| may_create_group(other, name))
        && let Err(error) = find_in(setup, Scope::Group, name)
    {
        return problem(["more.groups", "group.id"], error.to_string());
    }
    Ok(())
}

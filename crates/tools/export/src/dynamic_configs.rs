//! The configs that were set during a run with `kafka-configs` or `kafka-topics --config`.

use crate::lines::CommentedFile;
use crate::topics::alter;
use partitura_engine::base::GroupIndex;
use partitura_engine::setup::Setup;
use partitura_engine::wire::{HIDDEN_VALUE, unescape_entity_name};
use partitura_format::joined;
use shell_words::quote;

/// Writes a command for each resource of `configs`, which are sorted by resource.
pub(crate) fn write(lines: &mut CommentedFile, setup: &Setup, configs: &[[&str; 3]]) {
    if configs.is_empty() {
        return;
    }
    lines.paragraph("The configs that were set while the cluster ran.");
    for of_resource in configs.chunk_by(|one, next| one[0] == next[0]) {
        let [resource, ..] = of_resource[0];
        let mut set = Vec::new();
        for [_, name, value] in of_resource {
            if is_secret(name, value) {
                lines.comment(&format!(
                    "{name} of {resource} is left out, because the run keeps no secrets."
                ));
            } else if !is_created(resource, setup) {
                lines.comment(&format!(
                    "{name} of {resource} is left out, because this script does not create that."
                ));
            } else if value.is_empty() || value.contains(',') {
                set.push((*name, format!("[{value}]")));
            } else {
                set.push((*name, (*value).to_owned()));
            }
        }
        if !set.is_empty() {
            alter(lines, &entity_options(resource), &set);
        }
    }
}

/// Whether the run has only a stand-in for the value.
fn is_secret(name: &str, value: &str) -> bool {
    name.starts_with("SCRAM") || value == HIDDEN_VALUE
}

/// Whether the resource exists once the script has run. Only a topic must be created first.
fn is_created(resource: &str, setup: &Setup) -> bool {
    let Some(name) = resource.strip_prefix("topics/") else {
        return true;
    };
    let is_side_topic = |group: GroupIndex| {
        let mut roles = setup.groups[group].side_roles().into_iter();
        !setup.reads_only_deleted_topics(group) && roles.any(|role| setup.topic_for(group, role) == name)
    };
    setup.topics.iter().any(|topic| topic.name == name && !topic.is_deleted) || setup.group_indexes().any(is_side_topic)
}

/// Turns a resource such as `users/anna/clients/` into options. An empty name is the default of its type.
fn entity_options(resource: &str) -> String {
    let parts = Vec::from_iter(resource.split('/'));
    let entity = |[kind, name]: &[&str; 2]| match *name {
        "" => format!("{kind} --entity-default"),
        _ => format!("{kind} --entity-name {}", quote(&unescape_entity_name(name))),
    };
    joined(parts.as_chunks().0.iter().map(entity), " --entity-type ")
}

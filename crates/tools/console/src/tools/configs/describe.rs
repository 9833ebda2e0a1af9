//! `kafka-configs --describe`.

use super::values::{broker_configs, group_configs, topic_configs};
use super::{Entity, quotas};
use crate::call::Call;
use crate::hash_order::{names_by_hash, sorted};
use crate::thrown::{JavaException, Outcome, Stop};
use crate::tools::groups::group_names;
use partitura_engine::wire::AdminApi;
use partitura_format::joined;

/// Runs `--describe`: prints the configs of the named entity, or of all entities of its type. Without `--all`, only the
/// dynamic configs are printed. Only quotas can have a second entity.
pub(super) fn describe(call: &Call, entities: &[Entity]) -> Outcome {
    let entity = &entities[0];
    if entity.has_quotas() {
        return quotas::describe(call, entities);
    }
    let is_all = call.options.has("all");
    let configured_groups = call
        .image()
        .configs
        .all()
        .iter()
        .filter_map(|entry| entry.resource.strip_prefix("groups/"));
    // All entities of this type, and the source that marks a config as set on the entity itself.
    let (mut names, dynamic_source) = match &*entity.kind {
        "topics" => (call.topics(), "DYNAMIC_TOPIC_CONFIG"),
        "groups" => (
            sorted(
                configured_groups
                    .map(str::to_owned)
                    .chain(group_names(call.world()))
                    .collect(),
            ),
            "DYNAMIC_GROUP_CONFIG",
        ),
        "brokers" => (
            call.unfenced()
                .into_iter()
                .map(|broker| call.id(broker).to_string())
                .collect(),
            "DYNAMIC_BROKER_CONFIG",
        ),
        _ => {
            return Err(Stop::Unsupported(format!(
                "The simulated brokers have no {}.",
                entity.kind
            )));
        }
    };
    if entity.kind == "brokers" {
        // The empty name stands for the defaults of all brokers.
        names.push(String::new());
    } else {
        // The real tool lists them in the order of a Java `HashMap`.
        names_by_hash(&mut names);
    }

    let kind = entity.singular();
    if let Some(name) = &entity.name {
        // A user who may not list the configs of groups does not learn which exist.
        let is_existence_hidden = kind == "group" && !call.may(AdminApi::DescribeClusterConfigs, "");
        if !names.contains(name) && !is_all && !is_existence_hidden {
            call.out(&format!(
                "The {kind} '{name}' doesn't exist and doesn't have dynamic config."
            ));
            return Ok(());
        }
        names = vec![name.clone()];
    }

    for name in &names {
        call.out(&match (&**name, is_all) {
            ("", _) => "Default configs for brokers in the cluster are:".to_owned(),
            (_, true) => format!("All configs for {kind} {name} are:"),
            _ => format!("Dynamic configs for {kind} {name} are:"),
        });
        let (describe_api, ..) = AdminApi::for_configs(&format!("{kind}s/"));
        call.need_permission(describe_api, name)?;
        let mut configs = match kind {
            "topic" if call.partitions(name).is_empty() => {
                return Err(JavaException::api("UnknownTopicOrPartition", "").in_future().into());
            }
            "topic" => topic_configs(call, name),
            "group" => group_configs(call, name),
            _ => broker_configs(call, name),
        };
        // The defaults of all brokers have a source of their own, and `--all` adds nothing to them.
        configs.retain(|config| match name.is_empty() {
            true => config.source() == "DYNAMIC_DEFAULT_BROKER_CONFIG",
            false => is_all || config.source() == dynamic_source,
        });
        for config in sorted(configs) {
            let synonyms = joined(
                config
                    .synonyms
                    .iter()
                    .map(|(source, name, value)| format!("{source}:{name}={value}")),
                ", ",
            );
            call.out(&format!(
                "  {}={} sensitive={} synonyms={{{synonyms}}}",
                config.name,
                config.value,
                super::listeners::is_sensitive(&config.name)
            ));
        }
    }
    if is_all && kind == "broker" {
        call.note("These are the configs that can be changed while a broker runs. A real one prints about 300 more.");
    }
    Ok(())
}

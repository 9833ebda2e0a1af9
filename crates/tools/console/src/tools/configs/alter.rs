//! `kafka-configs --alter`.

use super::listeners::is_for_security;
use super::values::broker_configs;
use super::{Entity, illegal, listeners, quotas, resource};
use crate::call::Call;
use crate::hash_order::first_duplicate;
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::ConfigError;
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::setup::Setting;
use partitura_engine::sim::World;
use partitura_engine::wire::{
    self, AdminApi, AdminRefusal, ConfigDefinition, Feature, check_min_isr_with_elr, check_topic_configs_together,
};
use partitura_format::joined;

/// Runs `--alter`: validates the changes, applies them, and prints the confirmation. `entities` has one entity, or a
/// user and then a client.
pub(super) fn alter(call: &mut Call, entities: &[Entity]) -> Outcome {
    let mut changes = changes(call)?;
    call.connect()?;
    call.need_controller("incrementalAlterConfigs")?;
    let entity = &entities[0];
    let resource = resource(entities);
    let name = entity.name.as_deref().unwrap_or_default();
    if entity.has_quotas() {
        quotas::check_names(entities, &changes)?;
    }

    let has_password = entity.has_quotas() && changes.iter().any(|(name, _)| name.starts_with("SCRAM"));
    let api = if has_password {
        AdminApi::AlterUserScramCredentials
    } else {
        let (_describe_api, alter_api, _name) = AdminApi::for_configs(&resource);
        alter_api
    };
    call.need_permission(api, name)?;

    // Run the checks that depend on the entity type.
    match &*entity.kind {
        "topics" if call.partitions(name).is_empty() => {
            return Err(JavaException::api(
                "UnknownTopicOrPartition",
                &format!("The topic '{name}' does not exist."),
            )
            .in_future()
            .into());
        }
        // The simulated brokers have no loggers, so every name is invalid.
        "broker-loggers" => {
            return illegal(&format!(
                "Invalid broker logger(s): {}",
                joined(changes.iter().map(|(name, _)| name), ",")
            ));
        }
        "client-metrics" => {
            return Err(Stop::Unsupported(
                "The simulated brokers have no client-metrics.".to_owned(),
            ));
        }
        "brokers" => check_broker(call, name, &changes)?,
        _ if entity.has_quotas() => quotas::check_deleted(call, &resource, &changes)?,
        _ => {}
    }
    // Quotas and credentials are changed by other requests, to which this error does not belong.
    let has_duplicate = first_duplicate(&changes.iter().map(|(name, _)| name).collect::<Vec<_>>()).is_some();
    if has_duplicate && !entity.has_quotas() {
        return Err(
            JavaException::api("InvalidRequest", "Error due to duplicate config keys")
                .in_future()
                .into(),
        );
    }

    // Validate each new value, and replace it by the form in which it is stored.
    for (config, value) in &mut changes.0 {
        let Some(text) = value else { continue };
        let refused = |thrown: JavaException| JavaException::api("InvalidConfiguration", &thrown.message).in_future();
        *text = match &*entity.kind {
            "topics" => check_topic_config(config, text).map_err(refused)?,
            "groups" => check_group_config(config, text).map_err(refused)?,
            "brokers" => listeners::value_to_store(config, text)
                .map_err(|thrown| JavaException::api("InvalidRequest", &thrown.message).in_future())?,
            _ if has_password => quotas::credential_to_store(call, config, text)?,
            _ => quotas::quota_to_store(config, text)?,
        };
    }
    if entity.kind == "topics" {
        check_together(call, name, &changes).map_err(JavaException::in_future)?;
    }

    call.admin(AdminCall::AlterConfigs, &resource, changes.clone())?;

    // The confirmation names one entity. Given both a user and a client, that is the one of the first `--entity-type`.
    // With the shorthand options it is the last one that is not a default, whose name would be empty.
    let first_type = call.options.values("entity-type").into_iter().next();
    let preferred = entities.iter().rfind(|candidate| match &first_type {
        Some(kind) => candidate.kind == *kind,
        None => candidate.name.as_deref() != Some(""),
    });
    let reported = preferred.or(entities.last()).unwrap_or(entity);
    call.out(&match reported.name.as_deref().unwrap_or_default() {
        "" => format!(
            "Completed updating default config for {} in the cluster.",
            reported.kind
        ),
        name => format!("Completed updating config for {} {name}.", reported.singular()),
    });
    if has_password && !call.is_secured() {
        call.note("This cluster asks for no password. The setting security.protocol=SASL_SSL changes that.");
    }
    note_if_not_simulated(call, &resource, &changes);
    Ok(())
}

/// Validates a topic config, and returns its value as Kafka displays it.
pub(crate) fn check_topic_config(name: &str, value: &str) -> Result<String, JavaException> {
    wire::check_topic_config(name, value).map_err(|error| match error {
        ConfigError::UnknownTopicConfig(_) => JavaException::api("InvalidConfiguration", &error.to_string()),
        _ => JavaException::config(&error.to_string()),
    })
}

/// Validates the configs of a topic in combination, as the controller does after checking their types. The topic need
/// not exist.
pub(crate) fn check_together(call: &Call, topic: &str, configs: &Fields) -> Result<(), JavaException> {
    let set: Vec<_> = configs
        .iter()
        .filter_map(|(name, value)| Some((name, value?)))
        .collect();
    let log = call.image().topic(topic).and_then(|(_, state)| state.log.clone());
    let has_store = call.world().setup().broker.has_remote_store;
    check_topic_configs_together(&set)
        .and_then(|()| log.unwrap_or_default().check_tiers_with(&mut configs.iter(), has_store))
        .map_err(|error| JavaException::api("InvalidConfiguration", &error.to_string()))
}

/// Prints a hint about the changed configs that have no effect on the simulation.
pub(crate) fn note_if_not_simulated(call: &Call, resource: &str, changes: &Fields) {
    if changes
        .iter()
        .any(|(name, value)| value.is_some() && is_for_security(name))
    {
        call.note("The security of a listener is fixed here. No secret is stored, and none is in the link.");
    }
    let entries = changes.config_entries(resource);
    // A deletion, which has no value, needs no hint. Security configs have had theirs above.
    let only_stored =
        World::configs_not_simulated(&entries).filter(|entry| entry.value.is_some() && !is_for_security(&entry.name));
    let names = joined(only_stored.map(|entry| &*entry.name), ", ");
    if !names.is_empty() {
        call.note(&format!(
            "The cluster stores this, but the simulation does not follow it: {names}."
        ));
    }
}

/// Parses the config changes from the options. An entry without a value is a deletion.
fn changes(call: &Call) -> Outcome<Fields> {
    match call.options.among("add-config add-config-file delete-config")[..] {
        [] => {
            return illegal(
                "At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter",
            );
        }
        ["add-config", "add-config-file", ..] => {
            return illegal("Only one of --add-config or --add-config-file must be specified");
        }
        _ => {}
    }
    let mut changes = call.properties_in("add-config-file")?;
    let added = call.options.text("add-config")?;
    let mut is_in_list = false;
    // A comma inside `[…]` belongs to the value.
    let ends_config = |next: char| {
        is_in_list = next == '[' || (is_in_list && next != ']');
        next == ',' && !is_in_list
    };
    for config in added.split(ends_config).filter(|config| !config.is_empty()) {
        // A value may contain `=` only if it is a list in brackets.
        let Some((name, value)) = config
            .split_once('=')
            .filter(|(_, value)| value.contains('[') || !value.contains('='))
        else {
            return illegal(
                "Invalid entity config: all configs to be added must be in the format \"key=val\" or  \
                 \"key=[val1,val2]\" to group values which contain commas.",
            );
        };
        // If a config is given twice, the last value wins.
        changes.0.retain(|(earlier, _)| earlier != name.trim());
        changes.set(name.trim(), &value.replace(['[', ']'], "").trim());
    }
    for names in call.options.values("delete-config") {
        names.split(',').for_each(|name| changes.add(name.trim()));
    }
    Ok(changes)
}

/// Validates a group config with Kafka's error messages, and returns the value to store.
fn check_group_config(name: &str, value: &str) -> Result<String, JavaException> {
    let unknown = || JavaException::config(&format!("Unknown group config name: {name}"));
    let definition = ConfigDefinition::of_groups()
        .find(|definition| definition.name == name)
        .ok_or_else(unknown)?;
    // The definition lists only fixed words, so it would refuse a valid `by_duration:PT1H`.
    if name == Setting::SHARE_AUTO_OFFSET_RESET.name
        && value
            .strip_prefix("by_duration:")
            .and_then(crate::clock::parse_duration)
            .is_some()
    {
        return Ok(value.to_owned());
    }
    definition
        .check(name, value)
        .map_err(|error| match definition.bounds() {
            _ if name == Setting::SHARE_AUTO_OFFSET_RESET.name => JavaException::config(&format!(
                "Invalid value {value} for configuration {name}: Invalid value `{value}` for configuration {name}. \
                 The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'."
            )),
            // A number that was refused is out of range. `max` is empty if there is no upper bound.
            Some((min, max)) if !max.is_empty() && value.parse::<u32>().is_ok() => {
                JavaException::config(&format!("{name} must be in the range {min} to {max} inclusive."))
            }
            _ => JavaException::config(&error.to_string()),
        })
}

/// Validates changes to the configs of broker `id`, or to the defaults of all brokers if `id` is empty.
fn check_broker(call: &Call, id: &str, changes: &Fields) -> Outcome {
    // The broker that is named must be running, because it validates the change itself.
    if id.parse().is_ok_and(|id| {
        call.registered(id)
            .is_none_or(|broker| call.world().running_broker(broker).is_none())
    }) {
        let why = format!("Broker {id} has to check the change, but it does not run.");
        return Err(Stop::Wait {
            why,
            call: "incrementalAlterConfigs",
        });
    }

    let is_dynamic = |name: &str| listeners::definition(name).is_some();
    let static_names = changes
        .iter()
        .filter(|(name, value)| value.is_some() && !is_dynamic(name));
    let static_names = joined(static_names.map(|(name, _)| name), ", ");
    if !static_names.is_empty() {
        call.note("A real broker refuses only names that it knows. It stores a misspelt one, and says Completed.");
        return Err(
            JavaException::from_refusal(AdminRefusal::of_static_configs(&static_names))
                .in_future()
                .into(),
        );
    }
    listeners::check_level(id, changes)?;
    // A thread pool can at most be doubled or halved in one change. Other configs, and unchanged ones, pass this check.
    for config in broker_configs(call, id) {
        let wanted = changes.get(&config.name).unwrap_or_default();
        wire::check_thread_count(&config.name, wanted, &config.value)
            .map_err(|refusal| JavaException::from_refusal(refusal).in_future())?;
    }

    // Eligible leader replicas (KIP-966) restrict how `min.insync.replicas` can be changed.
    let has_elr = call.world().features().has(Feature::EligibleLeaders);
    let min_isr_change = changes
        .iter()
        .find(|(name, _)| *name == Setting::MIN_INSYNC_REPLICAS.name);
    if has_elr && let Some((_, value)) = min_isr_change {
        let is_removed = value.is_none();
        check_min_isr_with_elr(id, is_removed).map_err(|refusal| JavaException::from_refusal(refusal).in_future())?;
    }
    Ok(())
}

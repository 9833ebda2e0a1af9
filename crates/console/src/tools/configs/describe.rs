//! `kafka-configs --describe`.

use super::values::{broker_configs, group_configs, topic_configs};
use super::{Entity, resource};
use crate::call::Call;
use crate::hash_order::{names_by_hash, sorted};
use crate::thrown::{Outcome, Stop, Thrown};
use crate::tools::groups::group_names;
use partitura_engine::wire::as_double;
use partitura_words::joined;
use tiny_sort::stable::sort_by_key;

/// In the order of the tool's `HashMap`.
const QUOTAS: [&str; 6] = [
    "consumer_byte_rate",
    "controller_mutation_rate",
    "request_percentage",
    "producer_byte_rate",
    "SCRAM-SHA-256",
    "SCRAM-SHA-512",
];

pub(super) fn describe(call: &Call, entities: &[Entity]) -> Outcome {
    let entity = &entities[0];
    if entity.has_quotas() {
        quotas(call, entities);
        return Ok(());
    }
    let is_all = call.options.has("all");
    let configured = call
        .image()
        .configs
        .all()
        .iter()
        .filter_map(|entry| entry.resource.strip_prefix("groups/"));
    let (mut names, own) = match &*entity.kind {
        "topics" => (call.topics(), "DYNAMIC_TOPIC_CONFIG"),
        "groups" => (
            sorted(configured.map(str::to_owned).chain(group_names(call.world())).collect()),
            "DYNAMIC_GROUP_CONFIG",
        ),
        "brokers" => (
            call.unfenced()
                .into_iter()
                .map(|broker| call.id(broker).to_string())
                .collect(),
            "DYNAMIC_BROKER_CONFIG",
        ),
        _ => return Err(Stop::Ours(format!("The simulated brokers have no {}.", entity.kind))),
    };
    if entity.kind == "brokers" {
        names.push(String::new());
    } else {
        names_by_hash(&mut names);
    }
    let kind = entity.singular();
    if let Some(name) = &entity.name {
        if !names.contains(name) && !is_all {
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
        let mut configs = match kind {
            "topic" if call.partitions(name).is_empty() => {
                return Err(Thrown::api("UnknownTopicOrPartition", "").in_future().into());
            }
            "topic" => topic_configs(call, name),
            "group" => group_configs(call, name),
            _ => broker_configs(call, name),
        };
        configs.retain(|config| match name.is_empty() {
            true => config.source() == "DYNAMIC_DEFAULT_BROKER_CONFIG",
            false => is_all || config.source() == own,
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

/// The entities of a resource with quotas, or `None` if they are not those that were asked for.
fn matching(resource: &str, wanted: &[Entity]) -> Option<String> {
    let parts: Vec<&str> = resource.split('/').collect();
    (parts.len() == 2 * wanted.len()).then_some(())?;
    let mut titles = Vec::new();
    for (part, entity) in parts.chunks(2).zip(wanted) {
        let name = part[1].replace("%2F", "/");
        (part[0] == entity.kind && entity.name.as_ref().is_none_or(|wanted| *wanted == name)).then_some(())?;
        let kind = match part[0] {
            "users" => "user-principal",
            "clients" => "client-id",
            _ => "ip",
        };
        titles.push(if name.is_empty() {
            format!("the default {kind}")
        } else {
            format!("{kind} '{name}'")
        });
    }
    Some(titles.join(", "))
}

fn quotas(call: &Call, entities: &[Entity]) {
    let configs = &call.image().configs;
    let mut resources = sorted(configs.all().iter().map(|entry| &*entry.resource).collect());
    // The default comes after the entities with a name.
    sort_by_key(&mut resources, |resource| resource.ends_with('/'));
    let setup = &call.world().setup().broker;
    let of_run = [
        ("consumer_byte_rate", setup.consumer_byte_rate),
        ("producer_byte_rate", setup.producer_byte_rate),
    ];
    let default = resource(&[Entity {
        kind: "clients".to_owned(),
        name: None,
    }]);
    if !resources.contains(&&*default) {
        resources.push(&default);
    }
    for (what, is_scram) in [("Quota", false), ("SCRAM credential", true)] {
        for (resource, title) in resources
            .iter()
            .filter_map(|resource| Some((resource, matching(resource, entities)?)))
        {
            let own = configs
                .of(resource)
                .filter(|(name, _)| name.starts_with("SCRAM") == is_scram);
            let mut values: Vec<String> = own
                .map(|(name, value)| format!("{name}={}", if is_scram { value.to_owned() } else { as_double(value) }))
                .collect();
            // The scenario's quotas hold for every client, until they are changed.
            for (name, rate) in of_run.iter().filter(|_| **resource == default && !is_scram) {
                let changed = call
                    .image()
                    .client_quotas
                    .iter()
                    .find(|(quota, _)| quota.name() == *name);
                let rate = changed.map_or(*rate, |(_, rate)| *rate);
                if rate > 0 && configs.get(resource, name).is_none() {
                    values.push(format!("{name}={}", as_double(&rate.to_string())));
                }
            }
            if !values.is_empty() {
                sort_by_key(&mut values, |value| {
                    QUOTAS.iter().position(|name| value.starts_with(name))
                });
                call.out(&format!("{what} configs for {title} are {}", values.join(", ")));
            }
        }
    }
}

//! All configs of a broker of Kafka 4.4.0 (`KafkaConfig`), and the checks of a change (`DynamicBrokerConfig`).

use super::Context;
use super::validation::{AdminOutcome, invalid, outcome_of};
use partitura_engine::observe::{ConfigSources, DescribedConfig};
use partitura_engine::server::broker::log_dir;
use partitura_engine::setup::{Scope, Setting};
use partitura_engine::wire::{AdminRefusal, ConfigChange, ConfigDefinition, MetadataImage, check_thread_count};
use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

const STATIC: &str = "STATIC_BROKER_CONFIG";
/// The suffixes of the configs that Kafka stores, but lists only where they are set.
const UNLISTED: [&str; 3] = [".throttled.rate", ".offload.enable", ".dirs.io.max.bytes.per.second"];

/// A broker config from `broker_configs.txt`, which lists those that [`ConfigDefinition::of_brokers`] lacks, as
/// DescribeConfigs shows them. A line has the name, the type, the default (`_` if empty), and `dynamic` if the config
/// can change at runtime.
struct BrokerConfigEntry {
    name: &'static str,
    kind: &'static str,
    default: &'static str,
    is_dynamic: bool,
}

fn table() -> impl Iterator<Item = BrokerConfigEntry> {
    include_str!("broker_configs.txt").lines().map(|line| {
        let mut fields = line.split(' ').map(|field| if field == "_" { "" } else { field });
        let [name, kind, default, dynamic] = [(); 4].map(|()| fields.next().unwrap_or_default());
        BrokerConfigEntry {
            name,
            kind,
            default,
            is_dynamic: !dynamic.is_empty(),
        }
    })
}

/// The `ConfigDef.Type` of a config, and whether it can be changed. `None` for a name that Kafka does not know.
pub(super) fn definition(name: &str) -> Option<(&'static str, bool)> {
    static ALL: LazyLock<BTreeMap<String, (&str, bool)>> = LazyLock::new(|| {
        let of_engine = ConfigDefinition::of_brokers().map(|own| (own.synonym(), (own.kind, true)));
        let listed = table().map(|own| (own.name.to_owned(), (own.kind, own.is_dynamic)));
        of_engine.chain(listed).collect()
    });
    ALL.get(name).copied()
}

/// Whether Kafka hides the value of the config, as it does for passwords and unknown names.
pub(super) fn is_sensitive(name: &str) -> bool {
    definition(name).is_none_or(|(kind, _)| kind == "PASSWORD")
}

/// Returns the value that the properties file of the responding broker would have for `name`. `None` if the file would
/// not set it.
fn static_value(name: &str, image: &MetadataImage, cx: &Context) -> Option<String> {
    let broker = cx.state.endpoint.broker;
    let setup = cx.world.setup();
    match name {
        "node.id" | "broker.id" => Some(cx.node_id(broker).0.to_string()),
        "broker.rack" => Some(image.brokers.get(&broker)?.rack.as_deref()?.to_owned()),
        "log.dirs" => Some(log_dir(cx.node_id(broker).0)),
        "listeners" | "advertised.listeners" => Some(format!("PLAINTEXT://{}:{}", cx.host(), cx.port(broker))),
        // The simulator's setting describes the controllers. If they are dedicated, this node is only a broker.
        "process.roles" => Some(Setting::PROCESS_ROLES.read(setup)).map(|roles| match &*roles {
            "controller" => "broker".to_owned(),
            _ => roles,
        }),
        "authorizer.class.name" => cx
            .permissions()
            .map(|_| "org.apache.kafka.metadata.authorizer.StandardAuthorizer".to_owned()),
        // A topic or group setting with the same name is a client config, so only settings of the whole run count. The
        // file would not list one that has its default.
        _ => Setting::find(name)
            .filter(|setting| setting.scope() == Scope::Run)
            .and_then(|setting| Some(setting.read(setup)).filter(|value| *value != setting.default())),
    }
}

/// Returns the configs of the responding broker, whose id is `id`. If `id` is empty, returns the dynamic cluster-wide
/// defaults.
pub(super) fn all(id: &str, image: &MetadataImage, cx: &Context) -> Vec<DescribedConfig> {
    let setup = cx.world.setup();
    let mut configs = ConfigSources { image, setup }.of_broker(id);
    let without_value = |name: &str| DescribedConfig {
        name: name.to_owned(),
        value: "null".to_owned(),
        synonyms: Vec::new(),
    };
    // The sources of dynamic configs, each with the resource that the metadata stores them under.
    let stored = [
        ("DYNAMIC_BROKER_CONFIG", format!("brokers/{id}")),
        ("DYNAMIC_DEFAULT_BROKER_CONFIG", "brokers/".to_owned()),
    ];
    // The cluster-wide defaults have only the second source.
    let stored = if id.is_empty() { &stored[1..] } else { &stored[..] };

    // Add the configs that the engine lacks, each with its default: those of `broker_configs.txt`, and unknown names
    // that were stored. `null` stands for no value.
    let mut others = Vec::from_iter(table().map(|own| (own.name, own.default)));
    for (name, _) in stored.iter().flat_map(|(_, resource)| image.configs.of(resource)) {
        if definition(name).is_none() && others.iter().all(|(other, _)| *other != name) {
            others.push((name, "null"));
        }
    }
    for (name, default) in others {
        let dynamic_values = stored
            .iter()
            .map(|(source, resource)| (*source, image.configs.get(resource, name)));
        let all = dynamic_values.chain([("DEFAULT_CONFIG", Some(default).filter(|value| *value != "null"))]);
        let synonyms = all.filter_map(|(source, value)| Some((source, name.to_owned(), value?.to_owned())));
        configs.push(DescribedConfig {
            synonyms: synonyms.collect(),
            ..without_value(name)
        });
    }

    // Insert each static value among the synonyms, unless it is there. They are in order of precedence: dynamic,
    // static, default. The first one gives the value.
    for config in &mut configs {
        let name = &config.name;
        let synonyms = &mut config.synonyms;
        let index = synonyms.partition_point(|(source, ..)| source.starts_with("DYNAMIC"));
        if let Some(value) = static_value(name, image, cx)
            && synonyms.get(index).is_none_or(|(source, ..)| *source != STATIC)
        {
            synonyms.insert(index, (STATIC, name.clone(), value));
        }
        // The config has no value of its own if the first synonym has another name, or if there is none.
        match synonyms.first() {
            Some((_, own, value)) if own == name => config.value.clone_from(value),
            _ => *config = without_value(name),
        }
    }

    // The cluster-wide defaults list only what is set. A broker lists everything, except unset `UNLISTED` configs.
    configs.retain(|config| match id {
        "" => config.source().starts_with("DYNAMIC"),
        _ => !config.is_default() || !UNLISTED.iter().any(|end| config.name.ends_with(end)),
    });
    configs
}

/// Validates config changes for the responding broker, or for the cluster-wide defaults if `id` is empty. The
/// controller does the remaining checks.
pub(super) fn check(id: &str, changes: &[(Arc<str>, ConfigChange)], cx: &Context) -> Result<(), AdminOutcome> {
    let set = changes.iter().filter(|(_, change)| *change != ConfigChange::Delete);
    // Lists the configs that are being set and for which `is_wrong` holds. `None` if there are none.
    let names_where = |is_wrong: &dyn Fn(&str) -> bool| {
        let names = Vec::from_iter(set.clone().map(|(name, _)| &**name).filter(|name| is_wrong(name)));
        (!names.is_empty()).then(|| names.join(", "))
    };
    let needs_listener = |name: &str| {
        ["ssl.key.", "ssl.keystore.", "ssl.truststore."]
            .iter()
            .any(|start| name.starts_with(start))
    };
    // `table()` has the configs that the engine lacks. Its dynamic ones can be set only for a single broker.
    let per_broker = Vec::from_iter(table().filter(|config| config.is_dynamic).map(|config| config.name));
    let needs_broker_id =
        |name: &str| per_broker.contains(&name) || name.starts_with("listener.name.") && name.contains(".ssl.");
    if let Some(names) = names_where(&|name| definition(name).is_some_and(|(_, is_dynamic)| !is_dynamic)) {
        return Err(outcome_of(AdminRefusal::of_static_configs(&names)));
    } else if let Some(names) = names_where(&needs_listener) {
        let start = "These security configs can be dynamically updated only per-listener using the listener prefix";
        return Err(invalid(&format!("{start}: [{names}]")));
    } else if id.is_empty()
        && let Some(names) = names_where(&needs_broker_id)
    {
        let start = "Cannot update these configs at default cluster level, broker id must be specified";
        return Err(invalid(&format!("{start}: [{names}]")));
    }

    // The size of a thread pool may change only so far from its current value.
    let image = cx.world.metadata();
    let setup = cx.world.setup();
    let current = ConfigSources { image, setup }.of_broker(id);
    for (name, change) in changes {
        if let (ConfigChange::Set(value), Some(current)) =
            (change, current.iter().find(|config| *config.name == **name))
        {
            check_thread_count(name, value, &current.value).map_err(outcome_of)?;
        }
    }
    Ok(())
}

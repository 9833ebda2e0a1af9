//! DescribeConfigs, AlterConfigs and IncrementalAlterConfigs.

use super::config_resources::{ALL_TYPES, BROKER, GROUP, TOPIC};
use super::context::{shared, text};
use super::validation::{AdminChange, AdminOutcome, forward_all, invalid, refusal, repeated};
use super::{Context, TranslatedRequest, broker_configs};
use crate::ServeLimits;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::describe_configs_response::{
    DescribeConfigsResourceResult, DescribeConfigsResult, DescribeConfigsSynonym,
};
use kafka_protocol::messages::{
    AlterConfigsRequest, AlterConfigsResponse, DescribeConfigsRequest, DescribeConfigsResponse,
    IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse, alter_configs_response,
    incremental_alter_configs_response,
};
use kafka_protocol::protocol::StrBytes;
use partitura_engine::observe::{ConfigSources, DescribedConfig};
use partitura_engine::setup::Setting;
use partitura_engine::wire::{
    AdminApi, ConfigChange, ConfigDefinition, ForwardedRequest, MetadataImage, check_topic_name,
};
use std::sync::Arc;

/// Returns the engine's name for a config resource, such as `topics/orders`. Other types become `unknown/`, which the
/// controller rejects.
fn resource(kind: i8, name: &str) -> Arc<str> {
    let kind = match kind {
        TOPIC => "topics",
        BROKER => "brokers",
        GROUP => "groups",
        _ => "unknown",
    };
    format!("{kind}/{name}").into()
}

/// Returns the wire code of a `ConfigSource`, given its name.
pub(super) fn source_code(source: &str) -> i8 {
    match source {
        "DYNAMIC_TOPIC_CONFIG" => 1,
        "DYNAMIC_BROKER_CONFIG" => 2,
        "DYNAMIC_DEFAULT_BROKER_CONFIG" => 3,
        "STATIC_BROKER_CONFIG" => 4,
        "DYNAMIC_GROUP_CONFIG" => 8,
        _ => 5,
    }
}

pub(super) fn topic_configs(topic: &str, image: &MetadataImage, cx: &Context) -> Vec<DescribedConfig> {
    ConfigSources {
        image,
        setup: cx.world.setup(),
    }
    .of_topic(topic, &cx.node_id(cx.state.endpoint.broker).0.to_string())
}

/// Checks that `name` is the id of the responding broker, or empty for all brokers. `subject` and `expected` go into
/// the error messages.
fn check_broker_id(name: &str, (subject, expected): (&str, &str), cx: &Context) -> Result<(), AdminOutcome> {
    let own = cx.node_id(cx.state.endpoint.broker).0;
    match name.parse::<i32>() {
        _ if name.is_empty() || name == own.to_string() => Ok(()),
        Ok(_) => Err(invalid(&format!(
            "Unexpected broker id, expected {own}{expected}, but received {name}"
        ))),
        Err(_) => Err(invalid(&format!("{subject} id must be an integer, but it is: {name}"))),
    }
}

/// Returns all configs of the resource of type `kind`, or the error code and message for the client.
fn configs_of(kind: i8, name: &str, image: &MetadataImage, cx: &Context) -> Result<Vec<DescribedConfig>, AdminOutcome> {
    let (describe_api, ..) = AdminApi::for_configs(&resource(kind, name));
    cx.authorize(describe_api, name).map_err(|error| (error as i16, None))?;
    match kind {
        TOPIC => {
            let wrong = |why| {
                refusal(
                    ResponseError::InvalidTopicException,
                    &format!("Topic name is invalid: {why}"),
                )
            };
            check_topic_name(name).map_err(wrong)?;
            image
                .topic(name)
                .ok_or((ResponseError::UnknownTopicOrPartition.code(), None))?;
            Ok(topic_configs(name, image, cx))
        }
        BROKER => {
            // The two strings are parts of the error messages.
            check_broker_id(name, ("Broker", " or empty string"), cx).map(|()| broker_configs::all(name, image, cx))
        }
        GROUP if name.is_empty() => Err(invalid("Group name must not be empty")),
        GROUP => Ok(ConfigSources {
            image,
            setup: cx.world.setup(),
        }
        .of_group(name)),
        _ => Err(invalid("Partitura has only the configs of topics, brokers and groups.")),
    }
}

/// Handles DescribeConfigs, with a result for each resource. An empty list of keys asks for all configs. Resources
/// beyond the server's limits are left out.
pub(super) fn describe(
    mut request: DescribeConfigsRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeConfigsResponse> {
    request.resources.truncate(ServeLimits::PARTS_OF_REQUEST);
    // A broker has many configs, so one request may describe at most 16 broker resources.
    let mut brokers = 0;
    request.resources.retain(|own| {
        brokers += usize::from(own.resource_type == BROKER);
        own.resource_type != BROKER || brokers <= 16
    });
    TranslatedRequest::from_image(move |image, cx| {
        // One resource of an unknown type fails all resources of the request.
        let has_unknown_type = request
            .resources
            .iter()
            .any(|own| !ALL_TYPES.contains(&own.resource_type));
        let result = |wanted: DescribeConfigsResource| {
            let kind = wanted.resource_type;
            let keys = wanted.configuration_keys.unwrap_or_default();
            let configs = match has_unknown_type {
                true => Err((ResponseError::InvalidRequest.code(), None)),
                false => configs_of(kind, &wanted.resource_name, image, cx),
            };
            let is_wanted = |config: &&DescribedConfig| keys.is_empty() || keys.iter().any(|key| **key == config.name);
            let described = configs.iter().flatten().filter(is_wanted).map(|config| {
                described(kind, config, request.include_synonyms)
                    .with_documentation(request.include_documentation.then(|| documentation(&config.name)))
            });
            let result = DescribeConfigsResult::default().with_configs(described.collect());
            let (error, message) = configs.err().unwrap_or_default();
            result
                .with_error_code(error)
                .with_error_message(message)
                .with_resource_type(kind)
                .with_resource_name(wanted.resource_name)
        };
        DescribeConfigsResponse::default().with_results(request.resources.into_iter().map(result).collect())
    })
}

/// Builds the entry of one config in a DescribeConfigs response. `kind` is the type of its resource.
fn described(kind: i8, config: &DescribedConfig, with_synonyms: bool) -> DescribeConfigsResourceResult {
    // The config types in the order of their wire codes, which begin at 1. 0 means unknown.
    const TYPES: [&str; 9] = [
        "BOOLEAN", "STRING", "INT", "SHORT", "LONG", "DOUBLE", "LIST", "CLASS", "PASSWORD",
    ];
    let mut others = ConfigDefinition::of_topics().chain(ConfigDefinition::of_groups());
    // The config's type, and whether it is dynamic, which all configs of topics and groups are. An unknown config has
    // no type, and is read-only.
    let definition = match kind {
        BROKER => broker_configs::definition(&config.name),
        _ => others.find(|own| own.name == config.name).map(|own| (own.kind, true)),
    };
    let (type_name, is_dynamic) = definition.unwrap_or_default();
    let is_sensitive = kind == BROKER && broker_configs::is_sensitive(&config.name);
    let shown = |value: &str| (value != "null" && !is_sensitive).then(|| text(value));
    let listed_synonyms = if with_synonyms { &config.synonyms[..] } else { &[] };
    let synonyms = listed_synonyms.iter().map(|(source, name, value)| {
        DescribeConfigsSynonym::default()
            .with_source(source_code(source))
            .with_name(text(name))
            .with_value(shown(value))
    });
    DescribeConfigsResourceResult::default()
        .with_name(text(&config.name))
        .with_value(shown(&config.value))
        .with_read_only(!is_dynamic)
        .with_is_sensitive(is_sensitive)
        .with_config_source(source_code(config.source()))
        .with_synonyms(synonyms.collect())
        .with_config_type(
            TYPES
                .iter()
                .position(|own| *own == type_name)
                .map_or(0, |index| index as i8 + 1),
        )
}

/// Returns the documentation of a config, taken from the matching setting of the simulator.
fn documentation(name: &str) -> StrBytes {
    // If `name` is a broker's default for a topic config, this is the name of that config. Otherwise it is `name`.
    let of_topic = ConfigDefinition::from_synonym(name).map_or(name, |own| own.name);
    // The names that the simulator's setting may have. The first that exists wins.
    let names = [
        format!("log.{of_topic}"),
        name.to_owned(),
        of_topic.to_owned(),
        format!("group.{name}"),
    ];
    // The settings with these names are client configs, not the broker configs of the same name.
    let of_clients = [Setting::REQUEST_TIMEOUT_MS.name, Setting::FETCH_MAX_BYTES.name];
    let setting = names.iter().find_map(|name| Setting::find(name));
    let about = setting
        .filter(|own| !of_clients.contains(&own.name))
        .map(|own| own.about);
    about
        .unwrap_or("Partitura has no setting for it. Most such configs have no effect here.")
        .into()
}

/// The wire codes of the operations of IncrementalAlterConfigs.
const SET: i8 = 0;
const DELETE: i8 = 1;
const APPEND: i8 = 2;
const SUBTRACT: i8 = 3;

/// The requested changes to one resource: its type, its name, and the name, operation and value of each config.
type ResourceChanges<'r> = (i8, &'r str, Vec<(&'r str, i8, Option<&'r str>)>);

/// Validates the changes to one resource as the receiving broker does (`ConfigAdminManager.preprocess`), and builds the
/// request for the controller.
fn alteration((kind, name, configs): &ResourceChanges, replaces_all: bool, cx: &Context) -> AdminChange {
    let mut changes = Vec::new();
    if !repeated(configs.iter().map(|(name, ..)| name)).is_empty() {
        return Err(invalid("Error due to duplicate config keys"));
    }
    for &(name, operation, value) in configs {
        let change = match (operation, value) {
            (DELETE, _) => ConfigChange::Delete,
            (_, None) => return Err(invalid(&format!("Null value not supported for : {name}"))),
            // No client can read a sensitive value back, and it must not reach the journal.
            (SET, Some(_)) if *kind == BROKER && broker_configs::is_sensitive(name) => {
                ConfigChange::Set("(hidden)".into())
            }
            // The controller accepts any text after `by_duration:`, so the duration is checked here.
            (SET, Some(value))
                if *kind == GROUP
                    && value.starts_with("by_duration:")
                    && Setting::AUTO_OFFSET_RESET.canonical(value).is_err() =>
            {
                return Err((ResponseError::InvalidConfig.code(), None));
            }
            (SET, Some(value)) => ConfigChange::Set(shared(value)),
            // A sensitive config is a password or has an unknown name, so it is not a list.
            (APPEND | SUBTRACT, Some(_)) if *kind == BROKER && broker_configs::is_sensitive(name) => {
                return Err((ResponseError::InvalidConfig.code(), None));
            }
            (APPEND, Some(items)) => ConfigChange::Append(shared(items)),
            (SUBTRACT, Some(items)) => ConfigChange::Subtract(shared(items)),
            _ => return Err(invalid(&format!("Unknown operation {operation}"))),
        };
        changes.push((shared(name), change));
    }

    match *kind {
        TOPIC if name.is_empty() => return Err(invalid("Default topic resources are not allowed.")),
        GROUP if name.is_empty() => return Err(invalid("Default group resources are not allowed.")),
        // Without the permission, the request is forwarded unchecked, and is refused there.
        BROKER if cx.authorize(AdminApi::AlterClusterConfigs, "").is_ok() => {
            // The two strings are parts of the error messages.
            check_broker_id(name, ("Node", ""), cx)?;
            broker_configs::check(name, &changes, cx)?;
        }
        _ if !ALL_TYPES.contains(kind) => return Err(invalid(&format!("Unknown resource type {kind}"))),
        _ => {}
    }
    Ok(ForwardedRequest::AlterConfigs {
        resource: resource(*kind, name),
        changes,
        replaces_all,
    })
}

fn alterations(wanted: &[ResourceChanges], replaces_all: bool, cx: &Context) -> Vec<AdminChange> {
    let twice = repeated(wanted.iter().map(|(kind, name, _)| (*kind, *name)));
    let change = |own: &ResourceChanges| match twice.contains(&(own.0, own.1)) {
        true => Err(invalid("Each resource must appear at most once.")),
        false => alteration(own, replaces_all, cx),
    };
    wanted.iter().map(change).collect()
}

/// Handles AlterConfigs, which replaces all configs of each resource.
pub(super) fn alter(request: AlterConfigsRequest, cx: &mut Context) -> TranslatedRequest<AlterConfigsResponse> {
    let wanted = request.resources.iter().map(|own| {
        let configs = own
            .configs
            .iter()
            .map(|config| (&*config.name, SET, config.value.as_deref()));
        (own.resource_type, &*own.resource_name, configs.collect())
    });
    let replaces_all = true;
    let changes = alterations(&Vec::from_iter(wanted), replaces_all, cx);
    forward_all(changes, request.validate_only, move |outcomes, _| {
        let results = request
            .resources
            .into_iter()
            .zip(outcomes)
            .map(|(own, (error, message))| {
                alter_configs_response::AlterConfigsResourceResponse::default()
                    .with_error_code(error)
                    .with_error_message(message)
                    .with_resource_type(own.resource_type)
                    .with_resource_name(own.resource_name)
            });
        AlterConfigsResponse::default().with_responses(results.collect())
    })
}

/// Handles IncrementalAlterConfigs, which leaves the configs that it does not name unchanged.
pub(super) fn alter_incrementally(
    request: IncrementalAlterConfigsRequest,
    cx: &mut Context,
) -> TranslatedRequest<IncrementalAlterConfigsResponse> {
    let wanted = request.resources.iter().map(|own| {
        let configs =
            (own.configs.iter()).map(|config| (&*config.name, config.config_operation, config.value.as_deref()));
        (own.resource_type, &*own.resource_name, configs.collect())
    });
    let replaces_all = false;
    let changes = alterations(&Vec::from_iter(wanted), replaces_all, cx);
    forward_all(changes, request.validate_only, move |outcomes, _| {
        let results = request
            .resources
            .into_iter()
            .zip(outcomes)
            .map(|(own, (error, message))| {
                incremental_alter_configs_response::AlterConfigsResourceResponse::default()
                    .with_error_code(error)
                    .with_error_message(message)
                    .with_resource_type(own.resource_type)
                    .with_resource_name(own.resource_name)
            });
        IncrementalAlterConfigsResponse::default().with_responses(results.collect())
    })
}

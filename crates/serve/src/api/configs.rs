//! DescribeConfigs, AlterConfigs and IncrementalAlterConfigs.

use super::config_resources::{BROKER, GROUP, TOPIC};
use super::context::{shared, text};
use super::topics::{forwarded, outcome};
use super::{Call, Context};
use crate::ServeLimits;
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::describe_configs_response::{
    DescribeConfigsResourceResult, DescribeConfigsResult, DescribeConfigsSynonym,
};
use kafka_protocol::messages::{
    AlterConfigsRequest, AlterConfigsResponse, DescribeConfigsRequest, DescribeConfigsResponse,
    IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse, alter_configs_response,
    incremental_alter_configs_response,
};
use partitura_engine::base::ErrorCode;
use partitura_engine::observe::{ConfigSources, DescribedConfig};
use partitura_engine::wire::{AdminApi, ConfigChange, ConfigDefinition, ForwardedRequest, MetadataImage};
use std::sync::Arc;

/// The controller refuses the resource of any other type.
fn resource(kind: i8, name: &str) -> Arc<str> {
    let kind = match kind {
        TOPIC => "topics",
        BROKER => "brokers",
        GROUP => "groups",
        _ => "unknown",
    };
    format!("{kind}/{name}").into()
}

/// The number of a `ConfigSource`.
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

pub(super) fn describe(mut request: DescribeConfigsRequest, _: &mut Context) -> Call<DescribeConfigsResponse> {
    request.resources.truncate(ServeLimits::PARTS_OF_REQUEST);
    Call::from_image(move |image, cx| {
        let result = |wanted: DescribeConfigsResource| {
            let (name, sources) = (
                wanted.resource_name.as_str(),
                ConfigSources {
                    image,
                    setup: cx.world.setup(),
                },
            );
            let (api, ..) = AdminApi::for_configs(&resource(wanted.resource_type, name));
            let configs = match wanted.resource_type {
                _ if let Err(error) = cx.authorize(api, name) => Err(error),
                TOPIC if image.topic(name).is_none() => Err(ErrorCode::UnknownTopicOrPartition),
                TOPIC => Ok(topic_configs(name, image, cx)),
                BROKER => Ok([sources.of_broker(name), sources.static_of_broker()].concat()),
                GROUP => Ok(sources.of_group(name)),
                _ => Err(ErrorCode::InvalidRequest),
            };
            let keys = wanted.configuration_keys.unwrap_or_default();
            // The resource without a name has only the defaults that were set for all brokers.
            let is_wanted = |config: &&DescribedConfig| {
                (keys.is_empty() || keys.iter().any(|key| **key == config.name))
                    && (!name.is_empty() || source_code(config.source()) == 3)
            };
            let described = configs
                .iter()
                .flatten()
                .filter(is_wanted)
                .map(|config| described(config, request.include_synonyms))
                .collect();
            DescribeConfigsResult::default()
                .with_error_code(super::context::code(&configs))
                .with_error_message(None)
                .with_configs(described)
                .with_resource_type(wanted.resource_type)
                .with_resource_name(wanted.resource_name)
        };
        DescribeConfigsResponse::default().with_results(request.resources.into_iter().map(result).collect())
    })
}

fn described(config: &DescribedConfig, with_synonyms: bool) -> DescribeConfigsResourceResult {
    let synonyms = config
        .synonyms
        .iter()
        .filter(|_| with_synonyms)
        .map(|(source, name, value)| {
            DescribeConfigsSynonym::default()
                .with_source(source_code(source))
                .with_name(text(name))
                .with_value(Some(text(value)))
        });
    DescribeConfigsResourceResult::default()
        .with_name(text(&config.name))
        .with_value((config.value != "null").then(|| text(&config.value)))
        .with_config_source(source_code(config.source()))
        .with_synonyms(synonyms.collect())
        .with_config_type(type_code(&config.name))
        .with_documentation(None)
}

/// The number of a config's `ConfigType`; 0 if it is unknown.
fn type_code(name: &str) -> i8 {
    const TYPES: [&str; 9] = [
        "BOOLEAN", "STRING", "INT", "SHORT", "LONG", "DOUBLE", "LIST", "CLASS", "PASSWORD",
    ];
    let own = ConfigDefinition::of_topics()
        .chain(ConfigDefinition::of_groups())
        .find(|own| own.name == name);
    let definition = own.or_else(|| ConfigDefinition::of_brokers().find(|own| own.synonym() == name));
    let place = definition.and_then(|definition| TYPES.iter().position(|kind| *kind == definition.kind));
    place.map_or(0, |place| place as i8 + 1)
}

pub(super) fn alter(request: AlterConfigsRequest, _: &mut Context) -> Call<AlterConfigsResponse> {
    let requests = request.resources.iter().map(|own| {
        let changes = own.configs.iter().map(|config| {
            (
                shared(&config.name),
                config
                    .value
                    .as_deref()
                    .map_or(ConfigChange::Delete, |value| ConfigChange::Set(shared(value))),
            )
        });
        let resource = resource(own.resource_type, &own.resource_name);
        forwarded(
            ForwardedRequest::AlterConfigs {
                resource,
                changes: changes.collect(),
                replaces_all: true,
            },
            request.validate_only,
        )
    });
    Call::new(Vec::from_iter(requests), move |mut responses, _| {
        let mut response = AlterConfigsResponse::default();
        for own in request.resources {
            let (error, message) = outcome(&mut responses)?;
            let result = alter_configs_response::AlterConfigsResourceResponse::default()
                .with_error_code(error)
                .with_error_message(message);
            response.responses.push(
                result
                    .with_resource_type(own.resource_type)
                    .with_resource_name(own.resource_name),
            );
        }
        Ok(response)
    })
}

pub(super) fn alter_incrementally(
    request: IncrementalAlterConfigsRequest,
    _: &mut Context,
) -> Call<IncrementalAlterConfigsResponse> {
    let requests = request.resources.iter().map(|own| {
        let changes = own.configs.iter().map(|config| {
            let value = shared(config.value.as_deref().unwrap_or_default());
            let change = match config.config_operation {
                1 => ConfigChange::Delete,
                2 => ConfigChange::Append(value),
                3 => ConfigChange::Subtract(value),
                _ => ConfigChange::Set(value),
            };
            (shared(&config.name), change)
        });
        let resource = resource(own.resource_type, &own.resource_name);
        forwarded(
            ForwardedRequest::AlterConfigs {
                resource,
                changes: changes.collect(),
                replaces_all: false,
            },
            request.validate_only,
        )
    });
    Call::new(Vec::from_iter(requests), move |mut responses, _| {
        let mut response = IncrementalAlterConfigsResponse::default();
        for own in request.resources {
            let (error, message) = outcome(&mut responses)?;
            let result = incremental_alter_configs_response::AlterConfigsResourceResponse::default()
                .with_error_code(error)
                .with_error_message(message);
            response.responses.push(
                result
                    .with_resource_type(own.resource_type)
                    .with_resource_name(own.resource_name),
            );
        }
        Ok(response)
    })
}

//! ListConfigResources (KIP-1142).

use super::context::text;
use super::{Context, TranslatedRequest};
use kafka_protocol::messages::list_config_resources_response::ConfigResource;
use kafka_protocol::messages::{ListConfigResourcesRequest, ListConfigResourcesResponse};
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::AdminApi;
use std::collections::BTreeSet;

/// The code of `ConfigResource.Type` for topics. Of the types below, Partitura has no broker loggers and no client
/// metrics.
pub(super) const TOPIC: i8 = 2;
pub(super) const BROKER: i8 = 4;
const BROKER_LOGGER: i8 = 8;
const CLIENT_METRICS: i8 = 16;
pub(super) const GROUP: i8 = 32;
pub(super) const ALL_TYPES: [i8; 5] = [TOPIC, BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP];

/// Handles ListConfigResources: lists the topics, the brokers, and the groups that have configs. An empty list of types
/// asks for all.
pub(super) fn list(
    request: ListConfigResourcesRequest,
    _: &mut Context,
) -> TranslatedRequest<ListConfigResourcesResponse> {
    TranslatedRequest::from_image(move |image, cx| {
        let response = ListConfigResourcesResponse::default();
        let types = &request.resource_types;
        if let Err(error) = cx.authorize(AdminApi::DescribeClusterConfigs, "") {
            return response.with_error_code(error as i16);
        } else if !(types.iter()).all(|kind| ALL_TYPES.contains(kind)) {
            return response.with_error_code(ErrorCode::UnsupportedVersion as i16);
        }
        // The configs of a group are stored under the resource `groups/<name>`.
        let groups = image
            .configs
            .all()
            .iter()
            .filter_map(|own| own.resource.strip_prefix("groups/"));
        let groups = BTreeSet::from_iter(groups).into_iter().map(|name| (GROUP, text(name)));
        let brokers = (image.brokers.keys()).map(|id| (BROKER, cx.node_id(*id).0.to_string().into()));
        // This list also includes topics that the client is not authorized to describe.
        let topics = cx.world.metadata().topics.values().map(|own| (TOPIC, text(&own.name)));
        // Version 0 lists only client metrics resources, of which there are none here.
        let is_wanted = |kind: &i8| cx.version > 0 && (types.is_empty() || types.contains(kind));
        let wanted = groups.chain(brokers).chain(topics).filter(|(kind, _)| is_wanted(kind));
        let resource = |(kind, name)| {
            ConfigResource::default()
                .with_resource_type(kind)
                .with_resource_name(name)
        };
        response.with_config_resources(wanted.map(resource).collect())
    })
}

//! DescribeClientQuotas and AlterClientQuotas (KIP-546). The engine keeps a quota as a config of `users/a/clients/b`.

use super::context::{shared, text};
use super::topics::on_wire;
use super::validation::{forward_all, keep_last, outcome_of};
use super::{Context, TranslatedRequest};
use kafka_protocol::messages::{
    AlterClientQuotasRequest, AlterClientQuotasResponse, DescribeClientQuotasRequest, DescribeClientQuotasResponse,
    alter_client_quotas_request as asked, alter_client_quotas_response as altered,
    describe_client_quotas_response as described,
};
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::{
    AdminApi, AdminRefusal, ConfigChange, ForwardedRequest, MetadataImage, escape_entity_name, unescape_entity_name,
};
use std::collections::BTreeSet;

/// The quota entity types, each with its name on the wire and its name in the engine's config resources.
const TYPES: [(&str, &str); 3] = [("user", "users"), ("client-id", "clients"), ("ip", "ips")];
/// The match type of a quota filter that selects one entity by name.
const EXACT: i8 = 0;
const DEFAULT: i8 = 1;
const ANY: i8 = 2;

fn invalid<T>(why: impl Into<String>) -> Result<T, AdminRefusal> {
    Err(AdminRefusal::new(ErrorCode::InvalidRequest, why))
}

/// Checks that the entity types are known and distinct, and that `ip` is not combined with another. `unknown` is the
/// error for an unknown type.
fn check_types<'t>(types: impl Iterator<Item = &'t str>, unknown: ErrorCode) -> Result<(), AdminRefusal> {
    let mut seen = BTreeSet::new();
    for kind in types {
        if TYPES.iter().all(|(known, _)| *known != kind) {
            // Kafka treats an empty type as a malformed request, and not as an unknown type.
            let error = if kind.is_empty() {
                ErrorCode::InvalidRequest
            } else {
                unknown
            };
            return Err(AdminRefusal::new(error, format!("Unsupported entity type {kind}")));
        } else if !seen.insert(kind) {
            return invalid(format!("The entity type {kind} is there twice."));
        }
    }
    match seen.contains("ip") && seen.len() > 1 {
        true => invalid("An ip cannot be combined with a user or a client-id."),
        false => Ok(()),
    }
}

/// Parses a config resource such as `users/a/clients/b` into quota entities. A default entity has no name. `None` for
/// other resources, such as topics.
fn entities(resource: &str) -> Option<Vec<described::EntityData>> {
    let parts: Vec<&str> = resource.split('/').collect();
    let entity = |[kind, name]: &[&str; 2]| {
        let (kind, _) = TYPES.iter().find(|(_, own)| own == kind)?;
        let name = (!name.is_empty()).then(|| unescape_entity_name(name).into());
        Some(
            described::EntityData::default()
                .with_entity_type(text(kind))
                .with_entity_name(name),
        )
    };
    parts.as_chunks().0.iter().map(entity).collect()
}

/// Returns the quotas of the entities that match the filters of the request.
fn matching(
    request: &DescribeClientQuotasRequest,
    image: &MetadataImage,
    cx: &Context,
) -> Result<Vec<described::EntryData>, AdminRefusal> {
    cx.authorize(AdminApi::DescribeClusterConfigs, "")?;
    let filters = &request.components;
    check_types(
        filters.iter().map(|own| own.entity_type.as_str()),
        ErrorCode::UnsupportedVersion,
    )?;
    for filter in filters {
        if !matches!(
            (filter.match_type, &filter._match),
            (EXACT, Some(_)) | (DEFAULT | ANY, None)
        ) {
            return invalid("An exact match needs a name, and the other match types have none.");
        }
    }
    // Quotas are stored as configs. `entities` parses a resource such as `users/a/clients/b` into its types and
    // names, and returns `None` for one that has no quotas, such as a topic.
    let resources = image.configs.all().chunk_by(|a, b| a.resource == b.resource);
    let entries = resources.filter_map(|configs| {
        let entity = entities(&configs[0].resource)?;
        let matches_filters = filters.iter().all(|filter| {
            let own = entity.iter().find(|own| own.entity_type == filter.entity_type);
            own.is_some_and(|own| filter.match_type == ANY || own.entity_name == filter._match)
        });
        // A user's SCRAM password is a config of the same resource, but no quota.
        let quotas = configs.iter().filter(|config| !config.name.starts_with("SCRAM"));
        let values = Vec::from_iter(quotas.filter_map(|config| {
            let value = described::ValueData::default().with_key(text(&config.name));
            Some(value.with_value(config.value.as_ref()?.parse().ok()?))
        }));
        // A strict request excludes entities that have a type without a filter.
        let has_allowed_types = !request.strict || entity.len() == filters.len();
        if !matches_filters || !has_allowed_types || values.is_empty() {
            return None;
        }
        Some(described::EntryData::default().with_entity(entity).with_values(values))
    });
    Ok(entries.collect())
}

pub(super) fn describe(
    request: DescribeClientQuotasRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeClientQuotasResponse> {
    TranslatedRequest::from_image(move |image, cx| {
        let entries = matching(&request, image, cx);
        let (error, message) = on_wire(entries.as_ref().map(drop).map_err(Clone::clone));
        DescribeClientQuotasResponse::default()
            .with_error_code(error)
            .with_error_message(message)
            .with_entries(entries.ok())
    })
}

/// Validates the changes to the quotas of one entity, and returns them as a change of its configs.
fn change(entry: &asked::EntryData, cx: &Context) -> Result<ForwardedRequest, AdminRefusal> {
    cx.authorize(AdminApi::AlterClusterConfigs, "")?;
    check_types(
        entry.entity.iter().map(|own| own.entity_type.as_str()),
        ErrorCode::InvalidRequest,
    )?;
    // Build the resource name, such as `users/a/clients/b`. The default entity gets an empty name.
    let mut parts = Vec::new();
    for (kind, in_resource) in TYPES {
        let own = entry.entity.iter().find(|own| own.entity_type == *kind);
        // The outer `Option` says whether the entity has this type. The inner one is `None` for the default entity.
        match own.map(|own| own.entity_name.as_deref()) {
            Some(Some("")) => return invalid(format!("Empty {kind} not supported")),
            Some(Some(ip)) if kind == "ip" && ip != "localhost" && ip.parse::<std::net::IpAddr>().is_err() => {
                return invalid(format!("{ip} is not a valid IP or resolvable host."));
            }
            Some(name) => parts.push(format!(
                "{in_resource}/{}",
                escape_entity_name(name.unwrap_or_default())
            )),
            None => {}
        }
    }

    // A user's SCRAM credentials are configs of the same resource, and must not be changed as quotas.
    let mut keys = BTreeSet::new();
    if parts.is_empty() {
        return invalid("Invalid empty client quota entity");
    } else if let Some(op) = entry
        .ops
        .iter()
        .find(|op| op.key.starts_with("SCRAM") || !keys.insert(&op.key))
    {
        return invalid(format!("The key {} is not a quota, or is given twice.", op.key));
    }

    // These quotas are integers in Kafka, although they are doubles on the wire.
    let is_wrong = |op: &asked::OpData| match op.key.as_str() {
        _ if op.remove => false,
        "connection_creation_rate" => op.value.fract() != 0.0 || op.value > i32::MAX.into(),
        key => key.ends_with("_byte_rate") && op.value > 2_f64.powi(63),
    };
    if entry.ops.iter().any(is_wrong) {
        return Err(ErrorCode::InvalidRequest.into());
    }
    let changes = entry.ops.iter().map(|op| match op.remove {
        true => (shared(&op.key), ConfigChange::Delete),
        false => (shared(&op.key), ConfigChange::Set(op.value.to_string().into())),
    });
    Ok(ForwardedRequest::AlterConfigs {
        resource: parts.join("/").into(),
        changes: changes.collect(),
        replaces_all: false,
    })
}

/// Validates each entry of the request, forwards the valid ones to the controller, and responds with a result for each.
pub(super) fn alter(
    mut request: AlterClientQuotasRequest,
    cx: &mut Context,
) -> TranslatedRequest<AlterClientQuotasResponse> {
    // Kafka reads these lists into maps, so the last item with each key wins. A repeated entity is also an error.
    for entry in &mut request.entries {
        keep_last(&mut entry.entity, |own| own.entity_type.clone());
    }
    let key = |entry: &asked::EntryData| {
        BTreeSet::from_iter((entry.entity.iter()).map(|own| (own.entity_type.clone(), own.entity_name.clone())))
    };
    let duplicates = keep_last(&mut request.entries, key);
    let changes = request
        .entries
        .iter()
        .map(|entry| match duplicates.contains(&key(entry)) {
            true => Err((ErrorCode::InvalidRequest as i16, None)),
            false => change(entry, cx).map_err(outcome_of),
        });
    forward_all(Vec::from_iter(changes), request.validate_only, move |outcomes, _| {
        let mut response = AlterClientQuotasResponse::default();
        for (entry, (error, message)) in request.entries.into_iter().zip(outcomes) {
            let entity = entry.entity.into_iter().map(|own| {
                altered::EntityData::default()
                    .with_entity_type(own.entity_type)
                    .with_entity_name(own.entity_name)
            });
            response.entries.push(
                altered::EntryData::default()
                    .with_error_code(error)
                    .with_error_message(message)
                    .with_entity(entity.collect()),
            );
        }
        response
    })
}

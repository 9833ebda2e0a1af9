//! ApiVersions and UpdateFeatures (KIP-584).

use super::topics::{forwarded, on_wire, outcome};
use super::{Context, TranslatedRequest, offered_versions};
use kafka_protocol::messages::api_versions_response::{ApiVersion, FinalizedFeatureKey, SupportedFeatureKey};
use kafka_protocol::messages::update_features_response::UpdatableFeatureResult;
use kafka_protocol::messages::{
    ApiKey, ApiVersionsRequest, ApiVersionsResponse, UpdateFeaturesRequest, UpdateFeaturesResponse,
};
use partitura_engine::base::ErrorCode;
use partitura_engine::base::ShortMap;
use partitura_engine::server::broker::Broker;
use partitura_engine::wire::{AdminApi, AdminRefusal, ExternalRequest, Feature, ForwardedRequest, UpgradeType};
use std::ops::RangeInclusive;

/// Returns an ApiVersions response with the supported APIs, but without the features.
pub(super) fn versions() -> ApiVersionsResponse {
    let range = |(key, versions): (ApiKey, RangeInclusive<i16>)| {
        // Older librdkafka compresses only if the broker advertises Produce version 0.
        let min_version = if key == ApiKey::Produce { 0 } else { *versions.start() };
        ApiVersion::default()
            .with_api_key(key as i16)
            .with_min_version(min_version)
            .with_max_version(*versions.end())
    };
    ApiVersionsResponse::default().with_api_keys(offered_versions().into_iter().map(range).collect())
}

/// Whether `text` is a valid client software name or version (KIP-511).
fn is_label(text: &str) -> bool {
    let is_plain = |character: char| character.is_ascii_alphanumeric();
    text.starts_with(is_plain) && text.ends_with(is_plain) && text.chars().all(|c| is_plain(c) || "-.".contains(c))
}

/// Handles ApiVersions: lists the supported APIs, and for each feature its finalized level and the range of levels that
/// this broker supports.
pub(super) fn api_versions(request: ApiVersionsRequest, cx: &mut Context) -> TranslatedRequest<ApiVersionsResponse> {
    // From version 3 on, a client must give a valid name and version of its software (KIP-511).
    if cx.version >= 3 && !(is_label(&request.client_software_name) && is_label(&request.client_software_version)) {
        return TranslatedRequest::answered(
            ApiVersionsResponse::default().with_error_code(ErrorCode::InvalidRequest as i16),
        );
    }
    TranslatedRequest::new([ExternalRequest::ApiVersions], |mut responses, cx| {
        let (epoch, levels) = next!(responses, ApiVersions);
        let mut response = versions();
        let kafka_version = cx.world.broker_of(cx.state.endpoint.broker).map(Broker::version);
        response.finalized_features_epoch = epoch.cast_signed();
        for feature in Feature::ALL {
            let name = feature.name();
            let level = levels.of(feature).into();
            // Level 0 means that the feature is off.
            if level > 0 {
                let finalized = FinalizedFeatureKey::default().with_name(name.into());
                let finalized = finalized.with_min_version_level(level).with_max_version_level(level);
                response.finalized_features.push(finalized);
            }
            let (min_version, max_version) = kafka_version.unwrap_or_default().supported(feature).into_inner();
            // Before version 4, a client cannot read a range that begins at 0.
            if max_version > 0 && (min_version > 0 || cx.version >= 4) {
                let supported = SupportedFeatureKey::default().with_name(name.into());
                let supported = supported
                    .with_min_version(min_version.into())
                    .with_max_version(max_version.into());
                response.supported_features.push(supported);
            }
        }
        Ok(response)
    })
}

/// Validates the feature updates, and returns one forwarded request per upgrade type. The controller validates them
/// again on arrival.
fn updates(request: &UpdateFeaturesRequest, cx: &Context) -> Result<Vec<ExternalRequest>, AdminRefusal> {
    cx.authorize(AdminApi::UpdateFeatures, "")?;
    let mut by_type: ShortMap<usize, ShortMap<String, u8>> = ShortMap::new();
    for update in &request.feature_updates {
        // On the wire, 1 is an upgrade, 2 a safe downgrade and 3 an unsafe one. Version 0 has only `allow_downgrade`.
        let type_code = if cx.version == 0 {
            1 + i8::from(update.allow_downgrade)
        } else {
            update.upgrade_type
        };
        let (Ok(type_code @ 1..=3), Ok(level)) = (usize::try_from(type_code), u8::try_from(update.max_version_level))
        else {
            let why = format!("The level or the type of the update of {} is invalid.", update.feature);
            return Err(AdminRefusal::new(ErrorCode::InvalidUpdateVersion, why));
        };
        by_type.or_default(type_code).insert(update.feature.to_string(), level);
    }
    let update = |(type_code, wanted): (usize, ShortMap<String, u8>)| {
        let kind = UpgradeType::ALL[type_code - 1];
        // Only the first refused feature is reported.
        let refused = cx.world.refused_features(kind, &wanted);
        if let Some((_, why)) = refused.and_then(|reasons| reasons.into_iter().next()) {
            return Err(AdminRefusal::new(ErrorCode::InvalidUpdateVersion, why));
        }
        let levels = (wanted.iter()).filter_map(|(name, level)| Some((Feature::named(name)?, *level)));
        let update = cx.world.feature_update(kind, levels.collect());
        Ok(forwarded(
            ForwardedRequest::UpdateFeatures(update),
            request.validate_only,
        ))
    };
    by_type.into_iter().map(update).collect()
}

/// Handles UpdateFeatures: forwards the updates to the controller. The first error becomes that of the whole response.
pub(super) fn update(request: UpdateFeaturesRequest, cx: &mut Context) -> TranslatedRequest<UpdateFeaturesResponse> {
    let response_with = |(error, message)| {
        UpdateFeaturesResponse::default()
            .with_error_code(error)
            .with_error_message(message)
    };
    let updates = match updates(&request, cx) {
        Ok(updates) => updates,
        Err(refusal) => return TranslatedRequest::answered(response_with(on_wire(Err(refusal)))),
    };
    let count = updates.len();
    TranslatedRequest::new(updates, move |mut responses, cx| {
        for _ in 0..count {
            let (error, message) = outcome(&mut responses)?;
            if error != 0 {
                return Ok(response_with((error, message)));
            }
        }
        // Version 2 has no result for each feature.
        let reported = if cx.version < 2 {
            request.feature_updates
        } else {
            Vec::new()
        };
        let results = reported.into_iter().map(|update| {
            UpdatableFeatureResult::default()
                .with_feature(update.feature)
                .with_error_message(None)
        });
        Ok(response_with((0, None)).with_results(results.collect()))
    })
}

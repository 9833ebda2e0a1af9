//! DescribeAcls, CreateAcls and DeleteAcls.

use super::context::{shared, text};
use super::operations::{missing_permission_message, operation_code};
use super::validation::{AdminOutcome, forward_all, invalid, refusal};
use super::{Context, TranslatedRequest};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::create_acls_request::AclCreation;
use kafka_protocol::messages::create_acls_response::AclCreationResult;
use kafka_protocol::messages::delete_acls_request::DeleteAclsFilter;
use kafka_protocol::messages::delete_acls_response::{DeleteAclsFilterResult, DeleteAclsMatchingAcl};
use kafka_protocol::messages::describe_acls_response::{AclDescription, DescribeAclsResource};
use kafka_protocol::messages::{
    CreateAclsRequest, CreateAclsResponse, DeleteAclsRequest, DeleteAclsResponse, DescribeAclsRequest,
    DescribeAclsResponse,
};
use kafka_protocol::protocol::StrBytes;
use partitura_engine::wire::{Acl, AclOperation, AdminApi, ForwardedRequest, PatternType, ResourceType};
use std::collections::BTreeMap;

/// The wildcard code in an ACL filter, which matches every type, operation and permission.
const ANY: i8 = 1;
/// The wire code of `PatternType.LITERAL`. The codes of `AclPermissionType` follow below.
const LITERAL: i8 = 3;
const PREFIXED: i8 = 4;
const DENY: i8 = 2;
const ALLOW: i8 = 3;
/// The highest valid codes of the resource type, pattern type, operation and permission type.
const HIGHEST: [i8; 4] = [7, PREFIXED, 15, ALLOW];
/// The maximum length in bytes of a resource name, principal or host. Every node keeps every ACL in its metadata.
const LONGEST: usize = 1_000;

/// Returns the wire code of a resource type. The codes of real types begin after [`ANY`].
fn type_code(resource_type: ResourceType) -> i8 {
    resource_type as i8 + 2
}

fn pattern_code(acl: &Acl) -> i8 {
    if acl.is_prefixed { PREFIXED } else { LITERAL }
}

fn permission_code(acl: &Acl) -> i8 {
    if acl.is_deny { DENY } else { ALLOW }
}

/// Checks that the cluster has an authorizer, and that the client is authorized for `api`.
fn admit(api: AdminApi, cx: &Context) -> Result<(), AdminOutcome> {
    if cx.permissions().is_none() {
        return Err(refusal(
            ResponseError::SecurityDisabled,
            "No Authorizer is configured on the broker",
        ));
    }
    let (operation, _) = api.permission();
    let operation = operation.name().to_ascii_uppercase();
    // The permission is on the cluster, so it needs no resource name.
    (cx.authorize(api, "")).map_err(|_| {
        refusal(
            ResponseError::ClusterAuthorizationFailed,
            &missing_permission_message(&operation),
        )
    })
}

/// Whether the filter matches the ACL (`AclBindingFilter.matches`).
fn fits(filter: &DeleteAclsFilter, acl: &Acl) -> bool {
    let code_matches = |wanted: i8, actual: i8| wanted == ANY || wanted == actual;
    let text_matches =
        |wanted: &Option<StrBytes>, actual: &str| wanted.as_deref().is_none_or(|wanted| wanted == actual);
    // The wire codes of the pattern types count up from `ANY`, in the order of the enum.
    let pattern = PatternType::ALL
        .into_iter()
        .find(|kind| *kind as i8 + ANY == filter.pattern_type_filter);
    // A filter without a name matches any name, so the ACL's own stands in.
    let name = filter.resource_name_filter.as_deref().unwrap_or(&acl.name);
    pattern.is_some_and(|pattern| pattern.selects(name, acl))
        && code_matches(filter.resource_type_filter, type_code(acl.resource_type))
        && code_matches(filter.operation, operation_code(acl.operation))
        && code_matches(filter.permission_type, permission_code(acl))
        && text_matches(&filter.principal_filter, &acl.principal)
        && text_matches(&filter.host_filter, &acl.host)
}

fn altering(acl: &Acl, is_added: bool) -> ForwardedRequest {
    let acl = Box::new(acl.clone());
    ForwardedRequest::AlterAcl { acl, is_added }
}

/// Checks that each code in the filter is between 1 and its entry in `highest`.
fn check_filter(filter: &DeleteAclsFilter, highest: [i8; 4]) -> Result<(), AdminOutcome> {
    let numbers = [
        filter.resource_type_filter,
        filter.pattern_type_filter,
        filter.operation,
        filter.permission_type,
    ];
    let is_known = (numbers.into_iter().zip(highest)).all(|(number, highest)| (ANY..=highest).contains(&number));
    if !is_known {
        return Err(invalid("The filter has an unknown type or operation."));
    }
    Ok(())
}

/// Handles DescribeAcls: lists the ACLs that match the filter, grouped by resource.
pub(super) fn describe(request: DescribeAclsRequest, _: &mut Context) -> TranslatedRequest<DescribeAclsResponse> {
    // The request has the same fields as a filter of DeleteAcls, so both share the code that matches ACLs.
    let filter = DeleteAclsFilter::default()
        .with_resource_type_filter(request.resource_type_filter)
        .with_resource_name_filter(request.resource_name_filter)
        .with_pattern_type_filter(request.pattern_type_filter)
        .with_principal_filter(request.principal_filter)
        .with_host_filter(request.host_filter)
        .with_operation(request.operation)
        .with_permission_type(request.permission_type);
    TranslatedRequest::new([], move |_, cx| {
        let response = DescribeAclsResponse::default();
        // Unlike DeleteAcls, this accepts a type or operation code that is too high. It matches no ACL.
        let highest_codes = [i8::MAX; 4];
        if let Err((error, message)) = admit(AdminApi::DescribeAcls, cx).and(check_filter(&filter, highest_codes)) {
            return Ok(response.with_error_code(error).with_error_message(message));
        }
        let mut resources: BTreeMap<_, Vec<AclDescription>> = BTreeMap::new();
        for acl in cx.world.authorizer().acls.iter().filter(|acl| fits(&filter, acl)) {
            let resource = (type_code(acl.resource_type), &acl.name, pattern_code(acl));
            resources.entry(resource).or_default().push(
                AclDescription::default()
                    .with_principal(text(&acl.principal))
                    .with_host(text(&acl.host))
                    .with_operation(operation_code(acl.operation))
                    .with_permission_type(permission_code(acl)),
            );
        }
        let resources = resources.into_iter().map(|((resource_type, name, pattern), acls)| {
            DescribeAclsResource::default()
                .with_resource_type(resource_type)
                .with_resource_name(text(name))
                .with_pattern_type(pattern)
                .with_acls(acls)
        });
        Ok(response.with_resources(resources.collect()))
    })
}

/// Converts a requested ACL to the engine's type. `None` if Kafka would reject it as invalid.
fn new_acl(wanted: &AclCreation) -> Option<Acl> {
    let resource_type = ResourceType::ALL
        .into_iter()
        .find(|one| type_code(*one) == wanted.resource_type)?;
    let operation = AclOperation::ALL
        .into_iter()
        .find(|one| operation_code(*one) == wanted.operation)?;
    // `Acl::allow` supplies only the operation and the resource, so its user is left empty.
    let acl = Acl {
        principal: shared(&wanted.principal),
        is_prefixed: wanted.resource_pattern_type == PREFIXED,
        is_deny: wanted.permission_type == DENY,
        host: shared(&wanted.host),
        ..Acl::allow("", operation, resource_type, &wanted.resource_name)
    };
    // An unknown code would have turned into `LITERAL` or `ALLOW` above.
    let has_known_codes =
        pattern_code(&acl) == wanted.resource_pattern_type && permission_code(&acl) == wanted.permission_type;
    // A principal has the form `type:name`.
    let has_valid_texts = [&acl.name, &acl.principal, &acl.host]
        .iter()
        .all(|text| (1..=LONGEST).contains(&text.len()))
        && acl.principal.contains(':');
    let has_valid_name = resource_type != ResourceType::Cluster || *acl.name == *Acl::CLUSTER;
    (has_known_codes && has_valid_texts && has_valid_name).then_some(acl)
}

/// Handles CreateAcls: forwards each valid ACL to the controller, and responds with a result for each.
pub(super) fn create(request: CreateAclsRequest, cx: &mut Context) -> TranslatedRequest<CreateAclsResponse> {
    let admitted = admit(AdminApi::AlterAcls, cx);
    let invalid_field = || invalid("An ACL has an invalid field.");
    // The codes up to `ANY`, and the pattern types below `LITERAL`, are unknown or only valid in a filter. One of them
    // fails the whole request.
    let is_filter = |creation: &AclCreation| {
        creation.resource_pattern_type < LITERAL
            || creation.resource_type <= ANY
            || creation.operation <= ANY
            || creation.permission_type <= ANY
    };
    let has_filter = request.creations.iter().any(is_filter);
    let changes = request.creations.iter().map(|wanted| {
        admitted.clone()?;
        if has_filter {
            return Err(invalid_field());
        }
        let acl = new_acl(wanted).ok_or_else(invalid_field)?;
        let is_added = true;
        Ok(altering(&acl, is_added))
    });
    let validate_only = false;
    forward_all(changes, validate_only, |outcomes, _| {
        let result = |(error, message)| {
            AclCreationResult::default()
                .with_error_code(error)
                .with_error_message(message)
        };
        CreateAclsResponse::default().with_results(outcomes.map(result).collect())
    })
}

/// Handles DeleteAcls: asks the controller to remove the ACLs that match a filter, and lists them for each filter.
pub(super) fn delete(request: DeleteAclsRequest, cx: &mut Context) -> TranslatedRequest<DeleteAclsResponse> {
    let admitted = admit(AdminApi::AlterAcls, cx);
    // Each ACL is reported only under the first filter that matches, so the response never lists more ACLs than exist.
    let mut unmatched = cx.world.authorizer().acls.to_vec();
    let found = |filter| {
        admitted.clone().and(check_filter(filter, HIGHEST))?;
        Ok(Vec::from_iter(unmatched.extract_if(.., |acl| fits(filter, acl))))
    };
    let found: Vec<Result<_, AdminOutcome>> = request.filters.iter().map(found).collect();
    // Request the removal of each ACL that a valid filter has matched. The outcomes come back in the same order.
    let matched_acls = found.iter().flatten().flatten();
    let is_added = false;
    let changes = Vec::from_iter(matched_acls.map(|acl| Ok(altering(acl, is_added))));
    let validate_only = false;
    forward_all(changes, validate_only, move |mut outcomes, _| {
        let mut response = DeleteAclsResponse::default();
        for acls in found {
            let mut result = DeleteAclsFilterResult::default();
            (result.error_code, result.error_message) = acls.as_ref().err().cloned().unwrap_or_default();
            for (acl, (error, message)) in acls.into_iter().flatten().zip(&mut outcomes) {
                result.matching_acls.push(
                    DeleteAclsMatchingAcl::default()
                        .with_error_code(error)
                        .with_error_message(message)
                        .with_resource_type(type_code(acl.resource_type))
                        .with_resource_name(text(&acl.name))
                        .with_pattern_type(pattern_code(&acl))
                        .with_principal(text(&acl.principal))
                        .with_host(text(&acl.host))
                        .with_operation(operation_code(acl.operation))
                        .with_permission_type(permission_code(&acl)),
                );
            }
            response.filter_results.push(result);
        }
        response
    })
}

//! ACLs, which need a cluster with an authorizer.

use super::{Probe, one_broker, s, twice};
use crate::client::Cluster;
use crate::samples::with;
use kafka_protocol::messages as m;

pub(super) fn secured() -> Cluster {
    let mut cluster = one_broker(&[("security.protocol", "SASL_SSL")]);
    let right = "add-acl:ANONYMOUS:operation=All,cluster";
    cluster.gateway.act(right).unwrap();
    cluster.wait_ms(100);
    cluster
}

#[rustfmt::skip] // One case in each line.
pub(super) fn play(probe: &mut Probe) {
    probe.vary(3, with!(m::CreateAclsRequest { creations: [with!(m::create_acls_request::AclCreation { resource_type: 2, resource_name: "t", resource_pattern_type: 3, principal: "User:ann", host: "*", operation: 3, permission_type: 3 })] }))
        .case("an ACL twice", |r| _ = twice(&mut r.creations))
        .case("~an empty name", |r| r.creations[0].resource_name = s(""))
        .case("~a principal without a type", |r| r.creations[0].principal = s("ann"))
        .case("a principal of an unknown type", |r| r.creations[0].principal = s("user:ann"))
        .case("~an empty host", |r| r.creations[0].host = s(""))
        .case("~a cluster with another name", |r| r.creations[0].resource_type = 4)
        .case("an operation that topics lack", |r| r.creations[0].operation = 9)
        .case("~any type", |r| r.creations[0].resource_type = 1)
        .case("~any operation, and a valid ACL", |r| twice(&mut r.creations).operation = 1)
        .case("~the pattern type of a filter", |r| r.creations[0].resource_pattern_type = 2)
        .case("~an unknown operation", |r| r.creations[0].operation = 0)
        .case("~a future operation", |r| r.creations[0].operation = 99);

    probe.vary(3, with!(m::DescribeAclsRequest { resource_type_filter: 2, resource_name_filter: None, pattern_type_filter: 1, host_filter: None, operation: 1, permission_type: 1 }))
        .case("an unknown type", |r| r.resource_type_filter = 0)
        .case("a future operation", |r| r.operation = 99);

    probe.vary(3, with!(m::DeleteAclsRequest { filters: [with!(m::delete_acls_request::DeleteAclsFilter { resource_type_filter: 2, resource_name_filter: None, pattern_type_filter: 1, host_filter: None, operation: 3, permission_type: 1 }).with_principal_filter(Some(s("user:ann")))] }))
        .case("an unknown type", |r| r.filters[0].resource_type_filter = 0)
        .case("~a future operation", |r| r.filters[0].operation = 99)
        .case("!a filter twice", |r| _ = twice(&mut r.filters));
}

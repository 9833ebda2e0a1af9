//! The answers of the authorizer.

use partitura_engine::wire::{Acl, AclOperation, Authorizer, ResourceType};
use serde::Deserialize;
use std::sync::Arc;

use crate::files;
use crate::tally::Tally;

#[derive(Deserialize)]
struct Case {
    kind: String,
    allow_everyone: bool,
    super_users: Vec<Arc<str>>,
    acls: Vec<Entry>,
    principal: String,
    host: String,
    operation: AclOperation,
    r#type: ResourceType,
    name: Option<String>,
    allowed: bool,
}

/// An ACL as the file writes it.
#[derive(Deserialize)]
struct Entry {
    permission: String,
    principal: String,
    host: String,
    operation: AclOperation,
    r#type: ResourceType,
    pattern: String,
    name: String,
}

impl Entry {
    fn acl(&self) -> Acl {
        Acl {
            principal: self.principal.as_str().into(),
            resource_type: self.r#type,
            name: self.name.as_str().into(),
            is_prefixed: self.pattern == "prefixed",
            operation: self.operation,
            is_deny: self.permission == "Deny",
            host: self.host.as_str().into(),
        }
    }
}

#[test]
fn permissions_are_decided_as_in_kafka() {
    const FILE: &str = "authorizer.json";
    if files::is_left_out(FILE) {
        return;
    }
    let mut tally = Tally::new("authorizer");
    for (number, case) in files::json::<Case>(FILE).iter().enumerate() {
        let authorizer = Authorizer {
            acls: &case.acls.iter().map(Entry::acl).collect::<Vec<_>>(),
            super_users: &case.super_users,
            allows_everyone: case.allow_everyone,
        };
        let user = authorizer.of_principal(&case.principal, &case.host);
        let allowed = match &case.name {
            Some(name) => user.allows(case.operation, case.r#type, name),
            None => user.allows_on_any(case.operation, case.r#type),
        };
        tally.case(&format!("{} {number}", case.kind), &case.allowed, &allowed);
    }
    tally.finish();
}

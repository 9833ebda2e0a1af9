//! Decides whether a principal may do something (KIP-801, `StandardAuthorizer`).

use super::{Acl, AclOperation, ResourceType};
use std::net::IpAddr;
use std::sync::Arc;

/// The value of `super.users`: principals such as `User:admin`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SuperUsers(pub Vec<Arc<str>>);

/// The authorizer of one node.
#[derive(Debug, Clone, Copy)]
pub struct Authorizer<'a> {
    /// The ACLs that the node has applied.
    pub acls: &'a [Acl],
    /// `super.users`: principals that may do everything.
    pub super_users: &'a [Arc<str>],
    /// `allow.everyone.if.no.acl.found`.
    pub allows_everyone: bool,
}

/// The permissions of one principal that connects from one IP address.
#[derive(Debug, Clone, Copy)]
pub struct Permissions<'a> {
    authorizer: Authorizer<'a>,
    /// The part of the principal before the colon, usually `User`.
    principal_type: &'a str,
    name: &'a str,
    host: &'a str,
}

impl<'a> Authorizer<'a> {
    /// The address of all clients of a run.
    pub const HOST: &'static str = "127.0.0.1";

    /// Returns the permissions of a principal such as `User:alice` that connects from the IP address `host`.
    pub fn of_principal(self, principal: &'a str, host: &'a str) -> Permissions<'a> {
        let (principal_type, name) = principal.split_once(':').unwrap_or(("", principal));
        Permissions {
            authorizer: self,
            principal_type,
            name,
            host,
        }
    }

    /// Returns the permissions of the user `name` when it connects from [`Authorizer::HOST`].
    pub fn of_user(self, name: &'a str) -> Permissions<'a> {
        Permissions {
            name,
            ..self.of_principal("User:", Self::HOST)
        }
    }
}

impl<'a> Permissions<'a> {
    /// Whether the operation on that resource is allowed (`StandardAuthorizerData.authorize`).
    pub fn allows(&self, operation: AclOperation, resource_type: ResourceType, name: &str) -> bool {
        if self.is_super_user() {
            return true;
        }
        let mut is_found = false;
        let mut is_allowed = false;
        for acl in self
            .authorizer
            .acls
            .iter()
            .filter(|acl| acl.covers(resource_type, name))
        {
            is_found = true;
            if self.matches_principal_and_host(acl) {
                if acl.is_deny && matches_operation(acl, operation) {
                    return false;
                }
                is_allowed |= !acl.is_deny && (matches_operation(acl, operation) || implies(acl.operation, operation));
            }
        }
        // `allow.everyone.if.no.acl.found` only applies if the resource has no ACL at all, for any principal.
        is_allowed || (!is_found && self.authorizer.allows_everyone)
    }

    /// Whether the principal may perform the operation of `permission` on its resource.
    pub fn has(&self, permission: &Acl) -> bool {
        self.allows(permission.operation, permission.resource_type, &permission.name)
    }

    /// Returns the ACLs that allow or deny this principal the operation of `permission` on its resource.
    pub fn deciding(self, permission: &Acl) -> impl Iterator<Item = &'a Acl> {
        self.authorizer.acls.iter().filter(move |acl| {
            acl.covers(permission.resource_type, &permission.name)
                && self.matches_principal_and_host(acl)
                && (matches_operation(acl, permission.operation)
                    || (!acl.is_deny && implies(acl.operation, permission.operation)))
        })
    }

    /// Whether the operation on the cluster is allowed.
    pub fn allows_on_cluster(&self, operation: AclOperation) -> bool {
        self.allows(operation, ResourceType::Cluster, Acl::CLUSTER)
    }

    /// Whether the operation is allowed on at least one resource of a type (KIP-679,
    /// `Authorizer.authorizeByResourceType`).
    pub fn allows_on_any(&self, operation: AclOperation, resource_type: ResourceType) -> bool {
        // Kafka checks this resource name first, which covers super users and `allow.everyone.if.no.acl.found`.
        if self.allows(operation, resource_type, "hardcode") {
            return true;
        }
        let matching_acls = |is_deny: bool| {
            self.authorizer.acls.iter().filter(move |acl| {
                (acl.resource_type, acl.is_deny) == (resource_type, is_deny)
                    && matches_operation(acl, operation)
                    && self.matches_principal_and_host(acl)
            })
        };
        let denies = || matching_acls(true);
        let mut allows = matching_acls(false);

        let is_wildcard = |acl: &Acl| !acl.is_prefixed && *acl.name == *"*";
        // A literal Deny does not cancel a prefixed Allow: the other names with that prefix stay allowed.
        let is_denied = |allow: &Acl| {
            denies().any(|deny| deny.covers(resource_type, &allow.name) && (deny.is_prefixed || !allow.is_prefixed))
        };
        !denies().any(is_wildcard) && allows.any(|allow| is_wildcard(allow) || !is_denied(allow))
    }

    fn is_super_user(&self) -> bool {
        let mut super_users = self.authorizer.super_users.iter();
        super_users.any(|principal| self.is(principal))
    }

    fn matches_principal_and_host(&self, acl: &Acl) -> bool {
        (*acl.principal == *"User:*" || self.is(&acl.principal)) && has_host(&acl.host, self.host)
    }

    fn is(&self, principal: &str) -> bool {
        principal.split_once(':') == Some((self.principal_type, self.name))
    }
}

fn matches_operation(acl: &Acl, operation: AclOperation) -> bool {
    acl.operation == operation || acl.operation == AclOperation::All
}

/// Whether an ACL that allows the operation `allowed` implicitly allows `wanted`, too.
fn implies(allowed: AclOperation, wanted: AclOperation) -> bool {
    use AclOperation::{Alter, AlterConfigs, Delete, Describe, DescribeConfigs, Read, Write};
    matches!(
        (allowed, wanted),
        (Read | Write | Delete | Alter, Describe) | (AlterConfigs, DescribeConfigs)
    )
}

/// Whether the host `pattern` of an ACL matches an IP address. A host name never matches.
fn has_host(pattern: &str, address: &str) -> bool {
    let is_in_range = || {
        let (first, bits) = pattern.split_once('/')?;
        let (differing, width) = match (first.parse().ok()?, address.parse().ok()?) {
            (IpAddr::V4(first), IpAddr::V4(own)) => (u128::from(first.to_bits() ^ own.to_bits()), 32_u32),
            (IpAddr::V6(first), IpAddr::V6(own)) => (first.to_bits() ^ own.to_bits(), 128),
            _ => return None,
        };
        let free_bits = width.checked_sub(bits.parse().ok()?)?;
        // The shift overflows only for the IPv6 range `/0`, which contains every address.
        Some(differing.checked_shr(free_bits).unwrap_or(0) == 0)
    };
    pattern == "*" || pattern == address || is_in_range() == Some(true)
}

//! An entry of an access control list (KIP-11, KIP-290, `StandardAcl`).

use crate::base::ErrorCode;
use partitura_format::table;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

table! {
    /// The operation that an ACL allows or denies (`AclOperation`). The names are those of `kafka-acls --operation`.
    #[derive(PartialOrd, Ord, Hash, Serialize, Deserialize)]
    #[allow(missing_docs)] // Each has Kafka's name.
    pub enum AclOperation {
        All = "All",
        Read = "Read",
        Write = "Write",
        Create = "Create",
        Delete = "Delete",
        Alter = "Alter",
        Describe = "Describe",
        ClusterAction = "ClusterAction",
        DescribeConfigs = "DescribeConfigs",
        AlterConfigs = "AlterConfigs",
        IdempotentWrite = "IdempotentWrite",
        CreateTokens = "CreateTokens",
        DescribeTokens = "DescribeTokens",
        TwoPhaseCommit = "TwoPhaseCommit",
    }
}

table! {
    /// The kind of a resource (`ResourceType`).
    #[derive(PartialOrd, Ord, Hash, Serialize, Deserialize)]
    #[allow(missing_docs)] // Each has Kafka's name.
    pub enum ResourceType {
        Topic = "Topic",
        Group = "Group",
        Cluster = "Cluster",
        TransactionalId = "TransactionalId",
        DelegationToken = "DelegationToken",
        User = "User",
    }
}

impl ResourceType {
    /// Returns the `kafka-acls` option for this resource type, without the leading `--`.
    pub fn option(self) -> &'static str {
        match self {
            Self::Topic => "topic",
            Self::Group => "group",
            Self::Cluster => "cluster",
            Self::TransactionalId => "transactional-id",
            Self::DelegationToken => "delegation-token",
            Self::User => "user-principal",
        }
    }

    /// Returns the operations that this resource type supports, without `All` (`AclEntry.supportedOperations`).
    pub fn operations(self) -> &'static [AclOperation] {
        use AclOperation as O;
        match self {
            Self::Topic => &[
                O::Read,
                O::Write,
                O::Create,
                O::Delete,
                O::Alter,
                O::Describe,
                O::DescribeConfigs,
                O::AlterConfigs,
            ],
            Self::Group => &[O::Read, O::Delete, O::Describe, O::DescribeConfigs, O::AlterConfigs],
            Self::Cluster => &[
                O::Create,
                O::Alter,
                O::Describe,
                O::ClusterAction,
                O::DescribeConfigs,
                O::AlterConfigs,
                O::IdempotentWrite,
            ],
            Self::TransactionalId => &[O::Write, O::Describe, O::TwoPhaseCommit],
            Self::DelegationToken => &[O::Describe],
            Self::User => &[O::CreateTokens, O::DescribeTokens],
        }
    }

    /// Returns the error code for a failed authorization on this resource type.
    pub fn error(self) -> ErrorCode {
        match self {
            Self::Topic => ErrorCode::TopicAuthorizationFailed,
            Self::Group => ErrorCode::GroupAuthorizationFailed,
            Self::TransactionalId => ErrorCode::TransactionalIdAuthorizationFailed,
            Self::Cluster | Self::DelegationToken | Self::User => ErrorCode::ClusterAuthorizationFailed,
        }
    }
}

table! {
    /// How a resource name is matched against ACLs when they are listed or removed (`PatternType`).
    pub enum PatternType {
        /// Selects the ACLs with exactly that name, whether they are literal or prefixed.
        Any = "ANY",
        /// Selects all ACLs that apply to the resource with that name: literal, prefixed and wildcard.
        Match = "MATCH",
        /// Selects the literal ACLs with that name.
        Literal = "LITERAL",
        /// Selects the prefixed ACLs with that prefix.
        Prefixed = "PREFIXED",
    }
}

impl PatternType {
    /// Whether a filter with this pattern type and `name` matches the ACL. Ignores the resource type
    /// (`ResourcePatternFilter.matches`).
    pub fn selects(self, name: &str, acl: &Acl) -> bool {
        match self {
            Self::Match => acl.covers(acl.resource_type, name),
            Self::Any => *acl.name == *name,
            _ => *acl.name == *name && acl.is_prefixed == (self == Self::Prefixed),
        }
    }
}

/// One ACL: it allows or denies a principal one operation on resources with a name, or with a prefix.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct Acl {
    /// `User:alice`, or `User:*` for all users.
    pub principal: Arc<str>,
    pub resource_type: ResourceType,
    /// The resource name or prefix. `*` matches all resources, unless the ACL is prefixed.
    pub name: Arc<str>,
    /// Whether the ACL applies to all resources whose names begin with `name`.
    pub is_prefixed: bool,
    /// The operation that the ACL allows or denies.
    pub operation: AclOperation,
    /// Whether the ACL denies the operation. A Deny overrides every Allow.
    pub is_deny: bool,
    /// The client's address, a range such as `10.0.0.0/24`, or `*`.
    pub host: Arc<str>,
}

impl Acl {
    /// The name of the one resource of the type `Cluster`.
    pub const CLUSTER: &str = "kafka-cluster";
    /// The maximum number of ACLs in a cluster. The controller rejects further ones.
    pub const MAX: usize = 2_000;

    /// Creates an ACL that allows a user an operation on one resource, from any host.
    pub fn allow(user: &str, operation: AclOperation, resource_type: ResourceType, name: &str) -> Self {
        Self {
            principal: format!("User:{user}").into(),
            resource_type,
            name: name.into(),
            is_prefixed: false,
            operation,
            is_deny: false,
            host: "*".into(),
        }
    }

    /// Turns this ACL into a prefixed one, which applies to all resources whose names begin with `name`.
    #[must_use]
    pub fn prefixed(mut self) -> Self {
        self.is_prefixed = true;
        self
    }

    /// The principal without `User:`.
    pub fn user(&self) -> &str {
        self.principal.strip_prefix("User:").unwrap_or(&self.principal)
    }

    /// Returns the `kafka-acls.sh` command that adds this ACL, in the console or on a real cluster. `$BOOTSTRAP` is the
    /// address of a broker.
    pub fn command(&self) -> String {
        let kind = if self.is_deny { "deny" } else { "allow" };
        let mut line = format!(
            "kafka-acls.sh --bootstrap-server $BOOTSTRAP --add --{kind}-principal {} --operation {} --{}",
            shell_word(&self.principal),
            self.operation.name(),
            self.resource_type.option()
        );
        if self.resource_type != ResourceType::Cluster {
            line = format!("{line} {}", shell_word(&self.name));
        }
        if self.is_prefixed {
            line += " --resource-pattern-type prefixed";
        }
        if *self.host != *"*" {
            line = format!("{line} --{kind}-host {}", shell_word(&self.host));
        }
        line
    }

    /// Whether this ACL applies to the resource with that type and name.
    pub fn covers(&self, resource_type: ResourceType, name: &str) -> bool {
        if self.resource_type != resource_type {
            return false;
        }
        if self.is_prefixed {
            name.starts_with(&*self.name)
        } else {
            *self.name == *name || *self.name == *"*"
        }
    }
}

/// Returns `text` as one shell word, quoted if necessary.
fn shell_word(text: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-:/".contains(&byte);
    if !text.is_empty() && text.bytes().all(is_plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', r"'\''"))
}

/// Writes the ACL without its principal and its host: `Read Topic orders`, `Deny Write Topic shop- prefixed`.
impl fmt::Display for Acl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let deny = if self.is_deny { "Deny " } else { "" };
        write!(f, "{deny}{} {}", self.operation.name(), self.resource_type.name())?;
        if self.resource_type != ResourceType::Cluster {
            write!(f, " {}", self.name)?;
        }
        f.write_str(if self.is_prefixed { " prefixed" } else { "" })
    }
}

//! An entry of an access control list (KIP-11, KIP-290, `StandardAcl`).

use crate::base::ErrorCode;
use partitura_format::table;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

table! {
    /// What a user does with a resource (`AclOperation`). The names are those of `kafka-acls --operation`.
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
    /// The option of `kafka-acls` that names such a resource, without its two dashes.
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

    /// The operations on such a resource, without `All` (`AclEntry.supportedOperations`).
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

    /// The error for a request without a permission on such a resource.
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
    /// Which ACLs a name selects, when they are listed or removed (`PatternType`).
    pub enum PatternType {
        /// Selects the ACLs with exactly that name, whether they are literal or prefixed.
        Any = "ANY",
        /// All that count for the resource with that name.
        Match = "MATCH",
        /// Selects the literal ACLs with that name.
        Literal = "LITERAL",
        /// Selects the prefixed ACLs with that prefix.
        Prefixed = "PREFIXED",
    }
}

impl PatternType {
    /// Whether the name selects the ACL, whatever its type of resource (`ResourcePatternFilter.matches`).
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
pub struct Acl {
    /// `User:alice`, or `User:*` for all users.
    pub principal: Arc<str>,
    /// The kind of its resources.
    pub resource_type: ResourceType,
    /// The resources' name. `*` is for all, unless it is a prefix.
    pub name: Arc<str>,
    /// Whether it is for all names that begin with `name`.
    pub is_prefixed: bool,
    /// What it allows or denies.
    pub operation: AclOperation,
    /// Whether it denies. That beats each ACL that allows.
    pub is_deny: bool,
    /// The client's address, a range such as `10.0.0.0/24`, or `*`.
    pub host: Arc<str>,
}

impl Acl {
    /// The name of the one resource of the type `Cluster`.
    pub const CLUSTER: &str = "kafka-cluster";
    /// The most ACLs of a cluster. A controller refuses further ones.
    pub const MAX: usize = 2_000;

    /// Allows a user an operation on one resource, from each host.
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

    /// Returns this ACL for all resources whose names begin with its name.
    #[must_use]
    pub fn prefixed(mut self) -> Self {
        self.is_prefixed = true;
        self
    }

    /// The principal without `User:`.
    pub fn user(&self) -> &str {
        self.principal.strip_prefix("User:").unwrap_or(&self.principal)
    }

    /// The command that adds it, for the console and for a real cluster. `$BOOTSTRAP` is the address of a broker.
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

    /// Whether it is about that resource.
    pub fn covers(&self, resource_type: ResourceType, name: &str) -> bool {
        self.resource_type == resource_type
            && if self.is_prefixed {
                name.starts_with(&*self.name)
            } else {
                *self.name == *name || *self.name == *"*"
            }
    }
}

/// A text as one word of a shell, in quotes if it needs them.
fn shell_word(text: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-:/".contains(&byte);
    if !text.is_empty() && text.bytes().all(is_plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', r"'\''"))
}

/// Writes the right without its principal and its host: `Read Topic orders`, `Deny Write Topic shop- prefixed`.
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

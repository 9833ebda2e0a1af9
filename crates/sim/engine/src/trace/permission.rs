//! A permission, as a trace keeps it.

use super::{Fact, Names};
use crate::base::{Dictionary, ErrorCode, KeyId, TopicId};
use crate::text::{Field, FieldValue};
use crate::wire::{Acl, AclOperation, ResourceType};

/// A user's permission for one operation on one resource. Text templates get the fields `user`, `operation`,
/// `resource_type` and `resource`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub struct Permission {
    pub user: Option<KeyId>,
    pub operation: AclOperation,
    pub resource_type: ResourceType,
    pub resource: ResourceName,
}

/// The name of a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ResourceName {
    /// A topic that exists, by its id.
    Topic(TopicId),
    /// Any resource other than an existing topic, by the dictionary id of its name.
    Text(Option<KeyId>),
}

impl Permission {
    /// Creates the permission on the resource called `name`. The dictionary already has the names from all
    /// authenticated requests.
    pub(crate) fn new(
        user: &str,
        operation: AclOperation,
        resource_type: ResourceType,
        name: &str,
        dictionary: &Dictionary,
    ) -> Self {
        Self {
            user: dictionary.find_key(user),
            operation,
            resource_type,
            resource: ResourceName::Text(dictionary.find_key(name)),
        }
    }

    /// Returns the ACL that grants exactly this permission.
    #[must_use]
    pub fn acl(self, names: Names) -> Acl {
        let text = |key: Option<KeyId>| key.map_or("", |key| &**names.dictionary.key_text(key));
        let name = match self.resource {
            ResourceName::Topic(topic) => names.topic(topic),
            ResourceName::Text(name) => text(name),
        };
        Acl::allow(text(self.user), self.operation, self.resource_type, name)
    }

    /// The permission on a topic that exists.
    pub(crate) fn on_topic(user: &str, operation: AclOperation, topic: TopicId, dictionary: &Dictionary) -> Self {
        Self {
            user: dictionary.find_key(user),
            operation,
            resource_type: ResourceType::Topic,
            resource: ResourceName::Topic(topic),
        }
    }
}

impl Field for Permission {
    #[inline(never)]
    fn tell(self, _: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue)) {
        tell("user", FieldValue::Key(self.user));
        tell("operation", FieldValue::Text(self.operation.name()));
        tell("resource_type", FieldValue::Text(self.resource_type.name()));
        match self.resource {
            ResourceName::Topic(topic) => topic.tell("resource", tell),
            ResourceName::Text(name) => name.tell("resource", tell),
        }
    }
}

impl Fact {
    /// The fact of an authorization error that does not by itself fail a `send()`.
    pub(crate) fn not_authorized(error: ErrorCode, permission: Permission) -> Self {
        Self::NotAuthorized {
            error,
            permission,
            fails_send: false,
        }
    }

    /// The fact that a consumer's call has thrown because authentication failed.
    pub(crate) fn cannot_authenticate(call: &'static str) -> Self {
        Self::CallThrew {
            call,
            exception: ErrorCode::SaslAuthenticationFailed.name(),
        }
    }
}

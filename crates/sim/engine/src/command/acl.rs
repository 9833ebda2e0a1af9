//! An ACL as an action: `add-acl:alice:operation=Read,topic=orders`. The fields are the options of `kafka-acls`.

use super::{AdminCall, Command, Fields, Resource};
use crate::wire::{Acl, AclOperation, ResourceType};

impl Command {
    /// The action that adds an ACL, or removes it.
    #[must_use]
    pub fn for_acl(acl: &Acl, is_added: bool) -> Self {
        let mut value = Fields::default();
        value.set("operation", &acl.operation.name());
        match acl.resource_type {
            ResourceType::Cluster => value.add("cluster"),
            other => value.set(other.option(), &acl.name),
        }
        for (flag, is_set) in [("prefixed", acl.is_prefixed), ("deny", acl.is_deny)] {
            if is_set {
                value.add(flag);
            }
        }
        if *acl.host != *"*" {
            value.set("host", &acl.host);
        }
        // Use the plain user name if it parses back to this principal. A name with a colon would be read as a whole
        // principal, such as `User:alice`.
        let user = acl.user();
        let is_plain_name = !user.is_empty() && !user.contains(':');
        let name: &str = if is_plain_name { user } else { &acl.principal };
        let resource = Resource(name.to_owned());
        let call = if is_added {
            AdminCall::CreateAcl
        } else {
            AdminCall::DeleteAcl
        };
        Self::Admin { call, resource, value }
    }
}

/// Why the fields of an action do not describe an ACL.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ParseAclError {
    /// The operation is missing or unknown.
    #[error("an ACL needs an operation, such as operation=Read or operation=Write")]
    MissingOperation,
    /// The fields name no resource, or several.
    #[error("an ACL needs one resource, such as topic=orders or group=billing")]
    NotOneResource,
    /// A flag has a value.
    #[error("{0} takes no value")]
    UnexpectedValue(String),
    /// A field that is not a flag has no value.
    #[error("{0} needs a value")]
    MissingValue(String),
    /// ACLs have no such field.
    #[error("an ACL has the fields operation, topic, group, transactional-id, cluster, prefixed, deny and host")]
    UnknownField,
}

crate::base::into_message!(ParseAclError);

impl Fields {
    /// The ACL that the fields describe. `user` is a user's name, or a principal such as `User:alice`.
    ///
    /// # Errors
    /// Fails if a field is wrong or missing.
    pub fn acl(&self, user: &str) -> Result<Acl, ParseAclError> {
        let wanted = self.get("operation").unwrap_or_default();
        let operation = AclOperation::ALL
            .into_iter()
            .find(|one| one.name().eq_ignore_ascii_case(wanted));
        let operation = operation.ok_or(ParseAclError::MissingOperation)?;
        // The resource is the cluster, unless a field names another one.
        let mut acl = Acl::allow(user, operation, ResourceType::Cluster, Acl::CLUSTER);
        if user.contains(':') {
            acl.principal = user.into();
        }

        // Flags take no value, and all other fields need one. Exactly one field must name the resource.
        let mut resources = 0;
        for (field, value) in self.iter() {
            let resource_type = ResourceType::ALL.into_iter().find(|one| one.option() == field);
            match (field, value.filter(|value| !value.is_empty()), resource_type) {
                ("operation", ..) => {}
                ("prefixed", None, _) => acl.is_prefixed = true,
                ("deny", None, _) => acl.is_deny = true,
                ("cluster", None, _) => resources += 1,
                ("prefixed" | "deny" | "cluster", ..) => return Err(ParseAclError::UnexpectedValue(field.to_owned())),
                ("host", Some(host), _) => acl.host = host.into(),
                (_, Some(name), Some(resource_type)) => {
                    acl.resource_type = resource_type;
                    acl.name = name.into();
                    resources += 1;
                }
                ("host", ..) | (.., Some(_)) => return Err(ParseAclError::MissingValue(field.to_owned())),
                _ => return Err(ParseAclError::UnknownField),
            }
        }
        match resources {
            1 => Ok(acl),
            _ => Err(ParseAclError::NotOneResource),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Argument;

    #[test]
    fn each_acl_comes_back_from_its_action() {
        let plain = Acl::allow("alice", AclOperation::Read, ResourceType::Topic, "orders");
        let odd = Acl {
            principal: "user:alice".into(),
            is_deny: true,
            host: "10.0.0.0/8".into(),
            ..plain.clone().prefixed()
        };
        let cluster = Acl::allow("a:b", AclOperation::Alter, ResourceType::Cluster, Acl::CLUSTER);
        for acl in [plain, odd, cluster] {
            let Command::Admin { resource, value, .. } = Command::for_acl(&acl, true) else {
                panic!("{acl}");
            };
            assert_eq!(value.acl(&resource.0), Ok(acl));
        }
    }

    #[test]
    fn a_wrong_acl_says_what_is_wrong() {
        for (fields, word) in [
            ("topic=orders", "needs an operation"),
            ("operation=Eat,topic=orders", "needs an operation"),
            ("operation=Read", "one resource"),
            ("operation=Read,topic=a,group=b", "one resource"),
            ("operation=Read,topic", "topic needs a value"),
            ("operation=Read,topic=a,deny=no", "deny takes no value"),
            ("operation=Read,queue=a", "has the fields"),
        ] {
            let message = Fields::read(fields, "", "")
                .unwrap()
                .acl("alice")
                .unwrap_err()
                .to_string();
            assert!(message.contains(word), "{fields}: {message}");
        }
    }
}

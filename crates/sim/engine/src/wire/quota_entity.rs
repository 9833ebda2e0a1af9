//! The clients that a quota is for (KIP-55, `ClientQuotaEntity`).

use std::sync::Arc;

/// Escapes a user name or a client id for a config resource such as `users/alice/clients/shop`.
#[must_use]
pub fn escape_entity_name(name: &str) -> String {
    name.replace('%', "%25").replace('/', "%2F")
}

/// Reverses [`escape_entity_name`].
#[must_use]
pub fn unescape_entity_name(escaped: &str) -> String {
    escaped.replace("%2F", "/").replace("%25", "%")
}

/// The entity that a quota applies to: a user, a `client.id`, or both. An empty name is the default, which matches all.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct QuotaEntity {
    pub(crate) user: Option<Arc<str>>,
    pub(crate) client_id: Option<Arc<str>>,
}

impl QuotaEntity {
    /// Parses `users/alice`, `clients/shop` or `users/alice/clients/shop`. Returns `None` for other types of resource.
    pub(crate) fn from_resource(resource: &str) -> Option<Self> {
        let (user, client_id) = match resource.split_once('/')? {
            ("clients", id) => (None, Some(id)),
            ("users", rest) => match rest.split_once("/clients/") {
                Some((user, id)) => (Some(user), Some(id)),
                None => (Some(rest), None),
            },
            _ => return None,
        };
        let [user, client_id] = [user, client_id].map(|name| Some(unescape_entity_name(name?).into()));
        Some(Self { user, client_id })
    }

    /// Whether this is the default entity of all client ids, without a user.
    pub(crate) fn is_default_id(&self) -> bool {
        self.user.is_none() && self.client_id.as_deref() == Some("")
    }

    /// Returns the precedence of this entity for a client, or `None` if it does not match. The lowest rank wins, not
    /// the smallest quota: an exact name beats the default, which beats an absent part. The user is compared first
    /// (`DefaultQuotaCallback.quotaMetricTags`).
    pub(crate) fn rank_for(&self, user: &str, client_id: &str) -> Option<(u8, u8)> {
        let rank = |part: Option<&str>, name: &str| match part {
            None => Some(2),
            Some("") => Some(1),
            Some(own) => (own == name).then_some(0),
        };
        rank(self.user.as_deref(), user).zip(rank(self.client_id.as_deref(), client_id))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::configs::resource_of_user;

    #[test]
    fn any_name_is_read_back_from_its_resource() {
        for name in ["a/b", "a%2Fb", "a%252Fb", "100%"] {
            let entity = QuotaEntity::from_resource(&resource_of_user(name)).unwrap();
            assert_eq!(entity.user.as_deref(), Some(name));
        }
    }
}

//! The clients that a quota is for (KIP-55, `ClientQuotaEntity`).

use std::sync::Arc;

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
        let [user, client_id] = [user, client_id].map(|name| Some(name?.replace("%2F", "/").into()));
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

//! The clients that a quota is for (KIP-55, `ClientQuotaEntity`).

use std::sync::Arc;

/// A user, a `client.id`, or both. An empty name is the default, which fits all.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct QuotaEntity {
    pub(crate) user: Option<Arc<str>>,
    pub(crate) client_id: Option<Arc<str>>,
}

impl QuotaEntity {
    /// Reads `users/alice`, `clients/shop` or `users/alice/clients/shop`.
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

    /// Whether it is the default of all ids, without a user.
    pub(crate) fn is_default_id(&self) -> bool {
        self.user.is_none() && self.client_id.as_deref() == Some("")
    }

    /// How well it fits a client, if it does. The lowest rank counts, not the smallest quota: a name comes before the
    /// default, and that before no part. The user decides first (`DefaultQuotaCallback.quotaMetricTags`).
    pub(crate) fn rank_for(&self, user: &str, client_id: &str) -> Option<(u8, u8)> {
        let rank = |part: Option<&str>, name: &str| match part {
            None => Some(2),
            Some("") => Some(1),
            Some(own) => (own == name).then_some(0),
        };
        rank(self.user.as_deref(), user).zip(rank(self.client_id.as_deref(), client_id))
    }
}

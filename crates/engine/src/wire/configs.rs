//! Dynamic configs: the texts that `kafka-configs` sets and shows (KIP-226, KIP-339).

use super::{AdminRequest, ConfigDefinition, Login, QuotaEntity, QuotaType, TopicState};
use crate::log::LogConfig;
use std::sync::Arc;

/// The resource of the defaults for all brokers.
pub(crate) const ALL_BROKERS: &str = "brokers/";

/// One config of one resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConfigEntry {
    /// Entity type and name, such as `topics/orders` or `brokers/1`. The default of a type has an empty name.
    pub resource: Arc<str>,
    /// Kafka's name of the config.
    pub name: Arc<str>,
    /// The config's value; `None` deletes it.
    pub value: Option<Arc<str>>,
}

impl ConfigEntry {
    /// Sets the password of a user, or deletes it (`UserScramCredentialRecord`).
    pub fn password(user: &str, password: Option<&str>) -> Self {
        Self {
            resource: resource_of_user(user).into(),
            name: Login::MECHANISM.into(),
            value: password.map(Into::into),
        }
    }

    /// The type and the entity, if this is a quota of bytes.
    pub(crate) fn client_quota(&self) -> Option<(QuotaType, QuotaEntity)> {
        let quota = QuotaType::ALL.into_iter().find(|quota| *quota.name() == *self.name)?;
        Some((quota, QuotaEntity::from_resource(&self.resource)?))
    }

    /// The request that makes the brokers follow it, if this is the default quota of all clients.
    pub(crate) fn default_quota(&self) -> Option<AdminRequest> {
        let (quota, _) = self.client_quota().filter(|(_, entity)| entity.is_default_id())?;
        let bytes_per_s = self.bytes_per_s().unwrap_or(0);
        Some(AdminRequest::AlterClientQuotas { quota, bytes_per_s })
    }

    /// The value as a quota: a whole number above 0, which Kafka's tools also write as `1024.0` or `1.5E7`.
    pub fn bytes_per_s(&self) -> Option<u64> {
        let text = self.value.as_deref()?;
        let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        let fraction = fraction.trim_end_matches('0');
        let zeros = exponent
            .parse::<u32>()
            .ok()?
            .checked_sub(fraction.len().try_into().ok()?)?;
        let number: u64 = format!("{whole}{fraction}").parse().ok()?;
        number
            .checked_mul(10_u64.checked_pow(zeros)?)
            .filter(|bytes_per_s| *bytes_per_s > 0)
    }
}

fn resource_of_user(user: &str) -> String {
    format!("users/{}", user.replace('/', "%2F"))
}

/// All dynamic configs of a cluster, sorted by resource and name. Most runs have none.
#[derive(Debug, Clone, Default)]
pub struct Configs(Vec<ConfigEntry>);

impl Configs {
    /// The most entries. A controller refuses further ones.
    pub const MAX: usize = 2_000;

    /// All entries.
    pub fn all(&self) -> &[ConfigEntry] {
        &self.0
    }

    /// Whether there are at most [`Configs::MAX`] with those that these entries set.
    pub(crate) fn has_capacity_for(&self, entries: &[ConfigEntry]) -> bool {
        let added = entries.iter().filter(|entry| entry.value.is_some()).count();
        added == 0 || self.0.len() + added <= Self::MAX
    }

    /// The names and values of a resource, by name.
    pub fn of<'c>(&'c self, resource: &str) -> impl Iterator<Item = (&'c str, &'c str)> {
        let own = self.0.iter().filter(move |entry| *entry.resource == *resource);
        own.filter_map(|entry| Some((&*entry.name, entry.value.as_deref()?)))
    }

    /// One value.
    pub fn get(&self, resource: &str, name: &str) -> Option<&str> {
        self.0[self.place(resource, name).ok()?].value.as_deref()
    }

    /// The password of a user; `None` if there is no such user.
    pub fn password_of(&self, user: &str) -> Option<&str> {
        self.password_for(user, Login::MECHANISM)
    }

    /// The password of a user for a SCRAM mechanism. The mechanism's config is the password, or
    /// `iterations=8192,password=…`.
    pub fn password_for(&self, user: &str, mechanism: &str) -> Option<&str> {
        self.get(&resource_of_user(user), mechanism)?
            .rsplit(",password=")
            .next()
    }

    /// The cluster's `min.insync.replicas`, if it was changed.
    pub fn min_insync_replicas(&self) -> Option<u8> {
        let value: u64 = self.get(ALL_BROKERS, "min.insync.replicas")?.parse().ok()?;
        Some(u8::try_from(value).unwrap_or(u8::MAX))
    }

    /// The settings of a topic's logs on the broker with this `node.id`; without one, on a broker that has no configs
    /// of its own. The topic's own value comes first, then the broker's, then the cluster's (KIP-226,
    /// `DynamicLogConfig`).
    pub fn log_config(&self, topic: &TopicState, node_id: Option<u32>) -> Arc<LogConfig> {
        self.with_broker_defaults(topic.log.clone().unwrap_or_default(), &topic.name, node_id)
    }

    /// Fills the log settings `own` of a topic with the broker's defaults. A value is the topic's own if it has a text
    /// or is not the default.
    pub(crate) fn with_broker_defaults(
        &self,
        own: Arc<LogConfig>,
        topic: &str,
        node_id: Option<u32>,
    ) -> Arc<LogConfig> {
        if self.0.is_empty() {
            return own;
        }
        let of_broker = node_id.map(|id| format!("{ALL_BROKERS}{id}")).unwrap_or_default();
        let (resource, mut config) = (format!("topics/{topic}"), own.clone());
        for (synonym, value) in self.of(ALL_BROKERS).chain(self.of(&of_broker)) {
            if let Some(ConfigDefinition { name, .. }) = ConfigDefinition::from_synonym(synonym)
                && self.get(&resource, name).is_none()
                && own.text(name) == LogConfig::default().text(name)
            {
                Arc::make_mut(&mut config).set_text(name, Some(value));
            }
        }
        config
    }

    pub(super) fn apply(&mut self, entry: &ConfigEntry) {
        match (self.place(&entry.resource, &entry.name), &entry.value) {
            (Ok(index), Some(_)) => self.0[index] = entry.clone(),
            (Ok(index), None) => _ = self.0.remove(index),
            (Err(index), Some(_)) => self.0.insert(index, entry.clone()),
            (Err(_), None) => {}
        }
    }

    pub(super) fn forget_topic(&mut self, name: &str) {
        self.0
            .retain(|entry| entry.resource.strip_prefix("topics/") != Some(name));
    }

    fn place(&self, resource: &str, name: &str) -> Result<usize, usize> {
        self.0
            .binary_search_by(|entry| (&*entry.resource, &*entry.name).cmp(&(resource, name)))
    }
}

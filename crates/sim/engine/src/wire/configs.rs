//! Dynamic configs, as the strings that `kafka-configs` sets and shows (KIP-226, KIP-339).

use super::{AdminRequest, ConfigDefinition, Login, QuotaEntity, QuotaType, TopicState};
use crate::log::LogConfig;
use std::sync::Arc;

/// The resource name of the cluster-wide broker defaults.
pub(crate) const ALL_BROKERS: &str = "brokers/";

/// The placeholder that a run stores instead of a value that may be secret, because a link holds the run.
pub const HIDDEN_VALUE: &str = "(hidden)";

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
    /// The topic config that lets share groups write their dead letters to a topic.
    pub(crate) const ACCEPTS_DEAD_LETTERS: &str = "errors.deadletterqueue.group.enable";

    /// Creates the entry that sets a user's password, or deletes it for `None` (`UserScramCredentialRecord`).
    pub fn password(user: &str, password: Option<&str>) -> Self {
        Self {
            resource: resource_of_user(user).into(),
            name: Login::MECHANISM.into(),
            value: password.map(Into::into),
        }
    }

    /// Returns the quota type and the quota entity, if this entry is a byte-rate quota.
    pub(crate) fn client_quota(&self) -> Option<(QuotaType, QuotaEntity)> {
        let quota = QuotaType::ALL.into_iter().find(|quota| *quota.name() == *self.name)?;
        Some((quota, QuotaEntity::from_resource(&self.resource)?))
    }

    /// Returns the `AlterClientQuotas` request that applies this entry, if it is the default quota of all client ids.
    pub(crate) fn default_quota(&self) -> Option<AdminRequest> {
        let (quota, _) = self.client_quota().filter(|(_, entity)| entity.is_default_id())?;
        // An entry that deletes the config has no value, and 0 removes the quota.
        let bytes_per_s = self.bytes_per_s().unwrap_or(0);
        Some(AdminRequest::AlterClientQuotas { quota, bytes_per_s })
    }

    /// Parses the value as a byte-rate quota, which Kafka's tools also write as `1024.0` or `1.5E7`. Returns `None`
    /// unless it is a positive whole number.
    pub fn bytes_per_s(&self) -> Option<u64> {
        let text = self.value.as_deref()?;
        let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        let fraction = fraction.trim_end_matches('0');
        // The number is whole only if the exponent covers all digits of the fraction.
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

pub(super) fn resource_of_user(user: &str) -> String {
    format!("users/{}", super::escape_entity_name(user))
}

/// All dynamic configs of a cluster, sorted by resource and name. Most runs have none.
#[derive(Debug, Clone, Default)]
pub struct DynamicConfigs(Vec<ConfigEntry>);

impl DynamicConfigs {
    /// The maximum number of entries. The controller refuses any more.
    pub const MAX: usize = 2_000;

    pub fn all(&self) -> &[ConfigEntry] {
        &self.0
    }

    /// Whether adding the `entries` that set a value keeps the total within [`DynamicConfigs::MAX`].
    pub(crate) fn has_capacity_for(&self, entries: &[ConfigEntry]) -> bool {
        let is_new = |entry: &&ConfigEntry| entry.value.is_some() && self.get(&entry.resource, &entry.name).is_none();
        let added = entries.iter().filter(is_new).count();
        added == 0 || self.0.len() + added <= Self::MAX
    }

    /// Returns the names and values of a resource's configs, sorted by name.
    pub fn of<'c>(&'c self, resource: &str) -> impl Iterator<Item = (&'c str, &'c str)> {
        let own = self.0.iter().filter(move |entry| *entry.resource == *resource);
        own.filter_map(|entry| Some((&*entry.name, entry.value.as_deref()?)))
    }

    /// Returns the value of the config `name` of `resource`, or `None` if it is not set.
    pub fn get(&self, resource: &str, name: &str) -> Option<&str> {
        self.0[self.search(resource, name).ok()?].value.as_deref()
    }

    /// The password of a user; `None` if there is no such user.
    pub fn password_of(&self, user: &str) -> Option<&str> {
        self.password_for(user, Login::MECHANISM)
    }

    /// Returns a user's password for a SCRAM mechanism, or `None` if there is none. The stored config is either the
    /// password or `iterations=8192,password=…`.
    pub fn password_for(&self, user: &str, mechanism: &str) -> Option<&str> {
        self.get(&resource_of_user(user), mechanism)?
            .rsplit(",password=")
            .next()
    }

    /// The cluster-wide `min.insync.replicas`, if it is set as a dynamic config.
    pub fn min_insync_replicas(&self) -> Option<u8> {
        let value: u64 = self.get(ALL_BROKERS, "min.insync.replicas")?.parse().ok()?;
        Some(u8::try_from(value).unwrap_or(u8::MAX))
    }

    /// Returns the effective log settings of a topic on the broker `node_id`, or for `None` on a broker without
    /// overrides. The topic's value takes precedence, then the broker's, then the cluster's (KIP-226,
    /// `DynamicLogConfig`).
    pub fn log_config(&self, topic: &TopicState, node_id: Option<u32>) -> Arc<LogConfig> {
        self.with_broker_defaults(topic.log.clone().unwrap_or_default(), &topic.name, node_id)
    }

    /// Applies the dynamic broker defaults to a topic's log settings `own`. A setting keeps the topic's value if the
    /// topic has a dynamic config for it, or if the value differs from Kafka's default.
    pub(crate) fn with_broker_defaults(
        &self,
        own: Arc<LogConfig>,
        topic: &str,
        node_id: Option<u32>,
    ) -> Arc<LogConfig> {
        let Self(dynamic_configs) = self;
        if dynamic_configs.is_empty() {
            return own;
        }
        // `ALL_BROKERS` is the resource of the cluster-wide defaults. With an id appended, it is that of one broker.
        let of_broker = node_id.map_or_default(|id| format!("{ALL_BROKERS}{id}"));
        let resource = format!("topics/{topic}");
        let mut config = own.clone();
        // The broker's values come last, so that they override the cluster's.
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
        match (self.search(&entry.resource, &entry.name), &entry.value) {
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

    fn search(&self, resource: &str, name: &str) -> Result<usize, usize> {
        self.0
            .binary_search_by(|entry| (&*entry.resource, &*entry.name).cmp(&(resource, name)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_config_can_be_overwritten_at_the_limit() {
        let entry = |topic: usize| ConfigEntry {
            resource: format!("topics/{topic}").into(),
            name: "retention.ms".into(),
            value: Some("1".into()),
        };
        let mut configs = DynamicConfigs::default();
        (0..DynamicConfigs::MAX).for_each(|topic| configs.apply(&entry(topic)));
        assert!(configs.has_capacity_for(&[entry(0)]));
        assert!(!configs.has_capacity_for(&[entry(DynamicConfigs::MAX)]));
    }
}

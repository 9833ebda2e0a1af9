//! The settings that the advisor keeps from pasted texts. The engine's catalogue decides which values are valid.

use super::Notation;
use partitura_engine::setup::{Setting, SettingKind};
use std::collections::BTreeMap;

/// The kind of component to which a set of settings belongs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)] // Plain data.
pub enum Role {
    /// A broker or a controller. Their settings include the defaults for topics.
    Broker,
    Topic,
    Producer,
    Consumer,
}

/// The topic settings that are kept. Each value is a number or one of a few keywords, so none can be a host or a
/// password.
const OF_TOPICS: &[&str] = &[
    Setting::CLEANUP_POLICY.name,
    Setting::MIN_INSYNC_REPLICAS.name,
    Setting::RETENTION_BYTES.name,
    Setting::RETENTION_MS.name,
    Setting::UNCLEAN_LEADER_ELECTION_ENABLE.name,
];
const OF_BROKERS: &[&str] = &[
    Setting::AUTO_CREATE_TOPICS_ENABLE.name,
    Setting::BROKER_HEARTBEAT_INTERVAL_MS.name,
    Setting::BROKER_SESSION_TIMEOUT_MS.name,
    Setting::CONTROLLED_SHUTDOWN_ENABLE.name,
    Setting::DEFAULT_REPLICATION_FACTOR.name,
    Setting::MIN_INSYNC_REPLICAS.name,
    Setting::NUM_PARTITIONS.name,
    Setting::OFFSETS_TOPIC_REPLICATION_FACTOR.name,
    Setting::REPLICA_LAG_TIME_MAX_MS.name,
    Setting::TRANSACTION_STATE_LOG_MIN_ISR.name,
    Setting::TRANSACTION_STATE_LOG_REPLICATION_FACTOR.name,
    Setting::UNCLEAN_LEADER_ELECTION_ENABLE.name,
];
const OF_PRODUCERS: &[&str] = &[
    Setting::ACKS.name,
    Setting::BATCH_SIZE.name,
    Setting::BUFFER_MEMORY.name,
    Setting::COMPRESSION_TYPE.name,
    Setting::DELIVERY_TIMEOUT_MS.name,
    Setting::ENABLE_IDEMPOTENCE.name,
    Setting::LINGER_MS.name,
    Setting::MAX_BLOCK_MS.name,
    Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION.name,
    Setting::REQUEST_TIMEOUT_MS.name,
    Setting::RETRIES.name,
    Setting::RETRY_BACKOFF_MS.name,
];
const OF_CONSUMERS: &[&str] = &[
    Setting::AUTO_COMMIT_INTERVAL_MS.name,
    Setting::AUTO_OFFSET_RESET.name,
    Setting::ENABLE_AUTO_COMMIT.name,
    Setting::ENABLE_AUTO_OFFSET_STORE.name,
    Setting::FETCH_MAX_WAIT_MS.name,
    Setting::FETCH_MIN_BYTES.name,
    Setting::GROUP_PROTOCOL.name,
    Setting::HEARTBEAT_INTERVAL_MS.name,
    Setting::ISOLATION_LEVEL.name,
    Setting::MAX_POLL_INTERVAL_MS.name,
    Setting::MAX_POLL_RECORDS.name,
    Setting::PARTITION_ASSIGNMENT_STRATEGY.name,
    Setting::SESSION_TIMEOUT_MS.name,
];

impl Role {
    /// The names of the settings that the advisor keeps for this role.
    pub fn settings(self) -> &'static [&'static str] {
        match self {
            Role::Broker => OF_BROKERS,
            Role::Topic => OF_TOPICS,
            Role::Producer => OF_PRODUCERS,
            Role::Consumer => OF_CONSUMERS,
        }
    }

    /// The role's name as shown to the user.
    pub fn name(self) -> &'static str {
        match self {
            Role::Broker => "broker",
            Role::Topic => "topic",
            Role::Producer => "producer",
            Role::Consumer => "consumer",
        }
    }
}

/// The settings of the brokers, of one topic, or of one client.
#[derive(Debug, Clone, PartialEq)]
pub struct Settings {
    /// The kind of component to which the settings belong.
    pub role: Role,
    /// The notation in which the source file would write an additional setting.
    pub notation: Notation,
    values: BTreeMap<&'static str, SettingValue>,
}

/// The value of a setting, and where it comes from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingValue {
    /// The value as the simulator writes it: `all` for `-1`, and `65536` for `64KB`.
    pub value: String,
    /// The setting's name in the file, such as `spring.kafka.producer.acks`.
    pub key: String,
    /// The notation of the file that the value comes from.
    pub notation: Notation,
    /// Where the value comes from, such as a file, a default or a tool's output.
    pub origin: ValueOrigin,
}

/// Why a setting has its value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValueOrigin {
    /// The value is in a file, or a tool reports that it was set explicitly.
    Written,
    /// The value is the default of a placeholder, as in `${ACKS:1}`. A variable can replace it.
    Placeholder,
    /// The value is the default of a library or an image, and differs from that of Kafka.
    Default,
    /// A tool or a log printed the value without saying where it was set.
    Printed,
    /// A tool reports that the topic inherits the value from the brokers.
    Inherited,
}

/// Why a setting was not kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NotKept {
    /// The name is not one of [`Role::settings`].
    Unknown,
    /// The setting with this name cannot have that value.
    WrongValue(&'static str),
}

impl Settings {
    /// Creates an empty set of settings.
    pub fn new(role: Role, notation: Notation) -> Self {
        Self {
            role,
            notation,
            values: BTreeMap::new(),
        }
    }

    /// Validates and stores a value. `name` is Kafka's name of the setting, and `key` its name in the file.
    ///
    /// # Errors
    /// If the name is unknown or the value is invalid. The error never contains the value.
    pub fn set(&mut self, name: &str, key: &str, value: &str, origin: ValueOrigin) -> Result<(), NotKept> {
        let name = *self
            .role
            .settings()
            .iter()
            .find(|known| **known == name)
            .ok_or(NotKept::Unknown)?;
        let value = SettingValue {
            value: canonical(name, value.trim()).ok_or(NotKept::WrongValue(name))?,
            key: key.to_owned(),
            notation: self.notation.clone(),
            origin,
        };
        self.values.insert(name, value);
        Ok(())
    }

    /// Stores a value that has already been validated. `None` removes the setting.
    pub(crate) fn put(&mut self, name: &'static str, value: Option<SettingValue>) {
        match value {
            Some(value) => self.values.insert(name, value),
            None => self.values.remove(name),
        };
    }

    /// Stores a value that comes from the simulator, without validation. The setting need not be one that is kept from
    /// pasted texts.
    pub(crate) fn choose(&mut self, name: &'static str, value: String) {
        let value = SettingValue {
            value,
            key: name.to_owned(),
            notation: self.notation.clone(),
            origin: ValueOrigin::Written,
        };
        self.values.insert(name, value);
    }

    /// Whether both `min.insync.replicas` and `unclean.leader.election.enable` are known. They decide what a failure
    /// does to a topic.
    pub(crate) fn knows_replication(&self) -> bool {
        self.get(Setting::MIN_INSYNC_REPLICAS).is_some() && self.get(Setting::UNCLEAN_LEADER_ELECTION_ENABLE).is_some()
    }

    /// The value of a setting with its origin.
    pub fn get(&self, name: impl AsRef<str>) -> Option<&SettingValue> {
        self.values.get(name.as_ref())
    }

    /// The value of a setting.
    pub fn value(&self, name: impl AsRef<str>) -> Option<&str> {
        self.get(name).map(|kept| kept.value.as_str())
    }

    /// Returns a numeric setting with its decimals truncated. `None` if it is missing or is not a non-negative number.
    pub fn number(&self, name: impl AsRef<str>) -> Option<u64> {
        self.value(name)?.split('.').next()?.parse().ok()
    }

    /// All settings, by name.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, &SettingValue)> {
        self.values.iter().map(|(name, kept)| (*name, kept))
    }

    /// Whether no setting is kept.
    pub fn is_empty(&self) -> bool {
        self.values.is_empty()
    }

    /// Keeps only the values for which `keep` holds. It may change them.
    pub(super) fn retain(&mut self, mut keep: impl FnMut(&'static str, &mut SettingValue) -> bool) {
        self.values.retain(|name, value| keep(name, value));
    }

    /// Forgets all values.
    pub fn clear(&mut self) {
        self.values.clear();
    }

    /// Adds later settings, which replace those with the same name. The notation of a file replaces that of a tool.
    pub fn merge(&mut self, later: Settings) {
        if later.notation != Notation::default() {
            self.notation = later.notation;
        }
        self.values.extend(later.values);
    }
}

/// Returns the canonical form of a value, or `None` if it is invalid. A number outside the simulator's range, such as
/// `max.poll.interval.ms=2147483647`, is kept unchanged.
fn canonical(name: &str, value: &str) -> Option<String> {
    let setting = Setting::find(name)?;
    let is_number = matches!(setting.kind, SettingKind::Number { .. } | SettingKind::Millis { .. });
    let beyond = || {
        value
            .parse::<u64>()
            .ok()
            .filter(|_| is_number)
            .map(|number| number.to_string())
    };
    setting.canonical(value).ok().or_else(beyond)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kept(role: Role, name: &str, value: &str) -> Result<String, NotKept> {
        let mut settings = Settings::new(role, Notation::default());
        settings.set(name, name, value, ValueOrigin::Written)?;
        Ok(settings.value(name).unwrap().to_owned())
    }

    #[test]
    fn each_kept_setting_is_one_of_the_engine_and_takes_no_free_text() {
        for role in [Role::Broker, Role::Topic, Role::Producer, Role::Consumer] {
            for name in role.settings() {
                assert!(kept(role, name, &Setting::named(name).unwrap().default()).is_ok());
                assert_eq!(kept(role, name, "made-up-secret"), Err(NotKept::WrongValue(name)));
            }
        }
    }

    #[test]
    fn units_are_those_of_the_engine() {
        assert_eq!(kept(Role::Producer, "linger.ms", "1.5s").unwrap(), "1500");
        assert!(kept(Role::Producer, "linger.ms", "64KB").is_err());
        assert_eq!(kept(Role::Producer, "batch.size", "64KB").unwrap(), "65536");
    }

    #[test]
    fn a_number_beyond_the_simulator_is_kept_as_it_is() {
        let most = "2147483647";
        assert_eq!(kept(Role::Consumer, "max.poll.interval.ms", most).unwrap(), most);
    }

    #[test]
    fn a_setting_of_another_role_is_not_known() {
        assert_eq!(kept(Role::Consumer, "acks", "1"), Err(NotKept::Unknown));
    }
}

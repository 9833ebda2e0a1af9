//! The configs that Kafka 4.4.0 knows, with their types, defaults and bounds (`LogConfig`, `GroupConfig`).

use crate::base::ConfigError;

/// The definition of a Kafka config, parsed from a table line `name TYPE default valid synonym`. A `_` is an empty
/// field, and `MAX` is `Long.MAX_VALUE`. `valid` is a range such as `0..`, or a list. `synonym` is the broker config
/// that provides the default: `+` stands for the config's own name, and a trailing `?` means that the broker config has
/// no default.
#[derive(Debug, Clone, Copy)]
pub struct ConfigDefinition {
    /// The name of the config in Kafka.
    pub name: &'static str,
    /// The config's `ConfigDef.Type`, such as `LONG`.
    pub kind: &'static str,
    /// The default value.
    pub default: &'static str,
    valid: &'static str,
    synonym: &'static str,
}

/// The table of topic configs, in the iteration order of the `HashMap` in which a broker returns them.
const OF_TOPICS: &str = "compression.type STRING producer uncompressed,zstd,lz4,snappy,gzip,producer +
errors.deadletterqueue.group.enable BOOLEAN false
remote.copy.lag.bytes LONG -1 -1.. log.+
remote.log.delete.on.disable BOOLEAN false
leader.replication.throttled.replicas LIST _
remote.storage.enable BOOLEAN false
min.insync.replicas INT 1 1.. +
segment.jitter.ms LONG 0 0.. log.roll.jitter.ms?
remote.log.copy.disable BOOLEAN false
local.retention.ms LONG -2 -2.. log.+
cleanup.policy LIST delete compact,delete log.+
flush.ms LONG MAX 0.. log.flush.interval.ms?
follower.replication.throttled.replicas LIST _
compression.lz4.level INT 9 1..17 +
segment.bytes INT 1073741824 1048576.. log.+
retention.ms LONG 604800000 -1.. log.+?
compression.gzip.level INT -1 -1..9 +
remote.copy.lag.ms LONG 0 -1.. log.+
flush.messages LONG MAX 1.. log.flush.interval.messages
compression.zstd.level INT 3 -131072..22 +
max.compaction.lag.ms LONG MAX 1.. log.cleaner.+
file.delete.delay.ms LONG 60000 0.. log.segment.delete.delay.ms
max.message.bytes INT 1048588 0.. message.max.bytes
min.compaction.lag.ms LONG 0 0.. log.cleaner.+
message.timestamp.type STRING CreateTime CreateTime,LogAppendTime log.+
local.retention.bytes LONG -2 -2.. log.+
preallocate BOOLEAN false _ log.+
index.interval.bytes INT 4096 0.. log.+
min.cleanable.dirty.ratio DOUBLE 0.5 0..1 log.cleaner.min.cleanable.ratio
unclean.leader.election.enable BOOLEAN false _ +
retention.bytes LONG -1 _ log.+
delete.retention.ms LONG 86400000 0.. log.cleaner.+
message.timestamp.after.max.ms LONG 3600000 0.. log.+
max.decompressed.message.bytes INT 2147483639 1..2147483639 +
message.timestamp.before.max.ms LONG MAX 0.. log.+
segment.ms LONG 604800000 1.. log.roll.ms?
segment.index.bytes INT 10485760 4.. log.index.size.max.bytes";

/// The table of group configs. The ranges are the limits that brokers enforce by default.
const OF_GROUPS: &str = "consumer.assignment.interval.ms INT 1000 0..15000 group.+
consumer.heartbeat.interval.ms INT 5000 5000..15000 group.+
consumer.session.timeout.ms INT 45000 45000..60000 group.+
errors.deadletterqueue.copy.record.enable BOOLEAN false _ +
errors.deadletterqueue.topic.name STRING _ _ +
share.assignment.interval.ms INT 1000 0..15000 group.+
share.auto.offset.reset STRING latest latest,earliest +
share.delivery.count.limit INT 5 2..10 group.+
share.heartbeat.interval.ms INT 5000 5000..15000 group.+
share.isolation.level STRING read_uncommitted read_committed,read_uncommitted +
share.partition.max.record.locks INT 2000 100..4000 group.+
share.record.lock.duration.ms INT 30000 15000..60000 group.+
share.renew.acknowledge.enable BOOLEAN true _ +
share.session.timeout.ms INT 45000 45000..60000 group.+
streams.assignment.interval.ms INT 1000 0..15000 group.+
streams.assignor.name STRING sticky _ group.streams.assignors
streams.heartbeat.interval.ms INT 5000 5000..15000 group.+
streams.initial.rebalance.delay.ms INT 3000 0.. group.+
streams.num.standby.replicas INT 0 0..2 group.+
streams.rack.aware.assignment.tags LIST _ _ group.+
streams.session.timeout.ms INT 45000 45000..60000 group.+";

/// The table of dynamic broker configs that have no topic-level equivalent (`DynamicBrokerConfig`).
const OF_BROKERS: &str = "background.threads INT 10 1.. +
follower.replication.throttled.rate LONG _ 0.. +?
leader.replication.throttled.rate LONG _ 0.. +?
replica.alter.log.dirs.io.max.bytes.per.second LONG _ 0.. +?
log.cleaner.backoff.ms LONG 15000 0.. +
log.cleaner.dedupe.buffer.size LONG 134217728 _ +
log.cleaner.io.buffer.load.factor DOUBLE 0.9 _ +
log.cleaner.io.buffer.size INT 524288 0.. +
log.cleaner.io.max.bytes.per.second DOUBLE 1.7976931348623157E308 _ +
log.cleaner.threads INT 1 1.. +
config.providers LIST _ _ +
cordoned.log.dirs LIST _ _ +
errors.deadletterqueue.auto.create.topics.enable BOOLEAN false _ +
errors.deadletterqueue.topic.name.prefix STRING dlq. _ +
follower.fetch.last.tiered.offset.enable BOOLEAN false _ +
group.consumer.assignment.interval.ms INT 1000 0.. +
group.consumer.assignor.offload.enable BOOLEAN true _ +
group.coordinator.cached.buffer.max.bytes INT 1048588 _ +
group.share.assignment.interval.ms INT 1000 0.. +
group.share.assignor.offload.enable BOOLEAN true _ +
group.streams.assignment.interval.ms INT 1000 0.. +
group.streams.assignor.offload.enable BOOLEAN true _ +
max.connections.per.ip.overrides STRING _ _ +
metric.reporters LIST org.apache.kafka.common.metrics.JmxReporter _ +
remote.fetch.max.wait.ms INT 500 1.. +
remote.list.offsets.request.timeout.ms LONG 30000 1.. +
remote.log.index.file.cache.total.size.bytes LONG 1073741824 1.. +
remote.log.manager.copier.thread.pool.size INT 10 1.. +
remote.log.manager.copy.max.bytes.per.second LONG MAX 1.. +
remote.log.manager.expiration.thread.pool.size INT 10 1.. +
remote.log.manager.fetch.max.bytes.per.second LONG MAX 1.. +
remote.log.manager.follower.thread.pool.size INT 2 1.. +
remote.log.reader.threads INT 10 1.. +
share.coordinator.cached.buffer.max.bytes INT 1048588 _ +
max.connection.creation.rate INT 2147483647 0.. +
max.connections INT 2147483647 0.. +
max.connections.per.ip INT 2147483647 0.. +
num.io.threads INT 8 1.. +
num.network.threads INT 3 1.. +
num.recovery.threads.per.data.dir INT 2 1.. +
num.replica.fetchers INT 1 _ +
producer.id.expiration.ms INT 86400000 1.. +
transaction.partition.verification.enable BOOLEAN true _ +";

impl ConfigDefinition {
    /// The configs of topics.
    pub fn of_topics() -> impl Iterator<Item = Self> {
        Self::all(OF_TOPICS)
    }

    /// The configs of groups.
    pub fn of_groups() -> impl Iterator<Item = Self> {
        Self::all(OF_GROUPS)
    }

    /// Returns the definitions of the dynamic broker configs. The name of each on a broker is its
    /// [synonym](Self::synonym).
    pub fn of_brokers() -> impl Iterator<Item = Self> {
        Self::all(OF_BROKERS)
            .chain(Self::of_topics())
            .filter(|definition| !definition.synonym.is_empty())
    }

    /// Returns the topic config whose default comes from the broker config `name`, if there is one
    /// (`ServerTopicConfigSynonyms`).
    pub fn from_synonym(name: &str) -> Option<Self> {
        Self::of_topics().find(|definition| !name.is_empty() && definition.synonym() == name)
    }

    /// Parses a table with one definition per line: `name TYPE default valid synonym`. A `_` is an empty field, and
    /// fields at the end may be left out. `MAX` stands for Java's `Long.MAX_VALUE`.
    pub fn all(table: &'static str) -> impl Iterator<Item = Self> {
        table.lines().map(|line| {
            let mut fields = line.split(' ').map(|field| match field {
                "_" => "",
                "MAX" => "9223372036854775807",
                _ => field,
            });
            let [name, kind, default, valid, synonym] = [(); 5].map(|()| fields.next().unwrap_or_default());
            Self {
                name,
                kind,
                default,
                valid,
                synonym,
            }
        })
    }

    /// Returns the name of the corresponding broker config; empty if there is none.
    pub fn synonym(&self) -> String {
        self.synonym.replace('+', self.name).replace('?', "")
    }

    /// Whether there is a corresponding broker config, and it has a default.
    pub(crate) fn has_broker_default(&self) -> bool {
        !self.synonym.is_empty() && !self.synonym.ends_with('?')
    }

    /// Returns the minimum and the maximum value, or `None` if the config has no range. An open end is an empty string.
    pub fn bounds(&self) -> Option<(&'static str, &'static str)> {
        self.valid.split_once("..")
    }

    /// Parses and validates `value`, like `ConfigDef.parseType` and the config's validator. Returns the value
    /// normalised as Kafka shows it.
    ///
    /// # Errors
    /// Fails where Kafka throws a `ConfigException`. The message calls the config `name`.
    pub fn check(&self, name: &str, value: &str) -> Result<String, ConfigError> {
        let wrong = |shown: &str, why: &str| Err(ConfigError::invalid_value(name, shown, why));
        // `valid` is a range or a comma-separated list of words. A missing bound is empty, and so never parses below.
        let (min, max) = self.bounds().unwrap_or_default();
        let value = value.trim();
        // A double such as `1.5E7` is checked in its plain form.
        if self.kind == "DOUBLE"
            && let Some(plain) = without_exponent(value)
        {
            return self.check(name, &plain);
        }

        // Parse a numeric type, to check its range below. Any other type is checked here, and returns.
        let number = match self.kind {
            // The range -1..9 of this config has a gap at 0.
            "INT" if self.name == "compression.gzip.level" && value == "0" => {
                return wrong(value, "Value must be between 1 and 9 or equal to -1");
            }
            "LIST" if !self.valid.is_empty() && !value.is_empty() && value.split(',').any(str::is_empty) => {
                return Err(ConfigError::Other(format!(
                    "Configuration '{name}' values must not be empty."
                )));
            }
            "INT" => value.parse::<i32>().ok().map(i64::from),
            "LONG" => value.parse().ok(),
            // The bounds are whole numbers, so the rounded value is within them only if the exact one is.
            "DOUBLE" => parse_rounded_away_from_zero(value),
            "BOOLEAN" => {
                let value = value.to_ascii_lowercase();
                return if matches!(&*value, "true" | "false") {
                    Ok(value)
                } else {
                    wrong(&value, "Expected value to be either true or false")
                };
            }
            // A string, or each item of a list, must be one of the valid words, if the config names any.
            _ => {
                let items: Vec<&str> = if self.kind == "LIST" {
                    value.split_terminator(',').map(str::trim).collect()
                } else {
                    vec![value]
                };
                let is_valid =
                    |item: &&&str| self.valid.is_empty() || self.valid.split(',').any(|valid| valid == **item);
                return match items.iter().find(|item| !is_valid(item)) {
                    Some(item) => wrong(
                        item,
                        &format!("String must be one of: {}", self.valid.replace(',', ", ")),
                    ),
                    None => Ok(items.join(",")),
                };
            }
        };

        match number {
            None => wrong(value, &format!("Not a number of type {}", self.kind)),
            // Java prints a whole double with `.0`, in the messages below, too.
            Some(_) if self.kind == "DOUBLE" && !value.contains('.') => self.check(name, &format!("{value}.0")),
            Some(number) if min.parse().is_ok_and(|min: i64| number < min) => {
                wrong(value, &format!("Value must be at least {min}"))
            }
            Some(number) if max.parse().is_ok_and(|max: i64| number > max) => {
                wrong(value, &format!("Value must be no more than {max}"))
            }
            Some(_) if self.kind == "DOUBLE" => Ok(as_double(value)),
            Some(number) => Ok(number.to_string()),
        }
    }
}

/// Rewrites a number in scientific notation as a plain decimal: `1.5E-2` becomes `0.015`. Returns `None` if the number
/// is negative or invalid, or if its exponent is missing or too large.
fn without_exponent(text: &str) -> Option<String> {
    let (digits, exponent) = text.split_once(['e', 'E'])?;
    let exponent: i8 = exponent.parse().ok()?;
    if parse_rounded_away_from_zero(digits)? < 0 {
        return None;
    }

    // Zeros on both sides leave room to move the decimal point in either direction.
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let zeros = "0".repeat(exponent.unsigned_abs().into());
    let mut plain = format!("{zeros}{whole}{fraction}{zeros}");
    plain.insert((zeros.len() + whole.len()).checked_add_signed(exponent.into())?, '.');
    Some(plain)
}

/// Parses a decimal number, and rounds it away from zero. Returns `None` if `text` is not a plain decimal.
pub fn parse_rounded_away_from_zero(text: &str) -> Option<i64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    // The leading 0 makes `.5` valid.
    let mut magnitude: i64 = format!("0{}", whole.strip_prefix('-').unwrap_or(whole)).parse().ok()?;
    let is_number =
        fraction.bytes().all(|digit| digit.is_ascii_digit()) && text.bytes().any(|digit| digit.is_ascii_digit());
    if !is_number {
        return None;
    }
    if fraction.bytes().any(|digit| digit != b'0') {
        magnitude = magnitude.saturating_add(1);
    }
    Some(if text.starts_with('-') { -magnitude } else { magnitude })
}

/// Formats a decimal number as Java prints a `double`: `0.5`, `1048576.0`, and from ten million on `1.0E7`.
pub fn as_double(text: &str) -> String {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let whole = whole.trim_start_matches('0');
    let (whole, fraction, power) = match whole.len() {
        0..8 => (whole, fraction.to_owned(), String::new()),
        digits => (
            &whole[..1],
            format!("{}{fraction}", &whole[1..]),
            format!("E{}", digits - 1),
        ),
    };
    format!("{whole:0>1}.{:0<1}{power}", fraction.trim_end_matches('0'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_printed_as_by_java() {
        let printed = [".50", "1", "1048576", "10485760", "50000000.5"].map(as_double);
        assert_eq!(printed, ["0.5", "1.0", "1048576.0", "1.048576E7", "5.00000005E7"]);
    }

    #[test]
    fn every_default_is_valid() {
        for definition in ConfigDefinition::of_topics().chain(ConfigDefinition::of_groups()) {
            assert_eq!(
                definition.check("", definition.default).ok().as_deref(),
                Some(definition.default)
            );
        }
    }

    #[test]
    fn a_share_is_between_0_and_1() {
        let is_valid = |value| crate::wire::check_topic_config("min.cleanable.dirty.ratio", value).is_ok();
        assert_eq!(
            ["0", "0.01", "1.0", "1.01", "-0.1", ".", "half"].map(is_valid),
            [true, true, true, false, false, false, false]
        );
    }
}

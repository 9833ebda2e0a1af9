//! A topic's log settings as the strings that `kafka-configs` takes and shows.

use super::{CleanupPolicy, Codec, LogConfig, MaxBytes, MaxMillis, MaxRecords, Ratio};
use crate::base::Micros;

/// Kafka's `Long.MAX_VALUE`, which some settings use for no limit.
const LONG_MAX: &str = "9223372036854775807";
/// Longer times count as no limit, so that sums of times cannot overflow.
const CENTURY_MS: u64 = 100 * 365 * 86_400_000;
/// The smallest value of `segment.bytes`.
const MIN_SEGMENT_BYTES: u32 = 1 << 20;

impl LogConfig {
    /// Kafka's names of the simulated settings, with their values.
    #[must_use]
    pub fn texts(&self) -> [(&'static str, String); 27] {
        let ms = |us: Micros| (us / 1_000).to_string();
        let ms_or = |limit: MaxMillis, unlimited: &str| limit.0.map_or(unlimited.to_owned(), ms);
        let bytes = |limit: MaxBytes| limit.0.map_or("-1".to_owned(), |bytes| bytes.to_string());
        // The ratio is stored in thousandths.
        let ratio = format!(
            "{}.{:03}",
            self.min_dirty_ratio.0 / 1_000,
            self.min_dirty_ratio.0 % 1_000
        );
        // Trailing zeros go, but one decimal stays, as in `0.5` and `1.0`.
        let ratio = &ratio[..ratio.trim_end_matches('0').len().max("1.0".len())];
        let codec = match self.compression {
            None => "producer",
            Some(Codec::None) => "uncompressed",
            Some(codec) => codec.name(),
        };
        let timestamp_type = if self.log_append_time {
            "LogAppendTime"
        } else {
            "CreateTime"
        };
        [
            ("cleanup.policy", self.cleanup.as_str().to_owned()),
            ("compression.type", codec.to_owned()),
            ("delete.retention.ms", ms(self.delete_retention_us)),
            ("file.delete.delay.ms", ms(self.file_delete_delay_us)),
            (
                "flush.messages",
                self.flush_messages
                    .0
                    .map_or(LONG_MAX.to_owned(), |records| records.to_string()),
            ),
            ("flush.ms", ms_or(self.flush_interval, LONG_MAX)),
            ("index.interval.bytes", self.index_interval_bytes.to_string()),
            ("local.retention.bytes", self.local_retention_bytes.0.to_string()),
            ("local.retention.ms", self.local_retention_ms.0.to_string()),
            ("max.compaction.lag.ms", ms_or(self.max_compaction_lag, LONG_MAX)),
            (
                "max.decompressed.message.bytes",
                self.max_decompressed_bytes.to_string(),
            ),
            ("max.message.bytes", bytes(self.max_message_bytes)),
            (
                "message.timestamp.after.max.ms",
                ms_or(self.timestamp_after_max, LONG_MAX),
            ),
            (
                "message.timestamp.before.max.ms",
                ms_or(self.timestamp_before_max, LONG_MAX),
            ),
            ("message.timestamp.type", timestamp_type.to_owned()),
            ("min.cleanable.dirty.ratio", ratio.to_owned()),
            ("min.compaction.lag.ms", ms(self.min_compaction_lag_us)),
            ("remote.copy.lag.bytes", self.copy_lag_bytes.0.to_string()),
            ("remote.copy.lag.ms", self.copy_lag_ms.0.to_string()),
            ("remote.log.copy.disable", self.is_copy_disabled.to_string()),
            ("remote.log.delete.on.disable", self.deletes_on_disable.to_string()),
            ("remote.storage.enable", self.is_tiered.to_string()),
            ("retention.bytes", bytes(self.retention_bytes)),
            ("retention.ms", ms_or(self.retention, "-1")),
            ("segment.bytes", self.segment_bytes.to_string()),
            ("segment.index.bytes", self.index_bytes.to_string()),
            ("segment.ms", ms(self.segment_us)),
        ]
    }

    /// The value of one setting. `None` if it is not simulated.
    #[must_use]
    pub fn text(&self, name: &str) -> Option<String> {
        let found = self.texts().into_iter().find(|(known, _)| *known == name);
        found.map(|(_, value)| value)
    }

    /// Sets a setting from a string that Kafka accepts, or resets it to its default if `value` is `None`. Ignores
    /// settings that are not simulated. Numbers are clamped to the simulated range.
    pub fn set_text(&mut self, name: &str, value: Option<&str>) {
        let Some(default) = Self::default().text(name) else {
            return;
        };
        let text = value.unwrap_or(&default);
        // -1, which means no limit, gives `None`.
        let number: Option<u64> = text.parse().ok();
        // The text is parsed as each type of value, and the setting picks its own. A century or more counts as no
        // limit, so that sums of times cannot overflow.
        let limit = MaxMillis(number.filter(|ms| *ms < CENTURY_MS).map(|ms| ms * 1_000));
        let time = limit.0.unwrap_or(CENTURY_MS * 1_000);
        let size = number.map_or(u32::MAX, |bytes| bytes.min(i32::MAX as u64) as u32);
        let signed = text.parse().unwrap_or(-1);
        let is_on = text.eq_ignore_ascii_case("true");
        match name {
            "cleanup.policy" => {
                let compact = text.contains("compact");
                let delete = text.contains("delete");
                self.cleanup = CleanupPolicy { compact, delete };
            }
            "compression.type" => {
                let name = if text == "uncompressed" { "none" } else { text };
                self.compression = Codec::ALL.into_iter().find(|codec| codec.name() == name);
            }
            "delete.retention.ms" => self.delete_retention_us = time,
            "file.delete.delay.ms" => self.file_delete_delay_us = time,
            "flush.messages" if text == LONG_MAX => self.flush_messages = MaxRecords(None),
            "flush.messages" => self.flush_messages = MaxRecords(number.map(|records| records.max(1))),
            "flush.ms" => self.flush_interval = limit,
            "index.interval.bytes" => self.index_interval_bytes = size,
            "local.retention.bytes" => self.local_retention_bytes.0 = signed,
            "local.retention.ms" => self.local_retention_ms.0 = signed,
            "max.compaction.lag.ms" => self.max_compaction_lag = limit,
            "max.decompressed.message.bytes" => self.max_decompressed_bytes = size.max(1),
            "max.message.bytes" => self.max_message_bytes = MaxBytes(number.map(|_| size.into())),
            "message.timestamp.after.max.ms" => self.timestamp_after_max = limit,
            "message.timestamp.before.max.ms" => self.timestamp_before_max = limit,
            "message.timestamp.type" => self.log_append_time = text == "LogAppendTime",
            "min.cleanable.dirty.ratio" => self.min_dirty_ratio = Ratio(thousandths(text)),
            "min.compaction.lag.ms" => self.min_compaction_lag_us = time,
            "remote.copy.lag.bytes" => self.copy_lag_bytes.0 = signed,
            "remote.copy.lag.ms" => self.copy_lag_ms.0 = signed,
            "remote.log.copy.disable" => self.is_copy_disabled = is_on,
            "remote.log.delete.on.disable" => self.deletes_on_disable = is_on,
            "remote.storage.enable" => self.is_tiered = is_on,
            "retention.bytes" => self.retention_bytes = MaxBytes(number),
            "retention.ms" => self.retention = limit,
            "segment.bytes" => self.segment_bytes = size.max(MIN_SEGMENT_BYTES),
            // With less than two time index entries of 12 bytes, even an empty index would count as full.
            "segment.index.bytes" => self.index_bytes = size.max(24),
            // Of the names in `texts`, only `segment.ms` is left.
            _ => self.segment_us = time.max(1_000),
        }
    }
}

/// Parses a ratio such as `0.5`, in thousandths. A ratio of 1 or more gives 1000.
fn thousandths(ratio: &str) -> u16 {
    match ratio.split_once('.').unwrap_or((ratio, "")) {
        ("" | "0", fraction) => format!("{fraction:0<3.3}").parse().unwrap_or(0),
        _ => 1_000,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_shown_as_it_was_set_until_it_is_deleted() {
        for (name, value) in [
            ("cleanup.policy", "compact,delete"),
            ("compression.type", "uncompressed"),
            ("retention.ms", "-1"),
            ("flush.messages", "1"),
            ("max.compaction.lag.ms", "5000"),
            ("min.cleanable.dirty.ratio", "0.01"),
            ("min.cleanable.dirty.ratio", "1.0"),
            ("max.message.bytes", "2000000"),
        ] {
            let mut config = LogConfig::default();
            config.set_text(name, Some(value));
            assert!(config.texts().contains(&(name, value.to_owned())), "{name}");
            config.set_text(name, None);
            assert_eq!(config, LogConfig::default(), "{name}");
        }
    }

    #[test]
    fn every_default_is_read_as_itself() {
        let mut config = LogConfig::default();
        for (name, value) in LogConfig::default().texts() {
            config.set_text(name, Some(&value));
        }
        assert_eq!(config, LogConfig::default());
    }
}

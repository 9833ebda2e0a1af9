//! The text forms of the settings for retries and dead letters.

use super::Setting;
use super::forms::TextForm;
use super::kind::wrong;
use crate::apps::application::{ProducerOverrides, RetryRecordLimit};
use crate::setup::decimal;

/// The settings that the producer of retry records and dead letters can override.
const OVERRIDABLE: [&str; 11] = [
    "acks",
    "batch.size",
    "buffer.memory",
    "compression.type",
    "delivery.timeout.ms",
    "enable.idempotence",
    "linger.ms",
    "max.block.ms",
    "max.request.size",
    "request.timeout.ms",
    "retries",
];

impl TextForm for RetryRecordLimit {
    const ALLOWED: &'static str = "a number of bytes, or same for the limit of the original topic";

    fn read(text: &str) -> Result<Self, String> {
        if text.trim() == "same" {
            return Ok(Self(None));
        }
        let bytes = decimal::parse(text.trim(), 0).ok().and_then(|n| u32::try_from(n).ok());
        bytes.map(|n| Self(Some(n))).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        self.0.map_or_else(|| "same".to_owned(), |bytes| bytes.to_string())
    }
}

impl TextForm for ProducerOverrides {
    const ALLOWED: &'static str = "settings of a producer with commas between, as max.request.size:2000000,acks:1";

    /// Reads the value of `retry.producer`, such as `acks:1,linger.ms=5`. If a setting is repeated, the last one wins.
    fn read(text: &str) -> Result<Self, String> {
        let mut overrides: Vec<(&'static str, String)> = Vec::new();
        for part in text.split(',').map(str::trim).filter(|part| !part.is_empty()) {
            let (name, value) = part.split_once([':', '=']).ok_or_else(|| wrong(Self::ALLOWED, text))?;
            let setting = Setting::find(name.trim()).filter(|setting| OVERRIDABLE.contains(&setting.name));
            let setting = setting.ok_or_else(|| format!("can only set {}", OVERRIDABLE.join(", ")))?;
            let value = setting
                .canonical(value.trim())
                .map_err(|message| format!("has a wrong value: {message}"))?;
            if (setting.name, value.as_str()) == ("acks", "0") {
                return Err("cannot have acks:0: the application waits for the acknowledgement of a copy".to_owned());
            }
            overrides.retain(|(other, _)| *other != setting.name);
            overrides.push((setting.name, value));
        }
        Ok(Self(overrides))
    }

    fn write(&self) -> String {
        let parts: Vec<String> = self.0.iter().map(|(name, value)| format!("{name}:{value}")).collect();
        parts.join(",")
    }
}

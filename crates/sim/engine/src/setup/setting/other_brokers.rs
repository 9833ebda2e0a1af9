//! The text forms of the settings of other message brokers, such as RabbitMQ.

use super::forms::TextForm;
use super::kind::{SettingForm, SettingKind, wrong};
use crate::apps::systems::DeliveryLimit;
use crate::setup::decimal;

/// The binding key of a topic exchange. An empty text means all keys.
pub(super) const BINDING_KEY: SettingKind = SettingKind::Form(SettingForm {
    allowed: BINDING_KEYS,
    canonical: |text| {
        let key = text.trim();
        let is_legal = |b: u8| b.is_ascii_alphanumeric() || b"._-*#".contains(&b);
        if key.len() <= 255 && key.bytes().all(is_legal) {
            Ok(key.to_owned())
        } else {
            Err(wrong(BINDING_KEYS, text))
        }
    },
});
const BINDING_KEYS: &str = "words between dots, such as job.* or eu.#, or empty for all keys";

impl TextForm for DeliveryLimit {
    const ALLOWED: &'static str = "0 to 1 000, or -1 for no limit";

    fn read(text: &str) -> Result<Self, String> {
        match (text.trim(), decimal::parse(text.trim(), 0)) {
            ("-1", _) => Ok(Self(None)),
            (_, Ok(limit @ ..=1_000)) => Ok(Self(Some(limit as u32))),
            _ => Err(wrong(Self::ALLOWED, text)),
        }
    }

    fn write(&self) -> String {
        self.0.map_or("-1".to_owned(), |limit| limit.to_string())
    }
}

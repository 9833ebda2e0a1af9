//! The text form of `slow.records`.

use super::forms::{TextForm, check_key};
use super::kind::wrong;
use crate::apps::application::{SlowRecords, SlowTarget};
use crate::base::Micros;
use crate::setup::decimal;

const HOUR_US: Micros = 3_600_000_000;

impl TextForm for Option<SlowRecords> {
    const ALLOWED: &'static str = "key:ad-1:5000 or percent:2:5000, with 1 to 100 % and up to an hour in ms, or none";

    fn read(text: &str) -> Result<Self, String> {
        match text.trim() {
            "" | "none" => Ok(None),
            text => read_rule(text).map(Some).ok_or_else(|| wrong(Self::ALLOWED, text)),
        }
    }

    fn write(&self) -> String {
        let Some(rule) = self else { return "none".to_owned() };
        let millis = decimal::format(rule.processing_us, 3);
        match &rule.target {
            SlowTarget::Key(key) => format!("key:{key}:{millis}"),
            SlowTarget::Percent(percent) => format!("percent:{percent}:{millis}"),
        }
    }
}

fn read_rule(text: &str) -> Option<SlowRecords> {
    let (target, millis) = text.rsplit_once(':')?;
    let processing_us = decimal::parse(millis, 3).ok().filter(|us| (1..=HOUR_US).contains(us))?;
    let target = match target.split_once(':')? {
        ("key", key) if !key.is_empty() && check_key(key).is_ok() => SlowTarget::Key(key.to_owned()),
        ("percent", percent) => SlowTarget::Percent(percent.parse().ok().filter(|n| (1..=100).contains(n))?),
        _ => return None,
    };
    Some(SlowRecords { target, processing_us })
}

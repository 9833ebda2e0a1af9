//! The settings of one topic or client of a design, as the rules see them.

use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::setup::{Scope, Setting, Setup};
use partitura_run::headless::trial::Script;
use std::collections::BTreeMap;
use std::fmt::Display;

/// The settings that a design has chosen for one of its parts. A setting that is missing has its default.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Settings {
    pub(super) values: BTreeMap<&'static str, String>,
}

impl Settings {
    /// Reads those of `settings` that differ from their default, for the topic or group at `index`.
    pub(super) fn changed(design: &Setup, index: usize, settings: &[&'static Setting]) -> Self {
        let mut changed = Self::default();
        for setting in settings {
            let value = setting.read_of((setting.scope() != Scope::Run).then_some(index), design);
            if value != setting.default() {
                changed.set(setting, value);
            }
        }
        changed
    }

    pub(super) fn set(&mut self, setting: &Setting, value: impl Display) {
        self.values.insert(setting.name, value.to_string());
    }

    pub(super) fn value(&self, setting: &Setting) -> Option<&str> {
        self.values.get(setting.name).map(String::as_str)
    }

    /// Returns a numeric setting with its decimals truncated. `None` if it is missing or negative.
    pub(super) fn number(&self, setting: &Setting) -> Option<u64> {
        self.value(setting)?.split('.').next()?.parse().ok()
    }

    pub(super) fn number_or_default(&self, setting: &Setting) -> u64 {
        let default = || setting.default().parse().ok();
        self.number(setting).or_else(default).unwrap_or(0)
    }

    /// Whether a producer with these settings is idempotent.
    pub(super) fn is_idempotent(&self) -> bool {
        let mut setup = Setup::new(0, "topic");
        for (name, value) in &self.values {
            if let Some(setting) = Setting::find(name) {
                let applied = setting.apply(value, &mut setup);
                debug_assert!(applied.is_ok(), "a design and its remedies have only valid values");
            }
        }
        setup.topics[0].producer.is_idempotent()
    }

    /// Gives the producers of a run these settings. Related settings are adjusted so that the Java client accepts them.
    pub(super) fn apply_to_producers(&self, script: &mut Script) {
        for (name, value) in &self.values {
            script.set_named(name, value);
        }

        let is_idempotent = self.is_idempotent();
        script.set(Setting::ENABLE_IDEMPOTENCE, is_idempotent);
        if is_idempotent {
            let setting = Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
            let in_flight = self.number_or_default(setting);
            script.set(setting, in_flight.min(ProducerConfig::MAX_IN_FLIGHT.into()));
        }

        // `delivery.timeout.ms` must be at least `linger.ms` plus `request.timeout.ms`.
        if let Some(delivery_ms) = self.number(Setting::DELIVERY_TIMEOUT_MS) {
            let linger_ms = self.number_or_default(Setting::LINGER_MS).min(delivery_ms / 2);
            let request_ms = self.number_or_default(Setting::REQUEST_TIMEOUT_MS);
            script.set(Setting::LINGER_MS, linger_ms);
            script.set(Setting::REQUEST_TIMEOUT_MS, request_ms.min(delivery_ms - linger_ms));
        }
    }
}

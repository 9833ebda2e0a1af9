//! Gives a run the pasted settings of clients and brokers.

use crate::client_check::{is_idempotent, number_or_default, playable};
use crate::cluster::Settings;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::setup::Setting;
use partitura_run::trial::Script;

/// Applies the pasted settings that `is_played` accepts to `script`, as closely as the simulator allows.
pub(crate) fn set_all(script: &mut Script, settings: &Settings, is_played: impl Fn(&str) -> bool) {
    for (name, kept) in settings.iter().filter(|(name, _)| is_played(name)) {
        script.set_named(name, playable(name, &kept.value));
    }
}

/// Applies all pasted settings of a producer. The simulator uses the Java client, which refuses some combinations that
/// librdkafka accepts, so related settings are adjusted to fit.
pub(crate) fn set_producer(script: &mut Script, settings: &Settings) {
    set_all(script, settings, |_| true);
    let number = |setting: &Setting| {
        playable(setting.name, &number_or_default(settings, setting).to_string())
            .parse()
            .unwrap_or(0u64)
    };
    let is_idempotent = is_idempotent(settings);
    script.set(Setting::ENABLE_IDEMPOTENCE, is_idempotent);
    if is_idempotent {
        let setting = Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
        script.set(setting, number(setting).min(ProducerConfig::MAX_IN_FLIGHT.into()));
    }
    if settings.get(Setting::DELIVERY_TIMEOUT_MS).is_some() {
        let delivery = number(Setting::DELIVERY_TIMEOUT_MS);
        let linger = number(Setting::LINGER_MS).min(delivery / 2);
        script.set(Setting::LINGER_MS, linger);
        script.set(
            Setting::REQUEST_TIMEOUT_MS,
            number(Setting::REQUEST_TIMEOUT_MS).min(delivery - linger),
        );
    }
}

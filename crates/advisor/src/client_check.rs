//! Uses the engine to check how Kafka's Java client would treat pasted settings.

use crate::cluster::{Client, ClientLibrary, Role, Settings, ValueOrigin};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::setup::{ScopedSetting, Setting, SettingKind, Setup, apply_all, problems};

/// Returns why Kafka's Java client would fail to start with these settings, as a clause that can follow *The producer*.
/// `None` if it starts, or if that is not certain.
pub(crate) fn refusal(client: &Client) -> Option<String> {
    let settings = &client.settings;
    // A client that has logged its settings has accepted them.
    let is_logged = settings.iter().any(|(_, kept)| kept.origin == ValueOrigin::Printed);
    if client.library != ClientLibrary::Java || is_logged {
        return None;
    }
    let protocol = if settings.value(Setting::GROUP_PROTOCOL) == Some("consumer") {
        Protocol::Consumer
    } else {
        Protocol::Classic
    };
    if let Some((refused, _)) = chosen(settings)
        .into_iter()
        .find(|(chosen, _)| chosen.setting.is_refused_with(protocol))
    {
        return Some(format!(
            "does not start: {refused} cannot be set with group.protocol=consumer. Remove it"
        ));
    }
    let is_beyond = |name: &&str| settings.value(name).is_some_and(|value| playable(name, value) != value);
    let mut setup = Setup::new(0, "topic");
    // The allowed range of the session timeout is a broker setting, which is not known here.
    (
        setup.broker.groups.min_session_timeout_us,
        setup.broker.groups.max_session_timeout_us,
    ) = (1_000, 3_600_000_000);
    if let Err(error) = apply_all(&chosen(settings), &mut setup) {
        return Some(format!("does not start: {error}"));
    }
    let problem = problems(&setup)
        .into_iter()
        .find(|problem| !problem.settings.iter().any(is_beyond))?;
    let is_new = problem.settings.contains(&Setting::ENABLE_IDEMPOTENCE.name)
        && settings.get(Setting::ENABLE_IDEMPOTENCE).is_none();
    Some(if is_new {
        format!(
            "does not start with Kafka 4.0 or later: {}. Older ones turn idempotence off instead",
            problem.message
        )
    } else {
        format!("does not start: {}", problem.message)
    })
}

/// Whether a producer with these settings is idempotent.
pub(crate) fn is_idempotent(settings: &Settings) -> bool {
    debug_assert_eq!(settings.role, Role::Producer);
    let mut setup = Setup::new(0, "topic");
    for (setting, value) in chosen(settings) {
        // `playable` has made each value valid.
        let _ = setting.apply(&value, &mut setup);
    }
    setup.topics[0].producer.is_idempotent()
}

fn chosen(settings: &Settings) -> Vec<(ScopedSetting, String)> {
    let setting = |name, value| Some((Setting::find(name)?.into(), playable(name, value)));
    settings
        .iter()
        .filter_map(|(name, kept)| setting(name, &kept.value))
        .collect()
}

/// Clamps a numeric setting to the range that the simulator supports. For example, simulated timeouts are at most an
/// hour.
pub(crate) fn playable(name: &str, value: &str) -> String {
    let bounds = match Setting::find(name).map(|setting| setting.kind) {
        Some(SettingKind::Number { min, max }) => Some((min, max)),
        Some(SettingKind::Millis { min_us, max_us }) => Some((min_us.div_ceil(1_000), max_us / 1_000)),
        _ => None,
    };
    match (bounds, value.parse::<u64>()) {
        (Some((min, max)), Ok(number)) => number.clamp(min, max).to_string(),
        _ => value.to_owned(),
    }
}

/// Returns the value of a numeric setting, or Kafka's default if it is not set.
pub(crate) fn number_or_default(settings: &Settings, setting: &Setting) -> u64 {
    let default = || setting.default().parse().ok();
    settings.number(setting).or_else(default).unwrap_or(0)
}

//! Settings that have an effect only together with another one.

use super::{ScopedSetting, Setting, SettingError};
use crate::base::System;
use crate::client::defaults::ClientLibrary;
use crate::setup::{Scope, Setup};

/// Settings that have an effect only if another setting, the switch, enables them. Only a redeployment can change a
/// switch during a run.
struct Need {
    /// The names of the dependent settings. An entry that ends with a dot is a prefix.
    settings: &'static [&'static str],
    /// The name of the setting that enables the dependent settings.
    switch: &'static str,
    /// The values of the switch with which the settings have no effect.
    off: &'static [&'static str],
}

const fn need(settings: &'static [&'static str], switch: &'static str, off: &'static [&'static str]) -> Need {
    Need { settings, switch, off }
}

const NEEDS: &[Need] = &[
    need(
        &["auto.commit.", "enable.auto.offset.store"],
        "enable.auto.commit",
        &["false"],
    ),
    need(&["heartbeats"], "group.protocol", &["consumer", "streams"]),
    need(&["worker.order"], "workers", &["1"]),
    need(&["order.timeout.ms"], "order.repair", &["off"]),
    need(
        &["transaction.interval.ms", "transaction.abort.percent"],
        "transactional.id",
        &[""],
    ),
    need(
        &["retry.delays.ms", "retry.poison"],
        "failure.policy",
        &["skip", "spring-default"],
    ),
    need(
        &["failure.scope"],
        "failure.policy",
        &["stop", "in-place", "retry-topics"],
    ),
    need(&["retry.jitter.percent"], "failure.policy", &["skip"]),
    need(&["dead.letters"], "failure.policy", &["stop", "skip", "spring-default"]),
    need(
        &[
            "retry.auto.offset.reset",
            "retry.wait",
            "retry.consumers",
            "retry.keep.order",
            "retry.topics.shared",
            "redrive.to",
        ],
        "failure.policy",
        &["stop", "skip", "spring-default", "in-place", "seek-back"],
    ),
    need(&["redrive.to"], "dead.letters", &["off"]),
    need(
        &["state.restore", "restore.ms"],
        "stream.operation",
        &["none", "repartition", "map"],
    ),
    need(&["restore.ms"], "state.restore", &["none"]),
    need(
        &["window."],
        "stream.operation",
        &["none", "repartition", "join", "map"],
    ),
    need(&["window.grace.ms"], "window.size.ms", &["0"]),
    need(
        &["join."],
        "stream.operation",
        &["none", "repartition", "count", "map", "merge"],
    ),
    need(&["kafka.streams"], "stream.operation", &["none"]),
    need(&["late.ms"], "late.percent", &["0"]),
    need(
        &["restart.transactional.id"],
        "processing.guarantee",
        &["at_least_once", "outbox"],
    ),
    need(&["restart.transactional.id"], "output.topic", &[""]),
    // Without a password, a broker cannot tell the users apart, so no ACL is for one of them.
    need(
        &[
            "credentials",
            "sasl.username",
            "group.sasl.username",
            "allow.everyone.if.no.acl.found",
            "super.users",
            "connections.max.reauth.ms",
        ],
        "security.protocol",
        &["PLAINTEXT"],
    ),
    need(
        &["partitioner.availability.timeout.ms"],
        "partitioner.adaptive.partitioning.enable",
        &["false"],
    ),
    need(
        &["leader.imbalance.check.interval.seconds"],
        "auto.leader.rebalance.enable",
        &["false"],
    ),
    need(&["service."], "service.topic", &[""]),
    need(
        &["schema.", "service.schema", "consumer.schema"],
        "schema.registry",
        &["off"],
    ),
    need(
        &["mirror.", "west.", "sync.group.", "offset.lag.max"],
        "mirror.topic",
        &[""],
    ),
    need(
        &["sync.group.offsets.interval.seconds"],
        "sync.group.offsets.enabled",
        &["false"],
    ),
    need(&["alert."], "alerts", &["off"]),
    need(&["rabbitmq.", "migration.switch"], "rabbitmq.queue", &["off"]),
    need(&["sqs."], "sqs.queue", &["off"]),
    need(&["pulsar."], "pulsar.subscription", &["off"]),
];

/// A setting whose effect depends on several other settings.
struct Condition {
    setting: &'static str,
    /// The end of the sentence "It has no effect …".
    reason: &'static str,
    has_effect: fn(&Setup) -> bool,
}

const CONDITIONS: [Condition; 3] = [
    Condition {
        setting: "retry.count.unreachable",
        reason: "with idempotence: set enable.idempotence to false",
        has_effect: |setup| {
            setup.topics.iter().any(|topic| !topic.producer.is_idempotent())
                || setup
                    .groups
                    .iter()
                    .any(|group| !group.application.copies.producer.0.is_empty())
        },
    },
    Condition {
        setting: "queue.topic",
        reason: "without rabbitmq.queue, sqs.queue or pulsar.subscription",
        has_effect: |setup| {
            let is_on = |name| Setting::find(name).is_some_and(|switch| switch.read(setup) != switch.default());
            ["rabbitmq.queue", "sqs.queue", "pulsar.subscription"]
                .into_iter()
                .any(is_on)
        },
    },
    Condition {
        setting: "offset.flush.interval.ms",
        reason: "without service.writes=outbox or mirror.topic",
        has_effect: |setup| setup.has_system(System::Connect) || setup.systems.has(System::Link),
    },
];

impl Need {
    fn covers(&self, name: &str) -> bool {
        let matches = |own: &&str| *own == name || (own.ends_with('.') && name.starts_with(own));
        name != self.switch && self.settings.iter().any(matches)
    }
}

impl ScopedSetting {
    /// Checks whether the setting can have an effect in this setup, or after a redeployment in its script. Its default
    /// always passes.
    ///
    /// # Errors
    ///
    /// Returns [`SettingError::NoEffect`], which names the setting that switches it off.
    pub fn check_effect(&self, setup: &Setup) -> Result<(), SettingError> {
        self.check_effect_now(setup).or_else(|error| {
            let mut later = setup.deployments().setups.into_iter().skip(1);
            let applies = later.any(|it| self.read(&it) == self.read(setup) && self.check_effect_now(&it).is_ok());
            if applies { Ok(()) } else { Err(error) }
        })
    }

    /// Fails if the setting differs from its default but has no effect, because a setting that it needs is off or a
    /// condition is not met. Unlike [`Self::check_effect`], this ignores the script.
    pub(super) fn check_effect_now(&self, setup: &Setup) -> Result<(), SettingError> {
        // A need names the `switch`, another setting, that this one depends on. A condition is any other test.
        let mut needs = NEEDS.iter().filter(|need| need.covers(self.setting.name));
        let unmet = needs.find_map(|need| Some((need.switch, self.value_that_is_off(need, setup)?)));
        let reason = match unmet {
            Some((switch, value)) if value.is_empty() => Some(format!("without {switch}")),
            Some((switch, value)) => Some(format!("with {switch}={value}")),
            None => CONDITIONS
                .iter()
                .find(|condition| condition.setting == self.setting.name && !(condition.has_effect)(setup))
                .map(|condition| condition.reason.to_owned()),
        };
        if let Some(reason) = reason
            && self.read(setup) != self.setting.default()
        {
            return Err(SettingError::NoEffect {
                setting: self.clone(),
                reason,
            });
        }
        Ok(())
    }

    /// Returns the value of the enabling setting (`need.switch`), if it disables this setting for every topic or group
    /// that this setting applies to.
    fn value_that_is_off(&self, need: &Need, setup: &Setup) -> Option<String> {
        let switch = Setting::find(need.switch)?;
        let indexes: Vec<usize> = match switch.scope() {
            Scope::Run => vec![0],
            scope if scope == self.setting.scope() => self.targets(setup),
            scope => (0..setup.names(scope).len()).collect(),
        };
        let values: Vec<String> = indexes
            .iter()
            .map(|index| switch.read_of(Some(*index), setup))
            .collect();
        let is_off = values.iter().all(|value| need.off.contains(&value.as_str()));
        if is_off { values.into_iter().next() } else { None }
    }
}

/// Returns the settings of a setup that have no effect, each with the reason. The defaults of a client library are not
/// reported.
#[must_use]
pub fn settings_without_effect(setup: &Setup) -> Vec<(ScopedSetting, String)> {
    let mut found = Vec::new();
    let has_precondition = |name: &str| {
        NEEDS.iter().any(|need| need.covers(name)) || CONDITIONS.iter().any(|condition| condition.setting == name)
    };
    for setting in Setting::all().filter(|setting| has_precondition(setting.name)) {
        // Check the setting without a name prefix, and then for each topic or group that has a value of its own.
        let names = setup.names(setting.scope()).into_iter().enumerate();
        let overriding = names.filter(|(index, _)| setting.scope() != Scope::Run && setting.is_own(setup, *index));
        for prefix in [None]
            .into_iter()
            .chain(overriding.map(|(_, name)| Some(name.to_owned())))
        {
            let scoped = ScopedSetting { setting, of: prefix };
            let value = scoped.read(setup);
            let is_library_default = setup.groups.iter().any(|group| {
                ClientLibrary::consumer_defaults(group.consumer.library.name()).contains(&(setting.name, &value))
            });
            if !is_library_default && let Err(error) = scoped.check_effect(setup) {
                found.push((scoped, error.to_string()));
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_need_names_settings_and_values_that_exist_and_a_switch_that_only_a_redeployment_changes() {
        for need in NEEDS {
            let switch = Setting::named(need.switch).unwrap();
            assert!(!switch.is_live(), "{}", need.switch);
            for value in need.off {
                assert_eq!(switch.canonical(value).as_deref(), Ok(*value));
            }
            for own in need.settings {
                let exists = Setting::all().any(|setting| setting.name.starts_with(own) && need.covers(setting.name));
                assert!(exists, "{own}");
            }
        }
    }
}

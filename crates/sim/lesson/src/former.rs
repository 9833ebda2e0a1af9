//! The names that files and links once had, and what has become of each. Only the code that upgrades older files,
//! links and `--set` arguments may use this module: everything else knows only today's names.

use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup, apply_all};

/// Each former view, and the view that has replaced it.
const VIEWS: [(&str, &str); 3] = [("score", "brokers"), ("queue", "flow"), ("retries", "flow")];

/// Each former name of a setting, and that setting.
const SETTINGS: [(&str, &Setting); 1] = [("join.check.partitions", Setting::KAFKA_STREAMS)];

/// The settings that belonged to a group, and now belong to a topic.
const SETTINGS_OF_GROUPS: [&Setting; 2] = [Setting::LATE_PERCENT, Setting::LATE_MS];

/// The settings, measures and events of the plain work queue.
const WORK_QUEUE: [&str; 19] = [
    "queue.workers",
    "queue.visibility.timeout.ms",
    "queue.max.receives",
    "queue_dead",
    "queue_deleted",
    "queue_delivered",
    "queue_failed",
    "queue_in_flight",
    "queue_late",
    "queue_out_of_order",
    "queue_processed",
    "queue_processed_again",
    "queue_queued",
    "queue_ready",
    "queue_redelivered",
    "queue_refused",
    "message deleted",
    "message delivered",
    "message reappeared",
];

/// The actions that could name a worker of the plain work queue, such as `w1`.
const WORKER_ACTIONS: [&str; 5] = ["crash", "stop", "start", "pause", "resume"];

/// Returns the view that has replaced the view `name`, or `None` if `name` is no former view.
#[must_use]
pub fn renamed_view(name: &str) -> Option<&'static str> {
    VIEWS.iter().find(|(old, _)| *old == name).map(|(_, new)| *new)
}

/// Returns today's name of a setting, or `None` if `name` is no former name. A prefix such as `billing/` stays.
#[must_use]
pub fn renamed_setting(name: &str) -> Option<String> {
    let (prefix, name) = split_prefix(name);
    let (_, new) = SETTINGS.iter().find(|(old, _)| *old == name)?;
    Some(format!("{prefix}{}", new.name))
}

/// Returns why a setting, an action, an event, a measure or a detail no longer exists. `None` if it still does, or
/// never did.
#[must_use]
pub fn why_removed(text: &str) -> Option<&'static str> {
    let (name, argument) = text.split_once(':').unwrap_or((text, ""));
    let (_, name) = split_prefix(name.trim());
    let worker_number = argument.trim().strip_prefix('w');
    let names_worker = WORKER_ACTIONS.contains(&name) && worker_number.is_some_and(|n| n.parse::<u8>().is_ok());

    if names_worker || WORK_QUEUE.contains(&name) {
        Some("SQS (sqs.queue) has replaced the plain work queue")
    } else if name == "zookeeper" {
        Some("ZooKeeper is no longer drawn")
    } else {
        None
    }
}

/// Splits `billing/acks` into `billing/` and `acks`.
fn split_prefix(name: &str) -> (&str, &str) {
    name.split_at(name.find('/').map_or(0, |slash| slash + 1))
}

/// Whether the setting has a prefix that may be the name of a group, although the setting now belongs to a topic.
#[must_use]
pub fn may_name_group(setting: &ScopedSetting) -> bool {
    setting.of.is_some() && SETTINGS_OF_GROUPS.contains(&setting.setting)
}

/// Returns the setup in which [`moved_to_topic`] looks up the groups: `base` with the other `settings`.
#[must_use]
pub fn setup_with_groups(base: &Setup, mut settings: Vec<(ScopedSetting, String)>) -> Setup {
    settings.retain(|(setting, _)| !may_name_group(setting));
    let mut setup = base.clone();
    // A mistake is reported when the settings are applied for the run.
    _ = apply_all(&settings, &mut setup);
    setup
}

/// Replaces the group in a setting such as `billing/late.ms` with the first topic that the group reads. Any other
/// setting stays as it is.
///
/// Returns `None` if one of `others` overrides the setting: of several that reach the same topic, the one whose prefix
/// is last in the alphabet counts.
#[must_use]
pub fn moved_to_topic(
    setting: &ScopedSetting,
    others: &[(ScopedSetting, String)],
    setup: &Setup,
) -> Option<ScopedSetting> {
    let Some(topic) = topic_of(setting, setup) else {
        return Some(setting.clone());
    };
    let overrides = |(other, _): &(ScopedSetting, String)| {
        other.setting == setting.setting && other.of > setting.of && topic_of(other, setup) == Some(topic)
    };
    if others.iter().any(overrides) {
        return None;
    }
    Some(setting.setting.of(&setup.topics[topic].name))
}

/// Returns the topic that a former setting of groups is for. A topic comes before a group of the same name.
fn topic_of(setting: &ScopedSetting, setup: &Setup) -> Option<TopicIndex> {
    if !may_name_group(setting) {
        return None;
    }
    let name = setting.of.as_deref()?;
    setup.find_topic(name).or_else(|| {
        let group = setup.names(Scope::Group).iter().position(|group| *group == name)?;
        setup.topics_of(GroupIndex(group)).first().copied()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Detail, ViewId};
    use partitura_engine::observe::Metric;
    use partitura_engine::trace::EventKind;

    #[test]
    fn no_former_name_has_a_second_meaning() {
        let settings = Setting::all().map(|setting| setting.name);
        let metrics = Metric::all().map(|metric| metric.name);
        let events = EventKind::all().iter().map(|kind| kind.name);
        for name in settings
            .chain(metrics)
            .chain(events)
            .chain(Detail::ALL.map(Detail::name))
        {
            assert_eq!((why_removed(name), renamed_setting(name)), (None, None), "{name}");
        }
        for (old, new) in VIEWS {
            assert!(ViewId::named(old).is_err() && ViewId::named(new).is_ok(), "{old}");
        }
    }

    #[test]
    fn only_an_action_on_a_process_names_a_worker() {
        for removed in ["crash:w2", "start: w12", "parcels/queue.workers:3"] {
            assert!(why_removed(removed).is_some(), "{removed}");
        }
        for kept in ["crash:b2", "crash:west", "send:w2", "own.keys:w1", "send:queue.workers"] {
            assert_eq!(why_removed(kept), None, "{kept}");
        }
    }
}

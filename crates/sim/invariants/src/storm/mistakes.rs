//! Batch processing, keys salted by time, and common mistakes with retries in a storm. Drawn from a random stream of
//! its own, so that the rest of the storm does not change.

use super::draw::StormRng;
use super::topics::set;
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::{Setup, validate};

/// Randomly gives groups batch processing and common retry mistakes, and gives topics with salted keys a salt by time.
pub(super) fn add(setup: &mut Setup) {
    let mut draw = StormRng::named(setup.seed, "storm mistakes");
    for index in setup.group_indexes() {
        let group = setup.groups[index].name().to_owned();
        let application = setup.groups[index].application.clone();
        // Only these policies can treat a failed record as a failure of its whole poll.
        let may_fail_poll = application.policy == FailurePolicy::Skip || application.policy.seeks_back();
        // Each row has a setting, its value, whether it affects this application, and its chance in percent.
        let choices = [
            ("processing.batch.size", draw.one_of(&["2", "5", "100"]), true, 12),
            ("processing.call.ms", "0.2", true, 8),
            ("failure.scope", "poll", may_fail_poll, 20),
            ("retry.commit", "before-ack", application.forwards_records(), 12),
            ("retry.auto.offset.reset", "latest", application.tiers() > 0, 15),
            ("retry.wait", "sleep", application.tiers() > 0, 15),
        ];
        for (setting, value, has_effect, percent) in choices {
            if has_effect && draw.percent(percent) {
                set_if_playable(setup, &group, setting, value);
            }
        }
    }
    for index in setup.topic_indexes() {
        let topic = &setup.topics[index];
        if matches!(topic.workload.key, KeyRule::Salt { .. }) && draw.percent(25) {
            let name = topic.name.clone();
            let rule = draw.one_of(&["salt:time:100", "salt:time:2000"]);
            set_if_playable(setup, &name, "key", rule);
        }
    }
}

/// Overrides a setting for the group or topic named `of`, unless that makes the setup invalid.
fn set_if_playable(setup: &mut Setup, of: &str, setting: &str, value: &str) {
    let mut changed = setup.clone();
    set(&mut changed, of, setting, &value);
    if validate(&changed).is_ok() {
        *setup = changed;
    }
}

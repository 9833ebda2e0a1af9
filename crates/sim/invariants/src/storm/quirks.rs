//! Adds client quirks to a storm: the behaviour of non-Java libraries, workers, producers that await each response, and
//! variants of retry topics. Uses its own random stream, so that the rest of the storm does not change.

use super::draw::StormRng;
use partitura_engine::apps::workload::SourceKind;
use partitura_engine::setup::{ScopedSetting, Setup, validate};

/// Percentage of storms with client quirks.
const STORM_PERCENT: u32 = 35;

/// Adds a random mix of client quirks to some storms, without changing their timeouts.
pub(super) fn add(setup: &mut Setup) {
    let mut draw = StormRng::named(setup.seed, "storm habits");
    if !draw.percent(STORM_PERCENT) {
        return;
    }
    let groups: Vec<String> = setup.groups.iter().map(|group| group.name().to_owned()).collect();
    let shares_retry_topics = draw.percent(50);
    for group in &groups {
        let when = draw.one_of(&["on-timer", "on-timer", "on-timer-after-poll"]);
        // Each row has a chance in percent, a setting and its value. Retry topics are shared by all groups or by none.
        let quirks = [
            (30, "heartbeats", "between-records"),
            (50, "poll.limit", "off"),
            (50, "rebalance.waits.for.work", "off"),
            (30, "enable.auto.commit", "true"),
            (80, "auto.commit.when", when),
            (50, "enable.auto.offset.store", "false"),
            (40, "workers", draw.one_of(&["2", "4", "16"])),
            (50, "worker.order", draw.one_of(&["partition", "none"])),
            (if shares_retry_topics { 100 } else { 0 }, "retry.topics.shared", "on"),
            (50, "redrive.to", "retry-topic"),
        ];
        for (percent, setting, value) in quirks {
            if draw.percent(percent) {
                set_if_it_fits(setup, &format!("{group}/{setting}"), value);
            }
        }
    }
    // Only a source that waits while `send()` blocks may await each send. One that queues its records would not drain
    // within the storm's recovery deadline.
    let waiting = setup
        .topics
        .iter()
        .filter(|topic| topic.workload.source == SourceKind::Waits);
    for topic in waiting.map(|topic| topic.name.clone()).collect::<Vec<_>>() {
        if draw.percent(15) {
            set_if_it_fits(setup, &format!("{topic}/send.await"), "on");
        }
    }
}

/// Applies a setting, unless it would make the setup invalid or have no effect.
pub(super) fn set_if_it_fits(setup: &mut Setup, name: &str, value: &str) {
    let mut tried = setup.clone();
    let setting = ScopedSetting::named(name);
    let applied = setting.and_then(|setting| setting.apply(value, &mut tried).map(|()| setting));
    let setting = applied.expect("invariant storm-is-within-the-settings");
    if setting.check_effect(&tried).is_ok() && validate(&tried).is_ok() {
        *setup = tried;
    }
}

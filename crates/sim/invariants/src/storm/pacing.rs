//! Varies how fast brokers start, how far consumers fetch ahead, and which records are slow. Uses its own random
//! stream, so that the rest of the storm does not change.

use super::draw::StormRng;
use super::target::StormTarget;
use partitura_engine::apps::application::{CommitStrategy, SlowRecords, SlowTarget};
use partitura_engine::base::GroupIndex;
use partitura_engine::client::defaults::ClientLibrary::{Aiokafka, ConfluentKafka, KafkaGo};
use partitura_engine::setup::{ScopedSetting, Setup, validate};

/// Draws how long brokers take to start, and gives some groups another client library or a few slow records.
pub(super) fn add(setup: &mut Setup) {
    let mut draw = StormRng::named(setup.seed, "storm pacing");
    // Most brokers start at once. That races with the old process's connections, and leaves time for more faults.
    setup.broker.startup_us = if draw.percent(30) { draw.millis(1, 3_000) } else { 0 };

    for index in setup.group_indexes() {
        let mut changed = setup.clone();
        let group = &mut changed.groups[index];
        // A library also decides how a consumer reacts to a missing ACL, and the invariants expect Java's way.
        if draw.percent(25) && !setup.broker.is_secured {
            group.consumer.library = draw.one_of(&[Aiokafka, ConfluentKafka, ConfluentKafka, KafkaGo]);
        }
        if draw.percent(10) && group.application.processing_us > 0 {
            group.application.slow_records = Some(SlowRecords {
                target: SlowTarget::Percent(2),
                processing_us: 10 * group.application.processing_us,
            });
        }
        // A scenario file keeps only the values that are marked as the group's own. A change that makes the setup
        // invalid is dropped.
        mark_overrides(&mut changed, index);
        if validate(&changed).is_ok() {
            *setup = changed;
        }
    }
}

/// Lets the storm's main group commit after each record, if its application can, so that the log of its commits grows
/// as fast as its topic.
pub(super) fn commit_each_record(setup: &mut Setup) {
    let mut changed = setup.clone();
    changed.broker.groups.offsets_topic_segment_bytes = Setup::default().broker.groups.offsets_topic_segment_bytes;
    let group = changed.stormy_group_mut();
    group.consumer.auto_commit = false;
    group.application.commit = CommitStrategy::EachRecord;
    if validate(&changed).is_ok() {
        *setup = changed;
    }
}

/// Marks the new values as the group's own. That includes each setting of a library's preset, for which the storm
/// keeps its own value. A scenario file only has the marked ones.
fn mark_overrides(setup: &mut Setup, index: GroupIndex) {
    for name in ["consumer.client", "slow.records"] {
        let own = ScopedSetting::named(&format!("{}/{name}", setup.groups[index].name())).expect("it is a setting");
        if own.read(setup) != own.setting.default() {
            let mut applied = setup.clone();
            own.apply(&own.read(setup), &mut applied).expect("it was just read");
            setup.groups[index].overrides = applied.groups.swap_remove(index.0).overrides;
        }
    }
}

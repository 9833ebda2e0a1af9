//! Rates of records and the utilization of consumers. Each is computed here, so that all views agree.

use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::command::Region;
use partitura_engine::observe::PartitionView;
use partitura_engine::sim::Focus;
use partitura_format::two_digits_rounded;
use partitura_run::Run;
use partitura_run::projections::system::{Party, RecordFlow};

/// Returns the highest produce rate of the scenario in records per second, or the current rate if that is higher. This
/// keeps the scales stable during playback.
pub(crate) fn usual_rate(focus: Focus) -> f64 {
    focus.highest_scripted_rate().max(focus.rate()).into()
}

/// Returns the records that a partition's log gets in a second. Those that wait in the producers do not count.
pub(crate) fn stored_per_s(partition: &PartitionView) -> f64 {
    if partition.unavailable_since_us.is_some() {
        0.0
    } else {
        partition.in_per_s.into()
    }
}

/// Formats a rate, such as `600/s`. It is rounded to two significant digits, because it is a measurement.
pub(crate) fn rate_text(per_s: f64) -> String {
    two_digits_rounded(per_s) + "/s"
}

/// Returns the records that `party` has recently read from a partition, or written to it.
pub(crate) fn record_flow(run: &Run, party: Party, partition: PartitionId) -> Option<&RecordFlow> {
    run.projections().system.of(Region::East).flow(party, partition)
}

/// Returns the share of its time that the consumer `number` of `group` spends processing, from 0 to 1. `None` if
/// processing takes no time. Every view shows this value.
pub(crate) fn utilization(run: &Run, group: Focus, number: u8) -> Option<f64> {
    // A backlog is long if it has more than this many records, and its oldest one has waited for this long.
    const LONG_BACKLOG: u64 = 9;
    const LONG_BACKLOG_US: u64 = 400_000;
    let world = group.world();
    let app = world.consumer_app(number)?;
    let processing_us = app.processing_us();
    if processing_us == 0 {
        return None;
    }
    let workers = app.config().application.workers;

    // The measured rate lags behind changes. A consumer that works through a long backlog is fully busy.
    let is_behind = |partition: PartitionId, next: Offset| {
        let log = world.log_of(partition).filter(|log| log.end() > next + LONG_BACKLOG);
        let entry = log.and_then(|log| log.entries_from(next).next());
        let sent_us = entry.and_then(|entry| entry.record_at(next).map(|(index, _)| entry.batch.sent_us(index)));
        sent_us.is_some_and(|sent_us| sent_us + LONG_BACKLOG_US < world.now())
    };
    let owned = || app.consumer().owned();
    // A new owner knows no high watermark until its first fetch is answered. Until then it is idle, and the partition's
    // rate is that of the former owner.
    let fetched = owned().filter(|own| own.high_watermark > 0);
    let per_s: f64 = fetched.map(|own| rate_out(run, group, own.partition)).sum();
    // A commit usually takes milliseconds. Without a coordinator it can take a minute, in which nothing is processed.
    let is_stuck = app.consumer().is_committing() && per_s == 0.0;
    // `is_busy` means outside `poll()`. It counts only for a consumer without a pool of workers.
    let is_working = workers <= 1 && app.consumer().is_busy() && !is_stuck;
    if is_working && owned().any(|own| own.has_position && is_behind(own.partition, own.processed)) {
        return Some(1.0);
    }
    Some((per_s * processing_us as f64 / 1e6 / f64::from(workers)).min(1.0))
}

/// Returns the records of a partition that the group processes in a second: the rate out that the views and the headline
/// show. The engine has no such rate for a retry topic, so that one is measured here.
fn rate_out(run: &Run, group: Focus, partition: PartitionId) -> f64 {
    let world = group.world();
    match world.topics().find(|topic| topic.topic_id() == Some(partition.topic)) {
        Some(topic) => world
            .on(topic.topic, group.group)
            .reads()
            .out_rate(partition.index, world.now()),
        None => record_flow(run, Party::Group(group.group), partition).map_or(0.0, |flow| flow.per_s(run.now())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playing::open;

    #[test]
    fn a_new_owner_is_idle_until_it_has_records() {
        let shares = [47_000_000, 47_500_000].map(|at_us| {
            let playback = open("consumer-dies", at_us);
            let run = playback.run();
            assert_eq!(run.focus().view().consumers[1].owned.len(), 1);
            utilization(run, run.focus(), 2)
        });
        assert_eq!(shares, [Some(0.0), Some(1.0)]);
    }

    #[test]
    fn a_consumer_that_waits_for_its_commit_is_not_busy() {
        let hot_key = "empty-cluster;rate=220;processing.ms=8;keys=hot:80";
        let busy = |actions: &str| {
            let playback = open(&format!("{hot_key}{actions}"), 30_000_000);
            utilization(playback.run(), playback.run().focus(), 2)
        };
        assert_eq!(busy(""), Some(1.0));
        assert_eq!(busy(";@12=crash:b2;@13=crash:b3"), Some(0.0));
    }
}

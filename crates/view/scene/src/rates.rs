//! Rates of records and the utilization of consumers. Each is computed here, so that all views agree.

use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::command::Region;
use partitura_engine::observe::PartitionView;
use partitura_engine::sim::Focus;
use partitura_format::two_digits_rounded;
use partitura_run::Run;
use partitura_run::derived::projections::system::{Party, RecordFlow};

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
        partition.sent_per_s.into()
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
pub(crate) fn utilization(group: Focus, number: u8) -> Option<f64> {
    // A backlog is long if it has this many records, and takes longer than this.
    const LONG_BACKLOG: u64 = 10;
    const LONG_BACKLOG_US: u64 = 400_000;
    let world = group.world();
    let app = world.consumer_app(number)?;
    let processing_us = app.processing_us();
    if processing_us == 0 {
        return None;
    }
    let workers = app.config().application.workers;

    let progress = group.progress_of_consumer(number);
    // A new owner knows no high watermark until its first fetch is answered. Until then it is idle, and the partition's
    // rate is that of the former owner.
    let with_owned = progress.iter().zip(app.consumer().owned());
    let fetched = with_owned.filter(|(_, owned)| owned.high_watermark > Offset::ZERO);
    let per_s: f64 = fetched.map(|(progress, _)| progress.rates.out_per_s).sum();
    // A commit usually takes milliseconds. Without a coordinator it can take a minute, in which nothing is processed.
    let is_stuck = app.consumer().is_committing() && per_s == 0.0;
    // `is_busy` means outside `poll()`. It counts only for a consumer without a pool of workers.
    let is_working = workers <= 1 && app.consumer().is_busy() && !is_stuck;
    // The measured rate lags behind changes. A consumer that works through a long backlog is fully busy.
    let waiting: u64 = progress.iter().map(|progress| progress.waiting).sum();
    if is_working && waiting >= LONG_BACKLOG && waiting * processing_us > LONG_BACKLOG_US {
        return Some(1.0);
    }
    Some((per_s * processing_us as f64 / 1e6 / f64::from(workers)).min(1.0))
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
            utilization(run.focus(), 2)
        });
        assert_eq!(shares, [Some(0.0), Some(1.0)]);
    }

    #[test]
    fn a_busy_consumer_shows_the_rate_that_it_can_process() {
        for tenths in (50..=180).step_by(5) {
            let playback = open("hot-partition", tenths * 100_000);
            let rates = playback.run().focus().progress()[2].rates;
            assert_eq!(rate_text(rates.out_per_s), "16/s", "after {tenths} tenths of a second");
            assert!(rates.in_per_s > rates.out_per_s, "{tenths}: {rates:?}");
        }
    }

    #[test]
    fn a_consumer_that_waits_for_its_commit_is_not_busy() {
        let hot_key = "empty-cluster;rate=220;processing.ms=8;keys=hot:80";
        let busy = |actions: &str| {
            let playback = open(&format!("{hot_key}{actions}"), 30_000_000);
            utilization(playback.run().focus(), 2)
        };
        assert_eq!(busy(""), Some(1.0));
        assert_eq!(busy(";@12=crash:b2;@13=crash:b3"), Some(0.0));
    }
}

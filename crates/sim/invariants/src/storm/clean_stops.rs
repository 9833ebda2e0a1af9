//! Whether clean stops and redeployments have lost a record when a storm is over.

use crate::{Checker, Waiver};
use partitura_engine::apps::application::CommitStrategy;
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{GroupHistory, SpanEnd};
use partitura_engine::wire::{Acks, OffsetSpec};

/// **Clean stops and redeployments lose no record, and leave none unread.** Holds with `acks=all`,
/// `auto.offset.reset=earliest` and an application that finishes its poll, as long as Kafka may lose nothing. The check
/// that groups catch up covers the records that still wait.
///
/// Describes the problem, or returns `None` if there is none.
pub(super) fn dropped_records(focus: Focus, checker: &Checker) -> Option<String> {
    let group = focus.group().name();
    if !checker
        .history()
        .script()
        .has_stopped_clients(group, &focus.topic().name)
    {
        return None;
    }
    let balance = focus.balance()?;
    // A group that commits before it processes drops a poll if that commit fails, or if a heartbeat then reports a
    // rebalance. That is not the fault of the stop, so these records are tolerated.
    let max_unread = max_skipped_by_failed_commits(focus) + checker.history().max_dropped_at_heartbeats(group);
    let is_wrong = checker.count_unless_waived("clean-stops-lose-nothing", waiver(focus, checker))
        && (balance.lost > 0 || balance.never_read > max_unread);
    is_wrong.then(|| format!("{group} has lost records, or left them unread: {balance:?}"))
}

/// A commit before processing that has failed may be stored all the same. The application puts the records of that poll
/// back, but the next owner of their partition starts after them.
fn max_skipped_by_failed_commits(focus: Focus) -> u64 {
    let reads = focus.reads();
    let committing_first = focus
        .group_so_far()
        .filter(|group| group.application.commit == CommitStrategy::BeforeProcessing);
    let max_poll_records = committing_first.map(|group| group.consumer.max_poll_records).max();
    // A member that has been removed may not learn that its commit has failed.
    let spans = focus.history().into_iter().flat_map(GroupHistory::spans);
    let removals = spans.filter(|span| span.end == SpanEnd::Lost).count() as u64;
    (reads.commits_refused + reads.commits_timed_out + removals) * max_poll_records.map_or(0, u64::from)
}

/// Returns the waiver, if any, under which a clean stop may lose records or leave them unread.
fn waiver(focus: Focus, checker: &Checker) -> Option<Waiver> {
    let history = checker.history();
    let script = history.script();
    let skips_nothing = |group: &GroupSetup| {
        group.application.finishes_poll
            && !group.application.retries_start_at_latest
            && group.consumer.auto_offset_reset == Some(OffsetSpec::Earliest)
    };
    // `_so_far` gives every version of the settings that the run has had.
    let has_all_acks = focus.producer_so_far().all(|producer| producer.acks == Acks::All);
    if !has_all_acks || !focus.group_so_far().all(skips_nothing) {
        return Some(Waiver::Settings);
    }

    // A commit that runs ahead of the work is at-most-once delivery. It loses what is in hand when a consumer dies or
    // hangs, and a record that fails when its partition moves.
    let commits_ahead = |group: &GroupSetup| {
        group.consumer.commits_unfinished() || group.application.commit == CommitStrategy::BeforeProcessing
    };
    let mut names = focus.group_so_far().flat_map(GroupSetup::ids);
    let has_failures = focus.reads().retries.failed_attempts > 0;
    let is_cut_short = names.any(|name| script.has_cut_short(&name)) || has_failures;
    if is_cut_short && focus.group_so_far().any(commits_ahead) {
        return Some(Waiver::Settings);
    }

    // An action that has moved a group's positions or offsets may have skipped records.
    let mut names = focus.group_so_far().flat_map(GroupSetup::ids);
    let moved = names.any(|name| script.has_moved(&name)).then_some(Waiver::Moved);
    moved
        .or_else(|| super::balance::may_lose_retries(focus, checker))
        .or_else(|| history.commit_waiver(focus.group().name(), focus.world()))
}

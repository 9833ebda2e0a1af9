//! The safety invariants, one per file. They are the test oracle of the storms.

mod aborted_stays_unread;
mod acknowledged_survive;
mod assignment_is_legal;
pub(super) mod commits;
mod commits_go_forward;
mod committed_reads_only;
mod committed_within_high_watermark;
mod compaction_keeps_latest;
mod consumers_notice_truncation;
mod consumers_stay;
mod coordinator_loads_commits;
mod effects_once;
pub(super) mod exactly_once;
mod fenced_in_no_isr;
mod fenced_writes_abort;
mod freed_after_copy;
mod high_watermark_monotonic;
mod high_watermark_needs_min_isr;
mod isr_within_maximal;
mod keyed_where_hashed;
mod keys_stay_in_order;
mod lagging_leaves_isr;
mod leader_completeness;
mod log_matching;
mod merge_keeps_order;
mod metadata_logs_match;
mod new_minimum_clears_elr;
mod no_duplicates;
mod nothing_passed_over;
mod one_end_for_each_record;
mod one_leader_per_epoch;
mod one_owner_per_generation;
mod only_with_permission;
mod partials_add_up;
mod producer_order;
mod quorum_epoch_monotonic;
mod redrive_reads_the_log;
mod result_for_each_input;
mod results_once;
mod retention_keeps_records;
mod same_key_same_order;
mod sequences;
mod shared_with_one_at_a_time;
mod stable_before_open;
mod throttled_unread;
mod transactions_are_atomic;
mod unclean_only_if_allowed;

use crate::Invariant;
use crate::checker::EachGroup;
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::sim::{Focus, World};

/// The invariants, with their names. The simplest come first, because only the first
/// violation is reported.
pub(super) fn all(world: &World) -> Vec<(&'static str, Box<dyn Invariant>)> {
    let setup = world.setup();
    // A relay (the producer of the retry records) that is not idempotent may itself reorder or duplicate records.
    let keeps_order = |focus: Focus| {
        let application = &focus.group().application;
        application.keep_order
            && application.policy == FailurePolicy::RetryTopics
            && focus.topic().producer.is_idempotent()
    };
    let has_dlq = |focus: Focus| focus.group().application.has_dead_letters();
    #[rustfmt::skip]
    let all: Vec<(&str, Box<dyn Invariant>)> = vec![
        ("metadata-logs-match", Box::new(metadata_logs_match::Rule::default())),
        ("quorum-epoch-monotonic", Box::new(quorum_epoch_monotonic::Rule::default())),
        ("new-minimum-clears-elr", Box::new(new_minimum_clears_elr::Rule::default())),
        ("fenced-in-no-isr", Box::new(fenced_in_no_isr::check)),
        ("unclean-only-if-allowed", Box::new(unclean_only_if_allowed::check)),
        ("one-leader-per-epoch", Box::new(one_leader_per_epoch::Rule::default())),
        ("high-watermark-monotonic", Box::new(high_watermark_monotonic::check)),
        ("high-watermark-needs-min-isr", Box::new(high_watermark_needs_min_isr::Rule::new(setup))),
        ("isr-within-maximal", Box::new(isr_within_maximal::check)),
        ("lagging-leaves-isr", Box::new(lagging_leaves_isr::Rule::new(setup))),
        ("retention-keeps-records", Box::new(retention_keeps_records::check)),
        ("freed-after-copy", Box::new(freed_after_copy::check)),
        ("compaction-keeps-latest", Box::new(compaction_keeps_latest::check)),
        ("committed-reads-only", Box::new(committed_reads_only::check)),
        ("stable-before-open", Box::new(stable_before_open::check)),
        ("aborted-stays-unread", Box::new(aborted_stays_unread::check)),
        ("fenced-writes-abort", Box::new(fenced_writes_abort::check)),
        ("transactions-are-atomic", Box::new(transactions_are_atomic::check)),
        ("results-once", EachGroup::<results_once::Rule>::new(world, exactly_once::is_promised)),
        ("result-for-each-input", EachGroup::<result_for_each_input::Rule>::new(world, exactly_once::is_promised)),
        ("consumers-notice-truncation", Box::new(consumers_notice_truncation::Rule::default())),
        ("keyed-where-hashed", Box::new(keyed_where_hashed::Rule::default())),
        ("only-with-the-right", Box::new(only_with_permission::Rule::default())),
        ("throttled-unread", Box::new(throttled_unread::check)),
        ("partials-add-up", EachGroup::<partials_add_up::Rule>::new(world, |_| true)),
        ("consumers-stay", Box::new(consumers_stay::check)),
        ("assignment-is-legal", Box::new(assignment_is_legal::check)),
        ("committed-within-high-watermark", Box::new(committed_within_high_watermark::Rule::default())),
        ("one-owner-per-generation", Box::new(one_owner_per_generation::Rule::default())),
        ("coordinator-loads-commits", Box::new(coordinator_loads_commits::check)),
        ("commits-go-forward", Box::new(commits_go_forward::Rule::default())),
        ("one-end-for-each-record", Box::new(one_end_for_each_record::Rule::default())),
        ("acknowledged-survive", Box::new(acknowledged_survive::Rule::default())),
        ("no-duplicates", Box::new(no_duplicates::Rule::default())),
        ("producer-order", Box::new(producer_order::Rule::default())),
        ("nothing-passed-over", Box::new(nothing_passed_over::Rule::default())),
        ("same-key-same-order", EachGroup::<same_key_same_order::Rule>::new(world, |_| true)),
        ("effects-once", EachGroup::<effects_once::Rule>::new(world, |focus| focus.group().downstream.dedup)),
        ("keys-stay-in-order", EachGroup::<keys_stay_in_order::Rule>::new(world, keeps_order)),
        ("redrive-reads-the-log", EachGroup::<redrive_reads_the_log::Rule>::new(world, has_dlq)),
        ("shared-with-one-at-a-time", Box::new(shared_with_one_at_a_time::Rule::new(setup))),
        ("merge-keeps-order", EachGroup::<merge_keeps_order::Rule>::new(world, |focus| focus.group().order_repair)),
        ("leader-completeness", Box::new(leader_completeness::check)),
        ("log-matching", Box::new(log_matching::Rule::default())),
    ];
    all
}

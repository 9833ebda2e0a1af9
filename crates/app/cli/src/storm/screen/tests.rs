//! Runs the check on a sample of storms, and on the cases that once showed wrong numbers.

use super::{play, report};
use partitura_engine::apps::application::ConsumerRole;
use partitura_invariants::Storm;
use partitura_lesson::Scenario;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_screen_checks::screen::{check, finish_seek, open};
use rayon::prelude::*;

/// For more: `partitura storm --screen --seeds 0..2000`.
const SAMPLE: u64 = 24;

#[test]
fn the_screen_matches_the_logs_in_storms() {
    let violation = (0..SAMPLE)
        .into_par_iter()
        .find_map_any(|seed| play(&Storm::with_failures(seed)).violation);
    assert_eq!(violation, None);
}

#[test]
fn a_failed_record_that_its_consumer_has_dropped_blocks_nothing() {
    for case in [
        include_str!("../../../tests/cases/workers-give-back-a-failing-record.toml"),
        include_str!("../../../tests/cases/failure-in-a-revoked-partition.toml"),
        include_str!("../../../tests/cases/a-deleted-record-held-twice.toml"),
    ] {
        assert_eq!(check(Scenario::parse(case).unwrap(), report).mismatches, [""; 0]);
    }
}

#[test]
fn the_views_draw_a_blocking_record_only_while_its_consumer_has_it() {
    let case = include_str!("../../../tests/cases/failure-in-a-revoked-partition.toml");
    let mut playback = open(Scenario::parse(case).unwrap());
    for (at_us, blocks) in [(4_300_000, true), (5_000_000, false)] {
        playback.execute(Intent::GoTo(at_us));
        finish_seek(&mut playback);
        let run = playback.run();
        let failed = run.projections().retries.blocking()[0];
        assert_eq!(
            run.record_that_blocks(failed.partition, failed.offset).is_some(),
            blocks
        );
    }
}

#[test]
fn seeds_that_once_failed_pass() {
    let seeds = [
        965_065,    // A long DLQ ends in a transaction's marker.
        55_000_123, // A consumer that has left its group holds deleted records, which it has committed itself.
        24_000_323, // A reset skips a redriven record in a retry topic.
        24_002_111, // A dead letter has a duplicate that was processed.
        25_001_691, // A reset skips the original of a deleted dead letter.
        27_100_655, // A retry consumer seeks before its first commit.
        28_100_880, // A blocked consumer still claims a partition whose new owner has no position yet.
        28_101_060, // A partition has lost its commit, was reset to its end, and is between two owners.
        28_101_605, // Beside share groups, a group loses all its consumers after every record has failed.
        29_000_777, // A consumer with a failing record is stopped, and waits for its last commit.
    ];
    for seed in seeds {
        assert_eq!(play(&Storm::with_failures(seed)).violation, None, "seed {seed}");
    }
}

/// Checks a case, and that the comparison called `name` had something to count in it. Returns the playback at
/// the end of the case.
fn assert_matches(case: &str, name: &str) -> Playback {
    let path = format!("{}/tests/cases/{case}.toml", env!("CARGO_MANIFEST_DIR"));
    let scenario = Scenario::parse(&std::fs::read_to_string(path).unwrap()).unwrap();
    let end_us = scenario.until_us;
    let mut checked = check(scenario, report);
    assert_eq!(checked.mismatches, [""; 0]);
    assert!(checked.coverage[name].applied > 0, "{name}");

    let playback = &mut checked.playback;
    playback.execute(Intent::GoTo(end_us));
    finish_seek(playback);
    checked.playback
}

#[test]
fn the_lag_is_counted_again_after_a_change_of_isolation() {
    assert_matches("lag-after-a-change-of-isolation", "lag: picture");
}

#[test]
fn a_closing_consumer_brings_no_deleted_commit_back() {
    assert_matches("deleted-group-with-a-closing-consumer", "lag: deleted commits");
}

#[test]
fn expired_dead_letters_leave_the_screen() {
    assert_matches("dead-letters-expire", "headline: warnings of lost records");
}

#[test]
fn a_poison_pill_behind_workers_is_shown() {
    let playback = assert_matches("poison-pill-behind-workers", "attempts: blocking records");
    let run = playback.run();
    assert_eq!(run.blockages(&run.focus().view())[0].behind, 103);
}

#[test]
fn a_rejected_write_does_not_count_as_written() {
    let playback = assert_matches("retry-topic-rejects-followers", "Flow: written");
    let counts = playback.run().projections().retries.counts(ConsumerRole::Retry(1));
    assert_eq!(counts.written, 11);
}

#[test]
fn a_retry_after_a_revocation_blocks_nothing() {
    assert_matches("retry-after-a-revocation", "Result: in the DLQ");
}

#[test]
fn the_record_that_blocks_is_the_one_at_the_offset_now() {
    assert_matches("another-record-at-a-blocked-offset", "attempts: blocking records");
}

#[test]
fn a_pending_seek_brings_no_skipped_retry_back() {
    assert_matches("seek-after-a-reset-in-a-retry-topic", "Result: in retry topics");
}

#[test]
fn a_stop_before_the_commit_brings_no_skipped_retry_back() {
    assert_matches("stop-after-a-reset-in-a-retry-topic", "Result: in retry topics");
}

#[test]
fn a_dead_letter_below_an_old_reset_counts() {
    assert_matches("dlq-restarts-below-a-reset", "Result: in the DLQ");
}

#[test]
fn the_balance_adds_up_after_retention() {
    assert_matches("topic-expires-before-its-dlq", "balance: in the DLQ");
}

#[test]
fn a_record_that_only_a_follower_has_below_the_log_start_is_not_stored() {
    assert_matches("divergence-below-the-log-start", "balance: sum");
}

//! Random storms of faults, and a check that they detect deliberate bugs.

use partitura_engine::node::Bug;
use partitura_engine::sim::Command;
use partitura_invariants::Storm;
use partitura_invariants::storm::{play, shrink};
use partitura_lesson::Scenario;
use rayon::prelude::*;
use std::fs;
use std::io::{self, Write};
use std::ops::Range;
use std::path::PathBuf;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Number of seeds in a full test run. For more: `partitura storm --seeds 0..20000`.
const SEEDS: u64 = 500;
/// Number of those seeds that are played without the sweeps, too.
const SAMPLE: u64 = 40;
/// Maximum number of storms until a bug must be detected.
const PATIENCE: u64 = 3_000;

/// Stops at the first failure, because `cargo xtask mutants` runs it for each change.
fn assert_storms_pass(seeds: Range<u64>) {
    let seeds = seeds.into_par_iter();
    let violation = seeds.find_map_any(|seed| Storm::run(seed, None).violation);
    if let Some(violation) = violation {
        panic!("{violation}\nTo replay it: partitura storm --seed {}", violation.seed);
    }
}

#[test]
fn every_storm_ends_without_a_violation() {
    assert_storms_pass(0..SAMPLE);
}

mod sweep {
    use super::*;

    #[test]
    fn every_storm_ends_without_a_violation() {
        assert_storms_pass(SAMPLE..SEEDS);
    }

    /// Plays the storms that once failed, reduced by [`shrink`]. The first lines of each file say what it found.
    #[test]
    fn storms_that_once_failed_pass() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/storms");
        let entries = fs::read_dir(folder).expect("the folder exists");
        let files: Vec<PathBuf> = entries
            .map(|entry| entry.expect("the folder is readable").path())
            .collect();
        assert!(!files.is_empty());
        let failure = |file: &PathBuf| {
            let text = fs::read_to_string(file).expect("the file is readable");
            let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{}: {error:?}", file.display()));
            let violation = play(&Storm::from_scenario(&scenario)).violation?;
            Some(format!("{}: {violation}", file.display()))
        };
        let failures: Vec<String> = files.par_iter().filter_map(failure).collect();
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    }

    #[test]
    fn seeds_that_once_failed_pass() {
        for seed in [
            20_163, 23_646, 1_004_070, 1_005_423, 1_005_780, 1_012_430, 1_027_578, 11_266_939, 11_303_182, 11_508_528,
            11_615_491, 11_918_433, 11_921_594, 12_027_006, 26_001_472, 26_009_628, 27_000_651, 28_000_875, 28_003_151,
            28_004_690, 28_005_340, 28_008_045, 29_007_100, 29_100_336, 80_005_069, 90_003_122, 90_007_080, 33_100_574,
            33_105_607, 47_001_046, 47_004_950, 47_005_692,
        ] {
            assert_eq!(Storm::run(seed, None).violation, None, "seed {seed}");
        }
    }
}

/// The commands that no storm has, each with the reason.
const NOT_IN_STORMS: &[(&str, &str)] = &[
    ("Weights", NOT_DRAWN_YET),
    ("HoldScript", "it would drop the storm's later faults"),
    ("FallBehind", NOT_DRAWN_YET),
    ("Leader", FOR_REAL_CLIENTS),
    ("Recover", FOR_REAL_CLIENTS),
    ("LoseAnswer", FOR_REAL_CLIENTS),
    ("CatchUp", "it only ends `FallBehind`"),
    ("Unregister", "`RemoveBroker` sends the same request"),
    ("EligibleLeaderReplicas", NOT_DRAWN_YET),
    ("Transaction", "the producers of a storm make these calls by themselves"),
    ("DeployConsumers", NOT_DRAWN_YET),
    ("ServiceWrites", NOT_DRAWN_YET),
    ("RestartOrder", NOT_DRAWN_YET),
    ("DiskSize", NOT_DRAWN_YET),
    ("FixCredentials", NOT_DRAWN_YET),
    ("Migration", NOT_DRAWN_YET),
    ("MigrationSwitch", NOT_DRAWN_YET),
];
const FOR_REAL_CLIENTS: &str = "it is for real clients, which a storm does not have";
const NOT_DRAWN_YET: &str = "a known gap: only tests of its own play it";

#[test]
fn every_command_is_in_some_storm() {
    let mut missing = Vec::from(Command::VARIANTS);
    for storm in (0..SEEDS).map(Storm::from_seed) {
        for (_, command) in storm.setup().commands {
            missing.retain(|variant| ![command.variant(), command.split().1.variant()].contains(variant));
        }
    }
    let excused = Vec::from_iter(NOT_IN_STORMS.iter().map(|(variant, _)| *variant));
    assert_eq!(
        missing, excused,
        "draw a new command in `src/storm`, and end it in `Storm::relief`"
    );
}

#[test]
fn the_same_seed_gives_the_same_storm() {
    for seed in [3, 17] {
        assert_eq!(Storm::run(seed, None), Storm::run(seed, None));
    }
}

#[test]
fn a_failing_storm_can_be_shrunk_and_written_as_a_scenario() {
    let mut storm = Storm::from_seed(0);
    storm.calm_setup.bug = Some(Bug::ElectOutsideIsr);
    let broken = play(&storm).violation.expect("it is noticed").invariant;
    let small = shrink(&storm, play, 100, |_| {}).expect("it fails");
    assert!(small.fault_count() < storm.fault_count());
    assert_eq!(
        play(&small).violation.map(|violation| violation.invariant),
        Some(broken)
    );
    let text = small.scenario(Some(broken)).to_toml();
    let mut read = Storm::from_scenario(&Scenario::parse(&text).expect("it opens"));
    read.calm_setup.bug = small.calm_setup.bug;
    assert_eq!(play(&read).violation.map(|violation| violation.invariant), Some(broken));
}

/// Plays storms with a deliberate bug until an invariant is violated, and checks that it is one
/// of the expected invariants. The search begins at the seed that found the bug last time, and then goes round.
fn notices(bug: Bug, first_seed: u64, by: &[&str]) {
    let mut seeds = (first_seed..PATIENCE).chain(0..first_seed);
    let noticed = seeds.find_map(|seed| Storm::run(seed, Some(bug)).violation);
    let violation = noticed.unwrap_or_else(|| panic!("{bug:?} is not noticed in {PATIENCE} storms"));
    assert!(by.contains(&violation.invariant), "{bug:?}: {violation}");
    if violation.seed != first_seed {
        // Not `eprintln!`, which the test harness hides if the test passes.
        let _ = writeln!(io::stderr(), "{bug:?} is noticed faster with `from {}`", violation.seed);
    }
}

/// One test per bug, so that they run in parallel. Each line has the bug and the invariants that may detect it first.
macro_rules! noticed {
    ($($test:ident: $bug:ident $(from $seed:literal)? by $($invariant:literal),+;)*) => {
        $(#[test] fn $test() { notices(Bug::$bug, 0 $(+ $seed)?, &[$($invariant),+]); })*

        #[test]
        fn every_bug_has_a_test() {
            assert_eq!([$(Bug::$bug),*], Bug::ALL);
        }
    };
}

noticed! {
    no_truncation: NoTruncation from 2 by "log-matching", "leader-completeness", "all-is-well-again";
    truncation_to_the_high_watermark: TruncateToHighWatermark by "leader-completeness", "log-matching";
    a_single_lookup_of_the_epoch: SingleEpochLookup from 264 by "log-matching", "leader-completeness";
    no_fencing_of_fetches: NoFetchFencing from 25 by "consumers-notice-truncation", "all-is-well-again";
    elections_outside_the_isr: ElectOutsideIsr by "leader-completeness", "acknowledged-survive";
    an_isr_that_never_shrinks: IsrNeverShrinks from 2 by "lagging-leaves-isr";
    an_isr_that_expands_early: IsrExpandsEarly from 2 by "leader-completeness";
    acks_all_by_the_leader_alone: AcksAllByLeaderAlone by "acknowledged-survive";
    a_high_watermark_from_the_log_end: HighWatermarkFromLogEnd by "leader-completeness";
    a_high_watermark_below_the_minimum_isr: HighWatermarkBelowMinIsr
        by "high-watermark-needs-min-isr", "leader-completeness";
    no_look_at_sequences: NoSequenceCheck by "no-duplicates", "producer-order";
    duplicates_that_are_appended: DuplicatesAppended by "no-duplicates";
    an_epoch_that_is_not_bumped: EpochNotBumped by "one-leader-per-epoch", "log-matching";
    reads_beyond_the_high_watermark: ReadsBeyondHighWatermark from 2 by "committed-reads-only";
    a_fenced_broker_in_the_isr: FencedStaysInIsr by "fenced-in-no-isr";
    no_look_at_the_partition_epoch: NoPartitionEpochCheck from 277 by "isr-within-maximal", "leader-completeness";
    votes_for_stale_logs: VoteForStaleLog from 30 by "metadata-logs-match";
    an_unclean_shutdown_that_keeps_the_isr: UncleanShutdownKeepsIsr
        by "acknowledged-survive", "leader-completeness", "fenced-in-no-isr";
    a_generation_that_is_not_bumped: GenerationNotBumped from 1 by "one-owner-per-generation", "commits-go-forward";
    commits_of_former_members: StaleCommitAccepted from 4 by "commits-go-forward";
    partitions_handed_out_early: HandedOutBeforeRevoked from 4 by "one-owner-per-generation", "commits-go-forward";
    commits_before_the_record_is_stored: CommittedBeforeStored from 27 by "nothing-passed-over";
    a_sink_that_forgets: DedupForgets from 1 by "effects-once";
    locks_that_nobody_minds: LockIgnored from 5 by "shared-with-one-at-a-time";
    reads_of_open_transactions: ReadsOpenTransactions from 1 by "stable-before-open", "aborted-stays-unread";
    aborted_records_that_are_delivered: AbortedDelivered from 1 by "aborted-stays-unread";
    a_marker_that_is_given_up: MarkerNotRetried from 2 by "transactions-are-atomic";
    no_fencing_of_producers: ProducerNotFenced from 2
        by "fenced-writes-abort", "transactions-are-atomic", "no-duplicates";
    unclean_elections_without_permission: UncleanWithoutPermission by "unclean-only-if-allowed";
    a_roll_that_forgets_batches: RollForgetsBatches from 45 by "no-duplicates";
    retention_that_comes_early: RetentionTooEarly from 2 by "retention-keeps-records";
    a_cleaner_that_passes_open_transactions: CleanerPassesOpenTransactions from 2 by "compaction-keeps-latest";
    tombstones_and_markers_that_go_early: DeleteRetentionIgnored from 2 by "compaction-keeps-latest";
    offsets_of_aborted_transactions: AbortedOffsetsApplied from 44 by "result-for-each-input", "nothing-passed-over";
    transactional_commits_of_former_members: TransactionalCommitNotFenced from 807
        by "results-once", "commits-go-forward", "all-is-well-again";
    a_coordinator_that_loads_too_little: LastBatchNotLoaded from 1 by "coordinator-loads-commits";
    a_revocation_that_is_not_awaited: RevocationNotAwaited by "assignment-is-legal";
    describe_that_is_enough: DescribeIsEnough from 37 by "only-with-the-right";
}

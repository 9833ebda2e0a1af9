//! Random storms of faults, and a check that they detect deliberate bugs.

use partitura_check::Storm;
use partitura_check::storm::{play, shrink};
use partitura_engine::node::Bug;
use partitura_lesson::Scenario;
use rayon::prelude::*;
use std::ops::Range;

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
    use super::{SAMPLE, SEEDS, assert_storms_pass};

    #[test]
    fn every_storm_ends_without_a_violation() {
        assert_storms_pass(SAMPLE..SEEDS);
    }
}

/// Storms that once failed, reduced by [`shrink`].
#[test]
fn storms_that_once_failed_pass() {
    let found = [
        // A new coordinator confirmed a partition from a state that was never committed. The next coordinator did not
        // know the transaction, and a later one committed its record.
        include_str!("storms/a-loaded-transaction-that-was-never-committed.toml"),
        // A paused broker answered OFFSET_OUT_OF_RANGE to an old fetch. The consumer reset its position a second time,
        // and committed results twice.
        include_str!("storms/out-of-range-for-an-earlier-position.toml"),
        // An unclean election cut `__consumer_offsets` where it was compacted, so a group had lost a part of its state.
        include_str!("storms/a-compacted-log-of-groups-was-truncated.toml"),
        // A follower had restarted its log at the leader's log start offset. The next leader had an empty log, and the
        // follower never truncated.
        include_str!("storms/a-follower-ahead-without-an-epoch.toml"),
        // A new leader had another batch before its log start offset, which no client can read: a false alarm.
        include_str!("storms/a-difference-before-the-log-start.toml"),
        // A consumer stopped for good: its old leader answered while records of a newer leader were in the buffer.
        include_str!("storms/two-leaders-answer.toml"),
        // After `seekToBeginning()`, the application received records of an earlier fetch instead of
        // those from the beginning.
        include_str!("storms/fetched-before-the-seek.toml"),
        // The log rejected the end of a member's session. The member returned without a session timeout, and
        // kept its partitions for ever.
        include_str!("storms/a-member-that-never-expires.toml"),
        // A paused leader overwrote its successor's state of a share group, so that finished
        // records were delivered again.
        include_str!("storms/a-former-leader-writes.toml"),
        // A share consumer learned that a partition had no leader, and never refreshed its metadata.
        include_str!("storms/nobody-looks-for-a-leader.toml"),
        // A paused coordinator reported a commit after its successor had stored many newer ones: a false alarm.
        include_str!("storms/a-former-coordinator-tells-late.toml"),
        // After a seek, a commit of a lower offset was written, but its coordinator died before it reported the commit.
        // The next coordinator found it in the log.
        include_str!("storms/written-and-not-yet-told.toml"),
        // A consumer that commits before processing, and stops at a failed record, has already committed the records
        // after it. Kafka behaves the same.
        include_str!("storms/a-commit-ahead-of-a-record-that-fails.toml"),
        // Static members returned after one had given up a partition and before another had received it. In Kafka, the
        // partition has no owner until the next rebalance.
        include_str!("storms/given-up-and-handed-to-nobody.toml"),
        // The former leader of a share partition could not persist the release of a record, but
        // delivered the record again.
        include_str!("storms/a-former-leader-gives-up-its-account.toml"),
        // A consumer that must commit before it processes seeks back. In Kafka's client, a seek to an offset
        // has no leader epoch. After an unclean election, the consumer therefore continues in another
        // leader's log without an error.
        include_str!("storms/set-back-without-an-epoch.toml"),
        // A paused leader returned its last records after another leader had appended the same records, sent again, at
        // the same offsets: a false alarm.
        include_str!("storms/the-same-record-at-the-same-offset.toml"),
        // A late record was young enough for its topic, and too old when it reached the copy, which has the same limit.
        // MirrorMaker's task failed, as the real one does: a false alarm.
        include_str!("storms/too-old-for-the-copy.toml"),
        // Records of partition 3 were in partition 0 of a retry topic with three partitions, and were read
        // again there: a false alarm.
        include_str!("storms/a-retry-topic-with-fewer-partitions.toml"),
        // While no controller was active, the page and the invariants used metadata that a former controller had
        // written but not committed.
        include_str!("storms/what-a-former-controller-had-written.toml"),
        // A controller had deleted a topic but not committed that, and the check overlooked the disks that were lost
        // meanwhile: a false alarm.
        include_str!("storms/disks-lost-during-a-deletion-that-fails.toml"),
        // After an unclean election a replica was cut back into its compacted part, where the record of a member was
        // gone. It then loaded that member without a subscription: a false alarm.
        include_str!("storms/a-member-without-its-record.toml"),
        // A log was truncated while its reader had records in hand. It committed those, and then went back: a false
        // alarm.
        include_str!("storms/truncated-with-records-in-hand.toml"),
        // A log was truncated and written again, and the check still used the gaps of the old one: a false alarm.
        include_str!("storms/gaps-of-a-log-that-is-gone.toml"),
        // A slow consumer was removed and a new one started. In the other brokers, the new one was slow, too.
        include_str!("storms/a-new-consumer-in-the-place-of-a-slow-one.toml"),
        // A restarted leader refused the retry of a batch that was stored, but not committed yet. The producer sent it
        // again in a new epoch, as in Kafka: a false alarm.
        include_str!("storms/refused-before-it-was-committed.toml"),
        // A consumer had a record of the former leader in its buffer. The new leader had the same record at the same
        // offset, from an earlier epoch: a false alarm.
        include_str!("storms/the-same-record-from-an-earlier-epoch.toml"),
        // Two groups committed the same offset, and one commit was attributed to the other group: a false alarm.
        include_str!("storms/a-commit-of-another-group.toml"),
        // Retries with one record per batch took longer than a minute, which is correct behaviour.
        include_str!("storms/more-to-do-than-a-minute-is-long.toml"),
        // A leader advanced its high watermark with the minimum ISR that its metadata still had,
        // as in Kafka: a false alarm.
        include_str!("storms/another-minimum-and-a-watermark-at-once.toml"),
        // A broker was stopped before it had registered. That is not a controlled shutdown, so a broker with a
        // lost disk may become leader.
        include_str!("storms/stopped-before-it-had-registered.toml"),
        // `commitSync()` had thrown, and no later records caused another commit.
        include_str!("storms/a-commit-that-timed-out-at-the-end.toml"),
        // A consumer commits an offset that was truncated meanwhile, and then resets its position.
        include_str!("storms/committed-after-the-log-was-cut.toml"),
        // A disconnected controller had written that all replicas were in sync, but the change was never committed.
        include_str!("storms/an-isr-that-was-never-committed.toml"),
        // Records became dead letters after the last redrive.
        include_str!("storms/dead-letters-that-come-late.toml"),
        // A closing consumer tried to continue with its records once its forwarded records were
        // stored, but it had none left.
        include_str!("storms/closed-in-the-middle-of-a-flush.toml"),
        // A heartbeat was sent between an assignment and `poll()`, and listed fewer partitions than the member was
        // about to own. Kafka's coordinator assigns the rest to other members at once.
        include_str!("storms/asked-to-give-up-what-it-had-just-got.toml"),
        // `commitSync()` threw and the application went back, but the commit was stored nevertheless.
        include_str!("storms/a-commit-that-timed-out-was-stored.toml"),
        // An application moved beyond the end of the log and committed that offset. `auto.offset.reset` then
        // moved it back: a false alarm.
        include_str!("storms/sought-behind-the-end.toml"),
        // The active controller was paused, and the view used a former controller with a longer, uncommitted log.
        include_str!("storms/a-controller-that-had-written-further.toml"),
        // A disk became fast again while its broker was down, and the broker did not notice the change.
        include_str!("storms/a-disk-that-became-fast-while-its-broker-was-down.toml"),
        // Static members of a retry topic's group returned in the middle of a rebalance. One partition
        // has no owner, as in Kafka.
        include_str!("storms/a-retry-group-with-a-partition-for-nobody.toml"),
        // As above, but `auto.offset.reset` moved back only to the position of the very first start.
        include_str!("storms/sought-behind-the-end-and-set-back-to-the-beginning.toml"),
        // A client closed its connection while a commit was under way, and committed higher
        // offsets at another coordinator.
        include_str!("storms/a-commit-overtaken-on-another-connection.toml"),
        // A leader was paused while another one led, leads again, and relies on its former knowledge of its
        // followers. Kafka behaves the same.
        include_str!("storms/a-leader-that-missed-its-successor.toml"),
        // A controller was elected but disconnected. It learned of its election after a later leader had committed
        // records that it lacks: a false alarm.
        include_str!("storms/a-controller-that-leads-too-late.toml"),
        // Consumers sent automatic commits while they joined. The commits were rejected, the consumers joined again,
        // and the group never became stable.
        include_str!("storms/auto-commits-during-a-rebalance.toml"),
        // A coordinator had written a commit that did not reach its followers, and another group committed the
        // same offset: a false alarm.
        include_str!("storms/a-commit-that-only-its-coordinator-knew.toml"),
        // The responses of a former leader were lost. Its successor had stored more than five new batches when the old
        // ones were sent again, and does not recognise them any more, as in Kafka.
        include_str!("storms/sent-again-after-more-than-five-batches.toml"),
        // A leader was elected while it was paused. It resumed, stored records and stopped at the
        // same moment: a false alarm.
        include_str!("storms/led-for-a-moment.toml"),
        // A commit took three seconds to arrive, while another broker coordinated the group, and
        // was stored after newer ones.
        include_str!("storms/a-commit-that-was-slow.toml"),
        // Two groups committed in one batch of the log, and one was mistaken for the other: a false alarm.
        include_str!("storms/two-groups-commit-at-once.toml"),
        // The last active controller died, and the view used a former one that was disconnected and had older metadata.
        include_str!("storms/a-former-controller-is-left.toml"),
        // The new process of a broker accepted the response to its former process as its own,
        // and never sent a heartbeat.
        include_str!("storms/answered-on-a-connection-that-was-closed.toml"),
        // A former leader committed a record after its successor had lost its disk and led with an
        // empty log: a false alarm.
        include_str!("storms/committed-when-the-successor-was-empty.toml"),
        // A former leader committed records that its successor had too, after a third broker had
        // lost its disk: a false alarm.
        include_str!("storms/committed-by-a-former-leader-beside-a-lost-disk.toml"),
        // A producer waited `max.block.ms` for each of eight records with partitions that do not exist: a false alarm.
        include_str!("storms/waited-in-send-one-after-the-other.toml"),
        // A leader had forgotten one of the unanswered batches. The producer sent that batch and the later ones again,
        // with a new producer epoch.
        include_str!("storms/came-again-with-one-that-was-forgotten.toml"),
        // A further group committed after each record, and was still reading when the time was over: a false alarm.
        include_str!("storms/a-further-group-was-still-reading.toml"),
        // A broker stopped between its registration and the response. It counts as killed, and another
        // disk was lost: a false alarm.
        include_str!("storms/stopped-before-it-knew-its-epoch.toml"),
        // The brokers had little capacity, and a follower was still copying when the time was over: a false alarm.
        include_str!("storms/a-follower-was-still-copying.toml"),
        // The active controller was paused and the previous one resumed. The view used the
        // metadata of the previous one.
        include_str!("storms/a-former-controller-woke-up-when-the-active-one-stood-still.toml"),
        // After an unclean election, the former coordinator stored commits that did not reach its
        // successor: a false alarm.
        include_str!("storms/a-former-coordinator-committed-what-its-successor-lacks.toml"),
        // After a `seek()`, the group committed a lower offset. The broker had delayed that request, and the commit was
        // attributed to another group.
        include_str!("storms/a-commit-that-was-held-went-back-first.toml"),
        // A coordinator answered a heartbeat from a write of five seconds before, which was never committed.
        include_str!("storms/answered-from-a-write-that-had-timed-out.toml"),
        // A commit from before a `seek()` was stored after it, and used up the permission to go back: a false alarm.
        include_str!("storms/a-late-commit-from-before-two-seeks.toml"),
        // The first generation of a group was never committed, so that a later generation had the
        // same number: a false alarm.
        include_str!("storms/the-first-generation-came-twice.toml"),
        // With acks=1, acknowledged records were lost. The merge step waits for them for ever: a false alarm.
        include_str!("storms/the-merge-step-waits-for-what-is-lost.toml"),
        // A consumer noticed a truncation while its application still had records of the old log: a false alarm.
        include_str!("storms/records-in-hand-at-a-truncation.toml"),
        // A coordinator answered from a generation that it had loaded, and that its successor did not have.
        include_str!("storms/a-generation-that-was-never-committed.toml"),
        // A follower was away for longer than `delete.retention.ms`, and the cleaner removed the marker of a
        // transaction that is open in its log. As leader it holds `read_committed` readers back for ever, as in Kafka.
        include_str!("storms/a-marker-that-was-compacted-away.toml"),
        // A broker had truncated its log and was killed. It loaded a snapshot, which has only the last batch of each
        // producer, and refused the retry of an earlier one. The producer sent it again in a new epoch, as in Kafka.
        include_str!("storms/a-snapshot-from-a-truncation.toml"),
        // A group still had a partition of a deleted topic, while the only controller restarted: a false alarm.
        include_str!("storms/a-deleted-topic-and-a-controller-that-restarts.toml"),
        // A paused leader committed a record and deleted its topic in one step: a false alarm.
        include_str!("storms/committed-and-deleted-in-one-step.toml"),
        // Retention deleted a record, and left its duplicate behind a later record of the key, as in Kafka.
        include_str!("storms/only-the-duplicate-is-left.toml"),
        // An unclean leader had another record at an offset that its predecessor had deleted: a false alarm.
        include_str!("storms/an-unclean-leader-with-other-records-where-retention-was.toml"),
        // A power cut took a marker. The cleaner passed the transaction that was open again, and a key lost its value.
        include_str!("storms/a-power-cut-opens-a-transaction-again.toml"),
        // A follower lost a record in a power cut, and its leader then committed it by its earlier fetch, as in Kafka.
        include_str!("storms/lost-before-it-was-committed.toml"),
        // A paused broker deleted a segment and stopped in one step: a false alarm.
        include_str!("storms/deleted-and-stopped-in-one-step.toml"),
        // A client library sent no keys, so Kafka Streams counted nothing: a false alarm.
        include_str!("storms/a-count-without-keys.toml"),
        // A coordinator got a new epoch while it waited for the markers of a transaction: a false alarm.
        include_str!("storms/a-new-epoch-and-no-load.toml"),
        // A leader had copied a compacted log, and told a follower that an epoch ends later than it does, as in Kafka.
        include_str!("storms/an-epoch-whose-start-was-compacted.toml"),
        // The retry of a stored batch had become too old. The batches after it were stored twice, as in Kafka.
        include_str!("storms/a-retry-that-became-too-old.toml"),
        // A lost disk took a record that later ones of its key must follow, into a retry topic that refuses them.
        include_str!("storms/a-key-waits-for-a-lost-record.toml"),
        // `send()` of a copy timed out, and later copies overtook it: a false alarm.
        include_str!("storms/a-copy-that-was-overtaken.toml"),
        // The leader had deleted the offsets at which the logs diverge, so the consumer noticed nothing, as in Kafka.
        include_str!("storms/a-truncation-before-the-log-start.toml"),
        // A broker with a limited capacity was still copying the commits: a false alarm.
        include_str!("storms/a-slow-copy-of-many-commits.toml"),
        // A consumer noticed a truncation while it waited to seek back: a false alarm.
        include_str!("storms/sought-back-after-a-truncation.toml"),
        // A truncation ended where the cleaner had been, and a restore never reached the end of its changelog.
        include_str!("storms/a-changelog-that-ends-in-a-gap.toml"),
        // An unclean leader had other records only where its predecessor had deleted its own: a false alarm.
        include_str!("storms/only-deleted-records-were-replaced.toml"),
        // An unclean leader had other records at committed offsets, and its cleaner had removed them: a false alarm.
        include_str!("storms/other-records-that-were-compacted-away.toml"),
        // A follower was cut inside its leader's first batch, and fetched it without a pause. In Kafka it stops.
        include_str!("storms/a-follower-that-ends-inside-a-batch.toml"),
        // The same without a loss: the follower was a deposed leader with records that were never committed.
        include_str!("storms/a-deposed-leader-that-ends-inside-a-batch.toml"),
        // An id lost its quota just before the lower default was lifted, and was throttled for 104 s: a false alarm.
        include_str!("storms/throttled-by-the-default-for-a-moment.toml"),
        // A consumer crashed before its copy was refused. The key stayed in retry, and an earlier record had to follow.
        include_str!("storms/a-key-in-retry-without-a-copy.toml"),
        // Retention hid a divergence, and the former leader took a retry for a duplicate, as in Kafka.
        include_str!("storms/a-duplicate-of-what-was-never-committed.toml"),
        // A leader with too few replicas in sync refused a batch for its timestamp, which Kafka checks only later.
        include_str!("storms/too-few-in-sync-and-too-old.toml"),
        // A leader sent two assignments in one generation, and the next coordinator loaded the other one.
        include_str!("storms/two-assignments-in-one-generation.toml"),
        // The retry of a stored batch was too old before that batch was committed.
        include_str!("storms/too-old-before-it-was-committed.toml"),
        // A follower that was cut inside a batch stayed behind when retention had deleted that batch, as in Kafka.
        include_str!("storms/a-failed-follower-stays-behind.toml"),
        // A former leader deleted by size, with a record that its successor does not have: a false alarm.
        include_str!("storms/a-former-leader-with-more-bytes.toml"),
        // A paused leader made a proposal and dropped it in one step, so the checker did not see that race.
        include_str!("storms/proposed-and-dropped-in-one-step.toml"),
        // A client sent records without a key. The count dropped them, so no total had them: a false alarm.
        include_str!("storms/no-key-and-no-total.toml"),
        // A deposed leader's log was longer than the new one, and had one record at the same offset: a false alarm.
        include_str!("storms/fetched-beyond-the-end-of-the-new-log.toml"),
        // A lock from a broker's earlier epoch expired when it led again, and that write was fenced: a false alarm.
        include_str!("storms/a-lock-from-an-earlier-epoch.toml"),
        // A broker got a new partition and stopped in one step, and the checker did not know its topic: a false alarm.
        include_str!("storms/a-new-partition-on-a-broker-that-stops.toml"),
        // Retention hid where a follower diverged, and it led before it had moved its log start offset. Kafka does so, too.
        include_str!("storms/a-leader-with-a-batch-that-retention-hid.toml"),
        // A paused leader resumed, and told a restore where its changelog ends. A count was missing then, as in Kafka.
        include_str!("storms/restored-from-a-deposed-leader.toml"),
        // A retry topic refused a dead letter that was sent back, so it stayed one: a false alarm.
        include_str!("storms/a-redrive-that-is-too-large.toml"),
        // A timer committed a record whose copy was still on its way.
        include_str!("storms/a-timer-commits-a-copy-under-way.toml"),
        // A worker finished a record from before a rebalance, and the commit never passed those behind it.
        include_str!("storms/a-worker-ends-a-record-from-before.toml"),
        // A consumer's producer was refused at its first authentication, and never wrote a copy. Java's does the same.
        include_str!("storms/a-producer-of-copies-without-its-id.toml"),
        // The last commit was refused for a right, and no record came after it: a false alarm.
        include_str!("storms/the-last-commit-had-no-right.toml"),
        // The last commitSync() threw for a wrong password, and no record came after it: a false alarm.
        include_str!("storms/the-last-commit-could-not-authenticate.toml"),
        // A consumer passed a record that its leader had compacted, and a later leader had not: a false alarm.
        include_str!("storms/compacted-only-by-the-former-leader.toml"),
        // The checker did not know that an internal changelog is compacted: a false alarm.
        include_str!("storms/an-internal-changelog-is-compacted.toml"),
        // A failed batch renumbered a retry in flight. The response was lost, so the broker stored it twice, as in Kafka.
        include_str!("storms/a-retry-renumbered-in-flight.toml"),
        // A deposed leader committed an offset at which its successor had committed another record: a false alarm.
        include_str!("storms/a-late-commit-below-the-committed-end.toml"),
        // A leader's SyncGroup timed out, and it joined again with unchanged metadata. Java's names the new generation.
        include_str!("storms/a-rejoin-after-a-failed-sync.toml"),
        // A leader's log ended in offsets without a batch, so a follower never joined the ISR, as in Kafka.
        include_str!("storms/a-follower-in-a-gap.toml"),
        // The retry group starts at latest. Its first transaction is aborted, so it resets past the attempted record.
        include_str!("storms/a-reset-after-an-aborted-retry.toml"),
    ];
    for text in found {
        let storm = Storm::from_scenario(&Scenario::parse(text).expect("it opens"));
        assert_eq!(play(&storm).violation.map(|violation| violation.to_string()), None);
    }
}

#[test]
fn seeds_that_once_failed_pass() {
    for seed in [
        20_163, 23_646, 1_004_070, 1_005_423, 1_005_780, 1_012_430, 1_027_578, 11_266_939, 11_303_182, 11_508_528,
        11_615_491, 11_918_433, 11_921_594, 12_027_006, 29_007_100, 29_100_336, 80_005_069, 90_003_122, 90_007_080,
    ] {
        assert_eq!(Storm::run(seed, None).violation, None, "seed {seed}");
    }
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
    let small = shrink(&storm, 100, |_| {}).expect("it fails");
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
    no_truncation: NoTruncation by "log-matching", "leader-completeness", "all-is-well-again";
    truncation_to_the_high_watermark: TruncateToHighWatermark by "leader-completeness", "log-matching";
    a_single_lookup_of_the_epoch: SingleEpochLookup from 264 by "log-matching", "leader-completeness";
    no_fencing_of_fetches: NoFetchFencing from 25 by "consumers-notice-truncation", "all-is-well-again";
    elections_outside_the_isr: ElectOutsideIsr by "leader-completeness", "acknowledged-survive";
    an_isr_that_never_shrinks: IsrNeverShrinks by "lagging-leaves-isr";
    an_isr_that_expands_early: IsrExpandsEarly by "leader-completeness";
    acks_all_by_the_leader_alone: AcksAllByLeaderAlone by "acknowledged-survive";
    a_high_watermark_from_the_log_end: HighWatermarkFromLogEnd by "leader-completeness";
    a_high_watermark_below_the_minimum_isr: HighWatermarkBelowMinIsr
        by "high-watermark-needs-min-isr", "leader-completeness";
    no_look_at_sequences: NoSequenceCheck by "no-duplicates", "producer-order";
    duplicates_that_are_appended: DuplicatesAppended by "no-duplicates";
    an_epoch_that_is_not_bumped: EpochNotBumped by "one-leader-per-epoch", "log-matching";
    reads_beyond_the_high_watermark: ReadsBeyondHighWatermark by "committed-reads-only";
    a_fenced_broker_in_the_isr: FencedStaysInIsr by "fenced-in-no-isr";
    no_look_at_the_partition_epoch: NoPartitionEpochCheck from 121 by "isr-within-maximal", "leader-completeness";
    votes_for_stale_logs: VoteForStaleLog from 30 by "metadata-logs-match";
    an_unclean_shutdown_that_keeps_the_isr: UncleanShutdownKeepsIsr
        by "acknowledged-survive", "leader-completeness", "fenced-in-no-isr";
    a_generation_that_is_not_bumped: GenerationNotBumped by "one-owner-per-generation", "commits-go-forward";
    commits_of_former_members: StaleCommitAccepted by "commits-go-forward";
    partitions_handed_out_early: HandedOutBeforeRevoked by "one-owner-per-generation", "commits-go-forward";
    commits_before_the_record_is_stored: CommittedBeforeStored from 27 by "nothing-passed-over";
    a_sink_that_forgets: DedupForgets by "effects-once";
    locks_that_nobody_minds: LockIgnored by "shared-with-one-at-a-time";
    reads_of_open_transactions: ReadsOpenTransactions by "stable-before-open", "aborted-stays-unread";
    aborted_records_that_are_delivered: AbortedDelivered by "aborted-stays-unread";
    a_marker_that_is_given_up: MarkerNotRetried by "transactions-are-atomic";
    no_fencing_of_producers: ProducerNotFenced by "fenced-writes-abort", "transactions-are-atomic", "no-duplicates";
    unclean_elections_without_permission: UncleanWithoutPermission by "unclean-only-if-allowed";
    a_roll_that_forgets_batches: RollForgetsBatches from 38 by "no-duplicates";
    retention_that_comes_early: RetentionTooEarly by "retention-keeps-records";
    a_cleaner_that_passes_open_transactions: CleanerPassesOpenTransactions by "compaction-keeps-latest";
    tombstones_and_markers_that_go_early: DeleteRetentionIgnored by "compaction-keeps-latest";
    offsets_of_aborted_transactions: AbortedOffsetsApplied from 44 by "result-for-each-input", "nothing-passed-over";
    transactional_commits_of_former_members: TransactionalCommitNotFenced from 420
        by "results-once", "commits-go-forward";
    a_coordinator_that_loads_too_little: LastBatchNotLoaded by "coordinator-loads-commits";
    a_revocation_that_is_not_awaited: RevocationNotAwaited by "assignment-is-legal";
    describe_that_is_enough: DescribeIsEnough from 37 by "only-with-the-right";
}

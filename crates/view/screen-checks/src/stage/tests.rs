//! Presses each pair of buttons, opens old links, and shows that the check rejects false values.

use super::milestones::Witness;
use super::{Session, play};
use partitura_engine::base::{BrokerId, Micros, SECOND};
use partitura_engine::observe::LagTrend;
use partitura_engine::setup::{Setting, parse_action};
use partitura_lesson::ViewId;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset::{self, *};
use partitura_run::controls::stage::{Fix, FixTrend};
use partitura_run::derived::milestone::{About, LagCause, Load, Milestone};
use partitura_run::plan::free_mode::LOADED_CLUSTER;
use partitura_run::{Run, Side};
use partitura_scene::status_line::StatusLine;
use rayon::prelude::*;

/// Presses buttons in the free mode, each followed by its number of seconds.
fn after(presses: &[(Preset, u64)]) -> Session {
    let mut session = Session::open(LOADED_CLUSTER, 5 * SECOND).unwrap();
    for (preset, seconds) in presses {
        assert!(preset.is_offered(session.playback.run()), "{preset:?}");
        session.press(Intent::Try(*preset)).unwrap();
        session.watch(seconds * SECOND).unwrap();
    }
    session
}

fn headline(session: &Session) -> String {
    StatusLine::from_playback(&session.playback, Side::Left, &session.shown().symptoms)
        .unwrap()
        .text
}

/// Plays on to the result of the last gesture, and returns its sentence.
fn result(session: &mut Session) -> String {
    session.watch_until_result().unwrap();
    headline(session)
}

fn has_caught_up(session: &Session) -> bool {
    let mut all = session.playback.run().projections().milestones.all();
    all.any(|one| matches!(one.about, About::Load(Load::CaughtUp { .. })))
}

/// The presses after which a remedy is offered.
fn prelude(preset: Preset) -> &'static [(Preset, u64)] {
    match preset {
        HotKey | AddConsumer | CrashLeader | PoisonPill => &[],
        Salt => &[(HotKey, 4)],
        RestartBroker => &[(CrashLeader, 2)],
        RetryTopics | FixBug => &[(PoisonPill, 2)],
        Redrive => &[(PoisonPill, 1), (RetryTopics, 8)],
    }
}

/// Plays two buttons after the first prelude that leads to both. Returns whether there is one.
fn play_pair(first: Preset, second: Preset, gap_us: Micros) -> Result<bool, String> {
    let own = prelude(first);
    let preludes = [
        own.to_vec(),
        [prelude(second), own].concat(),
        [own, prelude(second)].concat(),
        // A dead letter outlasts its bug.
        [own, &[(FixBug, 1)]].concat(),
        [prelude(Redrive), &[(FixBug, 1)], own].concat(),
    ];
    for presses in preludes {
        let mut session = Session::open(LOADED_CLUSTER, 5 * SECOND)?;
        for (preset, seconds) in presses {
            if preset.is_offered(session.playback.run()) {
                session.press(Intent::Try(preset))?;
                session.watch(seconds * SECOND)?;
            }
        }
        if !first.is_offered(session.playback.run()) {
            continue;
        }
        session.press(Intent::Try(first))?;
        session.watch(gap_us)?;
        if second.is_offered(session.playback.run()) {
            session.press(Intent::Try(second))?;
            return session.watch(15 * SECOND).map(|()| true);
        }
    }
    Ok(false)
}

#[test]
fn a_lag_is_recounted_in_the_log_of_an_unclean_leader() {
    let link = "v1;scenario=stage;partitions=1;rate=100;min.insync.replicas=1;unclean.leader.election.enable=true;\
                replication.factor=2;replica.assignment=1:2;@5=crash:b2;@30=crash:b1;@30=start:b2;@30=consumers:0";
    let mut session = Session::open(link, 40 * SECOND).unwrap();
    let lag = session.evidence.lag(0);
    session.advance_to(45 * SECOND).unwrap();
    assert!(session.evidence.lag(0) > lag + 400);
}

#[test]
fn records_that_wait_for_a_worker_in_a_rebalance_are_not_told_as_never_processed() {
    let link = "v1;scenario=many-workers;revision=1;step=4;@91.500=consumers:2;\
                @92.500=own.weights:0,0,0,0,0,21,0,0;@92.500:and=keys:weights;@92.500:and=rate:21";
    let session = Session::open(link, 97 * SECOND).unwrap();
    let mut all = session.playback.run().projections().milestones.all();
    assert!(!all.any(|one| matches!(one.about, About::Harm(_))));
}

#[test]
fn records_that_were_compacted_before_their_disk_was_lost_are_not_recounted_as_lost() {
    let link = "v1;scenario=user-profiles;revision=1;seed=1;step=4;@43.7=hold-script;@43.7=rate:220;@43.7=keys:hot:80;\
                @49.7=crash:b1;@64.9=lose-disk:b2;@70.9=start:b2;@76.9=start:b1;@76.9=start:b3";
    let mut session = Session::open(link, 80_400_000).unwrap();
    assert!(session.evidence.tally.lost(session.playback.run().focus()).is_some());
    session.check_counters().unwrap();
}

#[test]
fn a_row_of_fixes_is_checked_against_its_own_run() {
    let mut session = after(&[(HotKey, 8)]);
    session.compare_fixes(&[Fix::MorePartitions]).unwrap();
    let mut run = Run::open(session.playback.run().plan().clone()).unwrap();
    run.advance_to(session.now(), || true);
    let problem = super::fixes::check_trend(run, &FixTrend::Drains).unwrap_err();
    assert!(problem.starts_with("says “shrinks”, but the lag"), "{problem}");
}

#[test]
fn a_fix_promises_nothing_that_a_damaged_cluster_cannot_keep() {
    let no_commits = "@4=crash:b3;@4=group:audit:2;@4=key:none;@5=own.keys:book,lamp,pen,mug,P1;\
                      @5:and=own.weights:3,3,3,3,3;@5:and=keys:weights;@5:and=rate:15;@7=crash:b1;\
                      @7.2=own.weights:22,3,3,3,3;@7.2:and=rate:34";
    let mut session = Session::open(&format!("v1;scenario=stage-keys;{no_commits}"), 22_200_000).unwrap();
    session.compare_fixes(&[Fix::MoreConsumers]).unwrap();
}

#[test]
fn a_deleted_record_is_not_missed_again_in_each_rebalance() {
    let link = "v1;scenario=open-transaction;revision=1;step=5;room.topic=fares;room.group=wallet;\
                @104.7=hold-script;@104.7=wallet/consumers:2";
    let session = Session::open(link, 108 * SECOND).unwrap();
    let mut all = session.playback.run().projections().milestones.all();
    assert!(!all.any(|one| matches!(one.about, About::Harm(_))));
}

#[test]
fn a_hot_key_is_not_blamed_for_a_poison_pill() {
    let mut session = after(&[(PoisonPill, 2), (HotKey, 0)]);
    assert_eq!(
        result(&mut session),
        "P1 falls behind, because it gets the hot key anna"
    );

    let focus = session.playback.run().focus();
    let witness = Witness {
        evidence: &session.evidence,
        focus,
        gesture_us: 0,
    };
    let blames = |partition| {
        let cause = LagCause::HotKeys(vec![(focus.dictionary().find_key("anna").unwrap(), partition)]);
        let about = About::Load(Load::FallsBehind { partition, cause });
        witness.confirms(&Milestone {
            at_us: focus.now(),
            about,
            timer: None,
        })
    };
    assert_eq!([0, 1].map(blames), [false, true]);
}

#[test]
fn a_backlog_without_a_leader_does_not_shrink() {
    let link = "v1;scenario=stage;replication.factor=1;min.insync.replicas=1;rate=90;max.partition.fetch.bytes=1000;\
        @15=rate:0;@15=crash:b1";
    let mut session = Session::open(link, 20 * SECOND).unwrap();
    let progress = session.playback.run().focus().progress();
    assert!(
        progress.iter().any(|one| !one.has_leader && one.waiting > 20),
        "{progress:?}"
    );
    session.compare_fixes(&[Fix::Nothing]).unwrap();
}

#[test]
fn a_fix_is_named() {
    assert_eq!(result(&mut after(&[(PoisonPill, 2), (FixBug, 0)])), "P0 is read again");
    // The third backoff is longer than the wait for a result.
    let mut session = after(&[(PoisonPill, 8), (FixBug, 0)]);
    assert_eq!(result(&mut session), "P0 still waits for the next attempt");
}

#[test]
fn a_second_crash_ends_the_majority() {
    for gap in [2, 15] {
        let mut session = after(&[(CrashLeader, gap), (CrashLeader, 0)]);
        assert!(result(&mut session).starts_with("The controllers have no majority"));
        session.press(Intent::Try(RestartBroker)).unwrap();
        assert!(result(&mut session).contains("with 3 of 3 replicas in sync"));
    }
}

#[test]
fn a_double_press_is_one_gesture() {
    // Broker 3 is too old for the metadata log, and ends at once. So the second press starts only that one.
    let link = "v1;scenario=upgrade;step=7;@106=hold-script";
    let mut session = Session::open(link, 107 * SECOND).unwrap();
    session.press(Intent::Try(RestartBroker)).unwrap();
    session.press(Intent::Try(RestartBroker)).unwrap();
    let all = session.playback.run().projections().milestones.all();
    assert_eq!(all.filter(|one| matches!(one.about, About::Gesture { .. })).count(), 1);
}

#[test]
fn links_that_once_had_a_false_headline_pass() {
    let links = [
        // The lag has not fallen since the salt.
        "v1;scenario=kafka-or-rabbitmq;step=3;@32.2=hold-script;@32.2=consumers:4;@33.2=cut:b1:b3;\
            @33.2=rate:5;@33.2=keys:hot:80;@35.2=key:salt:6:pdf.job"
            .to_owned(),
        // A heartbeat that the cut has delayed unfences broker 1 after its pause.
        format!("{LOADED_CLUSTER};@4.2=cut:b1:b2;@19.2=heal;@19.2=pause:b1"),
        // The rolling restart has stopped another broker, and starts it again.
        format!(
            "{LOADED_CLUSTER};@6=rolling-restart;@12=power-cut:b2;@18=start:b2;@25.2=power-cut:b1;@27.2=lose-disk:b1"
        ),
    ];
    for link in links {
        let mut session = Session::open(&link, 19 * SECOND).unwrap();
        assert_eq!(session.watch(40 * SECOND), Ok(()));
    }
}

#[test]
fn an_old_link_gets_the_result_of_its_arguments() {
    for (actions, expected) in [
        ("@6=consumers:1", "1 consumer reads 3 partitions"),
        (
            "@6=key:salt:6;@8=key:subject",
            "The records of anna have their plain key again",
        ),
        ("@6=key:salt:6:bella", "The records of bella now go to 3 partitions"),
        (
            "@6=consumers:3",
            "You set the number of consumers to 3, but it was so already",
        ),
        (
            "@6=start:b1",
            "You started broker 1 again, but nothing changed: it runs already",
        ),
    ] {
        let result = result(&mut Session::open(&format!("{LOADED_CLUSTER};{actions}"), 8 * SECOND).unwrap());
        assert!(result.starts_with(expected), "{result}");
    }
}

#[test]
fn a_crash_at_the_worst_moment_holds_the_script() {
    let mut session = Session::open("v1;scenario=broker-dies", 3 * SECOND).unwrap();
    session.press(Intent::CrashAtWorstMoment(BrokerId(2))).unwrap();
    session.watch(15 * SECOND).unwrap();
    let running = [1, 2, 3].map(|id| session.playback.run().focus().is_running(BrokerId(id).into()));
    assert_eq!(running, [true, false, true]);
}

#[test]
fn a_restarted_broker_may_have_missed_a_batch_without_records() {
    play(971_981).unwrap();
}

#[test]
fn a_lag_that_retention_has_deleted_has_not_caught_up() {
    let link = "v1;scenario=alerts;step=6;@480=rate:220;@480=keys:hot:80;@480=redeploy-consumers:processing.ms=8;\
        @481=send:pill:poison%20pill;@481=poison:key:pill;@483=redeploy-consumers:failure.policy=seek-back;\
        @484=cut:b3:p,c,s;@484.2=key:salt:6:anna";
    let mut session = Session::open(link, 493_700_000).unwrap();
    session.watch(SECOND / 2).unwrap();
    assert!(
        session.playback.run().focus().view().partitions[1]
            .progress
            .has_deleted_ahead
    );
    assert!(!has_caught_up(&session));
}

#[test]
fn a_partition_that_its_owner_gets_back_does_not_fall_behind() {
    // P0 has no leader, so nothing arrives. Its consumer rejoins at 72 s, and goes back to the committed offset.
    let link = "v1;scenario=slow-not-dead;step=3;@48.1=hold-script;@48.1=slow-disk:b1:2800;@49.1=crash:b1;\
        @49.1=rate:176;@49.1=keys:hot:80;@64.1=crash:b2";
    let mut session = Session::open(link, 71_100_000).unwrap();
    session.watch(4 * SECOND).unwrap();
    let progress = session.playback.run().focus().progress();
    let grows = [0, 1].map(|index| progress[index].rates.trend == Some(LagTrend::Grows));
    assert_eq!(grows, [false, true]);
}

#[test]
fn an_action_that_holds_the_script_can_be_redundant() {
    let mut session = Session::open("v1;scenario=clicks-per-minute;step=3", 104 * SECOND).unwrap();
    session
        .press(Intent::Act(parse_action("consumers:1").unwrap()))
        .unwrap();
    assert_eq!(
        headline(&session),
        "You set the number of consumers to 1, but it was so already"
    );
}

#[test]
fn a_lag_that_the_group_has_skipped_after_retention_has_not_caught_up() {
    let link = format!(
        "{LOADED_CLUSTER};retention.ms=4000;log.retention.check.interval.ms=1000;log.initial.task.delay.ms=1000;\
        segment.ms=1000;max.poll.records=10;max.partition.fetch.bytes=2000;\
        @5=rate:300;@5=keys:hot:80;@12=key:salt:6:anna"
    );
    let session = Session::open(&link, 35 * SECOND).unwrap();
    let hot = &session.playback.run().focus().view().partitions[1];
    assert!(hot.progress.waiting < 10 && !hot.progress.has_deleted_ahead, "{hot:?}");
    assert!(!has_caught_up(&session));
}

#[test]
fn a_failure_policy_acts_from_now_on_in_a_lesson_too() {
    let mut session = Session::open("v1;scenario=hot-partition", 5 * SECOND).unwrap();
    session
        .press(Intent::Set(Setting::FAILURE_POLICY, "skip".to_owned()))
        .unwrap();
    assert_eq!(headline(&session), "A record that fails is now skipped");
}

#[test]
fn a_menu_leaves_the_view_as_it_is() {
    let mut session = after(&[(CrashLeader, 12)]);
    session.press(Intent::Act(parse_action("pause:b1").unwrap())).unwrap();
    assert_eq!(session.playback.stage_view(), ViewId::Brokers);
}

#[test]
fn a_button_that_needs_an_impossible_redeployment_is_not_offered() {
    let offers = |session: &Session, preset: Preset| preset.is_offered(session.playback.run());
    let session = Session::open("v1;scenario=kafka-or-rabbitmq;step=1", 10 * SECOND).unwrap();
    assert!(offers(&session, FixBug) && !offers(&session, RetryTopics));
    let session = Session::open("v1;scenario=rebuild-state;step=1", 10 * SECOND).unwrap();
    assert!(!offers(&session, HotKey));
}

#[test]
fn a_poison_pill_is_offered_only_to_consumers_that_can_get_over_it() {
    for lesson in ["tiered-storage", "clicks-per-minute"] {
        let session = Session::open(&format!("v1;scenario={lesson};step=1"), 5 * SECOND).unwrap();
        assert!(!PoisonPill.is_offered(session.playback.run()), "{lesson}");
    }
}

#[test]
fn a_fault_is_true_of_the_very_partition_that_it_names() {
    let cases = [
        // One consumer reads P0 and P1. The lag of P0 shrinks while that of P1 grows.
        (
            "v1;scenario=effectively-once;@18.5=hold-script;@18.6=rate:220;@18.7=keys:hot:80".to_owned(),
            19,
        ),
        // Some producers wait for the broker that is cut off. The others write to its successor.
        (
            format!("{LOADED_CLUSTER};@4=cut:b1:all;@19=rate:220;@19.1=keys:hot:80"),
            20,
        ),
    ];
    for (link, second) in cases {
        let mut session = Session::open(&link, second * SECOND).unwrap();
        session.watch(16 * SECOND).unwrap();
        assert!(session.coverage["stage: faults"].applied > 0, "{link}");
    }
}

#[test]
fn a_deposed_leader_or_coordinator_causes_no_false_fault() {
    let cases = [
        // The old leader acknowledges writes, while its successor is down.
        (
            "network-cut;@17.5=hold-script;@17.6=add-broker;@19.6=rolling-restart;@25.8=crash:b2;@25.9=crash:b3",
            25,
        ),
        // The old coordinator removes members that the new one keeps.
        (
            "before-or-after;@23.1=hold-script;@23.2=consumers:3;@24.2=cut:b3:all;@24.4=consumers:4",
            32,
        ),
    ];
    for (link, second) in cases {
        let mut session = Session::open(&format!("v1;scenario={link}"), second * SECOND).unwrap();
        session.watch(5 * SECOND).unwrap();
        assert!(session.coverage["stage: faults"].applied > 0, "{link}");
    }
}

#[test]
fn a_former_owner_does_not_make_a_partition_fall_behind() {
    let actions = "@33.6=hold-script;@33.7=crash:b1;@34.7=consumers:4;@36.7=crash:b2;@51.7=start:b1;@51.7=start:b2;@66.7=crash:b2";
    let mut session = Session::open(&format!("v1;scenario=slow-not-dead;{actions}"), 67 * SECOND).unwrap();
    assert_eq!(session.watch(5 * SECOND), Ok(()));
}

#[test]
fn a_new_owner_inherits_no_symptom() {
    let cases = [
        // It starts at the committed offset, behind the crashed owner.
        (
            "before-or-after;@16.3=hold-script;@16.4=crash:b3;@18.4=rolling-restart;@33.4=consumers:3",
            33_400_000,
        ),
        // It processes the record at which the paused owner has failed.
        (
            "empty-cluster;rate=20;session.timeout.ms=6000;@5=send:pill:x;@5.001=poison:key:pill;@7=pause:c1;@8=poison:none",
            8 * SECOND,
        ),
    ];
    for (link, at_us) in cases {
        let mut session = Session::open(&format!("v1;scenario={link}"), at_us).unwrap();
        assert_eq!(session.watch(15 * SECOND), Ok(()));
    }
}

#[test]
fn a_partition_catches_up_only_while_its_own_lag_shrinks() {
    // One consumer reads P0 and P1.
    let mut session = Session::open("v1;scenario=effectively-once;step=2", 18_600_000).unwrap();
    for (preset, seconds) in [(HotKey, 2), (Salt, 15)] {
        session.press(Intent::Try(preset)).unwrap();
        assert_eq!(session.watch(seconds * SECOND), Ok(()));
    }
}

#[test]
fn random_presses_show_only_true_values() {
    assert_eq!((0..6).into_par_iter().find_map_any(|seed| play(seed).err()), None);
}

#[test]
fn sessions_that_once_failed_pass() {
    let seeds = [
        27_080_076, // After a long outage, the last stuck write is acknowledged together with fresh ones.
        27_081_217, // A retry topic loses its last replica, but keeps its consumer.
        27_081_808, // The same during an upgrade, with a broker that is cut off.
        1_593,      // A dead letter cannot be written, so its record is tried again.
        1_708,      // The name of the salted key has a comma.
        478,        // One producer waits, while another writes to the same partition.
        2_034,      // A new run keeps a backoff that its policy does not use.
        741,        // A consumer works through fetched records that compaction has removed.
        45_001_239, // Records without a key stick to a partition that had a backlog.
        45_001_594, // Nothing can be written, and a consumer that cannot commit starts again.
    ];
    for seed in seeds {
        assert_eq!(play(seed).err(), None, "seed {seed}");
    }
}

mod sweep {
    use super::*;

    #[test]
    fn each_pair_of_buttons_shows_only_true_values() {
        let pairs = Preset::ALL
            .into_iter()
            .flat_map(|first| Preset::ALL.map(|second| (first, second)));
        let gaps_us = [SECOND / 5, 2 * SECOND, 15 * SECOND];
        let cases = Vec::from_iter(pairs.flat_map(|pair| gaps_us.map(|gap_us| (pair, gap_us))));
        let results: Vec<_> = cases
            .par_iter()
            .map(|&((first, second), gap_us)| play_pair(first, second, gap_us))
            .collect();
        let problems = Vec::from_iter(results.iter().filter_map(|result| result.clone().err()));
        assert!(problems.is_empty(), "{}", problems.join("\n"));

        // A button disappears once it has done its work. Retry topics need a bug, and a redrive needs retry topics.
        let mut never = Vec::from_iter(
            Preset::ALL
                .into_iter()
                .flat_map(|first| Preset::ALL.map(|second| (first, second))),
        );
        never.retain(|pair| {
            !cases
                .iter()
                .zip(&results)
                .any(|((own, _), result)| own == pair && *result == Ok(true))
        });
        let twice = |preset| (preset, preset);
        assert_eq!(
            never,
            [
                twice(HotKey),
                twice(Salt),
                twice(RestartBroker),
                twice(PoisonPill),
                (RetryTopics, PoisonPill),
                twice(RetryTopics),
                (FixBug, RetryTopics),
                twice(FixBug),
                (Redrive, RetryTopics),
            ]
        );
    }
}

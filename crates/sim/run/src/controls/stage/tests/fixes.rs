//! The table that compares the fixes.

use super::*;

/// `book` gets 23 records a second, and a consumer processes 16.
const HOT_KEY: &str = "v1;scenario=stage;seed=42;@4.460=rate:29;@4.460=keys:hot:80";

fn table_at(fragment: &str, seconds: u64) -> FixTable {
    let (link, problems) = Link::parse(fragment);
    assert_eq!(problems, []);
    let mut run = Run::open_headless(link.plan(link.lesson())).unwrap();
    run.advance_to(seconds * SECOND, || true);
    compare_fixes(&mut run).unwrap()
}

fn trend_of(table: &FixTable, fix: Fix) -> String {
    let outcome = table.outcomes.iter().find(|outcome| outcome.fix == fix);
    outcome.unwrap().trend.to_string()
}

#[test]
fn a_row_plays_to_its_own_figures_and_stops_there() {
    let mut stage = Stage::open(FREE_MODE);
    stage.adjust(StageChange::Key(0, KeyChange::Rate(24)));
    // Some records are out of order before any fix.
    stage.adjust(StageChange::Key(0, KeyChange::Salts(2)));
    stage.play(4);
    stage.adjust(StageChange::Key(0, KeyChange::Salts(1)));
    stage.play(8);
    stage.playback.execute(Intent::CompareFixes(true));
    let (plan, at_us) = stage.playback.before_fixes().unwrap();
    let mut run = Run::open_headless(plan).unwrap();
    run.advance_to(at_us, || true);
    let FixTable {
        key,
        overload,
        out_of_order_before,
        outcomes,
    } = compare_fixes(&mut run).unwrap();
    assert_eq!((&*key, overload, outcomes.len()), ("book", None, Fix::ALL.len()));
    run.act(partitura_engine::sim::Command::Consumers(2)).unwrap();
    assert_eq!(compare_fixes(&mut run).unwrap().overload, Some((33, 32)));

    let of = |fix: Fix| &outcomes[fix as usize];
    assert!(out_of_order_before > 0 && of(Fix::EightSalts).out_of_order > out_of_order_before);
    assert!(of(Fix::EightSalts).lag < of(Fix::Nothing).lag / 2);
    assert!(of(Fix::Throttle).at_source > 200 && of(Fix::Throttle).out_of_order == out_of_order_before);
    assert_eq!([Fix::Nothing, Fix::EightSalts].map(|fix| of(fix).partitions), [1, 3]);
    for outcome in &outcomes {
        stage.playback.execute(Intent::PlayFix(outcome.fix));
        while stage.playback.is_playing() {
            assert!(stage.playback.run().now() < at_us + Fix::PLAYED_US, "{outcome:?}");
            stage.frame();
        }
        assert_eq!(stage.playback.run().now(), at_us + Fix::PLAYED_US);
        let counters = [Metric::UNPROCESSED, Metric::OUT_OF_ORDER].map(|metric| stage.metric(metric, None));
        assert_eq!(counters, [outcome.lag, outcome.out_of_order], "{outcome:?}");
    }
}

fn assert_verdicts_at(seconds: u64) {
    let table = table_at(HOT_KEY, seconds);
    let mut expected = ["shrinks"; Fix::ALL.len()];
    expected[..3].copy_from_slice(&["grows in P2", "grows in P2", "grows in P5"]);
    assert_eq!(Fix::ALL.map(|fix| trend_of(&table, fix)), expected, "at {seconds} s");
}

#[test]
fn more_partitions_do_not_fix_a_hot_key_whatever_its_backlog_is() {
    [15, 65].into_iter().for_each(assert_verdicts_at);
}

#[test]
fn a_lag_that_gains_one_record_a_second_grows() {
    let table = table_at("v1;scenario=stage;own.keys=book;rate=17", 6);
    assert_eq!(trend_of(&table, Fix::Nothing), "grows in P2");
}

#[test]
fn a_consumer_does_not_keep_up_because_its_producer_is_held_up() {
    // `close()` waits for its records until 59.6 s.
    let link = "v1;scenario=slow-follower;revision=1;seed=3;@11=hold-script;@11=crash:b1;\
                @17.6=redeploy-producers:acks%3D1;@20=rate:220;@20=keys:hot:80;@20=redeploy-consumers:processing.ms%3D15";
    assert_eq!(trend_of(&table_at(link, 25), Fix::Nothing), "grows in P0");
}

#[test]
fn a_lag_that_nobody_reads_grows_although_it_comes_in_rare_jumps() {
    // The slow disk holds the high watermark back for minutes.
    let link = "v1;scenario=empty-cluster;seed=42;rate=20;processing.ms=8;@4=consumers:4;@4=rolling-restart;\
                @4.2=slow-disk:b1:1000;@19.2=consumers:5;@25.2=redeploy-producers:acks%3D0;\
                @25.4=failure.times:fails%20twice:2;@25.4=send:anna:fails%20twice;@31.4=consumers:6;@32.4=consumers:7;\
                @32.6=crash:b2;@47.6=stop:c1;@48.6=send.limit:anna:75;@60.6=consumers:8;@60.8=send:pill:poison%20pill;\
                @60.8=poison:key:pill;@60.8=send:dan:your%20record;@61=own.keys:bella,carla,dan,eva,fred;\
                @61=own.weights:3,3,3,3,3;@61=keys:weights;@61=rate:15;@61=send.limit:;revision=1";
    let table = table_at(link, 76);
    for fix in [Fix::Nothing, Fix::MorePartitions] {
        assert!(trend_of(&table, fix).starts_with("grows"), "{table:?}");
    }
}

#[test]
fn new_partitions_are_judged_once_the_clients_know_them() {
    let late = table_at(&format!("{HOT_KEY};metadata.max.age.ms=120000"), 15);
    assert_eq!(trend_of(&late, Fix::MorePartitions), "grows in P5");
}

#[test]
fn a_run_without_a_backlog_has_no_trend() {
    assert_eq!(trend_of(&table_at(FREE_MODE, 10), Fix::Nothing), "");
}

#[test]
fn workers_count_towards_the_capacity() {
    let slow = "v1;scenario=stage;consumers=1;processing.ms=1000;rate=3";
    assert_eq!(table_at(slow, 10).overload, Some((3, 1)));
    assert_eq!(table_at(&format!("{slow};workers=6"), 10).overload, None);
}

#[test]
fn the_script_of_a_lesson_is_not_taken_for_the_effect_of_doing_nothing() {
    // The script makes the consumers faster at 39 s.
    let table = table_at("v1;scenario=hot-partition", 30);
    assert_eq!(trend_of(&table, Fix::Nothing), "grows in P2");
}

mod sweep {
    #[test]
    fn the_verdicts_are_the_same_at_any_moment() {
        [20, 30, 45, 120, 300].into_iter().for_each(super::assert_verdicts_at);
    }
}

//! `slow.records`, alone and together with other features.

use partitura_engine::base::SECOND;
use partitura_engine::setup::{Setting, notes};
use partitura_harness::{TestSetup, metric};

fn videos_and_clicks() -> TestSetup {
    TestSetup::new(7, "events").set("partitions=1 producers=1 consumers=1 own.keys=video,click")
}

/// Sends a click, a video that takes 5 s, and another click. Returns a metric after 4 s and after 6 s.
fn before_and_after(name: &str, settings: &[(&str, &str)]) -> [u64; 2] {
    let actions = [
        (10 * SECOND, "send:click:1"),
        (10 * SECOND, "send:video:2"),
        (10 * SECOND, "send:click:3"),
    ];
    let setup = videos_and_clicks()
        .set("slow.records=key:video:5000")
        .settings(settings)
        .actions(&actions);
    [14 * SECOND, 16 * SECOND].map(|until| metric(&setup.play(until), name))
}

#[test]
fn a_slow_record_holds_up_the_records_that_share_its_thread() {
    assert_eq!(before_and_after("processed", &[]), [1, 3]);
    assert_eq!(before_and_after("processed", &[("key", "salt:4")]), [1, 3]);
    assert_eq!(before_and_after("processed", &[("workers", "2")]), [2, 3]);
    assert_eq!(before_and_after("processed", &[("processing.batch.size", "3")]), [0, 3]);
    assert_eq!(
        before_and_after("share_processed", &[("share.groups", "workers:1")]),
        [1, 3]
    );
}

#[test]
fn the_utilization_includes_a_share_of_slow_records() {
    // A record takes 0.9 × 1 ms + 0.1 × 51 ms = 6 ms on average.
    let settings = [
        ("rate", "100"),
        ("processing.ms", "1"),
        ("slow.records", "percent:10:51"),
    ];
    let world = videos_and_clicks().settings(&settings).play(30 * SECOND);
    let permille = world.first().view().consumers[0].heat_permille.unwrap();
    assert!((480..=720).contains(&permille), "{permille}");
}

#[test]
fn a_rule_without_effect_gets_a_note() {
    let notes_for =
        |rule| notes(&videos_and_clicks().settings(&[("processing.ms", "5"), ("slow.records", rule)])).concat();
    assert_eq!(notes_for("key:video:50"), "");
    assert!(notes_for("key:vidoe:50").contains("no record has the key vidoe"));
    assert!(notes_for("key:video:5").contains("not above processing.ms"));
}

#[test]
fn only_complete_rules_are_accepted() {
    assert_eq!(Setting::SLOW_RECORDS.canonical("key:a:b:0.50").unwrap(), "key:a:b:0.5");
    for rule in [
        "key:video",
        "key::5",
        "percent:0:5",
        "percent:101:5",
        "percent:5:0",
        "video:5",
    ] {
        assert!(Setting::SLOW_RECORDS.canonical(rule).is_err(), "{rule}");
    }
}

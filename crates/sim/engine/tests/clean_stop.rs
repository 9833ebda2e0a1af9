//! What a planned change of the leader loses with `acks=1`. `measured/clean-stop.sh` has the metrics of an idle
//! machine, and `measured/client_faults.json` those of a busy one.

use crate::fixtures::one_partition;
use partitura_engine::base::{MS, Micros, SECOND};
use partitura_harness::metric;

/// The records that each of 45 runs loses. Each run has its action at another moment.
fn losses(settings: &[(&str, &str)], before: &[(Micros, &str)], action: &str) -> Vec<u64> {
    let run = |seed: u64| {
        let setup = one_partition(seed).settings(settings).actions(before);
        let world = setup.at(2 * SECOND + 7 * seed * MS, action).play(3_500 * MS);
        metric(&world, "lost")
    };
    (0..45).map(run).collect()
}

#[test]
fn on_an_idle_machine_few_changes_lose_a_batch() {
    let at_ten = losses(&[("acks", "1")], &[], "stop:b1");
    assert!(at_ten.iter().sum::<u64>() <= 2, "real: none in 9 runs. {at_ten:?}");

    let settings = [("acks", "1"), ("rate", "1000")];
    let reordered = [(1_500 * MS, "reassign:0:2,1,3")];
    for lost in [
        losses(&settings, &[], "stop:b1"),
        losses(&settings, &reordered, "elect:preferred"),
    ] {
        let batches: Vec<u64> = lost.iter().copied().filter(|records| *records > 0).collect();
        assert!((1..=15).contains(&batches.len()), "real: 1 of 9 runs. {lost:?}");
        assert!(
            batches.iter().all(|records| (5..=6).contains(records)),
            "real: 5 or 6. {lost:?}"
        );
    }
}

#[test]
fn on_a_busy_machine_each_clean_stop_loses_records_unless_acks_is_all() {
    let busy = ("broker.resign.delay.ms", "150");
    let lost = losses(&[("acks", "1"), busy], &[], "stop:b1");
    assert!(
        lost.iter().all(|records| (1..=3).contains(records)),
        "real: 1 or 2 in 9 of 9 runs. {lost:?}"
    );
    assert_eq!(losses(&[busy], &[], "stop:b1"), [0; 45]);
}

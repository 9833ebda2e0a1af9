//! A lock that all consumers of a group share, such as that of one row in their database.

use crate::fixtures::one_partition;
use partitura_engine::base::{Micros, SECOND};
use partitura_harness::metric;

/// Returns how many records a group has processed in the 20 s after its calls began to hold a lock for 50 ms. It gets
/// 100 records a second.
fn processed(settings: &[(&str, &str)], actions: &[(Micros, &str)]) -> u64 {
    let keys = "anna\nbella\ncarla\ndan\neva\nfred";
    let busy = one_partition(1).settings(&[("rate", "100"), ("partitions", "4"), ("own.keys", keys)]);
    let setup = busy
        .settings(settings)
        .at(10 * SECOND, "sink.lock.ms:50")
        .actions(actions);
    let [before, after] = [10 * SECOND, 30 * SECOND].map(|until| metric(&setup.play(until), "processed"));
    after - before
}

#[test]
fn neither_consumers_nor_workers_get_past_the_lock() {
    for settings in [
        [("consumers", "1"), ("processing.ms", "0")],
        [("consumers", "4"), ("processing.ms", "5")],
        [("consumers", "2"), ("workers", "8")],
    ] {
        let count = processed(&settings, &[]);
        assert!((385..=405).contains(&count), "{settings:?}: {count}");
    }
}

#[test]
fn the_group_keeps_up_with_batches_or_once_the_lock_is_gone() {
    assert!(processed(&[("consumers", "2"), ("processing.batch.size", "50")], &[]) > 1_900);
    assert!(processed(&[("consumers", "2")], &[(20 * SECOND, "sink.lock.ms:0")]) > 1_900);
}

#[test]
fn no_consumer_stays_busy_after_the_lock_is_gone() {
    let times = [19 * SECOND, 59 * SECOND].map(|until| {
        let world = one_partition(1)
            .set("rate=100 consumers=1 processing.ms=0 sink.lock.ms=20")
            .at(20 * SECOND, "sink.lock.ms:0")
            .play(until);
        world.consumer_app(1).unwrap().processing_us()
    });
    assert!(times[0] >= 19_000 && times[1] == 0, "{times:?}");
}

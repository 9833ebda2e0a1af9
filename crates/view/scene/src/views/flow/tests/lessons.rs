//! The steps of the lessons draw what their texts name.

use super::*;
use crate::playing::open_scenario;

#[test]
fn what_the_text_names_is_drawn() {
    for (lesson, step, at_us, names) in [
        ("kafka-in-one-picture", 1, 2_600_000, ["shop", "billing"]),
        ("two-services", 2, 23_250_000, ["Java", "Python"]),
        ("salting", 2, 28_000_000, ["book#0", "book#2"]),
        ("retry-topics", 3, 17_000_000, ["Service", "down"]),
        ("retry-topics", 3, 19_000_000, ["Service", "up"]),
    ] {
        let drawn = picture(&open_step(lesson, step, at_us)).texts();
        for name in names {
            assert!(
                drawn.iter().any(|text| text == name),
                "{lesson} {step} lacks {name}: {drawn:?}"
            );
        }
    }
}

#[test]
fn the_second_field_of_a_compound_key_is_drawn() {
    let drawn = picture(&open_scenario("compound-key", Some(2), 18_000_000)).texts();
    for name in ["region-0", "region-2"] {
        assert!(drawn.iter().any(|text| text == name), "{name} is missing: {drawn:?}");
    }
}

mod sweep {
    use super::*;

    #[test]
    fn the_same_holds_in_runs_of_any_shape() {
        let mut all = Vec::new();
        for link in [
            "empty-cluster",
            "empty-cluster;partitions=1;consumers=0;rate=5",
            "empty-cluster;partitions=1;consumers=20;rate=5000;processing.ms=1",
            "empty-cluster;partitions=24;consumers=2;rate=300;key=none",
            "empty-cluster;brokers=12;partitions=128;consumers=64;rate=2000;key=salt:100",
            "empty-cluster;rate=100;key=salt:16;keys=hot:90;processing.ms=40",
            "empty-cluster;rate=50;failure.policy=retry-topics;dead.letters=on;retry.delays.ms=500,900;failure.percent=60",
            "empty-cluster;rate=20;@5=crash:b1;@5=crash:b2;@5=crash:b3",
            "empty-cluster;rate=20;@6=crash:c1;@7=send:anna:hello;@7.5=send:ben:a-much-longer-text-than-fits-anywhere",
        ] {
            let mut playback = open(link, 0);
            for at_us in [0, 4, 9, 20].map(|seconds| seconds * SECOND) {
                go_to(&mut playback, at_us);
                for size in SIZES {
                    let faults = drawing(&playback, ViewId::Flow, size).faults().into_iter();
                    all.extend(faults.map(|fault| format!("{link} at {at_us}, {size:?}: {fault}")));
                }
            }
        }
        assert!(all.is_empty(), "{}", all.join("\n"));
    }
}

//! The scene says what the quorum does.

use crate::drawing::tests::drawing;
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use partitura_engine::base::SECOND;
use partitura_lesson::ViewId;

#[test]
fn clusters_of_other_shapes_are_legible() {
    for link in [
        "empty-cluster",
        "empty-cluster;brokers=12;controllers=5;partitions=12;rate=500;@3.000=crash:b1;@3.000=crash:ctrl2",
        "empty-cluster;controllers=3;process.roles=broker,controller;rate=20;@3.000=cut:b1:all",
    ] {
        let playback = open(link, 6 * SECOND);
        for size in SIZES {
            let faults = drawing(&playback, ViewId::Controllers, size).faults();
            assert!(faults.is_empty(), "{link} at {size:?}: {faults:?}");
        }
    }
}

#[test]
fn a_change_reaches_the_active_controller_then_the_others_and_then_the_brokers() {
    let mut playback = open_step("controllers", 1, 7_900_000);
    let mut ends_at = |at_us| {
        go_to(&mut playback, at_us);
        let drawing = drawing(&playback, ViewId::Controllers, WIDE);
        ["controller-3", "controller-1", "broker-1"].map(|id| drawing.hotspot(id).value.unwrap())
    };
    let [before, ..] = ends_at(7_950_000);
    let grown = [8_010_000, 8_050_000, 8_450_000].map(|at_us| ends_at(at_us).map(|end| end > before));
    assert_eq!(grown, [[true, false, false], [true, true, false], [true; 3]]);
}

#[test]
fn records_flow_without_a_majority_until_a_broker_dies() {
    let [flowing, stuck] = [(4, 58), (5, 100)].map(|(step, seconds)| {
        let mut playback = open_step("controllers", step, seconds * SECOND);
        playback.enter_workbench();
        let drawing = drawing(&playback, ViewId::Controllers, WIDE);
        assert!(drawing.hotspot("part-quorum").description.contains("no majority"));
        ["producers", "consumers"].map(|id| drawing.hotspot(id).value.unwrap())
    });
    assert!(flowing[0] == 0 && flowing[1] > 10, "{flowing:?}");
    assert!(stuck[0] > 300 && stuck[1] == 0, "{stuck:?}");
}

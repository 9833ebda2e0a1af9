//! The lamps say what the monitoring does, and fit beside both views.

use super::*;
use crate::drawing::tests::drawing;
use crate::playing::{SIZES, go_to, open, open_step};
use crate::shown::ShownRun;
use partitura_engine::base::{BrokerId, SECOND};
use partitura_engine::sim::AlertMetric;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::playback::Playback;

fn shown(playback: &Playback) -> ShownRun {
    ShownRun::from_playback(playback, Side::Left, playback.is_lesson(), &ShownRun::default())
}

fn lit(playback: &Playback) -> Vec<Lamp> {
    let all = Lamp::all(playback.run().focus(), &shown(playback).view);
    all.into_iter().filter(|lamp| lamp.alert.is_some()).collect()
}

#[test]
fn a_lamp_is_about_the_partitions_that_its_metric_counts() {
    let mut playback = open("alerts", 5 * SECOND);
    assert_eq!(lit(&playback), []);
    let warnings = [AlertMetric::UnderReplicated, AlertMetric::AtMinIsr];
    for (seconds, metrics, brokers) in [(10, &warnings[..], &[1][..]), (52, &[AlertMetric::Offline], &[1, 2, 3])] {
        go_to(&mut playback, seconds * SECOND);
        let lamps = lit(&playback);
        assert_eq!(Vec::from_iter(lamps.iter().map(|lamp| lamp.metric)), metrics);
        for lamp in lamps {
            assert_eq!(lamp.partitions, [0, 1, 2]);
            assert_eq!(lamp.brokers, Vec::from_iter(brokers.iter().copied().map(BrokerId)));
        }
    }
}

#[test]
fn the_lamps_stand_beside_the_grid_and_each_lit_one_has_its_wires() {
    for (step, seconds) in [(1, 10), (2, 38), (3, 87)] {
        let playback = open_step("alerts", step, seconds * SECOND);
        let lit = lit(&playback).len();
        for size in SIZES {
            let picture = drawing(&playback, ViewId::Brokers, size);
            let buttons = picture.hotspots.iter().filter(|hotspot| hotspot.id.starts_with("why-"));
            let wires = picture.layers.iter().find(|layer| layer.id == "lamp-wires").unwrap();
            assert!(
                lit > 0 && buttons.clone().count() == lit && wires.shapes.len() >= 2 * lit,
                "step {step} at {size:?}"
            );
            assert!(
                buttons
                    .into_iter()
                    .all(|one| one.rect.x > picture.hotspot("broker-B3").rect.right())
            );
        }
    }
}

#[test]
fn a_run_without_alerts_has_no_lamps() {
    let playback = open("empty-cluster", 3 * SECOND);
    assert_eq!(Lamp::all(playback.run().focus(), &shown(&playback).view), []);
}

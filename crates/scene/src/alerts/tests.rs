//! The lamps say what the monitoring does, and fit beside both views.

use super::*;
use crate::playing::{SIZES, go_to, open, open_step};
use crate::shown::ShownRun;
use crate::views::brokers::Captions;
use crate::views::brokers::layout::Layout;
use crate::views::disks::{DisksScene, Stratum};
use partitura_draw::{Label, Rect};
use partitura_engine::base::BrokerId;
use partitura_engine::sim::Metric;
use partitura_run::Side;
use partitura_run::playback::Playback;

const SECOND: u64 = 1_000_000;

fn shown(playback: &Playback) -> ShownRun {
    ShownRun::from_playback(playback, Side::Left, playback.is_lesson(), &ShownRun::default())
}

fn lit(playback: &Playback) -> Vec<Lamp> {
    let all = Lamp::all(playback.run().focus(), &shown(playback).view);
    all.into_iter().filter(|lamp| lamp.alert.is_some()).collect()
}

fn assert_legible(panel: &LampPanel, size: (f64, f64)) {
    let places: Vec<Rect> = panel.labels.iter().map(Label::bounds).collect();
    for (place, rect) in places.iter().enumerate() {
        let text = &panel.labels[place].text;
        assert!(Rect::new(0.0, 0.0, size.0, size.1).contains(rect), "{text} at {size:?}");
        assert!(!places[..place].iter().any(|other| other.overlaps(rect)), "{text}");
        assert!(!text.ends_with('…'), "{text} at {size:?}");
    }
}

#[test]
fn a_lamp_is_about_the_partitions_that_its_metric_counts() {
    let mut playback = open("alerts", 5 * SECOND);
    assert_eq!(lit(&playback), []);
    let warnings = [Metric::UnderReplicated, Metric::AtMinIsr];
    for (seconds, metrics, brokers) in [(10, &warnings[..], &[1][..]), (52, &[Metric::Offline], &[1, 2, 3])] {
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
        let (shown, lit) = (shown(&playback), lit(&playback));
        let captions = Captions::for_brokers(&shown, &playback, Side::Left, None, 0);
        for size in SIZES {
            let layout = Layout::from_view(&shown.view, &shown.palette, &captions, size);
            let panel = layout.lamps.as_ref().unwrap();
            assert_legible(panel, layout.grid.size);
            assert!(layout.size().0 <= size.0 + 0.5 && layout.size().1 <= size.1 + 0.5);
            assert!(!lit.is_empty() && panel.buttons.len() == lit.len());
            assert!(panel.wires.len() >= 2 * lit.len(), "step {step} at {size:?}");
            assert!(panel.buttons.iter().all(|one| one.rect.x > layout.grid.group.right()));
        }
    }
}

#[test]
fn a_run_without_alerts_has_no_lamps() {
    let playback = open("empty-cluster", 3 * SECOND);
    assert_eq!(Lamp::all(playback.run().focus(), &shown(&playback).view), []);
}

#[test]
fn the_level_of_a_disk_passes_the_limit_and_deleted_files_keep_their_space() {
    let link = "empty-cluster;rate=20;value.bytes=10000;alerts=on;disk.bytes=4000000;segment.ms=1000;\
                log.retention.check.interval.ms=1000;log.initial.task.delay.ms=1000;file.delete.delay.ms=8000;\
                @20.000=rate:0;@21.000=retention.ms:1000";
    let mut playback = open(link, 0);
    let mut level_at = |seconds: u64| {
        go_to(&mut playback, seconds * SECOND);
        let [scene, ..] = SIZES.map(|size| {
            let scene = DisksScene::from_world(playback.run().focus(), &shown(&playback), size);
            assert_legible(scene.lamps.as_ref().unwrap(), scene.size);
            scene
        });
        let level = scene.machines[0].level.clone().unwrap();
        let is_lit = scene
            .lamps
            .unwrap()
            .buttons
            .iter()
            .any(|one| one.metric == Metric::Disk.name());
        let has_deleted = level
            .strata
            .iter()
            .any(|(kind, rect)| *kind == Stratum::Deleted && rect.h > 20.0);
        (level.surface < level.limit.unwrap(), is_lit, has_deleted)
    };
    assert_eq!(level_at(10), (false, false, false));
    assert_eq!(level_at(26), (true, true, true));
    assert_eq!(level_at(40), (false, false, false));
}

//! Things keep their identity: a record travels, a band splits, and a link lets go.

use super::*;
use crate::palette::record_of;
use crate::views::flow::record::Station;
use partitura_draw::{Dot, Motion, Sprites, Tile, around};

/// Lays out the picture in the middle of its transitions.
fn animated_scene(playback: &Playback, motion: &mut Motion, wall_ms: f64) -> FlowScene {
    let model = model_with(playback, WIDE, None);
    motion
        .at(wall_ms, false, true)
        .begin(WIDE, model.highlights.now, model.highlights.speed);
    let scene = FlowScene::new(&model, motion);
    motion.end();
    scene
}

/// Plays at that speed, and calls `look` with each layout and its travellers, ten times a second.
fn watch(playback: &mut Playback, until_us: Micros, frame_us: Micros, mut look: impl FnMut(&FlowScene, &[Tile])) {
    let mut motion = Motion::default();
    let mut sprites = Sprites::default();
    let mut wall_ms = 0.0;
    while playback.run().now() < until_us {
        go_to(playback, playback.run().now() + frame_us);
        wall_ms += 100.0;
        let scene = animated_scene(playback, &mut motion, wall_ms);
        sprites.follow_tiles(WIDE, &scene.tiles, true, |from, tile| scene.path_from(from, tile));
        for _ in 0..5 {
            sprites.advance(20.0);
            let at_rest = scene
                .tiles
                .iter()
                .filter(|tile| tile.travel.is_some() && !sprites.is_in_flight(tile))
                .cloned();
            look(&scene, &at_rest.chain(sprites.in_flight()).collect::<Vec<_>>());
        }
    }
}

#[test]
fn a_failed_record_travels_through_each_retry_topic_to_the_dead_letters_and_back() {
    let mut playback = open("retry-topics", 5_000_000);
    let id = (playback.run().world().dictionary().find_key("ben").unwrap(), 4);
    let mut lanes = Vec::new();
    let mut last = None;
    watch(&mut playback, 25_500_000, 100_000, |scene, tiles| {
        let Some(tile) = tiles.iter().find(|tile| record_of(tile) == Some(id)) else {
            return assert_eq!(last, None, "it has vanished");
        };
        let at = tile.rect.centre();
        assert!(
            last.replace(at).is_none_or(|last| last.distance(at) < 45.0),
            "it leaps to {at:?}"
        );
        lanes.extend(
            scene
                .side_lanes
                .iter()
                .find(|lane| lane.rect.contains(&tile.rect))
                .map(|lane| lane.station),
        );
    });
    lanes.dedup();
    assert_eq!(
        lanes,
        [Station::Retry(1), Station::Retry(2), Station::Retry(3), Station::Dead]
    );

    let mut playback = open_step("retry-topics", 4, 61_500_000);
    let mut leftmost = f64::INFINITY;
    let mut end = None;
    watch(&mut playback, 63_700_000, 100_000, |scene, tiles| {
        for tile in tiles.iter().filter(|tile| record_of(tile) == Some(id)) {
            leftmost = leftmost.min(tile.rect.centre().x - scene.columns.lane.left);
            end = scene.record(tile).map(|record| record.station);
        }
    });
    assert!(leftmost < -10.0, "a redrive goes back to the entrance of the lane");
    assert!(
        matches!(end, Some(Station::Consumer(_) | Station::Listed(_))),
        "{end:?}"
    );
}

#[test]
fn in_a_rebalance_the_links_let_go_and_connect_again() {
    let mut playback = open("stop-the-world", 14_000_000);
    let mut connected = Vec::new();
    watch(&mut playback, 19_000_000, 50_000, |scene, _| {
        connected.push(scene.links.len());
    });
    connected.dedup();
    assert_eq!((connected.first(), connected.last()), (Some(&4), Some(&4)));
    assert!(connected.iter().any(|links| *links <= 1), "{connected:?}");
}

#[test]
fn a_steady_run_has_a_steady_picture() {
    let mut playback = open("celebrity-ad;rate=1000", 12_000_000);
    let mut positions = Vec::new();
    watch(&mut playback, 17_000_000, 100_000, |scene, _| {
        positions.push(scene.lanes[1].rect.centre().y);
    });
    assert!(positions.iter().all(|y| (y - positions[0]).abs() < 2.5));
}

#[test]
fn each_dot_is_on_a_way_that_records_take() {
    let playback = open_step("celebrity-ad;rate=1000;processing.ms=2;partitions=4", 2, 12_000_000);
    let scene = scene(&playback);
    let run = playback.run();
    let mut found = Vec::new();
    dots::dots(&scene, &run.projections().traffic, run.now(), &mut found);
    assert!((30..200).contains(&found.len()), "{}", found.len());
    let hot = found.iter().filter(|dot| !dot.is_quiet).count();
    assert!(hot * 10 > found.len() * 4, "{hot} of {}", found.len());
    // No key goes to P0 or to P3.
    let is_in = |dot: &Dot, lane: usize| scene.lanes[lane].rect.overlaps(&around(dot.centre, 1.0, 1.0));
    assert!(!found.iter().any(|dot| is_in(dot, 0) || is_in(dot, 3)));
}

#[test]
fn a_band_ends_at_its_own_partition_while_the_keys_change() {
    let link =
        "empty-cluster;partitions=4;rate=40;keys=hot:60;@4=key:none;@6=key:subject;@8=key:salt:8;@10=add-partitions:6";
    watch(&mut open(link, 3_000_000), 12_000_000, 100_000, |scene, _| {
        assert_eq!(wrong_destination(scene), None);
    });
}

/// Describes the first band that misses its partition, or the first record whose path enters another partition.
fn wrong_destination(scene: &FlowScene) -> Option<String> {
    for band in &scene.bands {
        let lane = scene.lanes[band.lane].rect.inset(-8.0);
        let end = band.at(1.0);
        if !(lane.y..=lane.bottom()).contains(&end.y) {
            return Some(format!("a band ends at {end:?}, outside {lane:?}"));
        }
    }
    scene.tiles.iter().find_map(|tile| {
        let partition = scene.record(tile)?.partition;
        let mut path = scene.path_from(Station::Source.stop(), tile);
        // Lanes overlap for a moment when they move aside for new partitions.
        let own = scene.lane(partition)?.rect;
        path.retain(|point| !own.overlaps(&around(*point, 1.0, 1.0)));
        let other = scene.lanes.iter().find(|lane| {
            let is_entered = path.iter().any(|point| lane.rect.overlaps(&around(*point, 1.0, 1.0)));
            is_entered && lane.partition.is_some_and(|other| other != partition)
        })?;
        Some(format!("a record of P{partition} enters {:?}", other.partition))
    })
}

mod sweep {
    use super::*;
    use crate::lesson::still::StepPictures;
    use partitura_lesson::{BUILT_IN, Scenario};

    /// Drawing is slow in a test build, so only every third frame is drawn.
    const STRIDE: u32 = 3;

    fn first_wrong_frame(pictures: &mut StepPictures, step: usize) -> Option<String> {
        let mut motion = Motion::default();
        let mut frame = 0;
        let mut wrong = None;
        pictures.watch(step, |pictures| {
            frame += 1;
            if frame % STRIDE == 1 && wrong.is_none() {
                let scene = animated_scene(pictures.playback(), &mut motion, f64::from(frame) * 100.0);
                wrong = wrong_destination(&scene);
            }
        });
        assert!(frame > 0);
        wrong
    }

    #[test]
    fn in_each_clip_records_head_only_for_their_own_partition() {
        let mut wrong = Vec::new();
        for (id, _) in BUILT_IN {
            let lesson = Scenario::built_in(id).unwrap();
            let mut pictures = StepPictures::new(lesson.clone()).unwrap();
            for (index, step) in lesson.steps.iter().enumerate() {
                if step.view == Some("flow") {
                    let found = first_wrong_frame(&mut pictures, index);
                    wrong.extend(found.map(|found| format!("{id} {}: {found}", index + 1)));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}

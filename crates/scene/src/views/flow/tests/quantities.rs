//! A rate is a width, and a lag is a length.

use super::*;
use crate::views::flow::layout::PlacedBand;
use crate::views::flow::model::FlowOutput;
use partitura_draw::RecordLook;
use partitura_engine::base::murmur2::partition_of;
use proptest::prelude::*;

/// The hot key at a rate so high that chance hardly changes its share.
const BUSY: &str = "celebrity-ad;rate=1000;processing.ms=2";

fn bands_of<'s>(scene: &'s FlowScene, key: &str) -> Vec<&'s PlacedBand> {
    let source = scene.model.sources.iter().find(|source| source.name == key).unwrap();
    let is_own = |band: &&PlacedBand| band.id.is_some_and(|id| id.source == source.subject);
    scene.bands.iter().filter(is_own).collect()
}

fn width(bands: &[&PlacedBand]) -> f64 {
    bands.iter().map(|band| band.width).sum()
}

#[test]
fn a_longer_lag_is_a_longer_pile() {
    let mut playback = open(BUSY, 0);
    let mut piles: Vec<(u64, f64)> = Vec::new();
    for seconds in [5, 8, 12, 19] {
        go_to(&mut playback, seconds * 1_000_000);
        let scene = scene(&playback);
        let view = playback.run().focus().view();
        piles.extend(
            view.partitions
                .iter()
                .zip(&scene.lanes)
                .map(|(partition, lane)| (partition.unprocessed, lane.pile)),
        );
    }
    piles.sort_by_key(|(lag, _)| *lag);
    piles.dedup_by_key(|(lag, _)| *lag);
    assert!(
        piles.len() > 6 && piles.windows(2).all(|two| two[0].1 < two[1].1),
        "{piles:?}"
    );

    let scene = scene(&open_step(BUSY, 2, 17_000_000));
    let hot = &scene.lanes[1];
    let cold = &scene.lanes[2];
    assert!(
        hot.pile > 0.6 * (hot.back() + hot.pile - hot.rect.x) && hot.pile > 2.5 * cold.pile,
        "{} and {}",
        hot.pile,
        cold.pile
    );
}

#[test]
fn a_pile_grows_with_each_record_and_stays_in_its_lane() {
    let playback = open("celebrity-ad", 4_000_000);
    let lanes = [WIDE, (390.0, 300.0)].map(|size| scene_in(&playback, size).lanes.remove(0));
    proptest!(|(lag in 0..10_000_000_u64, lane in prop::sample::select(lanes.to_vec()))| {
        prop_assert!(lane.scale.length(lag) < lane.scale.length(lag + 1));
        prop_assert!(lane.scale.length(lag) < lane.rect.w);
    });
}

#[test]
fn widths_add_up_before_and_after_a_salt() {
    let before = scene(&open(BUSY, 19_000_000));
    let after = scene(&open(BUSY, 30_000_000));
    for scene in [&before, &after] {
        let all: Vec<&PlacedBand> = scene.bands.iter().collect();
        assert!((width(&bands_of(scene, "tacos")) / width(&all) - 0.6).abs() < 0.04);
        for (index, lane) in scene.lanes.iter().enumerate() {
            let mut own: Vec<&PlacedBand> = all.iter().copied().filter(|band| band.lane == index).collect();
            assert!((width(&own) - lane.inflow).abs() < 1e-9);
            own.sort_by(|a, b| a.points[3].y.total_cmp(&b.points[3].y));
            let mut edge = lane.rect.y;
            for band in own {
                assert!(
                    band.points[3].y - band.width / 2.0 >= edge - 1e-9,
                    "bands lie side by side"
                );
                edge = band.points[3].y + band.width / 2.0;
            }
            assert!(edge <= lane.rect.bottom());
        }
    }
    let wide = bands_of(&before, "tacos");
    let thin = bands_of(&after, "tacos");
    assert_eq!((wide.len(), thin.len()), (1, 3));
    assert!((width(&thin) / width(&wide) - 1.0).abs() < 0.08);
}

#[test]
fn the_counts_of_the_consumers_flow_into_the_total() {
    let scene = scene(&open("celebrity-ad", 49_000_000));
    let Some(FlowOutput::Sum(sum)) = &scene.model.tail else {
        panic!("there is no sum")
    };
    let counts = sum
        .counts
        .iter()
        .flat_map(|counts| &counts.parts)
        .map(|(_, count)| *count);
    assert_eq!((sum.counts.len(), counts.clone().count(), counts.sum()), (3, 4, 767));
    assert!(texts(&scene).contains(&"767".to_owned()));
}

#[test]
fn the_hash_is_that_of_the_salted_key() {
    let playback = open_step("celebrity-ad", 4, 39_450_000);
    let model = model_with(&playback, WIDE, None);
    assert_eq!(model.hash.len(), 2);
    for (chain, record) in model.hash.iter().zip(&model.highlights.named) {
        let key = chain.boxes[0].result.trim_matches('"');
        assert!(key.starts_with("tacos#"), "{key}");
        assert_eq!(partition_of(key, 3), record.partition);
        assert_eq!(chain.boxes.last().unwrap().result, format!("P{}", record.partition));
    }
    let Some(FlowOutput::Order(read)) = &model.tail else {
        panic!("there is no list")
    };
    let read: Vec<_> = read
        .iter()
        .map(|record| (record.title.as_ref().unwrap().rank, record.look))
        .collect();
    assert_eq!(read, [(Some(2), RecordLook::Plain), (Some(1), RecordLook::Late)]);
}

#[test]
fn a_typed_key_falls_into_the_lane_of_its_hash() {
    let playback = open("where-does-my-key-go", 9_000_000);
    for key in ["anna", "Ada", "ü", &"long ".repeat(40)] {
        let model = model_with(&playback, WIDE, Some(key));
        let scene = laid_out(&model);
        let tile = scene.tiles.iter().find(|tile| tile.look == RecordLook::Typed).unwrap();
        let partition = partition_of(key, 4);
        assert!(scene.lane(partition).unwrap().rect.contains(&tile.rect), "{key}");
        assert_eq!(model.hash[0].boxes.last().unwrap().result, format!("P{partition}"));
    }
}

#[test]
fn only_the_keys_that_have_jumped_are_marked() {
    let model = model_with(&open("twelve-instead-of-six", 18_000_000), WIDE, None);
    let mut moved = 0;
    for source in &model.sources {
        let [before, now] = [6, 12].map(|partitions| partition_of(&source.name, partitions));
        assert_eq!(
            source.bands[0].moved_from,
            (before != now).then_some(before),
            "{}",
            source.name
        );
        moved += usize::from(before != now);
    }
    assert!(0 < moved && moved < 12);
}

#[test]
fn what_lies_between_the_marks_is_what_the_crash_repeats() {
    let mut playback = open("before-or-after", 16_000_000);
    let between = model_with(&playback, (1400.0, 600.0), None).lanes[0]
        .uncommitted
        .unwrap();
    assert!(between > 0);
    assert!(texts(&scene_in(&playback, (1400.0, 600.0))).contains(&format!("{between} not committed")));
    go_to(&mut playback, 29_000_000);
    assert_eq!(playback.run().focus().effects().repeated, between.unsigned_abs());
}

#[test]
fn at_the_limits_the_worst_come_first_and_the_rest_are_summed_up() {
    let link = "empty-cluster;brokers=12;partitions=128;consumers=64;rate=400;processing.ms=10;keys=hot:60";
    let playback = open(link, 12_000_000);
    let scene = scene(&playback);
    let view = playback.run().focus().view();
    let worst = view
        .partitions
        .iter()
        .max_by_key(|partition| partition.unprocessed)
        .unwrap();
    assert_eq!(scene.lanes[0].partition, Some(worst.index));
    assert_eq!(scene.model.lanes.iter().map(|lane| lane.count).sum::<usize>(), 128);
    assert!(
        scene
            .links
            .iter()
            .any(|link| (link.partition, Some(link.node)) == (worst.index, scene.cards[0].node))
    );
    assert_eq!(
        scene.model.consumers.last().unwrap().name,
        format!("{} more", 65 - scene.cards.len())
    );
    assert_eq!(
        (scene.columns.width, scene.columns.height + scene.model.hash_height),
        WIDE,
        "all of it is in view"
    );
    assert!(scene.layers.iter().map(|layer| layer.shapes.len()).sum::<usize>() < 400);
}

#[test]
fn records_that_wait_for_a_broker_pile_up_in_front_of_their_lane() {
    let playback = open("empty-cluster;rate=20;@18=cut:b1:all", 42_000_000);
    let scene = scene(&playback);
    let stuck: u64 = scene.model.lanes.iter().map(|lane| lane.stuck).sum();
    assert!(stuck > 100);

    let lane = scene.model.lanes.iter().find(|lane| lane.stuck > 0).unwrap();
    assert!(texts(&scene).iter().any(|text| text.contains(&lane.stuck.to_string())));
}

#[test]
fn a_record_that_is_read_stays_in_its_lane_until_it_is_deleted() {
    let mut playback = open(
        "empty-cluster;partitions=1;@5=send:anna:one;@5.5=send:dan:two;@15=delete-records:0:1",
        0,
    );
    let mut read_at = |seconds: u64| {
        go_to(&mut playback, seconds * 1_000_000);
        let scene = scene_in(&playback, SIZES[0]);
        let layer = scene.layers.iter().find(|layer| layer.id == "lane-0-read").unwrap();
        let letters = layer.shapes.iter().flat_map(|shape| match shape {
            partitura_draw::Shape::Letters { letters, .. } => &letters[..],
            _ => &[],
        });
        String::from_iter(letters.map(|(letter, _)| letter))
    };
    // The letters of the keys come first, and then the offsets.
    assert_eq!([4, 14, 16].map(&mut read_at), ["", "DA10", "D1"]);
}

#[test]
fn a_few_waiting_retries_can_be_counted() {
    let scene = scene_in(&open_step("retries-in-order", 2, 15_739_000), (934.0, 576.0));
    let lane = scene.side_lanes[0].rect;
    let tiles = Vec::from_iter(scene.tiles.iter().filter(|tile| lane.contains(&tile.rect)));
    assert_eq!(tiles.len(), 8);
    assert!(tiles.windows(2).all(|pair| !pair[0].rect.overlaps(&pair[1].rect)));
}

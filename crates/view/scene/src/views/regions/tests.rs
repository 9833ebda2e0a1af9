//! The picture says what the run did.

use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use crate::status_line::StatusLine;
use partitura_draw::{Ink, Shape};
use partitura_engine::command::Region;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::derived::symptom::Symptoms;
use partitura_run::playback::Playback;

fn wide(playback: &Playback) -> Drawing {
    drawing(playback, ViewId::Regions, WIDE)
}

fn says(drawing: &Drawing, expected: &str) -> bool {
    drawing.sentences.iter().any(|sentence| sentence.contains(expected))
}

fn has_red(drawing: &Drawing) -> bool {
    let mut shapes = drawing.layers.iter().flat_map(|layer| layer.shapes.iter());
    shapes.any(|shape| matches!(shape, Shape::Painted(_, paint) if paint.fill == Some(Ink::Bad)))
}

#[test]
fn runs_of_other_shapes_are_legible() {
    for (link, at_s) in [
        ("region-fails", 0),
        ("region-fails;west.rate=20;west.consumers=1", 7),
        ("region-fails;partitions=3;orders/rate=500;@3.000=region:west:down", 4),
        (
            "region-fails;mirror.direction=one-way;@3.000=stop:mirror;@4.000=failover:west",
            6,
        ),
        ("region-fails;@3.000=delete-topic:orders", 4),
        ("stretched-cluster;brokers=5;replication.factor=5;racks=5;rate=300", 9),
        ("stretched-cluster;replication.factor=2;racks=2", 9),
        ("empty-cluster", 1),
    ] {
        let playback = open(link, at_s * 1_000_000);
        for size in SIZES {
            assert_eq!(
                drawing(&playback, ViewId::Regions, size).faults(),
                [""; 0],
                "{link}, {size:?}"
            );
        }
    }
}

#[test]
fn the_tail_has_a_tile_for_each_record_and_is_red_once_its_region_is_lost() {
    let mut playback = open_step("region-fails", 2, 14_290_000);
    let before = wide(&playback);
    assert!(before.bounds_of("part tail").is_some() && !has_red(&before));
    go_to(&mut playback, 14_430_000);
    let after = wide(&playback);
    let tail = after.bounds_of("part tail").unwrap();
    let [source, remote] = ["log-east-orders", "log-west-east.orders"].map(|id| &after.log(id).cells);
    let missing = playback.run().world().mirrored_from(Region::East).unwrap().not_mirrored;
    assert!(missing > 0 && has_red(&after));
    assert_eq!(
        source.iter().filter(|(_, cell)| tail.contains(cell)).count() as u64,
        missing
    );
    assert_eq!((source.len() - remote.len()) as u64, missing);
}

#[test]
fn a_batch_is_between_the_regions_while_it_is_on_the_link() {
    let drawing = wide(&open_step("region-fails", 1, 12_270_000));
    let [east, west] = ["part east", "part west"].map(|part| drawing.bounds_of(part).unwrap());
    let tiles = drawing.tiles.iter().map(|tile| tile.rect);
    assert!(
        tiles
            .filter(|tile| tile.y > east.bottom() && tile.bottom() < west.y)
            .count()
            >= 5
    );
}

/// Each marker of a transaction takes an offset in the source, but none in the copy.
#[test]
fn the_repeats_are_as_long_as_their_share_of_the_log_even_if_the_offsets_differ() {
    for settings in ["", ";orders/transactional.id=shop"] {
        let playback = open(&format!("region-fails{settings}"), 21_000_000);
        let drawing = wide(&playback);
        let [repeats, tail] = ["part repeats", "part tail"].map(|part| drawing.bounds_of(part).unwrap());
        assert!(
            (repeats.right() - tail.x).abs() < 3.0,
            "{settings}: they end where the copy ends"
        );
    }
    let playback = open_step("region-fails", 3, 20_400_000);
    let drawing = wide(&playback);
    let metrics = playback.run().world().mirrored_from(Region::East).unwrap();
    let repeats = drawing.bounds_of("part repeats").unwrap();
    let share = metrics.processed_twice as f64 / (metrics.written - metrics.not_mirrored) as f64;
    let first = drawing.log("log-east-orders").strip.left();
    assert!((repeats.w / (repeats.right() - first) - share).abs() < 0.02);
}

#[test]
fn the_clients_move_over_and_back() {
    let mut playback = open("region-fails", 16_000_000);
    for (at_s, region, group) in [
        (16, "east", "billing"),
        (18, "west", "west billing"),
        (53, "east", "billing"),
    ] {
        go_to(&mut playback, at_s * 1_000_000);
        let drawing = wide(&playback);
        let [band, card] = [region, group].map(|part| drawing.bounds_of(&format!("part {part}")).unwrap());
        assert!(band.contains(&card), "at {at_s} s");
        assert_eq!(says(&drawing, &format!(" to {region}.")), at_s > 16, "at {at_s} s");
    }
}

#[test]
fn the_group_is_left_of_the_producer_in_both_regions() {
    let mut playback = open("region-fails", 0);
    for (at_s, prefix) in [(13, ""), (18, "west "), (53, "")] {
        go_to(&mut playback, at_s * 1_000_000);
        let drawing = wide(&playback);
        let x = |part| drawing.bounds_of(&format!("part {prefix}{part}")).unwrap().x;
        assert!(x("billing") < x("producers of orders"), "at {at_s} s");
    }
}

#[test]
fn a_low_room_makes_the_picture_grow() {
    let low = drawing(&open("region-fails", 18_000_000), ViewId::Regions, (390.0, 200.0));
    assert!(low.size.1 > 200.0);
    assert_eq!(low.faults(), [""; 0]);
}

#[test]
fn far_sites_are_far_apart_and_a_write_waits_for_the_round_trip() {
    let mut playback = open("stretched-cluster", 7_900_000);
    let measure = |drawing: &Drawing| {
        let [one, other] = ["broker 1", "broker 2"].map(|broker| drawing.bounds_of(broker).unwrap().centre());
        (one.distance(other), drawing.hotspot("part-waits").value.unwrap())
    };
    let (near, short_us) = measure(&wide(&playback));
    go_to(&mut playback, 8_400_000);
    let (far, long_us) = measure(&wide(&playback));
    assert!(far > 2.0 * near, "{near}, {far}");
    assert!(
        short_us < 3_000 && (160_000..165_000).contains(&long_us),
        "{short_us}, {long_us}"
    );
}

#[test]
fn writes_pile_up_in_the_producer_until_another_site_leads() {
    let mut playback = open("stretched-cluster", 30_000_000);
    let waiting = wide(&playback);
    assert!(waiting.hotspot("producer").value > Some(15) && says(&waiting, "2 of 3 controllers"));
    go_to(&mut playback, 34_800_000);
    let after = wide(&playback);
    assert!(after.hotspot("producer").value <= Some(1));
    assert!(
        after.hotspot("site-1").description.contains("leads")
            && after.hotspot("site-3").description.contains("is down")
    );
}

#[test]
fn the_headline_of_the_way_back_names_no_part_that_the_picture_lacks() {
    let mut playback = open_step("region-fails", 5, 50_800_001);
    let mut wrong = Vec::new();
    for at_ms in (50_850..56_200).step_by(100) {
        go_to(&mut playback, at_ms * 1_000);
        let line = StatusLine::from_playback(&playback, Side::Left, &Symptoms::from_run(playback.run()));
        let line = line.filter(|line| line.text.contains("P0") || line.text.contains("onsumer 2"));
        wrong.extend(line.map(|line| (at_ms, line.text)));
    }
    assert_eq!(wrong, []);
}

#[test]
fn a_mirrored_record_is_below_its_original_even_if_its_offset_differs() {
    let transactions = "transactional.id=shop;transaction.interval.ms=150";
    let duplicates = "mirror.direction=one-way;@6=crash:mirror;@7=start:mirror";
    for (settings, at_s) in [(transactions, 8), (transactions, 16), (duplicates, 13)] {
        let picture = wide(&open(&format!("region-fails;{settings}"), at_s * 1_000_000));
        let [source, remote] = ["log-east-orders", "log-west-east.orders"].map(|id| &picture.log(id).cells);
        assert!(remote.len() > 5, "{settings}");
        for (copy, cell) in remote {
            let above = source.iter().find(|(_, other)| other.x == cell.x);
            assert_eq!(above.map(|(original, _)| original.id), Some(copy.id), "{settings}");
            assert_ne!(above.unwrap().0.offset, copy.offset, "{settings}");
        }
        assert_eq!(picture.faults(), [""; 0]);
    }
}

#[test]
fn a_translated_offset_ahead_of_the_group_is_not_too_early() {
    let link = "region-fails;@11=consumers:0;@12=reset-offsets:billing:earliest";
    let picture = wide(&open(link, 14_000_000));
    assert!(says(&picture, "ahead of the group"), "{:?}", picture.sentences);
}

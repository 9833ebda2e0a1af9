//! The widths, lengths and numbers of the picture are those of the run.

use super::*;
use partitura_draw::RecordLook;
use partitura_engine::base::murmur2::partition_of;

/// The hot key at a rate so high that chance hardly changes its share.
const BUSY: &str = "salting;rate=1000;processing.ms=2";

fn width(ribbons: &[Stroke]) -> f64 {
    ribbons.iter().map(|ribbon| ribbon.width).sum()
}

/// Returns the texts that begin with a number and end in `suffix`, as those numbers.
fn numbers(picture: &Drawing, suffix: &str) -> Vec<u64> {
    let number = |text: String| text.strip_suffix(suffix)?.replace(' ', "").parse().ok();
    picture.texts().into_iter().filter_map(number).collect()
}

#[test]
fn a_lag_is_as_long_as_its_number() {
    let mut playback = open(BUSY, 0);
    for seconds in [8, 12, 17] {
        go_to(&mut playback, seconds * SECOND);
        let picture = picture(&playback);
        let lag = playback.run().focus().view().partitions[2].progress.waiting;
        assert!(
            picture.says(&partitura_format::compact_down(lag)),
            "{lag}: {:?}",
            picture.texts()
        );
        let strip = &picture.log("lane-2").strip;
        let records = (strip.end() - strokes(&picture, "lines-2")[0].start.x) / strip.pitch.record;
        // The newest records are not committed yet.
        assert!((records - lag as f64).abs() < 20.0, "{records} for {lag}");
    }
}

#[test]
fn nothing_leaves_a_partition_without_a_reader() {
    let playback = open(
        "empty-cluster;rate=220;processing.ms=8;keys=hot:80;@10=consumers:0",
        14 * SECOND,
    );
    assert_eq!(numbers(&picture(&playback), "/s out").into_iter().max(), Some(0));
}

#[test]
fn a_phone_has_both_rates_of_the_last_partition() {
    let playback = open_step("hot-partition", 3, 15_500_000);
    for height in [198.0, 240.0, 280.0, 320.0] {
        let picture = drawing(&playback, ViewId::Flow, (390.0, height));
        assert_eq!(numbers(&picture, "/s in").len(), 1, "{height}");
        assert_eq!(numbers(&picture, "/s out"), [16], "{height}");
    }
}

#[test]
fn the_rate_into_a_hot_partition_stands_against_the_rate_out() {
    let playback = open_step("hot-partition", 2, 15 * SECOND);
    let picture = picture(&playback);
    let hot = &playback.run().focus().view().partitions[2];
    assert_eq!(numbers(&picture, "/s in"), [hot.progress.rates.in_per_s.round() as u64]);
    assert_eq!(
        numbers(&picture, "/s out"),
        [hot.progress.rates.out_per_s.round() as u64]
    );
}

#[test]
fn a_salt_splits_a_ribbon_and_keeps_its_share() {
    let mut widths = Vec::new();
    for (seconds, count) in [(17, 1), (30, 3)] {
        let picture = picture(&open(BUSY, seconds * SECOND));
        let book = ribbons(&picture, 0);
        assert_eq!(book.len(), count);
        widths.push(width(&book));
    }
    assert!((widths[0] / widths[1] - 1.0).abs() < 0.15, "{widths:?}");
}

#[test]
fn the_counts_of_the_consumers_flow_into_the_total() {
    let picture = picture(&open_step("salting", 5, 54 * SECOND));
    let counts = numbers(&picture, " × book");
    assert_eq!((counts.len(), counts.iter().sum()), (3, 977));
    assert!(picture.says("977"));

    // Without what it counted before the salt, the hot key's consumer has a third, too.
    let salted = counts.iter().max().unwrap() - numbers(&picture, " from before the salt")[0];
    assert!(
        salted.abs_diff(*counts.iter().min().unwrap()) < 30,
        "{salted} of {counts:?}"
    );
}

#[test]
fn the_hash_is_that_of_the_salted_key() {
    let picture = picture(&open_step("salting", 2, 28 * SECOND));
    let chain = &picture.hotspot("flow-hash").description;
    let key = chain.split('"').nth(1).unwrap();
    assert!(
        key.starts_with("book#") && chain.ends_with(&format!("P{}.", partition_of(key, 3))),
        "{chain}"
    );
}

#[test]
fn each_salted_key_has_its_hash_and_its_remainder_on_its_way() {
    let picture = picture(&open_step("salting", 2, 28 * SECOND));
    let labels = partitura_draw::ungrouped(&picture.labels);
    for (key, ribbon) in ["book#0", "book#1", "book#2"].into_iter().zip(ribbons(&picture, 0)) {
        let hash = partitura_engine::base::murmur2::murmur2(key.as_bytes()) & i32::MAX;
        assert!(picture.says(&partitura_format::grouped(hash as u64)), "{key}");
        let remainder = partition_of(key, 3).to_string();
        assert!(ends_on(&picture, &ribbon, &format!("lane-{remainder}")));
        assert!(
            labels
                .iter()
                .any(|shape| matches!(shape, Shape::Text(label) if label.text == remainder))
        );
    }
}

#[test]
fn a_record_that_is_read_after_a_later_one_is_marked() {
    let picture = picture(&open_step("salting", 4, 42_120_000));
    let ranks = Vec::from_iter(picture.texts().into_iter().filter(|text| text.starts_with("sent ")));
    assert_eq!(ranks, ["sent 2nd", "sent 1st"]);
    assert_eq!(
        picture
            .tiles
            .iter()
            .filter(|tile| tile.look == RecordLook::Late)
            .count(),
        1
    );
}

#[test]
fn a_typed_key_falls_into_the_strip_of_its_hash() {
    let playback = open("keys-and-partitions", 9 * SECOND);
    for key in ["anna", "Ada", "ü", &"long ".repeat(40)] {
        let picture = picture_with_key(&playback, key);
        let tile = picture
            .tiles
            .iter()
            .find(|tile| tile.look == RecordLook::Typed)
            .unwrap();
        let partition = partition_of(key, 4);
        assert!(
            picture.log(&format!("lane-{partition}")).rect.contains(&tile.rect),
            "{key}"
        );
        assert!(
            picture
                .hotspot("flow-hash")
                .description
                .ends_with(&format!("P{partition}."))
        );
    }
}

#[test]
fn only_the_keys_that_have_jumped_are_marked() {
    let picture = picture(&open("twelve-instead-of-six", 18 * SECOND));
    let partitions = (1..=12).map(|number| [6, 12].map(|count| partition_of(&format!("order-{number}"), count)));
    let moved = partitions.filter(|[before, now]| before != now);
    let moved = Vec::from_iter(moved.map(|[before, _]| format!("was P{before}")));
    assert!((1..12).contains(&moved.len()));
    assert_eq!(
        Vec::from_iter(picture.texts().into_iter().filter(|text| text.starts_with("was "))),
        moved
    );
}

#[test]
fn what_lies_between_the_marks_is_what_the_crash_repeats() {
    let mut playback = open_step("before-or-after", 1, 16 * SECOND);
    let between = numbers(&picture(&playback), " not committed");
    go_to(&mut playback, 29 * SECOND);
    assert_eq!(between, [playback.run().focus().effects().repeated]);
}

#[test]
fn at_the_limits_the_worst_stay_large_and_the_rest_are_thin() {
    let link = "empty-cluster;brokers=12;partitions=128;consumers=64;rate=400;processing.ms=10;keys=hot:60";
    let playback = open(link, 12 * SECOND);
    let picture = picture(&playback);
    let view = playback.run().focus().view();
    let worst = view
        .partitions
        .iter()
        .max_by_key(|partition| partition.progress.waiting)
        .unwrap();
    assert_eq!(
        picture.hotspot(&format!("lane-{}", worst.index)).value,
        Some(worst.progress.waiting)
    );
    assert!(picture.says(&format!("+{}", 128 - picture.logs.len())));
    assert_eq!(picture.size, WIDE, "all of it is in view");
    assert!(picture.shapes_of("").len() < 400);
}

#[test]
fn records_that_wait_for_a_broker_pile_up_above_their_strip() {
    let picture = picture(&open("empty-cluster;rate=20;@18=cut:b1:all", 42 * SECOND));
    assert!(
        numbers(&picture, " in the producer").iter().sum::<u64>() > 100,
        "{:?}",
        picture.texts()
    );
}

#[test]
fn records_above_the_high_watermark_do_not_look_like_lag() {
    // The crashed follower is still in the ISR, so the leader of P0 commits nothing.
    let playback = open("empty-cluster;rate=20;processing.ms=8;@6=crash:b1", 12 * SECOND);
    let picture = picture(&playback);
    let looks = &picture.log("lane-0").looks;
    assert_eq!(picture.hotspot("lane-0").value, Some(0));
    assert!(
        looks.contains(&RecordLook::Uncommitted) && !looks.contains(&RecordLook::Plain),
        "{looks:?}"
    );
}

#[test]
fn a_record_that_is_read_stays_in_its_strip_until_it_is_deleted() {
    let mut playback = open(
        "empty-cluster;partitions=1;@5=send:anna:one;@5.5=send:dan:two;@15=delete-records:0:1",
        0,
    );
    let offsets = [4, 14, 16].map(|seconds| {
        go_to(&mut playback, seconds * SECOND);
        Vec::from_iter(
            picture(&playback)
                .log("lane-0")
                .cells
                .iter()
                .map(|(record, _)| record.offset),
        )
    });
    assert_eq!(offsets, [&[][..], &[0, 1], &[1]]);
}

#[test]
fn records_that_retention_has_deleted_do_not_count_as_uncommitted() {
    let retention = "retention.ms=3000;segment.ms=1000;log.retention.check.interval.ms=1000";
    let link = format!("empty-cluster;rate=20;{retention};log.initial.task.delay.ms=0;@5=crash:c1");
    let playback = open(&link, 25 * SECOND);
    let picture = picture(&playback);
    let oldest = picture.log("lane-0").squares.iter().map(|square| square.0.offset).min();
    assert!(playback.run().focus().view().partitions[0].progress.committed < oldest);
    assert_eq!(numbers(&picture, " not committed"), [0_u64; 0]);
    assert!(!picture.hotspot("lane-0").description.contains("not committed"));

    // The timeline counts them as lag, so the picture must account for them.
    let (deleted, partition) = (
        numbers(&picture, " deleted unread"),
        &playback.run().focus().view().partitions[0],
    );
    let uncommitted =
        playback.run().projections().traffic.work.position(0).unwrap() - partition.progress.committed.unwrap();
    assert_eq!(
        uncommitted.offsets() + deleted[0] + picture.hotspot("lane-0").value.unwrap(),
        partition.progress.committed_lag.unwrap().offsets()
    );
}

#[test]
fn the_quota_of_a_consumer_holds_up_no_writes() {
    let playback = open(
        "empty-cluster;rate=10;value.bytes=1000;linger.ms=500;consumer_byte_rate=500",
        15 * SECOND,
    );
    let symptoms = partitura_run::derived::symptom::Symptoms::from_run(playback.run());
    assert!(
        symptoms
            .of_kind(partitura_run::derived::symptom::SymptomKind::Throttled)
            .is_some()
    );
    let traffic = &playback.run().projections().traffic;
    assert!((0..3).any(|partition| traffic.unacknowledged(partition) > 0));
    assert!(
        !picture(&playback)
            .layers
            .iter()
            .any(|layer| layer.id.ends_with("-stuck"))
    );
}

#[test]
fn what_a_reset_to_latest_has_skipped_is_no_backlog_without_a_commit() {
    let link = "empty-cluster;partitions=1;rate=2;consumers=0;auto.offset.reset=latest;session.timeout.ms=6000;\
        @5=rate:0;@6=consumers:1;@10=crash:c1;@20=start:c1";
    let playback = open(link, 20 * SECOND + 1_000);
    let partition = &playback.run().focus().view().partitions[0];
    assert_eq!(
        (partition.progress.position, partition.progress.committed),
        (None, None)
    );
    let picture = picture(&playback);
    assert_eq!(picture.hotspot("lane-0").value, Some(0));
    // The picture has the number of the report.
    let skipped = playback.run().focus().consumer_group_reads()[0].never_read.records;
    assert!(skipped > 0 && picture.says(&format!("{skipped} never processed")));
}

#[test]
fn a_share_group_that_has_not_fetched_has_no_lag() {
    let playback = open(
        "empty-cluster;rate=20;consumers=0;share.groups=workers:1;@0=crash:s1",
        5 * SECOND,
    );
    assert_eq!(playback.run().focus().share_groups()[0].partitions, []);
    let picture = picture(&playback);
    let sentences = picture.sentences.join(" ");
    assert!(
        sentences.contains("share group") && !sentences.contains("highest lag"),
        "{sentences}"
    );
    assert_eq!(picture.hotspot("lane-0").value, Some(0));
}

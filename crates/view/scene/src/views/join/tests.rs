use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use partitura_lesson::ViewId;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;

const LESSON: &str = "table-join";

fn at(step: usize, ms: u64) -> Drawing {
    let mut playback = open_step(LESSON, step, ms * 1_000);
    playback.execute(Intent::Answer(GivenAnswer::Pass));
    go_to(&mut playback, ms * 1_000);
    drawing(&playback, ViewId::Join, WIDE)
}

/// The things whose ids begin like that, each with its number.
fn things<'d>(drawing: &'d Drawing, start: &str) -> Vec<(&'d str, Option<u64>)> {
    let own = drawing.hotspots.iter().filter(|hotspot| hotspot.id.starts_with(start));
    own.map(|hotspot| (&*hotspot.id, hotspot.value)).collect()
}

fn is_named_record_in(drawing: &Drawing, id: &str) -> bool {
    let named = drawing.tiles.iter().find(|tile| tile.is_named());
    named.is_some_and(|tile| drawing.hotspot(id).rect.contains(&tile.rect))
}

#[test]
fn an_order_and_its_row_are_in_different_tasks_and_after_the_repartition_in_one() {
    let apart = at(2, 22_400);
    assert_eq!(
        things(&apart, "missed"),
        [("missed-0-Fred", None), ("missed-2-Anna", None)]
    );
    assert!(apart.hotspot("task-0").rect.contains(&apart.hotspot("row-0-Anna").rect));
    assert!(is_named_record_in(&apart, "missed-2-Anna"));

    let together = at(3, 34_900);
    assert_eq!(
        (things(&together, "missed").len(), things(&together, "joined").len()),
        (0, 4)
    );
    assert!(is_named_record_in(&together, "joined-0-Anna"));
}

#[test]
fn a_miss_is_not_drawn_before_its_record_has_arrived() {
    for ms in [13_001, 15_600] {
        assert_eq!(things(&at(2, ms), "missed"), [], "{ms}");
    }
}

#[test]
fn the_parts_of_a_count_become_one_bar() {
    let home = |drawing: &Drawing| -> Vec<u64> {
        let own = things(drawing, "count-")
            .into_iter()
            .filter(|(id, _)| id.ends_with("home"));
        own.filter_map(|(_, count)| count).collect()
    };
    let parts = home(&at(4, 46_900));
    let whole = home(&at(5, 60_900));
    assert_eq!(parts.len(), 3);
    assert_eq!(whole, [parts.iter().sum::<u64>()]);
}

#[test]
fn a_low_room_still_has_all_three_parts() {
    let low = drawing(&open_step(LESSON, 4, 46_900_000), ViewId::Join, (390.0, 215.0));
    assert_eq!((things(&low, "task-").len(), low.faults()), (3, Vec::new()));
}

#[test]
fn runs_of_other_shapes_are_legible() {
    for (link, seconds) in [
        (
            "table-join;orders/partitions=12;orders/rate=200;enrich/processing.ms=0",
            7,
        ),
        (
            "table-join;orders/partitions=1;enrich/consumers=1;enrich/kafka.streams=false",
            12,
        ),
        ("table-join;orders/key=none;orders/rate=3", 9),
        ("table-join;enrich/group.protocol=streams", 6),
        ("table-join", 0),
        ("stream-restart", 12),
    ] {
        let playback = open(link, seconds * 1_000_000);
        for size in SIZES {
            let drawing = drawing(&playback, ViewId::Join, size);
            assert_eq!(drawing.faults(), [""; 0], "{link}, {size:?}");
            assert!(drawing.bounds_of("group").is_some(), "{link}");
        }
    }
}

#[test]
fn a_run_without_state_says_so() {
    let playback = open("empty-cluster", 0);
    assert!(!super::applies(playback.run().world()));
    let drawing = drawing(&playback, ViewId::Join, WIDE);
    assert_eq!(drawing.sentences, ["No application of this run joins or counts."]);
}

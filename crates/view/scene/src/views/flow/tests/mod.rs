//! Plays runs, and asks the picture what it shows.

mod agreement;
mod lessons;
mod motion;
mod quantities;
mod scale;
mod stage;

use crate::choices::{Choices, ClientsPicture};
use crate::drawing::Drawing;
use crate::drawing::tests::{drawing, drawing_with};
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use crate::views::DRAWN_VIEWS;
use partitura_draw::{Outline, Point, Shape};
use partitura_engine::base::{Micros, SECOND};
use partitura_lesson::ViewId;
use partitura_run::playback::Playback;

fn picture(playback: &Playback) -> Drawing {
    drawing(playback, ViewId::Flow, WIDE)
}

/// Draws the picture after the user has typed `key`.
fn picture_with_key(playback: &Playback, key: &str) -> Drawing {
    let choices = Choices {
        key: Some(key.to_owned()),
        ..Choices::default()
    };
    drawing_with(playback, ViewId::Flow, WIDE, &choices)
}

/// A line of the picture, such as a ribbon.
struct Stroke {
    width: f64,
    start: Point,
    end: Point,
}

fn stroke(shape: &Shape) -> Option<Stroke> {
    let Shape::Painted(Outline::Path(path), paint) = shape else {
        return None;
    };
    Some(Stroke {
        width: paint.stroke?.1,
        start: path.start()?,
        end: path.end()?,
    })
}

/// Returns the lines in the layers whose id begins with `prefix`.
fn strokes(picture: &Drawing, prefix: &str) -> Vec<Stroke> {
    picture.shapes_of(prefix).iter().filter_map(stroke).collect()
}

/// Returns the ribbons of the source `index`, each from its key to its strip.
fn ribbons(picture: &Drawing, index: usize) -> Vec<Stroke> {
    let layer = picture
        .layers
        .iter()
        .find(|layer| layer.id == format!("ribbons-{index}"));
    let whole = |ribbon: &Shape| {
        let parts = Vec::from_iter(partitura_draw::ungrouped([ribbon]).iter().filter_map(stroke));
        let start = parts.first()?.start;
        Some(Stroke {
            start,
            ..*parts.last()?
        })
    };
    layer
        .into_iter()
        .flat_map(|layer| &layer.shapes)
        .filter_map(whole)
        .collect()
}

/// Whether a line ends on the strip `id`.
fn ends_on(picture: &Drawing, line: &Stroke, id: &str) -> bool {
    let strip = picture.log(id).rect;
    (strip.x..=strip.right()).contains(&line.end.x) && (strip.y - 1.0..=strip.bottom()).contains(&line.end.y)
}

#[test]
fn a_run_without_producers_has_its_pictures() {
    let playback = open("empty-cluster;producers=0;rate=20;racks=3", 5 * SECOND);
    let logs = picture_with_key(&playback, "anna").logs;
    assert_eq!(logs.len(), usize::from(playback.run().focus().partition_count()));
    for size in SIZES {
        for (picture, _) in ClientsPicture::ALL {
            let choices = Choices {
                clients: Some(picture),
                ..Choices::default()
            };
            drawing_with(&playback, ViewId::Clients, size, &choices);
        }
        for view in DRAWN_VIEWS {
            drawing(&playback, view.id, size);
        }
    }
}

#[test]
fn the_strip_counts_all_records_that_workers_have_lost() {
    for seconds in [43, 51] {
        assert!(picture(&open_step("many-workers", 4, (40 + seconds) * SECOND)).says("29 never processed"));
    }
}

#[test]
fn the_line_of_a_redrive_leads_where_the_dead_letters_go() {
    for (to, strip) in [("topic", "lane-0"), ("retry-topic", "retry-1")] {
        let picture = picture(&open(&format!("retry-topics;redrive.to={to}"), 64 * SECOND));
        let lines = strokes(&picture, "redrive");
        assert!(lines.len() == 1 && ends_on(&picture, &lines[0], strip), "{to}");
    }
}

#[test]
fn keys_are_hashed_with_the_partition_count_that_the_producers_know() {
    let link = "empty-cluster;rate=20;metadata.max.age.ms=20000;@5=add-partitions:4";
    for (seconds, count, step) in [(10, 3, "mod 3 = 1, stale metadata for 1"), (30, 4, "mod 4 = 3, P3.")] {
        let picture = picture_with_key(&open(link, seconds * SECOND), "anna");
        assert!(picture.says(&format!("hash mod {count}")));
        let chain = &picture.hotspot("flow-hash").description;
        assert!(chain.contains(step), "{chain}");
    }
}

#[test]
fn a_key_is_hashed_as_soon_as_the_records_have_keys_again() {
    let playback = open("empty-cluster;rate=12;key=none;@10=key:subject", 10_300_000);
    assert!(picture(&playback).hotspot("flow-hash").description.contains("mod 3 ="));
}

#[test]
fn a_phone_has_the_whole_calculation_and_the_keys_in_their_order() {
    let playback = open_step("keys-and-partitions", 1, 5 * SECOND);
    let picture = drawing(&playback, ViewId::Flow, (390.0, 198.0));
    assert!(picture.says("mod 4 = 1") && picture.says("P1"), "{:?}", picture.texts());

    let world = playback.run().focus();
    let y_of = |key| {
        picture
            .hotspot(&format!("key-{}", world.dictionary().key_text(key)))
            .rect
            .y
    };
    assert!(world.keys().iter().copied().map(y_of).is_sorted());
}

#[test]
fn two_groups_are_two_cursors_on_one_strip() {
    let picture = picture(&open_step("kafka-in-one-picture", 6, 26 * SECOND));
    let [billing, shipping] = &strokes(&picture, "lines-0")[..] else {
        panic!("P0 lacks two lines")
    };
    assert_eq!(picture.logs.len(), 2);
    assert!(shipping.start.x < billing.start.x && billing.end.y < shipping.end.y);
}

//! Plays the lessons of the view, and asks the picture what it shows.

use crate::choices::{Choices, ClientsPicture};
use crate::drawing::Drawing;
use crate::drawing::tests::{drawing, drawing_with};
use crate::playing::{SIZES, WIDE, open};
use partitura_draw::{Ink, Shape};
use partitura_lesson::ViewId;

fn at(lesson: &str, second: u64) -> Drawing {
    drawing(&open(lesson, second * 1_000_000), ViewId::Clients, WIDE)
}

/// The widths of the bands of one colour.
fn widths(scene: &Drawing, is_ink: impl Fn(Ink) -> bool) -> Vec<f64> {
    let strokes = scene.layers[0].shapes.iter().filter_map(|shape| match shape {
        Shape::Painted(_, paint) => paint.stroke,
        _ => None,
    });
    strokes
        .filter(|(ink, _)| is_ink(*ink))
        .map(|(_, width)| width)
        .collect()
}

#[test]
fn reads_leave_their_zone_until_the_consumers_name_it() {
    let crossing = |second| widths(&at("read-from-follower", second), |ink| ink == Ink::Warn).len();
    assert_eq!((crossing(9), crossing(20)), (5, 3));
}

#[test]
fn a_quota_makes_the_band_of_its_client_thin() {
    let widest = |second| {
        widths(&at("noisy-client", second), |_| true)
            .into_iter()
            .fold(0.0, f64::max)
    };
    assert!(widest(36) < widest(16) / 2.0, "{} {}", widest(36), widest(16));
}

#[test]
fn at_most_one_producer_has_the_key_of_an_id() {
    let writing = |second| {
        let sentences = at("one-id-twice", second).sentences;
        sentences
            .iter()
            .filter(|sentence| sentence.ends_with(": writes."))
            .count()
    };
    assert_eq!((writing(9), writing(38)), (1, 2));
    assert!((14..20).all(|second| writing(second) <= 1));
}

#[test]
fn a_picture_that_the_run_has_nothing_for_says_so() {
    let playback = open("backpressure", 5_000_000);
    let sentences = |picture| {
        let choices = Choices {
            clients: Some(picture),
            ..Choices::default()
        };
        drawing_with(&playback, ViewId::Clients, SIZES[2], &choices)
            .sentences
            .join(" ")
    };
    assert!(sentences(ClientsPicture::Zones).contains("no racks"));
    assert!(sentences(ClientsPicture::TransactionalIds).contains("No producer"));
    assert!(sentences(ClientsPicture::Quotas).contains("measurements has no quota"));
}

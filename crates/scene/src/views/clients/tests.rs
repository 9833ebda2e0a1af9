//! Plays the lessons of the view, and asks the picture what it shows.

use super::{ClientsPicture, ClientsScene};
use crate::playing::{open, open_step};
use crate::shown::ShownRun;
use partitura_draw::{Ink, Rect, Shape};
use partitura_lesson::{BUILT_IN, Scenario};
use partitura_run::Side;
use partitura_run::playback::Playback;

/// The room for the picture in windows of 1440 × 900, 1280 × 720 and 390 × 844.
const SIZES: [(f64, f64); 3] = [(1050.0, 580.0), (890.0, 410.0), (390.0, 245.0)];

fn scene(playback: &Playback, picture: Option<ClientsPicture>, size: (f64, f64)) -> ClientsScene {
    let shown = ShownRun::from_playback(playback, Side::Left, true, &ShownRun::default());
    ClientsScene::new(playback, Side::Left, &shown, picture, size)
}

fn at(lesson: &str, second: u64) -> ClientsScene {
    scene(&open(lesson, second * 1_000_000), None, SIZES[0])
}

/// The widths of the bands of one colour.
fn widths(scene: &ClientsScene, is_ink: impl Fn(Ink) -> bool) -> Vec<f64> {
    let strokes = scene.bands.iter().filter_map(|shape| match shape {
        Shape::Figure(_, paint) => paint.stroke,
        _ => None,
    });
    strokes
        .filter(|(ink, _)| is_ink(*ink))
        .map(|(_, width)| width)
        .collect()
}

#[test]
fn no_two_texts_overlap_in_any_step_and_none_is_cut_off() {
    let mut faults = Vec::new();
    let lessons = BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id));
    for lesson in lessons.filter(|lesson| lesson.view == Some("clients")) {
        for (step, number) in lesson.steps.iter().zip(1..) {
            let playback = open_step(&lesson.id, number, step.at_us + 1_000_000);
            for scene in SIZES.map(|size| scene(&playback, None, size)) {
                let sheet = Rect::new(0.0, 0.0, scene.size.0, scene.size.1);
                let texts = scene.shapes.iter().filter_map(|shape| match shape {
                    Shape::Text(label) => Some((label.bounds(), &label.text)),
                    _ => None,
                });
                let texts: Vec<_> = texts.collect();
                for (place, (rect, text)) in texts.iter().enumerate() {
                    let is_covered = texts[..place].iter().any(|(other, _)| other.overlaps(rect));
                    if is_covered || !sheet.contains(rect) || text.ends_with('…') {
                        faults.push(format!("{} {number} {:?}: {text}", lesson.id, scene.size));
                    }
                }
            }
        }
    }
    assert_eq!(faults, [""; 0]);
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
    let sentences = |picture| scene(&playback, Some(picture), SIZES[2]).sentences.join(" ");
    assert!(sentences(ClientsPicture::Zones).contains("no racks"));
    assert!(sentences(ClientsPicture::TransactionalIds).contains("No producer"));
    assert!(sentences(ClientsPicture::Quotas).contains("measurements has no quota"));
}

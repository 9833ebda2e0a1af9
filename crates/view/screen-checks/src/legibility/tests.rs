//! Shows that the check finds each kind of fault, and runs it on the lessons.

use super::faults;
use partitura_draw::{Ink, PathData, Rect, Shape, StaticPicture, text_at};
use partitura_lesson::{BUILT_IN, Scenario};
use partitura_scene::lesson::still::{PHONE_SIZE, PROJECTOR_SIZE, StepPictures};
use rayon::prelude::*;

/// The size of a lesson's picture in a window of 1920 × 1080.
const LARGE_SIZE: (f64, f64) = (1440.0, 880.0);

fn faults_of(shapes: Vec<Shape>) -> Vec<String> {
    faults(&StaticPicture {
        size: (200.0, 100.0),
        shapes,
        description: String::new(),
    })
}

#[test]
fn each_kind_of_fault_is_found() {
    let text = |x, text: &str| Ink::Text.text(text_at(x, 50.0, 14.0, text));
    let chip = |width| Ink::Cell.fill().rect(Rect::new(8.0, 40.0, width, 20.0), 4.0);
    let line = || {
        Ink::Edge
            .stroke(1.0)
            .path(PathData::lines(&[(30.0, 0.0), (35.0, 100.0)]))
    };
    assert!(faults_of(vec![line(), chip(60.0), text(10.0, "book#3"), text(70.0, "pen")]).is_empty());
    let cases = [
        (vec![chip(40.0), text(10.0, "book#3")], "leaves its shape"),
        (vec![text(10.0, "book#3"), chip(20.0)], "touches another shape"),
        (vec![chip(60.0), line(), text(10.0, "book#3")], "is crossed by a line"),
        (vec![text(40.0, "pen"), text(10.0, "book#3")], "overlaps \"pen\""),
        (vec![text(-8.0, "book#3")], "is cut by the edge"),
    ];
    for (shapes, fault) in cases {
        assert_eq!(faults_of(shapes), [format!("\"book#3\" {fault}")]);
    }
}

#[test]
fn each_clip_ends_on_a_legible_picture() {
    let of_lesson = |(id, _): &(&str, &str)| {
        let lesson = Scenario::built_in(id).unwrap();
        let steps = lesson.steps.len();
        let mut pictures = StepPictures::new(lesson).unwrap();
        let mut all = Vec::new();
        for step in 0..steps {
            pictures.play(step);
            let view = pictures.playback().step_view().name();
            for size in [PHONE_SIZE, PROJECTOR_SIZE, LARGE_SIZE] {
                let found = pictures.picture(size).map_or_default(|picture| faults(&picture));
                all.extend(
                    found
                        .iter()
                        .map(|fault| format!("{view} {id} {} at {}: {fault}", step + 1, size.0)),
                );
            }
        }
        all
    };
    let all: Vec<String> = BUILT_IN.par_iter().flat_map(of_lesson).collect();
    assert!(all.is_empty(), "{}", all.join("\n"));
}

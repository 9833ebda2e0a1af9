//! Blends made-up drawings.

use super::*;
use crate::{Ink, Outline, Placement, Point, Route, Scale, Transit, text_at};

const TICK_US: u64 = 100_000;
const WIDTH: f64 = 400.0;

/// Returns the frames at 60 Hz of one drawing for each tick, up to the time at which they come to rest.
fn frames(drawings: Vec<Vec<Shape>>) -> Vec<Vec<FrameShape>> {
    let mut animation = Animation::default();
    let mut frames = Vec::new();
    let count = drawings.len() as u64;
    let mut drawings = drawings.into_iter();
    for tick in 0..count + 4 {
        if let Some(shapes) = drawings.next() {
            let id = "all".to_owned();
            animation.add(tick * TICK_US, WIDTH, &[Layer { id, shapes }], Transition::Step);
        }
        frames.extend((0..6).map(|frame| animation.frame(tick * TICK_US + frame * TICK_US / 6)));
    }
    assert!(animation.is_at_rest((count + 3) * TICK_US));
    frames
}

#[test]
fn the_key_of_a_frame_tells_of_a_change_however_late_it_is_asked() {
    let mut animation = Animation::default();
    let mut key_after = |tick: u64, x: f64| {
        let (id, shapes) = ("all".to_owned(), vec![dot(x, 0.0)]);
        animation.add(tick * TICK_US, WIDTH, &[Layer { id, shapes }], Transition::Step);
        animation.frame_key(100 * TICK_US)
    };
    let first = key_after(0, 0.0);
    assert_eq!(key_after(1, 0.0), first);
    key_after(2, 9.0);
    // A painter that has missed the whole move still learns of it.
    let moved = key_after(20, 9.0);
    assert!(moved != first && moved.is_at_rest());
    assert!(!animation.frame_key(3 * TICK_US).is_at_rest());
}

fn dot(x: f64, y: f64) -> Shape {
    Ink::Text.fill().circle(Point::new(x, y), 3.0)
}

fn centre(one: &FrameShape) -> Point {
    match &*one.shape {
        Shape::Painted(Outline::Circle(centre, _), _) => *centre,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_change_is_one_smooth_movement() {
    let xs = frames(vec![vec![dot(0.0, 0.0)], vec![dot(100.0, 0.0)]]);
    let xs = Vec::from_iter(xs.iter().map(|frame| centre(&frame[0]).x));
    assert_eq!((xs[6], xs[18], xs[30]), (0.0, 50.0, 100.0));
    assert!(
        xs.windows(2).all(|pair| (0.0..6.5).contains(&(pair[1] - pair[0]))),
        "{xs:?}"
    );
}

#[test]
fn a_new_shape_does_not_push_the_others_along() {
    let [first, second, third] = [10.0, 50.0, 90.0].map(|x| dot(x, 0.0));
    for frame in frames(vec![vec![second.clone(), third.clone()], vec![first, second, third]]) {
        assert!(frame.iter().all(|one| [10.0, 50.0, 90.0].contains(&centre(one).x)));
    }
}

#[test]
fn two_texts_are_never_on_top_of_each_other() {
    let texts = ["lag 9", "lag 10", "lag 1 000", "1k", "1k", "1k", "1k", "caught up"];
    let drawings = texts.map(|text| vec![Ink::Text.text(text_at(0.0, 0.0, 13.0, text))]);
    let frames = frames(drawings.to_vec());
    assert!(frames.iter().all(|frame| frame.len() <= 1));
    assert_eq!(frames[12][0].opacity, 1.0, "a count does not fade");
    for pair in frames.windows(2) {
        let [before, after] = [0, 1].map(|index| pair[index].first().map_or(0.0, |one| one.opacity));
        assert!((after - before).abs() <= 0.1, "{before} to {after}");
    }
}

#[test]
fn cells_stay_one_pitch_apart_while_they_come_and_go() {
    let strip = |end: u32| {
        let scale = Scale {
            clip: Rect::new(0.0, 0.0, 100.0, 10.0),
            origin: 100.0 - 20.0 * f64::from(end),
            pitch: 20.0,
        };
        let cell = |offset| {
            Shape::group(
                offset,
                Placement::Layout,
                vec![dot(scale.origin + 20.0 * f64::from(offset), 0.0)],
            )
        };
        vec![Shape::group(
            0,
            Placement::Strip(scale),
            (end - 6..end).map(cell).collect(),
        )]
    };
    for frame in frames([10, 11, 11, 13, 14, 14, 15].map(strip).to_vec()) {
        let mut xs = Vec::from_iter(frame.iter().map(|one| centre(one).x));
        xs.sort_by(f64::total_cmp);
        assert!(
            xs.windows(2).all(|pair| (pair[1] - pair[0] - 20.0).abs() < 1e-6),
            "{xs:?}"
        );
    }
}

#[test]
fn a_travelling_shape_does_not_cut_the_corner_of_its_route() {
    let route = Rc::new(Route::new(
        [(0.0, 0.0), (100.0, 0.0), (100.0, 100.0)].map(|(x, y)| Point::new(x, y)),
    ));
    let at = |step: u8| {
        let transit = Transit {
            route: route.clone(),
            distance: 40.0 * f64::from(step),
            is_departing: false,
        };
        let at = route.at(transit.distance);
        vec![Shape::group(0, Placement::Route(transit), vec![dot(at.x, at.y)])]
    };
    for frame in frames((0..=5).map(at).collect()) {
        let at = centre(&frame[0]);
        assert!(at.y.abs() < 1e-6 || (at.x - 100.0).abs() < 1e-6, "{at:?}");
    }
}

#[test]
fn the_backdrop_has_the_still_shapes_that_no_moving_one_lies_under() {
    let card = |x: f64| Ink::Text.fill().rect(Rect::new(x, 0.0, 20.0, 20.0), 0.0);
    // The dot passes over the first card, and later under the second.
    let drawing = |tick: u32| vec![card(0.0), dot(5.0 * f64::from(tick), 10.0), card(150.0)];
    let mut backdrop = Backdrop::default();
    let mut sizes = Vec::new();
    for (frame, shapes) in (0..).zip(frames((0..60).map(drawing).collect())) {
        let repaint = backdrop.split(&shapes, frame * TICK_US / 6);
        sizes.extend(repaint.backdrop.map(|shapes| shapes.len()));
        let is_under_the_card = (147.1..172.9).contains(&centre(&shapes[1]).x);
        assert_eq!(sizes.last().unwrap_or(&0) + repaint.foreground.len(), 3);
        assert!(!is_under_the_card || repaint.foreground.len() == 2, "frame {frame}");
    }
    assert_eq!(sizes, [2, 1, 2]);
}

//! A lesson has one scale, and a free run changes its scale rarely, in one direction, and says so.

use super::*;
use crate::drawing::film::{Film, lesson_steps};
use crate::lesson::still::{PHONE_SIZE, PROJECTOR_SIZE};
use partitura_draw::{Ink, Placement, Segment, id_of};
use partitura_lesson::Speed;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;

/// Returns the area of the solid squares of a strip, as they are painted.
fn solid_area(picture: &Drawing, id: &str) -> f64 {
    let mut area = 0.0;
    for shape in picture.shapes_of(&format!("{id}-records")) {
        if let Shape::Painted(Outline::Path(path), paint) = shape
            && matches!(paint.fill, Some(Ink::Key(_)))
        {
            for segment in path.segments() {
                if let Segment::Box(square, _) = segment {
                    area += square.w * square.h;
                }
            }
        }
    }
    area
}

#[test]
fn twice_the_backlog_covers_nearly_twice_the_area_in_any_step() {
    for size in [PHONE_SIZE, PROJECTOR_SIZE] {
        let mut seen: Vec<(u64, f64)> = Vec::new();
        for step in 1..=5 {
            Film::of_step("hot-partition", step, size).play_clip(|film| {
                let lag = film.drawing.hotspot("lane-2").value.unwrap();
                seen.push((lag, solid_area(&film.drawing, "lane-2")));
            });
        }
        seen.retain(|(lag, _)| *lag >= 20);
        assert!(seen.iter().any(|(lag, _)| *lag > 250));
        for (lag, area) in &seen {
            let too_small = seen.iter().find(|longer| longer.0 >= 2 * lag && longer.1 < 1.8 * area);
            assert_eq!(too_small, None, "{lag} records have {area:.0} px² at {size:?}");
        }
    }
}

/// The scale of a lesson comes from an estimate of its layout, which must stay close to the layout.
#[test]
fn a_lessons_strips_hold_about_its_axis() {
    let mut all = Vec::new();
    for (id, _) in partitura_lesson::BUILT_IN {
        let lesson = partitura_lesson::Scenario::built_in(id).unwrap();
        let Some(axis) = lesson.lag_axis else { continue };
        for size in [PHONE_SIZE, PROJECTOR_SIZE] {
            let mut capacities = Vec::new();
            for step in 1..=lesson.steps.len() {
                let film = Film::of_step(id, step, size);
                let mut logs = film.drawing.logs.iter();
                capacities.extend(logs.find_map(|log| Some(log.strip.squares?.capacity(log.rect.w))));
            }
            all.extend(capacities.into_iter().min().map(|least| (id, size, axis, least)));
        }
    }
    assert!(all.len() > 2);
    assert!(
        all.iter()
            .all(|(.., axis, least)| (axis * 3 / 4..3 * axis).contains(least)),
        "{all:?}"
    );
}

#[test]
fn the_rows_and_the_cursors_stand_still_while_a_backlog_grows() {
    let mut places = Vec::new();
    for step in 1..=3 {
        Film::of_step("hot-partition", step, PHONE_SIZE).play_clip(|film| {
            let cursors = strokes(&film.drawing, "lines-").into_iter().map(|line| line.start);
            let strips = film.drawing.logs.iter().map(|log| log.rect);
            places.push(format!("{:.1?}", Vec::from_iter(strips.zip(cursors))));
        });
    }
    places.dedup();
    assert_eq!(places.len(), 1, "{places:#?}");
}

#[test]
fn a_square_lands_in_the_place_that_it_then_has() {
    let mut last: Vec<(_, Point)> = Vec::new();
    let mut landed = 0;
    Film::of_step("hot-partition", 1, PROJECTOR_SIZE).play_clip(|film| {
        let log = film.drawing.log("lane-2");
        for (offset, goal) in std::mem::take(&mut last) {
            let Some((_, square, _)) = log.squares.iter().find(|(record, ..)| record.offset == offset) else {
                continue;
            };
            // The columns can scroll by one between two drawings.
            let Point { x, y } = square.centre();
            assert!((y - goal.y).abs() < 1e-6 && (x - goal.x).abs() < 2.0 * square.w);
            landed += 1;
        }
        let run = film.playback.run();
        for arrival in run
            .arrivals()
            .unwrap_or_default()
            .iter()
            .filter(|one| one.partition == 2)
        {
            let id = id_of((0_u64, arrival.at_us, arrival.record));
            let dots = film.drawing.layers.iter().filter(|layer| layer.id == "dots");
            for shape in dots.flat_map(|layer| &layer.shapes) {
                if let Shape::Group(group) = shape
                    && group.id == id_of(id)
                    && let Placement::Route(transit) = &group.placement
                {
                    last.push((arrival.offset, transit.route.at(f64::INFINITY)));
                }
            }
        }
    });
    assert!(landed > 30, "{landed}");
}

#[test]
fn a_backlog_that_outgrows_the_axis_changes_all_rows_once_and_is_announced() {
    let mut film = Film::of_stage(PROJECTOR_SIZE);
    let mut scales = Vec::new();
    for (preset, seconds) in [(Preset::ALL[0], 12), (Preset::Salt, 25)] {
        film.press(Intent::Try(preset));
        for _ in 0..10 * seconds {
            film.wait(SECOND / 10);
            let of_rows = Vec::from_iter(film.drawing.logs.iter().map(|log| log.strip.squares.unwrap().records));
            assert!(of_rows.iter().all(|records| *records == of_rows[0]));
            scales.push((of_rows[0], film.drawing.says("one square is 10 records")));
        }
    }
    scales.dedup();
    assert_eq!(scales, [(1, false), (10, true)]);
}

#[test]
fn twelve_partitions_eight_salts_two_groups_and_long_keys_stay_readable() {
    let long = "own.keys=customer-0001-eu-west,customer-0002-eu-west,customer-0003-us-east";
    for settings in ["partitions=12", "key=salt:8:anna", "more.groups=shipping:1", long] {
        let mut playback = open(
            &format!("empty-cluster;rate=60;processing.ms=30;keys=hot:70;{settings}"),
            9 * SECOND,
        );
        playback.execute(Intent::Speed(Speed::Permille(1_000)));
        for size in [(390.0, 420.0), PROJECTOR_SIZE] {
            let picture = drawing(&playback, ViewId::Flow, size);
            assert_eq!(picture.faults(), [""; 0], "{settings} at {size:?}");
            assert_eq!(
                picture.logs.len(),
                usize::from(playback.run().focus().partition_count())
            );
            for log in &picture.logs {
                let lag = picture.hotspot(&log.id).value.unwrap().to_string();
                let numbers = picture.shapes_of(&format!("{}-marks", log.id));
                assert!(
                    numbers
                        .iter()
                        .any(|shape| matches!(shape, Shape::Text(label) if label.text == lag))
                );
            }
            let squares = picture.logs.iter().flat_map(|log| &log.squares);
            assert!(squares.map(|(_, square, _)| square.w).reduce(f64::min) > Some(3.5));
        }
    }
}

#[test]
fn the_fullest_picture_keeps_its_strips_on_the_narrowest_phone() {
    let link = "empty-cluster;rate=60;workers=4;failure.policy=retry-topics;dead.letters=on;key=salt:4:anna";
    let picture = drawing(&open(link, 9 * SECOND), ViewId::Flow, (320.0, 420.0));
    assert_eq!(picture.faults(), [""; 0]);
    let widths = Vec::from_iter(picture.logs.iter().map(|log| log.rect.w));
    assert!(widths.iter().all(|width| *width >= 40.0), "{widths:?}");
}

mod sweep {
    use super::*;
    use partitura_lesson::{Ask, Scenario};
    use partitura_run::controls::guess::GivenAnswer;

    /// The pitch of the squares and the records in each; `None` for tiles.
    type Scale = Option<(f64, u64)>;

    /// Plays a clip, after `answer` if there is one, and returns the scales that it has had.
    fn scales(lesson: &str, step: usize, answer: Option<usize>, size: (f64, f64)) -> Vec<Scale> {
        let mut film = Film::of_step(lesson, step, size);
        match answer {
            Some(index) => film.press(Intent::Answer(GivenAnswer::Choice(index))),
            None => film.start_clip(),
        }
        let mut scales = Vec::new();
        while film.playback.is_playing() || film.playback.is_seeking() {
            film.wait(SECOND / 10);
            let log = film.drawing.logs.iter().find(|log| log.id.starts_with("lane-"));
            scales.extend(log.map(|log| log.strip.squares.map(|squares| (squares.pitch, squares.records))));
        }
        scales
    }

    #[test]
    fn each_lesson_has_one_scale_after_any_answer_and_turns_to_squares_at_most_once() {
        let mut faults = Vec::new();
        for steps in Vec::from_iter(lesson_steps()).chunk_by(|a, b| a.0 == b.0) {
            let lesson = Scenario::built_in(steps[0].0).unwrap();
            for size in [PHONE_SIZE, PROJECTOR_SIZE] {
                let mut all = Vec::new();
                for (number, step) in (1..).zip(&lesson.steps).filter(|(_, step)| step.view == Some("flow")) {
                    let choices = step.ask.iter().flat_map(Ask::choices).count();
                    let answers = (0..choices).map(Some).chain([None]);
                    let mut of_step = Vec::from_iter(answers.flat_map(|one| scales(&lesson.id, number, one, size)));
                    of_step.dedup();
                    if of_step.len() > 1 {
                        faults.push(format!("{} {number} at {size:?}: {of_step:.1?}", lesson.id));
                    }
                    all.extend(of_step);
                }
                all.dedup();
                if all.iter().flatten().count() > 1 {
                    faults.push(format!("{} at {size:?}: {all:.1?}", lesson.id));
                }
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}

//! The frames of the lessons and the stage are smooth, on a phone and on a projector.

use super::film::{Film, SECOND, STAGE_ACTIONS, lesson_steps, story_steps};
use crate::lesson::still::{PHONE_SIZE, PROJECTOR_SIZE};
use partitura_draw::{FrameShape, Ink, Outline, Point, RecordLook, Rect, Segment, Shape};
use partitura_lesson::STORY;
use partitura_run::controls::intent::Intent;
use std::collections::BTreeMap;

const SIZES: [(f64, f64); 2] = [PHONE_SIZE, PROJECTOR_SIZE];
/// The most that a shape may move in a frame, as a share of the picture's width, and that its opacity may change.
const MAX_MOVE: f64 = 0.04;
const MAX_FADE: f64 = 0.1;
/// The highest mean speed of a strip, in pixels per second.
const MAX_SCROLL: f64 = 200.0;

/// Returns some points on a shape.
fn points(shape: &Shape) -> Vec<Point> {
    match shape {
        Shape::Painted(Outline::Rect(rect, _), _) => {
            vec![Point::new(rect.x, rect.y), Point::new(rect.right(), rect.bottom())]
        }
        Shape::Painted(Outline::Circle(centre, _), _) => vec![*centre],
        Shape::Painted(Outline::Path(path), _) => path.start().into_iter().chain(path.end()).collect(),
        Shape::Text(label) => vec![label.at],
        Shape::Group(_) => unreachable!("a frame has no groups"),
    }
}

/// Whether the shape is the stripes of a band or a path of squares, which get more and fewer outside its visible part.
fn is_band(one: &FrameShape) -> bool {
    let is_box = |segment| matches!(segment, &Segment::Box(_, 0.0));
    one.clip.is_some()
        && matches!(&*one.shape, Shape::Painted(Outline::Path(path), _) if path.segments().iter().all(is_box))
}

fn is_visible(one: &FrameShape) -> bool {
    let is_inside = |clip: Rect| {
        points(&one.shape)
            .iter()
            .all(|point| (clip.x..=clip.right()).contains(&point.x))
    };
    one.clip.is_none_or(is_inside) && !is_band(one)
}

/// Returns the bounds of a shape that is the box of a cell.
fn cell(one: &FrameShape) -> Option<Rect> {
    match &*one.shape {
        Shape::Painted(Outline::Rect(rect, _), paint) if matches!(paint.fill, Some(Ink::Key(_) | Ink::Read(_))) => {
            one.clip.map(|_| *rect)
        }
        _ => None,
    }
}

/// Checks the frames of one clip or action against the rules.
#[derive(Default)]
pub(super) struct Judge {
    before: BTreeMap<u64, FrameShape>,
    /// How far each strip has scrolled in all, by its y.
    scrolled: BTreeMap<i32, f64>,
    drawn_us: u64,
    /// Whether a backlog must be as long as its lag, which a clip of the story and the stage promise.
    checks_backlog: bool,
    frames: u32,
    faults: Vec<String>,
}

impl Judge {
    pub(super) fn look(&mut self, film: &Film, frame: &[FrameShape]) {
        let width = film.drawing.size.0;
        let mut faults = Vec::new();
        let now: BTreeMap<u64, FrameShape> = frame.iter().map(|one| (one.id, one.clone())).collect();
        let mut scrolled = BTreeMap::new();
        for one in self
            .before
            .values()
            .chain(frame)
            .filter(|one| self.frames > 0 && is_visible(one))
        {
            let [before, after] = [&self.before, &now].map(|all| all.get(&one.id));
            let [from, to] = [before, after].map(|one| one.map_or(0.0, |one| one.opacity));
            if (to - from).abs() > MAX_FADE {
                faults.push(format!("fades from {from:.2} to {to:.2}: {:?}", one.shape));
            }
            let Some((before, after)) = before.zip(after) else {
                continue;
            };
            let moves = points(&before.shape).into_iter().zip(points(&after.shape));
            let moved = moves.map(|(from, to)| from.distance(to)).fold(0.0, f64::max);
            if moved > MAX_MOVE * width {
                faults.push(format!(
                    "moves {moved:.0} px at opacity {to:.2}: {:?}",
                    points(&one.shape)
                ));
            }

            // While the layout moves a strip or zooms, its cells can go either way.
            let is_in_place = before
                .clip
                .zip(after.clip)
                .is_some_and(|(from, to)| (from.x - to.x).abs() < 1e-6);
            if let Some((from, to)) = cell(before)
                .zip(cell(after))
                .filter(|(from, to)| is_in_place && (from.w - to.w).abs() < 1e-6)
            {
                scrolled.insert(to.centre().y as i32, from.x - to.x);
                faults.extend((to.x > from.x + 1e-6).then(|| format!("a cell moves right: {to:?}")));
            }
        }
        scrolled
            .into_iter()
            .for_each(|(y, pixels)| *self.scrolled.entry(y).or_default() += pixels);
        faults.extend(uneven_cells(frame));
        if self.checks_backlog {
            faults.extend(self.short_backlog(film));
        }

        let at_us = film.playback.run().now();
        self.faults.extend(
            faults
                .into_iter()
                .take(1)
                .map(|fault| format!("at {at_us} µs: {fault}")),
        );
        (self.before, self.frames) = (now, self.frames + 1);
    }

    /// Describes a partition whose squares do not show its lag, or leave its strip.
    fn short_backlog(&mut self, film: &Film) -> Option<String> {
        if std::mem::replace(&mut self.drawn_us, film.drawn_us) == film.drawn_us {
            return None;
        }
        let mut fault = None;
        for log in film.drawing.logs.iter().filter(|log| log.id.starts_with("lane-")) {
            let (strip, lag) = (&log.strip, film.drawing.hotspot(&log.id).value?);
            let Some(squares) = strip.squares else { continue };
            let unread = log.squares.iter().filter(|(.., look)| *look != RecordLook::Read);
            let shown = unread.filter(|(_, square, _)| strip.rect.contains(square)).count() as u64;
            // The square that the cursor is in counts as read.
            if (shown + 1) * squares.records <= lag {
                fault = Some(format!("a lag of {lag} in {} has {shown} squares", log.id));
            }
        }
        fault
    }

    pub(super) fn finish(mut self, name: &str) -> Option<String> {
        let speed = 60.0 * self.scrolled.values().copied().fold(0.0, f64::max) / f64::from(self.frames);
        self.faults
            .extend((speed > MAX_SCROLL).then(|| format!("a strip scrolls at {speed:.0} px/s")));
        let first = self.faults.first()?;
        Some(format!("{name}: {} faults, first {first}", self.faults.len()))
    }
}

/// Describes a strip whose cells are not a whole number of pitches apart.
fn uneven_cells(frame: &[FrameShape]) -> Option<String> {
    let mut strips: BTreeMap<u64, Vec<Rect>> = BTreeMap::new();
    for one in frame {
        if let Some((strip, cell)) = one.strip.zip(cell(one)).filter(|_| is_visible(one)) {
            strips.entry(strip).or_default().push(cell);
        }
    }
    strips.into_values().find_map(|mut cells| {
        cells.sort_by(|a, b| a.centre().x.total_cmp(&b.centre().x));
        let gaps = Vec::from_iter(cells.windows(2).map(|pair| pair[1].centre().x - pair[0].centre().x));
        // A named record or a marker leaves a gap, so no two cells may be neighbours.
        let least = gaps.iter().copied().filter(|gap| *gap > 1.0).reduce(f64::min)?;
        let pitch = least / (least / cells[0].w).floor().max(1.0);
        let is_even = |gap: &f64| (gap - (gap / pitch).round() * pitch).abs() <= 0.5;
        (!gaps.iter().all(is_even)).then(|| format!("cells are {gaps:.1?} apart"))
    })
}

/// Plays a step's clip at 60 frames a second, until its picture is at rest.
fn faults_of_clip(lesson: &str, step: usize, size: (f64, f64)) -> Option<String> {
    let mut film = Film::of_step(lesson, step, size);
    let mut judge = Judge {
        checks_backlog: true,
        ..Judge::default()
    };
    judge.look(&film, &film.frame());
    film.start_clip();
    while film.playback.is_playing() || !film.animator.is_at_rest(film.now_us) {
        let frame = film.next_frame(60);
        judge.look(&film, &frame);
    }
    judge.finish(&format!("{lesson} {step} at {size:?}"))
}

/// Plays on for `seconds` at `hz`, and returns the frame at each half second.
fn half_seconds(film: &mut Film, seconds: u64, hz: u64) -> Vec<Vec<Point>> {
    let mut frames = Vec::new();
    while (frames.len() as u64) < 2 * seconds {
        film.skip_frame(hz);
        if film.now_us.is_multiple_of(SECOND / 2) {
            frames.push(film.frame().iter().flat_map(|one| points(&one.shape)).collect());
        }
    }
    frames
}

fn assert_same_frames([slow, usual, fast]: [Vec<Vec<Point>>; 3], name: &str) {
    for (index, frame) in usual.iter().enumerate() {
        for other in [&slow[index], &fast[index]] {
            let is_same = frame.len() == other.len() && frame.iter().zip(other).all(|(a, b)| a.distance(*b) <= 0.01);
            assert!(is_same, "{name}, after {} half seconds", index + 1);
        }
    }
}

fn assert_same_at_any_frame_rate(lesson: &str, step: usize, size: (f64, f64), seconds: u64) {
    let frames = [20, 60, 144].map(|hz| {
        let mut film = Film::of_step(lesson, step, size);
        film.wait(SECOND - film.now_us);
        film.start_clip();
        half_seconds(&mut film, seconds, hz)
    });
    assert_same_frames(frames, &format!("{lesson} {step}"));
}

fn assert_a_pause_changes_nothing(film: &mut Film, name: &str) {
    for _ in 0..12 {
        film.wait(SECOND / 10);
    }
    if !film.playback.is_playing() || film.playback.seek().is_some() {
        return;
    }
    let playing = film.drawing.clone();
    film.press(Intent::TogglePlay);
    assert!(
        playing.layers == film.drawing.layers && playing.tiles == film.drawing.tiles,
        "{name}"
    );
    (0..25).for_each(|_| film.wait(SECOND / 50));
    assert!(film.animator.is_at_rest(film.now_us), "{name}");
}

#[test]
fn the_frames_do_not_depend_on_the_frame_rate() {
    assert_same_at_any_frame_rate("hot-partition", 1, PHONE_SIZE, 2);
}

#[test]
fn a_pause_changes_nothing_and_all_motion_ends_within_half_a_second() {
    for (lesson, step) in [("hot-partition", 2), ("keys-and-partitions", 3), ("broker-dies", 2)] {
        let mut film = Film::of_step(lesson, step, PHONE_SIZE);
        film.start_clip();
        assert_a_pause_changes_nothing(&mut film, lesson);
    }
    assert_a_pause_changes_nothing(&mut Film::of_stage(PHONE_SIZE), "the stage");
}

#[test]
fn a_clip_moves_smoothly() {
    assert_eq!(faults_of_clip("hot-partition", 1, PHONE_SIZE), None);
}

mod sweep {
    use super::*;

    #[test]
    fn each_clip_of_the_story_moves_smoothly() {
        let clips = story_steps().flat_map(|(lesson, step)| SIZES.map(|size| (lesson, step, size)));
        let faults = Vec::from_iter(clips.filter_map(|(lesson, step, size)| faults_of_clip(lesson, step, size)));
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }

    #[test]
    fn no_clip_depends_on_the_frame_rate_or_on_a_pause() {
        for (lesson, step) in lesson_steps() {
            // A clip of the story takes up to 16 s. Of the many others, the beginning must do.
            let seconds = if STORY.contains(&lesson) { 16 } else { 4 };
            assert_same_at_any_frame_rate(lesson, step, PHONE_SIZE, seconds);
            let mut film = Film::of_step(lesson, step, PROJECTOR_SIZE);
            film.start_clip();
            assert_a_pause_changes_nothing(&mut film, &format!("{lesson} {step}"));
        }
    }

    #[test]
    fn no_action_of_the_stage_depends_on_the_frame_rate_or_on_a_pause() {
        for size in SIZES {
            let mut films = [20, 60, 144].map(|hz| (Film::of_stage(size), hz));
            for (preset, seconds) in STAGE_ACTIONS {
                let [slow, usual, fast] = films.each_mut().map(|(film, hz)| {
                    film.wait(film.now_us.next_multiple_of(SECOND / 10) - film.now_us);
                    film.press(Intent::Try(preset));
                    let frames = half_seconds(film, seconds, *hz);
                    assert_a_pause_changes_nothing(film, &format!("{preset:?}"));
                    film.press(Intent::TogglePlay);
                    frames
                });
                assert_same_frames([slow, usual, fast], &format!("{preset:?} at {size:?}"));
            }
        }
    }

    #[test]
    fn each_action_of_the_stage_moves_smoothly() {
        let mut faults = Vec::new();
        for size in SIZES {
            let mut film = Film::of_stage(size);
            for (preset, seconds) in STAGE_ACTIONS {
                assert!(preset.is_offered(film.playback.run()), "{preset:?}");
                let mut judge = Judge {
                    checks_backlog: true,
                    ..Judge::default()
                };
                judge.look(&film, &film.frame());
                film.press(Intent::Try(preset));
                for _ in 0..60 * seconds {
                    let frame = film.next_frame(60);
                    judge.look(&film, &frame);
                }
                faults.extend(judge.finish(&format!("{preset:?} at {size:?}")));
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}

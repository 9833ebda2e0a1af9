//! Causes come first in the story and on the stage: a followed record lands before anything reports it, a press moves
//! something at once, and words stay long enough to be read.

use super::film::{Film, SECOND, STAGE_ACTIONS, lesson_steps, story_steps};
use super::motion_tests::Judge;
use crate::lesson::still::{PHONE_SIZE, PROJECTOR_SIZE};
use crate::palette::record_of;
use partitura_draw::{Animation, FrameShape, Ink, Outline, Rect, Route, Shape, Tile, Verdict, id_of, words};
use partitura_engine::base::NodeId;
use partitura_engine::command::ProcessFault;
use partitura_engine::sim::Command;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use partitura_run::derived::milestone::{About, Milestone, MilestoneStep};
use partitura_run::time::legs::{Leg, Stop};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

const LEG_US: RangeInclusive<u64> = 600_000..=1_200_000;
/// The time from a landing to the texts that report it, and from a press to the first motion.
const REPORT_US: RangeInclusive<u64> = 0..=200_000;
const REACTION_US: u64 = 200_000;
/// The least time between two landings of a record.
const SPACING_US: u64 = 700_000;

const GROWS: &str = "the picture grows to";

/// A frame eases into a stop, so a tile counts as landed once this share of its way is left.
const LANDED_SHARE: f64 = 0.06;

/// A leg as the frames show it. All times are display times.
#[derive(Debug)]
struct Seen {
    leg: Leg,
    left_us: u64,
    /// The first frame in which the tile is at its goal.
    landed_us: Option<u64>,
    /// The time from which the texts show the moment of the event.
    reported_us: Option<u64>,
    goal: Rect,
    length: f64,
    /// The id of the tile's group, and those that its box has had in the frames.
    group: u64,
    boxes: BTreeSet<u64>,
}

/// What a viewer has seen since a press.
#[derive(Default)]
struct Viewing {
    legs: Vec<Seen>,
    /// The texts that are shown, each since when. A number does not make a text new.
    shown: BTreeMap<String, u64>,
    /// When each text has first appeared.
    appeared: BTreeMap<String, u64>,
    /// The words that were shown for less than a second.
    brief: Vec<String>,
    faults: Vec<String>,
    /// Checks the motion of the same frames, because it takes long to play all clips.
    judge: Judge,
}

/// Returns the bounds of a shape that is the coloured box of a tile.
fn tile_box(one: &FrameShape) -> Option<Rect> {
    match &*one.shape {
        Shape::Painted(Outline::Rect(rect, _), _)
            if one
                .shape
                .inks()
                .iter()
                .any(|ink| matches!(ink, Some(Ink::Key(_) | Ink::Read(_)))) =>
        {
            Some(*rect)
        }
        _ => None,
    }
}

impl Viewing {
    /// Makes a `press`, and watches until the picture is at rest, or for `seconds`.
    fn of(film: &mut Film, press: impl FnOnce(&mut Film), seconds: u64) -> Self {
        let mut viewing = Self::default();
        let (pressed_us, size) = (film.now_us, film.drawing.size);
        let look = |frame: &[FrameShape]| Vec::from_iter(frame.iter().map(|one| (one.shape.clone(), one.opacity)));
        let before = look(&film.frame());
        viewing.read(&film.frame(), &film.caption, 0);
        viewing.judge.look(film, &film.frame());

        press(film);
        let mut has_moved = false;
        while film.now_us < pressed_us + seconds * SECOND
            && (film.playback.is_playing() || !film.animator.is_at_rest(film.now_us))
        {
            let frame = film.next_frame(60);
            has_moved |= film.now_us <= pressed_us + REACTION_US && look(&frame) != before;
            viewing.read(&frame, &film.caption, film.now_us);
            viewing.follow(film, &frame);
            viewing.judge.look(film, &frame);
            if film.drawing.size != size && film.playback.is_lesson() {
                viewing.faults.push(format!("{GROWS} {:?}", film.drawing.size));
            }
        }
        if !has_moved {
            viewing.faults.push("nothing moves after the press".to_owned());
        }
        viewing.judge_legs();
        viewing.faults.dedup();
        viewing
    }

    fn of_clip(lesson: &str, step: usize, size: (f64, f64)) -> Self {
        Self::of(&mut Film::of_step(lesson, step, size), Film::start_clip, 60)
    }

    /// Notes the texts of a frame. The letters on a record come and go with it, unlike its name.
    fn read(&mut self, frame: &[FrameShape], caption: &str, now_us: u64) {
        let tiles = BTreeSet::from_iter(frame.iter().filter(|one| tile_box(one).is_some()).map(|one| one.group));
        let mut texts = vec![caption];
        for one in frame.iter().filter(|one| one.clip.is_none() && one.opacity > 0.0) {
            if let Shape::Text(label) = &*one.shape
                && !tiles.contains(&one.group)
            {
                texts.push(&label.text);
            }
        }
        for text in &texts {
            self.appeared.entry(text.replace('\u{a0}', " ")).or_insert(now_us);
            self.shown.entry(words(text)).or_insert(now_us);
        }
        let current = BTreeSet::from_iter(texts.into_iter().map(words));
        for (gone, since_us) in self.shown.extract_if(.., |words, _| !current.contains(words)) {
            if since_us > 0 && now_us - since_us < SECOND && !gone.is_empty() {
                self.brief
                    .push(format!("{gone} for {} ms", (now_us - since_us) / 1_000));
            }
        }
    }

    /// Notes where the followed records are.
    fn follow(&mut self, film: &Film, frame: &[FrameShape]) {
        let run = film.playback.run();
        for leg in run
            .legs()
            .iter()
            .filter(|leg| leg.time.start < film.drawn_moment && film.drawn_moment < leg.time.end)
        {
            let tiles = film
                .drawing
                .tiles
                .iter()
                .filter(|tile| record_of(tile) == Some(leg.record));
            let moving = Vec::from_iter(tiles.clone().filter(|tile| film.animator.is_under_way(tile)));
            let is_followed = |tile: &&Tile| tile.schedule().is_some();
            let Some(tile) = tiles.clone().find(is_followed) else {
                self.faults.push(format!("no tile on the way to {:?}", leg.stop));
                continue;
            };
            if moving.iter().any(|other| other.id != tile.id) || !tile.is_named() {
                self.faults
                    .push(format!("not one named tile on the way to {:?}", leg.stop));
            }
            match self
                .legs
                .iter_mut()
                .find(|seen| (seen.leg.record, seen.leg.time.end) == (leg.record, leg.time.end))
            {
                Some(seen) => seen.goal = tile.rect,
                None => self.legs.push(Seen {
                    leg: leg.clone(),
                    left_us: film.drawn_us,
                    landed_us: None,
                    reported_us: None,
                    goal: tile.rect,
                    length: Route::new(tile.travel.iter().flat_map(|travel| travel.route.clone())).length(),
                    group: id_of(tile.id),
                    boxes: BTreeSet::new(),
                }),
            }
        }

        for seen in &mut self.legs {
            if film.drawn_moment >= seen.leg.held_until_us() {
                seen.reported_us.get_or_insert(film.drawn_us + Animation::TEXT_DELAY_US);
            }
            for one in frame.iter().filter(|one| one.group == seen.group && one.opacity > 0.5) {
                let Some(rect) = tile_box(one).filter(|_| seen.landed_us.is_none()) else {
                    continue;
                };
                seen.boxes.insert(one.id);
                if rect.centre().distance(seen.goal.centre())
                    <= LANDED_SHARE * seen.length.min(0.6 * film.drawing.size.0)
                {
                    seen.landed_us = Some(film.now_us);
                }
            }
        }
    }

    fn judge_legs(&mut self) {
        for (index, seen) in self.legs.iter().enumerate() {
            let Some(reported_us) = seen.reported_us else { continue };
            let mut fault = |text: String| self.faults.push(format!("leg {index} to {:?} {text}", seen.leg.stop));
            let Some(landed_us) = seen.landed_us else {
                fault("does not land".to_owned());
                continue;
            };
            if !LEG_US.contains(&(landed_us - seen.left_us)) {
                fault(format!("takes {} µs", landed_us - seen.left_us));
            }
            // A tile that is held rests for at least the usual spacing in each hold.
            let holds = seen.leg.held.len() as u64;
            let rest_us = holds * SPACING_US..=holds * SECOND + REPORT_US.end();
            if !reported_us
                .checked_sub(landed_us)
                .is_some_and(|us| rest_us.contains(&us))
            {
                fault(format!("lands at {landed_us} µs, and is reported at {reported_us} µs"));
            }
            let last = self.legs[..index]
                .iter()
                .rfind(|last| last.leg.record == seen.leg.record);
            if last.is_some_and(|last| last.leg.held_until_us() == seen.leg.time.start) && seen.boxes.len() > 1 {
                fault("does not begin where the last has ended".to_owned());
            }
            if last
                .and_then(|last| last.landed_us)
                .is_some_and(|last_us| landed_us < last_us + SPACING_US)
            {
                fault("lands too soon after the last".to_owned());
            }
        }
    }

    fn stops(&self) -> Vec<&'static str> {
        let name = |seen: &Seen| match seen.leg.stop {
            Stop::Hash => "hash",
            Stop::Log(_) => "log",
            Stop::Replica(_) => "replica",
            Stop::Forwarded(_) => "next log",
            Stop::Consumer => "consumer",
        };
        self.legs.iter().map(name).collect()
    }

    /// The time from the last landing, and the second of its hold if it has one, to the first frame that has `text`.
    fn report_us(&self, text: &str) -> Option<u64> {
        let appeared_us = self
            .appeared
            .get(text)
            .unwrap_or_else(|| panic!("{:?}", self.appeared.keys()));
        let last = self.legs.last()?;
        appeared_us.checked_sub(last.landed_us? + SECOND * last.leg.held.len() as u64)
    }
}

#[test]
fn a_failed_order_is_one_tile_on_its_way_through_the_retry_topic() {
    let viewing = Viewing::of_clip("retry-topics", 3, PHONE_SIZE);
    assert_eq!(viewing.stops(), ["log", "consumer", "next log", "consumer"]);
    assert_eq!(viewing.faults, [""; 0]);
}

#[test]
fn an_order_can_be_followed_through_a_failover() {
    for step in [1, 4] {
        let viewing = Viewing::of_clip("broker-dies", step, PHONE_SIZE);
        assert_eq!(viewing.stops(), ["log", "replica"]);
        assert_eq!(viewing.faults, [""; 0]);
    }
}

#[test]
fn a_count_and_a_caption_change_when_the_record_has_landed() {
    for (lesson, step, text) in [
        ("kafka-in-one-picture", 1, "Billing has read it"),
        ("retry-topics", 2, "1 dead letter"),
        ("retry-topics", 4, "Copied back to orders, and billed"),
    ] {
        let report_us = Viewing::of_clip(lesson, step, PROJECTOR_SIZE).report_us(text);
        assert!(
            report_us.is_some_and(|us| REPORT_US.contains(&us)),
            "{text}: {report_us:?}"
        );
    }
}

fn sentence_of(milestone: &Milestone, run: &partitura_run::Run) -> String {
    let (names, topic) = (run.world().names(), run.focus().topic_id());
    milestone.words(&partitura_run::derived::why::Labels { names, topic }).1
}

fn step_name(milestone: &Milestone) -> String {
    format!("{:?}", milestone.step().unwrap())
}

/// Plays on until `is_over`, and returns each headline of a hold with the time for which the playback has stayed in it.
fn holds(film: &mut Film, is_over: impl Fn(&Film) -> bool) -> Vec<(String, u64)> {
    let mut holds: Vec<(String, u64)> = Vec::new();
    while !is_over(film) {
        film.wait(SECOND / 50);
        let run = film.playback.run();
        let Some(hold) = run.hold() else { continue };
        let sentence = sentence_of(&hold.milestone, run);
        match holds.last_mut() {
            Some((last, us)) if *last == sentence => *us += SECOND / 50,
            _ => holds.push((sentence, 0)),
        }
        // The counters wait with the picture.
        if let About::Failover { from, to, .. } = hold.milestone.about {
            let is_elected = hold.step > MilestoneStep::LeaderElected;
            let leader = run.focus().view().partitions[0].leader;
            assert_eq!(leader, Some(if is_elected { to } else { from }));
        }
    }
    holds
}

const FAILOVER: [&str; 5] = [
    "The session of broker 3 runs out",
    "Broker 3 leaves the ISR",
    "The controller elects broker 1",
    "The producer turns to broker 1",
    "The producer sends what it has buffered",
];

#[test]
fn each_milestone_of_a_failover_is_held_and_the_run_stays_the_same() {
    let mut stage = Film::of_stage(PHONE_SIZE);
    stage.press(Intent::Try(Preset::CrashLeader));
    let on_stage = holds(&mut stage, |film| film.playback.run().now() > 20 * SECOND);
    let mut lesson = Film::of_step("broker-dies", 4, PHONE_SIZE);
    lesson.start_clip();
    let in_lesson = holds(&mut lesson, |film| !film.playback.is_playing());

    // The lesson's slow motion shows the producer's messages as they are.
    for (holds, sentences) in [(on_stage, &FAILOVER[..]), (in_lesson, &FAILOVER[..3])] {
        assert_eq!(Vec::from_iter(holds.iter().map(|(sentence, _)| sentence)), sentences);
        assert!(holds.iter().all(|(_, us)| *us >= SPACING_US), "{holds:?}");
    }
    let run = lesson.playback.run();
    let plain = crate::playing::open_step("broker-dies", 4, run.now());
    assert_eq!(plain.run().world().trace().digest(), run.world().trace().digest());
}

#[test]
fn each_decision_about_a_record_or_a_salt_is_held_and_the_run_stays_the_same() {
    let hash = ["The hash turns the key into a number", "The remainder is 1"];
    let salt = [
        "The salt turns one key into 3",
        "Each salted key has its own hash",
        "Each goes where its remainder leads",
    ];
    for (lesson, step, sentences) in [
        ("keys-and-partitions", 1, &hash[..]),
        ("salting", 2, &salt),
        ("retry-topics", 2, &["The attempt fails"]),
        ("retry-topics", 3, &["The attempt fails", "The attempt succeeds"]),
    ] {
        let mut film = Film::of_step(lesson, step, PHONE_SIZE);
        film.start_clip();
        let holds = holds(&mut film, |film| {
            !film.playback.is_playing() && !film.playback.is_seeking()
        });
        assert_eq!(Vec::from_iter(holds.iter().map(|(sentence, _)| sentence)), sentences);
        assert!(holds.iter().all(|(_, us)| *us >= SPACING_US), "{holds:?}");

        let run = film.playback.run();
        let plain = crate::playing::open_step(lesson, step, run.now());
        assert_eq!(plain.run().world().trace().digest(), run.world().trace().digest());
    }
}

#[test]
fn a_failed_record_gets_its_verdicts_and_keeps_its_cross_and_its_name() {
    let mut seen = Vec::new();
    Film::of_step("retry-topics", 3, PHONE_SIZE).play_clip(|film| {
        let named = film.drawing.tiles.iter().find(|tile| tile.callout.is_some());
        seen.push(named.map(|tile| (tile.failures, tile.verdict)));
    });
    seen.dedup();
    let (failure, success) = (Some(Verdict::Failure), Some(Verdict::Success));
    let steps = [(0, None), (0, failure), (1, None), (1, success), (1, None)];
    assert!(seen.ends_with(&steps.map(Some)), "{seen:?}");
}

#[test]
fn the_milestones_of_a_record_tell_its_way() {
    let playback = crate::playing::open_step("retry-topics", 3, 22 * SECOND);
    let run = playback.run();
    let mug = (run.focus().dictionary().find_key("mug").unwrap(), 1);
    let milestones = || run.projections().milestones.of_record(mug).iter();
    let names = Vec::from_iter(milestones().map(step_name));
    assert_eq!(
        names,
        ["Hashed", "Partitioned", "Stored", "Failed", "Forwarded", "Processed"]
    );
    let sentence = sentence_of(milestones().nth(4).unwrap(), run);
    assert_eq!(sentence, "The record is written to orders-retry-1");
}

#[test]
fn a_record_that_fails_without_end_displaces_no_milestones_of_others() {
    let link = "empty-cluster;retry.delays.ms=100;poison=key:pill;@5=send:anna:good;@6=send:pill:bad";
    let playback = crate::playing::open(link, 200 * SECOND);
    let run = playback.run();
    let names = |key: &str| {
        let record = (run.focus().dictionary().find_key(key).unwrap(), 1);
        let milestones = run.projections().milestones.of_record(record).iter();
        let mut names = Vec::from_iter(milestones.map(step_name));
        names.dedup();
        names
    };
    assert_eq!(names("anna"), ["Hashed", "Partitioned", "Stored", "Processed"]);
    assert_eq!(names("pill"), ["Hashed", "Partitioned", "Stored", "Failed"]);
    assert!(run.focus().retries().counters.failed_attempts > 128);
}

#[test]
fn a_hold_ends_if_its_event_is_called_off() {
    let mut film = Film::of_stage(PHONE_SIZE);
    film.press(Intent::Try(Preset::PoisonPill));
    while film.playback.run().hold().is_none() {
        film.wait(SECOND / 10);
    }
    film.press(Intent::TogglePlay);
    assert!(film.playback.run().hold().is_some(), "a pause keeps it");
    for number in 1..=3 {
        let (node, fault) = (NodeId::Consumer(number), ProcessFault::Crash);
        film.press(Intent::Act(Command::Process { node, fault }));
    }
    assert_eq!(film.playback.run().hold(), None);
}

#[test]
fn the_next_action_ends_the_holds_of_a_salt() {
    let mut film = Film::of_stage(PHONE_SIZE);
    film.press(Intent::Try(Preset::ALL[0]));
    film.wait(SECOND / 10);
    film.press(Intent::Try(Preset::Salt));
    film.wait(SECOND / 10);
    assert!(film.playback.run().hold().is_some());
    film.press(Intent::Try(Preset::CrashLeader));
    assert_eq!(film.playback.run().hold(), None);
}

#[test]
fn the_records_that_wait_in_the_producer_have_the_colours_with_which_they_are_stored() {
    let fills = |shapes: Vec<Shape>| {
        let inks = shapes.into_iter().filter_map(|shape| shape.inks()[0]);
        Vec::from_iter(inks.filter(|ink| matches!(ink, Ink::Key(_))))
    };
    let mut film = Film::of_step("broker-dies", 4, PROJECTOR_SIZE);
    let mut waiting = Vec::new();
    film.play_clip(|film| {
        let now = fills(film.drawing.shapes_of("buffer"));
        if now.len() > waiting.len() {
            waiting = now;
        }
    });
    let stored = fills(film.drawing.shapes_of("records-P0-B1-records"));
    assert!(
        waiting.len() >= 20 && stored.windows(20).any(|run| run == &waiting[1..21]),
        "{waiting:?} {stored:?}"
    );
}

#[test]
fn the_log_of_a_dead_broker_stays_where_it_was() {
    let mut film = Film::of_stage(PROJECTOR_SIZE);
    film.press(Intent::Try(Preset::CrashLeader));
    let mut seen = Vec::new();
    while film.playback.run().now() < 26 * SECOND {
        film.wait(SECOND / 10);
        let log = film.drawing.log("records-P0-B3");
        seen.push(Vec::from_iter(log.strip.visible_records()));
    }
    assert!(film.drawing.log("records-P0-B1").strip.end_offset() > seen[0].last().unwrap().0 + 50);
    seen.dedup();
    assert_eq!(seen.len(), 1);
}

#[test]
fn a_follower_that_has_just_died_stays_aligned_with_its_leader() {
    Film::of_step("acknowledged-invisible", 1, PROJECTOR_SIZE).play_clip(|film| {
        let mut ends = Vec::from_iter(
            film.drawing
                .logs
                .iter()
                .map(|log| (log.strip.end_offset(), log.strip.pitch)),
        );
        ends.dedup();
        assert_eq!(ends.len(), 1, "{ends:?}");
    });
}

#[test]
fn a_press_on_kill_has_its_effect_at_once() {
    for (step, text) in [(2, "Broker 3 is killed"), (5, "Broker 2 is killed")] {
        let mut film = Film::of_step("broker-dies", step, PHONE_SIZE);
        film.wait(SECOND);
        let pressed_us = film.now_us;
        let delay_us = Viewing::of(&mut film, Film::start_clip, 2).appeared[text] - pressed_us;
        assert!(delay_us <= SECOND / 2, "{text}: {delay_us}");
    }
}

#[test]
fn the_stage_follows_a_poison_pill() {
    let press = |film: &mut Film| film.press(Intent::Try(Preset::PoisonPill));
    let viewing = Viewing::of(&mut Film::of_stage(PROJECTOR_SIZE), press, 4);
    assert_eq!(
        (viewing.stops(), viewing.faults),
        (vec!["log", "consumer", "consumer"], Vec::new())
    );
}

mod sweep {
    use super::*;
    use partitura_lesson::STORY;
    use partitura_run::Run;

    fn faults(viewing: Viewing, name: String) -> impl Iterator<Item = String> {
        let all = viewing.faults.into_iter().chain(viewing.brief);
        all.map(move |fault| format!("{name}: {fault}"))
    }

    #[test]
    fn each_clip_of_the_story_has_its_causes_first() {
        let mut all = Vec::new();
        for (lesson, step) in story_steps() {
            for size in [PHONE_SIZE, PROJECTOR_SIZE] {
                all.extend(faults(
                    Viewing::of_clip(lesson, step, size),
                    format!("{lesson} {step} at {size:?}"),
                ));
            }
        }
        assert!(all.is_empty(), "{}", all.join("\n"));
    }

    #[test]
    fn each_other_clip_moves_smoothly_and_keeps_its_labels_and_its_size() {
        let mut all = Vec::new();
        for (lesson, step) in lesson_steps().filter(|(lesson, _)| !STORY.contains(lesson)) {
            for size in [PHONE_SIZE, PROJECTOR_SIZE] {
                let mut viewing = Viewing::of_clip(lesson, step, size);
                let name = format!("{lesson} {step} at {size:?}");
                // Only the story promises to follow its records, and to move at once.
                viewing.faults.retain(|fault| fault.starts_with(GROWS));
                all.extend(std::mem::take(&mut viewing.judge).finish(&name));
                all.extend(faults(viewing, name));
            }
        }
        assert!(all.is_empty(), "{}", all.join("\n"));
    }

    /// Plays random actions on the stage, with a short or a long pause after each. Returns the holds that were shown to
    /// their end, each with whether its milestone had then happened.
    fn play_storm(film: &mut Film, seed: u64) -> Vec<(Milestone, bool)> {
        let mut seen = Vec::new();
        for turn in 0..12_u64 {
            let roll = |name: &str, sides: usize| (id_of((seed, turn, name)) >> 20) as usize % sides;
            let offered = Preset::ALL
                .into_iter()
                .filter(|one| one.is_offered(film.playback.run()));
            let mut intents = Vec::from_iter(offered.map(Intent::Try));
            for fault in [ProcessFault::Pause, ProcessFault::Resume] {
                let node = NodeId::Broker(1 + roll("broker", 3) as u8);
                intents.push(Intent::Act(Command::Process { node, fault }));
            }
            film.press(intents.swap_remove(roll("action", intents.len())));

            let mut open: Option<Milestone> = None;
            for _ in 0..[1, 15, 60, 170][roll("pause", 4)] {
                film.wait(SECOND / 10);
                let run = film.playback.run();
                let hold = run.hold().map(|hold| hold.milestone);
                if let Some(last) = open.filter(|last| Some(last) != hold.as_ref() && last.at_us < run.now()) {
                    let all = &run.projections().milestones;
                    let happened = match last.about {
                        About::Failover { partition, .. } => all.of_failover(partition),
                        About::Salt { .. } => all.of_salt(),
                        About::Record { id, .. } => all.of_record(id),
                        _ => &[],
                    };
                    // The run notes the hash of a record only when that is stored, which can take long.
                    let is_sent = |(subject, sequence)| run.focus().writes().about(subject).sent >= u64::from(sequence);
                    let is_hashed = matches!(last.step(), Some(MilestoneStep::Hashed | MilestoneStep::Partitioned))
                        && matches!(last.about, About::Record { id, .. } if happened.is_empty() && is_sent(id));
                    let has_happened = happened.contains(&last) || is_hashed;
                    seen.push((last, has_happened));
                }
                open = hold;
            }
        }
        seen
    }

    #[test]
    fn in_a_storm_each_hold_comes_true_and_the_run_stays_the_same() {
        let mut kinds = BTreeSet::new();
        for seed in 0..40 {
            let mut film = Film::of_stage(PHONE_SIZE);
            for (milestone, has_happened) in play_storm(&mut film, seed) {
                assert!(has_happened, "seed {seed}: {milestone:?}");
                kinds.insert(step_name(&milestone));
            }
            film.press(Intent::Settle);
            let run = film.playback.run();
            let mut plain = Run::open(run.plan().clone()).unwrap();
            plain.advance_to(run.now(), || true);
            assert_eq!(
                plain.world().trace().digest(),
                run.world().trace().digest(),
                "seed {seed}"
            );
        }
        assert!(
            ["LeaderElected", "BufferSent", "KeySplit", "Failed"]
                .iter()
                .all(|name| kinds.contains(*name)),
            "{kinds:?}"
        );
    }

    #[test]
    fn each_action_of_the_stage_has_its_causes_first() {
        let mut all = Vec::new();
        for size in [PHONE_SIZE, PROJECTOR_SIZE] {
            let mut film = Film::of_stage(size);
            for (preset, seconds) in STAGE_ACTIONS {
                let mut viewing = Viewing::of(&mut film, |film| film.press(Intent::Try(preset)), seconds);
                // This name travels with its record, which a retry moves on at once.
                viewing.brief.retain(|brief| !brief.starts_with("failed for"));
                let is_about_a_record = matches!(preset, Preset::PoisonPill | Preset::RetryTopics | Preset::Redrive);
                assert_eq!(viewing.legs.len() >= 2, is_about_a_record, "{preset:?}");
                all.extend(faults(viewing, format!("{preset:?} at {size:?}")));
            }
        }
        assert!(all.is_empty(), "{}", all.join("\n"));
    }
}

//! Controls and verdicts, and every control of every built-in lesson.

use super::Playback;
use crate::controls::guess::GivenAnswer;
use crate::controls::intent::{ControlInput, Intent, UndoDirection};
use crate::plan::link::Link;
use crate::playback::IntentOutcome;
use crate::{Action, Plan, Run};
use partitura_engine::base::SECOND;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_engine::trace::MarkKind;
use partitura_lesson::{BUILT_IN, ControlChange, ControlKind, Scenario};
use std::rc::Rc;

const FRAME_US: u64 = 50_000;

/// A lesson on a page that draws frames.
struct Page {
    playback: Playback,
    wall_us: u64,
}

impl Page {
    /// At the end of that step's clip.
    fn new(scenario: Rc<Scenario>, step: usize) -> Self {
        let run = Run::open(Plan::new(scenario)).unwrap();
        let mut page = Self::from_playback(Playback::at(run, Some(step), None));
        page.does(Intent::Answer(GivenAnswer::Pass));
        page.does(Intent::FinishClip);
        page
    }

    fn from_playback(playback: Playback) -> Self {
        let mut playback = playback.without_scouts();
        playback.enter_lesson();
        let mut page = Self { playback, wall_us: 0 };
        page.arrive();
        page
    }

    /// The first of two steps has that control. Its clip is from 4 to 6 s. The script changes the rate at 5 and 8 s.
    fn with_control(control: &str) -> Self {
        let file = format!(
            "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 20\n\
             [settings]\nrate = 10\nown.keys = ['a', 'b']\n\
             [script]\nactions = [{{ at = 5, do = 'rate:20' }}, {{ at = 8, do = 'rate:70' }}]\n\
             [[step]]\nat = 4\ntitle = 'A'\ntext = 'A.'\nspeed = '1×'\nrun = 2\n[step.control]\n{control}\n\
             [[step]]\nat = 9\ntitle = 'B'\ntext = 'B.'"
        );
        Self::new(Rc::new(Scenario::parse(&file).unwrap()), 0)
    }

    fn frames(&mut self, count: u32) {
        for _ in 0..count {
            self.wall_us += FRAME_US;
            self.playback.frame(self.wall_us, || true);
        }
    }

    fn arrive(&mut self) {
        while self.playback.seek().is_some() || self.playback.control.replay.is_some() {
            self.frames(1);
        }
    }

    fn does(&mut self, intent: Intent) -> IntentOutcome {
        let answer = self.playback.execute(intent).outcome;
        self.arrive();
        answer
    }

    fn choose(&mut self, index: usize) {
        assert_eq!(
            self.does(Intent::Control(ControlInput::Value(index))),
            IntentOutcome::Done
        );
    }

    fn value(&self, name: &str) -> String {
        self.playback.run().value(Setting::named(name).unwrap())
    }

    fn partitions(&self) -> usize {
        self.playback.run().focus().view().partitions.len()
    }

    fn said(&self) -> Vec<String> {
        let outcomes = self.playback.control_outcomes();
        outcomes.iter().map(|outcome| outcome.text.to_string()).collect()
    }
}

const RATE: &str = "name = 'Rate'\nslider = { from = 0, to = 100, by = 10 }\ndo = 'rate:{}'\noutcomes = [\n\
    { text = 'Few.', when = [{ observe = 'sent', since = 1, at_most = 9 }] },\n\
    { text = 'Many.', when = [{ observe = 'sent', since = 1, at_least = 10 }] }]";

#[test]
fn a_live_change_plays_on_inside_the_lesson_and_ends_with_its_step() {
    let mut page = Page::with_control(RATE);
    assert_eq!(page.playback.control_value(), Some(2), "what the script has set");
    page.choose(0);
    assert!(page.playback.is_playing() && !page.playback.has_left_lesson());
    assert_eq!((page.playback.now(), page.said().len()), (6 * SECOND, 0));
    page.frames(80);
    assert_eq!(page.value("rate"), "0", "the script is held");
    assert_eq!(page.said(), ["Few."]);
    page.does(Intent::NextStep);
    assert_eq!(
        (page.playback.run().plan().actions.len(), page.value("rate")),
        (0, "70".to_owned())
    );
    assert_eq!(page.playback.next_change(UndoDirection::Undo), None);
}

#[test]
fn a_drag_leaves_one_pin_and_one_step_to_undo() {
    let mut page = Page::with_control(RATE);
    // The page has rested without frames.
    page.wall_us += 60 * SECOND;
    for index in (0..10).chain((0..10).rev()).cycle().take(95) {
        page.choose(index);
        assert_eq!(page.playback.control_value(), Some(index));
        page.frames(1);
    }
    page.frames(6);
    assert_eq!(page.value("rate"), "50");
    let marks = page.playback.run().projections().history.marks();
    assert_eq!(marks.iter().filter(|mark| mark.kind == MarkKind::You).count(), 1);
    assert!(page.playback.run().plan().actions.len() < 30);
    page.does(Intent::Revert(UndoDirection::Undo));
    assert_eq!(
        (page.playback.control_use(), page.playback.run().plan().changes()),
        (None, 0)
    );
    page.does(Intent::Revert(UndoDirection::Redo));
    assert_eq!(
        (page.playback.control_value(), page.playback.has_left_lesson()),
        (Some(5), false)
    );
}

#[test]
fn an_endless_drag_is_never_refused() {
    let mut page = Page::with_control(RATE);
    for index in (0..2).cycle().take(Plan::MAX_ACTIONS + 10) {
        page.choose(index);
        page.frames(5);
    }
    assert_eq!((page.value("rate"), page.playback.take_news()), ("10".to_owned(), None));
}

#[test]
fn more_partitions_are_added_and_fewer_replay_the_run_to_this_moment() {
    let mut page = Page::with_control("name = 'N'\nslider = [2, 4, 8]\ndo = 'add-partitions:{}'");
    assert_eq!(page.playback.control_value(), Some(1));
    page.choose(2);
    page.frames(20);
    assert_eq!((page.partitions(), page.playback.run().plan().settings.len()), (8, 0));
    let now = page.playback.now();
    page.choose(0);
    assert_eq!((page.partitions(), page.playback.now()), (2, now));
}

#[test]
fn fewer_partitions_leave_those_that_were_added_to_another_topic() {
    let page = Page::new(Rc::new(Scenario::built_in("table-join").unwrap()), 0);
    let run = page.playback.run();
    let shown = run.focus().topic().name.clone();
    let other = if shown == "orders" { "customers" } else { "orders" };
    let add = |topic: &str| Action::new(SECOND, Command::AddPartitions(8).given_to(topic));
    let mut plan = run.plan().clone();
    plan.actions = vec![add(&shown), add(other)];

    let fewer = ControlChange::Action(Command::AddPartitions(1));
    run.add_change(&mut plan, &fewer, 2 * SECOND).unwrap();
    assert_eq!(plan.actions, [add(other)]);
}

#[test]
fn the_old_run_is_shown_until_a_long_replay_has_arrived() {
    let mut scenario = Scenario::built_in("hot-partition").unwrap();
    Setting::RATE.apply("1000", &mut scenario.setup).unwrap();
    Setting::PROCESSING_MS.apply("1", &mut scenario.setup).unwrap();
    let acks = Page::with_control("name = 'N'\nchoice = ['all', 1]\ndo = 'acks:{}'");
    scenario.steps[1].control = acks.playback.control().cloned();
    let mut page = Page::new(Rc::new(scenario), 1);
    let now = page.playback.now();
    page.playback.execute(Intent::Control(ControlInput::Value(1)));
    let mut frames = 0;
    while page.value("acks") != "1" {
        assert_eq!((page.playback.now(), page.playback.control_value()), (now, Some(1)));
        page.playback.frame(frames, || false);
        frames += 1;
    }
    assert!(frames > 1 && page.playback.now() == now, "{frames}");
}

#[test]
fn a_control_with_from_plays_the_clip_again_with_its_events() {
    let mut page = Page::with_control("name = 'N'\nchoice = ['all', 1]\ndo = 'acks:{}'\nfrom = 4.5");
    page.choose(1);
    assert_eq!((page.playback.now(), page.value("acks")), (4_500_000, "1".to_owned()));
    page.frames(100);
    assert_eq!(page.value("rate"), "20", "the event at 5 s, but not that at 8 s");
}

#[test]
fn a_link_opens_the_control_as_it_was() {
    let mut page = Page::new(Rc::new(Scenario::built_in("hot-partition").unwrap()), 2);
    page.choose(0);
    page.frames(100);
    page.does(Intent::TogglePlay);
    let (link, problems) = Link::parse(&page.playback.link().to_fragment().unwrap());
    assert_eq!(problems, []);
    let run = Run::open(link.plan(link.lesson())).unwrap();
    let opened = Page::from_playback(Playback::at(run, link.step, link.at_us).with_control(link.control));
    assert_eq!((opened.said(), opened.said().len()), (page.said(), 1));
    assert_eq!(opened.playback.control_value(), Some(0));
    assert_eq!(opened.playback.metric(), page.playback.metric());
}

#[test]
fn any_other_change_leaves_the_script() {
    let mut page = Page::with_control(RATE);
    page.choose(0);
    page.does(Intent::Set(Setting::CONSUMERS, "1".to_owned()));
    assert!(page.playback.has_left_lesson() && page.playback.control().is_none());
}

#[test]
fn the_control_and_the_title_wait_for_the_verdict() {
    let run = Run::open(Plan::new(Rc::new(Scenario::built_in("consumer-dies").unwrap()))).unwrap();
    let mut page = Page::from_playback(Playback::at(run, Some(1), None));
    let shown = |playback: &Playback| (playback.control().is_some(), playback.title_of(1).is_some());
    assert_eq!(shown(&page.playback), (false, false));
    page.does(Intent::Answer(GivenAnswer::Choice(0)));
    page.frames(10);
    assert!(page.playback.awaits_verdict());
    assert_eq!(shown(&page.playback), (false, false));
    page.does(Intent::FinishClip);
    assert_eq!(shown(&page.playback), (true, true));
    assert!(page.playback.guess().unwrap().solution.is_some());
}

/// What is wrong with one input of a step's control.
fn problem_of(scenario: &Rc<Scenario>, step: usize, input: ControlInput) -> Option<String> {
    let mut page = Page::new(scenario.clone(), step);
    let control = page.playback.control().cloned()?;
    let is_of_script = matches!(input, ControlInput::Value(index) if page.playback.control_value() == Some(index));
    let mut scripted = page.playback.runs.left.fork();
    if let IntentOutcome::Refused(problem) = page.does(Intent::Control(input)) {
        return Some(format!("refused: {problem}"));
    }
    let at_us = page.playback.now() + control.after_us;
    page.does(Intent::GoTo(at_us));
    let said = page.said();
    let run = page.playback.run();
    if !control.outcomes.is_empty() && said.len() != 1 {
        return Some(format!("{} outcomes hold: {said:?}", said.len()));
    }
    let not_done = run
        .world()
        .last_not_done()
        .filter(|last| last.at_us + control.after_us == at_us);
    if let Some(not_done) = not_done.filter(|_| !is_of_script) {
        return Some(format!("not done: {}", not_done.why));
    }
    // A longer timeout shows only when the shorter one has run out.
    let end_us = at_us.max(scripted.now());
    page.does(Intent::GoTo(end_us));
    scripted.act(Command::HoldScript).unwrap();
    scripted.advance_to(end_us, || true);
    let metrics = |run: &Run| {
        let all = Metric::of_run(run.focus()).into_iter();
        all.filter(|(name, _)| *name != "events").collect::<Vec<_>>()
    };
    (!is_of_script && metrics(page.playback.run()) == metrics(&scripted)).then(|| "it changes no figure".to_owned())
}

/// The lessons whose controls are tried without the sweeps, too.
const SAMPLE: [&str; 4] = ["keys-and-partitions", "hot-partition", "salting", "retry-topics"];

#[test]
fn every_control_of_every_lesson_changes_the_run_and_has_one_outcome() {
    assert_controls_work(SAMPLE.into_iter());
}

mod sweep {
    use super::{BUILT_IN, SAMPLE, assert_controls_work};

    #[test]
    fn every_control_of_every_lesson_changes_the_run_and_has_one_outcome() {
        let lessons = BUILT_IN.iter().map(|(id, _)| *id);
        assert_controls_work(lessons.filter(|id| !SAMPLE.contains(id)));
    }
}

/// Tries each control of these lessons. Fails if one changes nothing, or does not have exactly one outcome.
fn assert_controls_work(lessons: impl Iterator<Item = &'static str>) {
    /// The maximum number of a slider's values that are tried: its ends, and evenly spaced values between them.
    const MAX_TRIED: usize = 5;
    let mut wrong = Vec::new();
    let mut tried = 0;
    for id in lessons {
        let scenario = Rc::new(Scenario::built_in(id).unwrap());
        for (step, control) in scenario.steps.iter().map(|step| &step.control).enumerate() {
            let inputs = match control.as_ref().map(|control| &control.kind) {
                None => continue,
                Some(ControlKind::Button(_)) => vec![ControlInput::Press],
                Some(ControlKind::Key(key)) => vec![ControlInput::Send(key.clone())],
                Some(ControlKind::Slider(values) | ControlKind::Choice(values)) => {
                    if Page::new(scenario.clone(), step).playback.control_value().is_none() {
                        wrong.push(format!("{id}, step {}: no value is that of the script", step + 1));
                    }
                    let count = values.len().min(MAX_TRIED);
                    let index = |position| position * (values.len() - 1) / (count - 1);
                    (0..count).map(index).map(ControlInput::Value).collect()
                }
            };
            for input in inputs {
                let problem = problem_of(&scenario, step, input.clone());
                wrong.extend(problem.map(|problem| format!("{id}, step {}, {input:?}: {problem}", step + 1)));
                tried += 1;
            }
        }
    }
    assert!(wrong.is_empty() && tried > 10, "{tried} tried\n{}", wrong.join("\n"));
}

#[test]
fn a_clip_stops_at_its_end_with_its_verdict_and_play_repeats_it() {
    let file = include_str!("../../../../lesson/tests/runs/compound-key.toml");
    let lesson = Rc::new(Scenario::parse(file).unwrap());
    let step = &lesson.steps[1];
    let mut page = Page::new(lesson.clone(), 1);
    let is_resting = |page: &Page| page.playback.run().now() == step.until_us() && !page.playback.is_playing();
    assert!(is_resting(&page));
    assert!(page.playback.guess().unwrap().solution.is_some());

    page.does(Intent::TogglePlay);
    assert!(page.playback.run().now() < step.at_us + SECOND, "Play repeats the clip");
    page.frames(300);
    assert!(is_resting(&page));
    assert_eq!(page.playback.furthest(), step.until_us());

    page.does(Intent::Control(ControlInput::Value(1)));
    page.frames(10);
    assert_eq!(page.playback.control_use().unwrap().at_us, step.until_us());
}

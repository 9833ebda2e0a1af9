//! What the page shows of the playback: plain data, made a few times a second, and compared by Yew.

use crate::panel::events::{EventRow, Listed};
use crate::panel::read::ReadRow;
use crate::timeline::Shown;
use partitura_engine::base::{KeyId, NodeId};
use partitura_engine::observe::View;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact, MarkKind};
use partitura_lesson::Scenario;
use partitura_run::account::reading::ProcessedRecords;
use partitura_run::format::clock;
use partitura_run::history::Mark;
use partitura_run::playback::{Playback, UndoDirection};
use partitura_run::why::{Words, sentence, subject};
use partitura_run::{RecordName, Run, Side};
use partitura_scene::brokers::aside::{Aside, spoken_of};
use partitura_scene::brokers::captions::captions;
use partitura_scene::brokers::consumers::show_group;
use partitura_scene::brokers::{Captions, Tagged, Target};
use partitura_scene::lesson::points::{Pointed, before_the_answer, pointed};
use partitura_scene::palette::Palette;
use partitura_scene::panel::about::concerns;
use partitura_scene::retries;
use partitura_scene::timeline::layout;
use std::borrow::Cow;
use std::rc::Rc;
use yew::AttrValue;

#[derive(Clone, Default)]
pub(super) struct OnStage {
    pub(super) view: Rc<View>,
    pub(super) palette: Rc<Palette>,

    /// Texts and figures that the view does not hold.
    pub(super) captions: Rc<Captions>,
    /// What the open step points at.
    pub(super) pointed: Rc<Pointed>,
    /// What the palette was made for: the run, the number of its texts, and the keys.
    made_for: (u64, usize, Vec<KeyId>),
    /// What the open step speaks of, and the step itself.
    pub(super) spoken_of: Option<AttrValue>,
    step: Option<(Rc<Scenario>, usize)>,
}

impl OnStage {
    /// Keeps the palette if it still holds.
    pub(super) fn of(playback: &Playback, side: Side, before: &OnStage) -> Self {
        let world = playback.runs().or_left(side).focus();
        let mut view = world.view();
        let selection = playback.run().selection();
        show_group(&mut view, selection.group.as_deref().unwrap_or_default());
        let step = playback.step().filter(|_| !playback.is_off_the_story());
        let step = step.filter(|_| !super::practice::is_proof_at_a_moment());
        // What a step points at is in its own topic.
        let step = step.filter(|step| world.focus(&step.selection).topic().name == world.topic().name);
        let targets = step.map_or(&[][..], |step| &step.highlight);
        let targets = &*if playback.is_asking() {
            before_the_answer(targets).into()
        } else {
            Cow::from(targets)
        };
        let partition_of = |subject, sequence| world.partition_of_record(subject, sequence);
        let pointed = pointed(targets, &view, world.dictionary(), partition_of);
        let about = pointed.labels.iter().find_map(|(tagged, _)| match tagged {
            Tagged::Record { subject, .. } | Tagged::Thing(Target::Key(subject)) => Some(*subject),
            Tagged::Thing(_) => None,
        });
        let open = playback
            .step()
            .map(|_| (playback.run().scenario().clone(), playback.step_number()));
        let is_same = match (&open, &before.step) {
            (Some((scenario, step)), Some((old, old_step))) => Rc::ptr_eq(scenario, old) && step == old_step,
            _ => false,
        };
        let spoken_of = if is_same {
            before.spoken_of.clone()
        } else {
            playback.step().map(|step| spoken_of(step).into())
        };
        let speaks_of_keys = spoken_of.iter().any(|names| names.contains(Aside::Hash.name()));
        let captions = Captions {
            no_computation: playback.is_lesson() && !speaks_of_keys,
            ..captions(world, &view, about)
        };
        let made_for = (
            playback.run_number(),
            world.dictionary().key_count(),
            world.known_keys().to_vec(),
        );
        let palette = if made_for == before.made_for {
            before.palette.clone()
        } else {
            Rc::new(Palette::new(world.dictionary(), world.known_keys()))
        };
        Self {
            palette,
            made_for,
            captions: kept_or_new(&before.captions, captions),
            pointed: kept_or_new(&before.pointed, pointed),
            view: Rc::new(view),
            spoken_of,
            step: open,
        }
    }
}

fn kept_or_new<T: PartialEq>(before: &Rc<T>, now: T) -> Rc<T> {
    if **before == now { before.clone() } else { Rc::new(now) }
}

/// What the timeline shows, with the journey of a record.
pub(super) fn timeline(playback: &Playback, followed: Option<&RecordName>) -> Shown {
    let run = playback.run();
    let (world, now, span_us) = (run.focus(), run.now(), playback.span());
    let history = playback.history(Side::Left).unwrap_or(&run.account().history);
    let furthest = playback.furthest();
    let last_event = world.trace().get(world.trace().count());
    let to_come = run.plan().actions.iter().filter(|action| action.at_us > furthest);
    let to_come = to_come.map(|action| Mark {
        at_us: action.at_us,
        kind: MarkKind::You,
        label: run.words_for(&action.command),
        event: None,
    });
    let mut marks: Vec<Mark> = history.marks().iter().cloned().chain(to_come).collect();
    if let Some(name) = followed {
        marks.extend(retries::followed::marks(run, name));
        marks.sort_by_key(|mark| mark.at_us);
    }
    let mut curves = layout::curves(history, furthest, span_us);
    let beside = playback.history(Side::Right).map(|right| {
        let mut beside = layout::curves(right, furthest, span_us);
        layout::to_one_scale(&mut curves, &mut beside);
        Rc::new(beside)
    });
    Shown {
        seed: run.plan().seed,
        events: world.trace().count(),
        digest: world.trace().digest(),
        per_second: run.account().history.recent_per_second(now),
        lag: run.account().lag(),
        last_event: last_event.map(|event| said(event, run)).unwrap_or_default(),
        now_us: now,
        span_us,
        curves: Rc::new(curves),
        beside,
        marks: marks.into(),
        lanes: playback.lanes().into(),
        changes: [UndoDirection::Undo, UndoDirection::Redo].map(|way| playback.next_change(way).map(str::to_owned)),
    }
}

/// In the order of reading.
pub(super) fn read_rows(run: &Run, palette: &Palette, about: Option<KeyId>) -> Rc<[ReadRow]> {
    let (world, texts) = (run.focus(), run.world().dictionary());
    let row = |read: &partitura_run::account::reading::ReadRecord| {
        let record = world.record_at(read.partition, read.offset);
        let value = record
            .and_then(|record| record.value)
            .map(|value| texts.value_text(value).to_string());
        ReadRow {
            id: read.event,
            letter: palette.label(read.subject).to_owned(),
            colour: palette.colour(read.subject).class(),
            subject: texts.key_text(read.subject).to_string(),
            written: value.is_some(),
            text: value.unwrap_or_else(|| format!("update {}", read.sequence)),
            source: format!("P{} · {}", read.partition, read.consumer),
            after: read.after,
            sequence: read.sequence,
        }
    };
    run.account().reading.in_order(about).map(row).collect()
}

/// Subjects to which the reader's page can be narrowed: the first keys of the workload, and the chosen one even if the
/// workload has other keys now.
pub(super) fn subjects(run: &Run, palette: &Palette, about: Option<KeyId>) -> Rc<[(KeyId, String)]> {
    let keys = run.focus().keys();
    let known = keys.iter().filter(|key| key.index() < ProcessedRecords::SUBJECTS);
    let gone = about.iter().filter(|key| !keys.contains(key));
    known
        .chain(gone)
        .map(|key| (*key, format!("{}  {}", palette.label(*key), palette.text(*key))))
        .collect()
}

/// Most events in the list.
const LISTED: usize = 40;
/// Most events that are searched for those about one thing.
const SEARCHED: usize = 20_000;

/// The newest first.
pub(super) fn event_rows(run: &Run, listed: Listed, about: Option<Target>) -> Rc<[EventRow]> {
    let focus = run.focus();
    let topic = focus.topic_id();
    let wanted = |event: &&Event| focus.concerns(event) && about.is_none_or(|target| concerns(event, target, topic));
    let row = |event: &Event| row(event, run);
    match listed {
        Listed::Milestones => {
            let newest = run.account().milestones.newest_first();
            newest.filter(wanted).take(LISTED).map(row).collect()
        }
        Listed::Everything => {
            let newest = run.world().trace().since(0).rev().take(SEARCHED);
            newest.filter(wanted).take(LISTED).map(row).collect()
        }
    }
}

/// Whether the person did that, and not the scenario.
pub(super) fn is_yours(event: &Event, run: &Run) -> bool {
    let acted = run.plan().actions.iter().any(|action| action.at_us == event.at);
    acted && matches!((event.node, event.fact), (NodeId::User, Fact::Commanded(_)))
}

fn row(event: &Event, run: &Run) -> EventRow {
    let (moment, micros) = clock(event.at);
    EventRow {
        id: event.id,
        moment: format!("{moment}{micros}"),
        who: subject(event, is_yours(event, run), &words(run.focus())),
        what: sentence(&event.fact, &words(run.focus())),
    }
}

fn said(event: &Event, run: &Run) -> String {
    let row = row(event, run);
    format!("{} {}", row.who, row.what)
}

pub(super) fn words(world: Focus<'_>) -> Words<'_> {
    Words {
        names: world.world().names(),
        topic: world.topic_id(),
    }
}

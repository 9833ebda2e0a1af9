//! A snapshot of one run at one moment, which all views and panels draw from.

use crate::failover::show_milestones;
use crate::marks::{Highlights, after_a_change, before_the_answer, resolve_highlights};
use crate::palette::Palette;
use crate::symptom_marks::intended_symptom_ink;
use partitura_draw::Ink;
use partitura_engine::base::{GroupIndex, KeyId, Micros, ShortMap, TopicIndex};
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Focus;
use partitura_lesson::{IntendedSymptom, IntendedSymptoms};
use partitura_run::derived::symptom::{SymptomKind, Symptoms};
use partitura_run::playback::Playback;
use partitura_run::{Run, Side};
use std::borrow::Cow;
use std::cell::RefCell;
use std::rc::Rc;

/// A snapshot of one run at one moment. An unchanged part keeps its `Rc`, so that it is not redrawn.
#[derive(Clone, Default)]
pub struct ShownRun {
    /// The brokers, with the topic and the group that are shown.
    pub view: Rc<ClusterView>,
    /// The current symptoms of the topic, the group and the cluster.
    pub symptoms: Rc<Symptoms>,
    /// The letter and the colour of each key.
    pub palette: Rc<Palette>,
    /// The elements that the current lesson step highlights.
    pub pointed: Rc<Highlights>,
    /// The symptoms that the lesson currently treats as intended. No view draws them in red.
    pub intended: IntendedSymptoms,
    /// Whether a lesson question is waiting for an answer.
    is_asking: bool,
    /// A cache of the symptoms of other topics and groups, filled when a view requests them.
    other_symptoms: RefCell<ShortMap<(TopicIndex, GroupIndex), OtherSymptoms>>,
    /// The cache key of the palette: the run's number, the number of keys in its dictionary, and its known keys.
    made_for: (u64, usize, Vec<KeyId>),
}

/// The cached symptoms of a topic and group that are not shown, with the time at which they were computed.
type OtherSymptoms = (Micros, Rc<Symptoms>);

/// How long the symptoms of other topics and groups are cached during playback. Computing them takes a snapshot each.
const OTHER_SYMPTOMS_US: Micros = 500_000;

impl ShownRun {
    /// Takes a snapshot of the run on `side`, reusing the unchanged parts of `before`. If `may_point` is false, the
    /// current lesson step highlights nothing.
    pub fn from_playback(playback: &Playback, side: Side, may_point: bool, before: &Self) -> Self {
        let run = playback.runs().or_left(side);
        let focus = run.focus();
        let mut view = focus.view();
        // The symptoms that the lesson causes on purpose.
        let intended = playback.intended();
        let mut symptoms = Symptoms::from_view(run, focus, &view).with_intended(intended);
        // A step that counts its own losses, and has none, does not show those of earlier steps.
        if playback.has_only_earlier_losses() {
            symptoms.remove(SymptomKind::RecordsLost);
        }
        if let Some(hold) = run.hold() {
            show_milestones(&mut view, &hold);
        }
        let selection = playback.run().selection();
        show_group(&mut view, selection.group.as_deref().unwrap_or_default());

        // Choose the highlights.
        let shows_highlights = may_point && !playback.has_left_lesson() && !playback.mode().is_stage();
        let step = if shows_highlights { playback.step() } else { None };
        // A step's highlights apply only to the step's own topic.
        let step = step.filter(|step| focus.focus(&step.selection).topic().name == focus.topic().name);
        // The step that is being written in the editor, if any.
        let drafted = playback.drafted_step();
        let highlight = step.map(|step| &step.highlight).or(drafted.map(|step| &step.highlight));
        let targets = highlight.map_or(&[][..], Vec::as_slice);
        // Highlights must not give away the answer, nor say what the user has made untrue by changing the run.
        let targets = &*if playback.is_asking() {
            step.map_or_default(before_the_answer).into()
        } else if playback.has_sent_own_key() {
            Cow::default()
        } else if playback.has_own_changes() {
            after_a_change(targets).into()
        } else {
            Cow::from(targets)
        };

        // The palette is reused as long as the run and its keys are the same.
        let made_for = (
            playback.run_number(),
            focus.dictionary().key_count(),
            [focus.known_keys(), focus.keys()].concat(),
        );
        let palette = if made_for == before.made_for && before.palette.keyless == run.projections().keyless {
            before.palette.clone()
        } else {
            Rc::new(Palette::from_run(run))
        };
        let pointed = Highlights {
            is_marking: drafted.is_some_and(|step| step.is_marking),
            ..resolve_highlights(targets, &view, &focus.topic().producer, (focus.dictionary(), &palette))
        };

        // The symptoms of other topics and groups are costly, so they stay cached for a while as the run plays.
        let mut other_symptoms = before.other_symptoms.borrow().clone();
        let (run_number_before, ..) = before.made_for;
        let same_run_plays = playback.is_playing() && playback.run_number() == run_number_before;
        other_symptoms
            .retain(|_, (at_us, _)| same_run_plays && (*at_us..*at_us + OTHER_SYMPTOMS_US).contains(&run.now()));
        Self {
            is_asking: playback.is_asking(),
            other_symptoms: RefCell::new(other_symptoms),
            palette,
            made_for,
            symptoms: kept_or_new(&before.symptoms, symptoms),
            pointed: kept_or_new(&before.pointed, pointed),
            view: Rc::new(view),
            intended,
        }
    }

    /// The colour of a symptom in a picture: red, or a quiet one if the lesson intends it.
    pub fn ink_of(&self, symptom: IntendedSymptom) -> Ink {
        intended_symptom_ink(symptom, self.intended)
    }

    /// Returns the symptoms that a view may label. Empty while a lesson question is open, because they could reveal the
    /// answer.
    pub fn marked_symptoms(&self) -> Rc<Symptoms> {
        if self.is_asking {
            Rc::default()
        } else {
            self.symptoms.clone()
        }
    }

    /// Returns the symptoms that a view may label for the topic and group of `other`. They are computed on first use.
    pub fn marked_symptoms_of(&self, run: &Run, other: Focus) -> Rc<Symptoms> {
        let shown = run.focus();
        let key = (other.topic, other.group);
        if self.is_asking || key == (shown.topic, shown.group) {
            return self.marked_symptoms();
        }
        let symptoms = || Symptoms::from_view(run, other, &other.view()).with_intended(self.intended);
        let compute = || (run.now(), Rc::new(symptoms()));
        self.other_symptoms.borrow_mut().or_insert_with(key, compute).1.clone()
    }

    /// Returns the cluster view for the run's own group. The field `view` may show the group of a retry topic instead,
    /// for the picture of the brokers.
    pub fn own_view(&self, run: &Run) -> Rc<ClusterView> {
        if self.view.group.id == run.focus().group().name() {
            self.view.clone()
        } else {
            Rc::new(run.focus().view())
        }
    }
}

fn kept_or_new<T: PartialEq>(before: &Rc<T>, now: T) -> Rc<T> {
    if **before == now { before.clone() } else { Rc::new(now) }
}

/// Reduces the view to that group: its consumers, its lag and its cursors. Keeps the shown group if there is none of
/// that name.
fn show_group(view: &mut ClusterView, group: &str) {
    let wanted = view
        .groups
        .iter()
        .find(|shown| shown.id == group && *group != view.group.id);
    if let Some(shown) = wanted.cloned() {
        for (row, progress) in view.partitions.iter_mut().zip(&shown.partitions) {
            row.progress = progress.clone();
        }
        view.group = shown;
    }
    let group = &view.group;
    view.consumers.retain(|consumer| *consumer.group == *group.id);
}

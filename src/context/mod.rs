//! The run on the screen, as a context for all components.
//!
//! A component calls [`use_run`], reads the [`PageState`], and changes it through [`RunContext::change`]. Each change
//! draws the page again, so no caller has to know what depends on it. What only one component needs is not here: it is
//! that component's own state.

pub mod address;
pub mod article;
pub mod files;
mod layout;
pub mod library;
mod navigation;
mod notices;
mod pace;
mod proof;
mod state;
pub mod title;

pub use layout::{MenuKind, PageLayout, Pane, PanelTab, SitePage};
pub use notices::{Notices, Problems};
pub use pace::Pace;
pub use state::PageState;

use crate::browser::wake_frames;
use pace::Revisions;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::time::redraw::DuePart;
use partitura_run::{Side, Sides};
use partitura_scene::compare::differs::{Difference, differences, titles};
use partitura_scene::shown::ShownRun;
use std::cell::{Ref, RefCell};
use std::rc::Rc;
use yew::html::ChildrenProps;
use yew::prelude::*;
use yewdux::{Dispatch, Store, use_dispatch, use_selector_with_deps};

/// A handle to the run and the page around it. Clones share the state.
#[derive(Clone)]
pub struct RunContext(Rc<Shared>);

struct Shared {
    page: RefCell<PageState>,
    /// The cached `ShownRun` of each side, with the picture revision that it was built for.
    shown: RefCell<[(Option<u64>, Rc<ShownRun>); 2]>,
    /// The cached differences between the two runs, with the revision of the right picture that they were computed for.
    contrast: RefCell<Option<(u64, Contrast)>>,
    /// The URL fragment that the page last opened or wrote.
    fragment: RefCell<String>,
    /// The URL path that the page last opened or wrote.
    path: RefCell<String>,
    revisions: Dispatch<Revisions>,
    /// What [`use_after_intent`] has registered.
    after_intent: RefCell<Vec<Callback<RunContext>>>,
}

/// How two compared runs differ.
#[derive(Clone)]
pub struct Contrast {
    pub differences: Rc<[Difference]>,
    pub titles: Sides<String>,
}

impl PartialEq for RunContext {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Opens the run that the URL names, and provides it as a context to the children. The file of the run's lesson must
/// already be loaded.
#[partitura_component::component]
pub fn RunProvider(props: &ChildrenProps) -> Html {
    let revisions = use_dispatch::<Revisions>();
    let context = use_memo((), |()| {
        // If the URL's path is that of another lesson or chapter than its fragment, correct the path first.
        address::follow_with_folder();
        let (page, problems) = PageState::from_address();
        let context = RunContext(Rc::new(Shared {
            page: RefCell::new(page),
            shown: RefCell::default(),
            contrast: RefCell::default(),
            fragment: RefCell::new(address::fragment()),
            path: RefCell::new(address::path()),
            revisions,
            after_intent: RefCell::default(),
        }));
        context.report(problems);
        context
    });
    html! {
        <ContextProvider<RunContext> context={(*context).clone()}>{ props.children.clone() }</ContextProvider<RunContext>>
    }
}

/// Returns the run context. The calling component is rendered again after each change, and at `pace` while the run
/// plays.
#[hook]
pub fn use_run(pace: Pace) -> RunContext {
    use_revision(pace);
    use_context().expect("invariant run-is-provided: each component is inside RunProvider")
}

/// Calls `listener` within each change that carries out an intent or opens a run, for as long as the page is open. What
/// the user has made is saved from here, because a render may come too late, or never.
#[hook]
pub fn use_after_intent<F: Fn(RunContext) + 'static>(listener: F) {
    let context = use_run(Pace::Still);
    use_memo((), |()| context.0.after_intent.borrow_mut().push(listener.into()));
}

/// Returns a number that grows after each change, and at `pace` while the run plays. The calling component is rendered
/// again when it does.
#[hook]
pub fn use_revision(pace: Pace) -> u64 {
    *use_selector_with_deps(|revisions: &Revisions, pace| revisions.at(*pace), pace)
}

/// Returns the result of `draw`. During a seek, returns the previous result instead, because the intermediate states
/// are misleading: a restarted run has no topic at first.
#[hook]
pub fn use_unless_seeking(playback: &Playback, draw: impl FnOnce() -> Html) -> Html {
    let last = use_mut_ref(Html::default);
    if !playback.is_seeking() {
        *last.borrow_mut() = draw();
    }
    last.borrow().clone()
}

impl RunContext {
    /// Borrows the state. Drop the borrow before a change.
    pub fn read(&self) -> Ref<'_, PageState> {
        self.0.page.borrow()
    }

    /// Changes the state, and draws the page again.
    pub fn change<R>(&self, change: impl FnOnce(&mut PageState) -> R) -> R {
        wake_frames();
        self.advance(|page| (change(page), Some(DuePart::All)))
    }

    /// Draws the page again after a change outside of it, such as another theme.
    pub fn redraw(&self) {
        self.change(|_| {});
    }

    /// Changes the state, and redraws only the part of the page that `step` returns. Meant for updates that happen in
    /// every frame.
    pub fn advance<R>(&self, step: impl FnOnce(&mut PageState) -> (R, Option<DuePart>)) -> R {
        let mut page = self.0.page.borrow_mut();
        let intents = page.counts.intents;
        let (result, due) = step(&mut page);
        let has_intent = page.counts.intents != intents;
        drop(page);
        self.after_change(has_intent, due);
        result
    }

    /// Saves what a change has done, and then shows it.
    fn after_change(&self, has_intent: bool, due: Option<DuePart>) {
        let mut page = self.0.page.borrow_mut();
        page.save_place();
        let message = page.take_message();
        drop(page);
        if has_intent {
            for listener in self.0.after_intent.borrow().iter() {
                listener.emit(self.clone());
            }
        }
        if let Some(message) = message {
            self.say(message);
        }
        if let Some(due) = due {
            self.0.revisions.reduce_mut(|revisions| revisions.advance(due));
        }
    }

    /// Carries out an intent. A toast says why if it is refused.
    pub fn execute(&self, intent: Intent) {
        self.change(|page| page.execute(intent));
    }

    /// Returns the run of one side as its picture shows it. Unless two runs are compared, both sides give the left run.
    pub fn shown(&self, side: Side) -> Rc<ShownRun> {
        let revision = Some(self.0.revisions.get().at(Pace::Picture(side)));
        let (made_at, shown) = &mut self.0.shown.borrow_mut()[side as usize];
        if *made_at != revision {
            *shown = Rc::new(self.read().shown(side, shown));
            *made_at = revision;
        }
        shown.clone()
    }

    /// Like [`RunContext::shown`], but never of an earlier moment. A picture compares it with the logs of the run.
    pub fn shown_now(&self, side: Side) -> Rc<ShownRun> {
        if self.shown(side).view.now_us != self.read().run(side).now() {
            self.0.shown.borrow_mut()[side as usize].0 = None;
        }
        self.shown(side)
    }

    /// Returns how the two compared runs differ, or `None` if there is no comparison.
    pub fn contrast(&self) -> Option<Contrast> {
        let page = self.read();
        let left = page.playback.run();
        let right = page.playback.runs().right.as_ref()?;
        let revision = self.0.revisions.get().at(Pace::Picture(Side::Right));
        let mut kept = self.0.contrast.borrow_mut();
        kept.take_if(|(made_at, _)| *made_at != revision);
        let (_, contrast) = kept.get_or_insert_with(|| {
            let differences = Rc::from(differences(left, right));
            let titles = titles(left, right, &differences);
            (revision, Contrast { differences, titles })
        });
        Some(contrast.clone())
    }

    /// Returns the `Dispatch` of a `yewdux` store, for use outside a component.
    pub fn dispatch<S: Store>(&self) -> Dispatch<S> {
        Dispatch::new(self.0.revisions.context())
    }

    /// Creates a callback that passes this context to `handle`.
    pub fn callback<E>(&self, handle: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let context = self.clone();
        Callback::from(move |event| handle(&context, event))
    }

    /// A callback that changes the state.
    pub fn on_change<E>(&self, change: impl Fn(&mut PageState, E) + 'static) -> Callback<E> {
        self.callback(move |context, event| context.change(|page| change(page, event)))
    }

    /// A callback that carries out intents.
    pub fn on_intent(&self) -> Callback<Intent> {
        self.callback(Self::execute)
    }

    /// Creates a callback for the picture of `side`. It switches the panel to that side, then calls `handle`.
    pub fn callback_of<E>(&self, side: Side, handle: impl Fn(&Self, E) + 'static) -> Callback<E> {
        self.callback(move |context, event| {
            context.change(|page| page.layout.side = side);
            handle(context, event);
        })
    }
}

//! Questions to the run: why something happened, what became of the records, and what another setting would change.

use super::{App, tab};
use crate::browser::focus;
use crate::components::tabs;
use crate::panel::events::Listed;
use crate::panel::events::why::Asked;
use crate::views::brokers::FlightHandle;
use partitura_engine::base::EventId;
use partitura_engine::setup::Setting;
use partitura_engine::trace::Event;
use partitura_run::intent::Intent;
use partitura_run::link::Origin;
use partitura_run::playback::Playback;
use partitura_run::why::{ChainLink, Why, chain};
use partitura_run::{Run, Side};
use partitura_scene::brokers::Target;
use partitura_scene::panel::result::{self, KeptResult, Trial};
use std::rc::Rc;
use yew::Context;

/// The causes of an event, as far as the trace still has them.
fn asked(run: &Run, event: &Event) -> Asked {
    let world = run.focus();
    let words = super::shown::words(world);
    let why = Why::new(&chain(world.trace(), event), &words, |event| {
        super::shown::is_yours(event, run)
    });
    let causes = why.links.iter().filter_map(|link| match link {
        ChainLink::Cause(cause) => Some(cause),
        ChainLink::Fold { .. } => None,
    });
    let settings = causes
        .flat_map(|cause| cause.settings)
        .filter_map(|name| Setting::find(name));
    let values = settings.map(|setting| (setting.name, run.value(setting))).collect();
    Asked { why, values }
}

impl App {
    /// Shows the causes of that event in the panel.
    pub(super) fn why(&mut self, event: &Event) {
        let answer = asked(self.looked(&self.playback.borrow()), event);
        self.on_panel.asked = Some(Rc::new(answer));
        self.show_tab(tab::EVENTS);
    }

    pub(super) fn show_tab(&mut self, tab: usize) {
        self.open_lab();
        (self.look.tab, self.look.panel_folded) = (tab, false);
        self.refresh_panel();
    }

    pub(super) fn show_events_of(&mut self, target: Target) {
        self.look.about = Some(target);
        self.look.listed = Listed::Everything;
        self.on_panel.asked = None;
        self.show_tab(tab::EVENTS);
    }

    /// The keyboard focus returns to the tab of the events.
    pub(super) fn close_why(&mut self) {
        self.on_panel.asked = None;
        focus(&tabs::id(tab::EVENTS));
    }

    /// The same for the id of an event.
    pub(super) fn why_of(&mut self, ctx: &Context<Self>, id: EventId) {
        let playback = self.playback.borrow();
        let run = self.looked(&playback);
        let kept = || run.account().milestones.newest_first().find(|event| event.id == id);
        let event = run.world().trace().get(id).or_else(kept).copied();
        drop(playback);
        match event {
            Some(event) => self.why(&event),
            None => self.say(ctx, "This event is gone. A long run forgets its oldest events."),
        }
    }

    pub(super) fn why_leader(&mut self, partition: u16) {
        let event = self
            .looked(&self.playback.borrow())
            .account()
            .election(partition)
            .copied();
        if let Some(event) = event {
            self.why(&event);
        }
    }

    /// Opens the panel at that setting.
    pub(super) fn seek_setting(&mut self, name: &'static str) {
        let times = self.look.sought.map_or(0, |(_, times)| times + 1);
        self.look.sought = Some((name, times));
        self.show_tab(tab::CHANGE);
    }

    /// Plays the run again with other settings, and keeps the first ledger beside the new one.
    pub(super) fn try_with(&mut self, ctx: &Context<Self>, trial: Trial) {
        if self.playback.borrow().is_comparing() {
            return self.compare(ctx, Some(trial));
        }
        let kept = match &self.kept {
            Some((kept, _)) => kept.clone(),
            None => Rc::new(KeptResult::of(self.playback.borrow().run())),
        };
        match trial.plan(&kept.plan) {
            Ok(plan) => {
                let runs = self.playback.borrow().run_number();
                self.want(ctx, Intent::Play(Box::new(plan), trial.title.clone()));
                if self.playback.borrow().run_number() != runs {
                    self.kept = Some((kept, trial));
                    self.refresh_panel();
                }
            }
            Err(problem) => self.say(ctx, problem),
        }
    }

    pub(super) fn refresh_ledger(&mut self) {
        let playback = self.playback.borrow();
        let run = self.looked(&playback);
        self.on_panel.figures = result::figures(run.focus());
        let trials = result::trials(self.kept.as_ref().map_or(run.plan(), |(kept, _)| &kept.plan), run);
        if *self.on_panel.trials != *trials {
            self.on_panel.trials = trials.into();
        }
        self.on_panel.merged = result::merged(run, &self.stage_of(self.look.side).palette);
        self.on_panel.records = match self.look.column {
            Some(column) => result::rows(run, column, &self.stage_of(self.look.side).palette),
            None => Rc::new([]),
        };
    }

    /// Replaces the run on the screen.
    pub(super) fn put(&mut self, playback: Playback, origin: Option<Rc<Origin>>) {
        let playback = playback.after(&self.playback.borrow());
        *self.playback.borrow_mut() = playback;
        self.origin = origin;
        self.kept = None;
        self.menu = None;
        self.on_panel.asked = None;
        self.look.about = None;
        self.dock(None);
        self.look.side = Side::Left;
        self.refs.flights.iter().for_each(FlightHandle::clear);
        self.make_space();
        self.follow_step();
    }
}

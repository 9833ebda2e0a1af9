//! The view of the keys.

use super::{App, Msg};
use crate::views::keys::KeysView;
use partitura_engine::setup::Setting;
use partitura_keys::KeyEncoding;
use partitura_run::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::view_id::ViewId;
use partitura_run::{Plan, Run};
use partitura_scene::keys::run_load::{MadeFor, RunLoad};
use partitura_scene::palette::Palette;
use std::rc::Rc;
use yew::{Context, Html, html};

pub(super) struct OnKeys {
    run: Rc<RunLoad>,
    /// The typed key, and its encoding.
    pub(super) key: (String, KeyEncoding),
    /// The key that was requested last, its encoding, and the number of requests.
    asked: (String, KeyEncoding, u32),
}

impl OnKeys {
    /// With that key, or else the hottest key of the run.
    pub(super) fn of(playback: &Playback, key: &str, encoding: KeyEncoding) -> Self {
        let world = playback.run().focus();
        let palette = Palette::new(world.dictionary(), world.known_keys());
        let made_for = MadeFor::of(
            playback.run(),
            playback.run_number(),
            u32::from(world.topic().partitions),
        );
        let run = Rc::new(RunLoad::of(&palette, made_for));
        let given = (!key.is_empty()).then(|| key.to_owned());
        let encoding = if given.is_some() { encoding } else { KeyEncoding::Text };
        let typed = given.unwrap_or_else(|| hottest(&run));
        Self {
            run,
            asked: (typed.clone(), encoding, 0),
            key: (typed, encoding),
        }
    }

    pub(super) fn key(&self) -> (&str, KeyEncoding) {
        (&self.key.0, self.key.1)
    }

    /// Shows another load, with its hottest key unless the person has typed one.
    fn show(&mut self, run: Rc<RunLoad>) {
        let is_own = self.key != (hottest(&self.run), KeyEncoding::Text);
        self.run = run;
        if !is_own {
            self.ask(hottest(&self.run), KeyEncoding::Text);
        }
    }

    pub(super) fn ask(&mut self, key: String, encoding: KeyEncoding) {
        self.key = (key.clone(), encoding);
        self.asked = (key, encoding, self.asked.2 + 1);
    }
}

/// Empty without keys.
fn hottest(run: &RunLoad) -> String {
    let top = run.keys.top(1);
    top.first().map_or_else(String::new, |at| run.keys.key(*at).to_owned())
}

impl App {
    pub(super) fn show_key(&mut self, ctx: &Context<Self>, key: String) {
        self.look.view_id = ViewId::Keys;
        self.on_keys.ask(key, KeyEncoding::Text);
        self.arranged(ctx);
    }

    /// Plays the run from its start with the person's own keys; also the run beside it.
    pub(super) fn play_load(&mut self, ctx: &Context<Self>, settings: &[(&'static str, String)]) {
        let plans: Result<Vec<Plan>, String> = {
            let playback = self.playback.borrow();
            playback
                .runs()
                .iter()
                .map(|(_, run)| with_load(run, settings))
                .collect()
        };
        let mut plans = match plans {
            Ok(plans) => plans.into_iter(),
            Err(problem) => return self.say(ctx, problem),
        };
        let runs = self.playback.borrow().run_number();
        if let Some(plan) = plans.next() {
            self.want(ctx, Intent::Play(Box::new(plan), "your keys".to_owned()));
        }
        if let Some(right) = plans.next() {
            self.want(ctx, Intent::Compare(Some(Box::new(right))));
        }
        if self.playback.borrow().run_number() != runs {
            self.look.view_id = ViewId::Brokers;
        }
        self.arranged(ctx);
    }

    /// Refreshes the load of the run while the view is open.
    pub(super) fn refresh_keys_view(&mut self) {
        if self.look.view_id != ViewId::Keys {
            return;
        }
        let playback = self.playback.borrow();
        let partitions = self.on_stage.view.partitions.len() as u32;
        let made_for = MadeFor::of(playback.run(), playback.run_number(), partitions);
        if self.on_keys.run.made_for != made_for {
            let run = Rc::new(RunLoad::of(&self.on_stage.palette, made_for));
            self.on_keys.show(run);
        }
    }

    /// The view keeps its data while another one is open.
    pub(super) fn keys_part(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        html! {
            <KeysView
                open={self.look.view_id == ViewId::Keys}
                run={self.on_keys.run.clone()}
                asked={self.on_keys.asked.clone()}
                on_key={link.callback(Msg::KeyTyped)}
                on_play={link.callback(Msg::OnStage)}
                on_use={link.callback(Msg::Load)}
            />
        }
    }
}

/// The plan with other settings, and without the actions that would change them again. Returns which value is refused.
fn with_load(run: &Run, settings: &[(&'static str, String)]) -> Result<Plan, String> {
    let mut plan = run.plan().clone();
    for (name, value) in settings {
        let setting = run.scoped(Setting::named(name)?);
        plan.actions
            .retain(|action| setting.value_of(&action.command, run.world().setup()).is_none());
        let set = plan.set(setting, value);
        set.map_err(|problem| format!("{name}: {problem}."))?;
    }
    Ok(plan)
}

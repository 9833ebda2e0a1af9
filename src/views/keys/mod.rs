//! The *Keys* view: how one key maps to its partition, and the load per partition for the run's keys or the user's own.

mod clients;
mod explorer;
mod feed;
mod import_check;
mod one_key;
mod own_keys;
mod rows;
mod symptom;

use crate::context::{Pace, PageState, RunContext, address, use_run};
use explorer::Explorer;
use partitura_engine::base::KeyEncoding;
use partitura_engine::setup::Setting;
use partitura_lesson::{STAGE, ViewId};
use partitura_run::controls::intent::Intent;
use partitura_run::{Plan, Run, Side};
use partitura_scene::computation::stale_metadata;
use partitura_scene::views::keys::run_load::{RunLoad, RunLoadKey};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// A file of keys that was dropped outside the view. The view takes it out.
#[derive(Default, Clone, PartialEq, Store)]
struct DroppedFile(Rc<RefCell<Option<web_sys::File>>>);

/// Whether a file with that name is a table or a dump of records. No scenario and no description of a cluster is.
pub fn is_key_file(name: &str) -> bool {
    let name = name.to_lowercase();
    [".csv", ".tsv", ".jsonl", ".ndjson"]
        .iter()
        .any(|end| name.ends_with(end))
}

/// Opens the view with the keys in `file`. The start page has no run to show it beside, so that opens the free mode.
pub fn open_key_file(context: &RunContext, file: web_sys::File) {
    context.dispatch().set(DroppedFile(Rc::new(Some(file).into())));
    if context.read().layout.is_at_start {
        address::open_fragment(&format!("v1;scenario={STAGE};room={}", ViewId::Keys.name()));
    } else {
        context.open_view(ViewId::Keys);
    }
}

/// Renders the *Keys* view, or nothing while another view is open.
#[partitura_component::component]
pub fn KeysView() -> Html {
    // A pace says how often the component renders again. It follows the run only while the view is open.
    let is_open = use_run(Pace::Still).read().layout.view == ViewId::Keys;
    let context = use_run(if is_open { Pace::Controls } else { Pace::Still });
    // The run's keys and their weights. They outlast closing the view, so that `Explorer` stays mounted with its data.
    let cached_load = use_mut_ref(|| None::<Rc<RunLoad>>);
    let dropped = use_store_value::<DroppedFile>();
    let page = context.read();
    let mut cached_load = cached_load.borrow_mut();
    if is_open {
        let shown = context.shown(Side::Left);
        let partitions = shown.view.routing.partitions.into();
        let made_for = RunLoadKey::from_run(page.playback.run(), page.playback.run_number(), partitions);
        if cached_load.as_ref().is_none_or(|load| load.cache_key != made_for) {
            *cached_load = Some(Rc::new(RunLoad::new(&shown.palette, made_for)));
        }
    }
    let Some(load) = cached_load.clone() else {
        return Html::default();
    };
    let on_key = context.on_change(|page, key| {
        page.layout.key = Some(key);
        page.is_touched = true;
    });
    let on_play = context.on_change(|page, intent| {
        page.layout.view = ViewId::Flow;
        page.execute(intent);
        page.play();
    });
    let stale = is_open
        .then(|| stale_metadata(context.shown(Side::Left).view.routing))
        .flatten();
    html! {
        <>
        if let Some(stale) = stale { <p class="field-problem" data-testid="stale-metadata">{ stale }</p> }
        <Explorer
            open={is_open}
            typed={page.layout.key.clone().unwrap_or_else(|| (hottest(&load), KeyEncoding::Text))}
            run={load}
            dropped={dropped.0.clone()}
            {on_key}
            {on_play}
            on_use={context.on_change(|page, settings: Vec<_>| play_load(page, &settings))}
        />
        </>
    }
}

/// Returns the key with the most load, or an empty string if there are no keys.
fn hottest(load: &RunLoad) -> String {
    let top = load.keys.top(1);
    top.first().map_or_else(String::new, |at| load.keys.key(*at).to_owned())
}

/// Restarts the run, and any run compared with it, with the user's own keys as the workload.
fn play_load(page: &mut PageState, settings: &[(&'static Setting, String)]) {
    let plans = page.playback.runs().iter().map(|(_, run)| with_load(run, settings));
    let mut plans = match plans.collect::<Result<Vec<Plan>, String>>() {
        Ok(plans) => plans.into_iter().map(Box::new),
        Err(problem) => return page.say(problem),
    };
    let before = page.playback.run_number();
    if let Some(left) = plans.next() {
        page.execute(Intent::Play(left, "your keys".to_owned()));
    }
    if let Some(right) = plans.next() {
        page.execute(Intent::Compare(Some(right)));
    }
    // The run number changes only if the plan was accepted.
    if page.playback.run_number() != before {
        page.layout.view = ViewId::Flow;
    }
}

/// Returns the run's plan with `settings` applied, and without the actions that would change them again. The error
/// names the rejected setting.
fn with_load(run: &Run, settings: &[(&'static Setting, String)]) -> Result<Plan, String> {
    let mut plan = run.plan().clone();
    for (setting, value) in settings {
        let scoped = run.scoped(setting);
        plan.actions
            .retain(|action| scoped.value_of(&action.command, run.world().setup()).is_none());
        let set = plan.set(scoped, value);
        set.map_err(|problem| format!("{setting}: {problem}."))?;
    }
    Ok(plan)
}

//! The *Retries* view: retry topics, dead letters and blocked partitions. Records in flight get no DOM elements, so the
//! view's size is bounded.

mod flow;
mod journey;
mod lists;
mod switches;

use super::ViewProps;
use crate::components::band::Band;
use crate::components::button::Button;
use crate::context::{Pace, RunContext, use_run, use_unless_seeking};
use crate::panel::events::show_causes_by_id;
use flow::flow;
use lists::{blocked_partitions, costs, dead_letters, skipped};
use partitura_engine::base::EventId;
use partitura_run::intent::Intent;
use partitura_run::{RecordName, Side};
use partitura_scene::palette::RecordMark;
use partitura_scene::panel::result::Trial;
use partitura_scene::views::retries::followed;
use partitura_scene::views::retries::scene::RetriesScene;
use partitura_scene::views::retries::share_groups::ShareGroupFailures;
use switches::{empty_state, head};
use yew::{Callback, Html, Properties, html};

enum Msg {
    Intent(Intent),
    /// Follows a record, or stops following with `None`. The followed record is part of the run's link.
    Follow(Option<RecordName>),
    WhyOf(EventId),
    Compare(Trial),
    OpenLesson(&'static str),
}

fn update(context: &RunContext, msg: Msg) {
    match msg {
        Msg::Intent(intent) => context.execute(intent),
        Msg::Follow(record) => context.change(|page| (page.layout.record, page.is_touched) = (record, true)),
        Msg::WhyOf(event) => show_causes_by_id(context, event),
        Msg::Compare(trial) => context.compare(&trial),
        Msg::OpenLesson(id) => context.open_lesson(id),
    }
}

#[partitura_component::component]
pub fn RetriesView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let page = context.read();
    let shown = context.shown(side);
    let run = page.run(side);
    use_unless_seeking(&page.playback, || {
        let view = shown.own_view(run);
        let symptoms = shown.marked_symptoms();
        let scene = RetriesScene::from_run(run, &view, &shown.palette, &symptoms, page.layout.record.as_ref());
        picture(
            &scene,
            !page.playback.is_comparing(),
            &context.callback_of(side, update),
        )
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct RecordHistoryProps {
    pub side: Side,
    pub name: RecordName,
    pub on_close: Callback<()>,
}

/// Renders the retry history of one record, for use in another view.
#[partitura_component::component]
pub(super) fn RecordHistory(RecordHistoryProps { side, name, on_close }: &RecordHistoryProps) -> Html {
    let context = use_run(Pace::Panel);
    let page = context.read();
    let shown = context.shown(*side);
    let on_close = on_close.clone();
    let run = page.run(*side);
    let followed = followed::followed(run, &shown.palette, name);
    let on = context.callback_of(*side, move |context, msg| match msg {
        Msg::Follow(_) => on_close.emit(()),
        msg => update(context, msg),
    });
    journey::history(name, followed.as_ref(), &on)
}

/// Renders the *Retries* view. `is_one` is `false` while two runs are compared.
fn picture(scene: &RetriesScene, is_one: bool, on: &Callback<Msg>) -> Html {
    html! {
        <section
            class="retries"
            role="group"
            aria-label="Retries and the DLQ"
            data-picture=""
            data-testid="retries"
            tabindex="0"
        >
            { head(scene, is_one, on) }
            if !scene.has_failed { { empty_state(scene, on) } }
            if !scene.has_only_share_groups { { consumer_group(scene, is_one, on) } }
            if let Some(groups) = &scene.share_groups { { share_groups(groups, scene, on) } }
        </section>
    }
}

fn consumer_group(scene: &RetriesScene, is_one: bool, on: &Callback<Msg>) -> Html {
    html! {
        <>
            { flow("flow", &scene.columns, scene, on) }
            { blocked_partitions(scene, on) }
            { skipped(scene, on) }
            <div class="retries-pair">
                <div class="retries-lists">
                    { dead_letters(scene, on) }
                    { costs(scene, is_one, on) }
                </div>
                { journey::followed(scene, on) }
            </div>
        </>
    }
}

fn share_groups(groups: &ShareGroupFailures, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    html! {
        <Band plain=true class="retries-part" label={groups.title.clone()} title={Html::from(&groups.title)}>
            <p class="retries-note">{ groups.about }</p>
            { flow("share-flow", &groups.columns, scene, on) }
        </Band>
    }
}

/// Makes `button` toggle whether the record `tile` is followed.
fn follow(button: Button, tile: &RecordMark, scene: &RetriesScene, on: &Callback<Msg>) -> Button {
    let chosen = scene.chosen.as_ref().is_some_and(|(name, _)| *name == tile.name);
    let name = tile.name.clone();
    button
        .pressed(chosen)
        .on(on.reform(move |_| Msg::Follow((!chosen).then(|| name.clone()))))
}

//! The view *System*: Kafka with all that stands around it.

use super::ViewProps;
use crate::components::button::button;
use crate::context::{Pace, RunContext, use_run};
use crate::dialogs::sizing;
use crate::panel::events::show_causes_by_id;
use partitura_engine::base::EventId;
use partitura_engine::sim::Command;
use partitura_run::format::grouped;
use partitura_run::intent::Intent;
use partitura_scene::system::card::Card;
use partitura_scene::system::operations::Lamp;
use partitura_scene::system::scene::{CardTrees, SystemScene};
use yew::{Callback, Html, classes, component, html};

enum Msg {
    Act(Command),
    WhyOf(EventId),
    /// Opens the calculator.
    Sizing,
}

fn update(context: &RunContext, msg: Msg) {
    match msg {
        Msg::Act(command) => context.execute(Intent::Act(command)),
        Msg::WhyOf(event) => show_causes_by_id(context, event),
        Msg::Sizing => sizing::open(context),
    }
}

#[component]
pub fn SystemView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let (page, shown) = (context.read(), context.shown(side));
    let scene = SystemScene::of(page.run(side).focus(), &shown.palette, shown.pointed.parts.clone());
    picture(&scene, &context.callback_of(side, update))
}

fn picture(scene: &SystemScene, on: &Callback<Msg>) -> Html {
    let rolls = [("Rolling restart", false), ("Upgrade", true)];
    let rolls = rolls.map(|(label, is_upgrade)| (label, Command::Roll { is_upgrade }));
    let sizing = button("quiet", "sizing").on(on.reform(|_| Msg::Sizing));
    html! {
        <section class="queues system" role="group" aria-label="System" data-testid="system" tabindex="0">
            <h2 class="visually-hidden">{ "The system as a whole. Each part feeds the parts in its list." }</h2>
            <div class="q-bands">
                if !scene.lamps.is_empty() {
                    <ul class="s-lamps" aria-label="Alerts">{ for scene.lamps.iter().map(|one| lamp(one, on)) }</ul>
                }
                <section class={if scene.brokers_matter { "s-band s-brokers matter" } else { "s-band s-brokers" }} role="group" aria-label="Brokers">
                    <header><h3>{ "Brokers" }</h3>{ actions("brokers", &rolls, on) }{ sizing.text("How big?") }</header>
                    <div>{ for scene.brokers.iter().map(|broker| card(broker, scene, on)) }</div>
                </section>
                { for scene.bands.iter().map(|one| band(one, scene, on)) }
            </div>
        </section>
    }
}

fn lamp(lamp: &Lamp, on: &Callback<Msg>) -> Html {
    let why = |event| {
        button("quiet s-why", format!("why-{}", lamp.metric))
            .on(on.reform(move |_| Msg::WhyOf(event)))
            .text("Why?")
    };
    html! {
        <li class={if lamp.fired.is_some() { "s-lamp fires" } else { "s-lamp" }} data-testid={format!("alert-{}", lamp.metric)}>
            <code>{ lamp.metric }</code>
            if let Some(event) = lamp.fired {
                <span><b class="tabular">{ grouped(lamp.value) }</b>{ " " }{ lamp.meaning }</span>{ why(event) }
            } else {
                <span>{ "quiet" }</span>
            }
        </li>
    }
}

fn band(band: &CardTrees, scene: &SystemScene, on: &Callback<Msg>) -> Html {
    let pointer = pointer(band.id, scene);
    html! {
        <section class={classes!("s-band", (!band.title.is_empty()).then_some("s-region"), pointer.map(|_| "pointed"))} role="group" aria-label={if band.title.is_empty() { "Flow of records".to_owned() } else { band.title.clone() }} data-testid={format!("band-{}", band.id)}>
            if !band.title.is_empty() {
                <header><h3>{ &band.title }</h3><em>{ band.note }</em>{ tag(pointer) }{ actions(band.id, &band.actions, on) }</header>
            }
            <ul class="s-trees">{ for band.trees.iter().map(|root| tree(root, scene, on)) }</ul>
        </section>
    }
}

fn tree(root: &Card, scene: &SystemScene, on: &Callback<Msg>) -> Html {
    html! {
        <li class={if root.is_fed && !root.is_down { "s-tree fed" } else { "s-tree" }}>
            { card(root, scene, on) }
            if !root.next.is_empty() { <ul>{ for root.next.iter().map(|next| tree(next, scene, on)) }</ul> }
        </li>
    }
}

fn pointer<'s>(id: &str, scene: &'s SystemScene) -> Option<&'s Option<String>> {
    scene
        .pointed
        .iter()
        .find(|(part, _)| part == id)
        .map(|(_, label)| label)
}

fn tag(pointer: Option<&Option<String>>) -> Html {
    let label = pointer.cloned().flatten();
    label
        .map(|label| html! { <b class="l-tag">{ label }</b> })
        .unwrap_or_default()
}

fn card(card: &Card, scene: &SystemScene, on: &Callback<Msg>) -> Html {
    let pointer = pointer(&card.id, scene);
    let class = classes!(
        "s-card",
        (card.kind == "topic").then_some("s-topic"),
        card.is_down.then_some("s-down"),
        pointer.map(|_| "pointed")
    );
    html! {
        <div {class} data-testid={format!("part-{}", card.id)}>
            { tag(pointer) }
            <p class="s-title"><b>{ &card.title }</b>{ " " }<small>{ card.kind }</small></p>
            if let Some((number, what)) = &card.figure {
                <p class="s-figure"><b class="tabular">{ number }</b>{ " " }{ *what }</p>
            }
            if !card.tiles.is_empty() {
                <p class="s-tiles" aria-hidden="true">{ for card.tiles.iter().map(|tile| html! { <i class={tile.colour}>{ &tile.letter }</i> }) }</p>
            }
            if let Some(percent) = card.bar { <p class="s-bar" style={format!("--part:{}%", percent.min(100))}></p> }
            { for card.lines.iter().map(|(tone, text)| html! { <p class={format!("s-line tabular {}", tone.class())}>{ text }</p> }) }
            { actions(&card.id, &card.actions, on) }
        </div>
    }
}

fn actions(of: &str, actions: &[(&'static str, Command)], on: &Callback<Msg>) -> Html {
    let one = |(label, command): &(&'static str, Command)| {
        let command = command.clone();
        let act = on.reform(move |_| Msg::Act(command.clone()));
        button("quiet", "").label(format!("{label}: {of}")).on(act).text(*label)
    };
    html! { if !actions.is_empty() { <p class="s-actions">{ for actions.iter().map(one) }</p> } }
}

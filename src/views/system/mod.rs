//! The view *System*: Kafka with all that stands around it.

use super::ViewProps;
use crate::components::band::{Band, BandView};
use crate::components::button::button;
use crate::components::figure::{Figure, FigureForm};
use crate::components::icon::Icon;
use crate::components::process_badge::{ProcessBadge, ProcessButton};
use crate::components::record_chip::RecordChip;
use crate::components::step_label::step_label;
use crate::components::trouble_badge::trouble_badge;
use crate::context::{Pace, RunContext, use_run};
use crate::dialogs::sizing;
use crate::panel::events::show_causes_by_id;
use partitura_engine::base::EventId;
use partitura_engine::sim::Command;
use partitura_run::intent::Intent;
use partitura_scene::destination::Destination;
use partitura_scene::process::ProcessSwitch;
use partitura_scene::system::card::Card;
use partitura_scene::system::operations::Lamp;
use partitura_scene::system::scene::{CardTrees, SystemScene};
use yew::{Callback, Html, classes, component, html};

enum Msg {
    Act(Command),
    WhyOf(EventId),
    Open(Destination),
    /// Opens the calculator.
    Sizing,
}

fn update(context: &RunContext, msg: Msg) {
    match msg {
        Msg::Act(command) => context.execute(Intent::Act(command)),
        Msg::WhyOf(event) => show_causes_by_id(context, event),
        Msg::Open(destination) => context.open_view(destination),
        Msg::Sizing => sizing::open(context),
    }
}

#[component]
pub fn SystemView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let (page, shown) = (context.read(), context.shown(side));
    let run = page.run(side);
    let mut scene = SystemScene::from_world(run.focus(), &shown.palette, shown.pointed.parts.clone())
        .with_troubles(run.focus(), &|other| shown.marked_troubles_of(run, other));
    if page.playback.is_lesson() && page.playback.is_asking() {
        scene.hide_counters();
    }
    picture(&scene, &context.callback_of(side, update))
}

fn picture(scene: &SystemScene, on: &Callback<Msg>) -> Html {
    let rolls = [("Rolling restart", false), ("Upgrade", true)];
    let rolls = rolls.map(|(label, is_upgrade)| (label, Command::Roll { is_upgrade }));
    let sizing = button("quiet", "sizing").screen_only().on(on.reform(|_| Msg::Sizing));
    html! {
        <BandView name="system" label="System" heading="The system as a whole. Each part feeds the parts in its list.">
            <div class="bands">
                if !scene.lamps.is_empty() {
                    <ul class="s-lamps" aria-label="Alerts">{ for scene.lamps.iter().map(|one| lamp(one, on)) }</ul>
                }
                <Band
                    plain=true
                    class={classes!("s-band", "s-brokers", scene.brokers_matter.then_some("matter"))}
                    label="Brokers"
                    title={Html::from("Brokers")}
                    after_title={html! {
                        <>
                            { actions("brokers", None, &rolls, on) }{ sizing.text("How big?") }
                            { trouble_badge(scene.mark.as_ref()) }
                        </>
                    }}
                >
                    <div>{ for scene.brokers.iter().map(|broker| card(broker, scene, on)) }</div>
                </Band>
                { for scene.bands.iter().map(|one| band(one, scene, on)) }
            </div>
        </BandView>
    }
}

fn lamp(lamp: &Lamp, on: &Callback<Msg>) -> Html {
    let why = |event| {
        button("quiet s-why", format!("why-{}", lamp.metric))
            .screen_only()
            .on(on.reform(move |_| Msg::WhyOf(event)))
            .text("Why?")
    };
    html! {
        <li
            class={if lamp.fired.is_some() { "s-lamp fires" } else { "s-lamp" }}
            data-testid={format!("alert-{}", lamp.metric)}
        >
            <code>{ lamp.metric }</code>
            if let Some(event) = lamp.fired {
                <span><Figure form={FigureForm::ValueFirst} value={lamp.value} name={lamp.meaning} /></span>
                { why(event) }
            } else {
                <span>{ "quiet" }</span>
            }
        </li>
    }
}

fn band(band: &CardTrees, scene: &SystemScene, on: &Callback<Msg>) -> Html {
    let pointer = pointer(band.id, scene);
    let region = Some(band.title.clone()).filter(|title| !title.is_empty());
    let actions = actions(band.id, None, &band.actions, on);
    html! {
        <Band
            plain=true
            class={classes!("s-band", region.is_some().then_some("s-region"), pointer.map(|_| "pointed"))}
            label={region.clone().unwrap_or_else(|| "Flow of records".to_owned())}
            title={region.map(Html::from)}
            after_title={html! { <><em>{ band.note }</em>{ tag(pointer) }{ actions }</> }}
            test_id={format!("band-{}", band.id)}
        >
            <ul class="s-trees">{ for band.trees.iter().map(|root| tree(root, scene, on)) }</ul>
        </Band>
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
    pointer.and_then(Option::as_deref).map(step_label).unwrap_or_default()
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
                <p class="s-figure"><Figure form={FigureForm::ValueFirst} value={number.clone()} name={*what} /></p>
            }
            if !card.tiles.is_empty() {
                <p class="s-tiles" aria-hidden="true">
                    { for card.tiles.iter().map(|tile| html! { <RecordChip mark={tile.key.clone()} /> }) }
                </p>
            }
            if let Some(percent) = card.bar { <p class="s-bar" style={format!("--part:{}%", percent.min(100))}></p> }
            if let Some(status) = card.status { <p class="s-line"><ProcessBadge {status} /></p> }
            { for card.lines.iter().map(|(tone, text)| html! {
                <p class={format!("s-line tabular {}", tone.class())}>{ text }</p>
            }) }
            if card.mark.is_some() { <p class="s-line">{ trouble_badge(card.mark.as_ref()) }</p> }
            { way_inside(card, on) }
            { actions(&card.id, card.switch.clone(), &card.actions, on) }
        </div>
    }
}

/// A button that covers the card, below its other buttons.
fn way_inside(card: &Card, on: &Callback<Msg>) -> Option<Html> {
    let destination = card.inside.clone()?;
    let label = format!("Open {} in {}", card.title, destination.view().title());
    let open = button("s-inside", format!("inside-{}", card.id))
        .screen_only()
        .title(label.clone())
        .label(label)
        .on(on.reform(move |_| Msg::Open(destination.clone())));
    Some(open.icon(Icon::Chevron))
}

fn actions(of: &str, switch: Option<ProcessSwitch>, actions: &[(&'static str, Command)], on: &Callback<Msg>) -> Html {
    let one = |(label, command): &(&'static str, Command)| {
        let command = command.clone();
        let act = on.reform(move |_| Msg::Act(command.clone()));
        button("quiet", "")
            .screen_only()
            .label(format!("{label}: {of}"))
            .on(act)
            .text(*label)
    };
    let switch = switch.map(|switch| {
        let label = format!("{}: {of}", switch.label);
        html! { <ProcessButton {switch} {label} class="quiet" on_command={on.reform(Msg::Act)} /> }
    });
    html! {
        if switch.is_some() || !actions.is_empty() {
            <p class="s-actions">{ switch }{ for actions.iter().map(one) }</p>
        }
    }
}

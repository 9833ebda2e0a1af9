//! The panel beside the picture: *Settings*, *Read*, *Events* and *Result*. Each keeps its own state.

pub mod events;
mod read;
mod result;
mod settings;
mod tabs;
mod verdict;

pub use settings::search_settings;

use crate::components::button::{button, choice};
use crate::components::icon::{Icon, icon_svg};
use crate::context::{Pace, PageState, PanelTab, RunContext, use_run};
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::{Run, Side, TargetSides};
use partitura_scene::marks::Highlights;
use partitura_scene::real_clients::has_only_real_producers;
use tabs::Tabs;
use yew::prelude::*;

/// Whether the panel is shown. In a lesson, it is shown only if the step points at something in it.
pub fn is_needed(playback: &Playback, pointed: &Highlights) -> bool {
    !playback.is_lesson() || pointed.page || pointed.ledger || !pointed.settings.is_empty()
}

/// The panel right of the picture, with the tabs that apply to the run.
#[partitura_component::component]
pub fn Panel() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let fold = |is_folded| context.on_change(move |page, _| page.layout.is_panel_folded = is_folded);
    let tabs = tabs_of(page.panel_run());
    if page.layout.is_panel_folded {
        // The folded panel is one button, labelled with the name of its first tab.
        let title = tabs[0].row();
        let unfold = button("ghost", "fold-panel").title("Open the panel").folded();
        return html! {
            <aside class="panel right rail" aria-label="Panel, closed">
                { unfold.on(fold(false)).html(html! { <>{ icon_svg(Icon::FoldLeft) }<span>{ title }</span></> }) }
            </aside>
        };
    }
    // A run with real clients lacks some tabs, so the chosen one may not exist.
    let open = if tabs.contains(&page.layout.tab) {
        page.layout.tab
    } else {
        tabs[0]
    };
    let body = match open {
        PanelTab::Settings => html! { <settings::SettingsPanel /> },
        PanelTab::Read => html! { <read::ReadPanel /> },
        PanelTab::Events => html! { <events::EventsPanel /> },
        // Real clients have a result of their own. The usual one follows if there are simulated producers too.
        PanelTab::Result if page.playback.run().is_live() => html! {
            <div class="verdict-stack">
                <verdict::VerdictPanel />
                if !has_only_real_producers(page.panel_run().focus()) { <result::ResultPanel /> }
            </div>
        },
        PanelTab::Result => html! { <result::ResultPanel /> },
    };
    let on_open = context.on_change(|page, tab| page.layout.tab = tab);
    html! {
        <aside class="panel right" aria-label="Settings, events and result">
            <Tabs {tabs} {open} {on_open} on_fold={fold(true)}>
                if page.playback.is_comparing() { { choice_of_side(&context, &page) } }
                { body }
            </Tabs>
        </aside>
    }
}

/// Returns the tabs that apply to `run`. A run with real clients has fewer, because those have their own settings and
/// no broker knows what they have processed.
fn tabs_of(run: &Run) -> &'static [PanelTab] {
    match run.is_live() {
        false => &PanelTab::ALL,
        true if run.focus().own_apps().next().is_none() => &[PanelTab::Result, PanelTab::Events],
        true => &[PanelTab::Result, PanelTab::Read, PanelTab::Events],
    }
}

/// Renders the buttons that choose which of two compared runs the settings change, or the panel shows.
fn choice_of_side(context: &RunContext, page: &PageState) -> Html {
    // Each button is its label, whether it is selected, and its click handler. `on` names the runs to change.
    let (label, choice) = if page.layout.tab == PanelTab::Settings {
        let sides = [
            ("left", TargetSides::Left),
            ("both", TargetSides::Both),
            ("right", TargetSides::Right),
        ]
        .map(|(word, on)| {
            let choose = context.on_intent().reform(move |_| Intent::On(on));
            (word, page.playback.on() == on, choose)
        });
        ("Change", choice("Run to change", "on", &sides))
    } else {
        let sides = Side::ALL.map(|side| {
            let choose = context.on_change(move |page, _| page.layout.side = side);
            (side.word(), page.layout.side == side, choose)
        });
        ("Look at", choice("Run to look at", "look", &sides))
    };
    html! { <div class="of-side"><span>{ label }</span>{ choice }</div> }
}

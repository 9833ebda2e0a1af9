//! The panel beside the picture: *Settings*, *Read*, *Events* and *Result*. Each keeps its own state.

pub mod events;
mod read;
mod result;
mod settings;
mod tabs;

pub use settings::search_settings;

use crate::components::button::{button, choice};
use crate::components::icon::{Icon, sign};
use crate::context::{Pace, PageLayout, PageState, PanelTab, RunContext, use_run};
use partitura_run::intent::Intent;
use partitura_run::{On, Side};
use partitura_scene::lesson::points::Pointed;
use tabs::Tabs;
use yew::prelude::*;

/// In a lesson, the panel is there only if the step points at something in it.
pub fn is_needed(layout: &PageLayout, pointed: &Pointed) -> bool {
    layout.is_lab || pointed.page || pointed.ledger || !pointed.settings.is_empty()
}

#[component]
pub fn Panel() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let fold = |is_folded| context.on_change(move |page, _| page.layout.is_panel_folded = is_folded);
    if page.layout.is_panel_folded {
        let unfold = button("ghost", "fold-panel").title("Open the panel").folded();
        return html! {
            <aside class="panel right rail" aria-label="Panel, closed">
                { unfold.on(fold(false)).html(html! { <>{ sign(Icon::FoldLeft) }<span>{ "Settings" }</span></> }) }
            </aside>
        };
    }
    let body = match page.layout.tab {
        PanelTab::Settings if page.playback.run().is_live() => html! {
            <div class="panel-body">
                <p class="panel-lead">
                    { "Your clients have their own settings. To change the cluster, use an admin client, or start \
                       the server with " }<code>{ "--set NAME=VALUE" }</code>{ ". Click a broker for a fault." }
                </p>
            </div>
        },
        PanelTab::Settings => html! { <settings::SettingsPanel /> },
        PanelTab::Read => html! { <read::ReadPanel /> },
        PanelTab::Events => html! { <events::EventsPanel /> },
        PanelTab::Result => html! { <result::ResultPanel /> },
    };
    let on_open = context.on_change(|page, tab| page.layout.tab = tab);
    html! {
        <aside class="panel right" aria-label="Settings, events and result">
            <Tabs open={page.layout.tab} {on_open} on_fold={fold(true)}>
                if page.playback.is_comparing() { { choice_of_side(&context, &page) } }
                { body }
            </Tabs>
        </aside>
    }
}

/// Buttons for the run that settings change, or that the panel shows.
fn choice_of_side(context: &RunContext, page: &PageState) -> Html {
    let (label, choice) = if page.layout.tab == PanelTab::Settings {
        let sides = [("left", On::Left), ("both", On::Both), ("right", On::Right)].map(|(name, on)| {
            let choose = context.on_intent().reform(move |_| Intent::On(on));
            (name, page.playback.on() == on, choose)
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

//! The pictures of two runs, each with its title.

use super::ComparisonTable;
use crate::components::button::{button, choice};
use crate::components::status_line::status_line;
use crate::context::{Pace, Pane, use_run};
use crate::views::{Picture, ViewProps};
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_scene::status_line::StatusLine;
use yew::prelude::*;

/// Renders two compared runs side by side, and the table of their metrics.
#[partitura_component::component]
pub fn Pair() -> Html {
    let context = use_run(Pace::Still);
    let shown = context.read().layout.pane;
    // A narrow window shows one pane at a time, and offers a choice between them. `row` returns the name of a pane.
    let panes = Pane::ALL.map(|pane| {
        let show = context.on_change(move |page, _| page.layout.pane = pane);
        (pane.row(), pane == shown, show)
    });
    html! {
        <div class="pair" data-pane={shown.row()} data-testid="pair">
            <div class="panes">{ choice("View", "pane", &panes) }</div>
            <OneSide side={Side::Left} />
            <OneSide side={Side::Right} />
            // This has no content: while it is closed, the style sheet hides the table that follows it.
            <details class="fold-metrics" open=true data-screen-only="">
                <summary data-testid="fold-figures">{ "Metrics" }</summary>
            </details>
            <ComparisonTable />
        </div>
    }
}

/// Renders one run of a comparison: its title, its status and its picture.
#[partitura_component::component]
fn OneSide(&ViewProps { side }: &ViewProps) -> Html {
    // `contrast` has the titles of both runs. It is updated with the right picture, so both sides render at that pace.
    let context = use_run(Pace::Picture(Side::Right));
    let page = context.read();
    let title = context
        .contrast()
        .map_or_default(|contrast| contrast.titles.or_left(side).clone());
    let keep = format!("Keep only this run, the {} one", side.word());
    let keep = button("ghost", format!("keep-{}", side.word()))
        .screen_only()
        .title(keep.clone())
        .label(keep)
        .on(context.on_intent().reform(move |_| Intent::Keep(side)));
    html! {
        <section
            class="side"
            data-side={side.word()}
            data-testid={format!("side-{}", side.word())}
            data-digest={format!("{:016x}", page.run(side).world().trace().digest())}
            aria-label={format!("{}: {title}", side.name())}
        >
            <header class="side-title">
                <span class="eyebrow">{ side.name() }</span>
                <h2 class="mono" translate="no" title={title.clone()} data-testid={format!("title-{}", side.word())}>{ title }</h2>
                { keep.text("Keep only this") }
            </header>
            <SideStatus {side} />
            <Picture {side} />
        </section>
    }
}

/// The status line of one of two compared runs. It keeps its space in the layout while it is empty.
#[partitura_component::component]
pub fn SideStatus(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let own = context.shown(side);
    let other = context.shown(side.other());
    let page = context.read();
    let focus = page.run(side).focus();
    let line = StatusLine::from_playback(&page.playback, side, &own.symptoms)
        .map(|line| line.beside_other_run(&own.symptoms, &other.symptoms));
    html! { <div class="side-status">{ line.map(|line| status_line(&line, focus, false)) }</div> }
}

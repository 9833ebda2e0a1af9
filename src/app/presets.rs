//! The buttons above the picture in the free mode.

use crate::components::button::button;
use crate::context::{Pace, use_run};
use partitura_lesson::ViewId;
use partitura_run::intent::Intent;
use partitura_run::preset::Preset;
use yew::prelude::*;

#[partitura_component::component]
pub(super) fn Presets() -> Html {
    let context = use_run(Pace::Still);
    let is_free_mode = context.read().is_free_mode();
    html! { if is_free_mode { <Buttons /> } }
}

/// Renders the buttons that fit the run's state. *Redrive* appears while the run plays.
#[partitura_component::component]
fn Buttons() -> Html {
    let context = use_run(Pace::Controls);
    let press = |intent: Intent, view: ViewId| {
        context.callback(move |context, _| {
            context.execute(intent.clone());
            context.open_view(view);
        })
    };
    let page = context.read();
    let offered = Preset::ALL
        .into_iter()
        .filter(|preset| preset.is_offered(page.playback.run()));
    let buttons = offered.map(|preset| {
        button("quiet", "")
            .on(press(Intent::Try(preset), preset.view()))
            .text(preset.name())
    });
    let compare = button("ghost", "compare-acks").on(press(Intent::CompareAcks, ViewId::Brokers));
    html! {
        <div class="presets" role="group" aria-label="Things to try" data-screen-only="">
            <>{ for buttons }</>
            { compare.html(html! { <span>{ "Compare acks " }<small>{ "(new run)" }</small></span> }) }
        </div>
    }
}

//! The buttons above the picture in the workbench of the free mode, and their number keys, which the stage has too.

use crate::components::button::button;
use crate::context::{Pace, RunContext, use_run};
use partitura_lesson::ViewId;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use yew::prelude::*;

#[partitura_component::component]
pub fn Presets() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let has_presets = page.has_presets() && !page.playback.mode().is_stage();
    html! { if has_presets { <Buttons /> } }
}

/// Renders a button for each preset that the run's state allows. A preset is a ready-made action, with a number key.
#[partitura_component::component]
fn Buttons() -> Html {
    let context = use_run(Pace::Controls);
    let page = context.read();
    let run = page.playback.run();
    let offered = Preset::ALL.into_iter().filter(|preset| preset.is_offered(run));
    let buttons = offered.map(|preset| {
        // A preset that fixes a problem stands out.
        let class = if preset.is_remedy() { "strong" } else { "quiet" };
        let number = preset.number();
        let inner = html! { <><kbd translate="no" aria-hidden="true" data-key={number.to_string()}></kbd>{ preset.label(run) }</> };
        let button = button(class, format!("preset-{number}")).title(format!("Key: {number}"));
        let button = button.on(context.callback(move |context, _| press(context, preset)));
        html! { <li key={number}>{ button.html(inner) }</li> }
    });
    let compare = button("ghost", "compare-acks").on(context.callback(|context, _| {
        context.execute(Intent::CompareAcks);
        context.open_view(ViewId::Brokers);
    }));
    html! {
        <div class="presets" role="group" aria-label="Things to try" data-screen-only="">
            <ul>{ for buttons }</ul>
            if !page.layout.is_presenting {
                { compare.html(html! { <span>{ "Compare acks " }<small>{ "(new run)" }</small></span> }) }
            }
        </div>
    }
}

/// Carries out a preset, and opens the view that shows its effect. On the stage it acts on the run of its own tab. In the
/// workbench it does nothing if that has no button for it now.
pub fn press(context: &RunContext, preset: Preset) {
    let page = context.read();
    let is_stage = page.playback.mode().is_stage();
    let is_offered = page.has_presets() && (is_stage || preset.is_offered(page.playback.run()));
    drop(page);
    if is_offered {
        if is_stage {
            context.execute(Intent::OpenTab(preset.tab()));
        }
        context.execute(Intent::Try(preset));
        context.open_view(preset.tab().view());
    }
}

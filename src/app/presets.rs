//! The five preset buttons above the picture in free mode, and a line on what the last clicked preset changed.

use crate::components::button::button;
use crate::context::{Pace, use_run};
use partitura_run::intent::Intent;
use partitura_run::preset::Preset;
use yew::prelude::*;

#[partitura_component::component]
pub(super) fn Presets() -> Html {
    let context = use_run(Pace::Still);
    let one = |preset: Preset| {
        let play = context.callback(move |context, _| {
            context.execute(Intent::Try(preset));
            context.open_view(preset.view());
        });
        button("quiet", "").on(play).text(preset.row()[0])
    };
    let page = context.read();
    let again = context.on_intent().reform(|_| Intent::CrashAgainWithAcksAll);
    html! {
        if page.is_free_mode() {
            <div class="presets" role="group" aria-label="Things to try" data-screen-only="">
                { for Preset::ALL.map(one) }
            </div>
            if let Some(tried) = page.playback.tried() {
                <p class="tried" data-screen-only="" data-testid="tried">
                    <span>{ tried.changes() }</span>
                    if tried.can_be_made_safe(&page.playback) {
                        { button("quiet", "crash-again").on(again).text("The same crash with acks=all") }
                    }
                </p>
            }
        }
    }
}

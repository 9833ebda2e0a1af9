//! The parts of the page that appear only in print.

use crate::browser::{announce, render_now};
use crate::compare::ComparisonTable;
use crate::components::printing::Printing;
use crate::components::theme::Theme;
use crate::context::{Pace, use_run};
use crate::lesson::{LessonText, Task};
use gloo::events::EventListener;
use partitura_format::clock_ms;
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{use_dispatch, use_store};

/// Opens the browser's print dialog.
pub(super) fn print() {
    // The print layout cannot be rendered from within a Yew callback.
    spawn_local(async {
        announce("beforeprint");
        _ = gloo::utils::window().print();
    });
}

/// Title, step and metrics while the browser prints. `static/css/print.css` puts them around the picture.
#[partitura_component::component]
pub(super) fn Paper() -> Html {
    let (printing, setter) = use_store::<Printing>();
    let is_printing = printing.0;
    let context = use_run(if is_printing { Pace::Controls } else { Pace::Still });
    let theme = use_dispatch::<Theme>();
    use_effect_with((), move |()| {
        let listeners = [("beforeprint", true), ("afterprint", false)].map(|(event, is_printing)| {
            let theme = theme.clone();
            let setter = setter.clone();
            EventListener::new(&gloo::utils::window(), event, move |_| {
                // Paper is white, whatever the theme is.
                if is_printing { Theme::Light } else { *theme.get() }.apply();
                setter.set(Printing(is_printing));
                // Otherwise the browser may print without the rest of a slow update.
                render_now();
            })
        });
        move || drop(listeners)
    });
    let page = context.read();
    if !is_printing || !page.layout.view.is_of_the_run() {
        return Html::default();
    }
    let run = page.playback.run();
    let scenario = page.playback.run().scenario();
    html! {
        <div class={if page.playback.is_comparing() { "paper" } else { "paper of-one" }}>
            <h1>
                { scenario.question.as_ref().unwrap_or(&scenario.title) }
                <small>{ "Partitura · " }{ clock_ms(run.now()) }</small>
            </h1>
            <div class="paper-step"><Task /><LessonText /></div>
            <ComparisonTable />
        </div>
    }
}

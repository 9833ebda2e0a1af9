//! The parts that only paper has.

use crate::browser::announce;
use crate::compare::ComparisonTable;
use crate::components::theme::Theme;
use crate::context::{Pace, RunContext, use_run};
use crate::lesson::{LessonText, Task};
use gloo::events::EventListener;
use partitura_run::format::moment;
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_dispatch, use_store};

/// Whether the browser's print dialog opens as soon as the paper is drawn.
#[derive(Default, Clone, PartialEq, Store)]
struct PrintWish(bool);

/// Opens the browser's print dialog.
pub(super) fn print(context: &RunContext) {
    // The app cannot draw while it waits for the dialog, so it draws the paper first.
    announce("beforeprint");
    context.dispatch().set(PrintWish(true));
}

/// Title, step and figures while the browser prints. `static/css/print.css` puts them around the picture.
#[component]
pub(super) fn Paper() -> Html {
    let is_printing = use_state_eq(|| false);
    let context = use_run(if *is_printing { Pace::Controls } else { Pace::Still });
    let (theme, setter) = (use_dispatch::<Theme>(), is_printing.setter());
    use_effect_with((), move |()| {
        let listeners = [("beforeprint", true), ("afterprint", false)].map(|(event, is_printing)| {
            let (theme, setter) = (theme.clone(), setter.clone());
            EventListener::new(&gloo::utils::window(), event, move |_| {
                // Paper is white, whatever the theme is.
                if is_printing { Theme::Light } else { *theme.get() }.apply();
                setter.set(is_printing);
            })
        });
        move || drop(listeners)
    });
    let (wish, wishes) = use_store::<PrintWish>();
    use_effect_with(wish.0, move |is_wished| {
        if *is_wished {
            wishes.set(PrintWish(false));
            spawn_local(async { _ = gloo::utils::window().print() });
        }
    });
    let page = context.read();
    if !*is_printing || !page.layout.view.is_of_the_run() {
        return Html::default();
    }
    let (run, scenario) = (page.playback.run(), page.playback.run().scenario());
    html! {
        <div class={if page.playback.is_comparing() { "paper" } else { "paper of-one" }}>
            <h1>
                { scenario.question.as_ref().unwrap_or(&scenario.title) }
                <small>{ "Partitura · " }{ moment(run.now()) }</small>
            </h1>
            <div class="paper-step"><Task /><LessonText /></div>
            <ComparisonTable />
        </div>
    }
}

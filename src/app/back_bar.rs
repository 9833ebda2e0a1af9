//! The bar above a view that is a detail of another one, or that the reader has opened during a lesson.

use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use crate::context::{Pace, use_run};
use yew::prelude::*;

/// Shows the name of the open view and a back button. Renders nothing if there is no view to go back to.
#[partitura_component::component]
pub(super) fn BackBar() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let Some(back) = page.back_view() else {
        return Html::default();
    };
    let button = button("ghost", "view-back")
        .label(format!("Back to {}", back.title()))
        .on(context.callback(move |context, _| context.open_view(back)))
        .html(html! { <>{ icon_svg(Icon::Chevron) }{ back.title() }</> });
    html! {
        <nav class="back-bar" aria-label="Open view" data-screen-only="" data-testid="back-bar">
            { button }
            <b aria-current="page">{ page.layout.view.title() }</b>
        </nav>
    }
}

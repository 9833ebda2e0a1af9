//! UI shared by the pages without a run: the practice, the cheat sheet, the handbook and the interview study plan.
//! Their styles are in `static/css/practice.css`.

pub mod frame;

pub use frame::{SiteFrame, SiteSection};

use crate::browser::{bring_into_view, focus_in_place};
use gloo::utils::window;
use web_sys::HtmlElement;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// Returns a ref for the element that gets the initial focus. Whenever `content` changes, the page scrolls to the top
/// and focuses that element, so that a screen reader announces it. One that is further down is brought into view.
#[hook]
pub fn use_first_focus<T: PartialEq + 'static>(content: T) -> NodeRef {
    let first = use_node_ref();
    let element = first.clone();
    use_effect_with(content, move |_| {
        window().scroll_to_with_x_and_y(0.0, 0.0);
        if let Some(element) = element.cast::<HtmlElement>() {
            focus_in_place(&element);
        }
        bring_into_view(&element);
    });
    first
}

/// Renders a page heading that takes the initial focus: see [`use_first_focus`].
pub fn heading(content: impl Into<Html>) -> Html {
    html! { <Heading>{ content.into() }</Heading> }
}

#[partitura_component::component]
fn Heading(props: &ChildrenProps) -> Html {
    let heading = use_first_focus(props.children.clone());
    html! { <h1 ref={heading} tabindex="-1">{ props.children.clone() }</h1> }
}

pub fn problem(text: impl Into<AttrValue>) -> Html {
    html! { <p class="practice-problem" role="alert">{ text.into() }</p> }
}

pub fn print_button() -> Html {
    html! { <button class="strong" onclick={|_| drop(window().print())}>{ "Print" }</button> }
}

/// Renders a placeholder page with `text` while files are loading.
pub fn waiting(text: &'static str) -> Html {
    html! { <main><p class="practice-lead" role="status">{ text }</p></main> }
}

#[derive(PartialEq, Properties)]
pub struct FilesMissingProps {
    /// The name of what failed to load, such as `The questions`.
    pub what: &'static str,
    pub problem: AttrValue,
    pub retry: Callback<()>,
}

/// An error page for files that failed to load, with a retry button.
#[partitura_component::component]
pub fn FilesMissing(props: &FilesMissingProps) -> Html {
    let button = use_first_focus(());
    html! {
        <main>
            { problem(format!("{} could not be opened. {}", props.what, props.problem)) }
            <button class="strong" ref={button} onclick={props.retry.reform(|_| ())}>{ "Try again" }</button>
        </main>
    }
}

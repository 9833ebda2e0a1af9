//! What the pages without a run have in common: the practice, the cheat sheet, the handbook and the path before an
//! interview. Their styles are in `static/css/practice.css`.

pub mod frame;

pub use frame::{SiteFrame, SiteSection};

use gloo::utils::window;
use web_sys::HtmlElement;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The element that a reader begins at. Whenever `content` changes, the page scrolls to its top, and that element
/// gets the focus, so that a screen reader says it.
#[hook]
pub fn use_first_focus<T: PartialEq + 'static>(content: T) -> NodeRef {
    let first = use_node_ref();
    let element = first.clone();
    use_effect_with(content, move |_| {
        window().scroll_to_with_x_and_y(0.0, 0.0);
        if let Some(element) = element.cast::<HtmlElement>() {
            let _ = element.focus();
        }
    });
    first
}

/// The heading that a reader begins at: see [`use_first_focus`].
pub fn heading(words: impl Into<Html>) -> Html {
    html! { <Heading>{ words.into() }</Heading> }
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

/// A page whose files are on their way.
pub fn waiting(text: &'static str) -> Html {
    html! { <main><p class="practice-lead" role="status">{ text }</p></main> }
}

#[derive(PartialEq, Properties)]
pub struct FilesMissingProps {
    /// Such as `The questions`.
    pub what: &'static str,
    pub problem: AttrValue,
    pub retry: Callback<()>,
}

/// A page whose files did not arrive.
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

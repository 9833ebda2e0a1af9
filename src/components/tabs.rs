//! The tabs of the panel (WAI-ARIA's pattern, with automatic activation).

use super::button::button;
use super::icon::Icon;
use crate::browser::focus;
use yew::{Callback, Html, KeyboardEvent, MouseEvent, html};

pub struct Props {
    pub titles: &'static [&'static str],
    pub open: usize,
    pub on_open: Callback<usize>,
    pub on_fold: Callback<MouseEvent>,
}

/// The element id of a tab.
pub fn id(index: usize) -> String {
    format!("panel-tab-{index}")
}

/// A row of tabs, and below it the content of the open one.
pub fn tabs(props: &Props, inner: Html) -> Html {
    let tab = |(index, title): (usize, &&'static str)| {
        let open = index == props.open;
        html! {
            <button
                key={index}
                type="button"
                role="tab"
                class="tab"
                id={id(index)}
                data-testid={id(index)}
                aria-selected={if open { "true" } else { "false" }}
                aria-controls={open.then_some("panel-panel")}
                tabindex={if open { "0" } else { "-1" }}
                onclick={props.on_open.reform(move |_| index)}
            >{ *title }</button>
        }
    };
    let (open, count, on_open) = (props.open, props.titles.len(), props.on_open.clone());
    let on_key = move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => (open + 1) % count,
            "ArrowLeft" => (open + count - 1) % count,
            "Home" => 0,
            "End" => count - 1,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        on_open.emit(next);
        focus(&id(next));
    };
    let fold = button("ghost square", "fold-panel")
        .title("Close the panel")
        .label("Close the panel");
    html! {
        <>
            <div class="side-head">
                <h2 class="visually-hidden">{ "Panel" }</h2>
                <div class="tabs" role="tablist" aria-label="Panel" onkeydown={on_key}>
                    { for props.titles.iter().enumerate().map(tab) }
                </div>
                { fold.on(props.on_fold.clone()).icon(Icon::FoldRight) }
            </div>
            <div class="tab-panel" role="tabpanel" id="panel-panel" aria-labelledby={id(open)}>{ inner }</div>
        </>
    }
}

//! The tabs of the panel (WAI-ARIA's pattern, with automatic activation).

use crate::browser::focus;
use crate::components::button::button;
use crate::components::icon::Icon;
use crate::context::PanelTab;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct TabsProps {
    pub tabs: &'static [PanelTab],
    pub open: PanelTab,
    pub on_open: Callback<PanelTab>,
    pub on_fold: Callback<MouseEvent>,
    pub children: Html,
}

/// The element id of a tab.
pub(super) fn id(tab: PanelTab) -> String {
    format!("panel-tab-{}", tab as usize)
}

/// A row of tabs, and below it the content of the open one.
#[partitura_component::component]
pub(super) fn Tabs(props: &TabsProps) -> Html {
    let tab = |tab: PanelTab| {
        let open = tab == props.open;
        let title = tab.row();
        html! {
            <button
                type="button"
                role="tab"
                class="tab"
                id={id(tab)}
                data-testid={id(tab)}
                aria-selected={if open { "true" } else { "false" }}
                aria-controls={open.then_some("panel-panel")}
                tabindex={if open { "0" } else { "-1" }}
                onclick={props.on_open.reform(move |_| tab)}
            >{ title }</button>
        }
    };
    let tabs = props.tabs;
    let count = props.tabs.len();
    let on_open = props.on_open.clone();
    let open = tabs.iter().position(|tab| *tab == props.open).unwrap_or(0);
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
        let next = tabs[next];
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
                    { for tabs.iter().copied().map(tab) }
                </div>
                { fold.on(props.on_fold.clone()).icon(Icon::FoldRight) }
            </div>
            <div class="tab-panel" role="tabpanel" id="panel-panel" aria-labelledby={id(props.open)}>
                { props.children.clone() }
            </div>
        </>
    }
}

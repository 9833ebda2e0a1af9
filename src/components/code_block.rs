//! Commands or a file, with a button that copies them.

use super::button::button;
use super::form::warning;
use crate::browser::copy_text;
use web_sys::Element;
use yew::platform::spawn_local;
use yew::prelude::*;

/// Renders a code block with its own *Copy* button.
pub fn code_block(text: &str) -> Html {
    html! { <CopiedCode key={text} text={text.to_owned()} /> }
}

#[derive(PartialEq, Properties)]
struct CopiedCodeProps {
    text: AttrValue,
}

/// Renders a block of code with a button that copies it.
#[partitura_component::component]
fn CopiedCode(CopiedCodeProps { text }: &CopiedCodeProps) -> Html {
    // `None` before the first try.
    let is_copied = use_state(|| None);
    let block = use_node_ref();
    let copy = {
        let text = text.clone();
        let is_copied = is_copied.setter();
        let block = block.clone();
        Callback::from(move |_| {
            let text = text.clone();
            let is_copied = is_copied.clone();
            let block = block.cast::<Element>();
            spawn_local(async move {
                let has_worked = copy_text(&text).await;
                is_copied.set(Some(has_worked));
                if !has_worked
                    && let (Ok(Some(selection)), Some(block)) = (gloo::utils::window().get_selection(), block)
                {
                    // Without a clipboard, the text is selected for Ctrl+C.
                    let _ = selection.select_all_children(&block);
                }
            });
        })
    };
    html! {
        <>
            <div class="code-block">
                <pre translate="no" ref={block} tabindex="0">{ text }</pre>
                { button("quiet", "").on(copy).text(if *is_copied == Some(true) { "Copied" } else { "Copy" }) }
            </div>
            if *is_copied == Some(false) { { warning("Copying is blocked here. The text is selected, so copy it yourself.") } }
        </>
    }
}

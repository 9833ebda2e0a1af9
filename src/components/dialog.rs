//! A modal dialog. It is open for as long as the component is on the page.

use crate::browser::has_attention;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct DialogProps {
    pub title: AttrValue,
    /// CSS classes to add to the one that all dialogs have.
    #[prop_or_default]
    pub class: Classes,
    /// The dialog's `data-testid`.
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// The text of the close button.
    #[prop_or("Close")]
    pub closing: &'static str,
    /// Whether a click on the backdrop is ignored, because closing the dialog would cancel work in progress.
    #[prop_or_default]
    pub ignores_backdrop: bool,
    /// Called when the dialog is closed by its button, by Escape or by a click on the backdrop.
    pub on_close: Callback<()>,
    pub children: Html,
}

/// A modal dialog that is open while the component is mounted. Its button, Escape and a click on the backdrop close it.
#[partitura_component::component]
pub fn Dialog(props: &DialogProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        let dialog = dialog.cast::<HtmlDialogElement>();
        if let Some(dialog) = &dialog {
            // Opening a dialog moves the focus into it, unless it is inert. That would scroll the page around a frame.
            dialog.set_inert(!has_attention());
            _ = dialog.show_modal();
            dialog.set_inert(false);
        }
        // The browser restores the previous focus only if the dialog is closed, not if it is just removed.
        move || dialog.iter().for_each(HtmlDialogElement::close)
    });
    let close = Callback::from({
        let dialog = dialog.clone();
        move |()| dialog.cast().iter().for_each(HtmlDialogElement::close)
    });
    // An event on the backdrop targets the dialog element itself, and one on the content targets a child. A text
    // selection that ends on the backdrop also fires a click, so the target of `pointerdown` decides.
    let is_backdrop_pressed = use_mut_ref(|| false);
    let onpointerdown = {
        let dialog = dialog.clone();
        let is_pressed = is_backdrop_pressed.clone();
        let closes = !props.ignores_backdrop;
        move |event: PointerEvent| _ = is_pressed.replace(closes && event.target_dyn_into() == dialog.get())
    };
    let onclick = {
        let close = close.clone();
        move |_| {
            if is_backdrop_pressed.take() {
                close.emit(());
            }
        }
    };
    html! {
        <dialog
            ref={dialog}
            class={classes!("help", props.class.clone())}
            aria-label={&props.title}
            data-testid={props.id.clone()}
            {onpointerdown}
            {onclick}
            onclose={props.on_close.reform(drop)}
        >
            <div class="help-inside">
                <header>
                    <h2>{ &props.title }</h2>
                    <button type="button" class="ghost" onclick={close.reform(drop)}>{ props.closing }</button>
                </header>
                { props.children.clone() }
            </div>
        </dialog>
    }
}

//! A modal dialog. It is open for as long as the component is on the page.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct DialogProps {
    pub title: AttrValue,
    /// Besides the class of all dialogs.
    #[prop_or_default]
    pub class: Classes,
    /// Its `data-testid`.
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// The text of the button that closes it.
    #[prop_or("Close")]
    pub closing: &'static str,
    /// Called after the button, Escape, or a click beside the dialog.
    pub on_close: Callback<()>,
    pub children: Html,
}

#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
            let _ = dialog.show_modal();
        }
    });
    // The browser then returns the focus to where it was.
    let close = {
        let dialog = dialog.clone();
        Callback::from(move |()| {
            dialog
                .cast::<HtmlDialogElement>()
                .iter()
                .for_each(HtmlDialogElement::close)
        })
    };
    // The backdrop belongs to the dialog itself; what is in it are its children.
    let on_backdrop = close.filter_reform(|event: MouseEvent| event.target_dyn_into::<HtmlDialogElement>().map(drop));
    html! {
        <dialog
            ref={dialog}
            class={classes!("help", props.class.clone())}
            aria-label={&props.title}
            data-testid={props.id.clone()}
            onclick={move |event| _ = on_backdrop.emit(event)}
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

//! A modal dialog. It is open for as long as the component is on the page.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct DialogProps {
    pub title: AttrValue,
    /// Besides the class of all dialogs.
    #[prop_or_default]
    pub class: Classes,
    /// The dialog's `data-testid`.
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// The text of the button that closes it.
    #[prop_or("Close")]
    pub closing: &'static str,
    /// Whether a click beside the dialog does nothing, because closing it would end some work.
    #[prop_or_default]
    pub ignores_backdrop: bool,
    /// Called after the button, Escape, or a click beside the dialog.
    pub on_close: Callback<()>,
    pub children: Html,
}

#[partitura_component::component]
pub fn Dialog(props: &DialogProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        let dialog = dialog.cast::<HtmlDialogElement>();
        let _ = dialog.as_ref().map(HtmlDialogElement::show_modal);
        // Only a dialog that is closed returns the focus to where it was.
        move || dialog.iter().for_each(HtmlDialogElement::close)
    });
    let close = Callback::from({
        let dialog = dialog.clone();
        move |()| dialog.cast().iter().for_each(HtmlDialogElement::close)
    });
    // The backdrop belongs to the dialog itself; what is in it are its children. A selection of text that ends on the
    // backdrop is a click on it, too, so the press decides.
    let is_backdrop_pressed = use_mut_ref(|| false);
    let onpointerdown = {
        let (dialog, is_pressed, closes) = (dialog.clone(), is_backdrop_pressed.clone(), !props.ignores_backdrop);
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

//! A dialog with the task and the requirements. On a phone they are below the board, and the dialog keeps them in
//! reach.

use crate::components::button::button;
use crate::components::dialog::Dialog;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct TaskButtonProps {
    pub title: AttrValue,
    pub task: Html,
    /// The title and the description of each requirement that the candidate knows.
    pub requirements: Vec<(String, String)>,
}

/// Renders the button that shows the task and its requirements in a dialog.
#[partitura_component::component]
pub(super) fn TaskButton(props: &TaskButtonProps) -> Html {
    let is_open = use_state_eq(|| false);
    let set_open = Callback::from({
        let is_open = is_open.setter();
        move |is| is_open.set(is)
    });
    html! {
        <>
            { button("quiet task-button", "show-task").on(set_open.reform(|_| true)).text("The task") }
            if *is_open {
                <Dialog title={props.title.clone()} class="task-dialog" id="task" on_close={set_open.reform(|()| false)}>
                    <p>{ props.task.clone() }</p>
                    <ul tabindex="0">
                        for (title, terms) in &props.requirements { <li class="requirement"><h3>{ title }</h3><p>{ terms }</p></li> }
                    </ul>
                </Dialog>
            }
        </>
    }
}

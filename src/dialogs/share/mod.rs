//! The dialog *Share*: the link to the open run, a title and a task for it, its QR code, and the same as a file.
//! Its rules are in `partitura_run::plan::handout`.

pub mod qr;

use crate::browser::copy_text;
use crate::components::button::button;
use crate::components::dialog::Dialog;
use crate::components::form::{TextField, checkbox, note};
use crate::context::{Pace, PageState, RunContext, article, files, use_run};
use partitura_lesson::practice::PathId;
use partitura_run::plan::handout::HandoutForm;
use partitura_run::plan::link::Task;
use qr::QrOffer;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_store};

#[derive(Default, Clone, PartialEq, Store)]
struct ShareState {
    /// The form contents for each lesson and task, kept so that they survive closing the dialog to look at the run.
    forms: Vec<((String, Task), HandoutForm)>,
    /// The index of the open form, and the value of `counts.focus_changes` when it was opened. Opening another run
    /// closes the form.
    open: Option<(usize, u64)>,
}

/// Opens the dialog for the run on the page. With `from_start`, the link opens the start of its lesson.
pub fn open(context: &RunContext, from_start: bool) {
    // A run with real clients cannot be replayed from a link. The call tells the user so.
    if context.change(PageState::refuses_replay) {
        return;
    }
    // The link points to the current moment, so the run is paused while the dialog is open.
    context.change(PageState::pause);
    let run = context.read().open_run();
    // Each lesson and task keeps its own form, so that what was typed survives closing the dialog.
    let form_key = (run.lesson_id().to_owned(), run.task());
    context.dispatch().reduce_mut(|state: &mut ShareState| {
        let index = state.forms.iter().position(|(known, _)| *known == form_key);
        let index = index.unwrap_or_else(|| {
            let task = run.task();
            state.forms.push((form_key, HandoutForm { task, from_start }));
            state.forms.len() - 1
        });
        let (_, form) = &mut state.forms[index];
        form.from_start |= from_start;
        // The counter rises when another run is opened, which closes the dialog.
        state.open = Some((index, context.read().counts.focus_changes));
    });
}

#[partitura_component::component]
pub fn ShareDialog() -> Html {
    let (state, dispatch) = use_store::<ShareState>();
    let focus_changes = use_run(Pace::Still).read().counts.focus_changes;
    let Some((index, _)) = state.open.filter(|(_, opened_for)| *opened_for == focus_changes) else {
        return Html::default();
    };
    let on_edit = dispatch.reduce_mut_callback_with(move |state, form| state.forms[index].1 = form);
    let on_close = dispatch.reduce_mut_callback(|state| state.open = None);
    html! { <OpenDialog form={state.forms[index].1.clone()} {on_edit} {on_close} /> }
}

#[derive(PartialEq, Properties)]
struct OpenDialogProps {
    form: HandoutForm,
    on_edit: Callback<HandoutForm>,
    on_close: Callback<()>,
}

/// Renders the open dialog *Share*: the link to the run, the form with a title and a task, and the QR code.
#[partitura_component::component]
fn OpenDialog(props: &OpenDialogProps) -> Html {
    let context = use_run(Pace::Still);
    let form = &props.form;
    let status = use_state(String::new);
    let field = use_node_ref();
    let actions = use_node_ref();
    // Focuses the button *Copy link* when the dialog opens.
    use_effect_with(actions.clone(), |actions| {
        let copy = actions.cast::<HtmlElement>().and_then(|row| row.first_element_child());
        let _ = copy.map(|copy| copy.unchecked_into::<HtmlElement>().focus());
    });
    let mut link = context.read().link();
    // `path` is the page that the run links back to. Except for the study plan, those pages need data that only this
    // browser has.
    link.path.take_if(|path| *path != PathId::Interview);
    let address = form
        .fragment(link)
        .map(|fragment| article::address_of(&format!("#{fragment}")));
    let link = AttrValue::from(address.clone().unwrap_or_default());

    // Each edit clears the status of the last copy or save.
    let on_edit = props.on_edit.reform({
        let status = status.setter();
        move |form| {
            status.set(String::new());
            form
        }
    });
    let on_title = edit(form, &on_edit, |form, title| form.task.title = title);
    let on_task = edit(form, &on_edit, |form, text| form.task.text = text);
    let on_start = edit(form, &on_edit, |form, from_start| form.from_start = from_start);
    let on_copy = Callback::from({
        let link = link.clone();
        let field = field.clone();
        let status = status.setter();
        move |_| spawn_local(copy_link(link.clone(), field.clone(), status.clone()))
    });
    let on_save = context.callback({
        let form = form.clone();
        let status = status.setter();
        move |context, _| {
            let context = context.clone();
            let form = form.clone();
            let status = status.clone();
            spawn_local(async move {
                let saved = save_file(&context, &form).await;
                status.set(saved.unwrap_or_else(|problem| format!("No file: {problem}")));
            });
        }
    });
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    html! {
        <Dialog title="Share" class="sharing" on_close={&props.on_close}>
            <div class="share-parts">
                <div class="stack">
                    <label class="form-field">
                        <span>{ "Link" }</span>
                        <input ref={field} class="field mono" readonly=true value={&link} onfocus={select} />
                    </label>
                    <div class="stack-row" ref={actions}>
                        { button("strong", "").disabled(link.is_empty()).on(on_copy).text("Copy link") }
                        if !link.is_empty() {
                            <a class="quiet" target="_blank" href={&link}>{ "Try it in a new tab" }</a>
                        }
                    </div>
                    <p class="form-note" role="status">{ status.as_str() }</p>
                    <h3>{ "For a class" }</h3>
                    <TextField
                        label="Title"
                        value={form.task.title.clone()}
                        max_length={Task::MAX_TITLE}
                        on_input={on_title}
                    />
                    <TextField
                        label="Task"
                        value={form.task.text.clone()}
                        max_length={Task::MAX_TEXT}
                        rows=3
                        placeholder="What should they find out?"
                        on_input={on_task}
                    />
                    { checkbox("Open at the start, not at this moment", form.from_start, &on_start) }
                    { note(context.read().open_run().effect_of(form)) }
                </div>
                <div class="share-code">
                    if let Err(problem) = address {
                        { note(format!("This run does not fit in a link: {problem}. Hand out the file instead.")) }
                    } else {
                        <QrOffer {link} task={form.task.clone()} />
                    }
                    { button("quiet", "").on(on_save).text("Save as a file") }
                </div>
            </div>
        </Dialog>
    }
}

/// Creates the callback of a field, which applies `set` to the form and emits the result.
fn edit<T: 'static>(form: &HandoutForm, on_edit: &Callback<HandoutForm>, set: fn(&mut HandoutForm, T)) -> Callback<T> {
    let form = form.clone();
    on_edit.reform(move |value| {
        let mut form = form.clone();
        set(&mut form, value);
        form
    })
}

async fn copy_link(link: AttrValue, field: NodeRef, status: UseStateSetter<String>) {
    if copy_text(&link).await {
        return status.set("Link copied.".to_owned());
    }
    let _ = field.cast::<HtmlElement>().map(|field| field.focus());
    status.set("The browser does not allow copying. The link is selected: copy it by hand.".to_owned());
}

/// Saves the run as a lesson whose first step is the task. Returns what to tell the person.
async fn save_file(context: &RunContext, form: &HandoutForm) -> Result<String, String> {
    let file = context.lesson_file().await?;
    let (draft, message) = context.read().open_run().handout_file(&file, form)?;
    files::save_lesson(&draft);
    Ok(message)
}

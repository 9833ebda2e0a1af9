//! The forms of a lesson: its title, its steps, its summary, and the list of what happens in its run.

use super::fields::Fields;
use crate::components::button::button;
use crate::components::form::{NumberField, SelectField, TextField, note};
use partitura_engine::base::Micros;
use partitura_format::time_exact;
use partitura_lesson::{Draft, FieldPath, ScriptEntry};
use partitura_run::plan::link::Task;
use yew::prelude::*;

const SPEEDS: [&str; 11] = [
    "1/100", "1/50", "1/20", "1/10", "1/5", "1/2", "1×", "2×", "5×", "10×", "100×",
];

/// Formats a time to the nearest hundredth of a second: `4.25 s`.
fn seconds(at_us: Micros) -> String {
    time_exact(at_us.saturating_add(5_000) / 10_000 * 10_000)
}

impl Fields<'_> {
    /// Renders the forms of the whole lesson: its title, each step, and its summary. A lesson without steps gets
    /// instructions.
    pub(super) fn lesson_forms(&self) -> Html {
        // A summary has three sentences to remember. The last argument of `lines` is the height of the field, in rows.
        let remember = (0..3).map(|index| {
            let label = format!("To remember, {} of 3", index + 1);
            self.lines(&label, &FieldPath::new("remember").index(index), 2)
        });
        let about = html! {
            <>
                { self.line("The question that the lesson answers", &FieldPath::new("question")) }
                { self.lines("What it is about", &FieldPath::new("summary"), 2) }
                { for remember }
            </>
        };
        let steps: Html = (0..self.draft.step_count()).map(|step| self.step_form(step)).collect();
        html! {
            <>
                <TextField
                    placeholder={Draft::UNTITLED}
                    max_length={Task::MAX_TITLE}
                    on_input={self.editor.on_edit(|draft, title: String| draft.set_title(&title))}
                    ..self.text_props("Title of the lesson", &FieldPath::new("title"))
                />
                if self.draft.step_count() == 0 {
                    <ol class="editor-help">
                        <li>{ "Build your cluster in Settings: brokers, partitions, a rate." }</li>
                        <li>{ "Press Record a step, and do something: click a broker to crash it." }</li>
                        <li>{ "End the step. Write its text, and add a question." }</li>
                    </ol>
                }
                { steps }
                { self.part("about", "Summary", "optional", about) }
            </>
        }
    }

    /// Renders the collapsible form of step `index`, counted from 0.
    fn step_form(&self, index: usize) -> Html {
        let editor = self.editor;
        let step = FieldPath::step(index);
        let start_us = self.draft.step_start(index);
        // The rarely used texts. The last argument of `lines` is the height of the field, in rows.
        let more = html! {
            <>
                { self.lines("Behind “Why?”", &step.key("why"), 3) }
                { self.line("Its button, if it has no question", &step.key("button")) }
                { self.lines("One sentence to say", &step.key("say"), 2) }
            </>
        };
        let remove_checks = button("ghost", "").title("They may not fit a run that you have changed.");
        let remove_checks = remove_checks.on(editor.on(move |editor| {
            // The text names what was removed, for the message that offers to undo it.
            editor.remove("Each mark and check of the step", |draft| {
                draft.remove_marks_and_checks(index);
            });
        }));
        let go_to = button("quiet", "").on(editor.on(move |editor| editor.go_to(start_us)));
        let remove = button("ghost", "").on(editor.on(move |editor| editor.remove_step(index)));
        let text = self.text_props("Text", &step.key("text"));
        let content = html! {
            <>
                { self.line("Title of the step", &step.key("title")) }
                <TextField rows=5 placeholder="What happens here, and why?" ..text />
                { note("Marks: `acks=all`, *important*, and [leader] for a term with its explanation.") }
                <div class="stack-row">
                    <NumberField
                        has_decimals=true
                        on_change={editor.on(move |editor| editor.sort_steps(index))}
                        ..self.number_props("Starts at (s)", &step.key("at"))
                    />
                    <NumberField has_decimals=true ..self.number_props("Plays for (s)", &step.key("run")) />
                    { self.speed_field("Speed", "as before", &step.key("speed")) }
                </div>
                { self.picture_form(index) }
                { self.marks_form(index) }
                { self.metric_form(index) }
                { self.control_form(index) }
                { self.part(&format!("more.{index}"), "More text", "optional", more) }
                { self.question_form(index) }
                if self.draft.has_marks_and_checks(index) {
                    <div class="stack-row">{ remove_checks.text("Remove marks and checks") }</div>
                }
                <div class="stack-row">{ go_to.text("Go to its start") }{ remove.text("Remove the step") }</div>
            </>
        };
        let title = self.draft.text(&step.key("title"));
        let title = format!(
            "{}. {}",
            index + 1,
            if title.is_empty() { "Without a title" } else { &title }
        );
        let form = self.part(&step.to_string(), &title, &seconds(start_us), content);
        // Using a step's form makes it the step being edited. This handles `pointerdown` as well as `focusin`, because
        // not every browser focuses a clicked element.
        let select = editor.on(move |editor| editor.picture_step(index));
        html! { <div class="editor-step" onfocusin={select.reform(drop)} onpointerdown={select.reform(drop)}>{ form }</div> }
    }

    /// Renders a selector for the playback speed. `otherwise` labels the option that leaves the speed unset.
    pub(super) fn speed_field(&self, label: &str, otherwise: &str, path: &FieldPath) -> Html {
        let field = self.text_props(label, path);
        // A file can have a speed that the list lacks.
        let current = field.value.as_str();
        let is_unlisted = !current.is_empty() && !SPEEDS.contains(&current);
        let speeds = SPEEDS
            .into_iter()
            .chain(is_unlisted.then_some(current))
            .map(|speed| (speed, speed));
        let options = speeds
            .chain([("", otherwise)])
            .map(|(value, text)| (value.to_owned(), text.to_owned()));
        let options: Vec<_> = options.collect();
        let label = field.label;
        let value = field.value;
        let name = field.name;
        html! { <SelectField {label} {options} {value} {name} on_choose={field.on_input} /> }
    }

    /// Renders the draft's script: the list of all actions in the run.
    pub(super) fn script_form(&self) -> Html {
        let script = self.draft.script();
        let item = |entry: &ScriptEntry| {
            let ScriptEntry { path, text, .. } = entry.clone();
            let remove = button("ghost square", "").label(format!("Remove {text}"));
            let remove = remove.on(self.editor.on(move |editor| {
                editor.remove(&text, |draft| draft.remove(&path));
                // The run has to be played again without that action.
                editor.replay();
            }));
            html! { <li><small>{ seconds(entry.at_us) }</small><code translate="no">{ &entry.text }</code>{ remove.text("×") }</li> }
        };
        let content = match script.is_empty() {
            true => note("All that you do to the cluster is listed here."),
            false => html! { <ul>{ for script.iter().map(item) }</ul> },
        };
        self.part("script", "What happens in the run", &script.len().to_string(), content)
    }
}

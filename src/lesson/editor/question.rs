//! The form of a question. The author chooses the metric, and the run decides which answer is right.

use super::fields::Fields;
use super::handle::EditorHandle;
use super::metric::StepChanges;
use crate::components::button::button;
use crate::components::form::{NumberField, SelectField, TextField, checkbox, note};
use crate::worker;
use partitura_engine::observe::Metric;
use partitura_lesson::{Draft, FieldPath, ObservedMetric};
use tiny_sort::stable::sort;
use yew::platform::spawn_local;
use yew::prelude::*;

const DECIDES: &str = "The number that decides, at the end of the step";

impl Fields<'_> {
    /// The question of a step, or the buttons that add one.
    pub(super) fn question_form(&self, step: usize) -> Html {
        let ask = FieldPath::step(step).key("ask");
        if !self.draft.has(&ask) {
            let adder = |text: &'static str, add: fn(&mut Draft, usize)| {
                let question = ask.key("question");
                let add = self.editor.on_add(move |draft| {
                    add(draft, step);
                    question.clone()
                });
                button("quiet", "").on(add).text(text)
            };
            return html! {
                <div class="stack-row">
                    { adder("Ask with choices", Draft::ask_with_choices) }
                    { adder("Ask for a number", Draft::ask_for_number) }
                </div>
            };
        }
        let question = self.text_props("Question", &ask.key("question"));
        html! {
            <div class="stack editor-question">
                <TextField rows=2 placeholder="It is asked before the step plays." ..question />
                { self.line("Hint (optional)", &ask.key("hint")) }
                if self.draft.has(&ask.key("choices")) {
                    { self.choices_form(step) }
                } else {
                    { self.observed_metric_form(DECIDES, step, vec![ask.key("number")]) }
                    <div class="stack-row">
                        { self.line("Unit", &ask.key("unit")) }
                        { self.number("May be off by", &ask.key("within")) }
                    </div>
                    { self.lines("Why it is this number", &ask.key("why"), 2) }
                }
                { self.remover("Remove the question", "The question", &ask) }
            </div>
        }
    }

    /// Renders the choices of a question. Each is right if a metric of the run is within its bounds.
    fn choices_form(&self, step: usize) -> Html {
        // If all choices observe the same metric, it is chosen once above them. In a hand-written file they may differ.
        let is_shared = self.draft.choices_count_the_same(step);
        let condition_form = |condition: FieldPath| {
            html! {
                <>
                    if !is_shared { { self.observed_metric_form(DECIDES, step, vec![condition.clone()]) } }
                    <div class="stack-row">
                        { self.bound_field("Right if at least", &condition, "at_least") }
                        { self.bound_field("and at most", &condition, "at_most") }
                    </div>
                </>
            }
        };
        let choice_form = |(choice, number): (FieldPath, usize)| {
            let conditions: Html = self
                .draft
                .entries(&choice.key("when"))
                .into_iter()
                .map(condition_form)
                .collect();
            html! {
                <fieldset class="stack">
                    <legend>{ format!("Choice {number}") }</legend>
                    { self.line("Answer", &choice.key("answer")) }
                    { conditions }
                    { self.lines("Why it is right or wrong", &choice.key("why"), 2) }
                    if self.draft.can_remove_choice(step) {
                        { self.remover("Remove the choice", "The choice", &choice) }
                    }
                </fieldset>
            }
        };
        let choices: Html = self.draft.choices(step).into_iter().zip(1..).map(choice_form).collect();
        let add = self.editor.on_add(move |draft| draft.add_choice(step).key("answer"));
        html! {
            <>
                if is_shared { { self.observed_metric_form(DECIDES, step, self.draft.conditions(step)) } }
                { choices }
                if self.draft.can_add_choice(step) {
                    <div class="stack-row">{ button("quiet", "").on(add).text("Add a choice") }</div>
                }
            </>
        }
    }

    fn bound_field(&self, label: &str, condition: &FieldPath, bound: &'static str) -> Html {
        let field = self.number_props(label, &condition.key(bound));
        let value = self.draft.bound(condition, bound);
        let condition = condition.clone();
        let on_input = self
            .editor
            .on_edit(move |draft, typed: String| draft.set_bound(&condition, bound, &typed));
        html! { <NumberField {value} {on_input} ..field /> }
    }

    pub(super) fn observed_metric_form(&self, label: &'static str, step: usize, checkpoints: Vec<FieldPath>) -> Html {
        let counted = checkpoints.first().map_or_default(|first| self.draft.counted(first));
        let editor = self.editor.clone();
        let changes = self.changes_in(step);
        html! { <ObservedMetricForm {editor} {label} {step} {checkpoints} {counted} {changes} /> }
    }
}

#[derive(PartialEq, Properties)]
struct ObservedMetricFormProps {
    editor: EditorHandle,
    step: usize,
    checkpoints: Vec<FieldPath>,
    counted: ObservedMetric,
    label: &'static str,
    changes: StepChanges,
}

/// The form that chooses the metric which decides a question, and can show its value in the run. The choice is written
/// to all `checkpoints`, the paths of the question's conditions in the draft.
#[partitura_component::component]
fn ObservedMetricForm(props: &ObservedMetricFormProps) -> Html {
    let step = props.step;
    let counted = &props.counted;
    // The result is shown only while the step and the metric are those that it was computed for.
    let result = use_state(|| (step, ObservedMetric::default(), String::new()));
    let (result_step, result_metric, result_text) = &*result;
    let shown = if *result_step == step && result_metric == counted {
        result_text.as_str()
    } else {
        ""
    };
    let on_show = props.editor.on({
        let counted = counted.clone();
        let result = result.setter();
        move |editor| {
            // The worker plays a lesson with only this step, and a question whose answer is the value of the metric.
            let Some(file) = editor.with_draft(|draft| draft.file_asking_for(step, &counted)) else {
                return;
            };
            let counted = counted.clone();
            let result = result.clone();
            result.set((step, counted.clone(), "Playing the step …".to_owned()));
            spawn_local(async move {
                let answer = worker::answer_question(file).await;
                let text = answer.map_or_else(|problem| problem, |number| format!("The run gives {number}."));
                result.set((step, counted, text));
            });
        }
    });
    // Returns a callback that changes one field of the metric with `set`, and writes the metric to each checkpoint.
    let on_field = |set: fn(&mut ObservedMetric, String)| {
        let checkpoints = props.checkpoints.clone();
        let counted = counted.clone();
        props.editor.on_edit(move |draft, text| {
            let mut counted = counted.clone();
            set(&mut counted, text);
            checkpoints.iter().for_each(|path| draft.set_counted(path, &counted));
        })
    };
    let on_since = on_field(|counted, since| counted.since = since);
    // `since` is the number, from 1, of the step at which counting starts. If it is empty, the whole run counts.
    let on_since = on_since.reform(move |is_on| if is_on { (step + 1).to_string() } else { String::new() });

    let mut options: Vec<_> = Metric::all()
        .map(|m| (m.name.to_owned(), m.name.replace('_', " ")))
        .collect();
    sort(&mut options);
    // An input is named after its path in the first checkpoint, so that it can be found and focused.
    let name = |field| {
        props
            .checkpoints
            .first()
            .map(|first| AttrValue::from(first.key(field).to_string()))
    };
    let placeholder = counted.allows_whole_run().then_some("all");
    let about = counted
        .metric()
        .map(|metric| metric.about)
        .filter(|about| !about.is_empty());
    let on_choose = on_field(|counted, name| *counted = counted.with_metric(&name));
    html! {
        <div class="stack">
            // Shortcuts to the metrics that change during the step.
            { props.changes.view(&counted.observe, &on_choose) }
            <SelectField
                label={props.label}
                {options}
                value={counted.observe.clone()}
                name={name("observe")}
                {on_choose}
            />
            { about.map(note) }
            <div class="stack-row">
                if counted.offers_partition() {
                    <NumberField
                        label="Partition"
                        value={counted.partition.clone()}
                        name={name("partition")}
                        {placeholder}
                        on_input={on_field(|counted, partition| counted.partition = partition)}
                    />
                }
                if counted.offers_key() {
                    <TextField
                        label="Key"
                        value={counted.key.clone()}
                        name={name("key")}
                        {placeholder}
                        on_input={on_field(|counted, key| counted.key = key)}
                    />
                }
            </div>
            { checkbox("Count only during this step", !counted.since.is_empty(), &on_since) }
            <div class="stack-row">
                { button("quiet", "").on(on_show).text("Show the number") }
                <output>{ shown }</output>
            </div>
        </div>
    }
}

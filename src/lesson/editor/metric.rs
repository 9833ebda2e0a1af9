//! The form for the metric of a step, which suggests the few metrics that change during the step. The form of a
//! question suggests them, too.

use super::fields::Fields;
use super::handle::EditorHandle;
use super::state::EditorState;
use crate::components::button::button;
use crate::components::form::{TextField, note, warning};
use crate::worker;
use partitura_lesson::{FieldPath, StepMetric};
use partitura_run::derived::metric_change::MetricChange;
use yew::prelude::*;

/// The state of the search for metrics that change during the step being edited.
#[derive(Default, Clone, PartialEq)]
pub(super) enum StepChanges {
    /// Not computed, because no form needs the changes.
    #[default]
    Unknown,
    Playing,
    Found(Vec<MetricChange>),
    Failed(String),
}

fn part_name(step: usize) -> String {
    format!("figure.{step}")
}

/// Finds the metrics that change in the step being edited, by playing it in the worker. Runs only while a form needs
/// them, and again when the step's run changes.
#[hook]
pub(super) fn use_step_changes(editor: &EditorHandle, state: &EditorState) {
    let step = state.pictured_step();
    let path = FieldPath::step(step);
    // The step's form is open if it is unfolded, and the author is neither previewing nor recording a step.
    let is_open = !state.is_preview && state.recorded.is_none() && state.unfolded.contains(&path.to_string());
    let draft = if is_open {
        state.open.as_ref().map(|open| &open.draft)
    } else {
        None
    };
    // Only the forms of a question and of a metric suggest metrics.
    let draft = draft.filter(|draft| draft.has(&path.key("ask")) || state.unfolded.contains(&part_name(step)));
    let editor = editor.clone();
    // This file has only the run and the clip of the step, so editing a text does not play the step again.
    use_effect_with(draft.map(|draft| draft.file_of_clip(step)), move |file| {
        let changes = if file.is_some() {
            StepChanges::Playing
        } else {
            StepChanges::Unknown
        };
        editor.update(|state| state.changes = changes);
        let task = file.clone().map(|file| {
            worker::spawn_until_dropped(async move {
                let found = worker::find_changes(file).await;
                editor.update(|state| state.changes = found.map_or_else(StepChanges::Failed, StepChanges::Found));
            })
        });
        move || drop(task)
    });
}

impl StepChanges {
    /// Renders a button for each metric that changes. `chosen` is the name of the selected one.
    pub(super) fn view(&self, chosen: &str, on_choose: &Callback<String>) -> Html {
        let choice = |change: &MetricChange| {
            let name = change.name.clone();
            let text = html! { <><span>{ name.replace('_', " ") }</span>{ " " }<small>{ change.text() }</small></> };
            let choice = button("quiet", "").pressed(name == chosen);
            choice.on(on_choose.reform(move |_| name.clone())).html(text)
        };
        match self {
            Self::Unknown => Html::default(),
            Self::Playing => note("Looking for the numbers that change in this step …"),
            Self::Failed(problem) => warning(format!("The numbers that change are not known. {problem}")),
            Self::Found(changes) if changes.is_empty() => note("No number changes in this step."),
            Self::Found(changes) => html! {
                <fieldset class="editor-changes">
                    <legend>{ "These change in this step" }</legend>
                    { for changes.iter().map(choice) }
                </fieldset>
            },
        }
    }
}

impl Fields<'_> {
    pub(super) fn changes_in(&self, step: usize) -> StepChanges {
        match self.state.pictured_step() == step {
            true => self.state.changes.clone(),
            false => StepChanges::Unknown,
        }
    }

    /// Renders the collapsible form for the metric that `step` shows above the picture, or the buttons that add one.
    pub(super) fn metric_form(&self, step: usize) -> Html {
        // A lesson file calls this metric `figure`.
        let metric = FieldPath::step(step).key("figure");
        let name = self.text_props("Name of the metric", &metric.key("name"));
        let aside = (!name.value.is_empty()).then(|| name.value.clone());
        let content = if self.draft.has(&metric) {
            html! {
                <>
                    <TextField max_length={StepMetric::LONGEST_NAME} ..name />
                    { self.observed_metric_form("The number above the picture", step, vec![metric.clone()]) }
                    { self.remover("Remove the metric", "The metric", &metric) }
                </>
            }
        } else {
            let add = self.editor.callback(move |editor, metric: String| {
                editor.on_add(move |draft| draft.add_metric(step, &metric)).emit(());
            });
            // This button adds the lag, which the author can then replace with any other metric.
            let add_other = button("quiet", "").on(add.reform(|_| "lag".to_owned()));
            html! {
                <>
                    { note("One number stands above the picture, and changes while the step plays.") }
                    { self.changes_in(step).view("", &add) }
                    <div class="stack-row">{ add_other.text("Another number") }</div>
                </>
            }
        };
        self.part(
            &part_name(step),
            "Metric",
            aside.as_deref().unwrap_or("optional"),
            content,
        )
    }
}

//! The dialog *How big a cluster?* Its formulas and texts are in `partitura_sizing`.

mod form;
mod results;

use crate::components::dialog::Dialog;
use crate::context::{Pace, RunContext, address, use_run};
use form::{SizingForm, TypedInputs};
use partitura_sizing::{ClusterSize, PlayableRun, SizingInputs};
use results::SizingResults;
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_store};

/// The initial inputs of the calculator, usually taken from the open run.
#[derive(Clone, PartialEq)]
struct RunInputs {
    inputs: SizingInputs,
    remarks: AttrValue,
    /// The value of `counts.focus_changes` when the dialog was opened. Opening another run closes the dialog.
    focus_changes: u64,
}

#[derive(Default, Clone, PartialEq, Store)]
struct OpenCalculator(Option<RunInputs>);

/// Opens the calculator, filled in from the run.
pub fn open(context: &RunContext) {
    let (inputs, remarks) = SizingInputs::from_run(context.read().playback.run());
    open_with(context, inputs, remarks.join(" ").into());
}

/// Opens the calculator with its default inputs.
pub fn open_without_run(context: &RunContext) {
    open_with(context, SizingInputs::default(), AttrValue::default());
}

fn open_with(context: &RunContext, inputs: SizingInputs, remarks: AttrValue) {
    let focus_changes = context.read().counts.focus_changes;
    let dispatch = context.dispatch();
    let start = RunInputs {
        inputs,
        remarks,
        focus_changes,
    };
    // Deferred until a closing menu has restored the focus, so that the dialog later returns it to the same element.
    spawn_local(async move { dispatch.set(OpenCalculator(Some(start))) });
}

#[partitura_component::component]
pub fn SizingDialog() -> Html {
    let (state, dispatch) = use_store::<OpenCalculator>();
    let focus_changes = use_run(Pace::Still).read().counts.focus_changes;
    let Some(start) = state.0.clone().filter(|start| start.focus_changes == focus_changes) else {
        return Html::default();
    };
    let on_close = dispatch.reduce_mut_callback(|state| {
        state.0 = None;
        address::leave_calculator();
    });
    html! { <Calculator {start} {on_close} /> }
}

#[derive(PartialEq, Properties)]
struct CalculatorProps {
    start: RunInputs,
    on_close: Callback<()>,
}

/// The sizing dialog: the form, the results for its last valid inputs, and a link that plays a scaled-down run.
#[partitura_component::component]
fn Calculator(CalculatorProps { start, on_close }: &CalculatorProps) -> Html {
    let typed = use_reducer(|| TypedInputs::new(start.inputs));
    let size = ClusterSize::new(typed.last_valid);
    let (summary, fragment) = match PlayableRun::new(&size) {
        _ if !typed.is_valid() => (
            "Correct the marked field. The results are for the last valid numbers.".to_owned(),
            None,
        ),
        Err(refusal) => (refusal, None),
        Ok(run) => match run.fragment() {
            Ok(fragment) => (run.summary(), Some(fragment)),
            Err(problem) => (format!("The simulator cannot play this: {problem}."), None),
        },
    };
    html! {
        <Dialog title="How big a cluster?" class="sizing" {on_close}>
            <div class="sizing-parts">
                <SizingForm {typed} remarks={&start.remarks} />
                <SizingResults {size} />
            </div>
            <div class="sizing-foot">
                <p role="status">{ summary }</p>
                if let Some(fragment) = fragment {
                    <a class="strong" href={format!("#{fragment}")} onclick={on_close.reform(drop)}>{ "Play it" }</a>
                }
            </div>
        </Dialog>
    }
}

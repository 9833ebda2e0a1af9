//! The form of the sizing calculator, with a field for each `SizingInput`.

use crate::browser::{focus, media};
use crate::components::form::note;
use partitura_engine::base::ShortMap;
use partitura_sizing::{InputSection, SizingInput, SizingInputs, SizingSource};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The contents of the fields, as the user typed them.
#[derive(Clone, PartialEq)]
pub(super) struct TypedInputs {
    /// The text of each field, keyed by the name of the input.
    texts: ShortMap<&'static str, AttrValue>,
    /// The last valid value of each field.
    pub(super) last_valid: SizingInputs,
}

impl TypedInputs {
    pub(super) fn new(inputs: SizingInputs) -> Self {
        let text = |input: &SizingInput| (input.name, input.get(&inputs).to_string().into());
        Self {
            texts: SizingInput::ALL.iter().map(text).collect(),
            last_valid: inputs,
        }
    }

    pub(super) fn is_valid(&self) -> bool {
        SizingInput::ALL.iter().all(|input| self.problem(input).is_none())
    }

    fn problem(&self, input: &SizingInput) -> Option<String> {
        input.parse(&self.texts[input.name]).err()
    }
}

impl Reducible for TypedInputs {
    type Action = (&'static SizingInput, String);

    fn reduce(mut self: Rc<Self>, (input, text): Self::Action) -> Rc<Self> {
        let typed = Rc::make_mut(&mut self);
        if let Ok(value) = input.parse(&text) {
            input.set(&mut typed.last_valid, value);
        }
        typed.texts.insert(input.name, text.into());
        self
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct SizingFormProps {
    pub typed: UseReducerHandle<TypedInputs>,
    /// A note on the inputs that were prefilled from the open run.
    pub remarks: AttrValue,
}

/// Renders the calculator's fields: the load, with `remarks` on the values taken from the run, and the assumptions.
#[partitura_component::component]
pub(super) fn SizingForm(SizingFormProps { typed, remarks }: &SizingFormProps) -> Html {
    // Only a wide window unfolds the assumptions and focuses the first field. On a phone, they and the keyboard would
    // push the results out of sight.
    let is_wide = *use_state(|| media("(min-width: 821px)").is_some_and(|query| query.matches()));
    use_effect_with((), move |()| {
        if is_wide {
            // Deferred, because the dialog around this form is not open yet.
            spawn_local(async { focus(&field_id(&SizingInput::ALL[0])) });
        }
    });
    let fields = |section: InputSection| section.inputs().map(|input| field(input, typed)).collect::<Html>();
    let assumed = |section: InputSection| {
        html! { <fieldset><legend>{ section.title() }</legend>{ fields(section) }</fieldset> }
    };
    html! {
        <div class="sizing-form">
            <fieldset>
                <legend>{ "From this run" }</legend>
                { fields(InputSection::Load) }
                if !remarks.is_empty() {
                    { note(remarks) }
                }
            </fieldset>
            <details open={is_wide}>
                <summary>{ "Assumptions" }</summary>
                { for InputSection::ASSUMED.map(assumed) }
            </details>
        </div>
    }
}

fn field_id(input: &SizingInput) -> String {
    format!("sizing-{}", input.name)
}

/// Renders the number field of one input. Below it are the problem with the typed text, if any, and where its default
/// comes from.
fn field(input: &'static SizingInput, typed: &UseReducerHandle<TypedInputs>) -> Html {
    let problem = typed.problem(input);
    let dispatcher = typed.dispatcher();
    let oninput = move |event: InputEvent| {
        dispatcher.dispatch((input, event.target_unchecked_into::<HtmlInputElement>().value()));
    };
    let about = AttrValue::from(format!("{}-about", field_id(input)));
    html! {
        <div>
            <label class="form-field">
                <span>{ input.label }</span>
                <input
                    id={field_id(input)}
                    class="field"
                    type="number"
                    min={input.min.to_string()}
                    max={input.max.to_string()}
                    step={if input.is_whole { "1" } else { "any" }}
                    required=true
                    aria-invalid={problem.is_some().to_string()}
                    aria-describedby={&about}
                    value={&typed.texts[input.name]}
                    {oninput}
                />
            </label>
            <div id={about}>
                <div class="field-problem" role="alert">
                    if let Some(problem) = problem {
                        { problem }
                    }
                </div>
                if !input.origin.is_empty() {
                    <p class="form-note">{ input.origin }{ " " }{ for input.source.map(cite) }</p>
                }
            </div>
        </div>
    }
}

pub(super) fn cite(source: SizingSource) -> Html {
    html! { <a href={source.url} target="_blank" rel="noreferrer">{ source.name }</a> }
}

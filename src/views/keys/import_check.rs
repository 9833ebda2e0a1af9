//! What lets the user check an import: its first records, a refusal, and a warning about the sample.

use super::explorer::{Explorer, ExplorerMsg, ImportedData};
use super::feed::LayoutChoice;
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::icon::{Icon, icon_svg};
use partitura_format::capitalised;
use partitura_keys::{DUMP_COMMAND, Guess, Import, Layout, Problem, Refusal};
use partitura_scene::views::keys::use_own;
use yew::{Context, Html, html};

/// A line from the start of the file, and what was read from it.
pub(super) struct FirstRecord {
    line: String,
    reading: String,
}

impl FirstRecord {
    pub(super) fn all(import: &Import) -> Vec<Self> {
        let records = import.first_records().iter().map(|record| Self {
            line: record.line.excerpt.clone(),
            reading: use_own::record_reading(record, import),
        });
        records.collect()
    }
}

/// Renders what helps the user to check an import: why it was refused, how its first records were read, and a warning
/// if it is a biased sample.
pub(super) fn import_check(ctx: &Context<Explorer>, data: &ImportedData, guess: Option<&Guess>) -> Html {
    html! {
        <>
            if let Some(refusal) = &data.refusal {
                { alert("keys-problem", html! { <>{ refusal.reason() }<br /><code translate="no">{ &refusal.line.excerpt }</code></> }) }
            }
            if !data.first_records.is_empty() {
                <h3 class="keys-title">{ "How the first records were read" }</h3>
                <dl class="keys-first" data-testid="keys-first">
                    { for data.first_records.iter().map(|record| html! {
                        <><dt class="mono" translate="no">{ &record.line }</dt><dd>{ &record.reading }</dd></>
                    }) }
                </dl>
            }
            // If only the topic has to be chosen, the drop-down list of topics is the next step.
            if let Some(refusal) = data.refusal.as_ref().filter(|refusal| !refusal.problem.needs_topic()) {
                if refusal.problem == Problem::Ambiguous {
                    { for guess.and_then(|guess| readings(ctx, guess)) }
                } else {
                    { next_steps(ctx, data, refusal) }
                }
            }
            if let Some(bias) = &data.bias {
                { alert("keys-bias", bias.warning().into()) }
                { code_block(DUMP_COMMAND) }
            }
        </>
    }
}

pub(super) fn alert(test_id: &'static str, content: Html) -> Html {
    html! {
        <p class="keys-verdict warns" role="alert" data-testid={test_id}>
            { icon_svg(Icon::Alert) }<span>{ content }</span>
        </p>
    }
}

/// Renders a button for each of the two ways in which the file can be read.
fn readings(ctx: &Context<Explorer>, guess: &Guess) -> Option<Html> {
    let ambiguity = guess.ambiguities.first()?;
    // Once the fields are chosen, it may still be unclear how they are written.
    let choice = if ambiguity.is_about_fields(&guess.layout) {
        LayoutChoice::Fields
    } else {
        LayoutChoice::By
    };
    let reading = |test_id, text: &str, layout: &Layout| {
        let layout = Box::new(layout.clone());
        let read = ctx.link().callback(move |_| ExplorerMsg::Read(choice(layout.clone())));
        button("quiet", test_id).on(read).text(capitalised(text))
    };
    Some(html! {
        <p class="keys-said">
            { "Which is right? " }
            { reading("keys-confirm", &ambiguity.assumed, &guess.layout) }{ " " }
            { reading("keys-otherwise", &ambiguity.otherwise, &ambiguity.layout) }
        </p>
    })
}

/// Renders the ways out of a refusal: to confirm the keys, to change the format, or to make a new dump.
fn next_steps(ctx: &Context<Explorer>, data: &ImportedData, refusal: &Refusal) -> Html {
    let layout = data.layout.clone();
    let confirm = ctx
        .link()
        .callback(move |_| ExplorerMsg::Read(LayoutChoice::By(Box::new(layout.clone()))));
    html! {
        <>
            if refusal.problem.can_be_overruled() {
                <p class="keys-said">{ button("quiet", "keys-confirm").on(confirm).text("These keys are correct") }</p>
            }
            <p class="keys-said">{ "Change the format below, or make a new dump:" }</p>
            { code_block(DUMP_COMMAND) }
        </>
    }
}

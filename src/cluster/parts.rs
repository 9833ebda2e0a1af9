//! Elements that several sections share: a heading, a list of partitions, a link to a run, and the steps of a remedy.

use crate::browser::{home, save};
use crate::components::button::button;
use crate::components::code_block::code_block;
use partitura_advisor::PartitionList;
use partitura_advisor::instructions::{Block, Instructions};
use web_sys::Element;
use yew::prelude::*;

/// The maximum number of topics that a list of partitions names before it is expanded.
const NAMED_TOPICS: usize = 3;

pub fn section(title: &'static str, children: Html) -> Html {
    html! { <section class="stack cluster-section" aria-label={title}><h3>{ title }</h3>{ children }</section> }
}

/// A frame for a table that can be wider than the dialog.
pub fn scrolling(label: &'static str, table: Html) -> Html {
    html! { <div class="cluster-table" tabindex="0" role="group" aria-label={label}>{ table }</div> }
}

pub fn run_link(text: &'static str, fragment: &str, on_leave: &Callback<()>) -> Html {
    html! { <a href={format!("#{fragment}")} onclick={on_leave.reform(drop)}>{ text }</a> }
}

/// Renders the first partitions of a list, with a *Show all* button if there are more.
pub fn partition_names(list: &PartitionList) -> Html {
    let (first, is_cut) = list.lines(NAMED_TOPICS);
    html! { <PartitionNames {first} all={is_cut.then(|| list.clone())} /> }
}

#[derive(PartialEq, Properties)]
struct PartitionNamesProps {
    first: Vec<String>,
    all: Option<PartitionList>,
}

#[partitura_component::component]
fn PartitionNames(PartitionNamesProps { first, all }: &PartitionNamesProps) -> Html {
    let shows_all = use_state(|| false);
    let lines = all
        .as_ref()
        .filter(|_| *shows_all)
        .map_or_else(|| first.clone(), |all| all.lines(usize::MAX).0);
    let text = if *shows_all { "Show fewer" } else { "Show all" };
    let toggle = Callback::from(move |_| shows_all.set(!*shows_all));
    html! {
        <div class="cluster-names">
            { for lines.into_iter().map(|line| html! { <small>{ line }</small> }) }
            if all.is_some() { { button("ghost", "").on(toggle).text(text) } }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct FoldedProps {
    pub summary: AttrValue,
    /// Renders the content. Called only while the section is expanded, because the content can be large.
    pub inside: Callback<(), Html>,
}

#[partitura_component::component]
pub fn Folded(FoldedProps { summary, inside }: &FoldedProps) -> Html {
    let is_open = use_state_eq(|| false);
    let ontoggle = {
        let is_open = is_open.setter();
        move |event: Event| is_open.set(event.target_unchecked_into::<Element>().has_attribute("open"))
    };
    html! { <details {ontoggle}><summary>{ summary }</summary>if *is_open { { inside.emit(()) } }</details> }
}

/// Renders the steps to apply, check and undo a remedy. The rationale is left out, because the page already shows the
/// metrics and the link.
pub fn steps(instructions: &Instructions) -> Html {
    let block = |block: &Block| match block {
        Block::Text(text) => html! { <p>{ text }</p> },
        Block::Code(code) => html! { <div class="cluster-step">{ code_block(&code.text) }</div> },
    };
    let part = |(heading, blocks): (&'static str, &[Block])| {
        html! { <><h4>{ heading }</h4>{ for blocks.iter().map(block) }</> }
    };
    let download = {
        let instructions = instructions.clone();
        Callback::from(move |_| {
            let markdown = instructions.to_markdown(&home());
            save("fix.md", "text/markdown", markdown.as_str());
        })
    };
    html! {
        <div class="cluster-steps">
            { for instructions.parts().into_iter().map(part) }
            { button("quiet", "").on(download).text("Download") }
        </div>
    }
}

//! What several sections draw: a heading, partitions, commands, a link to a run, and the steps of a cure.

use crate::browser::{copy_text, save};
use crate::components::button::button;
use partitura_advisor::PartitionList;
use partitura_advisor::instructions::{Block, Instructions};
use web_sys::Element;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The most topics that a list names at first.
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

/// The first partitions of a list, with a button for all.
pub fn partition_names(list: &PartitionList) -> Html {
    let (first, is_cut) = list.lines(NAMED_TOPICS);
    html! { <PartitionNames {first} all={is_cut.then(|| list.clone())} /> }
}

#[derive(PartialEq, Properties)]
struct PartitionNamesProps {
    first: Vec<String>,
    all: Option<PartitionList>,
}

#[component]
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

/// Each block is copied by itself, so that a cure and its undoing are never pasted together.
pub fn code_block(text: &str) -> Html {
    html! { <CopiedCode key={text} text={text.to_owned()} /> }
}

#[derive(PartialEq, Properties)]
struct CopiedCodeProps {
    text: AttrValue,
}

#[component]
fn CopiedCode(CopiedCodeProps { text }: &CopiedCodeProps) -> Html {
    let (is_copied, block) = (use_state(|| false), use_node_ref());
    let copy = {
        let (text, is_copied, block) = (text.clone(), is_copied.setter(), block.clone());
        Callback::from(move |_| {
            let (text, is_copied, block) = (text.clone(), is_copied.clone(), block.cast::<Element>());
            spawn_local(async move {
                if copy_text(&text).await {
                    is_copied.set(true);
                } else if let (Ok(Some(selection)), Some(block)) = (gloo::utils::window().get_selection(), block) {
                    // Without a clipboard, the text is selected for Ctrl+C.
                    let _ = selection.select_all_children(&block);
                }
            });
        })
    };
    html! {
        <div class="cluster-code">
            <pre ref={block} tabindex="0">{ text }</pre>
            { button("quiet", "").on(copy).text(if *is_copied { "Copied" } else { "Copy" }) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct FoldedProps {
    pub summary: AttrValue,
    /// Makes what is inside. It can be large, so it is made only while it is open.
    pub inside: Callback<(), Html>,
}

#[component]
pub fn Folded(FoldedProps { summary, inside }: &FoldedProps) -> Html {
    let is_open = use_state_eq(|| false);
    let ontoggle = {
        let is_open = is_open.setter();
        move |event: Event| is_open.set(event.target_unchecked_into::<Element>().has_attribute("open"))
    };
    html! { <details {ontoggle}><summary>{ summary }</summary>if *is_open { { inside.emit(()) } }</details> }
}

/// Do, check and undo. The reason is left out, because the page has the figures and the link already.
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
            let address = gloo::utils::window().location().href().unwrap_or_default();
            let markdown = instructions.to_markdown(address.split('#').next().unwrap_or_default());
            save("cure.md", "text/markdown", markdown.as_str());
        })
    };
    html! {
        <div class="cluster-steps">
            { for instructions.parts().into_iter().map(part) }
            { button("quiet", "").on(download).text("Download") }
        </div>
    }
}

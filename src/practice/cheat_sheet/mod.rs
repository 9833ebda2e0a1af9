//! The cheat sheet: one line for each common question. Those of the others are folded away.

use super::parts::prose;
use crate::browser::home;
use crate::components::button::button;
use crate::interview::SpokenAnswer;
use crate::site::use_first_focus;
use gloo::events::EventListener;
use gloo::utils::{history, window};
use partitura_lesson::practice::{CheatSheet, InterviewQuestion, PracticePage, QuestionBank, SheetSection};
use partitura_lesson::{CORE_LESSONS, question_of};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CheatSheetProps {
    pub bank: Rc<QuestionBank>,
    /// The id of the question whose line gets the focus.
    pub line: Option<String>,
    /// An error message about the URL, or empty.
    pub notice: Html,
}

/// Renders the cheat sheet. `line` is the id of the question that the URL names, which is highlighted and focused. The
/// parent remounts the page with a new key when it changes.
#[partitura_component::component]
pub fn CheatSheetPage(CheatSheetProps { bank, line, notice }: &CheatSheetProps) -> Html {
    let is_all_open = use_state(|| false);
    let first_focus = use_first_focus(());
    let printed_links = use_links_in_print();
    let site_url = &home();
    let sheet = CheatSheet::new(bank);
    // Returns the ref that gets the focus, if this is the question that the URL names.
    let marked = |question: &InterviewQuestion| (line.as_ref() == Some(&question.id)).then_some(&first_focus);
    let lines = |section: &SheetSection| {
        let lines = section
            .questions
            .iter()
            .map(|question| sheet_line(question, marked(question)));
        html! { <ul>{ for lines }</ul> }
    };
    // The key recreates each `details` on *Open all* and *Close all*, because the user may have toggled it meanwhile.
    let folded = |section: &SheetSection| {
        let has_line = section.questions.iter().any(|question| marked(question).is_some());
        html! {
            <details key={format!("{} {}", section.title, *is_all_open)} open={*is_all_open || has_line}>
                <summary>{ section.title }<small class="on-screen">{ section.questions.len() }</small></summary>
                { lines(section) }
            </details>
        }
    };
    let toggle = {
        let is_all_open = is_all_open.clone();
        button("quiet on-screen", "").on(Callback::from(move |_| is_all_open.set(!*is_all_open)))
    };
    html! {
        <main class="cheat-sheet">
            { notice.clone() }
            <h1 ref={if line.is_none() { first_focus.clone() } else { NodeRef::default() }} tabindex="-1">
                { "Kafka cheat sheet" }
            </h1>
            <p class="practice-lead">
                { "For the morning of the interview: Kafka 4 and its Java clients. " }
                <span class="on-screen">{ "Each line opens the run that shows it." }</span>
                <span class="on-paper">
                    { "To see a line happen, add its grey name to " }
                    <code translate="no">{ format!("{site_url}{}", CheatSheet::link("")) }</code>
                </span>
            </p>
            <div class="practice-buttons on-screen">{ crate::site::print_button() }</div>
            <div class="cheat-subjects" ref={printed_links}>
                for section in &sheet.essentials { <section><h2>{ section.title }</h2>{ lines(section) }</section> }
                <section class="cheat-answers">
                    <h2>{ "Five answers to say aloud" }</h2>
                    for &lesson in CORE_LESSONS { <><h3>{ question_of(lesson) }</h3><SpokenAnswer {lesson} /></> }
                </section>
                <div class="cheat-more">
                    <h2 class="on-screen">{ "If you have more time" }</h2>
                    <p class="practice-foot on-screen">
                        { "Only open subjects are printed." }
                        { toggle.text(if *is_all_open { "Close all" } else { "Open all" }) }
                    </p>
                    <div>{ for sheet.more.iter().map(folded) }</div>
                </div>
            </div>
        </main>
    }
}

/// Renders one line of the cheat sheet. `marked` is `Some` for the line that the URL names.
fn sheet_line(question: &InterviewQuestion, marked: Option<&NodeRef>) -> Html {
    let here = PracticePage::CheatSheet(Some(question.id.clone())).to_string();
    // The browser's Back button then returns to this line.
    let onclick = move |_| drop(history().replace_state_with_url(&JsValue::NULL, "", Some(&here)));
    html! {
        <li>
            <a
                class={classes!(marked.is_some().then_some("marked"))}
                ref={marked.cloned().unwrap_or_default()}
                href={CheatSheet::link(&question.id).to_string()}
                {onclick}
            >
                { prose(&question.line) }{ " " }
                <small class="on-screen">{ "Show me" }</small>
                <small class="on-paper">{ &question.id }</small>
            </a>
        </li>
    }
}

/// Returns a ref for an element whose links should survive printing to PDF. A PDF drops links to the page that it was
/// printed from, so they get a different query string during printing.
///
/// The hook edits the DOM directly, because the browser prints before Yew could render.
#[hook]
fn use_links_in_print() -> NodeRef {
    let parent = use_node_ref();
    use_effect_with(parent.clone(), |parent| {
        let is_taken = window().location().search().is_ok_and(|query| query == "?sheet");
        let in_print = if is_taken { "?" } else { "?sheet" };
        let listeners = [("beforeprint", in_print), ("afterprint", "")].map(|(event, query)| {
            let parent = parent.clone();
            EventListener::new(&window(), event, move |_| set_query(&parent, query))
        });
        move || drop(listeners)
    });
    parent
}

fn set_query(parent: &NodeRef, query: &str) {
    let Some(Ok(links)) = parent.cast::<Element>().map(|parent| parent.query_selector_all("a")) else {
        return;
    };
    for link in (0..links.length()).filter_map(|index| links.get(index)?.dyn_into::<Element>().ok()) {
        let href = link.get_attribute("href").unwrap_or_default();
        let fragment = &href[href.find('#').unwrap_or_default()..];
        let _ = link.set_attribute("href", &format!("{query}{fragment}"));
    }
}

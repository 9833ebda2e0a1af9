//! The report of the mock interview, and the rubric that decides the candidate's level.

use super::diagram::Diagram;
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::icon::{Icon, icon_svg};
use crate::context::article;
use crate::practice::parts::prose;
use crate::site::{heading, print_button};
use crate::store;
use gloo::events::EventListener;
use partitura_exam::{MockInterview, MockReport, MockRuns, RUBRIC, ReportLine, title_of};
use partitura_format::counted;
use partitura_handbook::lesson_address;
use partitura_lesson::practice::PracticePage;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The number of things to improve that the report begins with.
const FIRST_SHORTFALLS: usize = 3;

/// Renders the report. `is_own` is false for an interview that was opened from a shared link.
pub(super) fn view(interview: &MockInterview, runs: &MockRuns, report: &MockReport, is_own: bool) -> Html {
    // An interview that an earlier version has stored has no seed, and is not graded with a level.
    let has_level = interview.seed.is_some();
    let title = match report.level {
        _ if !has_level => "An interview of an earlier version, without a level".to_owned(),
        Some(level) => format!("{} level", level.title()),
        None => "Not yet junior level".to_owned(),
    };
    let lead = format!(
        "“{}”, a task for a {} role, in {}.",
        title_of(&interview.challenge),
        interview.level.name(),
        counted(interview.used_ms.div_ceil(60_000), "minute"),
    );
    // The link contains the whole interview, compressed.
    let link = article::address_of(&PracticePage::Mock(Some(interview.to_report_link())).to_string());
    // The level above the one reached, and what the candidate has missed for it.
    let next_level = if has_level { report.next_level.as_ref() } else { None };
    let lessons = html! {
        <ul class="practice-list practice-links" data-testid="lessons-to-take">
            for id in &report.lessons { <li><a href={lesson_address(id, None)}>{ title_of(id) }</a></li> }
        </ul>
    };
    let design = html! {
        <>
            <p>{ "It was tested again for this report, with fewer runs. So the results can differ from those on the board." }</p>
            <Diagram challenge={interview.challenge.clone()} design={interview.design.clone()} />
        </>
    };
    let to_say = if runs.is_good {
        "Say it in the interview"
    } else {
        "What to say about the best known design"
    };
    html! {
        <>
            { heading(title) }
            <p class="practice-lead">{ lead }</p>
            if let Some((level, missed)) = next_level {
                <section data-testid="next-level">
                    <h2>{ format!("To reach {} level", level.name()) }</h2>
                    { bullets(&missed[..missed.len().min(FIRST_SHORTFALLS)]) }
                </section>
            }
            <div class="mock-columns">
                if let Some((_, missed)) = next_level.filter(|(_, missed)| missed.len() > FIRST_SHORTFALLS) {
                    { fold("More to improve", bullets(&missed[FIRST_SHORTFALLS..])) }
                }
                { fold("Three lessons to take", lessons) }
                { fold("Your design", design) }
                for (title, lines) in &report.sections {
                    { fold(title, html! { <ul>{ for lines.iter().map(line) }</ul> }) }
                }
                <div data-testid="sentences">{ fold(to_say, bullets(&runs.sentences)) }</div>
            </div>
            <div class="on-screen">
                { rubric() }
                <h2>{ "Share this report" }</h2>
                { code_block(&link) }
                <p class="practice-buttons">{ print_button() }{ is_own.then(new_interview) }</p>
            </div>
        </>
    }
}

/// Renders a part of the report that is closed on the screen, and open on paper.
fn fold(title: &str, body: Html) -> Html {
    html! { <Fold><summary>{ title }</summary>{ body }</Fold> }
}

#[partitura_component::component]
fn Fold(props: &ChildrenProps) -> Html {
    let details = use_node_ref();
    use_effect_with(details.clone(), |details| {
        let details = details.cast::<Element>();
        let was_open = Rc::new(Cell::new(false));
        let listeners = [("beforeprint", true), ("afterprint", false)].map(|(event, is_printing)| {
            let (details, was_open) = (details.clone(), was_open.clone());
            EventListener::new(&gloo::utils::window(), event, move |_| {
                let Some(details) = &details else { return };
                let is_open = details.has_attribute("open");
                _ = details.toggle_attribute_with_force("open", is_printing || was_open.get());
                was_open.set(is_open);
            })
        });
        move || drop(listeners)
    });
    html! { <details class="mock-fold" ref={details}>{ props.children.clone() }</details> }
}

fn bullets(sentences: &[String]) -> Html {
    html! { <ul class="practice-bullets">for sentence in sentences { <li>{ sentence }</li> }</ul> }
}

pub(super) fn rubric() -> Html {
    html! {
        <details class="mock-rubric">
            <summary>{ "The rubric: how the level is decided" }</summary>
            for (level, criteria) in RUBRIC {
                <p><b>{ level.title() }</b></p>
                <ul class="practice-bullets">for criterion in criteria { <li>{ criterion.text }</li> }</ul>
            }
        </details>
    }
}

pub(super) fn new_interview() -> Html {
    let forget = Callback::from(|_| {
        if crate::browser::confirm("Delete this interview, and start a new one? A link to its report keeps working.") {
            store::change(|stored| *stored = None::<MockInterview>);
        }
    });
    button("quiet", "").on(forget).text("New interview")
}

fn line(ReportLine { title, mistake, .. }: &ReportLine) -> Html {
    let (state, icon, word) = match mistake {
        None => ("met", Icon::Check, "Right: "),
        Some(_) => ("failed", Icon::Close, "Wrong: "),
    };
    html! {
        <li class="requirement" data-state={state}>
            <i aria-hidden="true">{ icon_svg(icon) }</i>
            <span class="visually-hidden">{ word }</span>{ prose(title) }
            if let Some(mistake) = mistake { <p>{ prose(mistake) }</p> }
        </li>
    }
}

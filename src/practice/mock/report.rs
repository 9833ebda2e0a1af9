//! The report of the mock interview, and the rubric that decides the candidate's level.

use super::diagram::Diagram;
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::icon::{Icon, icon_svg};
use crate::context::{RunContext, article};
use crate::practice::parts::prose;
use crate::site::{heading, print_button};
use partitura_exam::{MockInterview, MockReport, MockRuns, RUBRIC, ReportLine, pack, title_of};
use partitura_format::counted;
use partitura_handbook::lesson_address;
use partitura_lesson::practice::PracticePage;
use yew::prelude::*;

pub(super) fn view(
    context: &RunContext,
    interview: &MockInterview,
    runs: &MockRuns,
    report: &MockReport,
    is_own: bool,
) -> Html {
    let has_level = interview.seed.is_some();
    let title = match report.level {
        _ if !has_level => "An interview of an earlier version, without a level".to_owned(),
        Some(level) => format!("{} level", level.title()),
        None => "Not yet junior level".to_owned(),
    };
    let lead = format!(
        "“{}”, a task for a {} role, in {}. Your final design was tested again for this report, with fewer runs. \
         So the results can differ from those on the board.",
        title_of(&interview.challenge),
        interview.level.name(),
        counted(interview.used_ms.div_ceil(60_000), "minute"),
    );
    let link = article::address_of(&PracticePage::Mock(Some(pack(interview))).to_string());
    html! {
        <>
            { heading(title) }
            <p class="practice-lead">{ lead }</p>
            <div class="mock-columns">
                if let Some((level, missed)) = report.next_level.as_ref().filter(|_| has_level) {
                    <section data-testid="next-level">
                        <h2>{ format!("Why this is not {} level yet", level.name()) }</h2>
                        <ul class="practice-bullets">for shortfall in missed { <li>{ shortfall }</li> }</ul>
                    </section>
                }
                <section>
                    <h2>{ "Three lessons to take" }</h2>
                    <ul class="practice-list practice-links" data-testid="lessons-to-take">
                        for id in &report.lessons { <li><a href={lesson_address(id, None)}>{ title_of(id) }</a></li> }
                    </ul>
                </section>
                <Diagram challenge={interview.challenge.clone()} design={interview.design.clone()} />
                for (title, lines) in &report.sections {
                    <section><h2>{ title }</h2><ul>{ for lines.iter().map(line) }</ul></section>
                }
                <section data-testid="sentences">
                    <h2>{ if runs.is_good { "Say it in the interview" } else { "What to say about the best known design" } }</h2>
                    <ul class="practice-bullets">for sentence in &runs.sentences { <li>{ sentence }</li> }</ul>
                </section>
            </div>
            <div class="on-screen">
                { rubric() }
                <h2>{ "Share this report" }</h2>
                { code_block(&link) }
                <p class="practice-buttons">{ print_button() }{ is_own.then(|| new_interview(context)) }</p>
            </div>
        </>
    }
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

pub(super) fn new_interview(context: &RunContext) -> Html {
    let forget = context.callback(|context, _| context.keep(|kept| *kept = None::<MockInterview>));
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

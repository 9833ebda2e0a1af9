//! The report, on one page.

use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::icon::{Icon, sign};
use crate::context::{RunContext, article};
use crate::practice::parts::prose;
use crate::site::{heading, print_button};
use partitura_exam::{MockInterview, MockReport, ReportLine, pack, title_of};
use partitura_lesson::practice::PracticePage;
use partitura_library::lesson_address;
use partitura_words::counted;
use yew::prelude::*;

pub(super) fn view(context: &RunContext, interview: &MockInterview, report: &MockReport, is_own: bool) -> Html {
    let lines = || report.sections.iter().flat_map(|(_, lines)| lines);
    let (right, all) = (lines().filter(|line| line.mistake.is_none()).count(), lines().count());
    let (role, minutes) = (
        interview.level.name(),
        counted(interview.used_ms.div_ceil(60_000), "minute"),
    );
    let link = article::address_of(&PracticePage::Mock(Some(pack(interview))).to_string());
    html! {
        <>
            { heading(format!("{right} of {all} right")) }
            <p class="practice-lead">{ format!("A mock interview for a {role} role, in {minutes}.") }</p>
            <h2>{ "Three lessons to take" }</h2>
            <ul class="practice-list practice-links" data-testid="lessons-to-take">
                for id in &report.lessons { <li><a href={lesson_address(id, None)}>{ title_of(id) }</a></li> }
            </ul>
            for (title, lines) in &report.sections {
                <section><h2>{ title }</h2><ul>{ for lines.iter().map(line) }</ul></section>
            }
            <div class="on-screen">
                <h2>{ "Share this report" }</h2>
                { code_block(&link) }
                <p class="practice-buttons">{ print_button() }{ is_own.then(|| new_interview(context)) }</p>
            </div>
        </>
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
        <li class="demand" data-state={state}>
            <i aria-hidden="true">{ sign(icon) }</i>
            <span class="visually-hidden">{ word }</span>{ prose(title) }
            if let Some(mistake) = mistake { <p>{ prose(mistake) }</p> }
        </li>
    }
}

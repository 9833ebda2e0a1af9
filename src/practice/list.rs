//! A list of questions, each with its level and its status.

use super::parts::prose;
use partitura_lesson::practice::{InterviewQuestion, PracticeMemory, PracticePage, QuestionStatus};
use yew::prelude::*;

/// Renders a link to each question, with its level and whether the user knew or missed it.
pub fn question_list<'q>(questions: impl Iterator<Item = &'q InterviewQuestion>, memory: &PracticeMemory) -> Html {
    let row = |question: &InterviewQuestion| {
        let (status, mark) = match memory.status(&question.id) {
            QuestionStatus::New => ("new", ""),
            QuestionStatus::Known => ("known", "✓ known · "),
            QuestionStatus::Missed => ("missed", "↻ comes back · "),
        };
        html! {
            <li>
                <a href={PracticePage::Question(question.id.clone()).to_string()}>
                    <span>{ prose(&question.question) }</span>
                    <small data-status={status}>{ mark }{ question.level.name() }</small>
                </a>
            </li>
        }
    };
    html! { <ul class="practice-list">{ for questions.map(row) }</ul> }
}

//! The flashcard of one question: think against the timer, reveal the model answer, and tick the points that you made.
//! For a true-or-false question, you guess and the page grades the guess.

use super::parts::{go_to, prose};
use super::points::{self, Points};
use super::progress::{ProgressHandle, ProgressMsg};
use super::shortcut::ShortcutButton;
use super::timer::Countdown;
use crate::site::use_first_focus;
use partitura_format::clock_s;
use partitura_lesson::practice::{
    InterviewQuestion, OpenCard, PracticeAddress, PracticePage, PracticeSection, Proof, QuestionSubject,
};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The maximum length of the user's notes, in characters.
const MAX_NOTES: &str = "4000";

#[derive(PartialEq, Properties)]
pub struct QuestionCardProps {
    pub progress: ProgressHandle,
    /// The id of the question.
    pub id: AttrValue,
    /// Whether the card shows the current question of the round. Otherwise it leads to the next question of the same
    /// subject.
    pub in_round: bool,
}

/// A flashcard: an interview question with a countdown, and its model answer once that is revealed.
#[partitura_component::component]
pub fn QuestionCard(props: &QuestionCardProps) -> Html {
    let QuestionCardProps { progress, id, .. } = props;
    let card = progress.memory.card(id);
    let focused_heading = use_first_focus((id.clone(), card.revealed));
    let Some((question, subject)) = progress.bank.find(id).zip(progress.bank.subject_of(id)) else {
        return Html::default();
    };
    // The time allowed for each question. 0 means no timer.
    let seconds = progress.memory.options.seconds;
    let on_tick = send(props, |id, ms| ProgressMsg::Think { id, ms });
    html! {
        <main class="practice-card" data-question={id}>
            <div class="practice-about">
                <p>{ format!("{} · {} · {}", position(props, subject), subject.title, question.level.name()) }</p>
                if seconds > 0 && card.revealed {
                    <p>{ format!("You took {}", clock_s(card.used_seconds() * 1_000_000)) }</p>
                } else if seconds > 0 {
                    <Countdown key={id.as_str()} {seconds} used_seconds={card.used_seconds()} {on_tick} />
                }
            </div>
            if card.revealed {
                <h1>{ prose(&question.question) }</h1>
                { model_answer(props, question, &card, focused_heading) }
                { next_button(props, subject, question, &card) }
            } else {
                <h1 ref={focused_heading} tabindex="-1">{ prose(&question.question) }</h1>
                // Only a true-or-false question has `is_true`.
                if question.is_true.is_some() {
                    { guesses(props) }
                } else {
                    { notes(props, &card) }
                }
            }
        </main>
    }
}

/// A callback that sends a message about this question.
fn send<T: 'static>(props: &QuestionCardProps, msg: fn(String, T) -> ProgressMsg) -> Callback<T> {
    let progress = props.progress.dispatcher();
    let id = props.id.clone();
    Callback::from(move |value| progress.dispatch(msg(id.to_string(), value)))
}

fn position(props: &QuestionCardProps, subject: &QuestionSubject) -> String {
    let (number, size) = match props.progress.memory.round() {
        Some(round) if props.in_round => (round.current_number(), round.size()),
        _ => (
            subject.position(&props.id).map(|index| index + 1),
            subject.questions.len(),
        ),
    };
    number.map_or("Second try".to_owned(), |number| format!("Question {number} of {size}"))
}

/// Renders the field for the user's own answer to an open question, and the button that reveals the model answer.
fn notes(props: &QuestionCardProps, card: &OpenCard) -> Html {
    let oninput = send(props, |id, event: InputEvent| {
        let notes = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        ProgressMsg::Write { id, notes }
    });
    let onclick = send(props, |id, _| ProgressMsg::Reveal { id });
    html! {
        <>
            <label>
                { "Say your answer aloud, or write it here." }
                <textarea class="field" rows="4" maxlength={MAX_NOTES} value={card.notes.clone()} {oninput} />
            </label>
            <div class="practice-buttons">
                <ShortcutButton shortcut="Enter" class="strong" text="Reveal the answer" {onclick} />
            </div>
        </>
    }
}

/// Renders the two buttons that answer a true-or-false question.
fn guesses(props: &QuestionCardProps) -> Html {
    let guess = |is_true: bool| {
        let send = send(props, |id, is_true| ProgressMsg::Guess { id, is_true });
        Callback::from(move |event: MouseEvent| {
            // The second half of a double click on Next must not count as a guess.
            if event.detail() <= 1 {
                send.emit(is_true);
            }
        })
    };
    html! {
        <div class="practice-buttons practice-grade">
            <ShortcutButton shortcut="T" class="quiet" text="True" onclick={guess(true)} />
            <ShortcutButton shortcut="F" class="quiet" text="False" onclick={guess(false)} />
        </div>
    }
}

/// The heading of the model answer.
fn answer_title(question: &InterviewQuestion, card: &OpenCard) -> String {
    let Some(truth) = question.is_true else {
        return points::TITLE.to_owned();
    };
    let verdict = if card.guess == Some(truth) {
        "✓ Right"
    } else {
        "✗ Wrong"
    };
    format!("{verdict}: it is {truth}")
}

/// Renders the user's notes, the model answer, and a link to the run that proves it. The answer to an open question is
/// a list of points to tick off. `heading` is bound to the answer's heading, which gets the focus.
fn model_answer(props: &QuestionCardProps, question: &InterviewQuestion, card: &OpenCard, heading: NodeRef) -> Html {
    let show = PracticeAddress::Show(Proof {
        id: question.id.clone(),
        section: PracticeSection::Practice,
        in_round: props.in_round,
    });
    html! {
        <>
            if !card.notes.trim().is_empty() {
                <section class="practice-notes"><h2>{ "You wrote" }</h2><p>{ &card.notes }</p></section>
            }
            <section class="practice-box">
                <h2 ref={heading} tabindex="-1" class={classes!(question.is_true.map(|_| "practice-verdict"))}>
                    { answer_title(question, card) }
                </h2>
                if question.is_true.is_some() {
                    for paragraph in &question.answer {
                        <p>{ prose(paragraph) }</p>
                    }
                } else {
                    <Points
                        question={question.clone()}
                        made={card.points}
                        on_change={send(props, |id, points| ProgressMsg::Tick { id, points })}
                    />
                }
                <div class="practice-show">
                    <ShortcutButton shortcut="S" class="strong" text="Show me" href={show.to_string()} />
                    <p>{ prose(&question.see) }</p>
                </div>
            </section>
        </>
    }
}

/// Renders the button that records whether the user knew the answer, and moves on: to the next question of the round,
/// or else of the subject.
fn next_button(
    props: &QuestionCardProps,
    subject: &QuestionSubject,
    question: &InterviewQuestion,
    card: &OpenCard,
) -> Html {
    // A true-or-false question is graded by the guess, and an open one by the points that the user has ticked.
    let (is_known, text) = match question.is_true {
        Some(truth) => (card.guess == Some(truth), "Next"),
        None if card.points.is_known() => (true, "I knew it"),
        None => (false, "I missed it"),
    };
    let next = subject.after(&props.id);
    let next = next.map_or(PracticePage::Home, |next| PracticePage::Question(next.id.clone()));
    let onclick = {
        let progress = props.progress.dispatcher();
        let id = props.id.to_string();
        let in_round = props.in_round;
        Callback::from(move |event: MouseEvent| {
            // The second half of a double click on Reveal must not count as an answer.
            if event.detail() > 1 {
                return;
            }
            if in_round {
                progress.dispatch(ProgressMsg::AnswerInRound { is_known });
            } else {
                progress.dispatch(ProgressMsg::Answer {
                    id: id.clone(),
                    is_known,
                });
                go_to(&next);
            }
        })
    };
    html! {
        <div class="practice-buttons practice-grade">
            <ShortcutButton shortcut="Enter" class="quiet" {text} {onclick} />
        </div>
    }
}

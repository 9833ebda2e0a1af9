//! A student's page: the parts of an assignment, and *Hand in*.

use crate::browser::{is_framed, save};
use crate::challenge::board_address;
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::form::{TextField, note, warning};
use crate::components::new_tab::new_tab;
use crate::context::library::{self, Loaded, use_loaded};
use crate::context::{address, article};
use crate::site::{FilesMissing, heading, problem, waiting};
use crate::store::{self, SAFARI_LIMIT, use_is_saved, use_stored};
use partitura_exam::{Assignment, AssignmentWork, ClassPage, Homework, StudentSubmission, title_of};
use partitura_format::counted;
use partitura_lesson::practice::PathId;
use partitura_lesson::{NamedAnswer, Scenario};
use partitura_store::TabState;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct AssignmentPageProps {
    /// The assignment in the URL. An empty one means the assignment that was opened last.
    pub named: Assignment,
    /// The [key](Assignment::key) under which the browser keeps the work on it.
    pub work_key: String,
}

/// Lists the parts of the assignment `named` in the URL, and lets the student hand in their work.
#[partitura_component::component]
pub(super) fn AssignmentPage(AssignmentPageProps { named, work_key }: &AssignmentPageProps) -> Html {
    // Another tab may have opened another assignment since this one has.
    let own_key = store::read::<TabState>().assignment;
    let work = use_stored::<Homework>().on(if work_key.is_empty() { &own_key } else { work_key });
    let is_saved = use_is_saved::<Homework>();
    let name = use_state(String::new);
    let begin_again = {
        let name = name.setter();
        let key = work.assignment.clone();
        Callback::from(move |_| {
            if crate::browser::confirm("Forget the guesses and the designs of this assignment?") {
                store::change(|homework: &mut Homework| homework.begin_again(&key));
                name.set(String::new());
            }
        })
    };
    // A URL without an assignment leads to the one opened last. Any other becomes the one opened last.
    use_effect_with(
        (named.0.is_empty(), work.assignment.clone()),
        move |(is_unnamed, parts)| {
            if parts.is_empty() {
                return;
            }
            if *is_unnamed {
                address::redirect(&ClassPage::Assignment(parts.clone()).to_string());
            } else {
                store::change(|homework: &mut Homework| homework.open(parts));
                store::change(|tab: &mut TabState| tab.assignment.clone_from(parts));
            }
        },
    );
    let ids = named.lessons();
    let lessons = match use_loaded(!named.0.is_empty(), move || library::lessons(ids.clone())) {
        _ if work.assignment.is_empty() => {
            return html! { <main>{ problem("This browser has no assignment. Open the link of your teacher.") }</main> };
        }
        Loaded::Waiting => return waiting("Loading the lessons …"),
        Loaded::Failed(problem, retry) => return html! { <FilesMissing what="The lessons" {problem} {retry} /> },
        Loaded::Ready(lessons) => lessons,
    };
    let parts: Vec<_> = named
        .0
        .iter()
        .map(|id| part(id, lessons.iter().find(|one| one.id == *id), &work, is_saved))
        .collect();
    let unfinished = parts.iter().filter(|(is_done, _)| !is_done).count();
    let value = (*name).clone();
    let work_address = work.assignment.clone();
    // `None` until the student has typed a name.
    let hand_in = StudentSubmission::new(&name, work);
    html! {
        <main class="path">
            { heading("Your assignment") }
            if is_framed() {
                <section class="practice-box stack">
                    <p>{ "Do it in a tab of its own. In this frame, the browser keeps your work apart, and may soon forget it." }</p>
                    <p>{ new_tab("strong") }</p>
                    { code_block(&article::address_of(&ClassPage::Assignment(work_address).to_string())) }
                </section>
            }
            <p class="practice-lead">{ "Guess at each question: a wrong guess costs nothing. Your last design counts." }</p>
            if is_saved {
                { note(format!("This browser keeps both. {SAFARI_LIMIT}")) }
            } else {
                { warning("This browser cannot save your work. Hand in before you close the page.") }
            }
            <ol class="path-lessons">{ for parts.into_iter().map(|(_, row)| row) }</ol>
            <section class="practice-box stack">
                <h2>{ "Hand in" }</h2>
                <TextField
                    label="Your name" {value} max_length={StudentSubmission::MAX_NAME} on_input={move |text| name.set(text)}
                />
                if let Some(hand_in) = hand_in {
                    if unfinished > 0 {
                        { warning(format!("You have not finished {}.", counted(unfinished as u64, "part"))) }
                    }
                    { ways_to_hand_in(hand_in) }
                } else {
                    { note("Type your name, and you get a link and a file for your teacher.") }
                }
            </section>
            <p class="practice-foot">{ button("quiet", "").on(begin_again).text("I am another student") }</p>
        </main>
    }
}

/// Returns whether the part `id` of an assignment is done, and its row in the list. `lesson` is `None` for a challenge.
fn part(id: &str, lesson: Option<&Scenario>, work: &AssignmentWork, is_saved: bool) -> (bool, Html) {
    let (href, kind, state, is_done) = if let Some(lesson) = lesson {
        let all = lesson.questions().count();
        let guesses = Vec::from_iter(lesson.questions().filter_map(|(_, ask)| work.guess(id, &ask.name)));
        // The teacher sees no answer where the student has asked for the solution.
        let skipped = guesses.iter().filter(|guess| guess.answer == NamedAnswer::Pass).count();
        let mut state = format!("{} of {all} answered", guesses.len() - skipped);
        if skipped > 0 {
            state += &format!(", {skipped} skipped");
        }
        let kind = format!("Lesson, {} min", lesson.minutes());
        (
            PathId::Assignment.address_of(id, None),
            kind,
            state,
            guesses.len() == all,
        )
    } else {
        let file = work.design(id).unwrap_or_default();
        let state = if file.is_empty() {
            "no design"
        } else if is_saved {
            "design saved"
        } else {
            "design not saved"
        };
        (
            board_address(id, file, PathId::Assignment),
            "Challenge".to_owned(),
            state.to_owned(),
            !file.is_empty(),
        )
    };
    let row = html! {
        <li>
            <a {href} data-done={is_done.then_some("")}>
                <b>{ title_of(id) }</b>{ " " }<span>{ kind }</span>{ " " }<small>{ state }</small>
            </a>
        </li>
    };
    (is_done, row)
}

/// Shows the link that contains the submission, and a button that saves it as a file.
fn ways_to_hand_in(hand_in: StudentSubmission) -> Html {
    let link = article::address_of(&hand_in.fragment());
    let block = code_block(&link);
    let file = Callback::from(move |_| {
        save(
            &format!("hand-in {}.txt", hand_in.name),
            "text/plain",
            &*format!("{link}\n"),
        );
    });
    html! {
        <>
            <p>{ "Send this link or the file to your teacher. This page sends nothing." }</p>
            { block }
            <p>{ button("quiet", "").on(file).text("Save as a file") }</p>
        </>
    }
}

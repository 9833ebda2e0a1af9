//! The first page of the practice: the choices for a round, and all questions.

use super::list::question_list;
use super::missed_guesses::MissedGuesses;
use super::parts::{ChoiceList, go_to, subject_options};
use super::progress::{ProgressHandle, ProgressMsg};
use super::progress_file::ProgressFile;
use crate::site::use_first_focus;
use crate::store::{SAFARI_LIMIT, use_is_saved};
use partitura_format::counted;
use partitura_lesson::practice::{Level, PracticeMemory, PracticePage, QuestionStatus, QuestionSubject, RoundOptions};
use std::collections::BTreeSet;
use web_sys::Element;
use yew::prelude::*;
use yewdux::prelude::*;

/// The ids of the subjects whose lists are open. They stay open while the person looks at a question.
#[derive(Clone, Default, PartialEq, Store)]
struct OpenSubjects(BTreeSet<String>);

#[derive(PartialEq, Properties)]
pub struct HomeProps {
    pub progress: ProgressHandle,
    /// An error message about the URL, or empty.
    pub notice: Html,
}

/// The start page of the flashcards: the options for a round, and all questions by subject. The store remembers which
/// subjects are expanded.
#[partitura_component::component]
pub fn PracticeHome(HomeProps { progress, notice }: &HomeProps) -> Html {
    let heading = use_first_focus(());
    let (open, dispatch) = use_store::<OpenSubjects>();
    let subject = |QuestionSubject { id, title, questions }: &QuestionSubject| {
        let statuses = questions.iter().map(|question| progress.memory.status(&question.id));
        let known = statuses.filter(|status| *status == QuestionStatus::Known).count();
        let is_open = open.0.contains(id);
        let id = id.clone();
        let ontoggle = dispatch.reduce_mut_callback_with(move |open, event: Event| {
            if event.target_unchecked_into::<Element>().has_attribute("open") {
                open.0.insert(id.clone());
            } else {
                open.0.remove(&id);
            }
        });
        html! {
            <details open={is_open} {ontoggle}>
                <summary>{ title }<small>{ format!("{known} of {} known", questions.len()) }</small></summary>
                { question_list(questions.iter(), &progress.memory) }
            </details>
        }
    };
    html! {
        <main>
            { notice.clone() }
            <h1 ref={heading} tabindex="-1">{ "Flashcards for a Kafka interview" }</h1>
            <p class="practice-lead">
                { "Answer aloud, compare with a model answer, and watch the run that proves it." }
            </p>
            <MissedGuesses />
            <div class="practice-box">{ round_options(progress) }{ round_buttons(progress) }</div>
            <h2>{ format!("All {} questions", progress.bank.questions().count()) }</h2>
            { for progress.bank.subjects.iter().map(subject) }
            <ForgetAnswers progress={progress.clone()} />
            <ProgressFile progress={progress.clone()} />
        </main>
    }
}

/// Renders the drop-down lists that choose the level, subject, size and time limit of the next round.
fn round_options(progress: &ProgressHandle) -> Html {
    fn choose<T: 'static>(progress: &ProgressHandle, set: fn(&mut RoundOptions, T)) -> Callback<T> {
        let progress = progress.clone();
        Callback::from(move |value| {
            let mut options = progress.memory.options.clone();
            set(&mut options, value);
            progress.dispatch(ProgressMsg::Choose(options));
        })
    }
    fn listed<T>(options: impl IntoIterator<Item = (T, &'static str)>) -> Vec<(T, String)> {
        options
            .into_iter()
            .map(|(value, text)| (value, text.to_owned()))
            .collect()
    }
    let chosen = &progress.memory.options;
    let levels = Level::ALL.map(|level| (Some(level), level.title()));
    html! {
        <div class="practice-options">
            <ChoiceList<Option<Level>>
                label="Level"
                options={listed([(None, "All levels")].into_iter().chain(levels))}
                chosen={chosen.level}
                on_choose={choose(progress, |options, level| options.level = level)}
            />
            <ChoiceList<Option<String>>
                label="Subject"
                options={subject_options(&progress.bank)}
                chosen={chosen.subject.clone()}
                on_choose={choose(progress, |options, subject| options.subject = subject)}
            />
            <ChoiceList<usize>
                label="Questions"
                options={listed([(5, "5"), (10, "10"), (20, "20"), (0, "All")])}
                chosen={chosen.size}
                on_choose={choose(progress, |options, size| options.size = size)}
            />
            <ChoiceList<u64>
                label="Time for each"
                options={listed([(30, "30 seconds"), (60, "1 minute"), (120, "2 minutes"), (0, "No timer")])}
                chosen={chosen.seconds}
                on_choose={choose(progress, |options, seconds| options.seconds = seconds)}
            />
        </div>
    }
}

/// Renders the buttons that start a round of flashcards, and the link that continues an unfinished one.
fn round_buttons(progress: &ProgressHandle) -> Html {
    let is_in_round = progress.memory.round().is_some_and(|round| round.current().is_some());
    let size = progress.memory.options.round_size(&progress.bank);
    html! {
        <div class="practice-buttons">
            if is_in_round {
                <a class="strong" href={PracticePage::Round.to_string()}>{ "Continue your round" }</a>
            }
            <button
                class={if is_in_round { "quiet" } else { "strong" }}
                onclick={start_round(progress, || ProgressMsg::StartRound)}
            >
                { format!("Start a round of {}", counted(size as u64, "question")) }
            </button>
            { true_or_false_button(progress) }
            { repeat_button(progress) }
        </div>
    }
}

/// Renders the button that starts a round of true-or-false questions.
fn true_or_false_button(progress: &ProgressHandle) -> Html {
    let Some(subject) = progress.bank.subjects.iter().find(|subject| subject.is_true_or_false()) else {
        return Html::default();
    };
    let id = subject.id.clone();
    let onclick = start_round(progress, move || ProgressMsg::StartRoundOn(id.clone()));
    html! { <button class="quiet" {onclick}>{ &subject.title }</button> }
}

/// Returns a click handler that starts a round by dispatching `msg`, and shows the first question.
pub fn start_round(progress: &ProgressHandle, msg: impl Fn() -> ProgressMsg + 'static) -> Callback<MouseEvent> {
    let progress = progress.dispatcher();
    Callback::from(move |_| {
        progress.dispatch(msg());
        go_to(&PracticePage::Round);
    })
}

/// Offers a round of the missed questions, if there are any.
pub fn repeat_button(progress: &ProgressHandle) -> Html {
    let missed = progress.memory.missed(&progress.bank).count();
    html! {
        if missed > 0 {
            <button class="quiet" onclick={start_round(progress, || ProgressMsg::RepeatMissed)}>
                { format!("Repeat the {missed} you missed") }
            </button>
        }
    }
}

#[derive(PartialEq, Properties)]
struct ForgetProps {
    progress: ProgressHandle,
}

/// Renders the button that clears the user's answers. The user can undo that until they leave the page.
#[partitura_component::component]
fn ForgetAnswers(ForgetProps { progress }: &ForgetProps) -> Html {
    let forgotten = use_state(|| None::<PracticeMemory>);
    let is_saved = use_is_saved::<PracticeMemory>();
    let (text, button) = match *forgotten {
        Some(_) => ("Your answers are forgotten.".to_owned(), Some("Undo")),
        None if !is_saved => (
            "This browser's storage is full or blocked, so your answers are not saved.".to_owned(),
            None,
        ),
        None => (
            format!("Only this browser remembers your answers. {SAFARI_LIMIT}"),
            progress.memory.has_answers().then_some("Forget my answers"),
        ),
    };
    let progress = progress.clone();
    let onclick = move |event: MouseEvent| {
        // The second half of a double click must not undo the first.
        if event.detail() > 1 {
            return;
        }
        if let Some(earlier) = (*forgotten).clone() {
            progress.dispatch(ProgressMsg::Restore(earlier));
            forgotten.set(None);
        } else {
            forgotten.set(Some(progress.memory.clone()));
            progress.dispatch(ProgressMsg::Forget);
        }
    };
    html! {
        <p class="practice-foot">
            { text }
            if let Some(button) = button {
                <button class="quiet" {onclick}>{ button }</button>
            }
        </p>
    }
}

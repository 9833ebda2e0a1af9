//! The interview practice: rounds of questions, each with a model answer and a run that proves it. Its rules are in
//! `partitura_lesson::practice`. The cheat sheet has the same questions, so it is opened from here, too.

mod card;
mod cheat_sheet;
mod frame;
mod home;
mod list;
mod parts;
mod progress;
mod proof_bar;
mod questions;
mod result;
mod shortcut;
mod timer;

use crate::context::{Pace, use_run};
use card::QuestionCard;
use cheat_sheet::CheatSheetPage;
use frame::PracticeFrame;
use home::PracticeHome;
use partitura_lesson::practice::{OpenedProof, PracticeAddress, PracticePage, QuestionBank};
use partitura_run::format::shortened;
use progress::{ProgressHandle, use_progress};
use proof_bar::ProofBar;
use questions::{LoadedQuestions, use_questions};
use result::RoundResult;
use std::rc::Rc;
use yew::prelude::*;

/// The page that the address names, or the bar above the run of a question, or nothing. It is always there, so that it
/// keeps the questions while a run is open.
#[component]
pub fn Practice() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let (address, proof) = (page.layout.practice(), page.proof.open());
    match (use_questions(address.is_some() || proof.is_some()), address) {
        (LoadedQuestions::Ready(bank), _) => html! {
            <>
                <PracticePages bank={bank.clone()} address={address.cloned()} />
                if let Some(OpenedProof { proof, .. }) = proof && let Some(question) = bank.find(&proof.id) {
                    <ProofBar key={proof.id.as_str()} question={question.clone()} way_back={proof.way_back()} />
                }
            </>
        },
        (_, None) => Html::default(),
        (LoadedQuestions::Waiting, Some(address)) => html! {
            <PracticeFrame section={address.page().section()}>{ waiting("Loading the questions …") }</PracticeFrame>
        },
        (LoadedQuestions::Failed(problem, retry), Some(address)) => html! {
            <PracticeFrame section={address.page().section()}><QuestionsMissing {problem} {retry} /></PracticeFrame>
        },
    }
}

fn waiting(text: &'static str) -> Html {
    html! { <main><p class="practice-lead" role="status">{ text }</p></main> }
}

#[derive(PartialEq, Properties)]
struct QuestionsMissingProps {
    problem: AttrValue,
    retry: Callback<()>,
}

#[component]
fn QuestionsMissing(props: &QuestionsMissingProps) -> Html {
    let button = parts::use_first_focus(());
    html! {
        <main>
            <p class="practice-problem" role="alert">{ "The questions could not be opened. " }{ &props.problem }</p>
            <button class="strong" ref={button} onclick={props.retry.reform(|_| ())}>{ "Try again" }</button>
        </main>
    }
}

#[derive(PartialEq, Properties)]
struct PracticePagesProps {
    bank: Rc<QuestionBank>,
    /// `None` while the start page or a run is shown.
    address: Option<PracticeAddress>,
}

/// Keeps the progress, and shows the page of the address.
#[component]
fn PracticePages(PracticePagesProps { bank, address }: &PracticePagesProps) -> Html {
    let progress = use_progress(bank);
    let context = use_run(Pace::Still);
    let wanted_run = match address {
        Some(PracticeAddress::Show(proof)) => OpenedProof::new(proof.clone(), bank),
        _ => None,
    };
    use_effect_with(wanted_run.clone(), move |wanted| {
        if let Some(proof) = wanted {
            context.show_proof(proof.clone());
        }
    });
    html! {
        if let Some(address) = address {
            <PracticeFrame section={address.page().section()}>
                { if wanted_run.is_some() { waiting("Opening the run …") } else { page(address, progress) } }
            </PracticeFrame>
        }
    }
}

fn page(address: &PracticeAddress, progress: ProgressHandle) -> Html {
    let unknown = address.question_id().filter(|id| progress.bank.find(id).is_none());
    let notice = html! {
        if let Some(id) = unknown {
            <p class="practice-problem" role="alert">
                { format!("There is no question “{}”. Choose one below.", shortened(id, 60)) }
            </p>
        }
    };
    match (address.page(), progress.memory.round().cloned()) {
        (PracticePage::CheatSheet(line), _) => {
            let (bank, line) = (progress.bank.clone(), line.filter(|_| unknown.is_none()));
            html! { <CheatSheetPage key={address.to_string()} {bank} {line} {notice} /> }
        }
        (PracticePage::Question(id), _) if unknown.is_none() => {
            html! { <QuestionCard {progress} {id} in_round=false /> }
        }
        (PracticePage::Round, Some(round)) if unknown.is_none() => match round.current().map(str::to_owned) {
            Some(id) => html! { <QuestionCard {progress} {id} in_round=true /> },
            None => html! { <RoundResult {progress} {round} /> },
        },
        _ => html! { <PracticeHome {progress} {notice} /> },
    }
}

//! The interview practice: rounds of questions, each with a model answer and a run that proves it. Its rules are in
//! `partitura_lesson::practice`. The cheat sheet has the same questions, so it is opened from here, too.

mod card;
mod cheat_sheet;
mod home;
mod list;
mod missed_guesses;
pub mod mock;
mod on_call;
mod parts;
mod points;
mod progress;
mod progress_file;
mod proof_bar;
mod result;
mod shortcut;
mod timer;

use crate::context::library::{self, Loaded, use_loaded};
use crate::context::{Pace, address, use_run};
use crate::site::{FilesMissing, SiteFrame, SiteSection, waiting};
use card::QuestionCard;
use cheat_sheet::CheatSheetPage;
use home::PracticeHome;
use partitura_format::shortened;
use partitura_lesson::practice::{OpenedProof, PracticeAddress, PracticePage, QuestionBank};
use progress::{ProgressHandle, ProgressMsg, use_progress};
use proof_bar::ProofBar;
use result::RoundResult;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the practice page that the URL names, or the bar above a question's run, or nothing. Always mounted, so that
/// the questions stay loaded while a run is open.
#[partitura_component::component]
pub fn Practice() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let address = page.layout.practice();
    // A proof is the run that shows the answer to a question.
    let proof = page.proof.open();
    let needs_questions = address.is_some() || proof.is_some();
    let questions = use_loaded(needs_questions, library::questions);
    match (questions, address) {
        (Loaded::Ready(bank), _) => html! {
            <>
                <PracticePages bank={bank.clone()} address={address.cloned()} />
                if let Some(OpenedProof { proof, .. }) = proof && let Some(question) = bank.find(&proof.id) {
                    <ProofBar key={proof.id.as_str()} question={question.clone()} way_back={proof.return_page()} />
                }
            </>
        },
        (_, None) => Html::default(),
        (Loaded::Waiting, Some(address)) => framed(address, waiting("Loading the questions …")),
        (Loaded::Failed(problem, retry), Some(address)) => framed(
            address,
            html! { <FilesMissing what="The questions" {problem} {retry} /> },
        ),
    }
}

fn framed(address: &PracticeAddress, page: Html) -> Html {
    let section = match address.page() {
        PracticePage::Mock(_) => SiteSection::Mock,
        PracticePage::OnCall(_) => SiteSection::OnCall,
        other => SiteSection::from(other.section()),
    };
    html! { <SiteFrame {section}>{ page }</SiteFrame> }
}

#[derive(PartialEq, Properties)]
struct PracticePagesProps {
    bank: Rc<QuestionBank>,
    /// The URL of the practice page. `None` while the start page or a run is shown.
    address: Option<PracticeAddress>,
}

/// Holds the user's progress, and renders the practice page that the URL names.
#[partitura_component::component]
fn PracticePages(PracticePagesProps { bank, address }: &PracticePagesProps) -> Html {
    let progress = use_progress(bank);
    let context = use_run(Pace::Still);
    // A *Show me* address opens the run that proves the answer to a question.
    let wanted_run = match address {
        Some(PracticeAddress::Show(proof)) => OpenedProof::new(proof.clone(), bank),
        _ => None,
    };
    use_effect_with(wanted_run.clone(), move |wanted| {
        if let Some(proof) = wanted {
            context.show_proof(proof.clone());
        }
    });
    // This address is only an entry point: it starts a round, and redirects to it.
    let starts_round = *address == Some(PracticeAddress::Page(PracticePage::PathRound));
    let rounds = progress.dispatcher();
    use_effect_with(starts_round, move |starts_round| {
        if *starts_round {
            rounds.dispatch(ProgressMsg::StartPathRound);
            address::redirect(&PracticePage::Round.to_string());
        }
    });
    match address {
        Some(address) if wanted_run.is_some() => framed(address, waiting("Opening the run …")),
        Some(address) if starts_round => framed(address, waiting("Choosing the questions …")),
        Some(address) => framed(address, page(address, progress)),
        None => Html::default(),
    }
}

/// Renders the practice page at `address`. For an unknown question, or a round that was never started, that is the
/// start page of the flashcards. The cheat sheet only leaves an unknown question unmarked.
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
            let bank = progress.bank.clone();
            let line = if unknown.is_none() { line } else { None };
            html! { <CheatSheetPage key={address.to_string()} {bank} {line} {notice} /> }
        }
        (PracticePage::Mock(shared), _) => html! { <mock::MockPage {progress} {shared} /> },
        (PracticePage::OnCall(seed), _) => html! { <on_call::OnCallPage key={address.to_string()} {seed} /> },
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

//! The practice progress that the pages share, and its persistence in the browser's storage.

use crate::browser::storage;
use gloo::events::EventListener;
use gloo::utils::window;
use partitura_engine::base::Random;
use partitura_lesson::BEFORE_AN_INTERVIEW;
use partitura_lesson::practice::{MadePoints, PracticeMemory, QuestionBank, RoundOptions};
use std::rc::Rc;
use web_sys::js_sys::Math;
use yew::prelude::*;

pub const STORAGE_KEY: &str = "partitura.practice";

/// The question bank, and the user's progress through it.
#[derive(Clone)]
pub struct PracticeProgress {
    pub bank: Rc<QuestionBank>,
    pub memory: PracticeMemory,
}

impl PartialEq for PracticeProgress {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.bank, &other.bank) && self.memory == other.memory
    }
}

pub type ProgressHandle = UseReducerHandle<PracticeProgress>;

/// A change to the practice progress. In each variant, `id` is the id of a question.
pub enum ProgressMsg {
    Choose(RoundOptions),
    StartRound,
    /// Starts a round on the lessons of the interview study plan.
    StartPathRound,
    RepeatMissed,
    Write {
        id: String,
        notes: String,
    },
    /// Adds `ms` milliseconds to the time that the question has been visible.
    Think {
        id: String,
        ms: u64,
    },
    Reveal {
        id: String,
    },
    Tick {
        id: String,
        points: MadePoints,
    },
    Guess {
        id: String,
        is_true: bool,
    },
    Answer {
        id: String,
        is_known: bool,
    },
    AnswerInRound {
        is_known: bool,
    },
    Forget,
    Restore(PracticeMemory),
    /// Another tab has changed the storage.
    TakeStoredAnswers,
}

impl Reducible for PracticeProgress {
    type Action = ProgressMsg;

    /// Applies `msg` to the user's progress, and saves that in the browser's storage.
    fn reduce(mut self: Rc<Self>, msg: ProgressMsg) -> Rc<Self> {
        // Only user actions are saved, and not a tick of the timer (`Think`) or the answers of another tab. Otherwise
        // an idle tab would overwrite the round of an active one.
        let is_stored = !matches!(msg, ProgressMsg::Think { .. } | ProgressMsg::TakeStoredAnswers);
        let Self { bank, memory } = Rc::make_mut(&mut self);
        match msg {
            ProgressMsg::Choose(options) => memory.options = options,
            ProgressMsg::StartRound => memory.start_round(bank, &mut random()),
            ProgressMsg::StartPathRound => memory.start_round_on(&BEFORE_AN_INTERVIEW, bank, &mut random()),
            ProgressMsg::RepeatMissed => memory.repeat_missed(&mut random()),
            ProgressMsg::Write { id, notes } => memory.card_mut(&id).notes = notes,
            ProgressMsg::Think { id, ms } => {
                let card = memory.card_mut(&id);
                card.used_ms = card.used_ms.saturating_add(ms);
            }
            ProgressMsg::Reveal { id } => memory.card_mut(&id).revealed = true,
            // The user has ticked off the points that their answer has made.
            ProgressMsg::Tick { id, points } => memory.card_mut(&id).points = points,
            ProgressMsg::Guess { id, is_true } => memory.guess(&id, is_true),
            ProgressMsg::Answer { id, is_known } => memory.answer(&id, is_known),
            ProgressMsg::AnswerInRound { is_known } => memory.answer_in_round(is_known),
            ProgressMsg::Forget => memory.forget(),
            ProgressMsg::Restore(earlier) => memory.restore(earlier),
            ProgressMsg::TakeStoredAnswers => memory.take_answers(stored_memory(bank)),
        }
        // Without a storage, the progress lasts until the page is closed.
        if is_stored && let Some(storage) = storage() {
            let _ = storage.set_item(STORAGE_KEY, &memory.to_json());
        }
        self
    }
}

pub fn random() -> Random {
    Random::named(Math::random().to_bits(), "practice")
}

fn stored_memory(bank: &QuestionBank) -> PracticeMemory {
    let text = storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok().flatten());
    PracticeMemory::from_json(&text.unwrap_or_default(), bank)
}

/// Returns the progress stored in this browser, kept in sync with the answers given in other tabs.
#[hook]
pub fn use_progress(bank: &Rc<QuestionBank>) -> ProgressHandle {
    let progress = use_reducer_eq(|| PracticeProgress {
        bank: bank.clone(),
        memory: stored_memory(bank),
    });
    let dispatcher = progress.dispatcher();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "storage", move |_| {
            dispatcher.dispatch(ProgressMsg::TakeStoredAnswers);
        });
        move || drop(listener)
    });
    progress
}

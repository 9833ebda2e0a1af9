//! The practice progress that the pages share, and its persistence in the browser's storage.

use crate::store::{self, use_stored};
use partitura_engine::base::Random;
use partitura_lesson::BEFORE_AN_INTERVIEW;
use partitura_lesson::practice::{MadePoints, OpenRound, PracticeMemory, QuestionBank, RoundOptions};
use std::rc::Rc;
use web_sys::js_sys::Math;
use yew::prelude::*;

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
    /// Starts a round on the subject with that id. The chosen subject stays.
    StartRoundOn(String),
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
    /// A progress file has replaced what was stored.
    TakeStored,
}

impl Reducible for PracticeProgress {
    type Action = ProgressMsg;

    /// Applies `msg` to the user's progress, and saves that in the browser's storage.
    fn reduce(mut self: Rc<Self>, msg: ProgressMsg) -> Rc<Self> {
        let progress = Rc::make_mut(&mut self);
        match msg {
            // Only the user's actions are saved.
            ProgressMsg::Think { .. } | ProgressMsg::TakeStoredAnswers => progress.apply(msg),
            ProgressMsg::TakeStored => {
                store::change(|own: &mut Option<OpenRound>| *own = None);
                progress.apply(msg);
            }
            _ => {
                let round_before = progress.memory.open_round();
                store::change(|stored: &mut PracticeMemory| {
                    progress.take_shared(stored.clone());
                    let before = progress.memory.clone();
                    progress.apply(msg);
                    stored.take_change(&before, &progress.memory);
                });
                // The browser has the round that was played last. A reload continues the round of this tab.
                let round = progress.memory.open_round();
                if round != round_before {
                    store::change(|own| *own = Some(round));
                }
            }
        }
        self
    }
}

impl PracticeProgress {
    /// Takes the answers and the options that all tabs share. The round and the open card of this tab stay.
    fn take_shared(&mut self, stored: PracticeMemory) {
        self.memory = stored.with_round(self.memory.open_round()).fitted_to(&self.bank);
    }

    fn apply(&mut self, msg: ProgressMsg) {
        let Self { bank, memory } = self;
        match msg {
            ProgressMsg::Choose(options) => memory.options = options,
            ProgressMsg::StartRound => memory.start_round(bank, &mut random()),
            ProgressMsg::StartRoundOn(subject) => {
                let options = RoundOptions {
                    subject: Some(subject),
                    ..memory.options.clone()
                };
                memory.start_round_with(&options, bank, &mut random());
            }
            ProgressMsg::StartPathRound => memory.start_round_on(&BEFORE_AN_INTERVIEW, bank, &mut random()),
            ProgressMsg::RepeatMissed => memory.repeat_missed(bank, &mut random()),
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
            ProgressMsg::TakeStoredAnswers => self.take_shared(store::read()),
            ProgressMsg::TakeStored => *memory = stored_memory(bank),
        }
    }
}

pub fn random() -> Random {
    Random::named(Math::random().to_bits(), "practice")
}

fn stored_memory(bank: &QuestionBank) -> PracticeMemory {
    let stored: PracticeMemory = store::read();
    match store::read::<Option<OpenRound>>() {
        Some(own) => stored.with_round(own).fitted_to(bank),
        None => stored.fitted_to(bank),
    }
}

/// Returns the progress stored in this browser, kept in sync with the answers given in other tabs.
#[hook]
pub fn use_progress(bank: &Rc<QuestionBank>) -> ProgressHandle {
    let progress = use_reducer_eq(|| PracticeProgress {
        bank: bank.clone(),
        memory: stored_memory(bank),
    });
    let dispatcher = progress.dispatcher();
    let stored = use_stored::<PracticeMemory>();
    use_effect_with(stored, move |_| {
        dispatcher.dispatch(ProgressMsg::TakeStoredAnswers);
    });
    progress
}

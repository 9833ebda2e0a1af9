//! A person's practice progress, which decides the questions of the next round. The module `round` handles the order
//! within a round.

use super::common::rank;
use super::{MadePoints, QuestionBank, Round, RoundOptions};
use partitura_engine::base::ShortMap;
use rand::Rng;
use rand::seq::SliceRandom;
use serde::{Deserialize, Serialize};
use tiny_sort::stable::sort_by_key;

/// The number of right answers in a row after which a missed question stops being repeated.
const TIMES_TO_KNOW: u32 = 2;

/// How well a person knows a question, judging by the answers so far. A round picks questions in the order of the
/// variants.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum QuestionStatus {
    /// The question was missed, and has not been known twice in a row since.
    Missed,
    /// The question was never answered.
    New,
    /// The question was answered correctly, and need not be repeated.
    Known,
}

/// The state of the flashcard that is currently open.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct OpenCard {
    /// The id of the question. Empty if none is open.
    pub id: String,
    /// The notes that the person has typed.
    pub notes: String,
    /// The time for which the question was shown before its answer was revealed.
    pub used_ms: u64,
    /// Whether the model answer is shown.
    pub revealed: bool,
    /// The person's choice, for a true-or-false statement.
    pub guess: Option<bool>,
    /// The points of the model answer that the person has ticked.
    pub points: MadePoints,
}

impl OpenCard {
    /// Returns the time spent on the question, rounded to whole seconds.
    #[must_use]
    pub fn used_seconds(&self) -> u64 {
        self.used_ms.saturating_add(500) / 1000
    }
}

/// A person's progress. Browsers keep it as JSON, so the names of its fields must not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PracticeMemory {
    /// The options for the next round.
    pub options: RoundOptions,
    /// The number of right answers still needed, by the id of each answered question.
    owed: ShortMap<String, u32>,
    round: Option<Round>,
    card: OpenCard,
}

/// The round and the open card of one browser tab. Browsers keep it as JSON, so the names of its fields must not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OpenRound {
    round: Option<Round>,
    card: OpenCard,
}

impl PracticeMemory {
    /// Makes stored progress fit the questions of today: a round asks only those, and the options choose some. The
    /// answers to other questions stay, because another version of the page may have them.
    #[must_use]
    pub fn fitted_to(mut self, bank: &QuestionBank) -> Self {
        if let Some(round) = &mut self.round {
            for ids in [&mut round.waiting, &mut round.known, &mut round.missed] {
                ids.retain(|id| bank.find(id).is_some());
            }
        }
        if self.options.round_size(bank) == 0 {
            self.options = RoundOptions::default();
        }
        self
    }

    /// Returns the round and the open card.
    #[must_use]
    pub fn open_round(&self) -> OpenRound {
        OpenRound {
            round: self.round.clone(),
            card: self.card.clone(),
        }
    }

    /// Returns this progress as a tab sees it that has its own round and card. The answers and the options are shared.
    #[must_use]
    pub fn with_round(self, OpenRound { round, card }: OpenRound) -> Self {
        Self { round, card, ..self }
    }

    /// Takes over what a tab has changed from `before` to `after`, and nothing else. So a tab never undoes what another
    /// one has stored.
    pub fn take_change(&mut self, before: &Self, after: &Self) {
        if after.options != before.options {
            self.options.clone_from(&after.options);
        }
        if after.owed != before.owed {
            self.owed.clone_from(&after.owed);
        }
        if after.round != before.round {
            self.round.clone_from(&after.round);
        }
        if after.card != before.card {
            self.card.clone_from(&after.card);
        }
    }

    /// The status of the question with that id.
    #[must_use]
    pub fn status(&self, id: &str) -> QuestionStatus {
        match self.owed.get(id) {
            None => QuestionStatus::New,
            Some(0) => QuestionStatus::Known,
            Some(_) => QuestionStatus::Missed,
        }
    }

    /// Whether any question was answered.
    #[must_use]
    pub fn has_answers(&self) -> bool {
        !self.owed.is_empty()
    }

    /// Returns the ids of the missed questions in `bank`, which have to be repeated.
    pub fn missed<'m>(&'m self, bank: &'m QuestionBank) -> impl Iterator<Item = &'m str> {
        self.owed
            .iter()
            .filter(|(id, times)| **times > 0 && bank.find(id).is_some())
            .map(|(id, _)| id.as_str())
    }

    /// The last round that was started.
    #[must_use]
    pub fn round(&self) -> Option<&Round> {
        self.round.as_ref()
    }

    /// Starts a round with the chosen options. It picks missed questions first, then new ones, then known ones. Common
    /// questions are preferred among the new ones, and are asked first. The rest come in random order.
    pub fn start_round(&mut self, bank: &QuestionBank, random: &mut impl Rng) {
        self.start_round_with(&self.options.clone(), bank, random);
    }

    /// Like [`PracticeMemory::start_round`], but with other options than the chosen ones, which stay.
    pub fn start_round_with(&mut self, options: &RoundOptions, bank: &QuestionBank, random: &mut impl Rng) {
        let mut ids: Vec<String> = options.matching(bank).map(|one| one.id.clone()).collect();
        ids.shuffle(random);
        sort_by_key(&mut ids, |id| {
            (
                self.status(id),
                (self.status(id) == QuestionStatus::New).then(|| rank(id)),
            )
        });
        ids.truncate(options.round_size(bank));
        self.start_round_of(ids, random);
    }

    /// Starts a round with one question on each of `lessons`, ignoring the options. It prefers a missed question, then
    /// a new one, and among equals the lowest level.
    pub fn start_round_on(&mut self, lessons: &[&str], bank: &QuestionBank, random: &mut impl Rng) {
        let on_lesson = |lesson: &&str| {
            let open = bank
                .questions()
                .filter(|one| one.is_true.is_none() && one.lesson() == Some(*lesson));
            let chosen = open.min_by_key(|one| (self.status(&one.id), one.level, random.next_u64()))?;
            Some(chosen.id.clone())
        };
        let ids = lessons.iter().filter_map(on_lesson).collect();
        self.start_round_of(ids, random);
    }

    /// Starts a round of all missed questions, whatever the options are.
    pub fn repeat_missed(&mut self, bank: &QuestionBank, random: &mut impl Rng) {
        self.start_round_of(self.missed(bank).map(str::to_owned).collect(), random);
    }

    fn start_round_of(&mut self, mut waiting: Vec<String>, random: &mut impl Rng) {
        waiting.shuffle(random);
        sort_by_key(&mut waiting, |id| rank(id));
        self.round = Some(Round {
            waiting,
            ..Round::default()
        });
        self.card = OpenCard::default();
    }

    /// Returns the flashcard of the question `id`. The card is blank unless this question was the last one open.
    #[must_use]
    pub fn card(&self, id: &str) -> OpenCard {
        if self.card.id == id {
            return self.card.clone();
        }
        OpenCard {
            id: id.to_owned(),
            ..OpenCard::default()
        }
    }

    /// Returns the flashcard of the question `id` for editing, like [`PracticeMemory::card`]. The card of any other
    /// question is dropped.
    pub fn card_mut(&mut self, id: &str) -> &mut OpenCard {
        self.card = self.card(id);
        &mut self.card
    }

    /// Chooses true or false for a statement, which reveals the answer. Only the first choice counts.
    pub fn guess(&mut self, id: &str, is_true: bool) {
        let card = self.card_mut(id);
        card.guess.get_or_insert(is_true);
        card.revealed = true;
    }

    /// Records whether the person knew a question, without advancing the round.
    pub fn answer(&mut self, id: &str, is_known: bool) {
        let owed = self.owed.or_default(id.to_owned());
        *owed = if is_known {
            owed.saturating_sub(1)
        } else {
            TIMES_TO_KNOW
        };
        self.card = OpenCard::default();
    }

    /// Answers the current question of the round, and moves to the next one.
    pub fn answer_in_round(&mut self, is_known: bool) {
        if let Some(id) = self.round.as_mut().and_then(|round| round.answer(is_known)) {
            self.answer(&id, is_known);
        }
    }

    /// Resets all progress, and keeps only the options.
    pub fn forget(&mut self) {
        self.restore(Self::default());
    }

    /// Goes back to an earlier state, to undo [`PracticeMemory::forget`]. Options that were chosen since then stay.
    pub fn restore(&mut self, earlier: Self) {
        self.owed = earlier.owed;
        self.round = earlier.round;
        self.card = earlier.card;
    }
}

#[cfg(test)]
mod tests;

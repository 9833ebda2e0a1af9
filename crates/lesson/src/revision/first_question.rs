//! Translates the positions by which data without a version refers to questions and choices. No lesson needs to be
//! loaded for that.

use crate::NamedAnswer;

// `FIRST_QUESTIONS`, made by `build.rs`.
include!(concat!(env!("OUT_DIR"), "/first_questions.rs"));

/// The names in a question of a lesson's [first revision](super::Revision::FIRST).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FirstQuestion {
    /// The [name](crate::Ask::name) of the question.
    pub name: &'static str,
    /// The names of its choices. Empty if it asks for a number.
    choices: Vec<&'static str>,
}

impl FirstQuestion {
    /// Returns the question of the step at `step_index` (from 0). `None` if that step had none.
    #[must_use]
    pub fn at(lesson: &str, step_index: usize) -> Option<Self> {
        let start = format!("{lesson} {step_index} ");
        let line = FIRST_QUESTIONS.lines().find_map(|line| line.strip_prefix(&start))?;
        let mut names = line.split(' ');
        Some(Self {
            name: names.next()?,
            choices: names.collect(),
        })
    }

    /// Returns the answer that is the choice at `index` (from 0). `None` if the question had no such choice.
    #[must_use]
    pub fn choice(&self, index: usize) -> Option<NamedAnswer> {
        Some(NamedAnswer::Choice((*self.choices.get(index)?).to_owned()))
    }

    /// Returns the answer that is `number`. `None` if the question had choices.
    #[must_use]
    pub fn number(&self, number: u64) -> Option<NamedAnswer> {
        self.choices.is_empty().then_some(NamedAnswer::Number(number))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_lead_to_the_names_of_the_first_revision() {
        let question = FirstQuestion::at("salting", 3).unwrap();
        assert_eq!(question.name, "two-orders-for-book-get");
        assert_eq!(question.choice(1), Some(NamedAnswer::Choice("no".to_owned())));
        assert_eq!((question.choice(2), question.number(7)), (None, None));
        assert_eq!(FirstQuestion::at("salting", 0), None);
        assert_eq!(FirstQuestion::at("compound-keys", 1), None);
    }
}

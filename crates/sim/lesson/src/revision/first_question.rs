//! Translates the positions by which data without a version refers to questions and choices. No lesson needs to be
//! loaded for that.

use crate::NamedAnswer;
use crate::name::{WORDS_IN_NAME, slug};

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

    /// Returns the answer that the page has worded as `text`, such as `They wait` or `3 replicas`. `None` if no choice
    /// is named after those words.
    #[must_use]
    pub fn answer_worded(&self, text: &str) -> Option<NamedAnswer> {
        if self.choices.is_empty() {
            // Spaces group the thousands.
            let number = text
                .chars()
                .take_while(|letter| letter.is_ascii_digit() || *letter == ' ');
            return self.number(String::from_iter(number).replace(' ', "").parse().ok()?);
        }
        let name = slug(text, WORDS_IN_NAME);
        self.choices.contains(&&*name).then_some(NamedAnswer::Choice(name))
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

    #[test]
    fn the_words_of_each_answer_lead_to_its_name() {
        for (id, _) in crate::BUILT_IN {
            let lesson = crate::Revision::find(id, 1).and_then(crate::Revision::scenario);
            for (index, step) in lesson.iter().flat_map(|lesson| lesson.steps.iter().enumerate()) {
                let Some(ask) = &step.ask else { continue };
                let question = FirstQuestion::at(id, index).unwrap();
                for (choice, words) in ask.choices().iter().map(|choice| choice.answer.to_string()).enumerate() {
                    assert_eq!(question.answer_worded(&words), question.choice(choice), "{id}: {words}");
                }
                if let crate::Answers::Number(number) = &ask.answers {
                    let answer = question.answer_worded(&number.with_unit(1200));
                    assert_eq!(answer, Some(NamedAnswer::Number(1200)), "{id}");
                }
            }
        }
    }
}

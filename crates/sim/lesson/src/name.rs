//! The names of steps, questions and choices. Stored data refers to these, because positions change with each edit.

use crate::Step;
use crate::ask::Answers;
use crate::file::error::FieldResult;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::{Table, Value};
use serde::{Deserialize, Serialize};

/// The maximum length of an `id` in a file.
pub(crate) const LONGEST_ID: usize = 40;
/// The number of words of its text that a step, a question or a choice is named after.
pub(crate) const WORDS_IN_NAME: usize = 5;

/// An answer to a question of a lesson, in the form that is stored. It stays valid when the choices are reordered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum NamedAnswer {
    /// The [name](crate::Choice::name) of the chosen answer.
    Choice(String),
    /// A number that the learner has typed.
    Number(u64),
    /// No answer: the learner asked to see the solution.
    Pass,
}

/// Joins the first words of a text with hyphens: `Übung 3: acks` gives `ubung-3-acks`. Empty if the text has no Latin
/// letters or digits.
pub(crate) fn slug(text: &str, max_words: usize) -> String {
    // Remove combining accents, which follow their letter as separate characters.
    let letters = secular::lower_lay_string(text).replace(|letter| ('\u{300}'..='\u{36f}').contains(&letter), "");
    let words = letters.split(|letter: char| !letter.is_ascii_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).take(max_words).collect();
    let mut slug = words.join("-");
    slug.truncate(LONGEST_ID);
    slug
}

/// Reads the `id` of a lesson, a step, a question or a choice.
pub(crate) fn read_id(value: &Value) -> FieldResult<String> {
    let id = value.line()?;
    let is_legal = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
    if id.len() > LONGEST_ID || !id.bytes().all(is_legal) {
        return Err(value.error(format!(
            "id must be at most {LONGEST_ID} small letters, digits and hyphens: links and hand-ins contain it"
        )));
    }
    Ok(id.to_owned())
}

/// Returns the name of a step, a question or a choice: its `id`, or else the first words of its `text`.
pub(crate) fn read(
    table: &Table,
    text: Result<String, ErrorReported>,
    errors: &mut ErrorCollector,
) -> Result<String, ErrorReported> {
    if let Some(id) = table.read_if_there("id", errors, read_id)? {
        return Ok(id);
    }
    let name = slug(&text?, WORDS_IN_NAME);
    Ok(if name.is_empty() { "unnamed".to_owned() } else { name })
}

/// Numbers the repeated names among a lesson's steps, among its questions, and among the choices of each question. A
/// file without ids may have such repeats, and must still open.
pub(crate) fn number_repeats(steps: &mut [Step]) {
    let mut step_names = Vec::new();
    let mut question_names = Vec::new();
    for step in steps {
        make_unique(&mut step.name, &mut step_names);
        let Some(ask) = &mut step.ask else { continue };
        make_unique(&mut ask.name, &mut question_names);
        if let Answers::Choices(choices) = &mut ask.answers {
            let mut choice_names = Vec::new();
            for choice in choices {
                make_unique(&mut choice.name, &mut choice_names);
            }
        }
    }
}

/// Appends `-2`, `-3` and so on to `name` until it is not `taken`, and takes it.
fn make_unique(name: &mut String, taken: &mut Vec<String>) {
    let stem = name.clone();
    let mut number = 1;
    while taken.contains(name) {
        number += 1;
        *name = format!("{stem}-{number}");
    }
    taken.push(name.clone());
}

#[cfg(test)]
mod tests {
    use crate::{Draft, Scenario};

    /// A lesson with two steps of the same title. `step`, `ask` and `choice` are added to the second step.
    fn file(step: &str, ask: &str, choice: &str) -> String {
        let rest = "why = 'X.', when = [{ observe = 'lost', equals = 0 }]";
        format!(
            "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 10\n\
             [[step]]\nat = 1\ntitle = 'Übung: one broker dies, and comes back'\ntext = 'X.'\n\
             [[step]]\nat = 2\ntitle = 'Übung: one broker dies, and stays away'\ntext = 'X.'\n{step}\n\
             [step.ask]\nquestion = 'Is `acks=1` *safe*?'\n{ask}\n\
             choices = [{{ answer = 'Да', {rest} }}, {{ {choice} answer = 'Нет', {rest} }}]\n"
        )
    }

    fn names(file: &str) -> Vec<String> {
        let steps = Scenario::parse(file).unwrap().steps;
        let ask = steps[1].ask.as_ref().unwrap();
        let choices = ask.choices().iter().map(|choice| &choice.name);
        let all = [&steps[0].name, &steps[1].name, &ask.name].into_iter().chain(choices);
        all.cloned().collect()
    }

    #[test]
    fn a_name_is_made_of_the_first_words_and_repeats_are_numbered() {
        let step = "ubung-one-broker-dies-and";
        assert_eq!(
            names(&file("", "", "")),
            [step, &format!("{step}-2"), "is-acks-1-safe", "unnamed", "unnamed-2"]
        );
    }

    #[test]
    fn an_id_replaces_the_words_and_survives_the_editor() {
        let file = file("id = 'away'", "id = 'safe'", "id = 'no',");
        assert_eq!(names(&file)[1..], ["away", "safe", "unnamed", "no"]);
        let revised = format!("revision = 3\n{file}");
        assert_eq!(Draft::open(&revised).unwrap().file(), revised);
        assert_eq!(Scenario::parse(&revised).unwrap().revision, 3);
    }

    #[test]
    fn an_id_with_other_characters_is_reported_with_its_line() {
        let error = Scenario::parse(&file("id = 'A b'", "", "")).unwrap_err().to_string();
        assert!(error.starts_with("14:6: id must be at most 40"), "{error}");
    }
}

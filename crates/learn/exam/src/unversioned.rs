//! Converts the homework and the hand-ins that were stored without a version. They refer to steps and choices by their
//! positions in the first revision of each lesson. No other module knows that form.

use crate::homework::FirstAnswer;
use crate::submission::HandIn;
use crate::{Assignment, AssignmentWork, Homework};
use partitura_lesson::{FirstQuestion, NamedAnswer, Revision};
use serde_json::Value;

impl Homework {
    /// Converts the JSON of homework without a version: a list of assignments, the latest first. Also returns whether
    /// all of it could be converted. An entry that cannot does not affect the others.
    #[must_use]
    pub fn from_unversioned(json: &Value) -> (Self, bool) {
        let mut homework = Self::default();
        let mut is_whole = json.is_array();
        for (entry, opened) in items(json).iter().rev().zip(1..) {
            let Some((mut work, left_out)) = work(entry) else {
                is_whole = false;
                continue;
            };
            is_whole &= left_out.is_empty();
            work.opened = opened;
            homework.0.insert(work.assignment.clone(), work);
        }
        (homework, is_whole)
    }
}

/// Converts the JSON of a hand-in without a version. Also returns the lesson or challenge of each guess or design that
/// was left out.
pub(crate) fn hand_in(json: &Value) -> Option<(HandIn, Vec<String>)> {
    let (work, left_out) = work(&json["work"])?;
    let revisions = Assignment::names(&work.assignment).map(|id| (id.to_owned(), Revision::FIRST));
    let hand_in = HandIn {
        format: HandIn::FORMAT,
        name: json["name"].as_str()?.to_owned(),
        revisions: revisions.collect(),
        work,
    };
    Some((hand_in, left_out))
}

/// Converts `{"assignment": …, "guesses": [[lesson, step, answer], …], "designs": [[challenge, file], …]}`. Also returns
/// the lesson or challenge of each entry that was left out.
fn work(json: &Value) -> Option<(AssignmentWork, Vec<String>)> {
    let mut work = AssignmentWork::new(json["assignment"].as_str()?);
    let mut left_out = Vec::new();
    for entry in json["guesses"].as_array()? {
        let lesson = entry[0].as_str().unwrap_or_default();
        match guess(lesson, &entry[1], &entry[2]) {
            Some((question, guess)) => work.note_guess(lesson, question, guess),
            None => left_out.push(lesson.to_owned()),
        }
    }
    for entry in json["designs"].as_array()? {
        let challenge = entry[0].as_str().unwrap_or_default().to_owned();
        match entry[1].as_str() {
            Some(file) => _ = work.designs.insert(challenge, file.to_owned()),
            None => left_out.push(challenge),
        }
    }
    Some((work, left_out))
}

/// Returns the name of the question at a step's index, and the named form of `given`: `{"Choice": index}`,
/// `{"Number": n}` or `"Pass"`.
fn guess(lesson: &str, step: &Value, given: &Value) -> Option<(&'static str, FirstAnswer)> {
    let question = FirstQuestion::at(lesson, index(step)?)?;
    let answer = if given.as_str() == Some("Pass") {
        NamedAnswer::Pass
    } else if let Some(choice) = index(&given["Choice"]) {
        question.choice(choice)?
    } else {
        question.number(given["Number"].as_u64()?)?
    };
    let revision = Revision::FIRST;
    Some((question.name, FirstAnswer { revision, answer }))
}

fn index(json: &Value) -> Option<usize> {
    json.as_u64()?.try_into().ok()
}

fn items(json: &Value) -> &[Value] {
    json.as_array().map_or(&[], Vec::as_slice)
}

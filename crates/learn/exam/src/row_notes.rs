//! The notes in a student's row of the grade table that are about the hand-in itself, and not about its designs.

use crate::submission::{MAX_IN_NOTE, shown_id};
use crate::{FirstAnswer, Marking, StudentSubmission};
use partitura_engine::base::ShortMap;
use partitura_format::{counted, listed_up_to};
use partitura_lesson::Revision;
use partitura_run::controls::guess::GivenAnswer;

/// Returns the notes on the submission with the index `row`.
pub(crate) fn on_hand_in(marking: &Marking, row: usize) -> Vec<String> {
    let submission = &marking.submissions[row];
    let mut notes = Vec::new();
    let earlier_rows = &marking.submissions[..row];
    if let Some(first) = earlier_rows.iter().position(|other| other.name == submission.name) {
        notes.push(format!("The same name as no. {}.", first + 1));
    }
    notes.extend(submission.notes.iter().cloned());
    notes.extend(on_unfit_guesses(marking, submission));

    // The totals count the questions of all revisions, and this student may not have seen some of them.
    for part in &submission.parts {
        if marking.revisions_of(part.id()).first() != Some(part) {
            notes.push(format!("Was given an earlier revision of {}.", part.id()));
        }
    }
    notes
}

/// Says how many guesses in each lesson are no answer to any of its questions. `None` if all fit.
fn on_unfit_guesses(marking: &Marking, submission: &StudentSubmission) -> Option<String> {
    let guesses = submission.work.guesses();
    let unfit = guesses.filter(|(lesson, question, guess)| is_unfit(marking, lesson, question, guess));
    let unconverted = submission.unfit_guesses.iter().map(String::as_str);
    let mut counts = ShortMap::<String, u64>::new();
    for lesson in unconverted.chain(unfit.map(|(lesson, ..)| lesson)) {
        *counts.or_default(shown_id(lesson)) += 1;
    }
    if counts.is_empty() {
        return None;
    }
    let counts = counts
        .iter()
        .map(|(lesson, count)| format!("{} in {lesson}", counted(*count, "answer")));
    let counts = listed_up_to(MAX_IN_NOTE, counts);
    Some(format!("Not marked, because no question fits: {counts}."))
}

fn is_unfit(marking: &Marking, lesson: &str, question: &str, guess: &FirstAnswer) -> bool {
    let Some(solved) = marking.solved(lesson, guess.revision) else {
        // A known revision has only not been played yet.
        return Revision::find(lesson, guess.revision).is_none();
    };
    let ask = solved.lesson.question_named(question);
    ask.is_none_or(|(_, ask)| GivenAnswer::from_named(&guess.answer, ask).is_none())
}

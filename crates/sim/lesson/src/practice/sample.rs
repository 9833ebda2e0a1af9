//! Questions for the tests.

use super::{Level, QuestionBank, QuestionSubject};
use serde_json::json;

/// Returns a bank with the subjects `a` and `b`, and the questions `a1` to `a6` and `b1` to `b6`. The levels alternate,
/// junior first.
pub(super) fn bank() -> QuestionBank {
    let subject = |id: &str| {
        let questions = (1..=6).zip(Level::ALL.iter().cycle()).map(|(number, level)| {
            json!({
                "id": format!("{id}{number}"), "level": level, "question": "Why?", "answer": ["So."], "line": "So.",
                "link": format!("#v1;scenario=about-{id};step={number}"), "see": "This.",
                "expect": [{ "observe": "lost", "equals": 1 }],
            })
        });
        QuestionSubject {
            id: id.to_owned(),
            title: id.to_owned(),
            questions: serde_json::from_value(questions.collect()).unwrap(),
        }
    };
    QuestionBank {
        subjects: vec![subject("a"), subject("b")],
    }
}

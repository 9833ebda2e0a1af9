//! One interview question, as its file has it.

use crate::{Span, Text};
use serde::{Deserialize, Serialize};

/// A question with its model answer, its line on the cheat sheet, and the run that proves both.
///
/// In its texts, Kafka's names are in backticks ([`prose`]).
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InterviewQuestion {
    /// The question's id in URLs, in stored progress and on printouts.
    pub id: String,
    /// The job level at which the question is asked.
    pub level: Level,
    /// The text of the question, as the interviewer asks it.
    pub question: String,
    /// For *true or false?*: whether the statement in the question is true. `None` for an open question.
    pub is_true: Option<bool>,
    /// The paragraphs of the model answer.
    pub answer: Vec<String>,
    /// The rows of a comparison table shown below the answer. The first row has the headings.
    #[serde(default)]
    pub table: Vec<Vec<String>>,
    /// The terms that an interviewer listens for. The answer has each of them, and each common question lists some.
    #[serde(default)]
    pub terms: Vec<String>,
    /// The question's line on the cheat sheet.
    pub line: String,
    /// The URL fragment of the run that proves the answer, with its `#`.
    pub link: String,
    /// A hint on what to look for in the linked run.
    pub see: String,
    /// The assertions that must hold in the linked run, at the end of the step's clip or at the link's time.
    pub expect: Vec<ProofCheckpoint>,
}

/// Which [points](InterviewQuestion::points) of a model answer a person has made.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MadePoints(pub [bool; 3]);

impl MadePoints {
    /// Returns the number of points made.
    #[must_use]
    pub fn count(self) -> usize {
        self.0.into_iter().filter(|is_made| *is_made).count()
    }

    /// Whether the question counts as known, which takes two of the three points.
    #[must_use]
    pub fn is_known(self) -> bool {
        self.count() >= 2
    }
}

impl InterviewQuestion {
    /// Splits the two paragraphs of the model answer into three points. One paragraph is split at the sentence boundary
    /// that makes the shorter part as long as possible.
    #[must_use]
    pub fn points(&self) -> Vec<&str> {
        let mut points: Vec<&str> = self.answer.iter().map(String::as_str).collect();
        let cuts = points.iter().enumerate().flat_map(|(index, text)| {
            text.match_indices(". ").map(move |(end, _)| {
                let shorter_part = end.min(text.len() - end);
                (shorter_part, index, end)
            })
        });
        if let Some((_, index, end)) = cuts.max() {
            points.insert(index + 1, &points[index][end + 2..]);
            points[index] = &points[index][..=end];
        }
        points
    }

    /// Returns the metrics that the comparison table shows at first, because they prove the answer. `None` if the
    /// question does not compare two runs.
    #[must_use]
    pub fn compared_metrics(&self) -> Option<Vec<String>> {
        let compares = self.expect.iter().any(|checkpoint| checkpoint.right);
        compares.then(|| self.expect.iter().map(|one| one.observe.clone()).collect())
    }

    /// Returns the id of the lesson whose run proves the answer, or `None` if the link names no lesson.
    #[must_use]
    pub fn lesson(&self) -> Option<&str> {
        self.link.split(';').find_map(|part| part.strip_prefix("scenario="))
    }
}

/// The level of a job.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Level {
    /// An engineer who uses Kafka.
    Junior,
    /// An engineer who knows what fails, and why.
    Senior,
    /// An engineer who designs and runs systems on Kafka.
    Staff,
}

impl Level {
    /// All levels, the lowest first.
    pub const ALL: [Self; 3] = [Self::Junior, Self::Senior, Self::Staff];

    /// Returns the level's name in lower case, for files and running text.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Junior => "junior",
            Self::Senior => "senior",
            Self::Staff => "staff",
        }
    }

    /// Returns the level's capitalised name, for a list of options.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Junior => "Junior",
            Self::Senior => "Senior",
            Self::Staff => "Staff",
        }
    }
}

/// An assertion on a metric, which must hold in the run that proves a question's answer.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProofCheckpoint {
    /// The name of a metric.
    pub observe: String,
    /// The topic, if it is not the one that the link shows.
    pub topic: Option<String>,
    /// The group, if it is not the one that the link shows.
    pub group: Option<String>,
    /// The partition, for a metric of one partition.
    pub partition: Option<u16>,
    /// The key, for a metric of one key.
    pub key: Option<String>,
    /// Whether the assertion applies to the right-hand run of two compared runs.
    #[serde(default)]
    pub right: bool,
    /// Whether only the increase during the step's clip is counted.
    #[serde(default)]
    pub in_clip: bool,
    /// The exact value.
    pub equals: Option<u64>,
    /// The inclusive lower bound.
    pub at_least: Option<u64>,
    /// The inclusive upper bound.
    pub at_most: Option<u64>,
}

impl ProofCheckpoint {
    /// Whether `value` is within the checkpoint's bounds. A checkpoint without a bound never holds.
    #[must_use]
    pub fn holds(&self, value: u64) -> bool {
        match (self.equals.or(self.at_least), self.equals.or(self.at_most)) {
            (None, None) => false,
            (min, max) => (min.unwrap_or(0)..=max.unwrap_or(u64::MAX)).contains(&value),
        }
    }
}

/// Parses the markup in a question's text. Only backticks are markup: unlike in a lesson, `[` and `*` are ordinary
/// characters.
#[must_use]
pub fn prose(text: &str) -> Text {
    let parts = text.split('`').enumerate().filter(|(_, part)| !part.is_empty());
    let span = |(index, part): (usize, &str)| match index % 2 {
        0 => Span::Text(part.to_owned()),
        _ => Span::Code(part.to_owned()),
    };
    Text(parts.map(span).collect())
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;
    use serde_json::json;

    #[test]
    fn only_backticks_mark_a_text() {
        let spans = [Span::Code("acks=all".into()), Span::Text(" waits for [1, *]".into())];
        assert_eq!(prose("`acks=all` waits for [1, *]").0, spans);
    }

    #[test]
    fn a_checkpoint_holds_within_its_bounds() {
        let values = |checkpoint| -> Vec<u64> {
            let checkpoint: ProofCheckpoint = serde_json::from_value(checkpoint).unwrap();
            (0..5).filter(|value| checkpoint.holds(*value)).collect()
        };
        assert_eq!(values(json!({ "observe": "lost", "equals": 2 })), [2]);
        assert_eq!(values(json!({ "observe": "lost", "at_least": 3 })), [3, 4]);
        assert_eq!(
            values(json!({ "observe": "lost", "at_least": 1, "at_most": 2 })),
            [1, 2]
        );
        assert_eq!(values(json!({ "observe": "lost" })), [0; 0]);
    }

    #[test]
    fn only_a_question_with_two_runs_chooses_metrics() {
        let mut question = sample::bank().find("a1").unwrap().clone();
        assert_eq!(question.compared_metrics(), None);
        question.expect[0].right = true;
        assert_eq!(question.compared_metrics().unwrap(), ["lost"]);
    }
}

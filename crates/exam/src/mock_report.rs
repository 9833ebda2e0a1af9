//! The report on a mock interview: what was right, what was not, and which three lessons to take.

use crate::{MockInterview, MockRuns, title_of};
use partitura_design::judge::{DemandState, Hint};
use partitura_lesson::practice::{COMMON, QuestionBank};
use partitura_lesson::{ListedLesson, Scenario};
use partitura_words::listed;
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

/// One thing that was asked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportLine {
    /// What it was. Kafka's names stand between backticks.
    pub title: String,
    /// What was wrong, and what is true. `None` if it was right.
    pub mistake: Option<String>,
    lesson: Option<&'static str>,
}

/// The report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MockReport {
    /// The questions, the design and the follow-ups, each with its heading.
    pub sections: [(String, Vec<ReportLine>); 3],
    /// The ids of three lessons: first those that most mistakes point to, and then some for the role.
    pub lessons: Vec<&'static str>,
}

impl MockReport {
    /// What was not answered counts as a mistake.
    #[must_use]
    pub fn new(interview: &MockInterview, runs: &MockRuns, bank: &QuestionBank) -> Self {
        let sections = [
            ("Questions".to_owned(), questions(interview, bank)),
            (title_of(&interview.challenge), design(interview, runs)),
            ("Follow-ups".to_owned(), follow_ups(interview, runs)),
        ];
        let lines = sections.iter().flat_map(|(_, lines)| lines);
        let needed: Vec<&str> = lines
            .filter(|line| line.mistake.is_some())
            .filter_map(|line| line.lesson)
            .collect();
        let is_unasked = |id: &&str| interview.questions.iter().all(|asked| asked != id);
        let unasked = COMMON
            .into_iter()
            .filter(is_unasked)
            .filter_map(|id| bank.find(id))
            .filter(|one| one.level == interview.level);
        let mut lessons = Vec::new();
        for id in needed
            .iter()
            .copied()
            .chain(unasked.filter_map(|one| listed_id(one.lesson())))
        {
            lessons.extend((!lessons.contains(&id)).then_some(id));
        }
        sort_by_key(&mut lessons, |id| {
            Reverse(needed.iter().filter(|other| *other == id).count())
        });
        lessons.truncate(3);
        Self { sections, lessons }
    }
}

fn listed_id(id: Option<&str>) -> Option<&'static str> {
    Some(ListedLesson::find(id?)?.id)
}

fn questions(interview: &MockInterview, bank: &QuestionBank) -> Vec<ReportLine> {
    let line = |(place, id): (usize, &String)| {
        let (question, made) = (bank.find(id)?, interview.points.get(place).copied().unwrap_or_default());
        Some(ReportLine {
            title: question.question.clone(),
            mistake: (!made.is_known()).then(|| format!("{} of 3 points. {}", made.count(), question.line)),
            lesson: listed_id(question.lesson()),
        })
    };
    interview.questions.iter().enumerate().filter_map(line).collect()
}

fn design(interview: &MockInterview, MockRuns { marks, .. }: &MockRuns) -> Vec<ReportLine> {
    if interview.design.is_empty() {
        let (title, mistake) = ("A design".to_owned(), Some("You drew none.".to_owned()));
        return vec![ReportLine {
            title,
            mistake,
            lesson: None,
        }];
    }
    let challenge = Scenario::built_in(&interview.challenge).and_then(|scenario| scenario.challenge);
    let demands = challenge
        .iter()
        .flat_map(|challenge| &challenge.demands)
        .zip(&marks.verdicts);
    let demands = demands.map(|(demand, verdict)| ReportLine {
        title: demand.title.clone(),
        mistake: (verdict.state != DemandState::Met).then(|| verdict.sentence()),
        lesson: verdict.lesson(demand),
    });
    let objections = ReportLine {
        title: if marks.objections.is_empty() {
            "No objections"
        } else {
            "An interviewer would object"
        }
        .to_owned(),
        mistake: (!marks.objections.is_empty()).then(|| listed(&marks.objections) + "."),
        lesson: None,
    };
    demands.chain([objections]).collect()
}

fn follow_ups(interview: &MockInterview, runs: &MockRuns) -> Vec<ReportLine> {
    let lines = runs.follow_ups.iter().enumerate().map(|(place, one)| {
        let choice = interview.choices.get(place);
        let said = choice.and_then(|choice| one.choices.get(*choice));
        let said = said.map_or("No answer".to_owned(), |said| format!("You said “{said}”"));
        ReportLine {
            title: one.question.clone(),
            mistake: (choice != Some(&one.right)).then(|| format!("{said}. The run: {}", one.sentence)),
            // The first one is about the death of a broker.
            lesson: one.hint.or((place == 0).then_some(Hint::MoreCopies)).map(Hint::lesson),
        }
    });
    lines.collect()
}

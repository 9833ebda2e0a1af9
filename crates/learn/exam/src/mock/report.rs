//! The report on a mock interview: its level, what was right and what was not, and which three lessons to take.

use super::rubric::Performance;
use crate::{Clarification, Estimate, Incident, LagCause, MockInterview, MockRuns};
use partitura_format::{counted, joined, listed};
use partitura_judge::RequirementState;
use partitura_lesson::challenge::{Challenge, Requirement};
use partitura_lesson::practice::{COMMON, Level, QuestionBank};
use partitura_lesson::{BEFORE_AN_INTERVIEW, ListedLesson, Scenario};
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

/// One item of a mock interview's report, such as a question or a requirement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportLine {
    /// The text of the item. Kafka's names are in backticks.
    pub title: String,
    /// The candidate's mistake and its correction. `None` if the item was right.
    pub mistake: Option<String>,
    lesson: Option<&'static str>,
}

/// The report on a finished mock interview.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MockReport {
    /// The level that the candidate reached according to the [rubric](super::RUBRIC). `None` below junior.
    pub level: Option<Level>,
    /// The next level up, with sentences on what fell short of it. `None` at the top level.
    pub next_level: Option<(Level, Vec<String>)>,
    /// The parts of the interview, each with a heading that includes its score.
    pub sections: Vec<(String, Vec<ReportLine>)>,
    /// The ids of three recommended lessons: first those that the most mistakes point to, then some for the role.
    pub lessons: Vec<&'static str>,
}

impl MockReport {
    /// Builds the report, counting anything unanswered as a mistake. Returns `None` for an unknown challenge.
    #[must_use]
    pub fn new(interview: &MockInterview, runs: &MockRuns, bank: &QuestionBank) -> Option<Self> {
        let challenge = Scenario::built_in(&interview.challenge)?.challenge?;
        let unasked = unasked(interview, &challenge);
        let estimate = Vec::from_iter(estimate(interview));
        let requirements = requirement_lines(&challenge, runs);
        let follow_ups = [follow_ups(interview, runs), Vec::from_iter(incident(interview))].concat();
        let questions = questions(interview, bank);

        let right = |lines: &[ReportLine]| lines.iter().filter(|line| line.mistake.is_none()).count();
        let score = |lines: &[ReportLine]| format!("{} of {}", right(lines), lines.len());
        let requirement_count = challenge.requirements.len();
        let failed = requirements.iter().filter(|line| line.mistake.is_some());
        let performance = Performance {
            task: challenge.level,
            requirements: requirement_count,
            unasked: unasked.len(),
            is_estimate_right: right(&estimate) > 0,
            first_failures: runs.first_test.iter().filter(|is_met| !**is_met).count(),
            last_failures: failed.map(|line| line.title.clone()).collect(),
            objections: runs.marks.objections.len(),
            hints: interview.hint_count(),
            right_follow_ups: right(&follow_ups),
            known_answers: right(&questions),
        };

        let design = (
            format!("Design: {} requirements met", score(&requirements)),
            [effort(interview, &challenge, runs), requirements, objections(runs)].concat(),
        );
        let ticks = (
            format!("Spoken answers, by your own ticks: {}", score(&questions)),
            questions,
        );
        // A stored interview without a seed is from an earlier version. Only these two of its parts can be reported.
        let sections = match interview.seed {
            None => vec![design, ticks],
            Some(_) => vec![
                (
                    format!(
                        "Requirements: you asked about {} of {requirement_count}",
                        requirement_count - unasked.len()
                    ),
                    unasked,
                ),
                ("Estimate".to_owned(), estimate),
                design,
                (format!("Follow-ups: {} right", score(&follow_ups)), follow_ups),
                ticks,
            ],
        };
        Some(Self {
            level: performance.level(),
            next_level: performance.next_level(),
            lessons: lessons(interview, &sections, bank),
            sections,
        })
    }
}

/// Returns three lessons to recommend: first those that the most mistakes point to, then some for the role.
fn lessons(
    interview: &MockInterview,
    sections: &[(String, Vec<ReportLine>)],
    bank: &QuestionBank,
) -> Vec<&'static str> {
    let mistakes = sections
        .iter()
        .flat_map(|(_, lines)| lines)
        .filter(|line| line.mistake.is_some());
    let needed: Vec<&str> = mistakes.filter_map(|line| line.lesson).collect();
    let for_the_role = COMMON
        .into_iter()
        .filter(|id| interview.questions.iter().all(|asked| asked != id))
        .filter_map(|id| bank.find(id))
        .filter(|question| question.level == interview.level)
        .filter_map(|question| listed_id(question.lesson()))
        // Only a mistake sends a candidate back to the very first lesson.
        .filter(|id| *id != BEFORE_AN_INTERVIEW[0]);

    let mut lessons = Vec::new();
    for id in needed.iter().copied().chain(for_the_role) {
        if !lessons.contains(&id) {
            lessons.push(id);
        }
    }
    sort_by_key(&mut lessons, |id| {
        Reverse(needed.iter().filter(|other| *other == id).count())
    });
    lessons.truncate(3);
    lessons
}

fn listed_id(id: Option<&str>) -> Option<&'static str> {
    Some(ListedLesson::find(id?)?.id)
}

/// Returns a report line for each requirement that none of the candidate's questions uncovered.
fn unasked(interview: &MockInterview, challenge: &Challenge) -> Vec<ReportLine> {
    let line = |requirement: &Requirement| {
        let uncovers = |question: &Clarification| question.uncovers(requirement, challenge);
        if interview.clarifications.iter().any(uncovers) {
            return None;
        }
        let questions = Clarification::ALL.into_iter().filter(uncovers);
        let questions = questions.map(|question| format!("“{}”", question.question(challenge)));
        Some(ReportLine {
            title: format!("You did not uncover “{}”", requirement.title),
            mistake: Some(format!("You never asked: {}", joined(questions, " or "))),
            lesson: None,
        })
    };
    challenge.requirements.iter().filter_map(line).collect()
}

fn estimate(interview: &MockInterview) -> Option<ReportLine> {
    let estimate = Estimate::of(interview)?;
    let given = interview.estimate.as_deref().unwrap_or_default();
    let your_answer = match given {
        "" => "You gave no estimate".to_owned(),
        _ => format!("You said {given} {}", estimate.unit),
    };
    Some(ReportLine {
        title: estimate.question.to_owned(),
        mistake: (!estimate.accepts(given)).then(|| format!("{your_answer}. {}", estimate.arithmetic)),
        lesson: listed_id(Some("how-big")),
    })
}

/// Returns the report lines on the result of the first test and on the hints used.
fn effort(interview: &MockInterview, challenge: &Challenge, runs: &MockRuns) -> Vec<ReportLine> {
    // A stored interview without a seed is from an earlier version, which recorded neither.
    if interview.seed.is_none() {
        return Vec::new();
    }
    // Lists the titles of the requirements whose index is wanted. `None` if there are none.
    let titles_where = |is_wanted: &dyn Fn(usize) -> bool| {
        let requirements = challenge.requirements.iter().enumerate();
        let wanted = requirements.filter(|(index, _)| is_wanted(*index));
        let titles = listed(wanted.map(|(_, requirement)| format!("“{}”", requirement.title)));
        if titles.is_empty() { None } else { Some(titles) }
    };

    let met = runs.first_test.iter().filter(|is_met| **is_met).count();
    let first_test = ReportLine {
        title: format!(
            "The first test met {met} of {}. You ran {}",
            challenge.requirements.len(),
            counted(interview.tests.into(), "test")
        ),
        mistake: titles_where(&|index| runs.first_test.get(index) == Some(&false))
            .map(|titles| format!("It failed {titles}.")),
        lesson: listed_id(runs.first_lesson.as_deref()),
    };

    let objections = interview
        .opened_objections
        .iter()
        .map(|title| format!("the objection “{title}”"));
    // Opening an objection of the interviewer counts as help, like a hint for a requirement.
    let helped = listed(
        titles_where(&|index| interview.hints.contains(&index))
            .into_iter()
            .chain(objections),
    );
    let hints = ReportLine {
        title: match interview.hint_count() {
            0 => "You used no hint".to_owned(),
            hints => format!("You used {}", counted(hints as u64, "hint")),
        },
        mistake: (!helped.is_empty()).then(|| format!("You needed help with {helped}.")),
        lesson: None,
    };
    vec![first_test, hints]
}

fn requirement_lines(challenge: &Challenge, runs: &MockRuns) -> Vec<ReportLine> {
    let requirements = challenge.requirements.iter().zip(&runs.marks.verdicts);
    let lines = requirements.map(|(requirement, verdict)| ReportLine {
        title: requirement.title.clone(),
        mistake: (verdict.state != RequirementState::Met).then(|| verdict.sentence()),
        lesson: verdict.lesson(requirement),
    });
    lines.collect()
}

fn objections(runs: &MockRuns) -> Vec<ReportLine> {
    if runs.marks.objections.is_empty() {
        return Vec::new();
    }
    vec![ReportLine {
        title: "An interviewer would object".to_owned(),
        mistake: Some(joined(&runs.marks.objections, ". ") + "."),
        lesson: None,
    }]
}

fn follow_ups(interview: &MockInterview, runs: &MockRuns) -> Vec<ReportLine> {
    let lines = runs.follow_ups.iter().enumerate().map(|(index, follow_up)| {
        let choice = interview.choices.get(index);
        let chosen = choice.and_then(|choice| follow_up.choices.get(*choice));
        let your_answer = chosen.map_or("You gave no answer".to_owned(), |text| format!("You said “{text}”"));
        ReportLine {
            title: follow_up.question.clone(),
            mistake: (choice != Some(&follow_up.right))
                .then(|| format!("{your_answer}. The answer is “{}”.", follow_up.choices[follow_up.right])),
            lesson: listed_id(follow_up.lesson.as_deref()),
        }
    });
    lines.collect()
}

/// Returns the report line on the incident, or `None` if the interview had none. The line is a mistake if the named
/// cause or the first fix was wrong.
fn incident(interview: &MockInterview) -> Option<ReportLine> {
    let Incident { cause, fix, .. } = Incident::from_seed(interview.incident?);
    let named = interview.named_cause.as_deref().and_then(LagCause::from_id);
    let your_answer = named.map_or("You gave no answer".to_owned(), |named| {
        format!("You said “{}”", named.row().title)
    });
    let right_fix = format!("The right fix is “{}”.", fix.title());
    let mistake = match &interview.first_fix {
        _ if named != Some(cause) => Some(format!("{your_answer}. The answer is “{}”.", cause.row().title)),
        None => Some(format!("You found the cause, but tried no fix. {right_fix}")),
        Some(tried) if tried.works => None,
        Some(tried) => Some(format!(
            "You found the cause, but “{}” was wrong. {right_fix}",
            tried.title
        )),
    };
    Some(ReportLine {
        title: Incident::QUESTION.to_owned(),
        mistake,
        lesson: listed_id(Some(cause.row().lesson)),
    })
}

fn questions(interview: &MockInterview, bank: &QuestionBank) -> Vec<ReportLine> {
    let line = |(index, id): (usize, &String)| {
        let question = bank.find(id)?;
        let made = interview.points.get(index).copied().unwrap_or_default();
        Some(ReportLine {
            title: question.question.clone(),
            mistake: (!made.is_known()).then(|| format!("{} of 3 points. {}", made.count(), question.line)),
            lesson: listed_id(question.lesson()),
        })
    };
    interview.questions.iter().enumerate().filter_map(line).collect()
}

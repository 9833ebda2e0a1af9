//! The grades of a class as a table: a row for each student, and a column for each question and requirement.

use crate::marking::SolvedLesson;
use crate::{Assignment, DesignMarks, FirstAnswer, Marking, is_challenge, row_notes};
use partitura_format::{listed, listed_up_to};
use partitura_judge::RequirementState;
use partitura_lesson::challenge::Challenge;
use partitura_lesson::{Revision, Solution};
use partitura_run::controls::guess::{GivenAnswer, Guess};
use std::rc::Rc;

/// One cell of the grade table: a student's result for one question or requirement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Mark {
    /// There is no guess, or no design that can be simulated.
    Missing,
    /// The design has not been simulated yet.
    Waiting,
    /// The design meets the requirement, or has no objections.
    Right,
    /// A guess, with its text if it is wrong. A right and a wrong guess earn the same credit.
    Guess(Option<String>),
    /// The objections to a design.
    Wrong(String),
    /// The design fails the requirement of this column.
    Failed(Rc<DesignMarks>),
}

/// The kind of a column in the grade table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColumnKind {
    /// The guesses at a question of a lesson.
    Question,
    /// A requirement of a challenge.
    Requirement,
    /// The objections to the designs for a challenge.
    Objections,
}

/// A column of the grade table: a lesson's question, a challenge's requirement, or the objections to the designs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct MarkColumn {
    /// The id of the column's lesson or challenge.
    pub part: &'static str,
    /// The index of the column's lesson step or requirement.
    pub index: usize,
    pub kind: ColumnKind,
    /// The column's heading.
    pub title: String,
    /// The column's cells, one for each student.
    pub marks: Vec<Mark>,
}

/// The row of one student in the grade table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MarkRow {
    /// The name that the student typed.
    pub name: String,
    /// Remarks on duplicate names and identical designs, and on what could not be marked.
    pub notes: Vec<String>,
}

/// The grade table of a class. Rows are in the order of [`Marking::submissions`], and notes refer to them by number,
/// from 1.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MarkSheet {
    /// The students.
    pub rows: Vec<MarkRow>,
    /// The columns, in the order of the assignment. A lesson has none until its solutions are known.
    pub columns: Vec<MarkColumn>,
}

impl Mark {
    /// Returns the one-character symbol that the cell shows.
    #[must_use]
    pub fn symbol(&self) -> &'static str {
        match self {
            Self::Missing => "–",
            Self::Waiting => "…",
            Self::Right => "✓",
            Self::Guess(None) => "●",
            Self::Guess(Some(_)) => "○",
            Self::Wrong(_) | Self::Failed(_) => "✗",
        }
    }
}

impl MarkColumn {
    /// Returns the text of this column's cell in `row`, such as `no answer` or `wrong: …`.
    #[must_use]
    pub fn cell_text(&self, row: usize) -> String {
        match &self.marks[row] {
            Mark::Missing => "no answer".to_owned(),
            Mark::Waiting => "not played yet".to_owned(),
            Mark::Right => "right".to_owned(),
            Mark::Guess(wrong) => format!("guessed: {}", wrong.as_deref().unwrap_or("the right answer")),
            Mark::Wrong(given) => format!("wrong: {given}"),
            Mark::Failed(marks) => format!("wrong: {}", marks.verdicts[self.index].sentence()),
        }
    }

    /// Returns a summary of the column: how many students got it right, and the most common mistake. Failures with the
    /// same hint count as the same mistake.
    #[must_use]
    pub fn summary(&self) -> String {
        let count_alike = |one: &Mark| {
            let is_like = |other: &&Mark| match (one, other) {
                (Mark::Failed(one), Mark::Failed(other)) => {
                    one.verdicts[self.index].hint == other.verdicts[self.index].hint
                }
                _ => one == *other,
            };
            self.marks.iter().filter(is_like).count()
        };
        // A guess has its text only if it is wrong, so `Guess(None)` is a right one.
        let wrong = self
            .marks
            .iter()
            .filter(|mark| matches!(mark, Mark::Guess(Some(_)) | Mark::Wrong(_) | Mark::Failed(_)));
        // `max_by_key` takes the last of equals, so `rev` lets the first student win a tie.
        let common = match wrong.rev().max_by_key(|mark| count_alike(mark)) {
            Some(mark @ (Mark::Guess(Some(given)) | Mark::Wrong(given))) => {
                format!(" The most common mistake ({}): {given}.", count_alike(mark))
            }
            Some(mark @ Mark::Failed(marks)) => format!(
                " The most common mistake ({}), for example: {}",
                count_alike(mark),
                marks.verdicts[self.index].sentence()
            ),
            _ => String::new(),
        };
        let right = count_alike(&Mark::Right) + count_alike(&Mark::Guess(None));
        format!("{right} of {} right.{common}", self.marks.len())
    }
}

impl MarkSheet {
    /// Builds the table from the grading so far.
    #[must_use]
    pub fn new(marking: &Marking) -> Self {
        let rows = marking.submissions.iter().enumerate().map(|(row, submission)| MarkRow {
            name: submission.name.clone(),
            notes: row_notes::on_hand_in(marking, row),
        });
        let mut sheet = Self {
            rows: rows.collect(),
            columns: Vec::new(),
        };
        let Assignment(parts) = &marking.parts;
        for &part in parts {
            if !is_challenge(part) {
                sheet.add_lesson(marking, part);
                continue;
            }
            // Another revision of a challenge is another task, so each has its own columns.
            for revision in marking.revisions_of(part) {
                if let Some(challenge) = revision.scenario().and_then(|own| own.challenge) {
                    sheet.add_challenge(marking, revision, &challenge);
                }
            }
        }
        sheet
    }

    /// Adds a column for each question of a lesson that a student was given or has answered. A question has one column
    /// for all revisions, because its name stands for one meaning.
    fn add_lesson(&mut self, marking: &Marking, part: &'static str) {
        let revisions = marking.revisions_of(part);
        let solved = revisions.iter().map(|revision| marking.solved(part, revision.number()));
        let Some(solved) = solved.collect::<Option<Vec<_>>>() else {
            return;
        };

        let mut names = Vec::new();
        for (revision, SolvedLesson { lesson, solutions }) in revisions.iter().zip(solved) {
            for (index, ask) in lesson.questions() {
                // A question has no solution if all its actions fail.
                let has_solution = solutions.get(index).is_some_and(|one| *one != Solution::Nothing);
                let was_asked = marking.submissions.iter().any(|submission| {
                    let guess = submission.work.guess(part, &ask.name);
                    submission.parts.contains(revision) || guess.is_some_and(|guess| guess.revision == lesson.revision)
                });
                if !has_solution || !was_asked || names.contains(&&ask.name) {
                    continue;
                }
                names.push(&ask.name);
                let marks = marking.submissions.iter().map(|submission| {
                    let guess = submission.work.guess(part, &ask.name);
                    let mark = guess.and_then(|guess| mark_guess(marking, part, &ask.name, guess));
                    mark.unwrap_or(Mark::Missing)
                });
                self.columns.push(MarkColumn {
                    part,
                    index,
                    kind: ColumnKind::Question,
                    title: ask.question.to_string(),
                    marks: marks.collect(),
                });
            }
        }
    }

    /// Adds a column for each requirement of a challenge, and one for the objections. Notes identical designs, and
    /// those that cannot be played.
    fn add_challenge(&mut self, marking: &Marking, revision: Revision, challenge: &Challenge) {
        let part = revision.id();
        // The result of each student's design: `None` if there is no design, or if it has not been simulated yet.
        let played: Vec<_> = marking
            .submissions
            .iter()
            .map(|submission| marking.marks_of(submission, revision))
            .collect();
        let titles = challenge
            .requirements
            .iter()
            .map(|requirement| requirement.title.as_str());
        for (index, title) in titles.chain(["No objections"]).enumerate() {
            let marks = marking
                .submissions
                .iter()
                .zip(&played)
                .map(|(submission, played)| match played {
                    // The column after the requirements is that of the objections.
                    Some(Ok(marks)) if index == marks.verdicts.len() => match listed(&marks.objections) {
                        objections if objections.is_empty() => Mark::Right,
                        objections => Mark::Wrong(objections),
                    },
                    Some(Ok(marks)) if marks.verdicts[index].state == RequirementState::Met => Mark::Right,
                    Some(Ok(marks)) => Mark::Failed(marks.clone()),
                    None if submission.design_for(revision).is_some() => Mark::Waiting,
                    None | Some(Err(_)) => Mark::Missing,
                });
            self.columns.push(MarkColumn {
                part,
                index,
                kind: if index < challenge.requirements.len() {
                    ColumnKind::Requirement
                } else {
                    ColumnKind::Objections
                },
                title: title.to_owned(),
                marks: marks.collect(),
            });
        }

        // Add the notes. They number the students from 1, and name at most five with the same design.
        for (row, MarkRow { name, notes }) in self.rows.iter_mut().enumerate() {
            match played[row] {
                Some(Ok(own)) => {
                    // An outline is a design without its names, so renaming does not hide a copy.
                    let is_equal = |other: &usize| {
                        marking.submissions[*other].name != *name
                            && matches!(played[*other], Some(Ok(marks)) if marks.outline == own.outline)
                    };
                    let equal = listed_up_to(5, (0..played.len()).filter(is_equal).map(|other| other + 1));
                    if !equal.is_empty() {
                        notes.push(format!("The same design for {part} as no. {equal}."));
                    }
                }
                Some(Err(problem)) => notes.push(format!("The design for {part} cannot be played: {problem}")),
                None => {}
            }
        }
    }

    /// Returns the two totals of a row: the guesses made, and the requirements met. A wrong guess counts like a right
    /// one, because a student guesses before the lesson explains.
    #[must_use]
    pub fn totals(&self, row: usize) -> [usize; 2] {
        self.count(|column| matches!(column.marks[row], Mark::Guess(_) | Mark::Right))
    }

    /// The headings of [`MarkSheet::totals`].
    #[must_use]
    pub fn total_titles(&self) -> [String; 2] {
        let [questions, requirements] = self.count(|_| true);
        [
            format!("Guesses made, of {questions}"),
            format!("Requirements met, of {requirements}"),
        ]
    }

    /// Returns the number of question columns and of requirement columns for which `counts` is true.
    fn count(&self, counts: impl Fn(&MarkColumn) -> bool) -> [usize; 2] {
        [ColumnKind::Question, ColumnKind::Requirement].map(|kind| {
            self.columns
                .iter()
                .filter(|column| column.kind == kind && counts(column))
                .count()
        })
    }

    /// Returns the table as CSV, with a byte order mark so that spreadsheets detect UTF-8.
    #[must_use]
    pub fn csv(&self) -> String {
        let [guesses, requirements] = self.total_titles();
        let mut head = ["No.", "Name", &guesses, &requirements, "Notes"]
            .map(str::to_owned)
            .to_vec();
        head.extend(
            self.columns
                .iter()
                .map(|column| format!("{}: {}", column.part, column.title)),
        );
        let rows = self.rows.iter().enumerate().map(|(row, MarkRow { name, notes })| {
            let [guesses, requirements] = self.totals(row).map(|total| total.to_string());
            // `as_text` keeps a spreadsheet from running a name or a note as a formula.
            let start = [
                (row + 1).to_string(),
                as_text(name),
                guesses,
                requirements,
                as_text(&notes.join(" ")),
            ];
            start
                .into_iter()
                .chain(self.columns.iter().map(|column| column.cell_text(row)))
                .collect()
        });
        let mut writer = csv::Writer::from_writer(Vec::from("\u{feff}"));
        for row in [head].into_iter().chain(rows) {
            writer
                .write_record(row)
                .expect("invariant sheet-is-square: each row has each column");
        }
        String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
    }
}

/// Marks a guess against the revision in which it was made. `None` if the student gave no answer, or if the guess does
/// not fit its question.
fn mark_guess(marking: &Marking, lesson: &str, question: &str, guess: &FirstAnswer) -> Option<Mark> {
    let solved = marking.solved(lesson, guess.revision)?;
    let (step, ask) = solved.lesson.question_named(question)?;
    let given = GivenAnswer::from_named(&guess.answer, ask)?;
    let verdict = Guess::solved(step, given, *solved.solutions.get(step)?).verdict(ask)?;
    // The mark has the text of the guess only if that is wrong.
    let wrong = if verdict.right? { None } else { Some(verdict.given?) };
    Some(Mark::Guess(wrong))
}

/// Escapes a cell against formula injection. A spreadsheet detects a formula by the first character, and in some
/// locales starts a new cell at each `;`.
fn as_text(cell: &str) -> String {
    let escaped = |part: &str| {
        let is_text = part
            .trim_start_matches(' ')
            .chars()
            .next()
            .is_none_or(char::is_alphabetic);
        format!("{}{part}", if is_text { "" } else { "'" })
    };
    Vec::from_iter(cell.split(';').map(escaped)).join(";")
}

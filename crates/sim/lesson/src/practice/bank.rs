//! All interview questions, by subject.

use super::InterviewQuestion;
use crate::SUBJECTS;
use serde::Deserialize;

/// The name of the file with the true-or-false statements. They cover all subjects, and have a round of their own.
const STATEMENTS: &str = "true-or-false";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct QuestionFile {
    questions: Vec<InterviewQuestion>,
}

/// The interview questions on one of the [`SUBJECTS`], or the true-or-false statements.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuestionSubject {
    /// The subject's id, as stored in a person's options.
    pub id: String,
    /// The subject's heading.
    pub title: String,
    /// The subject's questions, in the order in which the question list and the cheat sheet show them.
    pub questions: Vec<InterviewQuestion>,
}

impl QuestionSubject {
    /// Parses the text of one question file, as a part of the subject that lists it. `name` is the file name without
    /// `.json`.
    ///
    /// # Errors
    /// Returns the first mistake, with the file's path, line and column. Also fails if no subject lists the file.
    pub fn parse(name: &str, file: &str) -> Result<Self, String> {
        let read = serde_json::from_str(file).map_err(|error| format!("{} is damaged: {error}.", path(name)));
        let QuestionFile { questions } = read?;
        let (id, title) = match SUBJECTS.iter().find(|subject| subject.question_files.contains(&name)) {
            Some(subject) => (subject.id, subject.title),
            None if name == STATEMENTS => (name, "True or false?"),
            None => return Err(format!("No subject lists {}.", path(name))),
        };
        let id = id.to_owned();
        let title = title.to_owned();
        Ok(Self { id, title, questions })
    }

    /// Whether the subject consists of true-or-false statements.
    #[must_use]
    pub fn is_true_or_false(&self) -> bool {
        self.questions.iter().any(|question| question.is_true.is_some())
    }

    /// The position of a question in this subject, from 0.
    #[must_use]
    pub fn position(&self, id: &str) -> Option<usize> {
        self.questions.iter().position(|question| question.id == id)
    }

    /// The question that follows the one with that id; `None` after the last one.
    #[must_use]
    pub fn after(&self, id: &str) -> Option<&InterviewQuestion> {
        self.questions.get(self.position(id)? + 1)
    }
}

/// All interview questions, grouped by subject.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuestionBank {
    /// The subjects, in the order of the lesson index.
    pub subjects: Vec<QuestionSubject>,
}

impl QuestionBank {
    /// The paths of all files with questions, in the project and on the site.
    pub fn paths() -> impl Iterator<Item = String> {
        file_names().map(path)
    }

    /// Parses the texts of the question files, given in the order of [`QuestionBank::paths`].
    ///
    /// # Errors
    /// Returns the first mistake, with the file's path, line and column.
    pub fn parse(files: &[String]) -> Result<Self, String> {
        let mut subjects: Vec<QuestionSubject> = Vec::new();
        for (name, file) in file_names().zip(files) {
            let part = QuestionSubject::parse(name, file)?;
            match subjects.last_mut().filter(|subject| subject.id == part.id) {
                Some(subject) => subject.questions.extend(part.questions),
                None => subjects.push(part),
            }
        }
        Ok(Self { subjects })
    }

    /// The questions of all subjects.
    pub fn questions(&self) -> impl Iterator<Item = &InterviewQuestion> {
        self.subjects.iter().flat_map(|subject| &subject.questions)
    }

    /// The question with that id.
    #[must_use]
    pub fn find(&self, id: &str) -> Option<&InterviewQuestion> {
        self.questions().find(|question| question.id == id)
    }

    /// The subject that has the question with that id.
    #[must_use]
    pub fn subject_of(&self, id: &str) -> Option<&QuestionSubject> {
        self.subjects.iter().find(|subject| subject.position(id).is_some())
    }

    /// The subject with that id, or all subjects for `None`.
    pub fn chosen_subjects(&self, id: Option<&str>) -> impl Iterator<Item = &QuestionSubject> {
        let is_chosen = move |subject: &&QuestionSubject| id.is_none_or(|id| subject.id == id);
        self.subjects.iter().filter(is_chosen)
    }
}

fn file_names() -> impl Iterator<Item = &'static str> {
    let of_subjects = SUBJECTS.iter().flat_map(|subject| subject.question_files);
    of_subjects.copied().chain([STATEMENTS])
}

fn path(name: &str) -> String {
    format!("scenarios/questions/{name}.json")
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    #[test]
    fn a_mistake_names_its_file_and_its_line() {
        let problem = QuestionSubject::parse("keys", "{\n\"titel\": \"Keys\"}").unwrap_err();
        assert!(problem.starts_with("scenarios/questions/keys.json is damaged: unknown field `titel`"));
        assert!(problem.contains("line 2"), "{problem}");
        // A host may answer with a page of its own.
        let problem = QuestionBank::parse(&["<!doctype html>".to_owned()]).unwrap_err();
        assert!(problem.contains("basics.json"), "{problem}");
    }

    #[test]
    fn the_practice_has_the_subjects_of_the_lessons_and_all_files() {
        let project = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
        let read = |path: String| std::fs::read_to_string(project.join(path)).unwrap();
        let files: Vec<String> = QuestionBank::paths().map(read).collect();
        assert_eq!(
            files.len(),
            project.join("scenarios/questions").read_dir().unwrap().count()
        );
        let titles: Vec<String> = QuestionBank::parse(&files)
            .unwrap()
            .subjects
            .into_iter()
            .map(|one| one.title)
            .collect();
        let of_lessons = SUBJECTS.iter().map(|subject| subject.title);
        assert_eq!(titles, of_lessons.chain(["True or false?"]).collect::<Vec<_>>());
    }

    #[test]
    fn a_question_leads_to_the_next_one_of_its_subject_only() {
        let bank = sample::bank();
        let after = |id| bank.subject_of(id)?.after(id).map(|next| next.id.as_str());
        assert_eq!([after("a1"), after("a6"), after("b1")], [Some("a2"), None, Some("b2")]);
    }
}

//! All interview questions, by subject.

use super::InterviewQuestion;
use serde::Deserialize;
use serde::de::DeserializeOwned;

/// The questions of one file.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionSubject {
    /// The name of its file, without `.json`.
    #[serde(skip)]
    pub id: String,
    /// Its heading.
    pub title: String,
    /// In the order of the list and of the cheat sheet.
    pub questions: Vec<InterviewQuestion>,
}

impl QuestionSubject {
    /// The path of the subject's file, in the project and on the site.
    #[must_use]
    pub fn path(id: &str) -> String {
        format!("scenarios/questions/{id}.json")
    }

    /// Reads the file of the subject with that id.
    ///
    /// # Errors
    /// The first mistake, with the file's path, line and column.
    pub fn parse(id: &str, file: &str) -> Result<Self, String> {
        let id = id.to_owned();
        parse_json(&Self::path(&id), file).map(|subject| Self { id, ..subject })
    }

    /// Whether its questions are statements that are true or false.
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

/// All questions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuestionBank {
    /// In the order of the index.
    pub subjects: Vec<QuestionSubject>,
}

impl QuestionBank {
    /// The path of the file that lists the ids of the subjects.
    pub const INDEX: &str = "scenarios/questions/index.json";

    /// Reads the ids of the subjects from the file [`QuestionBank::INDEX`].
    ///
    /// # Errors
    /// The first mistake, with the file's path, line and column.
    pub fn parse_index(file: &str) -> Result<Vec<String>, String> {
        parse_json(Self::INDEX, file)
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

fn parse_json<T: DeserializeOwned>(path: &str, file: &str) -> Result<T, String> {
    serde_json::from_str(file).map_err(|error| format!("{path} is damaged: {error}."))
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
        assert!(
            QuestionBank::parse_index("<!doctype html>")
                .unwrap_err()
                .contains("index.json")
        );
    }

    #[test]
    fn a_question_leads_to_the_next_one_of_its_subject_only() {
        let bank = sample::bank();
        let after = |id| bank.subject_of(id)?.after(id).map(|next| next.id.as_str());
        assert_eq!([after("a1"), after("a6"), after("b1")], [Some("a2"), None, Some("b2")]);
    }
}

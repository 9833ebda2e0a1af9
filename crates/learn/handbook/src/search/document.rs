//! The searchable documents: lessons, glossary terms, practice questions and handbook sections.

use crate::lesson_address;
use crate::{Chapter, HandbookAddress};
use partitura_lesson::practice::{InterviewQuestion, PracticePage, QuestionBank, prose};
use partitura_lesson::{Glossary, ListedLesson, MovedLesson, Scenario, Text};

/// The searchable texts that the page has to fetch first. The list of lessons and the glossary are built in, and always
/// searched.
#[derive(Debug, Default)]
pub struct SearchTexts {
    /// Built-in lessons, in any order.
    pub lessons: Vec<Scenario>,
    /// The practice questions.
    pub questions: Option<QuestionBank>,
    /// The chapters of the handbook.
    pub chapters: Vec<Chapter>,
}

/// The kind of document that a search result refers to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HitKind {
    /// A built-in lesson.
    Lesson,
    /// A term of the glossary. The result links to the lesson step that demonstrates it.
    Term,
    /// A practice question.
    Question,
    /// A section of the handbook.
    Section,
}

impl HitKind {
    /// All kinds, in the order in which equally good results are listed.
    pub const ALL: [Self; 4] = [Self::Lesson, Self::Term, Self::Question, Self::Section];

    /// Returns the heading above the results of this kind.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Lesson => "Lessons",
            Self::Term => "Glossary",
            Self::Question => "Flashcards",
            Self::Section => "Handbook",
        }
    }

    /// Returns the maximum number of results of this kind.
    pub(super) fn max_hits(self) -> usize {
        match self {
            Self::Lesson => 5,
            Self::Term => 2,
            Self::Question | Self::Section => 4,
        }
    }
}

pub(super) struct Document {
    pub(super) kind: HitKind,
    pub(super) address: String,
    pub(super) title: String,
    /// The text shown beside the title: a term, a level or a chapter.
    pub(super) note: String,
    /// The document's names, separated by commas.
    pub(super) names: String,
    /// Other names that people may search for, separated by commas.
    pub(super) aliases: String,
    /// The full text, with a line for each paragraph.
    pub(super) text: String,
}

impl SearchTexts {
    pub(super) fn documents(&self) -> Vec<Document> {
        let file = |id| self.lessons.iter().find(|lesson| lesson.id == id);
        let mut documents: Vec<Document> = ListedLesson::all().map(|one| lesson(one, file(one.id))).collect();
        let glossary = Glossary::built_in();
        documents.extend(glossary.iter().filter_map(|(name, text)| term(name, text, &glossary)));
        documents.extend(self.questions.iter().flat_map(QuestionBank::questions).map(question));
        documents.extend(self.chapters.iter().flat_map(sections));
        documents
    }
}

fn lesson(listed: &ListedLesson, file: Option<&Scenario>) -> Document {
    let mut aliases = vec![listed.words, listed.id];
    aliases.extend(MovedLesson::merged_into(listed.id).map(|moved| moved.id));
    aliases.extend(file.map(|file| file.title.as_str()));
    Document {
        kind: HitKind::Lesson,
        address: lesson_address(listed.id, None),
        title: listed.question.to_owned(),
        note: format!("{} · {}", listed.term, listed.level.name()),
        names: listed.term.to_owned(),
        aliases: aliases.join(","),
        text: file.map_or_default(lesson_text),
    }
}

fn lesson_text(lesson: &Scenario) -> String {
    let mut lines = vec![lesson.summary.to_string()];
    lines.extend(lesson.remember.iter().map(Text::to_string));
    for step in &lesson.steps {
        lines.extend(step.open_texts().chain(&step.why).map(Text::to_string));
        lines.extend(step.ask.iter().map(|ask| ask.question.to_string()));
        lines.push(step.title.clone());
    }
    lines.extend(lesson.variants.iter().map(|variant| variant.title.clone()));
    lines.join("\n")
}

/// Returns the document for a glossary term, which links to its step in a lesson. `None` if it has no such step.
fn term(name: &str, explanation: &Text, glossary: &Glossary) -> Option<Document> {
    let (lesson, step) = Glossary::moment_of(name)?;
    // The glossary has its terms in lower case. The list of lessons knows how `ISR` and `MirrorMaker` are written.
    let written = ListedLesson::all().flat_map(|lesson| lesson.words.split(", ").chain(lesson.term.split(", ")));
    // The first letter does not count, because any word can start with a capital.
    let has_capitals = |word: &&str| word.chars().skip(1).any(char::is_uppercase);
    let title = written
        .filter(has_capitals)
        .find(|word| word.eq_ignore_ascii_case(name));
    let initials: String = name.split([' ', '-']).filter_map(|word| word.chars().next()).collect();
    let mut aliases: Vec<&str> = glossary.synonyms(name).collect();
    // A term of three or more words can also be found by its initials.
    if initials.len() > 2 {
        aliases.push(&initials);
    }
    Some(Document {
        kind: HitKind::Term,
        address: lesson_address(lesson, Some(step)),
        title: title.unwrap_or(name).to_owned(),
        note: String::new(),
        names: name.to_owned(),
        aliases: aliases.join(", "),
        text: explanation.to_string(),
    })
}

fn question(question: &InterviewQuestion) -> Document {
    let paragraphs = std::iter::once(&question.line).chain(&question.answer);
    Document {
        kind: HitKind::Question,
        address: PracticePage::Question(question.id.clone()).to_string(),
        title: prose(&question.question).to_string(),
        note: question.level.name().to_owned(),
        names: String::new(),
        aliases: question.id.clone(),
        text: paragraphs.map(|text| prose(text).to_string() + "\n").collect(),
    }
}

fn sections(chapter: &Chapter) -> impl Iterator<Item = Document> {
    chapter.sections.iter().map(|section| Document {
        kind: HitKind::Section,
        address: HandbookAddress::new(&chapter.id, &section.anchor).to_string(),
        title: section.title.clone(),
        note: if section.level == 1 { "" } else { chapter.title() }.to_owned(),
        names: section.title.clone(),
        aliases: String::new(),
        text: section.text.clone(),
    })
}

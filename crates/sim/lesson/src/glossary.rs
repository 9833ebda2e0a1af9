//! The glossary: explanations of technical terms.

use crate::file::error::ScenarioErrors;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::{Table, Value, read_file};
use crate::text::{Span, Text, TextError};
use partitura_engine::setup::{decimal, did_you_mean};

/// Terms in lower case, with their explanations.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Glossary {
    /// The terms with their explanations. The list is short enough for a linear search.
    terms: Vec<(String, Text)>,
}

const BUILT_IN: &str = include_str!("../../../../scenarios/glossary.toml");
const MOMENTS: &str = include_str!("../../../../scenarios/glossary-moments.toml");

impl Glossary {
    /// Maximum length of a term, in bytes.
    const LONGEST_TERM: usize = 60;
    /// Maximum number of terms in a file.
    const MAX_TERMS: usize = 1_000;

    /// The terms that are available to every scenario, from `scenarios/glossary.toml`.
    ///
    /// # Panics
    /// Never, unless that file was broken when this was compiled; a test reads it.
    #[must_use]
    pub fn built_in() -> Self {
        Self::parse(BUILT_IN).unwrap_or_else(|error| panic!("invariant glossary-is-valid: glossary.toml:{error}"))
    }

    /// Reads a file with lines such as `term = "explanation"`. Explanations may refer to other terms of the file.
    ///
    /// # Errors
    ///
    /// Returns all mistakes, each with its line and column.
    pub fn parse(text: &str) -> Result<Self, ScenarioErrors> {
        read_file(text, "a glossary", |root, errors| {
            Ok(Self::default().with(&root, errors))
        })
    }

    /// Returns the explanation of a term or of one of its synonyms. Terms are not case-sensitive.
    #[must_use]
    pub fn get(&self, term: &str) -> Option<&Text> {
        self.entry(self.main_term(term))
    }

    /// Returns the term for which a synonym stands, or else `term` itself.
    #[must_use]
    pub fn main_term<'t>(&'t self, term: &'t str) -> &'t str {
        self.entry(term).and_then(synonym_of).unwrap_or(term)
    }

    /// Returns the synonyms of a term.
    pub fn synonyms(&self, term: &str) -> impl Iterator<Item = &str> {
        let entries = self
            .terms
            .iter()
            .filter(move |(_, text)| synonym_of(text) == Some(term));
        entries.map(|(synonym, _)| synonym.as_str())
    }

    fn entry(&self, term: &str) -> Option<&Text> {
        let found = self.terms.iter().find(|(known, _)| known.eq_ignore_ascii_case(term));
        found.map(|(_, text)| text)
    }

    /// Returns the id of the built-in lesson that demonstrates a term, and the step number from 1, as listed in
    /// `scenarios/glossary-moments.toml`. `None` if the term is not listed.
    #[must_use]
    pub fn moment_of(term: &str) -> Option<(&'static str, usize)> {
        let mut lines = MOMENTS
            .lines()
            .filter_map(|line| line.strip_prefix('"')?.split_once("\" = \""));
        let (_, moment) = lines.find(|(known, _)| known.eq_ignore_ascii_case(term))?;
        crate::Revision::follow_reference(moment.strip_suffix('"')?)
    }

    /// All terms with their explanations, in the order of their files. Synonyms are left out.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Text)> {
        let explained = self.terms.iter().filter(|(_, text)| synonym_of(text).is_none());
        explained.map(|(term, text)| (term.as_str(), text))
    }

    /// Adds the terms of a table. They replace known terms, so a file stays valid when the glossary grows. An invalid
    /// term is added too, so that its use is not a second mistake.
    pub(crate) fn with(mut self, table: &Table, errors: &mut ErrorCollector) -> Self {
        let fields = table.fields();
        if fields.len() > Self::MAX_TERMS {
            let message = format!("there are more than {} terms", Self::MAX_TERMS);
            errors.add(table.position().error(message));
        }
        let is_replaced = |known: &str| fields.iter().any(|value| value.name().eq_ignore_ascii_case(known));
        self.terms.retain(|(known, _)| !is_replaced(known));
        // Names are read first, because an explanation may refer to a later term.
        let mut entries = Vec::new();
        for value in fields.iter().take(Self::MAX_TERMS) {
            let term = value.name().to_ascii_lowercase();
            if self.entry(&term).is_some() {
                errors.add(value.name_error(format!("\"{term}\" is explained already")));
                continue;
            }
            if term.is_empty() || term.len() > Self::LONGEST_TERM || term != term.trim() {
                let message = format!("a term must be 1 to {} bytes, without space around", Self::LONGEST_TERM);
                errors.add(value.name_error(message));
            }
            entries.push((self.terms.len(), value));
            self.terms.push((term, Text::default()));
        }
        for (index, value) in entries {
            if let Ok(text) = self.paragraph(value, errors) {
                let (_, explanation) = &mut self.terms[index];
                *explanation = text;
            }
        }
        self
    }

    /// Parses a paragraph that comes from the source code rather than a file. Falls back to plain text if its markup is
    /// invalid.
    #[must_use]
    pub fn text(&self, source: &str) -> Text {
        Text::parse(source, &|term| self.check(term)).unwrap_or_else(|_| Text(vec![Span::Text(source.to_owned())]))
    }

    /// Reads a value that is one paragraph.
    pub(crate) fn paragraph(&self, value: &Value, errors: &mut ErrorCollector) -> Result<Text, ErrorReported> {
        let source = errors.take(value.text())?.trim();
        let text = take(Text::parse(source, &|term| self.check(term)), (value, source), errors)?;
        if text.0.is_empty() {
            return Err(errors.add(value.error(format!("{} is empty", value.name()))));
        }
        Ok(text)
    }

    /// Reads a value that is one or more paragraphs.
    pub(crate) fn paragraphs(&self, value: &Value, errors: &mut ErrorCollector) -> Result<Vec<Text>, ErrorReported> {
        let source = errors.take(value.text())?;
        let texts = Text::parse_paragraphs(source, &|term| self.check(term));
        let texts = take(texts, (value, source), errors)?;
        if texts.is_empty() {
            return Err(errors.add(value.error(format!("{} is empty", value.name()))));
        }
        Ok(texts)
    }

    fn check(&self, term: &str) -> Result<(), String> {
        if self.get(term).is_some() {
            return Ok(());
        }
        let hint = did_you_mean(term, self.iter().map(|(known, _)| known));
        Err(format!("\"{}\" is explained nowhere{hint}", decimal::shorten(term)))
    }
}

/// Returns the term that an explanation refers to, if the explanation consists of only that reference.
fn synonym_of(explanation: &Text) -> Option<&str> {
    match explanation.0.as_slice() {
        [Span::Term { term, .. }] => Some(term),
        _ => None,
    }
}

/// Returns the text, or reports each of its mistakes with the position in the file.
fn take<T: Default>(
    read: Result<T, Vec<TextError>>,
    (value, source): (&Value, &str),
    errors: &mut ErrorCollector,
) -> Result<T, ErrorReported> {
    let text_errors = match read {
        Ok(read) => return Ok(read),
        Err(text_errors) => text_errors,
    };
    // A failed parse has at least one error, so this default is never returned.
    let mut result = Ok(T::default());
    for error in text_errors {
        result = Err(errors.add(value.error_inside(source, error.at, error.message)));
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_built_in_glossary_explains_its_own_terms() {
        let glossary = Glossary::built_in();
        assert!(glossary.iter().count() >= 30);
        assert_eq!(glossary.get("High Watermark"), glossary.get("high watermark"));
        assert!(glossary.get("high watermark").is_some());
        for (term, text) in glossary.iter() {
            let sentence = text.to_string();
            assert!(sentence.ends_with('.'), "{term}: {sentence}");
            assert!(
                sentence.len() < 320,
                "{term} is explained at too great length: {}",
                sentence.len()
            );
        }
    }

    #[test]
    fn a_synonym_has_the_explanation_of_its_term() {
        let glossary = Glossary::built_in();
        assert_eq!(glossary.main_term("DLQ"), "dead-letter queue");
        assert_eq!(glossary.get("heat"), glossary.get("utilization"));
        assert!(glossary.synonyms("poison pill").eq(["poison record"]));
        assert!(glossary.iter().all(|(term, _)| term != "heat"));
    }

    #[test]
    fn every_term_leads_to_a_step_that_speaks_of_it() {
        use crate::Scenario;
        for (term, _) in Glossary::built_in().iter() {
            let (lesson, step) = Glossary::moment_of(term).unwrap_or_else(|| panic!("{term} has no moment"));
            let step = &Scenario::built_in(lesson).unwrap().steps[step - 1];
            let speaks = |text: &Text| {
                let is_it =
                    |span: &Span| matches!(span, Span::Term { term: used, .. } if used.eq_ignore_ascii_case(term));
                text.0.iter().any(is_it) || text.to_string().to_lowercase().contains(term)
            };
            assert!(step.open_texts().chain(&step.why).any(speaks), "{term}: {lesson}");
        }
        assert_eq!(Glossary::moment_of("a word of my own"), None);
    }

    #[test]
    fn unknown_terms_are_reported_with_their_position() {
        let error = Glossary::parse("log = 'A list.'\nleader = '''\nThe\n[lgo] of it.'''").unwrap_err();
        assert_eq!(
            error.to_string(),
            "4:1: \"lgo\" is explained nowhere; did you mean log?"
        );
        let twice = Glossary::parse("log = 'A.'\nLog = 'B.'").unwrap_err();
        assert!(twice.to_string().contains("explained already"), "{twice}");
        let number = Glossary::parse("log = 5").unwrap_err().to_string();
        assert!(number.contains("must be a text in quotes, not a number"), "{number}");
    }
}

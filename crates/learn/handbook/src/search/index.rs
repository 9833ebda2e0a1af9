//! The inverted index: the documents that contain each word, with a relevance score.

use super::document::{Document, SearchTexts};
use super::words::{name_key, stem, words};
use std::collections::BTreeMap;

// The score of a word, by the highest-ranking field of the document that contains it.
pub(super) const IN_NAME: u32 = 80;
const IN_ALIAS: u32 = 50;
pub(super) const IN_TITLE: u32 = 40;
/// The score that a word approaches as it occurs more often in the body text. It is added to the score for a name,
/// alias or title.
const IN_TEXT: u32 = 30;
/// The number of occurrences in the body text that score half of [`IN_TEXT`].
const OCCURRENCES_FOR_HALF: u32 = 4;
// The bonus if the query equals a whole name or a whole alias.
const IS_NAME: u32 = 200;
const IS_ALIAS: u32 = 150;

/// Relevance scores by document index.
pub(super) type Scores = BTreeMap<usize, u32>;

/// An inverted index of all searchable documents.
#[derive(Default)]
pub struct SearchIndex {
    pub(super) documents: Vec<Document>,
    /// Maps each word that occurs in a document to its stem.
    pub(super) stems: BTreeMap<String, String>,
    pub(super) by_stem: BTreeMap<String, Scores>,
    /// The scores for matches of a whole name or alias, keyed by [`name_key`].
    pub(super) by_name: BTreeMap<String, Scores>,
}

impl SearchIndex {
    /// Builds the index from `texts`.
    #[must_use]
    pub fn new(texts: &SearchTexts) -> Self {
        let mut index = Self::default();
        for document in texts.documents() {
            index.add_words(&document);
            index.add_names(&document.aliases, IS_ALIAS);
            index.add_names(&document.names, IS_NAME);
            // This comes last, because the calls above take the number of documents as the index of this one.
            index.documents.push(document);
        }
        index
    }

    /// Scores each word stem of the next document. A stem gets the points of the best field that has it, and up to
    /// `IN_TEXT` more for its occurrences in the body text, with diminishing returns.
    fn add_words(&mut self, document: &Document) {
        // For each stem: the points of its best field, and its count in the body text.
        let mut occurrences: BTreeMap<String, (u32, u32)> = BTreeMap::new();
        let fields = [
            (&document.names, IN_NAME),
            (&document.aliases, IN_ALIAS),
            (&document.title, IN_TITLE),
            (&document.text, 0),
        ];
        for (field, points) in fields {
            for word in words(field) {
                let stem = self.stems.entry(word).or_insert_with_key(|word| stem(word));
                let (best, in_text) = occurrences.entry(stem.clone()).or_default();
                *best = points.max(*best);
                let is_body_text = points == 0;
                if is_body_text {
                    *in_text += 1;
                }
            }
        }
        for (stem, (best, in_text)) in occurrences {
            let points = best + IN_TEXT * in_text / (in_text + OCCURRENCES_FOR_HALF);
            let document_index = self.documents.len();
            self.by_stem.entry(stem).or_default().insert(document_index, points);
        }
    }

    fn add_names(&mut self, names: &str, points: u32) {
        for name in names.split(',').filter(|name| !name.is_empty()) {
            let key = name_key(&words(name).collect::<Vec<_>>());
            self.by_name
                .entry(key)
                .or_default()
                .insert(self.documents.len(), points);
        }
    }
}

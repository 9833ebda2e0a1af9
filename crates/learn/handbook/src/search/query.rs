//! Answers a query: corrects its typos, and ranks the documents that have its words.

use super::document::{Document, HitKind};
use super::index::{IN_NAME, IN_TITLE, Scores, SearchIndex};
use super::words::{name_key, stem, without_stop_words, words};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use tiny_sort::stable::{sort, sort_by_key};

/// The maximum number of words read from a query. Further words are ignored.
const MAX_WORDS: usize = 12;
/// The length from which a stem is used as a search prefix, because it then matches only related words.
const LONG_STEM: usize = 7;
/// The maximum length of an excerpt, in characters.
const MAX_LETTERS: usize = 170;
/// The weight, in per cent, of a word that only begins with a word of the query.
const PREFIX_PERCENT: u32 = 60;

/// The results of a search query.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SearchResults {
    /// The corrected query that was searched instead, if the typed one has a typo.
    pub corrected: Option<String>,
    /// The results, grouped by kind. The best result and its kind come first.
    pub hits: Vec<Hit>,
}

/// One search result.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Hit {
    pub kind: HitKind,
    /// The URL fragment that the result links to, with the `#`.
    pub address: String,
    /// The title of the result: a question, a term or a heading.
    pub title: String,
    /// The text shown beside the title: a term and a level, or a chapter. May be empty.
    pub note: String,
    /// The explanation of a term, or a sentence with a word of the query. It may be empty.
    pub excerpt: String,
}

/// How well a document answers a query.
#[derive(Default)]
struct Score {
    /// The number of the query's words that the document contains.
    words: usize,
    points: u32,
}

impl SearchIndex {
    /// Finds the documents that contain all words of `query`, or else most of them. Words also match by prefix, by stem
    /// and despite typos.
    #[must_use]
    pub fn find(&self, query: &str) -> SearchResults {
        let typed: Vec<String> = words(query).take(MAX_WORDS).collect();
        let is_name = self.by_name.contains_key(&name_key(&typed));
        let correct = |word: &String| self.correction(word).unwrap_or(word).clone();
        // A name can be written as one word or as several, so its parts may look like typos.
        let corrected_words: Vec<String> = if is_name {
            typed.clone()
        } else {
            typed.iter().map(correct).collect()
        };

        let wanted = without_stop_words(corrected_words.clone());
        let scores = self.scores(&corrected_words, &wanted);
        // Keep the documents that match the most words, provided that these are more than half of the wanted ones.
        let max_matched = scores.values().map(|score| score.words).max().unwrap_or(0);
        let has_most_words = |(_, score): &(usize, Score)| score.words == max_matched && 2 * max_matched > wanted.len();
        let mut ranked: Vec<(usize, Score)> = scores.into_iter().filter(has_most_words).collect();
        sort_by_key(&mut ranked, |(_, score)| Reverse(score.points));

        // The stems choose the sentence that a hit shows as its excerpt.
        let mut stems: Vec<&str> = wanted
            .iter()
            .flat_map(|word| self.stems_for(word).into_keys())
            .collect();
        sort(&mut stems);
        stems.dedup();
        let of_kind = |kind: HitKind| {
            let found = ranked
                .iter()
                .map(|(number, score)| (&self.documents[*number], score.points));
            let found = found.filter(move |(document, _)| document.kind == kind);
            found.take(kind.max_hits())
        };
        // The hits are grouped by kind, and the kind with the best hit comes first. All matches from `IN_NAME` points
        // up count as equally good, so a lesson stays above a section on a special case.
        let mut kinds = HitKind::ALL;
        sort_by_key(&mut kinds, |kind| {
            Reverse(of_kind(*kind).next().map(|(_, points)| points.min(IN_NAME)))
        });
        let found = kinds.into_iter().flat_map(of_kind);
        let hits: Vec<Hit> = found
            .map(|(document, points)| self.hit(document, points, &stems))
            .collect();
        SearchResults {
            corrected: (corrected_words != typed && !hits.is_empty()).then(|| corrected_words.join(" ")),
            hits,
        }
    }

    /// Scores the documents that match a query, by document index. `all` are the query's words, and `wanted` are the
    /// same without stop words.
    fn scores(&self, all: &[String], wanted: &[String]) -> BTreeMap<usize, Score> {
        let mut scores: BTreeMap<usize, Score> = BTreeMap::new();
        for (document, points) in wanted.iter().flat_map(|word| self.points_for(word)) {
            let score = scores.entry(document).or_default();
            score.words += 1;
            score.points += points;
        }

        // A document that has the whole query as a name counts as containing all of its words.
        let named = [all, wanted]
            .into_iter()
            .find_map(|words| self.by_name.get(&name_key(words)));
        for (document, points) in named.into_iter().flatten() {
            let score = scores.entry(*document).or_default();
            score.words = wanted.len();
            score.points += points;
        }
        scores
    }

    fn points_for(&self, word: &str) -> Scores {
        let mut found = Scores::new();
        for (stem, percent) in self.stems_for(word) {
            for (document, points) in &self.by_stem[stem] {
                let best = found.entry(*document).or_default();
                *best = (points * percent / 100).max(*best);
            }
        }
        found
    }

    /// Returns the stems that `word` matches, each with its weight in per cent: its own stem, and the stems of words
    /// that it is a prefix of.
    fn stems_for(&self, word: &str) -> BTreeMap<&str, u32> {
        let own = stem(word);
        // `rebalancing` and `rebalance` have different stems, but begin alike.
        let start = if own.len() >= LONG_STEM && word.starts_with(&own) {
            &own
        } else {
            word
        };
        let later = self.stems.range(start.to_owned()..);
        let longer = later.take_while(|(known, _)| known.starts_with(start));
        let own = self.by_stem.get_key_value(&own);
        let mut stems = BTreeMap::new();
        stems.extend(longer.map(|(_, stem)| (stem.as_str(), PREFIX_PERCENT)));
        stems.extend(own.map(|(stem, _)| (stem.as_str(), 100)));
        stems
    }

    /// Returns the indexed word with the smallest edit distance to `word`. `None` if `word` already has a match, if no
    /// word is close enough, or if it is short and so close to too many.
    fn correction(&self, word: &str) -> Option<&String> {
        let max_typos = (word.len() / 4).min(2);
        if max_typos == 0 || !self.stems_for(word).is_empty() {
            return None;
        }
        let similar = self
            .stems
            .iter()
            .filter(|(known, _)| known.len().abs_diff(word.len()) <= max_typos);
        let typos = similar.map(|(known, stem)| (strsim::osa_distance(word, known), known, stem));
        let near = typos.filter(|(typos, ..)| *typos <= max_typos);
        let nearest = near.min_by_key(|(typos, _, stem)| (*typos, Reverse(self.by_stem[*stem].values().max())));
        nearest.map(|(_, known, _)| known)
    }

    /// Builds the search result for a document that has scored `points`. The query's `stems` choose its excerpt.
    fn hit(&self, document: &Document, points: u32, stems: &[&str]) -> Hit {
        let excerpt = match document.kind {
            HitKind::Term => document.text.clone(),
            // An excerpt would give away the answer, so show one only if the title does not explain the match.
            HitKind::Lesson | HitKind::Question if points >= IN_TITLE => String::new(),
            _ => self.excerpt(&document.text, stems),
        };
        Hit {
            kind: document.kind,
            address: document.address.clone(),
            title: document.title.clone(),
            note: document.note.clone(),
            excerpt,
        }
    }

    /// Returns the first sentence of `text` that contains the most of `stems`, shortened if it is too long.
    fn excerpt(&self, text: &str, stems: &[&str]) -> String {
        let count = |sentence: &str| {
            let own = Vec::from_iter(words(sentence).filter_map(|word| Some(self.stems.get(&word)?.as_str())));
            stems.iter().filter(|stem| own.contains(stem)).count()
        };
        let sentences = text.lines().flat_map(|line| line.split_inclusive(". "));
        // `max_by_key` would take the last of equals.
        let best = sentences
            .min_by_key(|sentence| Reverse(count(sentence)))
            .unwrap_or("")
            .trim();
        // Cut a long sentence after its last whole word that fits.
        match best.char_indices().nth(MAX_LETTERS) {
            Some((end, _)) => format!("{} …", best[..end].rsplit_once(' ').map_or("", |(start, _)| start)),
            None => best.to_owned(),
        }
    }
}

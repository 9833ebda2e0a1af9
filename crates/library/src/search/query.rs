//! Answers a query: corrects its typos, and ranks the documents that have its words.

use super::document::{Document, HitKind};
use super::index::{IN_TITLE, Points, SearchIndex};
use super::words::{name_key, stem, without_fillers, words};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use tiny_sort::stable::sort_by_key;

/// Later words of a query are not read.
const MAX_WORDS: usize = 12;
/// A stem with this number of letters begins only words of its own family.
const LONG_STEM: usize = 7;
/// Of an excerpt.
const MAX_LETTERS: usize = 170;

/// The answer to a query.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SearchResults {
    /// The words that were searched instead, if the query has a typo.
    pub corrected: Option<String>,
    /// By their kind, and the best of each kind first.
    pub hits: Vec<Hit>,
}

/// One result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hit {
    /// What it is.
    pub kind: HitKind,
    /// The result's fragment, with the `#`.
    pub address: String,
    /// A question, a term or a heading.
    pub title: String,
    /// A term and a level, or a chapter. It may be empty.
    pub note: String,
    /// The explanation of a term, or a sentence with a word of the query. It may be empty.
    pub excerpt: String,
}

/// How well a document answers a query.
#[derive(Default)]
struct Score {
    /// The number of the query's words that it has.
    words: usize,
    points: u32,
}

impl SearchIndex {
    /// Finds the documents that have all words, or else most of them. A word may be the beginning of a longer one, have
    /// another ending, or have a typo.
    #[must_use]
    pub fn find(&self, query: &str) -> SearchResults {
        let typed: Vec<String> = words(query).take(MAX_WORDS).collect();
        let is_name = self.by_name.contains_key(&name_key(&typed));
        let mend = |word: &String| self.correction(word).filter(|_| !is_name).unwrap_or(word).clone();
        let meant: Vec<String> = typed.iter().map(mend).collect();
        let wanted = without_fillers(meant.clone());
        let scores = self.scores(&meant, &wanted);
        let most = scores.values().map(|score| score.words).max().unwrap_or(0);
        let is_good = |(_, score): &(usize, Score)| score.words == most && 2 * most > wanted.len();
        let mut ranked: Vec<(usize, Score)> = scores.into_iter().filter(is_good).collect();
        sort_by_key(&mut ranked, |(_, score)| Reverse(score.points));

        let stems: BTreeSet<&str> = wanted
            .iter()
            .flat_map(|word| self.stems_for(word).into_keys())
            .collect();
        let of_kind = |kind: HitKind| {
            let found = ranked
                .iter()
                .map(|(number, score)| (&self.documents[*number], score.points));
            let found = found.filter(move |(document, _)| document.kind == kind);
            found.take(kind.most_hits())
        };
        let found = HitKind::ALL.into_iter().flat_map(of_kind);
        let hits: Vec<Hit> = found
            .map(|(document, points)| self.hit(document, points, &stems))
            .collect();
        SearchResults {
            corrected: (meant != typed && !hits.is_empty()).then(|| meant.join(" ")),
            hits,
        }
    }

    /// `wanted` are those of `all` words that say something.
    fn scores(&self, all: &[String], wanted: &[String]) -> BTreeMap<usize, Score> {
        let mut scores: BTreeMap<usize, Score> = BTreeMap::new();
        for (document, points) in wanted.iter().flat_map(|word| self.points_for(word)) {
            let score = scores.entry(document).or_default();
            (score.words, score.points) = (score.words + 1, score.points + points);
        }
        let named = [all, wanted]
            .into_iter()
            .find_map(|words| self.by_name.get(&name_key(words)));
        for (document, points) in named.into_iter().flatten() {
            let score = scores.entry(*document).or_default();
            (score.words, score.points) = (wanted.len(), score.points + points);
        }
        scores
    }

    fn points_for(&self, word: &str) -> Points {
        let mut found = Points::new();
        for (stem, percent) in self.stems_for(word) {
            for (document, points) in &self.by_stem[stem] {
                let best = found.entry(*document).or_default();
                *best = (points * percent / 100).max(*best);
            }
        }
        found
    }

    /// The stems that a word stands for, each with the percentage that it counts: its own, and those of longer words.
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
        let stems = longer.map(|(_, stem)| (stem.as_str(), 60));
        stems.chain(own.map(|(stem, _)| (stem.as_str(), 100))).collect()
    }

    /// The known word that is nearest to an unknown one. A short word is near to too many.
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

    fn hit(&self, document: &Document, points: u32, stems: &BTreeSet<&str>) -> Hit {
        let excerpt = match document.kind {
            HitKind::Term => document.text.clone(),
            // These would give away the answer, so they have an excerpt only if nothing else explains the result.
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

    /// The first sentence with the most of those stems.
    fn excerpt(&self, text: &str, stems: &BTreeSet<&str>) -> String {
        let count = |sentence: &str| {
            let own = words(sentence).filter_map(|word| self.stems.get(&word));
            own.filter(|stem| stems.contains(stem.as_str()))
                .collect::<BTreeSet<_>>()
                .len()
        };
        let sentences = text.lines().flat_map(|line| line.split_inclusive(". "));
        let best = sentences
            .min_by_key(|sentence| Reverse(count(sentence)))
            .unwrap_or("")
            .trim();
        match best.char_indices().nth(MAX_LETTERS) {
            Some((end, _)) => format!("{} …", best[..end].rsplit_once(' ').map_or("", |(start, _)| start)),
            None => best.to_owned(),
        }
    }
}

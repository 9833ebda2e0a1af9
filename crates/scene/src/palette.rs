//! A key has one colour and one letter, everywhere on the page.

use partitura_draw::{Colour, KeyMark, RecordLook, Tile, TileId};
use partitura_engine::base::{Dictionary, KeyId};
use partitura_engine::observe::RecordView;
use partitura_run::account::traffic::RecordId;
use partitura_run::{RecordName, Run};
use partitura_words::{capitalised, differing_letters};
use std::collections::BTreeSet;

/// Colours and letters of keys by their place in the workload: the first key is orange.
#[derive(Debug, Clone, Default)]
pub struct Palette {
    texts: Dictionary,
    /// By the index in the dictionary; `None` for keys outside of the workload.
    ranks: Vec<Option<(Box<str>, Colour)>>,
    story: Vec<KeyId>,
}

impl Palette {
    /// Keys outside of the workload are neutral, and have the first two letters of their text.
    pub fn new(texts: &Dictionary, keys: &[KeyId]) -> Self {
        Self::with_story(texts, keys, Vec::new())
    }

    /// The palette of a run. The keys that its lesson speaks of get the first colours.
    pub fn from_run(run: &Run) -> Self {
        let (texts, keys) = (run.world().dictionary(), run.focus().known_keys());
        let pointers = run.scenario().steps.iter().flat_map(|step| &step.highlight);
        let named = pointers.filter_map(|pointer| texts.find_key(pointer.target.key()?));
        let named: BTreeSet<KeyId> = named.collect();
        let story = keys.iter().copied().filter(|key| named.contains(key));
        // Real clients can have thousands of keys. The first ones get a letter of their own.
        let real = run.focus().real_keys().filter(|key| !keys.contains(key)).take(26);
        let all: Vec<KeyId> = keys.iter().copied().chain(real).collect();
        Self::with_story(texts, &all, story.collect())
    }

    fn with_story(texts: &Dictionary, keys: &[KeyId], story: Vec<KeyId>) -> Self {
        let mut ranks = vec![None; texts.key_count()];
        // JSON, bytes and the hash of a long key have no start or end that a person would read.
        let is_coded = |text: &str| text.starts_with(['{', '[', '"']) || text.starts_with("0x") || text.contains('…');
        let names = keys.iter().map(|key| &**texts.key_text(*key));
        let names: Vec<&str> = names
            .map(|text| real_letters(texts, text).filter(|_| is_coded(text)).unwrap_or(text))
            .collect();
        let mut next_colour = story.len();
        for (key, label) in keys.iter().zip(labels(&names)) {
            let rank = story.iter().position(|other| other == key).unwrap_or_else(|| {
                next_colour += 1;
                next_colour - 1
            });
            if let Some(entry) = ranks.get_mut(key.index()) {
                *entry = Some((label.into(), Colour::for_key(rank)));
            }
        }
        let texts = texts.clone();
        Self { texts, ranks, story }
    }

    /// The keys that the lesson speaks of, the most frequent first.
    pub fn story(&self) -> &[KeyId] {
        &self.story
    }

    /// The letters and the colour of a key together.
    pub fn mark(&self, key: KeyId) -> KeyMark {
        KeyMark {
            letters: self.label(key).to_owned(),
            colour: self.colour(key),
        }
    }

    /// The number that the key ends in, or its first letters. If those are taken, the next free one of `A` to `Z`.
    pub fn label(&self, key: KeyId) -> &str {
        match self.rank(key) {
            Some(Some((label, _))) => label,
            Some(None) => {
                let text = self.texts.key_text(key);
                real_letters(&self.texts, text).unwrap_or_else(|| first_letters(text))
            }
            None => "?",
        }
    }

    /// Neutral for a key outside of the workload.
    pub fn colour(&self, key: KeyId) -> Colour {
        self.rank(key)
            .and_then(Option::as_ref)
            .map_or(Colour::NONE, |(_, colour)| *colour)
    }

    /// A subject keeps its look with a salt, and with the name of a source.
    fn rank(&self, key: KeyId) -> Option<&Option<(Box<str>, Colour)>> {
        self.ranks.get(self.texts.plain(key).index())
    }

    /// The whole key; `?` for one that is newer than this palette.
    pub fn text(&self, key: KeyId) -> &str {
        if key.index() < self.ranks.len() {
            self.texts.key_text(key)
        } else {
            "?"
        }
    }
}

/// A dictionary only grows, so two of the same length in one run are equal.
impl PartialEq for Palette {
    fn eq(&self, other: &Self) -> bool {
        self.ranks == other.ranks
    }
}

/// A label for each key: the first one that no earlier key has. So a key that is added never renames another one.
fn labels(keys: &[&str]) -> Vec<String> {
    let (mut taken, mut spare) = (BTreeSet::new(), (0..).map(letters));
    let label = |key: &&str| {
        let number = &key[key.trim_end_matches(|c: char| c.is_ascii_digit()).len()..];
        let own = match number.len() {
            0 => [initials(key, 1), initials(key, 2)],
            1 | 2 => [Some(number.to_owned()), initials(key, 1)],
            _ => [None, None],
        };
        let mut all = own.into_iter().flatten().chain(&mut spare);
        all.find(|label| taken.insert(label.clone())).unwrap_or_default()
    };
    keys.iter().map(label).collect()
}

fn initials(key: &str, count: usize) -> Option<String> {
    let first: String = key.chars().take(count).collect();
    (!first.is_empty() && first.chars().all(char::is_alphanumeric)).then(|| capitalised(&first))
}

/// The look of the key with that rank, from 0, as in a run of its own.
pub fn mark_of_rank(rank: usize) -> KeyMark {
    KeyMark {
        letters: letters(rank),
        colour: Colour::for_key(rank),
    }
}

/// A … Z, AA … ZZ, AAA …
fn letters(rank: usize) -> String {
    let mut label = Vec::new();
    let mut rest = rank + 1;
    while rest > 0 {
        label.push(b'A' + ((rest - 1) % 26) as u8);
        rest = (rest - 1) / 26;
    }
    label.iter().rev().map(|letter| char::from(*letter)).collect()
}

/// The keys of real clients often start alike: with `{"`, with `0x`, or with `order-`. `None` in a run without them.
fn real_letters<'t>(texts: &Dictionary, text: &'t str) -> Option<&'t str> {
    texts.find_client_id(1).filter(|_| !text.starts_with('('))?;
    Some(differing_letters(text, &texts.keys_beside(text))).filter(|letters| !letters.is_empty())
}

fn first_letters(text: &str) -> &str {
    if text == "(no key)" {
        return "–";
    }
    let end = text.char_indices().nth(2).map_or(text.len(), |(end, _)| end);
    if end == 0 { "?" } else { &text[..end] }
}

/// The id of a tile of that record. `copy` tells apart several tiles of one record.
pub(crate) fn tile_id((subject, sequence): RecordId, copy: u16) -> TileId {
    TileId {
        subject: subject.index() as u32,
        sequence,
        copy,
    }
}

/// The subject of a tile that stands for several records.
pub(crate) const NO_RECORD: u32 = u32::MAX;

/// The record that a tile stands for; `None` for several, and for a key that a person has typed.
pub fn record_of(tile: &Tile) -> Option<RecordId> {
    let is_one = tile.id.subject != NO_RECORD && tile.look != RecordLook::Typed;
    let subject = is_one.then(|| KeyId::from_index(tile.id.subject))??;
    Some((subject, tile.id.sequence))
}

/// A smaller tile has space for its letter only.
pub const LEAST_WIDTH: f64 = 13.0;
/// A lower tile has space for its letter only.
pub const LEAST_HEIGHT: f64 = 22.0;
/// Most characters of an index on a tile.
const MOST: usize = 3;
/// Most keys in a tooltip.
const NAMED: usize = 4;

/// The part of the key after the subject: `#3`, `|region-2`.
pub fn rest<'t>(record: &RecordView, palette: &'t Palette) -> Option<&'t str> {
    let key = record.key.filter(|key| *key != record.subject)?;
    let rest = palette.text(key).strip_prefix(palette.text(record.subject))?;
    rest.starts_with(['#', '|']).then_some(rest)
}

/// The number at the end of that part, for a tile. A long one is cut: `…13`.
pub fn index(record: &RecordView, palette: &Palette) -> Option<String> {
    let rest = rest(record, palette)?;
    let figures = rest.len() - rest.trim_end_matches(|c: char| c.is_ascii_digit()).len();
    match figures {
        0 => rest.chars().nth(1).map(String::from),
        1..=MOST => Some(rest[rest.len() - figures..].to_owned()),
        _ => Some(format!("…{}", &rest[rest.len() + 1 - MOST..])),
    }
}

/// The last keys of this kind, the newest first: `ad-1#3, ad-1#0`.
pub fn said(records: &[RecordView], palette: &Palette) -> String {
    let mut named: Vec<&str> = Vec::new();
    for record in records.iter().rev().filter(|record| rest(record, palette).is_some()) {
        let key = record.key.map_or("", |key| palette.text(key));
        if named.len() < NAMED && !named.contains(&key) {
            named.push(key);
        }
    }
    named.join(", ")
}

/// A record in a list, with letter and colour of its subject.
#[derive(Debug, Clone, PartialEq)]
pub struct RecordMark {
    /// The letters and the colour of its subject.
    pub key: KeyMark,
    /// Identifies the record, in all topics.
    pub name: RecordName,
}

impl RecordMark {
    /// `sequence` is its number within the subject, from 1.
    pub fn new(palette: &Palette, subject: KeyId, sequence: u32) -> Self {
        Self {
            key: palette.mark(subject),
            name: RecordName {
                subject: palette.text(subject).to_owned(),
                sequence,
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::Dictionary;

    fn keys(count: usize) -> (Dictionary, Vec<KeyId>) {
        let mut dictionary = Dictionary::default();
        let keys = (0..count)
            .filter_map(|i| dictionary.key(&format!("match-{i}")))
            .collect();
        (dictionary, keys)
    }

    #[test]
    fn the_first_key_is_orange_and_the_ninth_is_neutral() {
        let (dictionary, keys) = keys(9);
        let palette = Palette::new(&dictionary, &keys);
        assert_eq!(palette.colour(keys[0]).token(), "--key-0");
        assert_eq!(palette.colour(keys[8]), Colour::NONE);
        assert_eq!((palette.label(keys[8]), palette.text(keys[8])), ("8", "match-8"));
    }

    #[test]
    fn the_rank_counts_and_not_the_place_in_the_dictionary() {
        let (dictionary, mut keys) = keys(3);
        keys.reverse();
        let palette = Palette::new(&dictionary, &keys);
        assert_eq!(palette.colour(keys[0]).index(), 0);
        assert_eq!(palette.text(keys[0]), "match-2");
    }

    #[test]
    fn a_key_of_the_story_has_a_colour_of_its_own() {
        let (dictionary, keys) = keys(12);
        let palette = Palette::with_story(&dictionary, &keys, vec![keys[10]]);
        let orange: Vec<&KeyId> = keys.iter().filter(|key| palette.colour(**key).index() == 0).collect();
        assert_eq!(orange, [&keys[10]]);
    }

    #[test]
    fn a_label_is_a_part_of_its_key_if_that_tells_the_keys_apart() {
        assert_eq!(labels(&["cart-7", "cart-12"]), ["7", "12"]);
        assert_eq!(labels(&["anna", "dora"]), ["A", "D"]);
        assert_eq!(labels(&["anna", "ada"]), ["A", "Ad"]);
        assert_eq!(labels(&["eu-1", "eu-100", ""]), ["1", "A", "B"]);
        assert_eq!(labels(&["cart-7", "pasta", "order-7"]), ["7", "P", "O"]);
    }

    #[test]
    fn after_z_come_two_letters() {
        assert_eq!(
            ["Z", "AA", "AZ", "BA", "ZZ", "AAA"],
            [25, 26, 51, 52, 701, 702].map(letters).each_ref().map(|l| &**l)
        );
    }

    #[test]
    fn no_two_keys_share_colour_and_letter() {
        let (dictionary, keys) = keys(1000);
        let palette = Palette::new(&dictionary, &keys);
        let mut seen: Vec<_> = keys
            .iter()
            .map(|key| (palette.label(*key), palette.colour(*key)))
            .collect();
        seen.sort_unstable();
        seen.dedup();
        assert_eq!(seen.len(), 1000);
    }

    #[test]
    fn a_key_outside_of_the_workload_is_neutral() {
        let (mut dictionary, keys) = keys(2);
        let typed = dictionary.key("Élan vital").unwrap();
        let odd = dictionary.key("").unwrap();
        let palette = Palette::new(&dictionary, &keys);
        assert_eq!((palette.label(typed), palette.colour(typed)), ("Él", Colour::NONE));
        assert_eq!(palette.label(odd), "?");
        let later = dictionary.key("later").unwrap();
        assert_eq!((palette.label(later), palette.colour(later).class()), ("?", "kn"));
    }

    fn record(texts: &mut Dictionary, subject: &str, key: Option<&str>) -> RecordView {
        RecordView {
            offset: 0,
            key: key.and_then(|key| texts.key(key)),
            subject: texts.key(subject).unwrap(),
            sequence: 1,
            value: None,
            sent_us: 0,
            acknowledged: true,
        }
    }

    #[test]
    fn the_index_tells_the_keys_of_a_subject_apart() {
        let mut texts = Dictionary::default();
        let records = [
            Some("ad-1#3"),
            Some("ad-1|region-12"),
            Some("ad-1|user-48213"),
            Some("ad-1|north"),
            Some("ad-1"),
            Some("ad-12"),
            Some("elsewhere"),
            None,
        ]
        .map(|key| record(&mut texts, "ad-1", key));
        let palette = Palette::new(&texts, &[]);
        let indices = records.each_ref().map(|record| index(record, &palette));
        let shown = indices.each_ref().map(Option::as_deref);
        assert_eq!(
            shown,
            [Some("3"), Some("12"), Some("…13"), Some("n"), None, None, None, None]
        );
        assert_eq!(
            said(&records, &palette),
            "ad-1|north, ad-1|user-48213, ad-1|region-12, ad-1#3"
        );
    }
}

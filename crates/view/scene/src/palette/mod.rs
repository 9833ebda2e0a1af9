//! Gives each record key one colour and one letter, which the whole page uses.

mod edits;

use edits::KeyEdits;
use partitura_draw::{Colour, KeyMark, RecordLook, Tile, TileId};
use partitura_engine::base::{Dictionary, KeyId};
use partitura_format::capitalised;
use partitura_run::Run;
use partitura_run::derived::projections::keyless::KeylessRecords;
use partitura_run::derived::projections::traffic::RecordId;
use std::collections::{BTreeMap, BTreeSet};

/// The subject of the records that a real client sends without a key.
const NO_KEY: &str = "(no key)";

/// The colours and letters of record keys, assigned by their index in the workload. The first key is orange.
#[derive(Debug, Clone, Default)]
pub struct Palette {
    texts: Dictionary,
    /// The label and colour of each key, by its index in the dictionary; `None` for keys outside the workload.
    ranks: Vec<Option<(Box<str>, Colour)>>,
    highlighted_keys: Vec<KeyId>,
    pub(crate) keyless: KeylessRecords,
}

impl Palette {
    /// Assigns colours and letters to `keys`. Other keys get a neutral colour and the first two letters of their text.
    pub fn new(texts: &Dictionary, keys: &[KeyId]) -> Self {
        Self::with_highlighted_keys(texts, keys, Vec::new(), &KeyEdits::default())
    }

    /// Creates the palette of a run. The keys that its lesson highlights get the first colours.
    pub fn from_run(run: &Run) -> Self {
        let texts = run.world().dictionary();
        let keys = run.focus().known_keys();
        let pointers = run.scenario().steps.iter().flat_map(|step| &step.highlight);
        let named = pointers.filter_map(|pointer| texts.find_key(pointer.target.key()?));
        let named: Vec<KeyId> = named.collect();
        let highlighted_keys = keys.iter().copied().filter(|key| named.contains(key));
        // Real clients can have thousands of keys. Only the first 26 are added, as many as there are letters.
        let real = run.focus().real_keys().filter(|key| !keys.contains(key)).take(26);
        let all: Vec<KeyId> = keys.iter().copied().chain(real).collect();
        Self {
            keyless: run.projections().keyless.clone(),
            ..Self::with_highlighted_keys(texts, &all, highlighted_keys.collect(), &KeyEdits::of_run(run))
        }
    }

    /// Gives each of `keys` a label, and a colour by its position in the list. Those that the user has added get theirs
    /// from `edits`.
    fn with_highlighted_keys(
        texts: &Dictionary,
        keys: &[KeyId],
        highlighted_keys: Vec<KeyId>,
        edits: &KeyEdits,
    ) -> Self {
        let mut ranks = vec![None; texts.key_count()];
        let names: Vec<&str> = keys.iter().map(|key| &**texts.key_text(*key)).collect();
        // Highlighted keys get the first colours only if there are too few for all keys. Otherwise the order stays, so
        // that lessons with the same keys have the same colours.
        let coloured_first = if keys.len() > Colour::COUNT {
            &highlighted_keys[..]
        } else {
            &[]
        };
        let others = keys
            .iter()
            .filter(|key| !coloured_first.contains(key) && !edits.has_added(**key));
        let first_keys = coloured_first.iter().chain(others).take(Colour::COUNT);
        let mut colours = BTreeMap::from_iter(first_keys.zip(0..).map(|(key, rank)| (*key, Colour::for_key(rank))));
        edits.apply(&mut colours);
        for (key, label) in keys.iter().zip(labels(&names)) {
            // `ranks` has the label and the colour of each key, by the key's index in the dictionary.
            if let Some(entry) = ranks.get_mut(key.index()) {
                *entry = Some((label.into(), colours.get(key).copied().unwrap_or(Colour::NONE)));
            }
        }
        Self {
            texts: texts.clone(),
            ranks,
            highlighted_keys,
            keyless: KeylessRecords::default(),
        }
    }

    /// The keys that the lesson highlights, the most frequent first.
    pub fn highlighted_keys(&self) -> &[KeyId] {
        &self.highlighted_keys
    }

    /// The letters and the colour of a key together.
    pub fn mark(&self, key: KeyId) -> KeyMark {
        KeyMark {
            letters: self.label(key).to_owned(),
            colour: self.colour(key),
        }
    }

    /// Returns the letters and colour of a record. A record without a key has no letters, but keeps the colour of its
    /// subject.
    pub fn record_mark(&self, record: RecordId) -> KeyMark {
        let mut mark = self.mark(record.0);
        if self.keyless.contains(record) {
            mark.letters.clear();
        }
        mark
    }

    /// The letters of a key. They are never digits, because a number on a tile is an offset.
    pub fn label(&self, key: KeyId) -> &str {
        match self.rank(key) {
            Some(Some((label, _))) => label,
            Some(None) => first_letters(self.texts.key_text(key)),
            None => "?",
        }
    }

    /// Returns the colour of a key, which is neutral for a key outside the workload.
    pub fn colour(&self, key: KeyId) -> Colour {
        self.rank(key)
            .and_then(Option::as_ref)
            .map_or(Colour::NONE, |(_, colour)| *colour)
    }

    /// Looks up the label and colour of a key. A salt or the name of a source in the key is ignored, so a subject
    /// always looks the same.
    fn rank(&self, key: KeyId) -> Option<&Option<(Box<str>, Colour)>> {
        self.ranks.get(self.texts.plain(key).index())
    }

    /// Returns the full text of a key, or `?` if the key is newer than this palette.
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
        self.ranks == other.ranks && self.keyless == other.keyless
    }
}

/// Returns a unique label for each key: its first candidate that no earlier key has, or else the next free one of `A`
/// to `Z`. So adding a key never relabels another. A small number at the end of a key selects a letter of the alphabet,
/// so `cart-3` is `C`. A key without a number uses its initials.
fn labels(keys: &[&str]) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let mut spare = (0..).map(letters);
    let label = |key: &&str| {
        // The placeholder for records without a key gets no letters.
        if *key == NO_KEY {
            return String::new();
        }
        let number = &key[key.trim_end_matches(|c: char| c.is_ascii_digit()).len()..];
        let candidates = if number.is_empty() {
            [initials(key, 1), initials(key, 2)]
        } else if let Ok(number @ 1..=26) = number.parse::<usize>() {
            [Some(letters(number - 1)), initials(key, 1)]
        } else {
            [None, None]
        };
        let mut all = candidates.into_iter().flatten().chain(&mut spare);
        all.find(|label| taken.insert(label.clone())).unwrap_or_default()
    };
    keys.iter().map(label).collect()
}

fn initials(key: &str, count: usize) -> Option<String> {
    let first: String = key.chars().take(count).collect();
    (!first.is_empty() && first.chars().all(char::is_alphabetic)).then(|| capitalised(&first))
}

/// Returns the default letters and colour of the key with this rank, counted from 0.
pub fn mark_of_rank(rank: usize) -> KeyMark {
    KeyMark {
        letters: letters(rank),
        colour: Colour::for_key(rank),
    }
}

/// Converts a rank, counted from 0, to letters: A … Z, AA … ZZ, AAA …
fn letters(rank: usize) -> String {
    let mut label = Vec::new();
    let mut rest = rank + 1;
    while rest > 0 {
        label.push(b'A' + ((rest - 1) % 26) as u8);
        rest = (rest - 1) / 26;
    }
    label.iter().rev().map(|letter| char::from(*letter)).collect()
}

/// Returns up to two leading letters of `text`. Empty if the text does not start with a letter, such as a number or
/// JSON.
fn first_letters(text: &str) -> &str {
    let letters = text.chars().take(2).take_while(|letter| letter.is_alphabetic());
    &text[..letters.map(char::len_utf8).sum()]
}

/// The id of a tile of that record. `instance` tells apart several tiles of one record.
pub(crate) fn tile_id((subject, sequence): RecordId, instance: u16) -> TileId {
    TileId {
        subject: subject.index() as u32,
        sequence,
        instance,
    }
}

/// The subject of a tile that stands for several records.
pub(crate) const NO_RECORD: u32 = u32::MAX;

/// Returns the record that a tile represents. `None` if it represents several records, or a key that the user typed.
pub fn record_of(tile: &Tile) -> Option<RecordId> {
    if tile.id.subject == NO_RECORD || tile.look == RecordLook::Typed {
        return None;
    }
    let subject = KeyId::from_index(tile.id.subject)?;
    Some((subject, tile.id.sequence))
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
        assert_eq!((palette.label(keys[8]), palette.text(keys[8])), ("H", "match-8"));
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
        let palette = Palette::with_highlighted_keys(&dictionary, &keys, vec![keys[10]], &KeyEdits::default());
        let orange: Vec<&KeyId> = keys.iter().filter(|key| palette.colour(**key).index() == 0).collect();
        assert_eq!(orange, [&keys[10]]);
    }

    #[test]
    fn the_products_of_the_shop_have_the_same_colours_in_each_lesson() {
        for id in partitura_lesson::BEFORE_AN_INTERVIEW {
            let playback = crate::playing::open(id, 0);
            let (palette, keys) = (Palette::from_run(playback.run()), playback.run().focus().keys());
            let colours = keys.iter().take(6).map(|key| palette.colour(*key).index());
            assert!(colours.eq(0..6), "{id}");
        }
    }

    #[test]
    fn a_label_follows_from_its_key_and_has_no_digit() {
        assert_eq!(labels(&["cart-7", "cart-12"]), ["G", "L"]);
        assert_eq!(labels(&["7", "0x2a", "4711", NO_KEY]), ["G", "A", "B", ""]);
        assert_eq!(labels(&["anna", "dora"]), ["A", "D"]);
        assert_eq!(labels(&["anna", "ada"]), ["A", "Ad"]);
        assert_eq!(labels(&["eu-1", "eu-100", ""]), ["A", "B", "C"]);
        assert_eq!(labels(&["cart-7", "pasta", "order-7"]), ["G", "P", "O"]);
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
        assert_eq!(palette.label(odd), "");
        let later = dictionary.key("later").unwrap();
        assert_eq!((palette.label(later), palette.colour(later).class()), ("?", "kn"));
    }
}

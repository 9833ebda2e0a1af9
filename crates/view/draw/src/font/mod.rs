//! The page's typeface, Inter, and the widths of texts in it. They come from a table, so they are the same natively and
//! in a browser, whether the font has arrived there or not.

#[rustfmt::skip]
mod widths;

use unicode_width::UnicodeWidthChar;
use widths::{ADVANCES, KERNING};

/// The path of the font on the site.
pub const PATH: &str = "fonts/inter-latin.woff2";
/// The font as a WOFF2 file, for native programs. The page fetches it from [`PATH`], so that its wasm need not have it.
#[cfg(not(target_arch = "wasm32"))]
pub const FILE: &[u8] = include_bytes!("../../../../../static/fonts/inter-latin.woff2");
/// The unit of the table of widths is the font size divided by this.
pub const UNITS_PER_EM: f64 = 512.0;

/// The widths of characters that another font must supply: of most scripts and symbols, and of CJK and emoji.
const NARROW_FALLBACK: i32 = 410;
const WIDE_FALLBACK: i32 = 640;
const WIDEST_DIGIT: char = '4';

/// The number of characters from the space to the tilde, with which the table begins.
const ASCII: usize = 95;
/// [`KERNING`] for each pair of those, because a picture measures hundreds of texts.
static PAIRS: [[[i8; 2]; ASCII]; ASCII] = {
    let mut pairs = [[[0; 2]; ASCII]; ASCII];
    let mut index = 0;
    while index < KERNING.len() {
        let (left, right, kerning) = KERNING[index];
        pairs[(left - b' ') as usize][(right - b' ') as usize] = kerning;
        index += 1;
    }
    pairs
};

/// The weight of a text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Weight {
    Regular,
    Strong,
}

impl Weight {
    /// Both weights, in the order of the table's columns.
    pub const ALL: [Self; 2] = [Self::Regular, Self::Strong];

    /// The value of CSS's `font-weight`.
    pub fn number(self) -> u16 {
        match self {
            Self::Regular => 400,
            Self::Strong => 600,
        }
    }
}

/// Returns the width of `text` for a font size of 1.
pub fn exact_width(text: &str, weight: Weight) -> f64 {
    width_of(text.chars(), weight)
}

/// Returns the width that `text` needs with any digits in place of its own, for a font size of 1. A layout that follows
/// this stands still while a number changes.
pub fn steady_width(text: &str, weight: Weight) -> f64 {
    let widened = |letter: char| if letter.is_ascii_digit() { WIDEST_DIGIT } else { letter };
    let letters = text.chars().map(widened);
    width_of(letters, weight).max(exact_width(text, weight))
}

fn width_of(letters: impl Iterator<Item = char>, weight: Weight) -> f64 {
    let column = weight as usize;
    let mut units = 0;
    let mut before: Option<usize> = None;
    for letter in letters {
        let ascii = matches!(letter, ' '..='~').then(|| letter as usize - usize::from(b' '));
        let row = ascii.or_else(|| ADVANCES.binary_search_by_key(&letter, |(other, _)| *other).ok());
        units += match row.and_then(|row| ADVANCES.get(row)) {
            Some((_, advances)) => i32::from(advances[column]),
            None => fallback(letter),
        };
        if let Some((left, right)) = before.zip(ascii) {
            units += i32::from(PAIRS[left][right][column]);
        }
        before = ascii;
    }
    f64::from(units) / UNITS_PER_EM
}

fn fallback(letter: char) -> i32 {
    match letter.width() {
        Some(0) => 0,
        Some(1) | None => NARROW_FALLBACK,
        Some(_) => WIDE_FALLBACK,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_keeps_its_room_while_it_changes() {
        for weight in Weight::ALL {
            let room = steady_width("lag 444", weight);
            for number in 100..1000 {
                let text = format!("lag {number}");
                assert!((steady_width(&text, weight) - room).abs() < 0.01, "{text}");
            }
        }
    }

    #[test]
    fn characters_that_the_font_lacks_have_room() {
        let width = |text| exact_width(text, Weight::Regular);
        assert!(width("注文") >= 2.0 && width("🎉") >= 1.25 && width("ж") >= 0.8);
        assert_eq!(width("a\u{200d}"), width("a"));
    }
}

//! murmur2 step by step.

use partitura_engine::client::producer::murmur2_steps::Murmur2Steps;
use partitura_format::{grouped, signed};

/// One step of computing a key's partition with murmur2.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HashStep {
    /// The operation: `h = h × m`.
    pub operation: String,
    /// The step's result, mostly as 32 bits in hexadecimal.
    pub value: String,
    /// The title of the section that begins with this step, if one does.
    pub title: Option<String>,
}

/// The maximum number of 4-byte words whose mixing steps are shown.
const MAX_WORDS: usize = 16;

/// Returns the steps from a key's bytes through murmur2 to its partition.
pub fn lines(key: &[u8], partitions: u32) -> Vec<HashStep> {
    let steps = Murmur2Steps::new(key, partitions);
    let mut lines = Vec::new();
    let mut add_section = |title: &str, operations: &[(&str, String)]| {
        for (index, (operation, value)) in operations.iter().enumerate() {
            lines.push(HashStep {
                operation: (*operation).to_owned(),
                value: value.clone(),
                title: (index == 0).then(|| title.to_owned()),
            });
        }
    };
    let start = format!("h = seed ^ length = 0x9747b28c ^ {}", key.len());
    add_section("Start", &[(&start, word(steps.start))]);
    for (index, step) in steps.words.iter().take(MAX_WORDS).enumerate() {
        let first = index * 4;
        let last = index * 4 + 3;
        add_section(
            &format!("Bytes {first} to {last}: {}", shown(&step.bytes)),
            &[
                ("k, lowest byte first", word(step.k)),
                ("k = k × m, with m = 0x5bd1e995", word(step.k_times_m)),
                ("k = k ^ (k >>> 24)", word(step.k_shifted)),
                ("k = k × m", word(step.k_mixed)),
                ("h = h × m", word(step.h_times_m)),
                ("h = h ^ k", word(step.h)),
            ],
        );
    }
    // The words beyond `MAX_WORDS` share one line, with the hash after the last of them.
    if let Some(more) = steps.words.len().checked_sub(MAX_WORDS).filter(|more| *more > 0) {
        let h = steps.words.last().map_or(steps.start, |step| step.h);
        add_section("And so on", &[(&format!("{more} more groups of 4 bytes"), word(h))]);
    }
    if let Some(tail) = &steps.tail {
        add_section(
            &format!("The rest: {}", shown(&tail.bytes)),
            &[
                ("k, lowest byte first", word(tail.k)),
                ("h = h ^ k", word(tail.xored)),
                ("h = h × m", word(tail.h)),
            ],
        );
    }
    add_section(
        "Final mix",
        &[
            ("h = h ^ (h >>> 13)", word(steps.end.shifted_13)),
            ("h = h × m", word(steps.end.times_m)),
            ("h = h ^ (h >>> 15)", word(steps.end.shifted_15)),
        ],
    );
    add_section(
        "From hash to partition",
        &[
            ("as a Java int", signed(steps.hash)),
            ("toPositive: & 0x7fffffff", grouped(u64::from(steps.positive))),
            (&format!("mod {partitions}"), format!("P{}", steps.partition)),
        ],
    );
    lines
}

fn shown(bytes: &[u8]) -> String {
    let bytes: Vec<String> = bytes.iter().map(|byte| hex(*byte)).collect();
    bytes.join(" ")
}

/// One character of a key, with its bytes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Glyph {
    /// The character itself, or a symbol if it is invisible.
    pub shown: String,
    /// The character's UTF-8 bytes in hexadecimal.
    pub hex: Vec<String>,
}

/// Returns the first `max_glyphs` characters of a key, each with its bytes.
pub fn glyphs(key: &str, max_glyphs: usize) -> Vec<Glyph> {
    key.chars().take(max_glyphs).map(glyph).collect()
}

/// Returns a glyph for each of the first `max_glyphs` bytes of a binary key. Bytes other than visible ASCII are shown
/// as a dot.
pub fn byte_glyphs(key: &[u8], max_glyphs: usize) -> Vec<Glyph> {
    let glyph = |byte: &u8| Glyph {
        shown: if byte.is_ascii_graphic() {
            char::from(*byte)
        } else {
            '·'
        }
        .to_string(),
        hex: vec![hex(*byte)],
    };
    key.iter().take(max_glyphs).map(glyph).collect()
}

/// Returns a character of a key in a visible form, with its UTF-8 bytes in hexadecimal.
fn glyph(c: char) -> Glyph {
    let mut buffer = [0; 4];
    let bytes = c.encode_utf8(&mut buffer).bytes();
    Glyph {
        hex: bytes.map(hex).collect(),
        shown: match c {
            ' ' => "␣".to_owned(),
            c if c.is_control() => "·".to_owned(),
            // A combining mark or a text direction mark needs a base character to be visible.
            '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{fe0f}' => {
                ['◌', c].into_iter().collect()
            }
            c => c.to_string(),
        },
    }
}

fn hex(byte: u8) -> String {
    [byte >> 4, byte & 15]
        .into_iter()
        .filter_map(|digit| char::from_digit(u32::from(digit), 16))
        .collect()
}

/// Formats 32 bits as Java-style hexadecimal, in two groups: `0x12ab 34cd`.
pub fn word(n: u32) -> String {
    let mut text = String::from("0x");
    for (index, byte) in n.to_be_bytes().into_iter().enumerate() {
        if index == 2 {
            text.push('\u{202f}');
        }
        text.push_str(&hex(byte));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_line_is_the_partition() {
        let lines = lines(b"user-1", 6);
        assert_eq!(lines.last().map(|line| line.value.as_str()), Some("P2"));
        let titles: Vec<&str> = lines.iter().filter_map(|line| line.title.as_deref()).collect();
        assert_eq!(
            titles,
            [
                "Start",
                "Bytes 0 to 3: 75 73 65 72",
                "The rest: 2d 31",
                "Final mix",
                "From hash to partition"
            ]
        );
    }

    #[test]
    fn a_long_key_is_shortened() {
        let key = [b'x'; 256];
        let lines = lines(&key, 6);
        assert!(lines.len() < 120);
        assert!(lines.iter().any(|line| line.operation == "48 more groups of 4 bytes"));
    }

    #[test]
    fn a_letter_is_one_byte_and_other_characters_are_several() {
        let glyphs = glyphs("é日🎉", 10);
        let hex: Vec<Vec<&str>> = glyphs
            .iter()
            .map(|g| g.hex.iter().map(String::as_str).collect())
            .collect();
        assert_eq!(
            hex,
            [vec!["c3", "a9"], vec!["e6", "97", "a5"], vec!["f0", "9f", "8e", "89"]]
        );
    }

    #[test]
    fn invisible_characters_have_a_symbol() {
        let shown: Vec<String> = glyphs("a b\te\u{301}", 10).into_iter().map(|g| g.shown).collect();
        assert_eq!(shown, ["a", "␣", "b", "·", "e", "◌\u{301}"]);
        assert_eq!(glyphs("match-7", 3).len(), 3);
    }

    #[test]
    fn bytes_that_are_no_text_are_shown_one_by_one() {
        let glyphs = byte_glyphs(&[0, 0xff, b'a', 7], 3);
        let shown: Vec<(&str, &str)> = glyphs.iter().map(|g| (&*g.shown, &*g.hex[0])).collect();
        assert_eq!(shown, [("·", "00"), ("·", "ff"), ("a", "61")]);
    }

    #[test]
    fn a_word_has_eight_digits() {
        assert_eq!(word(0x9747_b28c), "0x9747\u{202f}b28c");
        assert_eq!(word(7), "0x0000\u{202f}0007");
    }
}

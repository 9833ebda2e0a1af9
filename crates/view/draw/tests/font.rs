//! Checks that the table of widths, and the samples for the browser's test, match the font. `UPDATE=1` rewrites them.

use harfrust::{Buffer, Font, ShapeOptions, ShaperFont};
use partitura_draw::font::{FILE, UNITS_PER_EM, Weight, exact_width};
use std::{env, fs};

const TABLE: &str = "src/font/widths.rs";
const SAMPLES: &str = "../../../tests/browser/text-widths.json";
const TEXTS: [&str; 16] = [
    "P1",
    "book#3",
    "consumer 1",
    "ISR: in sync",
    "orders-retry-1",
    "poison pill",
    "Topic",
    "high watermark",
    "min.insync.replicas",
    "1\u{202f}593\u{202f}217\u{202f}217",
    "77 % busy, 14/s in",
    "tenant:acme-corporation:eu-west-1",
    "AVATAR WAY, “Zoë” · São Tomé…",
    "illicit fill",
    "WWW mmm",
    "Broker 1 leads, but it never got pen 6: acknowledged, and lost",
];

/// The font in each weight.
struct Inter([Font; 2]);

impl Inter {
    fn open() -> Self {
        let font = Font::new(wuff::decompress_woff2(FILE).unwrap(), 0).unwrap();
        let instance = |weight: Weight| {
            font.instance_builder()
                .variations([("wght", f32::from(weight.number()))])
        };
        Self(Weight::ALL.map(|weight| instance(weight).build()))
    }

    /// Shapes a text as a browser does. Returns its width in the table's units; `None` if a character is missing.
    fn width(&self, text: &str, weight: Weight) -> Option<f64> {
        let font = &self.0[weight as usize];
        let mut buffer = Buffer::new();
        buffer.push_str(text);
        buffer.guess_segment_properties();
        harfrust::shape(&ShaperFont::new(font), &mut buffer, ShapeOptions::new()).unwrap();
        let advance: i32 = buffer.glyph_positions().iter().map(|glyph| glyph.x_advance).sum();
        let has_all = buffer.glyph_infos().iter().all(|glyph| glyph.glyph_id != 0);
        has_all.then(|| f64::from(advance) * UNITS_PER_EM / f64::from(font.units_per_em()))
    }

    fn table(&self) -> String {
        let letters = (' '..='\u{22ff}').filter(|letter| !letter.is_control());
        let advances = letters.filter_map(|letter| {
            let [regular, strong] = Weight::ALL.map(|weight| self.width(&letter.to_string(), weight));
            let (regular, strong) = (regular?.round(), strong?.round());
            (regular > 0.0).then(|| format!("('{}', [{regular}, {strong}]),", letter.escape_default()))
        });

        let ascii = || (' '..='~').map(String::from);
        let pairs = ascii().flat_map(|left| ascii().map(move |right| (left.clone(), right)));
        let kerning = pairs.filter_map(|(left, right)| {
            let kerning = Weight::ALL.map(|weight| {
                let width = |text: &str| self.width(text, weight).unwrap();
                (width(&format!("{left}{right}")) - width(&left) - width(&right)).round() as i8
            });
            let [left, right] = [left, right].map(|letter| letter.as_bytes()[0]);
            (kerning != [0, 0]).then(|| format!("({left}, {right}, {kerning:?}),"))
        });
        format!(
            "//! The widths of Inter, regular and strong. `UPDATE=1 cargo test --test font` writes this file.\n\n\
             /// The advance of each character, in ascending order.\n\
             pub(super) const ADVANCES: &[(char, [u16; 2])] = &[\n{}];\n\n\
             /// What a pair of ASCII characters adds to their advances.\n\
             pub(super) const KERNING: &[(u8, u8, [i8; 2])] = &[\n{}];\n",
            rows(advances),
            rows(kerning)
        )
    }
}

fn rows(entries: impl Iterator<Item = String>) -> String {
    let entries = Vec::from_iter(entries);
    entries
        .chunks(4)
        .map(|row| format!("    {}\n", row.join(" ")))
        .collect()
}

fn assert_is_written(path: &str, text: &str) {
    if env::var_os("UPDATE").is_some_and(|update| update == "1") {
        return fs::write(path, text).unwrap();
    }
    let is_current = fs::read_to_string(path).unwrap() == text;
    assert!(is_current, "{path} is not up to date: UPDATE=1 cargo test --test font");
}

#[test]
fn the_table_has_the_widths_of_the_font() {
    assert!(FILE.len() <= 60_000);
    assert_is_written(TABLE, &Inter::open().table());
}

#[test]
fn a_text_is_as_wide_as_its_shaped_glyphs() {
    let inter = Inter::open();
    let mut samples = Vec::new();
    for (text, weight) in TEXTS
        .into_iter()
        .flat_map(|text| Weight::ALL.map(|weight| (text, weight)))
    {
        let computed = exact_width(text, weight);
        let shaped = inter.width(text, weight).unwrap() / UNITS_PER_EM;
        assert!((computed / shaped - 1.0).abs() < 0.01, "{text}: {computed}, {shaped}");
        let text = serde_json::to_string(text).unwrap();
        samples.push(format!("  [{text}, {}, {computed:.3}]", weight.number()));
    }
    assert_is_written(SAMPLES, &format!("[\n{}\n]\n", samples.join(",\n")));
}

//! A file as people save it gives the same keys as the clean one, or a refusal that names the line.

use crate::files::read;
use partitura_keys::{Format, LayoutSource, Weight, check, detect_with_header};
use proptest::prelude::*;
use proptest::sample::select;

const COMMAND: &str = "me@laptop:~$ kafka-console-consumer.sh --bootstrap-server localhost:9092 \\\n  --topic carts";

/// Returns each key with its weight, or the reason for the refusal.
fn keys(bytes: &[u8]) -> Result<Vec<(String, Weight)>, String> {
    let (guess, import) = read(bytes);
    check(bytes, &guess.layout, LayoutSource::Detected, &import).map_err(|refusal| refusal.reason())?;
    let keys = &import.keys;
    Ok(keys
        .ids()
        .map(|id| (keys.key(id).to_owned(), keys.tally(id).weight))
        .collect())
}

#[derive(Clone, Copy, Debug)]
enum Shape {
    List,
    /// A header, and rows with this separator.
    Counts(char),
    KeyLast,
    Dump,
    DumpWithPartitions,
    Uniq,
    JsonLines,
}

impl Shape {
    fn lines(self, rows: &[(u32, u32)]) -> Vec<String> {
        let header = match self {
            Self::Counts(separator) => Some(format!("key{separator}count")),
            Self::KeyLast => Some("count,key".to_owned()),
            _ => None,
        };
        let line = |(index, (id, count)): (usize, &(u32, u32))| match self {
            Self::List => format!("köln-{id}"),
            Self::Counts(separator) => format!("köln-{index}{separator}{count}"),
            Self::KeyLast => format!("{count},köln-{index}"),
            Self::Dump => format!("köln-{id}\tpaid {count}"),
            Self::DumpWithPartitions => format!("Partition:{}\tköln-{id}\t{{\"total\":{count}}}", id % 3),
            Self::Uniq => format!("{count:>7} köln-{index}"),
            Self::JsonLines => format!("{{\"key\":\"köln-{id}\",\"value\":\"v{count}\"}}"),
        };
        header.into_iter().chain(rows.iter().enumerate().map(line)).collect()
    }

    fn separator(self) -> Option<char> {
        match self {
            Self::Counts(separator) => Some(separator),
            Self::KeyLast => Some(','),
            _ => None,
        }
    }
}

#[derive(Clone, Debug)]
struct Mess {
    has_preamble: bool,
    /// The index of an empty row, and whether it has separators instead of spaces.
    empty_row: Option<(usize, bool)>,
    trailing_separators: usize,
    trailing_spaces: usize,
    line_end: &'static str,
    has_last_line_end: bool,
    /// 0 for plain UTF-8, and else one of the three byte order marks.
    encoding: u8,
}

impl Mess {
    fn apply(&self, shape: Shape, mut lines: Vec<String>) -> Vec<u8> {
        let separator = shape.separator().map_or_default(String::from);
        for line in &mut lines {
            *line += &(separator.repeat(self.trailing_separators) + &" ".repeat(self.trailing_spaces));
        }
        if let Some((index, has_separators)) = self.empty_row {
            let row = if has_separators {
                separator.clone()
            } else {
                "  ".to_owned()
            };
            lines.insert(index % lines.len(), row);
        }
        if self.has_preamble && separator.is_empty() {
            lines.insert(0, COMMAND.to_owned());
            lines.push("me@laptop:~$ ".to_owned());
        } else if self.has_preamble {
            lines.splice(..0, [format!("Orders by customer{separator}"), separator]);
        }
        let text = lines.join("\n") + if self.has_last_line_end { "\n" } else { "" };
        let text = text.replace('\n', self.line_end);
        let marked = format!("\u{feff}{text}");
        match self.encoding {
            0 => text.into_bytes(),
            1 => marked.into_bytes(),
            2 => marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            _ => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        }
    }
}

prop_compose! {
    fn mess()(
        has_preamble: bool,
        empty_row: Option<(usize, bool)>,
        trailing_separators in 0..3_usize,
        trailing_spaces in 0..3_usize,
        line_end in select(&["\n", "\r\n", "\r", "\r\r\n"][..]),
        has_last_line_end: bool,
        encoding in 0..4_u8,
    ) -> Mess {
        Mess { has_preamble, empty_row, trailing_separators, trailing_spaces, line_end, has_last_line_end, encoding }
    }
}

const SHAPES: &[Shape] = &[
    Shape::List,
    Shape::Counts(','),
    Shape::Counts(';'),
    Shape::Counts('\t'),
    Shape::KeyLast,
    Shape::Dump,
    Shape::DumpWithPartitions,
    Shape::Uniq,
    Shape::JsonLines,
];

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2000))]

    #[test]
    fn a_messy_file_has_the_keys_of_its_clean_twin(
        shape in select(SHAPES),
        rows in prop::collection::vec((0..6_u32, 1..99_u32), 4..40),
        mess in mess(),
    ) {
        let lines = shape.lines(&rows);
        let clean = keys((lines.join("\n") + "\n").as_bytes());
        prop_assume!(clean.is_ok());
        prop_assert_eq!(keys(&mess.apply(shape, lines)), clean);
    }
}

#[test]
fn long_values_do_not_hide_the_keys() {
    for letter in ["X", "k=", "[", "a::", "1 "] {
        let value = letter.repeat(30_000);
        let found = keys(format!("user-0\tv{value}.\nuser-1\tv{value}.\nuser-0\tv{value}.\n").as_bytes());
        // Such values may well get a refusal, but never other keys.
        if letter == "X" || found.is_ok() {
            let names = Vec::from_iter(found.unwrap().into_iter().map(|(key, _)| key));
            assert_eq!(names, ["user-0", "user-1"], "{letter}");
        }
    }
}

#[test]
fn a_fence_a_title_or_spaces_behind_separators_change_no_key() {
    let clean = keys(b"cart-1\ncart-2\ncart-1\n");
    for text in [
        "```\ncart-1\ncart-2\ncart-1\n```\n",
        "Keys of today\n\ncart-1\ncart-2\ncart-1\n",
        "Keys of today\nkey\ncart-1\ncart-2\ncart-1\n",
        "Keys of today\t\n\t\ncart-1\tnew\ncart-2\tpaid\ncart-1\tsent\n",
        "Exported:,2027-01-05\n,\nkey,value\ncart-1,a\ncart-2,b\ncart-1,c\n",
        "cart-1\tnew\n\t\ncart-2\tpaid\ncart-1\tsent\n\t\n",
        "cart-1\t2\n\t\ncart-2\t1\n\t\n",
        "value, key\na, cart-1\nb, cart-2\nc, cart-1\n",
    ] {
        assert_eq!(keys(text.as_bytes()), clean, "{text}");
    }
}

#[test]
fn a_first_record_is_not_taken_for_a_command_or_a_title() {
    for text in [
        "job-1,kcat -b x\njob-2,ls\njob-1,pwd\njob-3,id\n",
        "job-1::rpk topic -x\njob-2::ls\njob-1::pwd\njob-3::id\n",
        "$ 5\n$ 7\n$ 5\n$ 9\n",
        "New York\n\nBonn\nParis\nBonn\n",
        "New York\nkey\nParis\nBonn\n",
    ] {
        assert_eq!(read(text.as_bytes()).1.rows, 4, "{text}");
    }
}

#[test]
fn a_file_that_is_said_to_have_no_header_has_no_title() {
    let guess = detect_with_header(b"Rio de Janeiro\n\nBonn\nParis\nBonn\n", Format::List, false);
    assert_eq!(guess.layout.dialect.skipped_lines, 0);
}

#[test]
fn only_a_key_that_is_not_text_refuses_a_file() {
    let in_value = keys(b"key,value\ncart-1,K\xf6ln\ncart-2,Bonn\ncart-1,M\xfcnchen\n");
    assert_eq!(in_value, keys(b"cart-1\ncart-2\ncart-1\n"));
    let in_key = keys(b"key,count\nBonn,4\nK\xf6ln,3\n").unwrap_err();
    assert!(in_key.contains("Line 3 is not UTF-8"), "{in_key}");
}

#[test]
fn utf_16_without_a_byte_order_mark_is_refused() {
    for text in ["cart-1\ncart-2\ncart-1\n", "key,count\ncart-1,4\ncart-2,3\n"] {
        let bytes = Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
        assert!(keys(&bytes).unwrap_err().contains("save it as UTF-8"));
    }
}

#[test]
fn damaged_json_is_refused_instead_of_losing_the_records_behind_it() {
    let records = "{\"key\":\"a\"},".repeat(500);
    let reason = keys(format!("[{records}\n{{\"key\":b}},{records}{{}}]").as_bytes()).unwrap_err();
    assert!(reason.contains("Line 2 begins JSON that is damaged"), "{reason}");
}

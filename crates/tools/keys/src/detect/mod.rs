//! Guesses the layout of a file from its first bytes.

mod ambiguity;
mod column;
mod console;
mod counted;
mod form;
mod format;
mod json;
mod key_field;
mod metadata;
mod names;
mod numbers;
mod preamble;
mod roles;
mod separated;
mod skeleton;
mod split;
mod start;
mod template;
mod text;

use crate::layout::{DecimalMark, Field, Format, KeyForm, Layout};
use ambiguity::{of_decimal_mark, of_json_key, of_weight};
use column::{Column, columns};
use form::KeySample;
use format::DetectedFormat;
use roles::Roles;
use start::Start;

pub use ambiguity::Ambiguity;
pub(crate) use ambiguity::Condition;
pub(crate) use key_field::is_key_field_unclear;
pub(crate) use names::is_key;
pub(crate) use template::is_label;

/// The number of samples per field.
const MAX_SAMPLES: usize = 5;
/// The largest length of a sample, in characters.
const SAMPLE_CHARS: usize = 40;

/// A field detected in the rows of a file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct FieldGuess {
    /// The location of the field in a row.
    pub field: Field,
    /// The name in the header, or the JSON path. Without a name it is `column 3`, and `key` in a list.
    pub name: String,
    /// A few sample values of the field, shortened.
    pub samples: Vec<String>,
}

/// The guessed layout of a file. A person can change all of it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Guess {
    /// The guessed layout, whose fields are among `fields`.
    pub layout: Layout,
    /// The fields to choose from.
    pub fields: Vec<FieldGuess>,
    /// The ambiguities in the layout. The first is the most important, and the only one that a report states.
    pub ambiguities: Vec<Ambiguity>,
}

/// Guesses the layout from the start of a file; 64 KB are enough.
#[must_use]
pub fn detect(start: &[u8]) -> Guess {
    let start = Start::from_bytes(start);
    let DetectedFormat {
        format,
        has_header,
        ambiguity,
    } = DetectedFormat::in_start(&start);
    let mut guess = guess(&start, format, has_header);
    if let Some(ambiguity) = ambiguity {
        let is_open = ambiguity.question.is_some();
        // An ambiguity that needs a question to the user outranks one that only states an assumption.
        let outranks_known = is_open && guess.ambiguities.first().is_some_and(|known| known.question.is_none());
        let rank = if outranks_known { 0 } else { guess.ambiguities.len() };
        let ambiguity = Ambiguity {
            question: ambiguity.question,
            assumed: ambiguity.assumed,
            otherwise: ambiguity.otherwise,
            // The layout under the other format. With `None`, the contents decide whether it has a header.
            layout: self::guess(&start, ambiguity.format, None).layout,
            condition: if is_open {
                Condition::SameHottestKey
            } else {
                Condition::Always
            },
        };
        guess.ambiguities.insert(rank, ambiguity);
    }
    guess
}

/// Guesses the header and the fields for a format that a person has chosen.
#[must_use]
pub fn detect_as(start: &[u8], format: Format) -> Guess {
    let start = Start::from_bytes(start);
    let format = match format {
        // The file decides how many brackets are around the rows.
        Format::Json(_) => json::format(&start)
            .filter(|found| matches!(found, Format::Json(_)))
            .unwrap_or(format),
        _ => format,
    };
    guess(&start, format, None)
}

/// Guesses the fields for a format and a header that a person has chosen.
#[must_use]
pub fn detect_with_header(start: &[u8], format: Format, has_header: bool) -> Guess {
    let start = if has_header {
        Start::from_bytes(start)
    } else {
        Start::without_title(start)
    };
    guess(&start, format, Some(has_header))
}

/// Guesses how the chosen fields are written: missing keys, quotes, encoding and decimal mark.
#[must_use]
pub fn detect_written(start: &[u8], layout: Layout) -> Guess {
    let start = Start::from_bytes(start);
    let (columns, _) = columns(&start, &layout.format, Some(layout.has_header));
    written(&columns, layout)
}

/// Guesses the layout from the names and the contents of the fields.
fn guess(start: &Start, format: Format, has_header: Option<bool>) -> Guess {
    let (columns, has_header) = columns(start, &format, has_header);
    let roles = Roles::from_columns(&columns);
    let field = |index| Roles::field(&columns, index);
    // If no column is the key, the layout names a field that does not exist.
    let missing_field = if format.is_json() {
        Field::Path("key".to_owned())
    } else {
        Field::Column(columns.len())
    };
    let layout = Layout {
        dialect: start.dialect.clone(),
        format,
        has_header,
        key: field(roles.key).unwrap_or(missing_field),
        key_form: KeyForm::default(),
        weight: field(roles.weight),
        decimal_mark: DecimalMark::Point,
        timestamp: field(roles.timestamp),
        partition: field(roles.partition),
        value: roles.value(&columns),
        topic: roles.topic(&columns),
        chosen_topic: None,
    };

    // The most important ambiguity is that the JSON may have no key, and the least that another column could be the key.
    let mut guess = written(&columns, layout);
    if guess.layout.format.is_json()
        && let Some(key) = roles.key
    {
        guess.ambiguities.splice(..0, of_json_key(&columns[key], &guess.layout));
    }
    guess.ambiguities.extend(of_weight(&columns, &roles, &guess.layout));
    if let (Some(key), Some((other, condition))) = (roles.key, roles.other_key) {
        let named = |index: usize| format!("{} is the key", columns[index].name.trim());
        let with_other = Layout {
            key: columns[other].field.clone(),
            ..guess.layout.clone()
        };
        guess.ambiguities.push(Ambiguity {
            question: None,
            assumed: named(key),
            otherwise: named(other),
            layout: written(&columns, with_other).layout,
            condition,
        });
    }
    guess
}

/// Completes `layout` by guessing the key's form (null marker, quotes, encoding) and the decimal mark of the weights.
fn written(columns: &[Column], mut layout: Layout) -> Guess {
    let column = |field: &Field| columns.iter().find(|column| column.field == *field);
    let key = column(&layout.key);
    let partition = layout.partition.as_ref().and_then(column);
    // One column cannot be both the key and the topic.
    layout.topic.take_if(|topic| *topic == layout.key);
    let topic = layout.topic.as_ref().and_then(column);
    layout.key_form = KeyForm::default();
    layout.dialect.skips_initial_space =
        columns.len() > 1 && columns[1..].iter().all(|column| column.name.starts_with(' '));
    let of_key = key.map_or_default(|key| KeySample::new(key, partition, topic, &layout).read_into(&mut layout));
    let of_weights = of_decimal_mark(columns, &mut layout);
    Guess {
        fields: columns.iter().map(FieldGuess::from_column).collect(),
        ambiguities: of_key.into_iter().chain([of_weights]).flatten().collect(),
        layout,
    }
}

impl FieldGuess {
    fn from_column(column: &Column) -> Self {
        Self {
            field: column.field.clone(),
            name: shortened(column.name.trim()),
            samples: column.texts().take(MAX_SAMPLES).map(shortened).collect(),
        }
    }
}

fn shortened(text: &str) -> String {
    let mut short: String = text.chars().take(SAMPLE_CHARS).collect();
    if short.len() < text.len() {
        short.push('…');
    }
    short
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(guess: &Guess) -> Vec<&str> {
        guess.fields.iter().map(|field| field.name.as_str()).collect()
    }

    #[test]
    fn csv_with_a_header_is_detected() {
        let guess = detect(
            b"\xef\xbb\xbfad_id,clicks,created_at\nad-1,10,2024-01-01T00:00:00Z\nad-2,2,2024-01-01T00:00:01Z\nad-3,4,2024-01-01T00:00:02Z",
        );
        assert_eq!(names(&guess), ["ad_id", "clicks", "created_at"]);
        assert_eq!(guess.fields[0].samples, ["ad-1", "ad-2", "ad-3"]);
        let layout = Layout {
            format: Format::CSV,
            has_header: true,
            weight: Some(Field::Column(1)),
            timestamp: Some(Field::Column(2)),
            ..Layout::list()
        };
        assert_eq!(guess.layout, layout);
    }

    #[test]
    fn the_text_after_a_timestamp_behind_the_key_ends_the_pattern() {
        let line = |row: u32| {
            format!(
                "partition={} offset={row} cart-{} (17659000000{row})\n",
                row % 7 % 3,
                row % 7
            )
        };
        let text: String = (10..50).map(line).collect();
        let Format::Pattern(pattern) = detect(text.as_bytes()).layout.format else {
            panic!("the lines have no pattern");
        };
        assert_eq!(pattern.to_string(), r"partition=%p offset=%o %k (%T)\n");
    }

    #[test]
    fn a_broken_row_does_not_hide_the_key() {
        let text = "time,ad,clicks\n2024-01-01T00:00:00Z,ad-1,60\n2024-01-01T00:00:01Z,ad-2,lots\n2024-01-01T00:00:02Z,ad-2,20\n\
                    broken\n2024-01-01T00:00:04Z,ad-3,20\n";
        let layout = detect(text.as_bytes()).layout;
        assert_eq!(layout.key, Field::Column(1));
        assert_eq!(
            (layout.timestamp, layout.weight),
            (Some(Field::Column(0)), Some(Field::Column(2)))
        );
    }

    #[test]
    fn the_separator_is_detected() {
        for (text, separator) in [
            ("a;b,c\nd;e\n", b';'),
            ("a\tb c\nd\te\n", b'\t'),
            ("a|b\nc|d\n", b'|'),
            ("\"a;x\",b\n\"c;y\",d\n", b','),
        ] {
            assert_eq!(
                detect(text.as_bytes()).layout.format,
                Format::Delimited(separator),
                "{text}"
            );
        }
    }

    #[test]
    fn plain_lines_are_a_list() {
        for text in [
            "user-1\nuser-2\nuser-1\n",
            "one key",
            "",
            "\n\n",
            "Smith, John\nDoe\nMiller\nJones\nLee\nx\n",
        ] {
            let guess = detect(text.as_bytes());
            assert_eq!(guess.layout, Layout::list(), "{text}");
        }
        assert_eq!(names(&detect(b"a\nb\n")), ["key"]);
    }

    #[test]
    fn a_row_of_data_is_not_a_header() {
        assert!(!detect(b"ad-1,10\nad-2,20\n").layout.has_header);
        assert!(!detect(b"ad-1,x\nad-2,y\n").layout.has_header);
        assert!(detect(b"advert,share\nad-2,0.25\n").layout.has_header);
        assert!(detect(b"customer,userId\nbob,x\n").layout.has_header);
        assert_eq!(names(&detect(b"ad-1,10\nad-2,20\n")), ["column 1", "column 2"]);
        assert_eq!(detect_with_header(b"a,b\nc,d\n", Format::CSV, true).fields[1].name, "b");
    }

    #[test]
    fn json_lines_offer_the_paths_of_their_fields() {
        let guess = detect(
            b"{\"ts\":1704067200,\"user\":{\"id\":\"u1\",\"n\":3}}\n{\"user\":{\"id\":\"u2\"},\"new\":null}\n{\"cut",
        );
        assert_eq!(names(&guess), ["ts", "user.id", "user.n", "new"]);
        let path = |path: &str| Field::Path(path.to_owned());
        assert_eq!(guess.layout.format, Format::JsonLines);
        assert_eq!(guess.layout.key, path("user.id"));
        assert_eq!(guess.layout.weight, Some(path("user.n")));
        assert_eq!(guess.layout.timestamp, Some(path("ts")));
    }
}

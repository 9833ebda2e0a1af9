//! The layout of a file of keys. The user can change every part of it in the picker.

use crate::pattern::Pattern;
use partitura_engine::base::KeyEncoding;

/// The column separators that are detected.
pub const SEPARATORS: [u8; 4] = *b",;\t|";

/// The choice of topic that counts the records of all topics together. No topic can have this name.
pub const ALL_TOPICS: &str = "*";

/// The format of a file: how its rows and fields are separated.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Format {
    /// One key per line, without columns.
    List,
    /// Columns with this separator and the quotes of RFC 4180: CSV, or TSV with a tab.
    Delimited(u8),
    /// One JSON object per line.
    JsonLines,
    /// JSON values one after another, each on one or more lines. The number counts the brackets around a row: 0 for
    /// separate values, 1 for an array of rows, 2 for an array inside an object, such as `{"records":[…]}`.
    Json(u8),
    /// Records that a tool wrote with a fixed pattern, such as `%k::%s` for a key, two colons and a value.
    Pattern(Pattern),
}

impl Format {
    /// CSV with commas.
    pub const CSV: Self = Self::Delimited(b',');
    /// Columns with tabs.
    pub const TSV: Self = Self::Delimited(b'\t');

    /// Returns whether fields have paths instead of column numbers.
    #[must_use]
    pub fn is_json(&self) -> bool {
        matches!(self, Self::JsonLines | Self::Json(_))
    }
}

/// The location of a field in a row: a column or a JSON path.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Field {
    /// The number of a column, or of a field in a pattern, from 0. In a list, column 0 is the whole line.
    Column(usize),
    /// The path of a field in a JSON object, with a dot for each step: `user.id`. A name that contains dots is found,
    /// too. The empty path is the whole value, for lines that are strings or numbers.
    Path(String),
}

/// How a file writes its keys.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct KeyForm {
    /// The text that stands for a missing key, such as `null` from Kafka's tools, or the empty text. JSON's null always
    /// means a missing key.
    pub none: Option<String>,
    /// Whether to remove the quotes around a key and to resolve the escapes between them. Otherwise the quotes are
    /// hashed, because a JSON serializer makes them a part of the key.
    pub without_quotes: bool,
    /// The encoding of the key's bytes as text.
    pub encoding: KeyEncoding,
}

/// The decimal separator of a number.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum DecimalMark {
    /// A decimal point, as in `1,234.5`.
    #[default]
    Point,
    /// A decimal comma, as in `1.234,5`.
    Comma,
}

/// What a spreadsheet or a terminal has done to a file, whatever its format is.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Dialect {
    /// Whether a line ends with CR alone.
    pub has_cr_line_ends: bool,
    /// Whether a space follows each separator of a table, as its header shows.
    pub skips_initial_space: bool,
    /// The number of lines above the data: a title, or the command that made the file.
    pub skipped_lines: usize,
    /// The prompt in front of that command. The shell prints it again below the data.
    pub prompt: Option<String>,
}

impl Dialect {
    pub(crate) fn is_prompt(&self, line: &[u8]) -> bool {
        let prompt = self.prompt.as_ref();
        prompt.is_some_and(|prompt| prompt.as_bytes() == line.trim_ascii_end())
    }
}

/// The layout of a file of keys: its format, and the location of each field.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Layout {
    /// How the file was saved.
    pub dialect: Dialect,
    /// The format, which tells how rows and fields are separated.
    pub format: Format,
    /// Whether the first row has the names of the columns. Ignored for JSON.
    pub has_header: bool,
    /// The field that holds the key.
    pub key: Field,
    /// How the key is written.
    pub key_form: KeyForm,
    /// The field that holds a row's weight. Without it, each row has weight 1.
    pub weight: Option<Field>,
    /// The decimal mark of the weights.
    pub decimal_mark: DecimalMark,
    /// The field that holds the timestamp. Without it, no record rate can be computed.
    pub timestamp: Option<Field>,
    /// The field that holds the record's partition. Without it, [`placed`](fn@crate::placed) cannot find out which
    /// client wrote the keys.
    pub partition: Option<Field>,
    /// The field that holds the record's value. Only its size is used.
    pub value: Option<Field>,
    /// The field that holds the name of the record's topic.
    pub topic: Option<Field>,
    /// The topic whose records count, or [`ALL_TOPICS`]. A file with several topics is refused without this choice.
    pub chosen_topic: Option<String>,
}

impl Layout {
    /// A list: one key per line, without other fields.
    #[must_use]
    pub fn list() -> Self {
        Self {
            dialect: Dialect::default(),
            format: Format::List,
            has_header: false,
            key: Field::Column(0),
            key_form: KeyForm::default(),
            weight: None,
            decimal_mark: DecimalMark::Point,
            timestamp: None,
            partition: None,
            value: None,
            topic: None,
            chosen_topic: None,
        }
    }

    /// Returns whether the records of `topic` count.
    pub(crate) fn includes_topic(&self, topic: &str) -> bool {
        let chosen = self.chosen_topic.as_deref();
        chosen.is_none_or(|chosen| chosen == topic || chosen == ALL_TOPICS)
    }
}

//! Determines the layout of a key file from the command-line arguments, and detects the rest from the start of the
//! file.

use partitura_engine::base::KeyEncoding;
use partitura_keys::{
    DecimalMark, Field, Format, Guess, Layout, LayoutSource, Pattern, detect, detect_as, detect_with_header,
    detect_written,
};

/// The arguments that describe the file.
#[derive(Debug, clap::Args)]
pub(super) struct LayoutArgs {
    /// csv, tsv, semicolon, pipe, jsonl, json, list, or a kcat -f pattern such as '%k::%s' [default: detected]
    #[arg(long, value_parser = format)]
    format: Option<Format>,
    /// Whether the first row is a header [default: detected]
    #[arg(long, value_name = "YES/NO", value_parser = yes_or_no)]
    header: Option<bool>,
    /// Key field: a column name, a column number starting at 1, or a JSON path such as user.id
    #[arg(long, value_name = "FIELD")]
    key: Option<String>,
    /// Key encoding: text, hex, base64, int (4 bytes), long (8 bytes), uuid (16 bytes) or escaped (\x00)
    #[arg(long = "as", value_name = "ENCODING", value_parser = encoding)]
    encoding: Option<KeyEncoding>,
    /// Placeholder for a missing key, such as null or ''. Use none to treat every value as a key
    #[arg(long, value_name = "TEXT")]
    null: Option<String>,
    /// Whether to keep or drop quotes around keys
    #[arg(long, value_name = "KEEP/DROP", value_parser = keep_or_drop)]
    quotes: Option<bool>,
    /// Field with each row's weight. Use none to count every row once
    #[arg(long, value_name = "FIELD")]
    weight: Option<String>,
    /// Decimal separator in weights: comma or point
    #[arg(long, value_name = "MARK", value_parser = decimal_mark)]
    decimal: Option<DecimalMark>,
    /// Timestamp field (RFC 3339, or Unix seconds, milliseconds or microseconds), or none
    #[arg(long, value_name = "FIELD")]
    timestamp: Option<String>,
    /// Partition field, or none
    #[arg(long, value_name = "FIELD")]
    partition_field: Option<String>,
    /// Topic to analyse if the records name several. Use '*' to count them all together
    #[arg(long, value_name = "NAME")]
    topic: Option<String>,
}

/// The formats that have a name on the command line.
const FORMATS: [(&str, Format); 7] = [
    ("csv", Format::CSV),
    ("tsv", Format::TSV),
    ("semicolon", Format::Delimited(b';')),
    ("pipe", Format::Delimited(b'|')),
    ("jsonl", Format::JsonLines),
    ("json", Format::Json(0)),
    ("list", Format::List),
];

fn format(text: &str) -> Result<Format, String> {
    if text.contains('%') {
        return Pattern::parse(text).map(Format::Pattern);
    }
    let named = FORMATS.iter().find(|(name, _)| *name == text);
    named.map(|(_, format)| format.clone()).ok_or_else(|| {
        let names: Vec<&str> = FORMATS.iter().map(|(name, _)| *name).collect();
        format!("expected one of {}, or a pattern such as %k::%s", names.join(", "))
    })
}

fn encoding(text: &str) -> Result<KeyEncoding, String> {
    KeyEncoding::named(text).ok_or_else(|| {
        let names = KeyEncoding::ALL.map(KeyEncoding::name);
        format!("expected one of {}", names.join(", "))
    })
}

/// Parses one of two words. Returns `true` for the first one.
fn one_of(text: &str, words: [&str; 2]) -> Result<bool, String> {
    let index = words.iter().position(|word| *word == text);
    index
        .map(|index| index == 0)
        .ok_or_else(|| format!("expected {} or {}", words[0], words[1]))
}

fn yes_or_no(text: &str) -> Result<bool, String> {
    one_of(text, ["yes", "no"])
}

fn keep_or_drop(text: &str) -> Result<bool, String> {
    one_of(text, ["keep", "drop"])
}

fn decimal_mark(text: &str) -> Result<DecimalMark, String> {
    one_of(text, ["comma", "point"]).map(|is_comma| {
        if is_comma {
            DecimalMark::Comma
        } else {
            DecimalMark::Point
        }
    })
}

impl LayoutArgs {
    /// Whether the arguments say where the key is.
    pub(super) fn source(&self) -> LayoutSource {
        if self.key.is_some() || matches!(self.format, Some(Format::List | Format::Pattern(_))) {
            LayoutSource::Chosen
        } else {
            LayoutSource::Detected
        }
    }

    /// Returns the layout of a file that begins with the bytes `start`, and any ambiguity that the arguments leave
    /// open. An error message is meant to follow the file's name.
    pub(super) fn layout(&self, start: &[u8]) -> Result<Guess, String> {
        // Detect the layout, except for what `--format` and `--header` state.
        let mut guess = match (&self.format, self.header) {
            (None, None) => detect(start),
            (Some(format), None) => detect_as(start, format.clone()),
            (Some(format), Some(header)) => detect_with_header(start, format.clone(), header),
            (None, Some(header)) => detect_with_header(start, detect(start).layout.format, header),
        };

        // Replace the guessed fields with those that the arguments name.
        let mut layout = guess.layout.clone();
        if let Some(name) = &self.key {
            layout.key = field(name, &guess)?;
            // A field that was guessed to have another role is now the key.
            for slot in [
                &mut layout.weight,
                &mut layout.timestamp,
                &mut layout.partition,
                &mut layout.value,
            ] {
                slot.take_if(|field| *field == layout.key);
            }
        }
        for (name, slot) in [
            (&self.weight, &mut layout.weight),
            (&self.timestamp, &mut layout.timestamp),
            (&self.partition_field, &mut layout.partition),
        ] {
            match name.as_deref() {
                None => {}
                Some("none") => *slot = None,
                Some(name) => *slot = Some(field(name, &guess)?),
            }
        }
        if self.topic.is_some() && layout.topic.is_none() {
            return Err("--topic needs records that name their topic, in a field named topic or at %t".to_owned());
        }
        layout.chosen_topic.clone_from(&self.topic);

        // If the arguments chose other fields, detect again how these are written: quotes, encoding, and so on.
        if layout != guess.layout {
            let mut about_fields = guess.ambiguities;
            about_fields.retain(|ambiguity| ambiguity.is_about_fields(&guess.layout) && layout.key == guess.layout.key);
            guess = detect_written(start, layout);
            guess.ambiguities.extend(about_fields);
        }
        self.apply_overrides(&mut guess.layout);
        guess
            .ambiguities
            .retain_mut(|ambiguity| self.leaves_open(&guess.layout, &mut ambiguity.layout));
        Ok(guess)
    }

    /// Applies the arguments to `other`, a second layout that fits the file. Returns whether it still differs from `layout`.
    fn leaves_open(&self, layout: &Layout, other: &mut Layout) -> bool {
        self.apply_overrides(other);
        // Naming the key also accepts the format.
        if self.key.is_some() && (other.format != layout.format || other.key != layout.key) {
            return false;
        }
        if self.weight.is_some() {
            other.weight.clone_from(&layout.weight);
        }
        !arguments(layout, other).is_empty()
    }

    /// Overrides `layout` with the options `--as`, `--null`, `--quotes` and `--decimal`.
    fn apply_overrides(&self, layout: &mut Layout) {
        if let Some(encoding) = self.encoding {
            layout.key_form.encoding = encoding;
            // Quotes can be part of a key only if the key is plain text.
            layout.key_form.without_quotes |= encoding != KeyEncoding::Text;
        }
        if let Some(null) = &self.null {
            // `--null` gives the text that stands for a missing key. `--null none` means that no text does.
            layout.key_form.none = (null != "none").then(|| null.clone());
        }
        if let Some(keep) = self.quotes {
            layout.key_form.without_quotes = !keep;
        }
        if let Some(mark) = self.decimal {
            layout.decimal_mark = mark;
        }
    }
}

/// Finds a field by its name, or else by its column number, which counts from 1. In JSON, `name` is a path.
fn field(name: &str, guess: &Guess) -> Result<Field, String> {
    if guess.layout.format.is_json() {
        return Ok(Field::Path(name.to_owned()));
    }
    if let Some(found) = guess.fields.iter().find(|field| field.name == name) {
        return Ok(found.field.clone());
    }
    if let Some(number) = name.parse::<usize>().ok().and_then(|number| number.checked_sub(1)) {
        return Ok(Field::Column(number));
    }
    let names: Vec<&str> = guess.fields.iter().map(|field| field.name.as_str()).collect();
    Err(format!(
        "no column named {name}; available columns: {}",
        names.join(", ")
    ))
}

/// Returns the command-line arguments that change the layout `from` to the layout `to`.
pub(super) fn arguments(from: &Layout, to: &Layout) -> String {
    // With another format or key, the rest of the layout is detected again, so it needs no arguments.
    if from.format != to.format {
        return format!("--format {}", format_argument(&to.format));
    }
    if from.key != to.key {
        return format!("--key {}", field_argument(&to.key));
    }
    let old_form = &from.key_form;
    let new_form = &to.key_form;
    let mut arguments = Vec::new();
    if old_form.encoding != new_form.encoding {
        arguments.push(format!("--as {}", new_form.encoding.name()));
    }
    if old_form.without_quotes != new_form.without_quotes {
        arguments.push(format!(
            "--quotes {}",
            if new_form.without_quotes { "drop" } else { "keep" }
        ));
    }
    if old_form.none != new_form.none {
        arguments.push(format!(
            "--null {}",
            new_form
                .none
                .as_deref()
                .map_or("none".to_owned(), |null| format!("'{null}'"))
        ));
    }
    if from.weight != to.weight {
        arguments.push(format!(
            "--weight {}",
            to.weight.as_ref().map_or("none".to_owned(), field_argument)
        ));
    }
    if from.decimal_mark != to.decimal_mark {
        arguments.push(format!(
            "--decimal {}",
            if to.decimal_mark == DecimalMark::Comma {
                "comma"
            } else {
                "point"
            }
        ));
    }
    arguments.join(" ")
}

/// Returns the argument that confirms a detected layout.
pub(super) fn confirmation(layout: &Layout) -> String {
    format!("--key {}", field_argument(&layout.key))
}

fn field_argument(field: &Field) -> String {
    match field {
        Field::Column(number) => (number + 1).to_string(),
        Field::Path(path) => path.clone(),
    }
}

fn format_argument(format: &Format) -> String {
    match format {
        Format::Pattern(pattern) => format!("'{pattern}'"),
        Format::Json(_) => "json".to_owned(),
        _ => FORMATS
            .iter()
            .find(|(_, known)| known == format)
            .map_or("csv", |(name, _)| name)
            .to_owned(),
    }
}

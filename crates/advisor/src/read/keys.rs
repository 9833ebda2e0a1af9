//! Reads files of record keys. The crate `keys` finds a layout in any text, so this module requires evidence that the
//! text really has keys.
//!
//! **Invariant:** no remark contains a key, a column name, or any other piece of the text. `Ambiguity::assumed` can
//! contain them.

use super::{Paste, Refusal, commands};
use crate::cluster::{Cluster, KeySummary};
use partitura_engine::setup::Setting;
use partitura_keys::{
    ClientHash, Field, FieldKind, Format, Guess, Import, Importer, KeyEncoding, Layout, LayoutSource, ONE, Partitioner,
    SampleBias, check, detect, detect_with_header, placed,
};

/// The number of leading bytes from which the layout is guessed.
const START_BYTES: usize = 64 << 10;
/// The number of leading lines that are searched for evidence of record keys.
const START_LINES: usize = 500;
/// The minimum number of lines for a plain list of words to count as record keys. A shorter one could be any list.
const MIN_WORDS: usize = 20;
/// The minimum number of lines, each with a word and a JSON value, to count as records. Fewer could be any text.
const MIN_RECORDS: usize = 5;
const LOG_LEVELS: [&str; 6] = ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR"];

/// Reads a list whose first line is `key`, which is how the user marks a text as record keys. Returns `None` without
/// that line.
pub(super) fn read_with_title(bytes: &[u8], text: &str) -> Option<Result<Paste, Refusal>> {
    let title = text.trim_start().lines().next()?.trim();
    if !title.eq_ignore_ascii_case("key") {
        return None;
    }
    let guess = detect_with_header(start(bytes), Format::List, true);
    Some(checked(bytes, &guess, LayoutSource::Chosen, &import(bytes, &guess)))
}

/// Reads a text of record keys. Returns `None` if there is too little evidence that it contains keys.
pub(super) fn read(bytes: &[u8], text: &str) -> Option<Result<Paste, Refusal>> {
    let guess = detect(start(bytes));
    let import = import(bytes, &guess);
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let lines: Vec<&str> = lines.take(START_LINES).collect();
    let keys = || import.keys.ids().map(|key| import.keys.key(key));
    let is_other = |key: &str| LOG_LEVELS.contains(&key) || key.contains('.') && Setting::find(key).is_some();
    let is_sound = import.bad.total() * 5 <= import.rows && !keys().take(START_LINES).any(is_other);
    (is_sound && keys().nth(1).is_some() && has_evidence(&guess, &import, &lines))
        .then(|| checked(bytes, &guess, LayoutSource::Detected, &import))
}

fn start(bytes: &[u8]) -> &[u8] {
    &bytes[..bytes.len().min(START_BYTES)]
}

fn import(bytes: &[u8], guess: &Guess) -> Import {
    let mut importer = Importer::new(guess.layout.clone());
    importer.push(bytes);
    importer.finish()
}

fn has_evidence(guess: &Guess, import: &Import, lines: &[&str]) -> bool {
    let layout = &guess.layout;
    let field = guess.fields.iter().find(|field| field.field == layout.key);
    let name = field.map(|field| field.name.to_lowercase()).unwrap_or_default();
    let is_named = |word: &str| name.rsplit(['_', '-', ' ', '.']).next() == Some(word);
    let keys = || import.keys.ids().map(|key| import.keys.key(key));
    let rows_with_key = import.good_rows().saturating_sub(import.without_key.rows);
    // Record keys repeat, while names of topics, groups and files appear once each.
    let repeats = keys().count() as u64 * 10 <= rows_with_key * 9;
    let are_words = is_mostly(keys().take(START_LINES), is_word);
    let are_records = are_words
        && lines.len() >= MIN_RECORDS
        && (is_mostly(lines.iter().copied(), is_word_and_json)
            || lines.iter().any(|line| line.starts_with("Processed a total of")));
    match &layout.format {
        Format::Json(_) | Format::JsonLines => {
            let has_more = layout.partition.is_some() || layout.timestamp.is_some() || layout.weight.is_some();
            name.split('.').next() == Some("key") && (repeats || has_more)
                || is_named("key") && layout.partition.is_some()
        }
        Format::Delimited(_) if layout.has_header => {
            let is_weighted = guess.fields.len() == 2 && layout.weight.is_some();
            is_named("key") || name.ends_with("id") && is_weighted
        }
        Format::Delimited(_) => are_records,
        Format::Pattern(pattern) => {
            let has = |kind| pattern.fields().any(|field| field == kind);
            let is_counted = pattern.fields().next() == Some(FieldKind::Count)
                && are_words
                && lines.len() > 2
                && !lines.iter().any(|line| line.ends_with(" total"));
            // A format of `kcat -f` such as `Key: %k, Partition: %p`.
            let is_labelled = has(FieldKind::Partition) && pattern.to_string().to_lowercase().contains("key");
            has(FieldKind::Key)
                && (is_counted || is_labelled || are_records || is_mostly(lines.iter().copied(), is_console_record))
        }
        Format::List => {
            let are_ids = is_mostly(keys().take(START_LINES), is_number_or_uuid);
            are_words && lines.len() >= MIN_WORDS && (repeats || are_ids)
        }
    }
}

fn is_mostly<'a>(texts: impl Iterator<Item = &'a str>, is: fn(&str) -> bool) -> bool {
    let (count, all) = texts.fold((0, 0), |(count, all), text| (count + usize::from(is(text)), all + 1));
    count > 0 && count * 10 >= all * 8
}

fn is_word(text: &str) -> bool {
    let is_part = |char: char| char.is_alphanumeric() || "-_.:@|#+".contains(char);
    let text = text.trim_matches('"');
    text.starts_with(char::is_alphanumeric) && text.ends_with(char::is_alphanumeric) && text.chars().all(is_part)
}

fn is_number_or_uuid(text: &str) -> bool {
    let is_uuid = text.len() == 36 && text.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    is_uuid || text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Recognises `cart-2::{"total":0}`. A log has a time and a space in front of its JSON.
fn is_word_and_json(line: &str) -> bool {
    line.ends_with('}')
        && line.split_once("{\"").is_some_and(|(front, _)| {
            let key = front.trim_end_matches(|char: char| !char.is_alphanumeric());
            let is_time = key.matches(':').count() > 1 && key.starts_with(|char: char| char.is_ascii_digit());
            is_word(key) && !is_time && !matches!(&front[key.len()..], " " | "=" | "\":" | "\": ")
        })
}

fn is_console_record(line: &str) -> bool {
    let names = ["CreateTime:", "LogAppendTime:", "Partition:", "Offset:"];
    let has_number = |name| {
        line.strip_prefix(name)
            .is_some_and(|rest: &str| rest.starts_with(char::is_numeric))
    };
    names.into_iter().any(has_number) || line.starts_with("NO_TIMESTAMP")
}

fn checked(bytes: &[u8], guess: &Guess, source: LayoutSource, import: &Import) -> Result<Paste, Refusal> {
    match check(start(bytes), &guess.layout, source, import) {
        Ok(()) => summary(guess, import),
        Err(refusal) => Err(Refusal::with_command(refusal.reason(), commands::KEYS)),
    }
}

fn summary(guess: &Guess, import: &Import) -> Result<Paste, Refusal> {
    let keys = &import.keys;
    let weight = |key| keys.tally(key).weight as f64 / ONE as f64;
    let placed = placed(keys, &import.key_partitions, None);
    // SHA-1 has more bits than the summary keeps.
    let usable = placed
        .as_ref()
        .filter(|placed| placed.client() != Some(ClientHash::PyKafka));
    let partitioner = Partitioner::new(None, usable);
    let rule = partitioner.hash.key_hash();
    let summary = KeySummary {
        hashes: keys
            .ids()
            .map(|key| rule.sign.of(rule.algorithm.hash(&keys.bytes(key))))
            .collect(),
        weights: keys.ids().map(weight).collect(),
    };
    if !summary.weights.iter().any(|weight| *weight > 0.0) {
        let reason = "This file of keys has no key with a weight above 0.";
        return Err(Refusal::with_command(reason, commands::KEYS));
    }
    let mut remarks = assumptions(&guess.layout);
    if keys.ids().take(START_LINES).all(|key| keys.key(key).starts_with('"')) {
        remarks.push("The quotes count as a part of each key, as a JSON serializer writes them.".to_owned());
    }
    match import.without_key.rows {
        0 => {}
        1 => remarks.push("1 record without a key was left out.".to_owned()),
        rows => remarks.push(format!("{rows} records without a key were left out.")),
    }
    let bias = SampleBias::find(import, placed.as_ref());
    if let Some(placed) = placed {
        remarks.extend(import.key_partitions.sentences());
        remarks.extend([placed.sentence(), partitioner.sentence(keys)]);
    }
    if import.bad.total() > import.bad.shown().len() as u64 {
        remarks.push(format!("In all, {} rows could not be read.", import.bad.total()));
    }
    Ok(Paste {
        format: "a file of keys".to_owned(),
        cluster: Cluster {
            keys: Some(summary),
            ..Cluster::default()
        },
        remarks,
        cautions: bias
            .iter()
            .map(|bias| format!("{} {}", bias.warning(), commands::KEYS))
            .collect(),
        unread_lines: import.bad.shown().iter().map(|row| row.line as usize).collect(),
    })
}

fn assumptions(layout: &Layout) -> Vec<String> {
    let mut sentences = Vec::new();
    if let (Format::Delimited(_), Field::Column(key)) = (&layout.format, &layout.key) {
        sentences.push(match layout.weight {
            Some(Field::Column(weight)) => {
                format!("Column {} is the key, and column {} its weight.", key + 1, weight + 1)
            }
            _ => format!("Column {} is the key.", key + 1),
        });
    } else if layout.weight.is_some() {
        sentences.push("A number in each row is the weight of its key.".to_owned());
    }
    if layout.key_form.without_quotes {
        sentences.push("The quotes do not count as a part of a key.".to_owned());
    }
    if layout.key_form.encoding != KeyEncoding::Text {
        sentences.push("The keys were taken as encoded bytes, and not as text.".to_owned());
    }
    sentences
}

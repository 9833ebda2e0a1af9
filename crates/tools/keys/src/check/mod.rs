//! Checks that a layout explains the whole file, before any answer is given.
//!
//! Detection finds a layout in any text, so it can be wrong. Every line must be accounted for. The keys must then be
//! confirmed by the user or by the file's partitions, or at least look like keys.

mod assumptions;
mod binary;
mod key_text;
mod refusal;

pub use assumptions::check_assumptions;
pub(crate) use binary::is_binary;
pub use refusal::{Problem, Refusal};

use crate::detect::is_key_field_unclear;
use crate::import::{BadKind, Import, SourceLine};
use crate::keys::{KeyIndex, Weight};
use crate::layout::{Format, Layout};
use crate::placed::{PlacedBy, placed};

/// A part of a file is significant if it is more than one in this many.
const SIGNIFICANT: u64 = 100;

/// Who has decided where the key is.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum LayoutSource {
    /// The layout is a guess.
    Detected,
    /// The user has chosen the layout, so unusual keys are accepted.
    Chosen,
}

/// Checks the `import` of a file that begins with the bytes `start`.
///
/// # Errors
/// The first reason to believe that the file was misread.
pub fn check(start: &[u8], layout: &Layout, source: LayoutSource, import: &Import) -> Result<(), Refusal> {
    check_topics(layout, import)?;
    // Infer the partitioner, if the file has partitions. The user has entered no partition count yet.
    let placed_by = placed(&import.keys, &import.key_partitions, None).map(|placed| placed.by);

    binary::check(layout, import, placed_by.as_ref())?;
    if source == LayoutSource::Detected {
        check_rules(import)?;
    }
    check_bad_rows(layout, import).map_err(|refusal| blame_binary(start, refusal))?;
    // The remaining checks only doubt a guessed layout, not one that the user has chosen.
    if source == LayoutSource::Chosen {
        return Ok(());
    }

    // A row with the total of all others would count as the heaviest key.
    if let Some(line) = import.possible_total() {
        return Err(Refusal::new(Problem::Total, line));
    }
    check_continuation_lines(layout, import)?;
    // Misread keys would not hash to the partitions beside them.
    if placed_by.as_ref().is_some_and(PlacedBy::explains_keys) {
        return Ok(());
    }

    key_text::check(layout, import)?;
    match import.first_records().first() {
        Some(first) if is_key_field_unclear(start, layout, import) => {
            Err(Refusal::new(Problem::UnclearKeyField, &first.line))
        }
        _ => Ok(()),
    }
}

/// The cells of a table that `psql` or `mysql` has drawn are padded, so they would hash to other partitions.
fn check_rules(import: &Import) -> Result<(), Refusal> {
    let is_rule =
        |line: &&SourceLine| line.excerpt.contains("---") && line.excerpt.chars().all(|one| "-+|…".contains(one));
    match import.first_records().iter().map(|record| &record.line).find(is_rule) {
        Some(line) => Err(Refusal::new(Problem::DrawnTable, line)),
        None => Ok(()),
    }
}

/// Two topics with different partition counts would look like one topic that has grown.
fn check_topics(layout: &Layout, import: &Import) -> Result<(), Refusal> {
    let problem = match layout.chosen_topic {
        None if import.topics.len() > 1 => Problem::SeveralTopics,
        Some(_) if import.good_rows() == 0 && !import.topics.iter().any(|topic| layout.includes_topic(topic)) => {
            Problem::UnknownTopic
        }
        _ => return Ok(()),
    };
    match &import.topic_line {
        Some(line) => Err(Refusal::new(problem, line)),
        None => Ok(()),
    }
}

/// Refuses a file if its unreadable rows could change the answer. They are no random sample: they often share a key.
///
/// One in [`SIGNIFICANT`] is tolerated, and so is a single one, such as a truncated last line. A file with weights may
/// have none, because one row can be most of the load.
fn check_bad_rows(layout: &Layout, import: &Import) -> Result<(), Refusal> {
    let bad = import.bad.total();
    let is_unfinished = import.bad.count(BadKind::DamagedJson) > 0;
    let is_significant = is_unfinished
        || layout.weight.is_some()
        || bad >= import.good_rows()
        || (bad > 1 && bad * SIGNIFICANT > import.rows);
    let shown = import.bad.shown();
    match shown
        .iter()
        .find(|row| row.kind == BadKind::DamagedJson)
        .or(shown.first())
    {
        Some(first) if is_significant => Err(Refusal {
            problem: Problem::BadRows {
                bad,
                rows: import.rows,
                first: first.kind,
            },
            line: SourceLine {
                number: first.line,
                excerpt: first.excerpt.clone(),
            },
        }),
        _ => Ok(()),
    }
}

/// No option makes a picture or an archive readable.
fn blame_binary(start: &[u8], mut refusal: Refusal) -> Refusal {
    if !binary::is_text(start) {
        refusal.problem = Problem::Binary;
    }
    refusal
}

/// A value can span lines only if the start of the next record is unmistakable.
fn check_continuation_lines(layout: &Layout, import: &Import) -> Result<(), Refusal> {
    let (Format::Pattern(pattern), Some(line)) = (&layout.format, &import.first_continuation) else {
        return Ok(());
    };
    // Text seldom has a tab or an arrow, except for indentation, which would look like an empty key.
    let has_rare_separator = pattern.has_literal('\t') || pattern.text_before(1).len() > 2;
    if pattern.begins_with_metadata() || (has_rare_separator && !has_empty_keys(layout, import)) {
        return Ok(());
    }
    Err(Refusal::new(Problem::UnclearRecordEnd, line))
}

/// Returns whether some key fields are empty, whether that means the empty key or no key.
fn has_empty_keys(layout: &Layout, import: &Import) -> bool {
    layout.key_form.none.as_deref() == Some("") || import.keys.find(b"").is_some()
}

/// Refuses the file if `is_odd` holds for a significant part of the sampled keys, by weight.
fn refuse_keys(import: &Import, problem: Problem, is_odd: impl Fn(KeyIndex) -> bool) -> Result<(), Refusal> {
    let weight = |key| import.keys.tally(key).weight;
    let all: Weight = import.sampled_keys().map(weight).sum();
    let odd: Weight = import.sampled_keys().filter(|key| is_odd(*key)).map(weight).sum();
    match import.sample.iter().find(|record| record.key.is_some_and(&is_odd)) {
        Some(first) if odd * Weight::from(SIGNIFICANT) > all => Err(Refusal::new(problem, &first.line)),
        _ => Ok(()),
    }
}

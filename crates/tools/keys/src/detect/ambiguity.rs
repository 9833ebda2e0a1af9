//! The assumptions behind a guess.

use super::column::Column;
use super::roles::Roles;
use super::{names, numbers};
use crate::layout::{DecimalMark, Layout};

/// An ambiguity in a guessed layout: the assumption made, and the alternative reading of the file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Ambiguity {
    /// The question to ask the user if both readings are about equally likely: `are the quotes part of the key?`
    pub question: Option<&'static str>,
    /// The assumption, in a line: `“null” means no key`.
    pub assumed: String,
    /// The alternative, in a line: `“null” is a key`.
    pub otherwise: String,
    /// The layout for the alternative.
    pub layout: Layout,
    /// When the assumption may stand without the user's word.
    pub(crate) condition: Condition,
}

/// What must hold for an assumption not to decide which key is the hottest.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Condition {
    /// The file shows that the assumption is right, or the assumption only changes how a key is written.
    Always,
    /// Each key has one row.
    DistinctKeys,
    /// The rows without a key weigh no more than the hottest key.
    FewWithoutKey,
    /// Both layouts have the same hottest key.
    SameHottestKey,
}

impl Ambiguity {
    /// Whether the alternative to `layout` takes the key or the weight from another place, and not only reads them in
    /// another way.
    #[must_use]
    pub fn is_about_fields(&self, layout: &Layout) -> bool {
        let other = &self.layout;
        (&other.format, &other.key, &other.weight) != (&layout.format, &layout.key, &layout.weight)
    }
}

/// Returns the ambiguity of JSON that has no field for the record's key. Such a file usually has only the values.
pub(super) fn of_json_key(key: &Column, layout: &Layout) -> Option<Ambiguity> {
    if names::is_key(&key.name) {
        return None;
    }
    Some(Ambiguity {
        question: Some("no field is named key, so what does the producer use?"),
        assumed: format!("{} is the key", key.name),
        otherwise: "each line is a key".to_owned(),
        layout: Layout {
            dialect: layout.dialect.clone(),
            ..Layout::list()
        },
        condition: Condition::Always,
    })
}

/// Detects the decimal mark of the weights and sets it in `layout`. Returns the ambiguity about it, if any.
pub(super) fn of_decimal_mark(columns: &[Column], layout: &mut Layout) -> Option<Ambiguity> {
    let weight = columns
        .iter()
        .find(|column| Some(&column.field) == layout.weight.as_ref())?;
    let (mark, unclear) = numbers::decimal_mark(weight.texts(), &layout.format);
    layout.decimal_mark = mark;

    let name = |mark| {
        if mark == DecimalMark::Point {
            "a point"
        } else {
            "a comma"
        }
    };
    let other_mark = if mark == DecimalMark::Point {
        DecimalMark::Comma
    } else {
        DecimalMark::Point
    };
    // `unclear` is a number such as `48.200`, in which the mark was taken for a thousands separator.
    let number = unclear?;
    Some(Ambiguity {
        question: Some("is the decimal separator a comma or a point?"),
        assumed: format!("the decimal separator is {}, so {number} is over 1000", name(mark)),
        otherwise: format!("the decimal separator is {}", name(other_mark)),
        layout: Layout {
            decimal_mark: other_mark,
            ..layout.clone()
        },
        condition: if weight.texts().any(numbers::is_in_hundreds) {
            Condition::Always
        } else {
            Condition::SameHottestKey
        },
    })
}

/// Returns the ambiguity of a weight that neither a name nor a pattern shows, or of a column that could be one.
pub(super) fn of_weight(columns: &[Column], roles: &Roles, layout: &Layout) -> Option<Ambiguity> {
    let column = &columns[roles.weight.or(roles.other_weight)?];
    let counts = format!("{} is the weight of each key", column.name.trim());
    let once = "each row counts once".to_owned();
    let with_weight = |weight| Layout {
        weight,
        ..layout.clone()
    };
    if roles.weight.is_none() {
        return Some(Ambiguity {
            question: Some("does a column count the records of each key?"),
            assumed: once,
            otherwise: counts,
            layout: with_weight(Some(column.field.clone())),
            condition: Condition::SameHottestKey,
        });
    }
    if names::counts_records(&column.name) || column.kind.is_some() {
        return None;
    }
    Some(Ambiguity {
        question: None,
        assumed: counts,
        otherwise: once,
        layout: with_weight(None),
        condition: Condition::DistinctKeys,
    })
}

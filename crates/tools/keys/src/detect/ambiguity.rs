//! The assumptions behind a guess.

use super::column::{Column, is_number};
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
    })
}

/// Detects the decimal mark of the weights and sets it in `layout`. Returns the ambiguity about the weights, if any.
pub(super) fn of_weight(columns: &[Column], layout: &mut Layout) -> Option<Ambiguity> {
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
    if let Some(number) = unclear {
        return Some(Ambiguity {
            question: Some("is the decimal separator a comma or a point?"),
            assumed: format!("the decimal separator is {}, so {number} is over 1000", name(mark)),
            otherwise: format!("the decimal separator is {}", name(other_mark)),
            layout: Layout {
                decimal_mark: other_mark,
                ..layout.clone()
            },
        });
    }

    // A name or a pattern shows that the column is the weight. Otherwise another column of numbers could be.
    if names::weight(&weight.name) > 0 || weight.kind.is_some() {
        return None;
    }
    let taken = [
        Some(&layout.key),
        layout.weight.as_ref(),
        layout.timestamp.as_ref(),
        layout.partition.as_ref(),
    ];
    let is_free = |column: &&Column| !taken.contains(&Some(&column.field)) && column.is_mostly(is_number);
    let other = columns.iter().find(is_free);
    let as_weight = |column: &Column| format!("{} is the weight of each key", column.name.trim());
    Some(Ambiguity {
        question: other.map(|_| "which column has the weight of a key?"),
        assumed: as_weight(weight),
        otherwise: other.map_or("each row counts once".to_owned(), as_weight),
        layout: Layout {
            weight: other.map(|other| other.field.clone()),
            ..layout.clone()
        },
    })
}

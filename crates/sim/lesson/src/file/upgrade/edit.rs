//! One change of a TOML file.

use crate::FieldPath;
use crate::draft::Segment;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeArray, DeValue};

/// Sets or removes a field or an entry of a list.
pub(crate) struct Edit {
    pub(crate) path: FieldPath,
    /// The new value as TOML. `None` removes the value.
    pub(crate) value: Option<String>,
    /// The part of the file that has caused the edit. A mistake in the new value is reported there.
    pub(super) cause: Range<usize>,
}

impl Edit {
    /// Changes the parsed file. All other values keep their positions, so messages still point into the file's text.
    pub(super) fn apply<'a>(&'a self, root: &mut DeValue<'a>) -> Option<()> {
        let (last, parents) = self.path.segments().split_last()?;
        let mut parent = root;
        for segment in parents {
            parent = child(parent, segment)?.get_mut();
        }
        let value = match &self.value {
            Some(toml) => Some(Spanned::new(
                self.cause.clone(),
                DeValue::parse(toml).ok()?.into_inner(),
            )),
            None => None,
        };

        match (parent, last, value) {
            (DeValue::Table(fields), Segment::Key(name), Some(value)) => {
                fields.insert(Spanned::new(self.cause.clone(), name.into()), value);
            }
            (DeValue::Table(fields), Segment::Key(name), None) => _ = fields.remove_entry(name.as_str()),
            (DeValue::Array(entries), Segment::Index(index), Some(value)) => *entries.get_mut(*index)? = value,
            (DeValue::Array(entries), Segment::Index(removed), None) => {
                // `DeArray` cannot remove an entry.
                for (index, entry) in std::mem::replace(entries, DeArray::new()).into_iter().enumerate() {
                    if index != *removed {
                        entries.push(entry);
                    }
                }
            }
            _ => {}
        }
        Some(())
    }
}

fn child<'v, 'a>(parent: &'v mut DeValue<'a>, segment: &Segment) -> Option<&'v mut Spanned<DeValue<'a>>> {
    match (parent, segment) {
        (DeValue::Table(fields), Segment::Key(name)) => fields.get_mut(name.as_str()),
        (DeValue::Array(entries), Segment::Index(index)) => entries.get_mut(*index),
        _ => None,
    }
}

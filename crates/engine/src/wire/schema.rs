//! Schemas of records, and which of them can read which (Avro specification, *Schema Resolution*).

use crate::base::named;

named! {
    /// The schema of an order. The first one has the fields `id` and `amount`. Each other one has one change.
    #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
    pub enum Schema {
        /// `id` and `amount`.
        #[default]
        First = "first",
        /// A new field `note`, with a default.
        OptionalField = "optional-field",
        /// A new field `currency`, without a default.
        RequiredField = "required-field",
        /// `amount` is removed.
        WithoutField = "without-field",
        /// `amount` is a string instead of a number.
        OtherType = "other-type",
    }
}

named! {
    /// What a registry demands of a new schema, compared with the latest one.
    #[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
    pub enum Compatibility {
        /// The new schema can read old records. Consumers must be updated first.
        #[default]
        Backward = "BACKWARD",
        /// The old schema can read new records. Producers can be updated first.
        Forward = "FORWARD",
        /// Both.
        Full = "FULL",
        /// Every schema is accepted.
        None = "NONE",
    }
}

impl Schema {
    /// The fields without a default, each with its type.
    fn required(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::First | Self::OptionalField => &[("id", "string"), ("amount", "long")],
            Self::RequiredField => &[("id", "string"), ("amount", "long"), ("currency", "string")],
            Self::WithoutField => &[("id", "string")],
            Self::OtherType => &[("id", "string"), ("amount", "string")],
        }
    }

    /// Whether a reader with this schema can read a record of the writer. It ignores the fields that it does not know.
    pub fn reads(self, writer: Self) -> bool {
        self.required().iter().all(|field| writer.required().contains(field))
    }

    /// The value of a record that names a schema. It stands for the id in the first five bytes of a real value.
    pub fn value_with(id: u8) -> String {
        format!("schema {id}")
    }

    /// The id in such a value.
    pub fn id_in(value: &str) -> Option<u8> {
        value.strip_prefix("schema ")?.parse().ok()
    }
}

impl Compatibility {
    /// Whether the new schema may follow the latest one.
    pub fn allows(self, latest: Schema, new: Schema) -> bool {
        match self {
            Self::Backward => new.reads(latest),
            Self::Forward => latest.reads(new),
            Self::Full => new.reads(latest) && latest.reads(new),
            Self::None => true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_level_allows_its_changes() {
        let allowed = |level: Compatibility| Schema::ALL.map(|new| level.allows(Schema::First, new));
        assert_eq!(allowed(Compatibility::Backward), [true, true, false, true, false]);
        assert_eq!(allowed(Compatibility::Forward), [true, true, true, false, false]);
        assert_eq!(allowed(Compatibility::Full), [true, true, false, false, false]);
        assert_eq!(allowed(Compatibility::None), [true; 5]);
    }
}

//! Schemas of records, and which of them can read which (Avro specification, *Schema Resolution*).

use partitura_format::table;

table! {
    /// A version of the example schema for orders. The first has the fields `id` and `amount`, and each other version
    /// differs from it by one change.
    #[derive(Hash, Default)]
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

table! {
    /// The compatibility level that a schema registry requires between a new schema and the latest one.
    #[derive(Default)]
    pub enum Compatibility {
        /// The new schema can read old records. Consumers must be updated first.
        #[default]
        Backward = "BACKWARD",
        /// The old schema can read new records. Producers can be updated first.
        Forward = "FORWARD",
        /// The new schema must be both backward and forward compatible.
        Full = "FULL",
        /// Every schema is accepted.
        None = "NONE",
    }
}

/// A field of a schema.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SchemaField {
    /// The field's name: `amount`.
    pub name: &'static str,
    /// The field's type in Avro: `long`.
    pub type_name: &'static str,
    /// Whether the field has a default, which a reader uses for records without the field.
    pub has_default: bool,
}

impl SchemaField {
    const fn required(name: &'static str, type_name: &'static str) -> Self {
        Self {
            name,
            type_name,
            has_default: false,
        }
    }

    /// Whether a reader can resolve this field in a record written with `writer`: that schema has the field with the
    /// same type, or lacks it and the field has a default.
    pub fn is_resolved_by(self, writer: Schema) -> bool {
        let written = writer.field(self.name);
        written.map_or(self.has_default, |written| written.type_name == self.type_name)
    }
}

impl Schema {
    /// The schema's fields, in their order.
    pub fn fields(self) -> &'static [SchemaField] {
        const ID: SchemaField = SchemaField::required("id", "string");
        const AMOUNT: SchemaField = SchemaField::required("amount", "long");
        const AMOUNT_AS_TEXT: SchemaField = SchemaField::required("amount", "string");
        const CURRENCY: SchemaField = SchemaField::required("currency", "string");
        const NOTE: SchemaField = SchemaField {
            has_default: true,
            ..SchemaField::required("note", "string")
        };
        match self {
            Self::First => &[ID, AMOUNT],
            Self::OptionalField => &[ID, AMOUNT, NOTE],
            Self::RequiredField => &[ID, AMOUNT, CURRENCY],
            Self::WithoutField => &[ID],
            Self::OtherType => &[ID, AMOUNT_AS_TEXT],
        }
    }

    /// The schema's field with that name.
    pub fn field(self, name: &str) -> Option<SchemaField> {
        self.fields().iter().copied().find(|field| field.name == name)
    }

    /// Whether a reader with this schema can read a record written with `writer`. A reader ignores unknown fields.
    pub fn can_read(self, writer: Self) -> bool {
        self.fields().iter().all(|field| field.is_resolved_by(writer))
    }

    /// Returns a record value that refers to the schema `id`. Models the id in the first five bytes of a real value.
    pub(crate) fn value_with(id: u8) -> String {
        format!("schema {id}")
    }

    /// Extracts the schema id from a record value that `value_with` has built. Returns `None` for any other value.
    pub fn id_in(value: &str) -> Option<u8> {
        value.strip_prefix("schema ")?.parse().ok()
    }
}

impl Compatibility {
    /// Returns the requirements of this compatibility level, as pairs of a reader schema and a writer schema whose
    /// records it must be able to read.
    pub fn requirements(self, latest: Schema, new: Schema) -> impl Iterator<Item = (Schema, Schema)> {
        let backward = matches!(self, Self::Backward | Self::Full).then_some((new, latest));
        let forward = matches!(self, Self::Forward | Self::Full).then_some((latest, new));
        backward.into_iter().chain(forward)
    }

    /// Whether the new schema may follow the latest one.
    pub fn allows(self, latest: Schema, new: Schema) -> bool {
        self.requirements(latest, new)
            .all(|(reader, writer)| reader.can_read(writer))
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

    #[test]
    fn the_verdicts_are_those_of_a_real_registry() {
        let names = [
            "first",
            "optional-field",
            "required-field",
            "without-field",
            "other-type",
        ];
        let schema = |name| Schema::ALL[names.iter().position(|known| *known == name).unwrap()];
        let rows: Vec<&str> = include_str!("../../tests/vectors/compatibility.csv")
            .lines()
            .skip(1)
            .collect();
        assert_eq!(rows.len(), 20);
        for row in rows {
            let cells: Vec<&str> = row.split(',').collect();
            let levels = [Compatibility::Backward, Compatibility::Forward, Compatibility::Full];
            let allowed = levels.map(|level| level.allows(schema(cells[0]), schema(cells[1])));
            assert_eq!(allowed, [2, 3, 4].map(|column| cells[column] == "accepted"), "{row}");
        }
    }
}

//! The calls that Kafka's command-line tools make, as actions: `create-topic:orders:partitions=6,replication.factor=3`.

use super::Argument;

/// A method of Kafka's `Admin`, or a step of a console client. The table of commands describes the fields of each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub enum AdminCall {
    CreateTopic,
    DeleteTopic,
    CreatePartitions,
    ElectLeaders,
    MovePartition,
    AlterConfigs,
    FindCoordinator,
    CommitOffsets,
    DeleteOffsets,
    AlterShareOffsets,
    AbortTransaction,
    FenceProducer,
    OpenProducer,
    Produce,
    CloseProducer,
    OpenConsumer,
    PerfTest,
    DeleteRecords,
    CreateAcl,
    DeleteAcl,
    UpdateFeatures,
}

/// The name of the topic, group or other resource that an admin call applies to. Any text is allowed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resource(pub String);

/// The arguments of an admin call: an ordered list of names with optional values, such as `retention.ms=5,segment.ms`.
/// Names and values can be any text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Fields(pub Vec<(String, Option<String>)>);

impl Fields {
    /// Adds a name with a value.
    pub fn set(&mut self, name: impl AsRef<str>, value: &dyn std::fmt::Display) {
        self.0.push((name.as_ref().to_owned(), Some(value.to_string())));
    }

    /// Converts the fields to config entries of `resource`, such as `topics/orders`.
    pub fn config_entries(&self, resource: &str) -> Vec<crate::wire::ConfigEntry> {
        let entry = |(name, value): (&str, Option<&str>)| crate::wire::ConfigEntry {
            resource: resource.into(),
            name: name.into(),
            value: value.map(Into::into),
        };
        self.iter().map(entry).collect()
    }

    /// Adds a name without a value.
    pub fn add(&mut self, name: &str) {
        self.0.push((name.to_owned(), None));
    }

    /// All names, with their values.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&str, Option<&str>)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value.as_deref()))
    }

    /// The last value with that name.
    pub fn get(&self, name: impl AsRef<str>) -> Option<&str> {
        self.iter().rfind(|(known, _)| *known == name.as_ref())?.1
    }

    /// Parses the last value of the field `name` as an integer. Returns `None` if it is missing or not a number.
    pub fn number(&self, name: impl AsRef<str>) -> Option<u64> {
        self.get(name)?.parse().ok()
    }
}

/// Percent-encodes separators and spaces, as in a URL: `%2C`.
fn escaped(text: &str) -> String {
    let mut written = String::new();
    for character in text.chars() {
        match character {
            '%' | ',' | '=' | ':' | '\0'..=' ' => written.push_str(&format!("%{:02X}", u32::from(character))),
            _ => written.push(character),
        }
    }
    written
}

fn unescaped(text: &str) -> Result<String, String> {
    let mut parts = text.split('%');
    let mut read = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let code = part.get(..2).and_then(|code| u8::from_str_radix(code, 16).ok());
        let code = code
            .filter(u8::is_ascii)
            .ok_or("a % needs the code of an ASCII character, such as %2C")?;
        read.push(code.into());
        read.push_str(&part[2..]);
    }
    Ok(read)
}

impl Argument for Resource {
    fn read(text: &str, _: &str, action: &str) -> Result<Self, String> {
        if text.is_empty() {
            return Err(format!("{action} needs a name"));
        }
        unescaped(text).map(Self)
    }

    fn write(&self, _: &str) -> String {
        escaped(&self.0)
    }
}

impl Argument for Fields {
    fn read(text: &str, _: &str, _: &str) -> Result<Self, String> {
        let mut fields = Vec::new();
        for field in text.split_terminator(',') {
            fields.push(match field.split_once('=') {
                Some((name, value)) => (unescaped(name)?, Some(unescaped(value)?)),
                None => (unescaped(field)?, None),
            });
        }
        Ok(Self(fields))
    }

    fn write(&self, _: &str) -> String {
        let field = |(name, value): (&str, Option<&str>)| match value {
            Some(value) => format!("{}={}", escaped(name), escaped(value)),
            None => escaped(name),
        };
        self.iter().map(field).collect::<Vec<_>>().join(",")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_text_is_read_as_it_was_written() {
        let mut fields = Fields::default();
        fields.set("value", &" 100 % a,b=c:d\tü ");
        fields.set("empty", &"");
        fields.add("removed");
        let written = fields.write("");
        assert_eq!(written, "value=%20100%20%25%20a%2Cb%3Dc%3Ad%09ü%20,empty=,removed");
        assert_eq!(Fields::read(&written, "", ""), Ok(fields));
    }

    #[test]
    fn a_wrong_code_is_an_error() {
        for text in ["a=%", "a=%G0", "a=%FF", "a=%ü"] {
            assert!(Fields::read(text, "", "").is_err(), "{text}");
        }
    }
}

//! The name of a record, in links and in sentences.

use partitura_lesson::{Scenario, Target};

/// The identity of a record, which it keeps through all topics.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct RecordName {
    /// What the record is about, as text: `match-7`.
    pub subject: String,
    /// The record's sequence number within its subject, from 1.
    pub sequence: u32,
}

impl RecordName {
    /// Parses a record name as links write it, such as `match-7:12`.
    pub fn parse(text: &str) -> Result<Self, String> {
        let read = || {
            let (subject, sequence) = text.rsplit_once(':')?;
            Some(Self {
                subject: subject.to_owned(),
                sequence: sequence.parse().ok()?,
            })
        };
        read().ok_or_else(|| "a record is subject:number, such as match-7:12".to_owned())
    }

    /// The records that the steps of a lesson point at.
    pub(crate) fn all_of(scenario: &Scenario) -> Vec<Self> {
        let pointers = scenario.steps.iter().flat_map(|step| &step.highlight);
        pointers
            .filter_map(|pointer| Self::from_target(&pointer.target))
            .collect()
    }

    /// Returns the record that a lesson step points at, or `None` if the target is not a record.
    pub fn from_target(target: &Target) -> Option<Self> {
        match target {
            Target::Record(subject, sequence) => Some(Self {
                subject: subject.clone(),
                sequence: *sequence,
            }),
            _ => None,
        }
    }

    /// Formats the name for a link, in the form that [`RecordName::parse`] reads.
    pub fn to_link(&self) -> String {
        format!("{}:{}", self.subject, self.sequence)
    }

    /// Formats the name for display, such as `match-7 #12`.
    pub fn label(&self) -> String {
        format!("{} #{}", self.subject, self.sequence)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_is_found_again_by_its_name_in_the_link() {
        let name = RecordName {
            subject: "order:7".to_owned(),
            sequence: 12,
        };
        assert_eq!(RecordName::parse(&name.to_link()), Ok(name.clone()));
        assert_eq!(name.label(), "order:7 #12");
        assert!(RecordName::parse("order-7").unwrap_err().contains("match-7:12"));
        assert!(RecordName::parse("order-7:x").is_err());
    }
}

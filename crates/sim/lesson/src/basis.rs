//! The evidence behind a lesson: the simulation itself, a measurement, or an assumption.

use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::Table;
use crate::glossary::Glossary;
use crate::text::Text;
use std::fmt;

/// One claim of a lesson with its evidence, from `rests_on` in the lesson's file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Basis {
    /// The kind of evidence for the claim.
    pub evidence: Evidence,
    /// The claim that the evidence supports.
    pub text: Text,
}

/// The kind of evidence for a claim in a lesson.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Evidence {
    /// The claim follows from the simulated protocol.
    Played,
    /// The claim was measured on the real software, whose name and version are given: `Kafka 4.4.0`.
    MeasuredOn(String),
    /// The claim is an input to the run, not a result of it.
    Assumed,
}

impl fmt::Display for Evidence {
    fn fmt(&self, to: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::Played => to.write_str("Played"),
            Self::MeasuredOn(version) => write!(to, "Measured on {version}"),
            Self::Assumed => to.write_str("Assumed"),
        }
    }
}

/// Reads `rests_on`, which may be missing.
pub(crate) fn read(
    root: &Table,
    glossary: &Glossary,
    errors: &mut ErrorCollector,
) -> Result<Vec<Basis>, ErrorReported> {
    let Some(value) = root.get("rests_on") else {
        return Ok(Vec::new());
    };
    let tables = errors.take(value.tables("what the lesson rests on"))?;
    errors.each(tables, |mut table, errors| read_basis(&mut table, glossary, errors))
}

/// Reads one claim of `rests_on`. The name of its field gives the evidence: the simulation (`played`), an assumption
/// (`assumed`), or a measurement (`measured`) of the real software that `on` names.
fn read_basis(table: &mut Table, glossary: &Glossary, errors: &mut ErrorCollector) -> Result<Basis, ErrorReported> {
    table.only(&["played", "measured", "on", "assumed"], errors);
    let (evidence, text) = match ["played", "measured", "on", "assumed"].map(|name| table.get(name)) {
        [Some(text), None, None, None] => (Evidence::Played, text),
        [None, None, None, Some(text)] => (Evidence::Assumed, text),
        [None, Some(text), Some(on), None] => {
            let version = errors.take(on.line())?;
            if !version.contains(|letter: char| letter.is_ascii_digit()) {
                let message = "on names the software and its version, such as \"Kafka 4.4.0\"";
                return Err(errors.add(on.error(message.to_owned())));
            }
            (Evidence::MeasuredOn(version.to_owned()), text)
        }
        _ => {
            let message = "a line of rests_on has one of played, assumed, or measured together with on";
            return Err(errors.add(table.position().error(message.to_owned())));
        }
    };
    let text = glossary.paragraph(&text, errors)?;
    Ok(Basis { evidence, text })
}

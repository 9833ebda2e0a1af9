//! The outcome of reading one text.

use crate::cluster::Cluster;

/// The parsed result of one text that the user pasted or uploaded.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Paste {
    /// The name of the text's format, as shown after *Read as*: `the output of kafka-topics`, `a compose file`.
    pub format: String,
    /// The facts that the text gives about the cluster. The report lists these topics, groups and settings, so
    /// `remarks` need not.
    pub cluster: Cluster,
    /// Sentences about what was assumed or left out.
    pub remarks: Vec<String>,
    /// Warnings about problems in the text, such as a key that Spring ignores, or a value that could not be read.
    pub cautions: Vec<String>,
    /// The numbers of the lines that could not be read, from 1.
    pub unread_lines: Vec<usize>,
}

/// The error for a pasted text from which nothing could be used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    /// A message that names the text's format, if known, and says why the text is not read.
    pub reason: String,
    /// A command whose output the user can paste instead.
    pub command: Option<String>,
}

impl Refusal {
    /// A refusal without a command.
    pub fn new(reason: impl Into<String>) -> Self {
        Self {
            reason: reason.into(),
            command: None,
        }
    }

    /// A refusal that suggests a command whose output the user can paste instead.
    pub fn with_command(reason: impl Into<String>, command: &str) -> Self {
        Self {
            reason: reason.into(),
            command: Some(command.to_owned()),
        }
    }
}

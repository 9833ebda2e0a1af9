//! Instructions for changing the real cluster: why, what to do, how to check it, and how to undo it.

mod commands;
mod settings;
mod shared_step;

pub(crate) use commands::{SERVER, describe_topic, shell};

use crate::cluster::CodeBlock;

/// Instructions for one change to a real cluster, with the reason, a check and a rollback.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Instructions {
    /// The change's heading.
    pub title: String,
    /// The reason for the change.
    pub why: String,
    /// The link, without `#`, to the simulated runs that show why the change is needed.
    pub link: Option<String>,
    /// The steps that make the change, in order.
    pub change: Vec<Block>,
    /// The steps that verify that the change has worked.
    pub check: Vec<Block>,
    /// The steps that roll the change back, in order.
    pub undo: Vec<Block>,
}

/// A paragraph of [`Instructions`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Block {
    /// Prose.
    Text(String),
    /// Commands or settings to copy.
    Code(CodeBlock),
}

impl Instructions {
    /// Returns the sections *Do*, *Check* and *Undo*, each with its heading.
    pub fn parts(&self) -> [(&'static str, &[Block]); 3] {
        [("Do", &self.change), ("Check", &self.check), ("Undo", &self.undo)]
    }

    /// Renders the instructions as Markdown. `address` is the URL of the page, which the link to the runs starts with.
    pub fn to_markdown(&self, address: &str) -> String {
        let link = self
            .link
            .as_ref()
            .map(|link| format!(" [Watch the runs]({address}#{link})"));
        let mut paragraphs = vec![
            format!("# {}", self.title),
            "Nothing here was run on your cluster.".to_owned(),
            "## Why".to_owned(),
            format!("{}{}", self.why, link.unwrap_or_default()),
        ];
        for (heading, blocks) in self.parts() {
            paragraphs.push(format!("## {heading}"));
            paragraphs.extend(blocks.iter().map(|block| match block {
                Block::Text(text) => text.clone(),
                Block::Code(CodeBlock { language, text }) => format!("```{language}\n{text}\n```"),
            }));
        }
        paragraphs.join("\n\n") + "\n"
    }
}

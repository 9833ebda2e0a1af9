//! What a person takes back to the real cluster: why, what to do, how to check it, and how to undo it.

mod commands;
mod settings;
mod shared_step;

pub(crate) use commands::{SERVER, describe_topic, shell};

use crate::cluster::CodeBlock;

/// A change with its reason.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Instructions {
    /// The change's heading.
    pub title: String,
    /// The reason.
    pub why: String,
    /// The link to the runs that show the reason. It has no `#`.
    pub link: Option<String>,
    /// What to do, in this order.
    pub change: Vec<Block>,
    /// How to see that it has worked.
    pub check: Vec<Block>,
    /// How to take it back, in this order.
    pub undo: Vec<Block>,
}

/// A paragraph of [`Instructions`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Block {
    /// Sentences.
    Text(String),
    /// Commands or settings to copy.
    Code(CodeBlock),
}

impl Instructions {
    /// The three parts with their headings.
    pub fn parts(&self) -> [(&'static str, &[Block]); 3] {
        [("Do", &self.change), ("Check", &self.check), ("Undo", &self.undo)]
    }

    /// All of it as Markdown. `address` is that of the page, for the link.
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

//! Writes the lines of a file whose comments begin with `#`.

use crate::DesignFile;
use std::fmt::{Display, Write as _};

/// Comments are wrapped at this many characters.
const WIDTH: usize = 100;

/// A file that is being written.
pub(crate) struct CommentedFile {
    about: String,
    text: String,
}

impl CommentedFile {
    /// Starts a file with `first`, such as a shebang line, followed by `about` as a comment on the file's purpose.
    pub(crate) fn new(first: &str, about: String) -> Self {
        let mut lines = Self {
            about: String::new(),
            text: first.to_owned(),
        };
        lines.comment(&about);
        lines.about = about;
        lines
    }

    pub(crate) fn line(&mut self, line: impl Display) {
        let _ = writeln!(self.text, "{line}");
    }

    /// Writes a `name=value` line of a `.properties` file.
    pub(crate) fn set(&mut self, name: impl Display, value: impl Display) {
        self.line(format_args!("{name}={value}"));
    }

    /// Writes `text` as a wrapped comment. Line breaks in `text` become spaces, so they cannot end the comment.
    pub(crate) fn comment(&mut self, text: &str) {
        let mut line = "#".to_owned();
        for word in text.split_whitespace() {
            if line.len() > 1 && line.len() + 1 + word.len() > WIDTH {
                self.line(std::mem::replace(&mut line, "#".to_owned()));
            }
            line = line + " " + word;
        }
        self.line(line);
    }

    /// Writes an empty line, and then `text` as a comment.
    pub(crate) fn paragraph(&mut self, text: &str) {
        self.line("");
        self.comment(text);
    }

    pub(crate) fn into_file(self, name: String) -> DesignFile {
        DesignFile {
            name,
            about: self.about,
            text: self.text,
        }
    }
}

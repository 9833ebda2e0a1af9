//! What commands print.

use std::cell::RefCell;

/// Where a text goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stream {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
    /// The help text after a mistake, which the real tools print to standard error.
    Usage,
    /// A line of our own, which the real tool does not print.
    Note,
    /// What the person typed, with its prompt.
    Echo,
}

/// Texts in the order in which they were printed. A tool can print while it reads the world.
#[derive(Debug, Default)]
pub(crate) struct Screen(RefCell<Vec<(Stream, String)>>);

impl Screen {
    pub(crate) fn write(&self, stream: Stream, text: &str) {
        let mut parts = self.0.borrow_mut();
        match parts.last_mut() {
            Some((last, before)) if *last == stream => before.push_str(text),
            _ if text.is_empty() => {}
            _ => parts.push((stream, text.to_owned())),
        }
    }

    pub(crate) fn line(&self, stream: Stream, text: &str) {
        self.write(stream, text);
        self.write(stream, "\n");
    }

    /// Adds a line of our own, unless it is there already.
    pub(crate) fn note_once(&self, line: &str) {
        if !self
            .0
            .borrow()
            .iter()
            .any(|(stream, text)| *stream == Stream::Note && text.contains(line))
        {
            self.line(Stream::Note, line);
        }
    }

    pub(crate) fn take(&self) -> Vec<(Stream, String)> {
        self.0.take()
    }
}

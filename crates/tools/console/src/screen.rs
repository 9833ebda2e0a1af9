//! The buffered output of commands.

use std::cell::RefCell;

/// The stream that a piece of terminal output belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stream {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
    /// The help text after a usage error, which the real tools print to standard error.
    Usage,
    /// A hint from Partitura, which the real tool does not print.
    Note,
    /// The echo of a typed line, with its prompt.
    Echo,
    /// The request of `clear` to empty the window.
    Clear,
}

/// A buffer of output, in the order of printing. The `RefCell` lets a tool print while it borrows the world.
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

    /// Adds a hint from Partitura, unless the buffer already contains it.
    pub(crate) fn note_once(&self, line: &str) {
        let is_noted = self
            .0
            .borrow()
            .iter()
            .any(|(stream, text)| *stream == Stream::Note && text.contains(line));
        if !is_noted {
            self.line(Stream::Note, line);
        }
    }

    pub(crate) fn take(&self) -> Vec<(Stream, String)> {
        self.0.take()
    }
}

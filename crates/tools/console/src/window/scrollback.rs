//! The output that a window still shows.

use crate::screen::Stream;
use std::collections::VecDeque;
use std::rc::Rc;

/// The capacity of the scrollback. Older output is dropped, so that the page stays fast.
const MAX_BYTES: usize = 200_000;

/// The origin of a part of the output.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OutputKind {
    /// Text that the terminal printed on this stream.
    Printed(Stream),
    /// The candidates of a Tab completion.
    Choices,
}

/// A chunk of output that was added to the scrollback in one call.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct OutputPart {
    /// The sequence number of the part. The window never reuses it, so it is a stable key.
    pub number: u64,
    pub kind: OutputKind,
    /// The text, including its line breaks.
    pub text: Rc<str>,
}

/// The newest output of a console window, at most 200 KB.
#[derive(Debug, Default)]
pub struct Scrollback {
    parts: VecDeque<OutputPart>,
    bytes: usize,
    added: u64,
}

impl Scrollback {
    /// Returns the parts of the output, oldest first.
    pub fn parts(&self) -> impl DoubleEndedIterator<Item = &OutputPart> {
        self.parts.iter()
    }

    /// A value that changes whenever the parts do.
    #[must_use]
    pub fn revision(&self) -> (u64, usize) {
        (self.added, self.parts.len())
    }

    /// Appends output. A long text is cut to its end, so that the command above it stays in the scrollback.
    pub(super) fn add(&mut self, kind: OutputKind, text: &str) {
        let start = text.ceil_char_boundary(text.len().saturating_sub(MAX_BYTES / 2));
        let number = self.added;
        let text = Rc::<str>::from(&text[start..]);
        self.added += 1;
        self.bytes += text.len();
        self.parts.push_back(OutputPart { number, kind, text });
        while self.bytes > MAX_BYTES
            && let Some(oldest) = self.parts.pop_front()
        {
            self.bytes -= oldest.text.len();
        }
    }

    /// Removes all output.
    pub fn clear(&mut self) {
        self.parts.clear();
        self.bytes = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OUT: OutputKind = OutputKind::Printed(Stream::Out);

    #[test]
    fn the_oldest_output_is_dropped() {
        let mut output = Scrollback::default();
        let mut numbers_after = |parts: usize, is_cleared: bool| -> Vec<u64> {
            if is_cleared {
                output.clear();
            }
            (0..parts).for_each(|_| output.add(OUT, &"x".repeat(MAX_BYTES / 4)));
            output.parts().map(|part| part.number).collect()
        };
        assert_eq!(numbers_after(6, false), [2, 3, 4, 5]);
        assert_eq!(numbers_after(4, true), [6, 7, 8, 9]);
    }

    #[test]
    fn a_long_text_keeps_its_end_and_the_command_above_it() {
        let mut output = Scrollback::default();
        output.add(OutputKind::Printed(Stream::Echo), "$ cat long\n");
        output.add(OUT, &("ü".repeat(MAX_BYTES) + "end"));
        let texts: Vec<&str> = output.parts().map(|part| &*part.text).collect();
        assert_eq!(texts[0], "$ cat long\n");
        assert!(texts[1].starts_with('ü') && texts[1].ends_with("end"));
        assert_eq!(texts[1].len(), MAX_BYTES / 2 - 1);
    }
}

//! The output that a window still shows.

use crate::screen::Stream;
use std::collections::VecDeque;
use std::rc::Rc;

/// Older output is dropped, so that the page stays fast.
const MAX_BYTES: usize = 200_000;

/// What a part of the output is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OutputKind {
    /// The terminal has printed it.
    Printed(Stream),
    /// The words that Tab offers.
    Choices,
}

/// A text that was added in one go.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutputPart {
    /// Counts all parts that the window ever had, so it names this one for good.
    pub number: u64,
    /// What it is.
    pub kind: OutputKind,
    /// With its line ends.
    pub text: Rc<str>,
}

/// The newest output, at most 200 KB.
#[derive(Debug, Default)]
pub struct Scrollback {
    parts: VecDeque<OutputPart>,
    bytes: usize,
    added: u64,
}

impl Scrollback {
    /// The oldest first.
    pub fn parts(&self) -> impl DoubleEndedIterator<Item = &OutputPart> {
        self.parts.iter()
    }

    /// A value that changes whenever the parts do.
    #[must_use]
    pub fn revision(&self) -> (u64, usize) {
        (self.added, self.parts.len())
    }

    /// Adds a text. Of a long one only the end stays, so that the command above it is still there.
    pub(super) fn add(&mut self, kind: OutputKind, text: &str) {
        let start = text.ceil_char_boundary(text.len().saturating_sub(MAX_BYTES / 2));
        let (number, text) = (self.added, Rc::<str>::from(&text[start..]));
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

//! The standard input of a command, from a pipe, a file or a here-document.

use std::cell::Cell;
use std::rc::Rc;

/// One command's handle to an input. The commands of a block share theirs.
pub(crate) struct Input {
    text: Rc<str>,
    /// Whether any command has read the text, and whether this one has. A tool that waits reads it again.
    is_taken: Rc<Cell<bool>>,
    is_own: Cell<bool>,
}

impl Input {
    pub(crate) fn new(text: String) -> Self {
        Self {
            text: text.into(),
            is_taken: Rc::default(),
            is_own: Cell::new(false),
        }
    }

    /// Returns an input that belongs to another command.
    pub(crate) fn taken() -> Self {
        let input = Self::new(String::new());
        input.is_taken.set(true);
        input
    }

    /// Returns a handle for another command.
    pub(crate) fn share(&self) -> Self {
        Self {
            text: self.text.clone(),
            is_taken: self.is_taken.clone(),
            is_own: Cell::new(false),
        }
    }

    /// Returns the text, which is empty if there is no input. A second reader is refused: in Bash, it gets what the
    /// first has left, and that depends on the first one's buffer.
    pub(crate) fn read(input: Option<&Self>) -> Result<&str, &'static str> {
        let Some(input) = input else { return Ok("") };
        if input.is_taken.get() && !input.is_own.get() {
            return Err("Only one command can read the input of a pipe or a block. Give this one a pipe of its own.");
        }
        input.is_taken.set(true);
        input.is_own.set(true);
        Ok(&input.text)
    }
}

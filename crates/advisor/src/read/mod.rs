//! Recognises the format of a pasted text, and reads it or refuses it.
//!
//! **Invariant:** no sentence of a [`Paste`] or a [`Refusal`] quotes the text. A line is named by its number.

mod commands;
mod connector;
mod decode;
mod file;
mod keys;
mod other_formats;
mod output;
mod paste;

pub use paste::{Paste, Refusal};

/// The maximum size of a pasted text, in bytes.
pub const MAX_BYTES: usize = 8_000_000;

/// Reads a paste, or the bytes of a file with this name.
///
/// # Errors
/// If the format is not known, is known but not read, or the text is damaged or too large.
pub fn read(bytes: &[u8], file_name: Option<&str>) -> Result<Paste, Refusal> {
    if bytes.len() > MAX_BYTES {
        return Err(Refusal::new("This is more than 8 MB. Paste a part of it."));
    }
    let Some(text) = decode::text(bytes) else {
        let reason = "This is a binary file, and only text is read.";
        return Err(Refusal::with_command(reason, commands::TOPICS));
    };
    if text.trim().is_empty() {
        let reason = "This text is empty. A tool with a filter prints nothing if no partition fits.";
        return Err(Refusal::with_command(reason, commands::TOPICS));
    }
    // Other tools print settings too, so they are checked before the file formats. Otherwise a topic's value would be
    // read as a broker setting. Keys come last, because almost any text could be a list of keys.
    let read = output::read(&text)
        .or_else(|| keys::read_with_title(bytes, &text))
        .or_else(|| other_formats::other_tool(&text).map(Err))
        .or_else(|| file::read(&text, file_name))
        .or_else(|| other_formats::other_text(&text).map(Err))
        .or_else(|| keys::read(bytes, &text))
        .unwrap_or_else(|| Err(other_formats::unknown(&text)));
    connector::amend(read, &text)
}

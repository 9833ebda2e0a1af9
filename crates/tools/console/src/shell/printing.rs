//! `echo` and `printf`.

use super::{MAX_BYTES, pattern, whole_number};
use crate::call::Call;
use crate::thrown::{Outcome, Stop};
use regex_lite::Regex;
use std::sync::LazyLock;

/// Matches one part of a format: a text, a directive that is implemented, or any other.
static PART: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"[^%]+|%%|%(?<flag>[-0]?)(?<width>[1-9]\d{0,2})?(?<kind>[sdi])|%[^a-zA-Z]*.?"));

pub(super) fn echo(call: &mut Call) -> Outcome {
    let is_option = |word: &&String| {
        word.len() > 1
            && word
                .strip_prefix('-')
                .is_some_and(|rest| rest.chars().all(|next| "neE".contains(next)))
    };
    let (options, words) = call.words[1..].split_at(call.words[1..].iter().take_while(is_option).count());
    let options = options.concat();
    let mut text = words.join(" ");
    if options.rfind('e') > options.rfind('E') {
        text = unescaped(&text).map_err(Stop::Unsupported)?;
    }
    if !options.contains('n') {
        text.push('\n');
    }
    call.print(&text);
    Ok(())
}

pub(super) fn printf(call: &mut Call) -> Outcome {
    let (format, values) = call.words[1..].split_first().ok_or(Stop::Exit(2))?;
    call.print(&formatted(format, values).map_err(Stop::Unsupported)?);
    Ok(())
}

/// Replaces the escapes in `text`. The error names one that is not implemented.
pub(super) fn unescaped(text: &str) -> Result<String, String> {
    let mut characters = text.chars();
    let mut plain = String::new();
    while let Some(next) = characters.next() {
        plain.push(match (next == '\\').then(|| characters.next()) {
            None => next,
            Some(Some('n')) => '\n',
            Some(Some('t')) => '\t',
            Some(Some('r')) => '\r',
            Some(Some('\\')) => '\\',
            Some(other) => {
                return Err(format!(
                    r"This terminal has no escape \{}. It has \n, \t, \r and \\.",
                    String::from_iter(other)
                ));
            }
        });
    }
    Ok(plain)
}

/// Returns what `printf` prints. The format is repeated until all values are used.
pub(super) fn formatted(format: &str, mut values: &[String]) -> Result<String, String> {
    if format.starts_with('-') {
        return Err(format!("This printf has no option {format}."));
    }
    let format = unescaped(format)?;
    let mut text = String::new();
    loop {
        let unused = values.len();
        for part in PART.captures_iter(&format) {
            let Some(kind) = part.name("kind") else {
                text += match &part[0] {
                    "%%" => "%",
                    other if other.starts_with('%') => {
                        return Err(format!(
                            "This printf has no {other}. It has %s and %d, as in %-6s and %03d."
                        ));
                    }
                    plain => plain,
                };
                continue;
            };
            let value = values.split_off_first().map_or("", String::as_str);
            let width = part
                .name("width")
                .map_or(0, |width| width.as_str().parse().unwrap_or(0));
            text += &padded(value, kind.as_str() != "s", &part["flag"], width)?;
            if text.len() > MAX_BYTES {
                return Err("printf prints at most 2 MB.".to_owned());
            }
        }
        if values.is_empty() || values.len() == unused {
            return Ok(text);
        }
    }
}

fn padded(value: &str, is_number: bool, flag: &str, width: usize) -> Result<String, String> {
    let value = if is_number && value.is_empty() { "0" } else { value };
    if is_number {
        let number =
            whole_number(value).ok_or_else(|| format!("%d takes a decimal whole number here, and not {value}."))?;
        if flag == "0" {
            return Ok(format!("{number:0width$}"));
        }
    }
    // The width counts bytes.
    let spaces = " ".repeat(width.saturating_sub(value.len()));
    Ok(if flag == "-" {
        format!("{value}{spaces}")
    } else {
        format!("{spaces}{value}")
    })
}

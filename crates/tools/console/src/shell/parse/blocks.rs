//! Parses loops, `if` and commands in brackets. Their bodies are kept as text, because variables must be expanded each
//! time they run.

use super::{Parser, ShellParseError};
use crate::shell::arithmetic::expand_range;
use crate::shell::{Branch, MAX_NUMBERS, Program};

const LOOPS: ShellParseError = ShellParseError::Invalid(
    "This terminal has three loops: for NAME in WORDS, while COMMAND, and until COMMAND. Each has do … done after it.",
);

/// Returns the first byte index outside quotes at which `is_end(before, rest)` holds, or `Incomplete` if there is none.
fn find_unquoted(text: &str, mut is_end: impl FnMut(&str, &str) -> bool) -> Result<usize, ShellParseError> {
    let mut quote = None;
    let mut characters = text.char_indices();
    while let Some((at, next)) = characters.next() {
        match (quote, next) {
            // A backslash escapes the next character, except in single quotes. A comment is skipped to the end of its
            // line.
            (None | Some('"'), '\\') => _ = characters.next(),
            (None, '\'' | '"') => quote = Some(next),
            (None, '#') if text[..at].ends_with(char::is_whitespace) => _ = characters.find(|(_, next)| *next == '\n'),
            (Some(open), _) if open == next => quote = None,
            (None, _) if is_end(&text[..at], &text[at..]) => return Ok(at),
            _ => {}
        }
    }
    Err(ShellParseError::Incomplete)
}

fn starts_with_word(text: &str, word: &str) -> bool {
    let after = text.strip_prefix(word).map(|rest| rest.chars().next().unwrap_or(' '));
    after.is_some_and(|next| next.is_whitespace() || ";|&<>)(".contains(next))
}

/// Whether `rest` begins with `word` at a position where a command can start.
fn is_keyword(mut before: &str, rest: &str, word: &str) -> bool {
    if !starts_with_word(rest, word) {
        return false;
    }
    before = before.trim_end_matches([' ', '\t']);
    let opener = ["then", "else", "do"]
        .iter()
        .find_map(|opener| before.strip_suffix(opener));
    opener
        .unwrap_or(before)
        .trim_end_matches([' ', '\t'])
        .ends_with([';', '\n', '&'])
}

/// Splits `text` before the first of these keywords that is not inside a nested `if`.
fn split_at_keyword<'t>(text: &'t str, words: &[&str]) -> Option<(&'t str, &'t str)> {
    let mut depth = 0;
    let at = find_unquoted(text, |before, rest| {
        depth += i32::from(is_keyword(before, rest, "if")) - i32::from(is_keyword(before, rest, "fi"));
        depth == 0 && words.iter().any(|word| is_keyword(before, rest, word))
    });
    Some(text.split_at(at.ok()?))
}

/// Parses an `if` statement, given the text between `if` and `fi`.
fn if_program(text: &str) -> Result<Program, ShellParseError> {
    let wrong = ShellParseError::Invalid("Write if COMMAND; then COMMANDS; else COMMANDS; fi.");
    let (condition, rest) = split_at_keyword(text, &["then"]).ok_or(wrong)?;
    // A keyword is recognised only after a separator, so add one in case a nested `if` follows `then`.
    let rest = format!(";{}", &rest["then".len()..]);
    let (then_part, other) = split_at_keyword(&rest, &["else", "elif"]).unwrap_or((&rest, ""));
    // An `elif` becomes a nested `if` in the `else` branch.
    let on_failure = match other.strip_prefix("elif") {
        Some(further) => Some(format!("if{further}fi")),
        None => other.strip_prefix("else").map(str::to_owned),
    };
    let branch = Branch {
        on_success: Some(then_part.to_owned()),
        on_failure,
        again: None,
    };
    Ok(Program::branching(condition, branch))
}

impl Parser<'_> {
    /// Consumes the text up to the `close` that matches an already consumed `open`, and returns it without that
    /// `close`. `is_delimiter(before, rest, word)` says whether `open` or `close` stands between `before` and `rest`.
    fn balanced(
        &mut self,
        open: &str,
        close: &str,
        is_delimiter: fn(&str, &str, &str) -> bool,
    ) -> Result<String, ShellParseError> {
        let text = self.ahead().collect::<String>();
        let mut depth = 1;
        let end = find_unquoted(&text, |before, rest| {
            depth += i32::from(is_delimiter(before, rest, open)) - i32::from(is_delimiter(before, rest, close));
            depth == 0
        })?;
        self.skip(text[..end].chars().count() + close.len());
        Ok(text[..end].to_owned())
    }

    /// Consumes and returns the text up to the `)` that matches an already consumed `(`.
    pub(super) fn until_bracket(&mut self) -> Result<String, ShellParseError> {
        self.balanced("(", ")", |_, rest, bracket| rest.starts_with(bracket))
    }

    /// The text up to the keyword that closes a block. A keyword counts only in the position of a command.
    fn until_keyword(&mut self, open: &str, close: &str) -> Result<String, ShellParseError> {
        self.balanced(open, close, is_keyword)
    }

    pub(super) fn take_keyword(&mut self, word: &str) -> bool {
        starts_with_word(&self.ahead().take(word.len() + 1).collect::<String>(), word) && self.take(word)
    }

    /// Parses a loop, an `if` or commands in brackets, if one of them comes next.
    pub(super) fn block(&mut self) -> Result<Option<Program>, ShellParseError> {
        if self.take("(") {
            return Ok(Some(Program::once(&self.until_bracket()?)));
        }
        if self.take_keyword("{") {
            return Ok(Some(Program::once(&self.until_keyword("{", "}")?)));
        }
        if self.take_keyword("if") {
            return if_program(&self.until_keyword("if", "fi")?).map(Some);
        }

        let Some(kind) = ["for", "while", "until"]
            .into_iter()
            .find(|word| self.take_keyword(word))
        else {
            return Ok(None);
        };
        // A `while` or `until` loop usually has a command as its condition. `while true`, `while read` and `for` are
        // handled below.
        if kind != "for"
            && let Some(program) = self.loop_with_condition(kind == "while")?
        {
            return Ok(Some(program));
        }
        let head = self.loop_head()?;
        let body = self.until_keyword("do", "done")?;
        // The usual `IFS=` before `read` is ignored.
        let words: Vec<&str> = head
            .iter()
            .map(String::as_str)
            .filter(|word| !word.starts_with("IFS="))
            .collect();
        Ok(Some(match (kind, &words[..]) {
            ("for", [_, "in", values @ ..]) if values.len() > MAX_NUMBERS => {
                return Err(ShellParseError::Invalid(
                    "A loop can have 10,000 rounds. kafka-producer-perf-test sends more.",
                ));
            }
            ("for", [_, "in", values @ ..]) => {
                let variable = &head[..1];
                Program::for_each(variable, values.iter().copied(), &body)
            }
            ("while", ["true" | ":"]) => Program::forever(&body),
            ("while", ["read", "-r", names @ ..] | ["read", names @ ..]) if !names.is_empty() => Program {
                reads: names.iter().map(|name| (*name).to_owned()).collect(),
                ..Program::once(&body)
            },
            _ => return Err(LOOPS),
        }))
    }

    /// Parses the rest of a `while COMMAND` or `until COMMAND` loop. Returns `None` for `while read` and `while true`,
    /// which the caller handles.
    fn loop_with_condition(&mut self, is_while: bool) -> Result<Option<Program>, ShellParseError> {
        let text: String = self.ahead().collect();
        let condition = &text[..find_unquoted(&text, |before, rest| is_keyword(before, rest, "do"))?];
        let start = condition.trim().trim_end_matches(';').trim_end();
        // `IFS=` may precede `read`, and the caller rejects arithmetic in `((`.
        if matches!(start, "true" | ":") || ["read ", "IFS=", "(("].iter().any(|word| start.starts_with(word)) {
            return Ok(None);
        }
        self.skip(condition.chars().count() + "do".len());
        let body = self.until_keyword("do", "done")?;
        // `while` runs its body if the condition succeeds, and `until` if it fails. Then the condition runs again.
        let branch = Branch {
            on_success: is_while.then(|| body.clone()),
            on_failure: (!is_while).then_some(body),
            again: Some(condition.to_owned()),
        };
        Ok(Some(Program::branching(condition, branch)))
    }

    /// Parses the words of a loop header, up to a `do` that follows a `;` or a line break. Splits unquoted variables
    /// into words, and expands ranges. Returns an empty list if the header contains an operator.
    fn loop_head(&mut self) -> Result<Vec<String>, ShellParseError> {
        let mut words = Vec::new();
        let splits_variables = true;
        let mut has_operator = false;
        let mut has_separator = false;
        loop {
            self.skip_spaces()?;
            // `rest` is reversed, so its last character is the next one.
            let next = *self.rest.last().ok_or(ShellParseError::Incomplete)?;
            match next {
                ';' | '\n' => {
                    has_separator = true;
                    self.rest.pop();
                }
                '|' | '&' | '<' | '>' => {
                    has_operator = true;
                    self.rest.pop();
                }
                _ if has_separator && self.take_keyword("do") => {
                    return Ok(if has_operator { Vec::new() } else { words });
                }
                // The caller rejects more than `MAX_NUMBERS` values after `NAME in`, so further words need not be kept.
                _ if words.len() > MAX_NUMBERS + 2 => _ = self.read_words(splits_variables)?,
                _ => words.extend(self.read_words(splits_variables)?.into_iter().flat_map(expand_range)),
            }
        }
    }
}

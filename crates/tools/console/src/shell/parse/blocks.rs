//! Parses loops, `if` and commands in brackets. Their bodies are kept as text, because variables must be expanded each
//! time they run.

use super::{Parser, ShellParseError};
use crate::shell::program::Read;
use crate::shell::{Branch, MAX_NUMBERS, Program, is_name, pattern};
use regex_lite::Regex;
use std::sync::LazyLock;

const LOOPS: &str =
    "This terminal has three loops: for NAME in WORDS, while COMMAND, and until COMMAND. Each has do … done after it.";
/// Commands of Bash that change the course of a script or its variables. It would go wrong if one of them only failed.
const MISSING: &str = "break continue return local declare typeset readonly let eval trap shift read mapfile coproc";
/// The words that belong to a block, and cannot begin one.
const INNER_KEYWORDS: &str = "then elif else fi do done esac }";

/// Matches the definition of a function, up to its body.
static FUNCTION: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"^(function\s+[\w.:-]+(\s*\(\s*\))?|[\w.:-]+ *\( *\))\s*"));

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
        .ends_with([';', '\n', '&', '|', '('])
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
    let wrong = ShellParseError::Invalid("Write if COMMAND; then COMMANDS; else COMMANDS; fi.".to_owned());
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

    /// Parses the commands in the brackets that come next.
    pub(super) fn subshell(&mut self) -> Result<Program, ShellParseError> {
        if self.is_next("((") {
            self.refuse("((…)). Write i=$((i + 1)), or [ $i -lt 3 ]");
        }
        self.take("(");
        let commands = self.until_bracket()?;
        self.check_inner(&commands);
        Ok(Program::once(&commands))
    }

    /// Parses a loop, an `if` or commands in braces, if one of them comes next. Refuses Bash's other compound commands.
    pub(super) fn block(&mut self) -> Result<Option<Program>, ShellParseError> {
        let start: String = self.ahead().take(100).collect();
        if let Some(head) = FUNCTION.find(&start) {
            // The body is parsed as the next command, so that all its lines are refused, too.
            self.refuse("functions. An alias or a file can hold a command");
            self.skip(head.as_str().chars().count());
            return if self.rest.is_empty() {
                Err(ShellParseError::Incomplete)
            } else {
                self.block()
            };
        }
        if let Some(name) = MISSING.split(' ').find(|name| starts_with_word(&start, name)) {
            self.refuse(&format!("command {name}"));
        } else if let Some(word) = INNER_KEYWORDS.split(' ').find(|word| starts_with_word(&start, word)) {
            self.refusal
                .get_or_insert(format!("No block is open here that {word} could belong to."));
        }

        let program = if self.take_keyword("case") {
            self.refuse("case. Write if … elif … fi");
            Program::once(&self.until_keyword("case", "esac")?)
        } else if self.take_keyword("{") {
            Program::once(&self.until_keyword("{", "}")?)
        } else if self.take_keyword("if") {
            if_program(&self.until_keyword("if", "fi")?)?
        } else if let Some(kind) = ["for", "while", "until", "select"]
            .into_iter()
            .find(|word| self.take_keyword(word))
        {
            self.loop_of(kind)?
        } else {
            return Ok(None);
        };
        program.texts().for_each(|text| self.check_inner(text));
        Ok(Some(program))
    }

    /// Parses the rest of a loop that begins with the keyword `kind`.
    fn loop_of(&mut self, kind: &str) -> Result<Program, ShellParseError> {
        // A `while` or `until` loop usually has a command as its condition. `while true`, `while read` and `for` are
        // handled below.
        if matches!(kind, "while" | "until")
            && let Some(program) = self.loop_with_condition(kind == "while")?
        {
            return Ok(program);
        }
        let head = self.loop_head()?;
        let body = self.until_keyword("do", "done")?;
        let words = Vec::from_iter(head.iter().map(String::as_str));
        let (keeps_spaces, words) = match &words[..] {
            ["IFS=", rest @ ..] => (true, rest),
            all => (false, all),
        };
        match (kind, words) {
            ("for", [_, "in", values @ ..]) if values.len() > MAX_NUMBERS => {
                self.refuse("loop of more than 10,000 rounds. kafka-producer-perf-test sends more records");
            }
            // The words may come from a `$(…)` that has not run yet.
            ("for", [_, "in"]) => self.check_inner(&body),
            ("for", [name, "in", values @ ..]) => {
                let rounds = values
                    .iter()
                    .map(|value| vec![((*name).to_owned(), (*value).to_owned())]);
                return Ok(Program::for_each(rounds, &body));
            }
            ("while", ["true" | ":"]) => return Ok(Program::forever(&body)),
            ("while", ["read", "-r", names @ ..] | ["read", names @ ..])
                if names.first().is_some_and(|name| is_name(name)) =>
            {
                let names = names.iter().map(|name| (*name).to_owned()).collect();
                return Ok(Program {
                    reads: Some(Read {
                        names,
                        keeps_spaces,
                        is_raw: words[1] == "-r",
                    }),
                    ..Program::once(&body)
                });
            }
            ("while", [first, ..]) if first.starts_with("IFS=") => self.refuse("IFS. cut -d splits a line"),
            // This says more than a refusal of the brackets in `for ((…))`.
            _ => self.refusal = Some(LOOPS.to_owned()),
        }
        Ok(Program::default())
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
    /// into words. Returns an empty list if the header contains an operator.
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
                _ => words.extend(self.read_words(splits_variables)?),
            }
        }
    }
}

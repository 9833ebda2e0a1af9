//! Reads one word: its quotes, its variables and its `$(…)`.

use super::{Parser, ShellParseError};
use crate::shell::arithmetic::{evaluate, is_expression, range};
use crate::shell::pasted::is_windows_path;
use crate::shell::printing::unescaped;
use crate::shell::{MAX_BYTES, assignment, pattern};
use regex_lite::Regex;
use std::sync::LazyLock;

static BRACES: LazyLock<Regex> = LazyLock::new(|| pattern(r"\{.*(,|\.\.).*\}"));

fn is_in_name(next: char) -> bool {
    next.is_ascii_alphanumeric() || next == '_'
}

impl Parser<'_> {
    fn add(&mut self, text: &str) -> Result<(), ShellParseError> {
        let word = self.word.get_or_insert_default();
        word.push_str(text);
        if word.len() > MAX_BYTES {
            return Err(ShellParseError::Invalid("A word can have 2 MB.".to_owned()));
        }
        Ok(())
    }

    /// Returns the length in characters of a placeholder such as `<broker-host>`, if one comes next. A placeholder is
    /// not a redirection.
    pub(super) fn placeholder_length(&self) -> Option<usize> {
        if !self.is_next("<") {
            return None;
        }
        let is_inside = |next: &char| next.is_alphanumeric() || "_-:, ".contains(*next);
        let inside: String = self.ahead().skip(1).take_while(is_inside).collect();
        // `<in 2>errors` and `< in >out` are redirections.
        let is_name = !inside.contains(' ') || inside.trim_matches(|next: char| !next.is_alphabetic()) == inside;
        let length = inside.chars().count();
        (length > 0 && is_name && self.ahead().nth(length + 1) == Some('>')).then_some(length + 2)
    }

    /// Reads up to the next space or operator. With `splits`, an unquoted variable can expand to several words, or to
    /// none.
    pub(super) fn read_words(&mut self, splits: bool) -> Result<Vec<String>, ShellParseError> {
        // The backslashes of a Windows path escape nothing. The start of the word is enough to recognise one.
        let word_start: String = self
            .ahead()
            .take_while(|next| !next.is_whitespace())
            .take(300)
            .collect();
        let has_escapes = !is_windows_path(&word_start);
        // The kind of the open quote, and the characters that close it. Blogs use typographic quotes.
        let mut quote: Option<(char, &str)> = None;
        // The characters that can be syntax, with `"` in place of each quoted one.
        let mut bare = String::new();
        loop {
            // A placeholder such as `<broker-host>` is part of the word, and not a redirection.
            if quote.is_none()
                && let Some(length) = self.placeholder_length()
            {
                self.add(&self.ahead().take(length).collect::<String>())?;
                self.skip(length);
                continue;
            }
            let is_in_word = |next: &mut char| quote.is_some() || !(next.is_whitespace() || "|;&<>".contains(*next));
            let Some(next) = self.rest.pop_if(is_in_word) else {
                break;
            };
            bare.push(if quote.is_none() { next } else { '"' });
            match (quote.map(|(kind, _)| kind), next) {
                (None, '\'' | '"' | '‘' | '“' | '”') => {
                    quote = Some(match next {
                        '\'' => ('\'', "'"),
                        '"' => ('"', "\""),
                        '‘' => ('\'', "’'"),
                        _ => ('"', "“”″\""),
                    });
                    // Empty quotes still make a word.
                    self.add("")?;
                }
                _ if quote.is_some_and(|(_, ends)| ends.contains(next)) => quote = None,
                // A backslash escapes the next character, or joins two lines. In double quotes it stays, unless that
                // character is special there.
                (None | Some('"'), '\\') if has_escapes => match self.rest.pop().ok_or(ShellParseError::Incomplete)? {
                    '\n' => {}
                    kept if quote.is_some() && !"\"$\\`".contains(kept) => self.add(&format!("\\{kept}"))?,
                    escaped => self.add(&escaped.to_string())?,
                },
                // Bash's `$'…'` is a quote with escapes.
                (None, '$') if self.take("'") => {
                    let text = self.take_until('\'')?;
                    match unescaped(&text) {
                        Ok(text) => self.add(&text)?,
                        Err(why) => _ = self.refusal.get_or_insert(why),
                    }
                }
                (None, '~')
                    if assignment(&bare).map_or(&*bare, |(_, value)| value) == "~"
                        && self.ahead().next().is_none_or(|next| "/ \n;".contains(next)) =>
                {
                    self.add(self.session.variables.get("HOME").map_or("~", String::as_str))?;
                }
                // A variable or a command substitution. cmd.exe writes a variable as `%NAME%`.
                (None | Some('"'), '$' | '`' | '%') => {
                    let value = self.value_after(next)?;
                    if quote.is_some() || !splits {
                        self.add(&value)?;
                        continue;
                    }
                    for (index, part) in value.split(char::is_whitespace).enumerate() {
                        // A space in the value ends the current word.
                        if index > 0 {
                            self.words.extend(self.word.take());
                        }
                        if !part.is_empty() {
                            self.add(part)?;
                        }
                    }
                }
                // Any other character is part of the word.
                _ => self.add(next.encode_utf8(&mut [0; 4]))?,
            }
        }
        self.words.extend(self.word.take());
        if quote.is_some() {
            return Err(ShellParseError::Incomplete);
        }
        self.read_syntax(&bare, splits);
        Ok(std::mem::take(&mut self.words))
    }

    /// Expands or refuses the syntax in the word that was just read. `bare` has its unquoted characters.
    fn read_syntax(&mut self, bare: &str, splits: bool) {
        let is_descriptor = bare.parse::<u8>().is_ok() && (self.is_next(">") || self.is_next("<"));
        if bare.contains(['(', ')']) {
            self.refuse("arrays, and no brackets among the words of a command");
        } else if is_descriptor {
            self.refuse(&format!("redirection of the file descriptor {bare}"));
        } else if BRACES.is_match(bare) {
            match range(bare) {
                Some(numbers) if splits => self.words = numbers,
                _ => self.refuse("brace expansion but a range such as {1..10}, of up to 10,000 numbers"),
            }
        } else if splits && bare.contains(['*', '?', '[']) && self.words.iter().any(|word| self.may_match_file(word)) {
            self.refuse("filename expansion with *, ? or […]. Name each file, or put the word in quotes");
        }
    }

    /// Whether the text before and behind the wildcards of a word fits a file. Bash leaves any other word as it is.
    fn may_match_file(&self, word: &str) -> bool {
        let (Some((start, _)), Some((_, end))) = (word.split_once(['*', '?', '[']), word.rsplit_once(['*', '?', ']']))
        else {
            return false;
        };
        self.session
            .files
            .keys()
            .any(|name| name.starts_with(start) && name.ends_with(end))
    }

    /// Expands the variables in a here-document. Discards the parser's remaining input.
    pub(super) fn expand(&mut self, text: &str) -> Result<String, ShellParseError> {
        // The input is kept in reverse, so that `pop` gives the next character.
        self.rest = text.chars().rev().collect();
        self.word = Some(String::new());
        while let Some(next) = self.rest.pop() {
            let part = match next {
                '\\' if self.take("\n") => String::new(),
                '\\' if let Some(escaped) = self.rest.pop_if(|next| "$`\\".contains(*next)) => escaped.to_string(),
                '$' | '`' => self.value_after(next).map_err(|why| match why {
                    ShellParseError::Incomplete => ShellParseError::Invalid(
                        "A bracket or a backtick is not closed in the here-document.".to_owned(),
                    ),
                    other => other,
                })?,
                _ => next.to_string(),
            };
            self.add(&part)?;
        }
        Ok(self.word.take().unwrap_or_default())
    }

    fn take_until(&mut self, end: char) -> Result<String, ShellParseError> {
        let length = self
            .ahead()
            .position(|next| next == end)
            .ok_or(ShellParseError::Incomplete)?;
        let text = self.ahead().take(length).collect();
        self.skip(length + 1);
        Ok(text)
    }

    /// Parses the expansion that starts with `mark` (`$`, a backtick, or the `%` of cmd.exe), and returns its value.
    fn value_after(&mut self, mark: char) -> Result<String, ShellParseError> {
        if mark == '`' {
            let commands = self.take_until('`')?;
            return self.output_of(commands);
        }
        if mark == '%' {
            // `%NAME%` is expanded only if the variable is set. Any other `%` is literal, as in `%s%d`.
            let name: String = self.ahead().take_while(|next| is_in_name(*next)).collect();
            if name.len() > 1
                && let Some(value) = self.session.variables.get(&name)
                && self.take(&format!("{name}%"))
            {
                return Ok(value.clone());
            }
            return Ok("%".to_owned());
        }
        // The mark is `$`. It starts arithmetic, a command substitution or a variable.
        if self.take("((") {
            let expression = self.until_bracket()?;
            // A check of the syntax does not know yet which values the variables will have.
            let value = match self.outputs {
                Some(_) => evaluate(&expression, &self.session.variables),
                None => is_expression(&expression).then_some(0),
            };
            if !self.take(")") || value.is_none() {
                self.refuse(&format!(
                    "$(({expression})). It takes decimal whole numbers and variables, with + - * / % between them"
                ));
            }
            return Ok(value.unwrap_or_default().to_string());
        }
        if self.take("(") {
            let commands = self.until_bracket()?;
            return self.output_of(commands);
        }
        self.variable()
    }

    fn output_of(&mut self, commands: String) -> Result<String, ShellParseError> {
        self.check_inner(&commands);
        match &mut self.outputs {
            None => Ok(String::new()),
            Some(outputs) => outputs
                .split_off_first()
                .cloned()
                .ok_or(ShellParseError::NeedsSubstitution {
                    commands,
                    is_after_pipe: self.is_after_pipe,
                }),
        }
    }

    /// Parses the variable after a `$`, and returns its value. An unset one is empty, and is added to `unset`.
    fn variable(&mut self) -> Result<String, ShellParseError> {
        if let Some(&special) = self.rest.last()
            && (special.is_ascii_digit() || "@*#$!-[".contains(special))
        {
            self.refuse(&format!("${special}"));
        }
        let has_braces = self.take("{");
        // PowerShell writes `$env:NAME`.
        self.take("env:");
        // The name is either `?` alone, as in `$?`, or a run of letters, digits and underscores.
        let mut name: String = self.rest.pop_if(|next| *next == '?').into_iter().collect();
        while let Some(next) = self.rest.pop_if(|next| name != "?" && is_in_name(*next)) {
            name.push(next);
        }
        let mut value = self.session.variables.get(&name).cloned();
        if has_braces {
            let operation = self.take_until('}')?;
            match operation.strip_prefix(":-") {
                Some(default) if !default.contains(['$', '`', '"', '\'', '\\', '~']) => {
                    value = value.filter(|value| !value.is_empty()).or(Some(default.to_owned()));
                }
                None if operation.is_empty() && name.starts_with(|first: char| !first.is_ascii_digit()) => {}
                _ => self.refuse(&format!("${{{name}{operation}}}, only ${{NAME}} and ${{NAME:-TEXT}}")),
            }
        }
        // A `$` without a name is literal.
        if name.is_empty() {
            return Ok("$".to_owned());
        }
        if value.is_none() {
            self.unset.push(name);
        }
        Ok(value.unwrap_or_default())
    }
}

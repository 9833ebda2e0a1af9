//! Reads one word: its quotes, its variables and its `$(…)`.

use super::{Parser, ShellParseError};
use crate::shell::MAX_BYTES;
use crate::shell::arithmetic::evaluate;
use crate::shell::pasted::is_windows_path;

fn is_in_name(next: char) -> bool {
    next.is_ascii_alphanumeric() || next == '_'
}

impl Parser<'_> {
    fn add(&mut self, text: &str) -> Result<(), ShellParseError> {
        let word = self.word.get_or_insert_default();
        word.push_str(text);
        if word.len() > MAX_BYTES {
            return Err(ShellParseError::Invalid("A word can have 2 MB."));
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
                    self.add(&text.replace("\\n", "\n").replace("\\t", "\t"))?;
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
        let words = std::mem::take(&mut self.words);
        if quote.is_some() {
            return Err(ShellParseError::Incomplete);
        }
        Ok(words)
    }

    /// Expands the variables in a here-document. Discards the parser's remaining input.
    pub(super) fn expand(&mut self, text: &str) -> Result<String, ShellParseError> {
        // The input is kept in reverse, so that `pop` gives the next character.
        self.rest = text.chars().rev().collect();
        self.word = Some(String::new());
        while let Some(next) = self.rest.pop() {
            let part = match next {
                '\\' if self.take("$") => "$".to_owned(),
                '$' => self.value_after(next).map_err(|why| match why {
                    ShellParseError::Incomplete => {
                        ShellParseError::Invalid("A bracket is not closed in the here-document.")
                    }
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
            // `%NAME%` is expanded only if the variable is set. Any other `%` is literal.
            let name: String = self.ahead().take_while(|next| is_in_name(*next)).collect();
            if let Some(value) = self.variables.get(&name)
                && self.take(&format!("{name}%"))
            {
                return Ok(value.clone());
            }
            return Ok("%".to_owned());
        }
        // The mark is `$`. It starts arithmetic, a command substitution or a variable.
        if self.take("((") {
            let expression = self.until_bracket()?;
            if let Some(value) = evaluate(&expression, self.variables)
                && self.take(")")
            {
                return Ok(value.to_string());
            }
            return Err(ShellParseError::Invalid(
                "$((…)) takes whole numbers and variables, with + - * / % between them.",
            ));
        }
        if self.take("(") {
            let commands = self.until_bracket()?;
            return self.output_of(commands);
        }
        self.variable()
    }

    fn output_of(&mut self, commands: String) -> Result<String, ShellParseError> {
        match &mut self.outputs {
            None => Ok(String::new()),
            Some(outputs) => outputs
                .split_off_first()
                .cloned()
                .ok_or(ShellParseError::NeedsSubstitution(commands)),
        }
    }

    /// Parses the variable after a `$`, and returns its value. An unset one is empty, and is added to `unset`.
    fn variable(&mut self) -> Result<String, ShellParseError> {
        let has_braces = self.take("{");
        // PowerShell writes `$env:NAME`.
        self.take("env:");
        // The name is either `?` alone, as in `$?`, or a run of letters, digits and underscores.
        let mut name: String = self.rest.pop_if(|next| *next == '?').into_iter().collect();
        while let Some(next) = self.rest.pop_if(|next| name != "?" && is_in_name(*next)) {
            name.push(next);
        }
        let mut value = self.variables.get(&name).cloned();
        // `${NAME:-default}` and `${NAME:=default}` give the default if the variable is unset or empty.
        if has_braces && (self.take(":-") || self.take(":=")) {
            let default = self.take_until('}')?;
            value = value.filter(|value| !value.is_empty()).or(Some(default));
        } else if has_braces && !self.take("}") {
            return Err(ShellParseError::Invalid("A } is missing after the name of a variable."));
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

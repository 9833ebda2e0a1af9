//! Parses a command line: quotes, variables, pipes, redirections, here-documents and loops. Existing libraries either
//! only split words or are whole shells.
//!
//! **Invariant:** syntax means what it means in Bash, or is refused by name.

mod blocks;
mod words;

use super::printing::formatted;
use super::{MAX_DEPTH, Program, Session};

/// One command of a pipeline.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Stage {
    pub(crate) words: Vec<String>,
    /// A compound command, such as a loop or commands in brackets. If this is set, `words` is empty.
    pub(crate) block: Option<Program>,
    /// The file that standard input is redirected from (`< FILE`).
    pub(crate) from: Option<String>,
    /// The text of a here-document (`<<END`) or a here-string (`<<<`).
    pub(crate) here: Option<String>,
    /// Where standard output is redirected to, and whether to append (`>>`).
    pub(crate) to: Option<(Target, bool)>,
    /// Where standard error is redirected to, and whether to append (`2>>`).
    pub(crate) errors_to: Option<(Target, bool)>,
    /// Whether the command runs in a subshell, as in a pipeline or in brackets.
    pub(crate) is_subshell: bool,
    /// Whether the command is followed by `&`.
    pub(crate) is_background: bool,
    /// Whether the pipeline that starts with this command is negated with `!`.
    pub(crate) is_negated: bool,
    /// The unset variables that the command refers to.
    pub(crate) unset: Vec<String>,
}

/// The target of a redirection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Target {
    File(String),
    /// Standard output for `2>&1`, and standard error for `>&2`.
    OtherStream,
}

impl Stage {
    fn is_empty(&self) -> bool {
        self.words.is_empty() && self.block.is_none()
    }
}

/// The condition for running the next pipeline: `;`, `&&` or `||`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ListOperator {
    Always,
    IfSuccess,
    IfFailure,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ShellParseError {
    /// A quote, a here-document, a loop or a `\` continues on the next line.
    Incomplete,
    /// The commands in a `$(…)` must run first, because parsing needs their output.
    NeedsSubstitution {
        commands: String,
        is_after_pipe: bool,
    },
    Invalid(String),
}

impl ShellParseError {
    /// Returns why a text that has no further lines cannot run.
    pub(crate) fn reason(self) -> String {
        match self {
            Self::Invalid(why) => why,
            Self::Incomplete | Self::NeedsSubstitution { .. } => "The command is not complete.".to_owned(),
        }
    }
}

struct Parser<'v> {
    /// The unparsed text in reverse order, so that `pop` gives the next character.
    rest: Vec<char>,
    session: &'v Session,
    /// The outputs for the remaining `$(…)` substitutions. With `None`, each one expands to nothing.
    outputs: Option<&'v [String]>,
    /// The completed words. The word being read is in `word`.
    words: Vec<String>,
    word: Option<String>,
    unset: Vec<String>,
    /// The first reason to refuse the text. Parsing continues, because the command may have more lines that must not run.
    refusal: Option<String>,
    /// The number of blocks and substitutions around the text.
    depth: usize,
    /// Whether a `|` has come.
    is_after_pipe: bool,
}

const OPERATORS: [&str; 20] = [
    "&&", "||", "|&", "|", ";", "\n", "<<<", "<<", "<", "2>>", "2>", "&>", ">&2", "1>&2", "1>>", "1>", ">>", ">", "#",
    "&",
];

/// Checks the syntax of all commands in `text`, also inside blocks and substitutions.
pub(crate) fn check(text: &str, session: &Session) -> Result<(), ShellParseError> {
    Parser::new(text, session, None).check()
}

/// Parses the first pipeline of `text`. Returns its commands, the condition for running the next pipeline, and the
/// remaining text. `outputs` holds the known outputs of its `$(…)` substitutions, in order. With `None`, only the
/// syntax is checked.
pub(crate) fn first_pipeline(
    text: &str,
    session: &Session,
    outputs: Option<&[String]>,
) -> Result<(Vec<Stage>, ListOperator, String), ShellParseError> {
    let mut parser = Parser::new(text, session, outputs);
    let (stages, list_operator) = parser.pipeline()?;
    // The line break after `&&` ends no command.
    let rest = parser.ahead().skip_while(|next| " \n".contains(*next)).collect();
    parser.finish()?;
    Ok((stages, list_operator, rest))
}

impl<'v> Parser<'v> {
    fn new(text: &str, session: &'v Session, outputs: Option<&'v [String]>) -> Self {
        Self {
            rest: text.chars().rev().collect(),
            session,
            outputs,
            words: Vec::new(),
            word: None,
            unset: Vec::new(),
            refusal: None,
            depth: 0,
            is_after_pipe: false,
        }
    }

    /// Refuses the text because it has `what`.
    fn refuse(&mut self, what: &str) {
        self.refusal
            .get_or_insert_with(|| format!("This terminal has no {what}."));
    }

    fn finish(self) -> Result<(), ShellParseError> {
        self.refusal.map_or(Ok(()), |why| Err(ShellParseError::Invalid(why)))
    }

    fn check(mut self) -> Result<(), ShellParseError> {
        while !self.rest.is_empty() {
            for stage in self.pipeline()?.0 {
                match &stage.words[..] {
                    [name, format, ..] if name == "printf" => {
                        self.refusal = self.refusal.or(formatted(format, &[]).err());
                    }
                    [name, .., last] if name == "[[" && last != "]]" => self.refuse("&& or || inside [[ … ]]"),
                    _ => {}
                }
            }
        }
        self.finish()
    }

    /// Checks the commands of a block or a substitution, unless the text is being parsed to run it.
    fn check_inner(&mut self, text: &str) {
        if self.outputs.is_some() {
            return;
        }
        if self.depth == MAX_DEPTH {
            return self.refuse("room for so many commands inside each other");
        }
        let mut inner = Parser::new(text, self.session, None);
        inner.depth = self.depth + 1;
        if let Err(error) = inner.check() {
            self.refusal.get_or_insert(error.reason());
        }
    }

    /// Parses the next pipeline. Also returns the condition for running the one after it.
    fn pipeline(&mut self) -> Result<(Vec<Stage>, ListOperator), ShellParseError> {
        // A stage is one command of the pipeline, with its redirections.
        let mut stages = Vec::new();
        let mut stage = Stage::default();
        let list_operator = loop {
            self.skip_spaces()?;
            self.refuse_process_substitution()?;
            // The `<` of a placeholder such as `<broker-host>` is not a redirection.
            let is_placeholder = self.placeholder_length().is_some();
            match OPERATORS
                .into_iter()
                .find(|operator| !is_placeholder && self.take(operator))
            {
                Some("&&") => break ListOperator::IfSuccess,
                Some("||") => break ListOperator::IfFailure,
                // A line break after `|` continues the pipeline.
                Some("\n") if stage.is_empty() && !stages.is_empty() => {}
                Some(";" | "\n") => break ListOperator::Always,
                // Skip a comment up to the end of its line.
                Some("#") => while self.rest.pop_if(|next| *next != '\n').is_some() {},
                // PowerShell has an `&` before a path in quotes.
                Some("&") if stage.is_empty() => {}
                Some("&") => {
                    stage.is_background = true;
                    break ListOperator::Always;
                }
                Some("|&") => self.refuse("|&, but 2>&1 | does the same"),
                Some("|") => {
                    self.is_after_pipe = true;
                    stage.is_subshell = true;
                    stages.push(std::mem::take(&mut stage));
                }
                Some("<<<") => stage.here = Some(self.one_word()? + "\n"),
                Some("<<") => stage.here = Some(self.here_document()?),
                Some("<") => stage.from = Some(self.one_word()?),
                Some("2>") if self.take("&1") => stage.errors_to = Some((Target::OtherStream, false)),
                Some(arrow @ ("2>" | "2>>")) => {
                    stage.errors_to = Some((Target::File(self.one_word()?), arrow == "2>>"));
                }
                Some(">&2" | "1>&2") => stage.to = Some((Target::OtherStream, false)),
                Some("&>") => {
                    stage.to = Some((Target::File(self.one_word()?), false));
                    stage.errors_to = Some((Target::OtherStream, false));
                }
                Some(arrow) => stage.to = Some((Target::File(self.one_word()?), arrow.ends_with(">>"))),
                // The text ends after a `|`.
                None if self.rest.is_empty() && stage.is_empty() && !stages.is_empty() => {
                    return Err(ShellParseError::Incomplete);
                }
                None if self.rest.is_empty() => break ListOperator::Always,
                None if stage.is_empty() && stages.is_empty() && self.take_keyword("!") => stage.is_negated ^= true,
                None if stage.is_empty() && self.is_next("(") => {
                    stage.block = Some(self.subshell()?);
                    stage.is_subshell = true;
                }
                None if stage.is_empty()
                    && let Some(block) = self.block()? =>
                {
                    stage.block = Some(block);
                }
                None => self.add_words_to(&mut stage)?,
            }
        };

        // `&&` and `||` need a command after them.
        if list_operator != ListOperator::Always && self.ahead().all(char::is_whitespace) {
            return Err(ShellParseError::Incomplete);
        }
        stage.is_subshell |= stage.is_background || !stages.is_empty();
        stages.push(stage);
        Ok((stages, list_operator))
    }

    fn ahead(&self) -> impl Iterator<Item = char> {
        self.rest.iter().rev().copied()
    }

    fn is_next(&self, text: &str) -> bool {
        self.ahead().take(text.len()).eq(text.chars())
    }

    /// Consumes the ASCII string `text` if it comes next, and returns whether it did.
    fn take(&mut self, text: &str) -> bool {
        let is_next = self.is_next(text);
        if is_next {
            self.skip(text.len());
        }
        is_next
    }

    fn skip(&mut self, characters: usize) {
        self.rest.truncate(self.rest.len().saturating_sub(characters));
    }

    /// Skips spaces and line continuations: `\`, the `^` of cmd.exe, and the backtick of PowerShell.
    fn skip_spaces(&mut self) -> Result<(), ShellParseError> {
        let is_space = |next: &char| *next != '\n' && next.is_whitespace();
        loop {
            while self.rest.pop_if(|next| is_space(next)).is_some() {}
            // `rest` is reversed, so its last character is the next one.
            let Some(mark @ ('\\' | '^' | '`')) = self.rest.last().copied() else {
                return Ok(());
            };
            let spaces = self.ahead().skip(1).take_while(is_space).count();
            let after = self.ahead().nth(1 + spaces);
            match after {
                None => return Err(ShellParseError::Incomplete),
                // Skip the mark, the spaces and the line break.
                Some('\n') => self.skip(spaces + 2),
                // A web page has joined the lines and left the backslash in.
                Some(_) if mark == '\\' && spaces > 0 => self.skip(1),
                Some(_) => return Ok(()),
            }
        }
    }

    fn refuse_process_substitution(&mut self) -> Result<(), ShellParseError> {
        if self.take("<(") || self.take(">(") {
            self.until_bracket()?;
            self.refuse("<(…) or >(…). Write the output to a file with COMMAND > FILE, and name that file");
        }
        Ok(())
    }

    fn one_word(&mut self) -> Result<String, ShellParseError> {
        self.skip_spaces()?;
        self.refuse_process_substitution()?;
        let word = self.read_words(false)?.pop();
        if word.is_none() {
            self.refusal.get_or_insert("A name is missing after < or >.".to_owned());
        }
        Ok(word.unwrap_or_default())
    }

    /// Reads the next word, expands it, and adds the resulting words to `stage`.
    fn add_words_to(&mut self, stage: &mut Stage) -> Result<(), ShellParseError> {
        // The start of the word as it is written, before expansion. Only its beginning matters.
        let raw: String = self
            .ahead()
            .take_while(|next| !next.is_whitespace())
            .take(100)
            .collect();
        // `NAME=VALUE` is an assignment only if nothing but `export` and other assignments come before it.
        let is_assignment = raw.contains('=') && stage.words.iter().all(|word| word.contains('=') || word == "export");
        match raw.split_once('=') {
            Some(("IFS", _)) if is_assignment => self.refuse("IFS. cut -d splits a line"),
            Some((name, _)) if is_assignment && name.ends_with('+') => self.refuse("+=. Write NAME=\"${NAME}TEXT\""),
            _ => {}
        }
        // The value of an assignment is not split at spaces.
        let mut words = self.read_words(!is_assignment)?;

        // A bootstrap address such as `$BROKERS` is empty if the variable is unset, as when a tutorial has set it on an
        // earlier page. Any host name works here, so the variable's name stands in for it.
        let follows_option = matches!(
            stage.words.last().map(String::as_str),
            Some("--bootstrap-server" | "-b")
        );
        let option_prefix = ["--bootstrap-server=", "bootstrap.servers="]
            .into_iter()
            .find(|start| raw.starts_with(start));
        let lacks_address = words.iter().all(|word| word.ends_with([':', '=']) || word.is_empty());
        if let Some(start) = option_prefix.or(follows_option.then_some(""))
            && lacks_address
            && let Some(name) = self.unset.drain(..).next()
        {
            words = vec![format!("{start}${name}:9092")];
        }
        stage.words.append(&mut words);
        stage.unset.append(&mut self.unset);
        Ok(())
    }

    /// Takes the lines of a here-document out of the text. They begin after the line of the command.
    fn here_document(&mut self) -> Result<String, ShellParseError> {
        let indent: &[char] = if self.take("-") { &['\t'] } else { &[] };
        self.skip_spaces()?;
        // A quoted delimiter turns off the expansion of variables.
        let is_literal = matches!(self.rest.last(), Some('\'' | '"' | '\\'));
        let delimiter = self.one_word()?;
        let rest: String = self.ahead().collect();
        // The command's line ends at the first line break that no backslash continues.
        let ends_line = |(line_end, _): &(usize, &str)| !rest[..*line_end].ends_with('\\');
        let (line_end, _) = rest
            .match_indices('\n')
            .find(ends_line)
            .ok_or(ShellParseError::Incomplete)?;
        let mut lines = rest[line_end + 1..].split_inclusive('\n');
        let mut text = String::new();
        loop {
            match lines.next().ok_or(ShellParseError::Incomplete)? {
                last if last.trim() == delimiter => break,
                next => text.push_str(next.trim_start_matches(indent)),
            }
        }
        let text = if is_literal { text } else { self.expand(&text)? };
        // Parsing continues with the rest of the command's line, and then the lines after the delimiter.
        self.rest = rest[..=line_end]
            .chars()
            .chain(lines.flat_map(str::chars))
            .rev()
            .collect();
        Ok(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(text: &str) -> Result<(Vec<Stage>, ListOperator, String), ShellParseError> {
        let mut session = Session::default();
        session.set_variable("K", "--server b:1");
        first_pipeline(text, &session, Some(&[]))
    }

    #[test]
    fn quotes_keep_a_word_together_and_a_variable_does_not() {
        let (stages, ..) = parsed("tool $K \"$K\" '$K' a=\" = \" \"\" $NONE ${K}x \\\n b\\ c \"\\t\" # d").unwrap();
        let words = [
            "tool",
            "--server",
            "b:1",
            "--server b:1",
            "$K",
            "a= = ",
            "",
            "--server",
            "b:1x",
            "b c",
            "\\t",
        ];
        assert_eq!(stages[0].words, words);
    }

    #[test]
    fn a_pipeline_ends_at_its_operator() {
        let (stages, then, rest) = parsed("a <in 2>&1|b >>out&& c").unwrap();
        assert_eq!(
            (stages[0].from.as_deref(), &stages[0].errors_to),
            (Some("in"), &Some((Target::OtherStream, false)))
        );
        assert_eq!(
            (&stages[1].to, then, &*rest),
            (
                &Some((Target::File("out".to_owned()), true)),
                ListOperator::IfSuccess,
                "c"
            )
        );
    }

    #[test]
    fn a_here_document_follows_its_line() {
        let (stages, _, rest) = parsed("cat <<'EOF' > m.json\n{ \"a\": 1 }\nEOF\nls").unwrap();
        assert_eq!((stages[0].here.as_deref(), &*rest), (Some("{ \"a\": 1 }\n"), "ls"));
        assert_eq!(stages[0].to, Some((Target::File("m.json".to_owned()), false)));
    }

    #[test]
    fn an_open_line_waits_for_the_next() {
        for text in [
            "echo 'a",
            "echo a \\",
            "cat <<EOF\na",
            "echo a |",
            "echo a ^",
            "echo a `",
            "for a in b; do c",
        ] {
            assert_eq!(parsed(text), Err(ShellParseError::Incomplete), "{text}");
        }
    }
}

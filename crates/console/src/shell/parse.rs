//! Reads a command line: quotes, variables, pipes, redirections and here-documents. The libraries for this either only
//! split words, or are whole shells.

use super::{Files, MOST_BYTES};

/// One command of a pipeline.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Stage {
    pub(crate) words: Vec<String>,
    /// `< FILE`.
    pub(crate) from: Option<String>,
    /// The text of `<<END` or `<<<`.
    pub(crate) here: Option<String>,
    /// `> FILE`, and whether it is `>>`.
    pub(crate) to: Option<(String, bool)>,
    /// `2> FILE`; `&1` for standard output.
    pub(crate) errors_to: Option<String>,
}

/// When the next pipeline runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Then {
    Always,
    IfSuccess,
    IfFailure,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Unparsed {
    /// A quote, a here-document or a `\` continues on the next line.
    Incomplete,
    Wrong(&'static str),
}

struct Parser<'v> {
    /// The rest of the text, backwards.
    rest: Vec<char>,
    variables: &'v Files,
    /// The words that are complete, and the one that is being read.
    words: Vec<String>,
    word: Option<String>,
}

/// Reads the first pipeline. Returns it, what follows it, and the rest of the text.
pub(crate) fn first_pipeline(text: &str, variables: &Files) -> Result<(Vec<Stage>, Then, String), Unparsed> {
    let mut parser = Parser {
        rest: text.chars().rev().collect(),
        variables,
        words: Vec::new(),
        word: None,
    };
    let (mut stages, mut stage) = (Vec::new(), Stage::default());
    let then = loop {
        parser.skip_spaces();
        let next = ["&&", "||", "|", ";", "\n", "<<<", "<<", "<", "2>", ">>", ">", "#", "&"];
        match next.into_iter().find(|operator| parser.take(operator)) {
            Some("&&") => break Then::IfSuccess,
            Some("||") => break Then::IfFailure,
            Some("\n") if stage.words.is_empty() && !stages.is_empty() => {}
            Some(";" | "\n") => break Then::Always,
            Some("#") => while parser.rest.pop_if(|next| *next != '\n').is_some() {},
            Some("&") => {
                return Err(Unparsed::Wrong(
                    "This terminal runs one command at a time: leave out the &.",
                ));
            }
            Some("|") => stages.push(std::mem::take(&mut stage)),
            Some("<<<") => stage.here = Some(parser.one_word()? + "\n"),
            Some("<<") => stage.here = Some(parser.here_document()?),
            Some("<") => stage.from = Some(parser.one_word()?),
            Some("2>") if parser.take("&1") => stage.errors_to = Some("&1".to_owned()),
            Some("2>") => stage.errors_to = Some(parser.one_word()?),
            Some(arrow) => stage.to = Some((parser.one_word()?, arrow == ">>")),
            None if parser.rest.is_empty() && stage.words.is_empty() && !stages.is_empty() => {
                return Err(Unparsed::Incomplete);
            }
            None if parser.rest.is_empty() => break Then::Always,
            None => {
                let is_assignment = stage.words.iter().all(|word| word.contains('=') || word == "export");
                stage.words.append(&mut parser.read_words(!is_assignment)?);
            }
        }
    };
    stages.push(stage);
    Ok((stages, then, parser.rest.into_iter().rev().collect()))
}

impl Parser<'_> {
    fn take(&mut self, text: &str) -> bool {
        let is_next = text.len() <= self.rest.len() && self.rest.iter().rev().zip(text.chars()).all(|(a, b)| *a == b);
        self.rest
            .truncate(self.rest.len() - if is_next { text.len() } else { 0 });
        is_next
    }

    fn skip_spaces(&mut self) {
        while self.take("\\\n") || self.rest.pop_if(|next| *next != '\n' && next.is_whitespace()).is_some() {}
    }

    fn one_word(&mut self) -> Result<String, Unparsed> {
        self.skip_spaces();
        let word = self.read_words(false)?.pop();
        word.ok_or(Unparsed::Wrong("A name is missing after < or >."))
    }

    fn add(&mut self, text: &str) -> Result<(), Unparsed> {
        let word = self.word.get_or_insert_default();
        word.push_str(text);
        let is_short = word.len() <= MOST_BYTES;
        is_short.then_some(()).ok_or(Unparsed::Wrong("A word can have 2 MB."))
    }

    /// Reads up to the next space or operator. A variable outside of quotes can give several words, or none.
    fn read_words(&mut self, splits: bool) -> Result<Vec<String>, Unparsed> {
        let mut quote = None;
        while let Some(next) = self
            .rest
            .pop_if(|next| quote.is_some() || !(next.is_whitespace() || "|;&<>".contains(*next)))
        {
            match (quote, next) {
                (None, '\'' | '"') => {
                    quote = Some(next);
                    self.add("")?;
                }
                (Some(open), _) if open == next => quote = None,
                (None | Some('"'), '\\') => match self.rest.pop().ok_or(Unparsed::Incomplete)? {
                    '\n' => {}
                    kept if quote.is_some() && !"\"$\\".contains(kept) => self.add(&format!("\\{kept}"))?,
                    escaped => self.add(&escaped.to_string())?,
                },
                (None | Some('"'), '$') => {
                    let value = self.variable()?;
                    if quote.is_some() || !splits {
                        self.add(&value)?;
                        continue;
                    }
                    for (place, part) in value.split(char::is_whitespace).enumerate() {
                        self.words.extend(self.word.take_if(|_| place > 0));
                        if !part.is_empty() {
                            self.add(part)?;
                        }
                    }
                }
                _ => self.add(next.encode_utf8(&mut [0; 4]))?,
            }
        }
        self.words.extend(self.word.take());
        quote.map_or(Ok(std::mem::take(&mut self.words)), |_| Err(Unparsed::Incomplete))
    }

    /// The value of the variable after a `$`.
    fn variable(&mut self) -> Result<String, Unparsed> {
        if self.take("(") {
            return Err(Unparsed::Wrong("This terminal has no $(…). Write the value itself."));
        }
        let has_braces = self.take("{");
        let mut name: String = self.rest.pop_if(|next| *next == '?').into_iter().collect();
        while let Some(next) = self
            .rest
            .pop_if(|next| name != "?" && (next.is_ascii_alphanumeric() || *next == '_'))
        {
            name.push(next);
        }
        if has_braces && !self.take("}") {
            return Err(Unparsed::Wrong("A } is missing after the name of a variable."));
        }
        let value = self.variables.get(&name).cloned();
        Ok(if name.is_empty() {
            "$".to_owned()
        } else {
            value.unwrap_or_default()
        })
    }

    /// Takes the lines of a here-document out of the text. They begin after the line of the command.
    fn here_document(&mut self) -> Result<String, Unparsed> {
        self.take("-");
        let end = self.one_word()?;
        let rest: String = self.rest.iter().rev().collect();
        let (line, after) = rest.split_once('\n').ok_or(Unparsed::Incomplete)?;
        let mut lines = after.split_inclusive('\n');
        let mut text = String::new();
        loop {
            match lines.next().ok_or(Unparsed::Incomplete)? {
                last if last.trim() == end => break,
                next => text.push_str(next),
            }
        }
        self.rest = format!("{line}\n{}", lines.collect::<String>()).chars().rev().collect();
        Ok(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(text: &str) -> Result<(Vec<Stage>, Then, String), Unparsed> {
        let mut variables = Files::new();
        variables.insert("K".to_owned(), "--server b:1".to_owned());
        first_pipeline(text, &variables)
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
            (stages[0].from.as_deref(), stages[0].errors_to.as_deref()),
            (Some("in"), Some("&1"))
        );
        assert_eq!(
            (&stages[1].to, then, &*rest),
            (&Some(("out".to_owned(), true)), Then::IfSuccess, " c")
        );
    }

    #[test]
    fn a_here_document_follows_its_line() {
        let (stages, _, rest) = parsed("cat <<'EOF' > m.json\n{ \"a\": 1 }\nEOF\nls").unwrap();
        assert_eq!((stages[0].here.as_deref(), &*rest), (Some("{ \"a\": 1 }\n"), "ls"));
        assert_eq!(stages[0].to, Some(("m.json".to_owned(), false)));
    }

    #[test]
    fn an_open_line_waits_for_the_next() {
        for text in ["echo 'a", "echo a \\", "cat <<EOF\na", "echo a |"] {
            assert_eq!(parsed(text), Err(Unparsed::Incomplete), "{text}");
        }
    }
}

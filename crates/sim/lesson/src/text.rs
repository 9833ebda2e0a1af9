//! Formatted text with `code`, *emphasis* and `[terms]`.

use std::fmt;

/// A paragraph of formatted text.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Text(pub Vec<Span>);

/// A part of a paragraph with a single format.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Span {
    /// Plain text.
    Text(String),
    /// `` `acks=all` ``: a name or a value of Kafka.
    Code(String),
    /// `*never*`: emphasized text.
    Emphasis(String),
    /// `[high watermark]`, or `[watermarks](high watermark)`: a term of the glossary.
    Term {
        /// The term in the glossary, in lower case.
        term: String,
        /// The text shown in the sentence.
        shown: String,
    },
}

/// A mistake in a text, with its position in bytes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct TextError {
    pub(crate) at: usize,
    pub(crate) message: String,
}

/// Checks that the glossary has a term. The error message suggests a similar one.
pub(crate) type CheckTerm<'a> = &'a dyn Fn(&str) -> Result<(), String>;

impl Text {
    /// Reads one paragraph. Line ends count as spaces, and a backslash escapes the next character.
    ///
    /// # Errors
    ///
    /// Returns all mistakes up to the first unclosed delimiter. The text after such a delimiter cannot be interpreted.
    pub(crate) fn parse(source: &str, check_term: CheckTerm) -> Result<Self, Vec<TextError>> {
        let mut parser = Parser {
            source,
            at: 0,
            spans: Vec::new(),
            plain: String::new(),
            errors: Vec::new(),
            check_term,
        };
        while let Some(c) = parser.peek() {
            let read = match c {
                '`' => parser.code(),
                '*' if parser.opens_emphasis() => parser.emphasis(),
                '[' => parser.term(),
                '\\' => {
                    parser.escaped();
                    Ok(())
                }
                c => {
                    parser.push(c);
                    Ok(())
                }
            };
            if let Err(error) = read {
                parser.errors.push(error);
                break;
            }
        }
        parser.flush();
        if parser.errors.is_empty() {
            Ok(Text(parser.spans))
        } else {
            Err(parser.errors)
        }
    }

    /// Reads paragraphs, which are separated by empty lines.
    ///
    /// # Errors
    ///
    /// Returns the mistakes of all paragraphs, as [`Text::parse`] does for one.
    pub(crate) fn parse_paragraphs(source: &str, check_term: CheckTerm) -> Result<Vec<Self>, Vec<TextError>> {
        let mut paragraphs = Vec::new();
        let mut errors = Vec::new();
        let mut paragraph_start = None;
        let mut at = 0;
        let mut end_paragraph = |paragraph_start: &mut Option<usize>, end: usize| {
            let Some(start) = paragraph_start.take() else { return };
            match Text::parse(source[start..end].trim_end(), check_term) {
                Ok(paragraph) => paragraphs.push(paragraph),
                Err(wrong) => errors.extend(wrong.into_iter().map(|e| TextError { at: e.at + start, ..e })),
            }
        };
        for line in source.split_inclusive('\n') {
            if line.trim().is_empty() {
                end_paragraph(&mut paragraph_start, at);
            } else {
                paragraph_start.get_or_insert(at + line.len() - line.trim_start().len());
            }
            at += line.len();
        }
        end_paragraph(&mut paragraph_start, source.len());
        if errors.is_empty() { Ok(paragraphs) } else { Err(errors) }
    }

    /// The glossary terms in the paragraph.
    pub fn terms(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter_map(|span| match span {
            Span::Term { term, .. } => Some(term.as_str()),
            _ => None,
        })
    }
}

/// Displays the text without formatting.
impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for span in &self.0 {
            match span {
                Span::Text(text) | Span::Code(text) | Span::Emphasis(text) => f.write_str(text)?,
                Span::Term { shown, .. } => f.write_str(shown)?,
            }
        }
        Ok(())
    }
}

struct Parser<'a> {
    source: &'a str,
    at: usize,
    spans: Vec<Span>,
    plain: String,
    errors: Vec<TextError>,
    check_term: CheckTerm<'a>,
}

impl Parser<'_> {
    fn peek(&self) -> Option<char> {
        self.source[self.at..].chars().next()
    }

    fn push(&mut self, c: char) {
        self.at += c.len_utf8();
        let begins = self.plain.is_empty() && self.spans.is_empty();
        if !c.is_whitespace() {
            self.plain.push(c);
        } else if !begins && !self.plain.ends_with(' ') {
            self.plain.push(' ');
        }
    }

    fn flush(&mut self) {
        if !self.plain.is_empty() {
            self.spans.push(Span::Text(std::mem::take(&mut self.plain)));
        }
    }

    fn escaped(&mut self) {
        self.at += 1;
        if let Some(c) = self.peek() {
            self.plain.push(c);
            self.at += c.len_utf8();
        }
    }

    /// Returns whether `*` begins an emphasis. In `2 * 3` it does not.
    fn opens_emphasis(&self) -> bool {
        self.source[self.at + 1..]
            .chars()
            .next()
            .is_some_and(|next| !next.is_whitespace())
    }

    /// Consumes the opening delimiter and the text up to `close`, and returns that text as one line. `what` names the
    /// construct in an error message.
    fn until(&mut self, close: char, what: &str) -> Result<String, TextError> {
        // The opening delimiter is one byte long.
        let start = self.at + 1;
        let Some(length) = self.source[start..].find(close) else {
            return Err(TextError {
                at: self.at,
                message: format!("this {what} has no closing {close}"),
            });
        };
        let inner = self.source[start..start + length]
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ");
        if inner.is_empty() {
            return Err(TextError {
                at: self.at,
                message: format!("this {what} is empty"),
            });
        }
        self.at = start + length + close.len_utf8();
        Ok(inner)
    }

    fn code(&mut self) -> Result<(), TextError> {
        let code = self.until('`', "code")?;
        self.flush();
        self.spans.push(Span::Code(code));
        Ok(())
    }

    fn emphasis(&mut self) -> Result<(), TextError> {
        let text = self.until('*', "emphasis")?;
        self.flush();
        self.spans.push(Span::Emphasis(text));
        Ok(())
    }

    /// Parses a glossary term, written as `[term]` or `[shown text](term)`.
    fn term(&mut self) -> Result<(), TextError> {
        let start = self.at;
        let shown = self.until(']', "term")?;
        let term = if self.peek() == Some('(') {
            self.until(')', "term")?
        } else {
            shown.clone()
        };
        let term = term.to_ascii_lowercase();
        if let Err(message) = (self.check_term)(&term) {
            self.errors.push(TextError { at: start, message });
        }
        self.flush();
        self.spans.push(Span::Term { term, shown });
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ANY: CheckTerm = &|_| Ok(());

    fn parse(source: &str) -> Vec<Span> {
        Text::parse(source, ANY).unwrap().0
    }

    #[test]
    fn marks_are_converted_to_spans() {
        let spans = parse("With `acks=all` it is *never* lost:\n the [Leader] waits for [watermarks](high watermark).");
        let expected = [
            Span::Text("With ".into()),
            Span::Code("acks=all".into()),
            Span::Text(" it is ".into()),
            Span::Emphasis("never".into()),
            Span::Text(" lost: the ".into()),
            Span::Term {
                term: "leader".into(),
                shown: "Leader".into(),
            },
            Span::Text(" waits for ".into()),
            Span::Term {
                term: "high watermark".into(),
                shown: "watermarks".into(),
            },
            Span::Text(".".into()),
        ];
        assert_eq!(spans, expected);
    }

    #[test]
    fn escaped_marks_are_plain_text() {
        assert_eq!(
            parse(r"2 * 3, \*not\* \[this\]"),
            [Span::Text("2 * 3, *not* [this]".into())]
        );
        assert_eq!(Text::parse("`a*b` and *c*", ANY).unwrap().to_string(), "a*b and c");
    }

    #[test]
    fn a_mark_that_is_not_closed_is_reported() {
        assert_eq!(Text::parse("so [high", ANY).unwrap_err()[0].at, 3);
        assert_eq!(
            Text::parse("`", ANY).unwrap_err()[0].message,
            "this code has no closing `"
        );
        assert_eq!(Text::parse("[ ]", ANY).unwrap_err()[0].message, "this term is empty");
    }

    #[test]
    fn all_unknown_terms_are_reported() {
        let errors = Text::parse_paragraphs("[one] and [two]\n\n[three] `open", &|term| Err(term.to_owned()));
        let told: Vec<(usize, String)> = errors.unwrap_err().into_iter().map(|e| (e.at, e.message)).collect();
        let expected = [
            (0, "one"),
            (10, "two"),
            (17, "three"),
            (25, "this code has no closing `"),
        ];
        assert_eq!(told, expected.map(|(at, message)| (at, message.to_owned())));
    }

    #[test]
    fn empty_lines_separate_paragraphs() {
        let paragraphs = Text::parse_paragraphs("\n one\n two\n\n \n three\n", ANY).unwrap();
        assert_eq!(
            paragraphs.iter().map(ToString::to_string).collect::<Vec<_>>(),
            ["one two", "three"]
        );
        assert_eq!(Text::parse_paragraphs("one\n\n two `x", ANY).unwrap_err()[0].at, 10);
    }
}

//! Recognises YAML by its form, and builds trees from the events of its parser.

use super::tree::{Tree, TreeContent};
use crate::read::Refusal;
use regex_lite::Regex;
use saphyr_parser::{Event, Parser, ScalarStyle};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::LazyLock;

const MAX_LEVELS: usize = 64;
/// The maximum size of the parsed YAML once all aliases are expanded: the bytes of all scalars, plus [`VALUE_WEIGHT`]
/// for each value.
const MAX_WEIGHT: usize = 24_000_000;
const VALUE_WEIGHT: usize = 32;
/// The maximum total number of bytes that are parsed again after repairs of the indentation.
const MAX_REPAIRED_BYTES: usize = 2_000_000;

/// Matches a token such as `@project.version@`. Maven replaces it before Spring reads the file, which is not valid YAML
/// until then.
static MAVEN_TOKEN: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"([:-] +)@[\w.-]+@").expect("a valid pattern"));

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// Some key has further keys below it.
    Nested,
    /// Only lines of `name: value`.
    Flat,
    Other,
}

#[derive(Debug)]
pub(super) enum YamlError {
    Broken { line: usize, is_indentation: bool },
    TooLarge { line: usize },
}

/// The key of a line such as `key: value`, and what follows it.
fn entry(line: &str) -> Option<(&str, &str)> {
    let line = line.trim();
    let (key, rest) = line.split_once(':')?;
    let is_key = !key.is_empty() && !key.contains([' ', '\t', '=']) && !key.starts_with('#');
    (is_key && (rest.is_empty() || rest.starts_with([' ', '\t']))).then(|| (key, rest.trim()))
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

pub(super) fn form(text: &str) -> Form {
    let mut lines = text
        .lines()
        .filter(|line| !line.trim().is_empty() && !line.trim().starts_with('#'))
        .peekable();
    let mut is_nested = false;
    let mut has_entries = false;
    let mut has_properties = false;
    while let Some(line) = lines.next() {
        let Some((key, rest)) = entry(line) else {
            has_properties |= line.contains('=');
            continue;
        };
        let is_below = |next: &&str| indentation(next) > indentation(line) || next.trim_start().starts_with("- ");
        let opens = rest.is_empty() || rest.starts_with(['&', '|', '>', '#']);
        is_nested |= key == "apiVersion" || rest.starts_with('{') || (opens && lines.peek().is_some_and(is_below));
        has_entries = true;
    }
    match (is_nested, has_entries && !has_properties) {
        (true, _) => Form::Nested,
        (_, true) => Form::Flat,
        _ => Form::Other,
    }
}

/// Whether a key shows that the text is one of the supported YAML formats, even if it cannot be parsed.
pub(super) fn has_known_key(text: &str) -> bool {
    const KEYS: [&str; 10] = [
        "spring",
        "services",
        "apiVersion",
        "micronaut",
        "quarkus",
        "mp",
        "kafka",
        "replicaCount",
        "image",
        "environment",
    ];
    let mut keys = text.lines().filter_map(entry);
    keys.any(|(key, _)| KEYS.contains(&key.split('.').next().unwrap_or(key)))
}

/// Parses a YAML text into its documents. Fails if the text is invalid, too large or nested too deeply.
pub(super) fn parse(text: &str) -> Result<Vec<Tree>, YamlError> {
    let mut text = match text.contains(" @") {
        true => MAVEN_TOKEN.replace_all(text, "$1$${maven}").into_owned(),
        false => text.to_owned(),
    };
    let first_error = match build(&text) {
        Ok(documents) => return Ok(documents),
        Err(error) => error,
    };
    // Compose, Kubernetes and Spring accept continuation lines of a quoted string or of `[…]` at any indentation. The
    // YAML standard does not, so such lines are indented further.
    let mut broken = first_error.badly_indented_line();
    for _ in 0..(MAX_REPAIRED_BYTES / text.len().max(1)).min(200) {
        let Some(start) = broken.and_then(|line| line_to_move(&text, line)) else {
            break;
        };
        text.insert_str(start, &" ".repeat(MAX_LEVELS));
        match build(&text) {
            Ok(documents) => return Ok(documents),
            Err(error) => broken = error.badly_indented_line(),
        }
    }
    Err(first_error)
}

/// Returns the byte offset of the line to indent for an error at `line`. For a quoted string, the parser reports the
/// line where the string starts.
fn line_to_move(text: &str, line: usize) -> Option<usize> {
    let mut lines = text.split_inclusive('\n');
    let mut start: usize = lines.by_ref().take(line.saturating_sub(1)).map(str::len).sum();
    let named = lines.next()?;
    let opens_quote = ['"', '\''].iter().any(|quote| named.matches(*quote).count() % 2 == 1);
    if opens_quote {
        let is_inside = |next: &&str| next.trim().is_empty() || indentation(next) > indentation(named);
        start += named.len() + lines.take_while(is_inside).map(str::len).sum::<usize>();
    }
    Some(start)
}

impl YamlError {
    fn badly_indented_line(&self) -> Option<usize> {
        match self {
            Self::Broken {
                line,
                is_indentation: true,
            } => Some(*line),
            _ => None,
        }
    }

    /// Turns the error into a refusal for the user. The parser's own message is left out, because it can quote a
    /// secret.
    pub(super) fn refusal(&self, text: &str) -> Refusal {
        let is_template = |line: &str| {
            let value = entry(line).map_or(line.trim_start_matches([' ', '-']), |(_, rest)| rest);
            value.starts_with("{{") || value.starts_with("{%")
        };
        match (self, text.lines().position(is_template)) {
            (Self::TooLarge { line }, _) => Refusal::new(format!(
                "This YAML is nested too deeply or repeats too much, at line {line}. Nothing of it was read."
            )),
            (_, Some(index)) => Refusal {
                reason: format!(
                    "This is a template, such as Helm has: line {} is not filled in yet. Paste its values, \
                     or what it gives.",
                    index + 1
                ),
                command: Some("helm template RELEASE CHART --values values.yaml".to_owned()),
            },
            (Self::Broken { line, .. }, None) => Refusal::new(format!(
                "This is not valid YAML: see line {line}. Nothing of it was read."
            )),
        }
    }
}

/// A parsed value, with the size and the nesting depth that an alias of it would add.
#[derive(Clone)]
struct Measured {
    tree: Tree,
    weight: usize,
    levels: usize,
}

/// A list or a map that is still being parsed.
struct OpenCollection {
    is_map: bool,
    anchor: usize,
    line: usize,
    children: Vec<Tree>,
    weight_before: usize,
    levels: usize,
}

fn build(text: &str) -> Result<Vec<Tree>, YamlError> {
    let mut documents = Vec::new();
    let mut open: Vec<OpenCollection> = Vec::new();
    let mut anchors: BTreeMap<usize, Measured> = BTreeMap::new();
    let mut weight = 0;
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| YamlError::Broken {
            line: error.marker().line(),
            is_indentation: error.info().contains("indentation"),
        })?;
        let line = span.start.line();
        let broken = |line| YamlError::Broken {
            line,
            is_indentation: false,
        };
        let is_map = matches!(event, Event::MappingStart(..));
        let (value, anchor) = match event {
            Event::MappingStart(anchor, _) | Event::SequenceStart(anchor, _) => {
                if open.len() >= MAX_LEVELS {
                    return Err(YamlError::TooLarge { line });
                }
                open.push(OpenCollection {
                    is_map,
                    anchor,
                    line,
                    children: Vec::new(),
                    weight_before: weight,
                    levels: 0,
                });
                weight += VALUE_WEIGHT;
                continue;
            }
            Event::MappingEnd | Event::SequenceEnd => {
                let done = open.pop().ok_or(broken(line))?;
                let content = match done.is_map {
                    true => map(&done.children).ok_or(broken(done.line))?,
                    false => TreeContent::List(done.children.into()),
                };
                let tree = Tree {
                    line: done.line,
                    content,
                };
                (
                    Measured {
                        tree,
                        weight: weight - done.weight_before,
                        levels: done.levels + 1,
                    },
                    done.anchor,
                )
            }
            Event::Scalar(text, style, anchor, _) => {
                let is_null = style == ScalarStyle::Plain && matches!(&*text, "" | "~" | "null");
                let content = if is_null {
                    TreeContent::Null
                } else {
                    TreeContent::Text(Rc::from(&*text))
                };
                weight += text.len() + VALUE_WEIGHT;
                let line = line + usize::from(matches!(style, ScalarStyle::Literal | ScalarStyle::Folded));
                (
                    Measured {
                        tree: Tree { line, content },
                        weight: text.len() + VALUE_WEIGHT,
                        levels: 0,
                    },
                    anchor,
                )
            }
            Event::Alias(anchor) => {
                let value = anchors.get(&anchor).cloned().ok_or(broken(line))?;
                weight += value.weight;
                (value, 0)
            }
            _ => continue,
        };
        if weight > MAX_WEIGHT || open.len() + value.levels > MAX_LEVELS {
            return Err(YamlError::TooLarge { line });
        }
        if anchor != 0 {
            anchors.insert(anchor, value.clone());
        }
        match open.last_mut() {
            Some(parent) => {
                parent.levels = parent.levels.max(value.levels);
                parent.children.push(value.tree);
            }
            None => documents.push(value.tree),
        }
    }
    Ok(documents)
}

/// Pairs keys with values, and applies the merge key `<<`. `None` if a key is no scalar, as in `{{ x }}`.
fn map(children: &[Tree]) -> Option<TreeContent> {
    let mut own = Vec::new();
    let mut merged = Vec::new();
    for entry in children.chunks_exact(2) {
        match entry[0].content {
            TreeContent::List(_) | TreeContent::Map(_) => return None,
            _ if entry[0].is("<<") => {
                merged.extend(
                    entry[1]
                        .entries()
                        .chain(entry[1].items().iter().flat_map(Tree::entries)),
                );
            }
            _ => own.push((entry[0].text(), &entry[1])),
        }
    }
    let mut keys: BTreeSet<&str> = own.iter().map(|(key, _)| *key).collect();
    merged.retain(|(key, _)| keys.insert(key));
    let entries = merged.into_iter().chain(own);
    Some(TreeContent::Map(
        entries.map(|(key, value)| (key.into(), value.clone())).collect(),
    ))
}

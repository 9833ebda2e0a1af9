//! A parsed YAML, JSON or HCL document. Each scalar is kept as the text that the file has.

use super::pair::Pair;
use std::rc::Rc;

/// The maximum length of a key path, in bytes. No relevant key is longer, and each pair stores its whole path, so this
/// bounds their memory.
const LONGEST_PATH: usize = 300;

/// A value in a parsed document, with its line number. A clone shares the content, so a YAML alias costs nothing.
#[derive(Debug, Clone, Default)]
pub(super) struct Tree {
    /// The line number, from 1, or 0 if the parser gives none.
    pub line: usize,
    pub content: TreeContent,
}

#[derive(Debug, Clone, Default)]
pub(super) enum TreeContent {
    #[default]
    Null,
    Text(Rc<str>),
    List(Rc<[Tree]>),
    Map(Rc<[(Rc<str>, Tree)]>),
}

impl Tree {
    pub(super) fn from_json(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok().as_ref().map(Self::from_json_value)
    }

    fn from_json_value(value: &serde_json::Value) -> Self {
        use serde_json::Value;
        let entry = |(key, value): (&String, _)| (key.as_str().into(), Self::from_json_value(value));
        let content = match value {
            Value::Null => TreeContent::Null,
            Value::String(text) => TreeContent::Text(text.as_str().into()),
            Value::Array(items) => TreeContent::List(items.iter().map(Self::from_json_value).collect()),
            Value::Object(entries) => TreeContent::Map(entries.iter().map(entry).collect()),
            other => TreeContent::Text(other.to_string().into()),
        };
        Self { line: 0, content }
    }

    /// Returns the value of `key`, or a null tree if there is none.
    pub(super) fn get(&self, key: &str) -> Tree {
        let entry = self.entries().rfind(|(known, _)| *known == key);
        entry.map(|(_, value)| value.clone()).unwrap_or_default()
    }

    /// Returns the value at a dotted path such as `spec.kafka.config`, or a null tree if there is none.
    pub(super) fn at(&self, path: &str) -> Tree {
        path.split_terminator('.').fold(self.clone(), |tree, key| tree.get(key))
    }

    /// This value, or the other if it is null.
    pub(super) fn or(self, other: Tree) -> Tree {
        if self.exists() { self } else { other }
    }

    pub(super) fn exists(&self) -> bool {
        !matches!(self.content, TreeContent::Null)
    }

    /// The text of a scalar. It is empty for anything else.
    pub(super) fn text(&self) -> &str {
        match &self.content {
            TreeContent::Text(text) => text,
            _ => "",
        }
    }

    pub(super) fn is(&self, text: &str) -> bool {
        self.text().eq_ignore_ascii_case(text)
    }

    pub(super) fn items(&self) -> &[Tree] {
        match &self.content {
            TreeContent::List(items) => items,
            _ => &[],
        }
    }

    pub(super) fn entries(&self) -> impl DoubleEndedIterator<Item = (&str, &Tree)> {
        let entries: &[_] = match &self.content {
            TreeContent::Map(entries) => entries,
            _ => &[],
        };
        entries.iter().map(|(key, value)| (&**key, value))
    }

    /// A scalar, or the scalars of a list with `separator` between them.
    pub(super) fn joined(&self, separator: &str) -> String {
        match &self.content {
            TreeContent::List(items) => items.iter().map(Tree::text).collect::<Vec<_>>().join(separator),
            _ => self.text().to_owned(),
        }
    }

    /// Flattens the tree into pairs of a dotted path and a scalar. A list of scalars becomes one comma-separated value.
    pub(super) fn pairs(&self) -> Vec<Pair> {
        let mut pairs = Vec::new();
        self.entries().for_each(|(key, value)| value.flatten(key, &mut pairs));
        pairs
    }

    fn flatten(&self, path: &str, pairs: &mut Vec<Pair>) {
        match &self.content {
            _ if path.len() > LONGEST_PATH => {}
            TreeContent::Map(entries) => {
                entries
                    .iter()
                    .for_each(|(key, value)| value.flatten(&format!("{path}.{key}"), pairs));
            }
            _ => pairs.push(Pair::new(path, &self.joined(","), self.line)),
        }
    }
}

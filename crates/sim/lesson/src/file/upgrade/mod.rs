//! Converts an older scenario, challenge or design file to today's form as it is read.
//!
//! An [`Upgrade`] is a list of edits. The reader applies them to the parsed file, and the editor to its draft. What has
//! a new form is converted silently. What no longer exists is left out, with a notice.
//!
//! **Invariant:** no other code knows an older form of a file, and a file in today's form gets no edit.

mod edit;
mod node;
mod settings;
mod step;

use super::error::{ScenarioError, ScenarioErrors, error_at, sort_by_position};
use super::error_collector::{ErrorCollector, ErrorReported};
use super::reader::{Table, parse_toml};
use crate::{FieldPath, MovedLesson, former};
use edit::Edit;
use node::Node;
use partitura_engine::setup::decimal::shorten;
use settings::Lateness;
use toml::Spanned;
use toml::de::DeValue;

/// The parts of a file that are left out as a whole if they use something that no longer exists: the name of the field
/// or its list, and the words for it in a notice.
const PARTS: [(&str, &str); 7] = [
    ("actions", "the action"),
    ("draw", "the detail"),
    ("shows", "the event"),
    ("expect", "the checkpoint with"),
    ("figure", "the figure with"),
    ("ask", "the question with"),
    ("control", "the control with"),
];

/// The edits that bring a file into today's form.
#[derive(Default)]
pub(crate) struct Upgrade {
    /// The edits, in the order in which they are applied.
    pub(crate) edits: Vec<Edit>,
    /// A notice for each part that is left out, in the order of the file.
    pub(crate) left_out: Vec<ScenarioError>,
}

impl Upgrade {
    /// Finds the edits for a file. There are none if it is not TOML.
    pub(crate) fn of_file(source: &str) -> Self {
        match parse_toml(source, &mut ErrorCollector::default()) {
            Ok(fields) => Self::find(source, &Spanned::new(0..0, DeValue::Table(fields))),
            Err(_) => Self::default(),
        }
    }

    fn find<'a>(source: &'a str, root: &'a Spanned<DeValue<'a>>) -> Self {
        let root = Node {
            path: FieldPath::default(),
            name: "",
            value: root,
        };
        let mut finder = EditFinder {
            source,
            upgrade: Self::default(),
            lateness: Vec::new(),
        };
        finder.visit(&root);
        finder.move_lateness_to_topics(&root);

        let mut upgrade = finder.upgrade;
        // Each list is edited from its end, so that the indexes in the paths stay valid.
        upgrade.edits.reverse();
        sort_by_position(&mut upgrade.left_out);
        upgrade
    }
}

/// Like [`read_file`](super::reader::read_file), but `read` gets the file in today's form, and the notices about what
/// was left out.
pub(crate) fn read_upgraded<T>(
    source: &str,
    what: &'static str,
    read: impl FnOnce(Table, Vec<ScenarioError>, &mut ErrorCollector) -> Result<T, ErrorReported>,
) -> Result<T, ScenarioErrors> {
    let mut errors = ErrorCollector::default();
    let result = parse_toml(source, &mut errors).and_then(|fields| {
        let root = Spanned::new(0..0, DeValue::Table(fields));
        let Upgrade { edits, left_out } = Upgrade::find(source, &root);
        let mut root = root.into_inner();
        for edit in &edits {
            edit.apply(&mut root);
        }
        let fields = root.as_table().expect("no edit replaces the root");
        read(Table::root(source, what, fields), left_out, &mut errors)
    });
    errors.end(result)
}

/// Walks through a file, and collects its edits. It must visit the entries of each list in their order.
struct EditFinder<'a> {
    source: &'a str,
    upgrade: Upgrade,
    /// The settings that can be converted only when all topics and groups are known.
    lateness: Vec<Lateness<'a>>,
}

impl<'a> EditFinder<'a> {
    fn visit(&mut self, node: &Node<'a>) {
        // The names in `terms` are the author's own, and `events` can be long and has never changed.
        if matches!(node.name, "terms" | "events") || self.is_full() {
            return;
        }
        if !node.is_list() {
            if let Some((_, words)) = PARTS.iter().find(|(name, _)| *name == node.name)
                && let Some((text, why)) = find_removed(node)
            {
                return self.leave_out(node, words, text, why);
            }
            match node.name {
                "settings" | "set" | "topic" | "group" => return self.settings_table(node),
                "do" => self.effect(node),
                "view" => self.replace_text(node, former::renamed_view(node.text())),
                "see_also" | "lesson" => self.replace_text(node, merged_into(node.text())),
                "step" => self.step(node),
                _ => {}
            }
        }
        for child in node.children() {
            self.visit(&child);
        }
    }

    /// Whether the file has more edits than any real one. The reader then reports the rest as mistakes.
    fn is_full(&self) -> bool {
        self.upgrade.edits.len() + self.lateness.len() >= ErrorCollector::MAX
    }

    fn push(&mut self, path: FieldPath, value: Option<String>, cause: &Node) {
        let cause = cause.span();
        self.upgrade.edits.push(Edit { path, value, cause });
    }

    fn remove(&mut self, node: &Node) {
        self.push(node.path.clone(), None, node);
    }

    /// Replaces a string with `text`, if there is one.
    fn replace_text(&mut self, node: &Node, text: Option<&str>) {
        if let Some(text) = text {
            self.push(node.path.clone(), Some(quoted(text)), node);
        }
    }

    /// Removes `node` with a notice, such as `the detail "zookeeper" is left out: …`.
    fn leave_out(&mut self, node: &Node, words: &str, text: &str, why: &str) {
        let message = format!("{words} \"{}\" is left out: {why}", shorten(text));
        let notice = error_at(self.source, &node.span(), message);
        self.upgrade.left_out.push(*notice);
        self.remove(node);
    }
}

/// Returns the first name in `node` of something that no longer exists, and the reason.
fn find_removed<'a>(node: &Node<'a>) -> Option<(&'a str, &'static str)> {
    if matches!(node.name, "do" | "draw" | "event" | "observe" | "shows")
        && let Some(why) = former::why_removed(node.text())
    {
        return Some((node.text(), why));
    }
    node.children().iter().find_map(find_removed)
}

/// Returns the lesson that has the first step of the former lesson `id`.
fn merged_into(id: &str) -> Option<&'static str> {
    let (lesson, _) = MovedLesson::find(id)?.successor(1)?;
    Some(lesson)
}

/// Writes a string as TOML.
fn quoted(text: &str) -> String {
    toml_edit::Value::from(text).to_string()
}

#[cfg(test)]
mod tests;

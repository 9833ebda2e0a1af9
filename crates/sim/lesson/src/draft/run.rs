//! The part of a draft that defines its simulation run: seed, duration, settings and script.

use super::field::plain_text;
use super::path::{FieldPath, walk};
use super::{Draft, comments};
use crate::Scenario;
use crate::file::parse::SCRIPT;
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::{format_seconds, parse_seconds};
use tiny_sort::stable::{sort, sort_by_key};
use toml_edit::{ArrayOfTables, Item, Table};

const RUN_FIELDS: [&str; 6] = ["seed", "until", "settings", "topic", "group", "script"];

/// An action, a record or a burst in the script of a draft.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScriptEntry {
    /// The entry's path in the file, for [`Draft::remove`].
    pub path: FieldPath,
    /// The simulated time at which the entry takes effect.
    pub at_us: Micros,
    /// A short description of the entry, such as `crash:b3`, `rate = 50` or `send anna: Hi`.
    pub text: String,
}

impl Draft {
    /// Returns a new draft with only the run of this one, without comments.
    ///
    /// # Errors
    ///
    /// Returns the mistakes in the run, if it is invalid.
    pub fn new_with_same_run(&self) -> Result<Self, String> {
        let file = self.scenario_of_run()?.to_toml();
        let mut draft = Self::open(&file)?.only_run();
        draft.document.remove("title");
        Ok(draft)
    }

    /// Returns a clone with only the title and the fields that define the run, so without steps.
    #[must_use]
    pub fn only_run(&self) -> Self {
        let mut draft = self.clone();
        let is_kept = |name: &str| RUN_FIELDS.contains(&name) || ["format", "title"].contains(&name);
        draft.document.retain(|name, _| is_kept(name));
        draft
    }

    pub(super) fn scenario_of_run(&self) -> Result<Scenario, String> {
        Scenario::parse(&self.only_run().file()).map_err(|errors| errors.to_string())
    }

    /// Replaces the draft's run with that of `file`, which [`Scenario::to_toml`] has written. Only the lines that
    /// differ are changed.
    ///
    /// # Errors
    ///
    /// Returns the mistakes in `file`, and leaves the draft unchanged.
    pub fn take_run(&mut self, file: &str) -> Result<(), String> {
        let after = Self::open(file)?;
        let wanted = after.scenario_of_run()?;
        // `to_toml` omits defaults and has its own formatting, so compare two of its outputs rather than the author's
        // text.
        if let Ok(before) = self.scenario_of_run().and_then(|own| Self::open(&own.to_toml())) {
            let mut merged = self.clone();
            merged.apply_differences(&before, &after);
            let is_wanted = |run: Scenario| run.setup == wanted.setup && run.until_us == wanted.until_us;
            if merged.scenario_of_run().is_ok_and(is_wanted) {
                *self = merged;
                return Ok(());
            }
        }
        // The draft has mistakes, or the edits do not give the wanted run. So replace its run as a whole.
        self.replace_run(&after);
        Ok(())
    }

    fn replace_run(&mut self, other: &Self) {
        for name in RUN_FIELDS {
            comments::keep(&mut self.document, |document| _ = document.remove(name));
            if let Some(item) = other.document.get(name) {
                self.add(&FieldPath::default(), name, item.clone());
            }
        }
    }

    /// Changes the fields of the run that differ between `before` and `after`, and leaves all others as written.
    fn apply_differences(&mut self, before: &Self, after: &Self) {
        for path in ["seed", "until"].map(FieldPath::new) {
            self.apply_field(&path, before.item(&path), after.item(&path));
        }
        let settings = FieldPath::new("settings");
        if !self.has(&settings) {
            self.add(&FieldPath::default(), "settings", toml_edit::table());
        }
        self.apply_settings(&settings, before.item(&settings), after.item(&settings));
        for list in ["topic", "group"] {
            self.apply_named_tables(list, before, after);
        }
        for list in SCRIPT {
            self.apply_script(&FieldPath::new("script").key(list), before, after);
        }
    }

    fn apply_field(&mut self, path: &FieldPath, before: Option<&Item>, after: Option<&Item>) {
        if before.map(assignments) == after.map(assignments) {
            return;
        }
        match after.and_then(Item::as_value) {
            Some(value) => self.set(path, value.clone()),
            None => self.remove(path),
        }
    }

    fn apply_settings(&mut self, table: &FieldPath, before: Option<&Item>, after: Option<&Item>) {
        let tables = [before, after].into_iter().flatten().filter_map(Item::as_table);
        for (name, _) in tables.flatten() {
            let [before, after] = [before, after].map(|table| table?.get(name));
            self.apply_field(&table.key(name), before, after);
        }
    }

    /// Applies the differences between `before` and `after` to the `[[topic]]` or `[[group]]` tables, matching them by
    /// name.
    fn apply_named_tables(&mut self, list: &str, before: &Self, after: &Self) {
        let path = FieldPath::new(list);
        let names = |draft: &Self| -> Vec<String> {
            let tables = draft.entries(&path).into_iter();
            tables.map(|table| draft.text(&table.key("name"))).collect()
        };
        let find = |draft: &Self, name: &str| Some(path.index(names(draft).iter().position(|other| other == name)?));
        for name in [names(before), names(after)].concat() {
            let [old, new] = [before, after].map(|draft| draft.item(&find(draft, &name)?));
            if old.map(assignments) == new.map(assignments) {
                continue;
            }
            // Update, remove or add the draft's own table, so that it matches the one in `after`.
            match (find(self, &name), new.and_then(Item::as_table)) {
                (Some(own), Some(_)) => self.apply_settings(&own, old, new),
                (Some(own), None) => self.remove(&own),
                (None, Some(table)) => {
                    if !self.has(&path) {
                        self.add(&FieldPath::default(), list, ArrayOfTables::new().into());
                    }
                    // An index past the end appends the table.
                    self.insert(&path, usize::MAX, Table::clone(table).into_inline_table().into());
                }
                (None, None) => {}
            }
        }
    }

    /// Applies the differences between `before` and `after` to one list of the script, matching its entries by content.
    fn apply_script(&mut self, list: &FieldPath, before: &Self, after: &Self) {
        let contents = |draft: &Self| -> Vec<(FieldPath, Vec<String>)> {
            let entries = draft.entries(list).into_iter();
            entries
                .filter_map(|path| Some((path.clone(), assignments(draft.item(&path)?))))
                .collect()
        };
        let find =
            |all: &[(FieldPath, Vec<String>)], entry: &[String]| all.iter().position(|(_, other)| other == entry);

        // An entry of `before` is either still in `after`, or was removed. What is then left of `after` is new.
        let mut added = contents(after);
        for (_, entry) in contents(before) {
            if let Some(kept) = find(&added, &entry) {
                added.remove(kept);
            } else if let Some(own) = find(&contents(self), &entry) {
                self.remove(&list.index(own));
            }
        }

        for (path, _) in added {
            if !self.has(&FieldPath::new("script")) {
                self.add(&FieldPath::default(), "script", toml_edit::table());
            }
            // Keep the list in the order of time.
            let is_earlier = |own: &FieldPath| self.time_of(own) <= after.time_of(&path);
            let index = self
                .entries(list)
                .iter()
                .rposition(is_earlier)
                .map_or(0, |last| last + 1);
            if let Some(entry) = after.item(&path).and_then(Item::as_value) {
                self.insert(list, index, entry.clone());
            }
        }
    }

    fn time_of(&self, entry: &FieldPath) -> Micros {
        let at_us = self.micros(&entry.key("at"));
        at_us.or_else(|| self.micros(&entry.key("from"))).unwrap_or(0)
    }

    /// Returns all actions, records and bursts of the script, sorted by time.
    #[must_use]
    pub fn script(&self) -> Vec<ScriptEntry> {
        let mut script = Vec::new();
        for list in ["actions", "events", "bursts"] {
            for path in self.entries(&FieldPath::new("script").key(list)) {
                let field = |name| self.text(&path.key(name));
                let text = match (list, self.item(&path.key("set"))) {
                    ("events", _) => format!("send {}: {}", field("key"), field("value")),
                    ("bursts", _) => format!("rate = {} until {} s", field("rate"), field("until")),
                    // An action either changes settings with `set`, or has a command in `do`.
                    (_, Some(set)) if !self.has(&path.key("do")) => assignments(set).join(", "),
                    _ => field("do"),
                };
                let at_us = self.time_of(&path);
                script.push(ScriptEntry { path, at_us, text });
            }
        }
        sort_by_key(&mut script, |entry| entry.at_us);
        script
    }
}

/// Returns each value inside `item` as a normalised line such as `min.insync.replicas = 2`, sorted, so that formatting
/// does not affect comparisons.
fn assignments(item: &Item) -> Vec<String> {
    let mut all = Vec::new();
    walk(item, &FieldPath::default(), &mut |path, item| {
        let mut text = plain_text(item);
        // Write a time in one way, so that `1.50` equals `1.5`.
        if item.is_float()
            && let Ok(micros) = parse_seconds(&text)
        {
            text = format_seconds(micros);
        }
        if !item.is_table_like() {
            all.push(format!("{path} = {text}"));
        }
    });
    sort(&mut all);
    all
}

//! The control of a step in a draft. A new one is an example that works, and the author changes it.

use super::{Draft, FieldPath};
use toml_edit::{Item, Table};

/// A kind of control that the editor offers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ControlExample {
    /// The name shown in the editor: `Slider`.
    pub title: &'static str,
    /// The control's fields, as in a file. The first one is its label.
    fields: &'static str,
}

impl ControlExample {
    /// One example for each kind of control.
    pub const ALL: [Self; 4] = [
        Self {
            title: "Slider",
            fields: "name = \"Consumers\"\nslider = { from = 1, to = 6 }\ndo = \"consumers:{}\"\n",
        },
        Self {
            title: "Choice",
            fields: "name = \"The downstream service\"\nchoice = [\"up\", \"down\"]\ndo = \"downstream:{}\"\n",
        },
        Self {
            title: "Button",
            fields: "button = \"Kill the leader of P0\"\ndo = \"crash:b{leader of 0}\"\n",
        },
        Self {
            title: "Key",
            fields: "name = \"Type a key\"\nkey = \"order-1\"\n",
        },
    ];
}

impl Draft {
    /// Adds the example control to a step, replacing any existing control. Returns the path of the control's label
    /// field.
    pub fn add_control(&mut self, step: usize, example: ControlExample) -> FieldPath {
        let step = FieldPath::step(step);
        let fields = example.fields.parse::<toml_edit::DocumentMut>();
        let table: Table = fields
            .unwrap_or_default()
            .iter()
            .map(|(name, item)| (name, item.clone()))
            .collect();
        let control = step.key("control");
        // The first field of an example is its label.
        let label = table
            .iter()
            .next()
            .map_or(control.clone(), |(name, _)| control.key(name));
        self.remove(&control);
        self.add(&step, "control", Item::Table(table));
        label
    }

    /// Whether the field is a table, rather than a list or a single value.
    #[must_use]
    pub fn is_table(&self, path: &FieldPath) -> bool {
        self.item(path).is_some_and(Item::is_table_like)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{EMPTY, Scenario};

    #[test]
    fn each_example_is_a_valid_control() {
        let mut draft = Draft::open(&Scenario::built_in(EMPTY).unwrap().to_toml()).unwrap();
        draft.push_step(5_000_000, "A", "A.");
        draft.push_step(6_000_000, "B", "B.");
        for example in ControlExample::ALL {
            let label = draft.add_control(0, example);
            draft.set_text(&label, "Mine");
            draft.set_step_view(0, "flow");
            let steps = Scenario::parse(&draft.file()).unwrap().steps;
            let names: Vec<_> = steps
                .iter()
                .map(|step| step.control.as_ref().map(|own| &*own.name))
                .collect();
            assert_eq!(names, [Some("Mine"), None], "{}", example.title);
        }
    }
}

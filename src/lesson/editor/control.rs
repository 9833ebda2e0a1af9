//! The form of a step's control.

use super::fields::Fields;
use crate::components::button::button;
use crate::components::form::note;
use partitura_lesson::{ControlExample, FieldPath};
use yew::prelude::*;

impl Fields<'_> {
    /// The control of a step, or the buttons that add one.
    pub(super) fn control_form(&self, step: usize) -> Html {
        let control = FieldPath::step(step).key("control");
        // A control's kind is the one of these keys that its table in the file has.
        let kinds = ["slider", "choice", "button", "key"];
        let kind = kinds.into_iter().find(|kind| self.draft.has(&control.key(kind)));
        let adder = |example: ControlExample| {
            let add = self.editor.on_add(move |draft| draft.add_control(step, example));
            button("quiet", "").on(add).text(example.title)
        };
        let content = match kind {
            Some(kind) => self.control_fields(&control, kind),
            None => html! {
                <>
                    { note("The class can try one thing by itself in this step.") }
                    <div class="stack-row">{ for ControlExample::ALL.map(adder) }</div>
                </>
            },
        };
        // A collapsible section: its id, its title, and the note beside the title.
        self.part(
            &format!("control.{step}"),
            "Control",
            kind.unwrap_or("optional"),
            content,
        )
    }

    /// Renders the fields of a control. `kind` is its key in the file: `slider`, `choice`, `button` or `key`.
    fn control_fields(&self, control: &FieldPath, kind: &str) -> Html {
        let kind_path = control.key(kind);
        // A button has its label as its value: `button = "Redrive"`. The other kinds have it in `name`.
        let label = if kind == "button" {
            kind_path.clone()
        } else {
            control.key("name")
        };
        html! {
            <>
                { self.line("Label", &label) }
                { self.line("What to try (optional)", &control.key("hint")) }
                if kind == "key" {
                    { self.line("The first key", &kind_path) }
                } else if kind == "button" {
                    { self.effect_fields(&control.key("do")) }
                    { note("An action, such as redrive:all or consumers:{consumers + 1}.") }
                } else {
                    <div class="stack-row editor-values">{ self.value_fields(&kind_path) }</div>
                    { self.effect_fields(&control.key("do")) }
                    { self.line("Words for a value (optional)", &control.key("words")) }
                    { note("{} stands for the value: keys:hot:{} is a setting, and {} % are its words.") }
                }
                { self.speed_field("Speed after a use", "1×, as usual", &control.key("speed")) }
                { self.remover("Remove the control", "The control", control) }
            </>
        }
    }

    /// Renders the fields for a control's values: the bounds and step of a range, or each value of a list plus an empty
    /// field to add one.
    fn value_fields(&self, values: &FieldPath) -> Html {
        // In the file, a range is a TOML table, and a list is an array.
        if self.draft.is_table(values) {
            let ends = [("From", "from"), ("To", "to"), ("In steps of", "by")];
            return ends
                .iter()
                .map(|(label, name)| self.number(label, &values.key(name)))
                .collect();
        }
        let field = |index: usize| {
            let label = format!("Value {}", index + 1);
            let value = values.index(index);
            // An entry that is a table has its label in `words`, and only that can be edited here.
            if self.draft.is_table(&value) {
                self.line(&label, &value.key("words"))
            } else {
                self.line(&label, &value)
            }
        };
        (0..=self.draft.entries(values).len()).map(field).collect()
    }

    fn effect_fields(&self, effects: &FieldPath) -> Html {
        match &self.draft.entries(effects)[..] {
            [] => self.line("What it does", effects),
            several => several.iter().map(|effect| self.line("What it does", effect)).collect(),
        }
    }
}

//! What the Share dialog and the editor (`static/tools`) can ask of the page. They hold forms; runs, links and the rules
//! of lesson files stay here. Errors reach them as exceptions that are plain strings.

use super::EditorNode;
use crate::context::{RunContext, address, files};
use partitura_engine::base::Micros;
use partitura_engine::observe::{Measure, MeasureScope};
use partitura_engine::sim::World;
use partitura_lesson::{Scenario, Solution, Speed};
use partitura_run::intent::Intent;
use partitura_run::link::{Origin, Task};
use partitura_run::playback::Playback;
use toml::de::{DeTable, DeValue};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use web_sys::Node;
use web_sys::js_sys::{Array, Object, Reflect};

/// The page, as an author's tools see it.
#[wasm_bindgen]
pub struct Author {
    context: RunContext,
}

impl Author {
    pub(super) fn new(context: RunContext) -> Self {
        Self { context }
    }
}

#[wasm_bindgen]
impl Author {
    /// The open run. `now` is in seconds. `file` is the text of the lesson, unless it is built in. `isChanged` says
    /// that the lesson's text does not describe the run.
    pub fn state(&self) -> JsValue {
        let app = self.context.read();
        let playback = &app.playback;
        let (link, origin) = (playback.link(), app.origin.as_deref());
        let is_changed = playback.run().plan().changes() > 0 || origin.is_some_and(Origin::is_changed);
        object(&[
            ("id", link.scenario.into()),
            ("file", origin.and_then(|origin| origin.file.as_deref()).into()),
            ("title", app.task().map(|task| &*task.title).into()),
            ("task", app.task().map(|task| &*task.text).into()),
            ("isChanged", is_changed.into()),
            ("isComparing", playback.is_comparing().into()),
            ("isEditing", app.layout.is_editing.into()),
            ("hasSteps", link.step.is_some().into()),
            ("now", (link.at_us.unwrap_or(0) as f64 / 1e6).into()),
            ("speed", playback.speed().to_string().into()),
            ("room", app.layout.view.name().into()),
            ("topic", link.selection.topic.as_deref().into()),
            ("group", link.selection.group.as_deref().into()),
        ])
    }

    /// The fragment of the link to the open run. Fails if it is too long.
    pub fn link(&self, title: String, text: String, from_start: bool) -> Result<String, String> {
        let app = self.context.read();
        let mut link = app.link();
        if from_start {
            (link.step, link.at_us) = (None, None);
        }
        if !title.is_empty() || !text.is_empty() || app.task().is_some() {
            link.hand_out(Task { title, text })?;
        }
        link.to_fragment().map_err(|problem| problem.to_string())
    }

    /// `{ file, lacking }`: the open run as a file without steps, and the number of records that no file can hold.
    pub fn run(&self) -> Result<JsValue, String> {
        let (file, lacking) = self.context.read().playback.run().plan().to_file()?;
        Ok(object(&[("file", file.into()), ("lacking", lacking.into())]))
    }

    /// Plays a file from a step (from 0). A file without steps waits at `at`, in seconds. Fails if it has mistakes.
    pub fn show(&self, file: String, step: usize, at: Option<f64>) -> Result<(), String> {
        let (run, origin) = files::open("", Ok(file)).map_err(|problems| problems.lines.join("\n"))?;
        let mut playback = Playback::at(run, Some(step), at.map(|at| (at * 1e6).round() as Micros));
        if playback.step().is_none() {
            playback.execute(Intent::Speed(Speed::Permille(1_000)));
        }
        self.context.change(|page| {
            let is_editing = page.layout.is_editing;
            page.open_own(playback, origin);
            page.set_editing(is_editing);
        });
        self.context.report(None);
        self.context.write_address();
        Ok(())
    }

    /// Plays or pauses the run.
    pub fn play(&self, playing: bool) {
        let is_playing = self.context.read().playback.is_playing();
        if is_playing != playing {
            self.context.execute(Intent::TogglePlay);
        }
    }

    /// Shows an element beside the run, until another lesson is opened. Without one, it removes it.
    pub fn dock(&self, editor: Option<Node>) {
        if !self.context.read().layout.is_editing {
            // The browser's Back button leads to what was open before.
            address::keep();
        }
        self.context.change(|page| page.set_editing(editor.is_some()));
        self.context.dispatch().set(EditorNode(editor));
    }

    /// The fields of a TOML file, in its order. A number that JavaScript would round is `{ "#": digits }`.
    pub fn fields(&self, file: &str) -> Result<JsValue, String> {
        match DeTable::parse_recoverable(file) {
            (root, errors) if errors.is_empty() => Ok(table(root.get_ref())),
            _ => Err(self.mistakes(file, false)),
        }
    }

    /// The mistakes of a file, one a line, as `line:column: message`. With `play`, also those that only its run shows:
    /// then these are the checks of `partitura check`.
    pub fn mistakes(&self, file: &str, play: bool) -> String {
        match Scenario::parse(file) {
            Err(errors) => errors.to_string(),
            Ok(_) if !play => String::new(),
            Ok(mut scenario) => {
                // Nothing is checked after the last clip.
                scenario.until_us = 0;
                let mut lines = String::new();
                for failure in scenario.verify().err().unwrap_or_default() {
                    lines += &format!("{}: {}\n", failure.place, failure.wrong);
                }
                lines
            }
        }
    }

    /// The number that the first step of a file asks for. Fails with the mistakes of the file.
    pub fn answer(&self, file: &str) -> Result<Option<f64>, String> {
        let scenario = Scenario::parse(file).map_err(|errors| errors.to_string())?;
        Ok(scenario.steps.first().and_then(|step| {
            let (ask, mut world) = (step.ask.as_ref()?, World::new(&scenario.setup));
            world.run_until(step.at_us);
            let before = ask.counts(&world);
            world.run_until(step.until_us());
            match ask.solution(&before, &world) {
                Solution::Number(number) => Some(number as f64),
                _ => None,
            }
        }))
    }

    /// All that a question can count. `ofRun`, `ofPartition` and `ofKey` say of what.
    pub fn measures(&self) -> Array {
        let all = Array::new();
        for Measure { name, of, about, .. } in Measure::all() {
            all.push(&object(&[
                ("name", (*name).into()),
                ("about", (*about).into()),
                (
                    "ofRun",
                    (!matches!(of, MeasureScope::Partition | MeasureScope::Key)).into(),
                ),
                (
                    "ofPartition",
                    matches!(
                        of,
                        MeasureScope::Partition | MeasureScope::RunOrPartition | MeasureScope::Any
                    )
                    .into(),
                ),
                (
                    "ofKey",
                    matches!(of, MeasureScope::Key | MeasureScope::RunOrKey | MeasureScope::Any).into(),
                ),
            ]));
        }
        all
    }
}

fn object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        let _ = Reflect::set(&object, &(*name).into(), value);
    }
    object.into()
}

fn table(table: &DeTable) -> JsValue {
    let mut fields: Vec<_> = table.iter().collect();
    fields.sort_by_key(|(name, _)| name.span().start);
    let fields = fields
        .iter()
        .map(|(name, field)| (&**name.get_ref(), value(field.get_ref())));
    object(&fields.collect::<Vec<_>>())
}

fn value(value: &DeValue) -> JsValue {
    // JavaScript reads the digits, because Rust's reader of floats is large.
    let number = |digits: &str| JsValue::from(digits).unchecked_into_f64().into();
    match value {
        DeValue::String(text) => JsValue::from_str(text),
        DeValue::Boolean(is) => (*is).into(),
        DeValue::Integer(n) if n.as_str().len() > 13 => object(&[("#", n.to_string().into())]),
        DeValue::Integer(n) => number(&n.to_string()),
        DeValue::Float(n) => number(n.as_str()),
        // No field of a lesson is a date.
        DeValue::Datetime(_) => JsValue::UNDEFINED,
        DeValue::Array(items) => items
            .iter()
            .map(|item| self::value(item.get_ref()))
            .collect::<Array>()
            .into(),
        DeValue::Table(fields) => table(fields),
    }
}

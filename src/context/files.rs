//! Scenarios from files: chosen in a dialog, or dropped on the page.

use super::{Problems, RunContext};
use crate::browser::{file_text, save};
use gloo::file::futures::read_as_bytes;
use partitura_design_board::plan_with_design;
use partitura_format::decode;
use partitura_lesson::challenge::{CHALLENGES, challenge_of_design};
use partitura_lesson::{Draft, Revision, Scenario, ScenarioError, ScenarioErrors};
use partitura_run::plan::link::Origin;
use partitura_run::{Plan, Run};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{File, FileList, HtmlInputElement};
use yew::platform::spawn_local;

/// The maximum number of errors listed, so that the run below the banner stays visible.
const MAX_MISTAKES: usize = 12;
/// The maximum size of a scenario file.
const MAX_BYTES: f64 = 1_000_000.0;

/// The id of the hidden field that asks for a file.
pub const FIELD: &str = "file-field";

/// Opens the file dialog.
pub fn ask() {
    let field = gloo::utils::document().get_element_by_id(FIELD);
    if let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
        // Clears the input, so that the same file can be chosen again after it was edited.
        field.set_value("");
        field.click();
    }
}

/// Reads the first file, and opens its run.
pub fn read(context: &RunContext, files: Option<FileList>) {
    let Some(file) = files.and_then(|files| files.get(0)) else {
        return;
    };
    let context = context.clone();
    spawn_local(async move { context.open_file(&file.name(), text_of(&file).await) });
}

/// The text of a built-in lesson. `Err` has a sentence for the visitor.
pub async fn built_in(lesson: Option<Revision>) -> Result<String, String> {
    let lesson = lesson.ok_or("There is no such lesson.")?;
    if let Some(file) = lesson.file() {
        return Ok(file.to_owned());
    }
    let file = file_text(&lesson.path()).await;
    file.ok_or_else(|| "The lesson did not arrive. Check the connection, then try again.".to_owned())
}

fn challenge_file(id: &str) -> Option<&'static str> {
    CHALLENGES.iter().find(|(known, _)| *known == id).map(|(_, file)| *file)
}

impl RunContext {
    /// The text of the open lesson, without the person's changes. `Err` has a sentence for the visitor.
    pub async fn lesson_file(&self) -> Result<String, String> {
        loop {
            let run = self.read().open_run();
            let file = match run.own_file() {
                Some(file) => return Ok(file.to_string()),
                None => built_in(run.revision()).await?,
            };
            // Another lesson may have been opened meanwhile.
            let now = self.read().open_run();
            if now.own_file().is_none() && now.revision() == run.revision() {
                return Ok(file);
            }
        }
    }
}

/// Downloads a draft as a lesson file.
pub fn save_lesson(draft: &Draft) {
    save(&draft.file_name(), "application/toml", draft.file().as_str());
}

/// Reads the text of a chosen file. Fails if the file is unreadable or too large for a scenario.
pub async fn text_of(file: &File) -> Result<String, String> {
    if file.size() > MAX_BYTES {
        return Err("it is too large for a scenario".to_owned());
    }
    decode(&bytes_of(file).await?)
}

/// Reads a chosen file of any size.
pub async fn bytes_of(file: &File) -> Result<Vec<u8>, String> {
    let bytes = read_as_bytes(&gloo::file::File::from(file.clone())).await;
    bytes.map_err(|_| "it cannot be read".to_owned())
}

/// Parses a scenario file or a design file, and opens its run. `text` is an `Err` if the file could not be read.
pub fn open(name: &str, text: Result<String, String>) -> Result<(Run, Rc<Origin>), Problems> {
    let problems = |lines: Vec<String>| Problems::beside_the_run(format!("{name} cannot be played."), lines);
    let problem = |line: String| problems(vec![line]);
    let text = text.map_err(problem)?;
    // The file of a design opens on top of its challenge.
    let unknown = |id| problem(format!("it is a design for {id}, which is no built-in challenge"));
    let challenge = challenge_of_design(&text).map(|id| challenge_file(&id).ok_or_else(|| unknown(id)));
    let challenge = challenge.transpose()?;
    let origin = Origin::from_file(challenge.unwrap_or(&text)).map_err(|errors| problems(mistakes(&errors)))?;
    let mut plan = Plan::new(origin.scenario.clone());
    if challenge.is_some() {
        let design = (origin.scenario.read_design(&text)).map_err(|errors| problems(mistakes(&errors)))?;
        plan = plan_with_design(plan.scenario, &design).map_err(problem)?;
    }
    let run = Run::open(plan).map_err(problem)?;
    Ok((run, Rc::new(origin)))
}

/// Returns the notice about the parts of an older file that no longer exist, or `None` if it has none.
pub(super) fn left_out_notice(scenario: &Scenario) -> Option<Problems> {
    if scenario.left_out.is_empty() {
        return None;
    }
    Some(Problems {
        title: "This lesson is from an earlier version.".to_owned(),
        outcome: "The rest is open.".to_owned(),
        lines: scenario.left_out.iter().take(MAX_MISTAKES).map(with_position).collect(),
    })
}

fn with_position(error: &ScenarioError) -> String {
    format!("line {}, column {}: {}", error.line, error.column, error.message)
}

/// Formats the errors in a file, each with its line and column.
fn mistakes(errors: &ScenarioErrors) -> Vec<String> {
    let mut lines: Vec<String> = errors.iter().take(MAX_MISTAKES).map(with_position).collect();
    let more = errors.iter().count() - lines.len();
    if more > 0 {
        lines.push(format!("and {more} more"));
    }
    lines.extend(errors.unread().map(str::to_owned));
    lines
}

pub fn dropped(event: &web_sys::DragEvent) -> Option<FileList> {
    event.data_transfer()?.files()
}

pub fn chosen(event: &web_sys::Event) -> Option<FileList> {
    event.target()?.dyn_into::<HtmlInputElement>().ok()?.files()
}

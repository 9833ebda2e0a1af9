//! Parses the link parts of a custom lesson: `file`, `title` and `task`.

use super::{LinkReader, Part, decoded};
use crate::plan::link::{Link, LinkProblem, Origin, Task};
use std::rc::Rc;

/// The maximum number of titles and tasks in a link. A handout gets one more title each time it is changed and shared
/// again, and parsing each one clones the scenario.
const MAX_TASKS: usize = 40;

pub(super) fn is_task(part: &Part) -> bool {
    part.text.starts_with("title=") || part.text.starts_with("task=")
}

/// Parses uncompressed link parts, the first of which is `file=…`. Fails with the first problem.
pub(in crate::plan::link) fn read_unpacked(parts: &str) -> Result<Link, LinkProblem> {
    let (file, rest) = parts.split_once(';').unwrap_or((parts, ""));
    let origin = read_file(1, file.strip_prefix("file=").unwrap_or_default())?;
    let mut reader = LinkReader::new(&origin.scenario);
    reader.link.origin = Some(Rc::new(origin));
    reader.parts(rest, 2);
    let (link, problems) = reader.finish();
    problems.into_iter().next().map_or(Ok(link), Err)
}

fn read_file(number: usize, encoded: &str) -> Result<Origin, LinkProblem> {
    let origin = decoded(encoded).and_then(|text| Origin::from_file(&text).map_err(|errors| format!("line {errors}")));
    origin.map_err(|message| LinkProblem::from_part(number, "file=…", message))
}

impl LinkReader {
    /// Uses the last `file` part, if any, as the link's scenario.
    pub(super) fn file(&mut self, parts: &[Part]) -> Result<(), LinkProblem> {
        let Some((part, text)) = parts
            .iter()
            .rev()
            .find_map(|part| Some((part, part.text.strip_prefix("file=")?)))
        else {
            return Ok(());
        };
        let origin = read_file(part.number, text)?;
        self.link.scenario.clone_from(&origin.scenario.id);
        self.link.revision = origin.scenario.revision;
        self.link.origin = Some(Rc::new(origin));
        Ok(())
    }

    /// Reads a `title` or `task` part, which makes the link a teacher's handout. The changes before this part become
    /// the handout's scenario, and those after it are the student's. A text that is too long is cut, used, and
    /// reported.
    pub(super) fn task(&mut self, name: &str, value: &str) -> Result<(), String> {
        self.tasks += 1;
        if self.tasks > MAX_TASKS {
            return Err("the link has too many titles and tasks; this one is left out".to_owned());
        }
        let task = self.link.origin.as_ref().and_then(|origin| origin.task.clone());
        let mut task = task.unwrap_or_default();
        let (field, max_chars) = match name {
            "title" => (&mut task.title, Task::MAX_TITLE),
            _ => (&mut task.text, Task::MAX_TEXT),
        };
        *field = value.chars().take(max_chars).collect();
        let is_cut = field.len() < value.len();
        // Apply the changes that were parsed so far, so that `hand_out` makes them part of the scenario. The reader's
        // changes may then repeat a name without a warning.
        self.change(self.link.lesson());
        self.seen.clear();
        self.link.hand_out(task)?;
        if is_cut {
            return Err(format!(
                "a {name} has at most {max_chars} characters; the rest is left out"
            ));
        }
        Ok(())
    }
}

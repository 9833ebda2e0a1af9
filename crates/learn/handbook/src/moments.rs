//! The lesson steps that demonstrate sections of the handbook, read from `docs/handbook/moments.toml`.

use partitura_lesson::Revision;
use toml::de::DeTable;

/// A step of a built-in lesson, listed below a heading of the handbook.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HandbookStep {
    /// The id of the chapter.
    pub chapter: String,
    /// The anchor of the heading. Empty for the text below the title.
    pub heading: String,
    /// The id of the lesson.
    pub lesson: String,
    /// The number of the step, counted from 1.
    pub step: usize,
}

/// All lesson steps that are listed in the handbook. No step is listed twice below one heading.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HandbookSteps(pub Vec<HandbookStep>);

impl HandbookSteps {
    /// The path on the site of the file that lists the steps.
    pub const PATH: &str = "handbook/moments.toml";

    /// Parses lines such as `"failures#a-clean-stop" = ["upgrade:1"]`. Each step is followed to where it is
    /// today, as in a link.
    ///
    /// # Errors
    /// Returns the first mistake, with the file's path.
    pub fn parse(file: &str) -> Result<Self, String> {
        let damaged = |problem: &str| format!("{} is damaged: {problem}.", Self::PATH);
        let table = DeTable::parse(file).map_err(|error| damaged(error.message()))?;
        let mut moments = Vec::new();
        for (location, steps) in table.get_ref() {
            let location: &str = location.get_ref();
            let wrong = || damaged(&format!(r#"{location} must be a list such as ["lesson:2"]"#));
            for step in steps.get_ref().as_array().ok_or_else(wrong)? {
                let moment = step
                    .get_ref()
                    .as_str()
                    .and_then(|step| moment(location, step))
                    .ok_or_else(wrong)?;
                if !moments.contains(&moment) {
                    moments.push(moment);
                }
            }
        }
        Ok(Self(moments))
    }
}

/// Parses a `location` such as `failures#a-clean-stop`, and a `step` such as `upgrade:1`.
fn moment(location: &str, step: &str) -> Option<HandbookStep> {
    let (chapter, heading) = location.split_once('#').unwrap_or((location, ""));
    let (lesson, step) = Revision::follow_reference(step)?;
    Some(HandbookStep {
        chapter: chapter.to_owned(),
        heading: heading.to_owned(),
        lesson: lesson.to_owned(),
        step,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mistake_names_the_file_and_the_heading() {
        let problem = HandbookSteps::parse(r#""log#end" = ["retention"]"#).unwrap_err();
        assert!(
            problem.starts_with("handbook/moments.toml is damaged: log#end must be"),
            "{problem}"
        );
        assert!(HandbookSteps::parse("<!doctype html>").is_err());
    }
}

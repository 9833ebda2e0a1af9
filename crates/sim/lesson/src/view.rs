//! The view that a lesson or a step opens: `view = "flow"`.

use crate::file::error::FieldResult;
use crate::file::reader::Value;
use crate::{Scenario, ViewId};
use partitura_engine::setup::{decimal, did_you_mean};
use partitura_format::joined;

/// Reads the name of a view.
pub(crate) fn read(value: &Value) -> FieldResult<&'static str> {
    let name = value.line()?;
    let names = || ViewId::of_the_run().map(ViewId::name);
    names().find(|view| *view == name).ok_or_else(|| {
        let wrong = decimal::shorten(name);
        let hint = did_you_mean(name, names());
        value.error(format!(
            "there is no view \"{wrong}\"{hint} (one of: {})",
            joined(names(), ", ")
        ))
    })
}

impl Scenario {
    /// Returns the view of the step with index `step`, or the lesson's view if there is no such step. `None` if the
    /// file names none.
    #[must_use]
    pub fn view_of(&self, step: usize) -> Option<&'static str> {
        self.steps.get(step).map_or(self.view, |step| step.view)
    }
}

#[cfg(test)]
mod tests {
    use crate::Scenario;

    fn parse(top: &str, steps: &[&str]) -> Result<Scenario, String> {
        let mut file = format!("format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 9\n{top}\n");
        for more in steps {
            file += &format!("[[step]]\nat = 1\ntitle = 'X'\ntext = 'X.'\n{more}\n");
        }
        Scenario::parse(&file).map_err(|error| error.to_string())
    }

    #[test]
    fn a_step_has_its_own_view_or_else_that_of_the_lesson() {
        let lesson = parse("view = 'flow'", &["", "view = 'brokers'", ""]).unwrap();
        let views = [0, 1, 2].map(|step| lesson.view_of(step));
        assert_eq!(views, ["flow", "brokers", "flow"].map(Some));
        assert_eq!(parse("view = 'log'", &[]).unwrap().view_of(0), Some("log"));
        assert_eq!(parse("", &[""]).unwrap().view_of(0), None);
    }

    #[test]
    fn an_unknown_view_is_reported_with_its_place() {
        let error = parse("view = 'flows'", &[]).unwrap_err();
        assert!(
            error.starts_with("6:8: there is no view \"flows\"; did you mean flow?"),
            "{error}"
        );
    }
}

//! Hands out the run on the page: as a link with a task, as a QR code, or as a lesson's file (`docs/guide/handouts.md`).

mod qr;

pub use qr::{QrPicture, QrReach};

use crate::Plan;
use crate::plan::link::{Link, Origin, Task};
use partitura_engine::base::Micros;
use partitura_lesson::{Draft, FieldPath, Revision};
use std::rc::Rc;

/// What a teacher has entered in *Share*.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct HandoutForm {
    /// The title and the task, as they were typed.
    pub task: Task,
    /// Whether the link opens the start of the lesson rather than the current moment.
    pub from_start: bool,
}

impl HandoutForm {
    fn trimmed(&self) -> Task {
        Task {
            title: self.task.title.trim().to_owned(),
            text: self.task.text.trim().to_owned(),
        }
    }

    /// Returns the URL fragment, without the `#`, that shares the run of `link` with this form's task.
    ///
    /// # Errors
    ///
    /// If the run does not fit in a link. The message is a clause, for use inside a sentence.
    pub fn fragment(&self, mut link: Link) -> Result<String, String> {
        if self.from_start {
            link.step = None;
            link.at_us = None;
            link.control = None;
        }
        let had_task = link.origin.as_ref().is_some_and(|origin| origin.task.is_some());
        if had_task || self.trimmed() != Task::default() {
            link.hand_out(self.trimmed())?;
        }
        link.to_fragment().map_err(|problem| problem.to_string())
    }
}

/// A snapshot of the run on the page, with what is needed to save it as a file. Of two compared runs, this is the left
/// one.
#[derive(Debug, Clone, PartialEq)]
pub struct OpenRun {
    pub(crate) plan: Plan,
    pub(crate) origin: Option<Rc<Origin>>,
    pub(crate) has_steps: bool,
    pub(crate) is_comparing: bool,
    pub(crate) now_us: Micros,
}

impl OpenRun {
    /// The id of the lesson.
    #[must_use]
    pub fn lesson_id(&self) -> &str {
        &self.plan.scenario.id
    }

    /// The built-in lesson or challenge that the run has the id and the revision of.
    #[must_use]
    pub fn revision(&self) -> Option<Revision> {
        Revision::find(self.lesson_id(), self.plan.scenario.revision)
    }

    /// The text of the lesson's file; `None` for a built-in lesson.
    #[must_use]
    pub fn own_file(&self) -> Option<Rc<str>> {
        self.origin.as_ref()?.file.clone()
    }

    /// The task that came with the link; empty if there is none.
    #[must_use]
    pub fn task(&self) -> Task {
        let task = self.origin.as_ref().and_then(|origin| origin.task.clone());
        task.unwrap_or_default()
    }

    /// Whether the run differs from the one in the lesson's file.
    #[must_use]
    pub fn is_changed(&self) -> bool {
        self.plan.changes() > 0 || self.origin.as_deref().is_some_and(Origin::is_changed)
    }

    /// Returns a sentence that tells the teacher how the form's title and task will appear to the class.
    #[must_use]
    pub fn effect_of(&self, form: &HandoutForm) -> &'static str {
        if !self.is_changed() || !self.has_steps {
            "The title and the task appear beside the run."
        } else if form.trimmed() == Task::default() {
            "The text of the lesson does not describe your changes. A title or a task replaces it."
        } else {
            "Your task replaces the text of the lesson. Your changes are where the class starts."
        }
    }

    /// Writes this run into `draft`. Returns a warning if the file cannot hold all of it.
    ///
    /// # Errors
    ///
    /// If the run cannot be written as a script. The draft is then unchanged.
    pub fn record_in(&self, draft: &mut Draft) -> Result<Option<String>, String> {
        let (file, lacking) = self.plan.to_file()?;
        draft.take_run(&file)?;
        if lacking == 0 {
            return Ok(None);
        }
        let remedy = "Send them with a key, and leave the partition open.";
        Ok(Some(format!(
            "A file cannot hold {lacking} of the records that you sent by hand. {remedy}"
        )))
    }

    /// Creates an editable draft from the lesson's `file` and the changes on the page. The steps are kept if the page
    /// shows them. May also return the warning of [`OpenRun::record_in`].
    ///
    /// # Errors
    ///
    /// If `file` is invalid, or if the run cannot be written as a script.
    pub fn copy_to_edit(&self, file: &str) -> Result<(Draft, Option<String>), String> {
        let mut draft = Draft::open(file)?;
        if self.own_file().is_none() {
            // A copy of a built-in lesson needs an id of its own, which `set_title` derives from the title.
            draft.set_title(&draft.title());
        }
        if !self.is_changed() {
            return Ok((draft, None));
        }
        if !self.has_steps {
            draft = draft.only_run();
            if !self.task().title.is_empty() {
                draft.set_title(&self.task().title);
            }
        }
        let warning = self.record_in(&mut draft)?;
        Ok((draft, warning))
    }

    /// Returns the handout as a lesson whose first step is the task, and the message to show once it is saved. `file`
    /// is the text of the open lesson. A lesson that was changed loses its steps, as in a link.
    ///
    /// # Errors
    ///
    /// If `file` is invalid, or if the run cannot be written as a script.
    pub fn handout_file(&self, file: &str, form: &HandoutForm) -> Result<(Draft, String), String> {
        let mut draft = Draft::open(file)?;
        let mut warning = None;
        let task = form.trimmed();
        if self.is_changed() {
            draft = draft.only_run();
            warning = self.record_in(&mut draft)?;
        }
        if !task.title.is_empty() {
            draft.set_title(&task.title);
            draft.remove(&FieldPath::new("question"));
        }
        if !task.text.is_empty() {
            draft.add_task(&task.text, if form.from_start { 0 } else { self.now_us });
        }

        let mut sentences = vec![format!("Saved as {}. “Open a file” plays it.", draft.file_name())];
        if self.is_comparing {
            sentences.push("It has only the left run.".to_owned());
        }
        sentences.extend(warning);
        Ok((draft, sentences.join(" ")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use crate::playback::Playback;
    use partitura_lesson::Scenario;

    /// The run of a link at its step or moment, and the file of its lesson.
    fn opened(fragment: &str) -> (OpenRun, &'static str) {
        let (link, problems) = Link::parse(fragment);
        assert_eq!(problems, []);
        let mut playback = Playback::at(Run::open(link.plan(link.lesson())).unwrap(), link.step, link.at_us);
        let mut wall_us = 0;
        while playback.seek().is_some() {
            playback.frame(wall_us, || true);
            wall_us += 1_000_000;
        }
        let file = Revision::find(&link.scenario, link.revision).unwrap().file().unwrap();
        (playback.open_run(link.origin), file)
    }

    fn form(title: &str, text: &str) -> HandoutForm {
        let title = title.to_owned();
        let text = text.to_owned();
        HandoutForm {
            task: Task { title, text },
            from_start: false,
        }
    }

    #[test]
    fn a_link_gets_a_task_only_if_one_is_typed_or_it_had_one() {
        let handed_out = |form: &HandoutForm, link| Link::parse(&form.fragment(Link::parse(link).0).unwrap()).0;
        let task = |link: Link| link.origin.and_then(|origin| origin.task.clone());
        let plain = "v1;scenario=broker-dies;step=2;at=7";
        assert_eq!(handed_out(&form(" ", "\n"), plain), Link::parse(plain).0);
        assert_eq!(task(handed_out(&form(" A ", "B\n"), plain)), Some(form("A", "B").task));
        let emptied = handed_out(&form("", ""), "v1;scenario=broker-dies;title=A;task=B");
        assert_eq!(task(emptied), Some(Task::default()));
        let from_start = HandoutForm {
            from_start: true,
            ..form("", "")
        };
        assert_eq!(handed_out(&from_start, plain), Link::parse("v1;scenario=broker-dies").0);
    }

    #[test]
    fn the_effect_of_a_task_depends_on_changes_and_steps() {
        let effect = |fragment, title| opened(fragment).0.effect_of(&form(title, ""));
        assert!(effect("v1;scenario=broker-dies", "A").contains("beside the run"));
        assert!(effect("v1;scenario=empty-cluster;acks=1", "A").contains("beside the run"));
        assert!(effect("v1;scenario=broker-dies;acks=1", "A").starts_with("Your task replaces"));
        assert!(effect("v1;scenario=broker-dies;acks=1", "").contains("does not describe"));
    }

    #[test]
    fn the_file_of_an_unchanged_lesson_has_the_task_before_its_steps() {
        let (run, file) = opened("v1;scenario=broker-dies");
        assert_eq!(run.handout_file(file, &form("", "")).unwrap().0.file(), file);
        let (draft, said) = run.handout_file(file, &form("Week 3", "Which [setting]?")).unwrap();
        assert_eq!(said, "Saved as week-3.toml. “Open a file” plays it.");
        let lesson = Scenario::parse(&draft.file()).unwrap();
        lesson.verify().unwrap();
        assert_eq!((lesson.question, lesson.steps.len()), (None, 7));
        assert_eq!(lesson.steps[0].paragraphs[0].to_string(), "Which [setting]?");
    }

    #[test]
    fn the_file_of_a_changed_run_has_only_the_task_and_names_what_it_lacks() {
        let (run, file) = opened("v1;scenario=broker-dies;acks=1;step=1;at=5;@4=send:12%3A00");
        let (draft, said) = run.handout_file(file, &form("", "Look.")).unwrap();
        assert!(said.contains("cannot hold 1 of the records"), "{said}");
        let lesson = Scenario::parse(&draft.file()).unwrap();
        assert_eq!(
            lesson.steps.iter().map(|step| step.at_us).collect::<Vec<_>>(),
            [5_000_000]
        );
        assert_eq!(lesson.setup.topics[0].producer.acks.as_str(), "1");
    }

    #[test]
    fn a_copy_has_the_changes_and_the_steps_that_the_page_shows() {
        let (run, file) = opened("v1;scenario=broker-dies;acks=1");
        let copy = run.copy_to_edit(file).unwrap().0;
        let with_own_id = file.replacen("id = \"broker-dies\"", "id = \"a-broker-dies\"", 1);
        assert_eq!(copy.file(), with_own_id.replacen("acks = \"all\"", "acks = \"1\"", 1));
        let (run, file) = opened("v1;scenario=broker-dies;acks=1;title=Mine;task=B");
        let copy = run.copy_to_edit(file).unwrap().0;
        assert_eq!((copy.title().as_str(), copy.step_count()), ("Mine", 0));
        assert!(copy.file().contains("acks = \"1\""));
    }
}

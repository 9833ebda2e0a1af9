//! The mode of the page: what it shows around the run, and who decides what the picture shows.

use super::Playback;
use super::live::Following;
use crate::controls::intent::Intent;
use crate::controls::preset::READY_US;
use crate::plan::link::Link;
use partitura_lesson::{Details, Pointer, Speed};

/// The mode of the page. Only the methods in this module change it.
///
/// The reader's progress in a lesson is not part of it, because that outlasts a visit to the stage or the workbench.
pub enum Mode {
    /// Each step of a lesson waits for the reader, plays its clip, and stops.
    Lesson,
    /// The picture has the controls, and the headline follows the last action. The run plays in real time.
    Stage,
    /// All views, settings and tools are available.
    Workbench,
    /// An author writes a lesson beside its run.
    Editor(Editing),
    /// The run follows a server with real clients. A playback never enters or leaves this mode.
    Live(Following),
}

/// The state of [`Mode::Editor`].
pub struct Editing {
    /// Whether the draft's steps play as they will for a reader. Otherwise the author has the workbench.
    is_preview: bool,
    drafted: Option<DraftedStep>,
}

/// The picture of a step that an author is still writing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DraftedStep {
    /// The details that the step's picture shows.
    pub details: Details,
    /// The things that the step highlights in the picture.
    pub highlight: Vec<Pointer>,
    /// Whether the author is picking another thing to highlight.
    pub is_marking: bool,
}

impl Playback {
    /// The mode of the page.
    pub fn mode(&self) -> &Mode {
        &self.mode
    }

    /// Whether each step plays its clip and stops: in a lesson, and in the editor's preview of one.
    pub fn is_lesson(&self) -> bool {
        matches!(self.mode, Mode::Lesson | Mode::Editor(Editing { is_preview: true, .. }))
    }

    /// Enters the lesson, or its preview if the editor is open.
    pub fn enter_lesson(&mut self) {
        match &mut self.mode {
            Mode::Stage | Mode::Workbench => self.mode = Mode::Lesson,
            Mode::Editor(editing) => editing.is_preview = true,
            Mode::Lesson | Mode::Live(_) => {}
        }
    }

    /// Enters the workbench. The editor stays open beside it.
    pub fn enter_workbench(&mut self) {
        match &mut self.mode {
            Mode::Lesson | Mode::Stage => self.mode = Mode::Workbench,
            Mode::Editor(editing) => editing.is_preview = false,
            Mode::Workbench | Mode::Live(_) => {}
        }
    }

    /// Enters the stage. It has no space for the editor or a second run, so with those this enters the workbench.
    pub fn enter_stage(&mut self) {
        self.enter_workbench();
        if matches!(self.mode, Mode::Workbench) && !self.is_comparing() {
            self.mode = Mode::Stage;
            // The stage has no control for the speed.
            self.player.set_speed(Speed::Permille(1_000));
            self.pause_at = None;
        }
    }

    /// Sets the speed of the free mode to real time. If its link names no moment, also skips to when the cluster is
    /// ready, and plays if `may_play`.
    pub fn open_free_mode(&mut self, link: &Link, may_play: bool) {
        self.execute(Intent::Speed(Speed::Permille(1_000)));
        if link.at_us.is_none() {
            self.go_to(READY_US, may_play);
        }
    }

    /// Opens the editor. An open lesson becomes its preview.
    pub fn enter_editor(&mut self) {
        let is_preview = match self.mode {
            Mode::Lesson => true,
            Mode::Stage | Mode::Workbench => false,
            Mode::Editor(_) | Mode::Live(_) => return,
        };
        self.mode = Mode::Editor(Editing {
            is_preview,
            drafted: None,
        });
    }

    /// Closes the editor, if it is open. Its preview becomes the lesson.
    pub fn leave_editor(&mut self) {
        if let Mode::Editor(editing) = &self.mode {
            self.mode = if editing.is_preview {
                Mode::Lesson
            } else {
                Mode::Workbench
            };
        }
    }

    /// Draws the run as the step that the author is writing would. Does nothing outside the editor.
    pub fn set_drafted_step(&mut self, step: Option<DraftedStep>) {
        if let Mode::Editor(editing) = &mut self.mode {
            editing.drafted = step;
        }
    }

    /// The step that is still being written, if the editor has one.
    pub fn drafted_step(&self) -> Option<&DraftedStep> {
        match &self.mode {
            Mode::Editor(editing) => editing.drafted.as_ref(),
            _ => None,
        }
    }

    /// The details that the mode chooses for the picture. `None` leaves the choice to each view.
    pub fn details(&self) -> Option<Details> {
        let of_step = self.step().map(|step| step.details);
        match &self.mode {
            Mode::Lesson => of_step,
            Mode::Stage => Some(self.stage_tab().details()),
            Mode::Editor(editing) if editing.is_preview && of_step.is_some() => of_step,
            Mode::Editor(editing) => editing.drafted.as_ref().map(|step| step.details),
            Mode::Workbench | Mode::Live(_) => None,
        }
    }
}

impl Mode {
    /// Whether this is [`Mode::Stage`].
    pub fn is_stage(&self) -> bool {
        matches!(self, Self::Stage)
    }

    /// Whether this is [`Mode::Editor`].
    pub fn is_editor(&self) -> bool {
        matches!(self, Self::Editor(_))
    }
}

//! The parts of a link other than its run: the state of the page, and the last use of a lesson step's control.

use super::Origin;
use crate::RecordName;
use crate::controls::stage::StageLink;
use partitura_engine::base::{KeyEncoding, Micros};
use partitura_lesson::ViewId;
use partitura_lesson::practice::PathId;
use std::rc::Rc;

/// The state of the page that a link restores, such as the open view.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LinkedPage {
    /// The open view; `None` lets the lesson choose.
    pub view_id: Option<ViewId>,
    /// The key that is shown; empty for none.
    pub key: String,
    /// The record whose attempts *Flow* lists.
    pub record: Option<RecordName>,
    /// The encoding of the key entered in the *Keys* view.
    pub encoding: KeyEncoding,
    /// The page that the user came from, and that the run links back to.
    pub path: Option<PathId>,
    /// Whether the link names a moment of a run, and no step of a lesson.
    pub is_moment: bool,
    /// Whether the link names the summary of a lesson.
    pub is_summary: bool,
    /// The state of the stage, if the link opens that.
    pub stage: Option<StageLink>,
    /// The file or the task that the run starts from.
    pub origin: Option<Rc<Origin>>,
}

/// The last use of the open lesson step's control, as a link stores it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ControlUse {
    /// The virtual time at which the control's change was made.
    pub at_us: Micros,
    /// The index of the value that was chosen; `None` for a button and a key.
    pub value: Option<usize>,
}

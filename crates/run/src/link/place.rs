//! What a link says beside its run: where the page is, and how the control was used.

use super::Origin;
use partitura_engine::base::Micros;
use partitura_keys::KeyEncoding;
use partitura_lesson::ViewId;
use partitura_lesson::practice::PathId;
use std::rc::Rc;

/// What a link says about the page.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PagePlace {
    /// The open view. `None` leaves it to the lesson.
    pub view_id: Option<ViewId>,
    /// The key, record or group that is shown; empty for none.
    pub key: String,
    /// The encoding of the key in the view of the keys.
    pub encoding: KeyEncoding,
    /// The page that has led to the run, and that it leads back to.
    pub path: Option<PathId>,
    /// Whether the link names a moment of a run, and no step of a lesson.
    pub is_moment: bool,
    /// The file or the task that the run starts from.
    pub origin: Option<Rc<Origin>>,
}

/// The last use of the open step's control. A link has it, too.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ControlUse {
    /// The moment of its change.
    pub at_us: Micros,
    /// The index of the value that was chosen; `None` for a button and a key.
    pub value: Option<usize>,
}

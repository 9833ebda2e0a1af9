//! The state that the drawn views keep between renders.

use crate::context::{Pace, use_run};
use partitura_engine::base::KeyEncoding;
use partitura_run::Side;
use partitura_run::controls::chart::ChartLanes;
use partitura_scene::choices::Choices;
use partitura_scene::drawing::Drawing;
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// The user's selections in the pictures, shared by all views and by both compared runs.
#[derive(Default, Clone, PartialEq, Store)]
pub struct PictureChoices {
    pub choices: Choices,
}

/// Returns the user's selections in the pictures, merged with those that the link and the lesson also control. A
/// preview gets the defaults.
#[hook]
pub fn use_choices(is_preview: bool) -> Choices {
    let own = use_store_value::<PictureChoices>();
    let context = use_run(Pace::Still);
    let page = context.read();
    let own_choices = own.choices.clone();
    if is_preview {
        return Choices {
            is_preview,
            ..Choices::default()
        };
    }
    // The pictures can only show a key that is text.
    let key = page
        .layout
        .key
        .clone()
        .filter(|(_, encoding)| *encoding == KeyEncoding::Text);
    Choices {
        key: key.map(|(key, _)| key),
        record: page.layout.record.clone(),
        selected: page.layout.selected,
        replica: page.layout.replica,
        // The chart with a lane for each member is too tall for a slide.
        chart: match own_choices.chart {
            (_, window) if page.layout.is_presenting => (ChartLanes::Partitions, window),
            chosen => chosen,
        },
        // The choice of picture applies only where its toolbar is shown. `None` derives the picture from the setup.
        clients: if page.has_picture_tools() {
            own_choices.clients
        } else {
            None
        },
        ..own_choices
    }
}

/// The drawings on the screen, one per side. Used to resolve clicks on the design board and to export files.
#[derive(Default)]
pub(super) struct ShownDrawings(RefCell<[Weak<Drawing>; 2]>);

impl Store for ShownDrawings {
    fn new(_: &yewdux::Context) -> Self {
        Self::default()
    }

    fn should_notify(&self, _: &Self) -> bool {
        false
    }
}

impl ShownDrawings {
    pub(super) fn keep(&self, side: Side, drawing: &Rc<Drawing>) {
        self.0.borrow_mut()[side as usize] = Rc::downgrade(drawing);
    }

    /// Returns the drawing shown on `side`, or `None` if there is none.
    pub(super) fn of(&self, side: Side) -> Option<Rc<Drawing>> {
        self.0.borrow()[side as usize].upgrade()
    }
}

//! What the drawn views keep between two renders.

use crate::context::{Pace, use_run};
use partitura_keys::KeyEncoding;
use partitura_run::Side;
use partitura_run::chart::ChartLanes;
use partitura_scene::choices::Choices;
use partitura_scene::drawing::Drawing;
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// What a person has chosen in the pictures. It holds for all views, and for both of two runs.
#[derive(Default, Clone, PartialEq, Store)]
pub struct PictureChoices {
    pub choices: Choices,
    /// The number of the run whose record is followed.
    pub record_run: u64,
}

/// These choices, and those that the link and the lesson share with the pictures.
#[hook]
pub fn use_choices(is_preview: bool) -> Choices {
    let (own, context) = (use_store_value::<PictureChoices>(), use_run(Pace::Still));
    let (page, own_choices) = (context.read(), own.choices.clone());
    if is_preview {
        return Choices {
            is_preview,
            ..Choices::default()
        };
    }
    let key = page
        .layout
        .key
        .clone()
        .filter(|(_, encoding)| *encoding == KeyEncoding::Text);
    Choices {
        key: key.map(|(key, _)| key),
        record: own_choices
            .record
            .filter(|_| own.record_run == page.playback.run_number()),
        selected: page.layout.selected,
        copy: page.layout.copy,
        // The lanes of the members are too high for a slide.
        chart: match own_choices.chart {
            (_, window) if page.layout.is_presenting => (ChartLanes::Partitions, window),
            chosen => chosen,
        },
        clients: own_choices.clients.filter(|_| page.has_picture_tools()),
        ..own_choices
    }
}

/// The drawings that are on the screen, for clicks on the board and for files.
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

    /// `None` if that side shows no drawing.
    pub(super) fn of(&self, side: Side) -> Option<Rc<Drawing>> {
        self.0.borrow()[side as usize].upgrade()
    }
}

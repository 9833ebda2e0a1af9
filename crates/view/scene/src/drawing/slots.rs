//! Keeps places in the picture free for the controls of the stage.

use super::Sheet;
use partitura_draw::{Ink, Rect};
use partitura_engine::base::BrokerId;
use partitura_run::controls::stage::StageTab;

/// The least width of a picture that has its controls in it, in pixels.
const MIN_WIDTH: f64 = 860.0;
/// The height of the row of controls above such a picture.
const ROW_HEIGHT: f64 = 42.0;

/// A place in the picture that is kept free for the controls of one thing.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Slot {
    Key(String),
    Tail,
    NewKey,
    TopicName,
    Topic,
    GroupName,
    Group,
    Producer,
    Service,
    Isr,
    Broker(BrokerId),
    Consumer(u8),
}

impl Sheet<'_> {
    /// Whether the picture is that of this tab of the stage, and is wide enough for its controls.
    pub(crate) fn has_controls(&self, tab: StageTab) -> bool {
        self.style.stage_tab == Some(tab) && self.size.0 >= MIN_WIDTH
    }

    /// Whether the names of the topic and the group can be typed in the picture.
    pub(crate) fn has_name_fields(&self) -> bool {
        self.controls_height() > 0.0 && self.run.is_continuous()
    }

    /// The height that the row of controls takes from the top of the picture.
    pub(crate) fn controls_height(&self) -> f64 {
        let has_row = self.style.stage_tab.is_some_and(|tab| self.has_controls(tab));
        if has_row { ROW_HEIGHT } else { 0.0 }
    }

    /// Keeps `rect` free for the controls of `slot`.
    pub(crate) fn slot(&mut self, slot: Slot, rect: Rect) {
        self.keep_clear(rect);
        self.drawing.slots.push((slot, rect));
    }

    /// Keeps a place for the field that covers a name, which begins at `x` and has its middle at `y`. Returns the place.
    pub(crate) fn name_slot(&mut self, slot: Slot, name: &str, x: f64, y: f64, max_right: f64) -> Rect {
        const PADDING: f64 = 4.0;
        let needed = self.text(x, y, Ink::Soft, name).strong().width() + 3.0 * PADDING;
        let width = needed.clamp(5.0 * self.font, 16.0 * self.font).min(max_right - x);
        let rect = Rect::new(x - PADDING, y - 0.75 * self.font, width, 1.5 * self.font);
        self.slot(slot, rect);
        rect
    }

    /// Keeps the part of the row of controls between `left` and `right` free for `slot`.
    pub(crate) fn slot_above(&mut self, slot: Slot, left: f64, right: f64) {
        self.slot(slot, Rect::new(left, 2.0, right - left, ROW_HEIGHT - 4.0));
    }
}

//! How often a component is drawn while the run plays. The parts take turns, so that no frame draws the whole page.

use partitura_run::Side;
use partitura_run::time::redraw::DuePart;
use yewdux::Store;

/// How often a component is rendered while the run plays. Every component is also rendered after each change, and when
/// the run stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Pace {
    /// Never, because the component shows nothing that moves.
    Still,
    /// About ten times a second, together with that side's picture.
    Picture(Side),
    /// About five times a second, with the header and the timeline.
    Controls,
    /// Half as often as `Controls`.
    Panel,
    /// As often as `Panel`, but alternating with it.
    Table,
    /// Together with `Controls`, and also during a seek, when those are not rendered.
    Progress,
    /// About every two seconds, for text that only screen readers get. If it changes more often, they fall behind and
    /// drop announcements.
    ScreenReader,
}

const PANEL_EVERY: u64 = 2;
const SCREEN_READER_EVERY: u64 = 10;

/// A revision counter for each part of the page, incremented when that part has to be rendered again.
#[derive(Default, Clone, PartialEq, Store)]
pub(super) struct Revisions {
    all: u64,
    pictures: [u64; 2],
    controls: u64,
    progress: u64,
}

impl Revisions {
    pub(super) fn advance(&mut self, due: DuePart) {
        match due {
            DuePart::All => self.all += 1,
            DuePart::Picture(side) => self.pictures[side as usize] += 1,
            DuePart::Controls => self.controls += 1,
            DuePart::Progress => self.progress += 1,
        }
    }

    /// Returns a revision number that grows whenever a component with this pace has to be rendered.
    pub(super) fn at(&self, pace: Pace) -> u64 {
        let turns = match pace {
            Pace::Still => 0,
            Pace::Picture(side) => self.pictures[side as usize],
            Pace::Controls => self.controls,
            Pace::Progress => self.controls + self.progress,
            Pace::Panel => self.controls / PANEL_EVERY,
            Pace::ScreenReader => self.controls / SCREEN_READER_EVERY,
            Pace::Table => (self.controls + 1) / PANEL_EVERY,
        };
        self.all + turns
    }
}

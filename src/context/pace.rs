//! How often a component is drawn while the run plays. The parts take turns, so that no frame draws the whole page.

use partitura_run::Side;
use partitura_run::turns::DuePart;
use yewdux::Store;

/// When a component is drawn, besides after each change and when the run comes to rest.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Pace {
    /// Never: it shows nothing that moves.
    Still,
    /// About ten times a second, in the turn of that side's picture.
    Picture(Side),
    /// About five times a second, with the header and the timeline.
    Controls,
    /// In each second turn of the controls.
    Panel,
    /// As often as the panel, in another turn.
    Table,
    /// With the controls, and also during a seek, while they wait.
    Progress,
}

const PANEL_EVERY: u64 = 2;

/// Counts the turns of each part.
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

    /// A number that grows whenever a component of that pace is due.
    pub(super) fn at(&self, pace: Pace) -> u64 {
        let turns = match pace {
            Pace::Still => 0,
            Pace::Picture(side) => self.pictures[side as usize],
            Pace::Controls => self.controls,
            Pace::Progress => self.controls + self.progress,
            Pace::Panel => self.controls / PANEL_EVERY,
            Pace::Table => (self.controls + 1) / PANEL_EVERY,
        };
        self.all + turns
    }
}

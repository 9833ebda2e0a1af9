//! The stage: one run on three tabs, which a person changes with controls in its picture.

mod change;
mod fix_trend;
mod fixes;
mod keys;
mod stops;
#[cfg(test)]
mod tests;

pub(crate) use change::{Effect, commands_for, send};
pub use change::{KeyChange, RecordKind, ServiceState, StageChange};
pub use fix_trend::FixTrend;
pub use fixes::{Fix, FixOutcome, FixTable, compare_fixes};
pub use keys::{KeyLoad, NamedKey, consumer_speed};
pub use stops::MilestoneStop;

use partitura_engine::base::Micros;
use partitura_lesson::{Detail, Details, ViewId};

partitura_format::table! {
    /// A tab of the stage, with its name in a link and its title.
    #[derive(Default)]
    pub enum StageTab: (&'static str, &'static str) {
        /// The load on the partitions and their consumers.
        #[default]
        Keys = ("keys", "Keys and load"),
        /// The crash and the return of a broker.
        Failover = ("failover", "Failover"),
        /// Records that fail.
        Retries = ("retries", "Retries"),
    }
}

impl StageTab {
    /// The tab's name in a link.
    pub fn id(self) -> &'static str {
        self.row().0
    }

    /// The tab's title.
    pub fn title(self) -> &'static str {
        self.row().1
    }

    /// The view that the tab shows.
    pub fn view(self) -> ViewId {
        match self {
            Self::Failover => ViewId::Brokers,
            Self::Keys | Self::Retries => ViewId::Flow,
        }
    }

    /// The details that its picture draws. Those of the other tabs are left out, to keep the logs large.
    pub(crate) fn details(self) -> Details {
        use Detail::{Buffer, CloseUp, Countdown, Hash, Heartbeats, OneTopic, Service, Sync};
        let details: &[Detail] = match self {
            Self::Keys => &[Hash, OneTopic],
            Self::Failover => &[CloseUp, Heartbeats, Countdown, Sync, Buffer, OneTopic],
            Self::Retries => &[Service],
        };
        details.iter().copied().collect()
    }
}

/// What a link says about the stage.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct StageLink {
    /// The open tab.
    pub tab: StageTab,
    /// The moment from which the open table compares the fixes.
    pub fixes_us: Option<Micros>,
    /// Whether the stage is shown as a slide.
    pub is_presented: bool,
}

//! The stage: four tabs, whose runs a person changes with controls in the picture.

mod change;
mod fix_trend;
mod fixes;
mod group;
mod keys;
#[cfg(test)]
mod tests;

pub(crate) use change::{Effect, commands_for, names_of, send};
pub use change::{KeyChange, RecordKind, ServiceState, StageChange};
pub use fix_trend::FixTrend;
pub use fixes::{Fix, FixOutcome, FixTable, compare_fixes};
pub use group::{CommitTime, is_cooperative, second_group};
pub use keys::{KeyLoad, NamedKey, consumer_speed};

use partitura_engine::base::Micros;
use partitura_lesson::{Detail, Details, STAGE, STAGE_TABS, ViewId};

partitura_format::table! {
    /// A tab of the stage, with its name in a link and its title.
    #[derive(Default)]
    pub enum StageTab: (&'static str, &'static str) {
        /// The load on the partitions and their consumers.
        #[default]
        Keys = ("keys", "Keys and load"),
        /// Groups, their commits and their rebalances.
        Consumers = ("consumers", "Consumers"),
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

    /// The id of the tab's own scenario.
    pub fn scenario_id(self) -> &'static str {
        STAGE_TABS[self as usize]
    }

    /// Returns the tab whose own scenario has this id.
    pub fn of_scenario(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|tab| tab.scenario_id() == id)
    }

    /// The link to the user's own run on this tab, without its `#`.
    pub fn link(self) -> String {
        format!("v1;scenario={STAGE};tab={}", self.id())
    }

    /// The view that the tab shows.
    pub fn view(self) -> ViewId {
        match self {
            Self::Failover => ViewId::Brokers,
            Self::Keys | Self::Consumers | Self::Retries => ViewId::Flow,
        }
    }

    /// The details that its picture draws. Those of the other tabs are left out, to keep the logs large.
    pub(crate) fn details(self) -> Details {
        use Detail::{Buffer, CloseUp, Commits, Countdown, Effects, Hash, Heartbeats, OneTopic, Service, Sync};
        let details: &[Detail] = match self {
            Self::Keys => &[Hash, OneTopic],
            Self::Consumers => &[Commits, Effects, OneTopic],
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

//! How the shown group commits and rebalances, and the second group of its topic.

use crate::derived::remedy::SettingChange;
use partitura_engine::apps::application::CommitStrategy;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Focus};

/// The name of the second group, and the one that it gets if the first has that name.
const SECOND_GROUP: [&str; 2] = ["audit", "search"];
const SECOND_CONSUMERS: u16 = 2;

partitura_format::table! {
    /// When the consumers commit, with its name on the stage.
    pub enum CommitTime: &'static str {
        /// Before the work on the records of a poll.
        Before = "before",
        /// After each record.
        After = "after",
        /// At intervals, inside `poll()`.
        Timer = "timer",
    }
}

impl CommitTime {
    /// When the group of `focus` commits, once it is redeployed. `None` if the stage has no name for that.
    pub fn of(focus: Focus) -> Option<Self> {
        let group = &focus.desired_setup(focus.group).groups[focus.group];
        if group.consumer.auto_commit {
            return Some(Self::Timer);
        }
        match group.application.commit {
            CommitStrategy::BeforeProcessing => Some(Self::Before),
            CommitStrategy::EachRecord => Some(Self::After),
            CommitStrategy::EachPoll => None,
        }
    }

    pub(super) fn values(self) -> Vec<SettingChange> {
        let commit = match self {
            Self::Before => "before-processing",
            Self::After => "each-record",
            Self::Timer => "each-poll",
        };
        vec![
            (Setting::ENABLE_AUTO_COMMIT, (self == Self::Timer).to_string()),
            (Setting::COMMIT, commit.to_owned()),
        ]
    }
}

const COOPERATIVE: &str = "cooperative-sticky";

/// Whether the members of the group of `focus` keep their partitions in a rebalance, once they are redeployed.
pub fn is_cooperative(focus: Focus) -> bool {
    let setup = focus.desired_setup(focus.group);
    Setting::PARTITION_ASSIGNMENT_STRATEGY.read_of(Some(focus.group.0), setup) == COOPERATIVE
}

pub(super) fn assignor(is_cooperative: bool) -> SettingChange {
    let strategy = if is_cooperative { COOPERATIVE } else { "range" };
    (Setting::PARTITION_ASSIGNMENT_STRATEGY, strategy.to_owned())
}

/// Returns another group of the topic of `focus`, if one has consumers.
pub fn second_group(focus: Focus<'_>) -> Option<Focus<'_>> {
    focus
        .groups()
        .find(|other| other.group != focus.group && other.desired_consumers() > 0)
}

/// Returns the command that starts a second group, or stops it.
pub(super) fn switch_second_group(focus: Focus, is_on: bool) -> Command {
    let unused = SECOND_GROUP[usize::from(focus.group().name() == SECOND_GROUP[0])];
    let group = second_group(focus)
        .map_or(unused, |other| other.group().name())
        .to_owned();
    let consumers = if is_on {
        focus.partition_count().min(SECOND_CONSUMERS) as u8
    } else {
        0
    };
    Command::Group { group, consumers }
}

//! What is happening, in one line above the picture: `Broker 3 crashed`.

use crate::derived::why::{Labels, executed_command_label, node, sentence, subject};
use partitura_engine::apps::application::Destination;
use partitura_engine::base::{Micros, NodeId, TopicId};
use partitura_engine::command::CommandFact;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Election, Event, Fact, GroupStateName, ShareFact, ShareStep, Style};
use partitura_engine::wire::QuorumRole;
use partitura_format::{capitalised, counted, shortened};
use partitura_lesson::{IntendedSymptom, IntendedSymptoms, ShownEvent};

/// The colour of a headline.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HeadlineTone {
    /// Something has failed, or is lost.
    Bad,
    /// Something works, but slowly or without a safety margin.
    Warn,
    /// Something works again.
    Good,
    /// Neither good nor bad news.
    Plain,
}

impl HeadlineTone {
    /// The tone's CSS class.
    pub fn name(self) -> &'static str {
        match self {
            Self::Bad => "bad",
            Self::Warn => "warn",
            Self::Good => "good",
            Self::Plain => "plain",
        }
    }
}

/// A one-line summary of a notable event, shown above the picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Headline {
    /// The virtual time of the event.
    pub at_us: Micros,
    /// Whether the event is good or bad news.
    pub tone: HeadlineTone,
    /// One short sentence without a full stop: `Broker 3 crashed`.
    pub text: String,
    /// The priority among events in the same microsecond. The highest rank is shown, and the last of equal ranks.
    rank: u8,
    /// The symptom by which a lesson can declare this event to be intended, if any.
    symptom: Option<IntendedSymptom>,
}

/// The longest line, in characters.
const LONGEST: usize = 64;
/// The lowest rank of a headline that [lasts](Headline::is_lasting).
const MIN_LASTING_RANK: u8 = 6;

impl Headline {
    /// Returns the headline for an event, or `None` if the event is not notable.
    #[inline(never)]
    pub(crate) fn from_event(event: &Event, focus: Focus, topic: Option<TopicId>) -> Option<Self> {
        if had_no_effect(event, focus) {
            return None;
        }
        let names = focus.names();
        let (rank, tone, text) = rank_tone_and_text(event, &Labels { names, topic })?;
        Some(Self {
            tone,
            rank,
            ..Self::plain(event, text)
        })
    }

    /// Returns the caption for an event that a lesson step shows. Returns `None` for an action that the step gives no
    /// caption, because the action's effect is an event of its own, such as the crash of a broker.
    pub(crate) fn from_shown_event(
        event: &Event,
        focus: Focus,
        topic: Option<TopicId>,
        shown: &ShownEvent,
    ) -> Option<Self> {
        if shown.caption.is_none() && matches!(event.fact, Fact::Commanded(_)) {
            return None;
        }
        let names = focus.names();
        let generic_headline = || Self::plain(event, event_sentence(event, &Labels { names, topic }));
        let mut line = Self::from_event(event, focus, topic).unwrap_or_else(generic_headline);
        line.text = shown.caption.clone().unwrap_or(line.text);
        Some(line)
    }

    /// A line for an event that is neither good nor bad news.
    pub(crate) fn plain(event: &Event, text: String) -> Self {
        Self {
            at_us: event.at,
            tone: HeadlineTone::Plain,
            text,
            rank: 0,
            symptom: IntendedSymptom::of_fact(&event.fact),
        }
    }

    /// Returns this headline, but not as bad news if the lesson intends its event.
    #[must_use]
    pub fn with_intended(&self, intended: IntendedSymptoms) -> Self {
        let is_harmless = self.tone == HeadlineTone::Bad && intended.has(self.symptom);
        Self {
            tone: if is_harmless { HeadlineTone::Plain } else { self.tone },
            ..self.clone()
        }
    }

    /// Whether the headline reports something that broke or recovered. Outside of the lesson, such a headline stays
    /// after the next step starts.
    pub fn is_lasting(&self) -> bool {
        self.rank >= MIN_LASTING_RANK
    }

    /// Whether this headline replaces the one shown, because it is later or at least as important.
    pub fn replaces(&self, before: Option<&Self>) -> bool {
        before.is_none_or(|before| self.at_us > before.at_us || self.rank >= before.rank)
    }
}

/// Whether the event is an action that has changed nothing, so that its headline would be false.
fn had_no_effect(event: &Event, focus: Focus) -> bool {
    let Fact::Commanded(command) = event.fact else {
        return false;
    };
    let mut not_done = focus.not_done().iter();
    not_done.any(|failed| failed.at_us == event.at && failed.error.is_none() && failed.command.fact() == command)
}

/// Any event as a sentence: `Consumer 2 processed …`.
fn event_sentence(event: &Event, labels: &Labels) -> String {
    let text = format!("{} {}", subject(event, false, labels), sentence(&event.fact, labels));
    shortened(&capitalised(&text), LONGEST)
}

/// Returns the headline for the result of a dead letter's write. Until that result, the record has not gone anywhere.
fn forwarding_result(fact: &Fact) -> Option<(HeadlineTone, &'static str)> {
    match fact {
        Fact::RecordStoredOn {
            to: Destination::DeadLetters,
            ..
        }
        | Fact::Share(ShareFact {
            step: ShareStep::DeadLettered,
            ..
        }) => Some((HeadlineTone::Plain, "A record is given up: it goes to the DLQ")),
        Fact::ForwardFailed {
            to: Destination::DeadLetters,
            ..
        } => Some((HeadlineTone::Bad, "A record cannot be written to the DLQ")),
        Fact::ForwardFailed {
            to: Destination::Main, ..
        } => Some((HeadlineTone::Bad, "A dead letter cannot be sent back")),
        _ => None,
    }
}

/// Returns the rank, tone and text of an event's headline, or `None` if the event is not notable. Of the events in the
/// same microsecond, the one with the highest rank is shown. The ranks go from 2, for routine work such as retention,
/// to 9, for a partition without a leader.
fn rank_tone_and_text(event: &Event, labels: &Labels) -> Option<(u8, HeadlineTone, String)> {
    let fact = &event.fact;
    // The DLQ is another topic, so this comes before the check that ignores topics other than the shown one.
    if let Some((tone, text)) = forwarding_result(fact) {
        return Some((2, tone, text.to_owned()));
    }
    if fact
        .partition()
        .is_some_and(|partition| Some(partition.topic) != labels.topic)
    {
        return None;
    }
    let who = || capitalised(&labels.node(event.node));
    let partition_name = |index: u16| format!("P{index}");
    // A controller that shares a broker's process goes down with it, so the broker's headline ranks higher.
    let process_rank = if matches!(event.node, NodeId::Controller(_)) {
        4
    } else {
        6
    };
    Some(match *fact {
        Fact::ProcessCrashed => (process_rank, HeadlineTone::Bad, format!("{} crashed", who())),
        Fact::ProcessStopped => (process_rank, HeadlineTone::Plain, format!("{} stopped", who())),
        Fact::ProcessPaused => (process_rank, HeadlineTone::Bad, format!("{} is paused", who())),
        Fact::ProcessResumed => (process_rank, HeadlineTone::Good, format!("{} runs again", who())),
        Fact::DiskLost => (7, HeadlineTone::Bad, format!("{} lost its disk", who())),
        Fact::PowerLost => (7, HeadlineTone::Bad, format!("{} lost power", who())),
        Fact::VersionTooOld { version } => (7, HeadlineTone::Bad, format!("{} cannot start with {version}", who())),
        Fact::LogDirFailed => (
            7,
            HeadlineTone::Bad,
            format!("The disk of {} is full", labels.node(event.node)),
        ),
        Fact::BrokerStarted | Fact::ConsumerStarted => (process_rank, HeadlineTone::Plain, format!("{} starts", who())),
        Fact::ApplicationStalled => (6, HeadlineTone::Bad, format!("{} hangs", who())),
        Fact::ApplicationCrashed { .. } => (
            6,
            HeadlineTone::Bad,
            format!("A record crashed {}", labels.node(event.node)),
        ),
        Fact::BrokerFenced { broker, .. } => (
            7,
            HeadlineTone::Bad,
            format!("Broker {} is fenced: out of service", labels.names.brokers.of(broker)),
        ),
        // The first leader of a new partition is no news.
        Fact::LeaderElected { epoch: 0, .. } => return None,
        Fact::LeaderElected {
            partition, leader, how, ..
        } => {
            let text = format!(
                "Broker {} now leads {}",
                labels.names.brokers.of(leader),
                partition_name(partition.index)
            );
            match how {
                Election::Unclean => (8, HeadlineTone::Bad, text + ", without all records"),
                _ => (8, HeadlineTone::Good, text),
            }
        }
        Fact::LeaderLost { partition, .. } => (
            9,
            HeadlineTone::Bad,
            format!("{} has no leader", partition_name(partition.index)),
        ),
        Fact::Truncated { partition, records, .. } => {
            let records = counted(records.into(), "record");
            (
                6,
                HeadlineTone::Bad,
                format!("{} deletes {records} of {}", who(), partition_name(partition.index)),
            )
        }
        Fact::RecordsAbandoned { .. } => (
            6,
            HeadlineTone::Bad,
            format!("{} crashed with records in its buffer", who()),
        ),
        Fact::RecordsFailed { records, .. } => {
            let records = counted(records.into(), "record");
            (6, HeadlineTone::Bad, format!("{records} could not be sent"))
        }
        Fact::SegmentsDeleted {
            partition,
            records,
            as_leader: true,
            ..
        } => {
            let records = counted(records.into(), "record");
            (
                2,
                HeadlineTone::Plain,
                format!("Retention deletes {records} of {}", partition_name(partition.index)),
            )
        }
        Fact::RemoteRead {
            partition,
            is_late: true,
            ..
        } => (
            5,
            HeadlineTone::Bad,
            format!("The remote store is too slow for {}", partition_name(partition.index)),
        ),
        Fact::StoreRefused { call, .. } => (
            5,
            HeadlineTone::Bad,
            format!("The remote store refuses to {}", call.name()),
        ),
        Fact::LogCleaned {
            partition,
            records: records @ 1..,
            as_leader: true,
            ..
        } => {
            let records = counted(records.into(), "record");
            (
                2,
                HeadlineTone::Plain,
                format!("The cleaner removes {records} of {}", partition_name(partition.index)),
            )
        }
        Fact::ProducerFenced { .. } => (
            6,
            HeadlineTone::Bad,
            "The coordinator aborts an open transaction".to_owned(),
        ),
        Fact::CallThrew { call, .. } => (6, HeadlineTone::Bad, format!("{call}() throws an exception")),
        Fact::GroupState {
            state: GroupStateName::PreparingRebalance,
            ..
        }
        | Fact::GroupEpochBumped { .. } => (3, HeadlineTone::Plain, "The group rebalances its partitions".to_owned()),
        Fact::GroupState {
            state: GroupStateName::Stable,
            group,
            members,
            ..
        } => {
            let name = group.map_or_else(String::new, |group| {
                format!(" “{}”", labels.names.dictionary.key_text(group))
            });
            (
                3,
                HeadlineTone::Good,
                format!("The group{name} is ready: {}", counted(members.into(), "consumer")),
            )
        }
        Fact::MemberRemoved { consumer, .. } => {
            let who = capitalised(&node(consumer));
            (6, HeadlineTone::Bad, format!("{who} is out of the group"))
        }
        // The first election of a controller is no news either.
        Fact::QuorumChanged {
            role: QuorumRole::Leader,
            epoch,
        } if epoch > 1 => (5, HeadlineTone::Good, format!("{} is active now", who())),
        // Connect continues at `position` of the database's log. At 0, it skips nothing.
        Fact::SnapshotTaken { position: 1.. } => (
            6,
            HeadlineTone::Warn,
            "Connect has no stored position, and skips the log".to_owned(),
        ),
        Fact::PartitionsAdded { partitions, .. } => (
            6,
            HeadlineTone::Plain,
            format!("The topic has {partitions} partitions now"),
        ),
        // The change of the process is an event of its own.
        Fact::Commanded(CommandFact::Process { .. } | CommandFact::HoldScript | CommandFact::For { .. }) => {
            return None;
        }
        Fact::Commanded(command) => {
            let text = executed_command_label(command, labels);
            // The name of a setting keeps its lower case.
            let begins_with_setting = text.split(' ').next().is_some_and(|word| word.contains(['_', '.']));
            (
                5,
                HeadlineTone::Plain,
                if begins_with_setting { text } else { capitalised(&text) },
            )
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use crate::{Plan, Run};
    use partitura_lesson::Scenario;
    use std::rc::Rc;

    fn headline(id: &str, at_us: u64) -> String {
        let mut run = Run::open(Plan::new(Rc::new(Scenario::built_in(id).unwrap()))).unwrap();
        assert!(run.advance_to(at_us, || true));
        run.projections().headline().unwrap().text.clone()
    }

    #[test]
    fn the_last_important_event_is_the_headline() {
        assert_eq!(headline("broker-dies", 6_100_000), "Broker 3 crashed");
        assert_eq!(headline("broker-dies", 14_600_000), "Broker 1 now leads P0");
    }
}

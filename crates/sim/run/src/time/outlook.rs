//! Predicts the result of a change, by playing a clone of the run ahead in the background.

use crate::Run;
use crate::derived::headline::Headline;
use partitura_engine::apps::application::Destination;
use partitura_engine::base::{EventId, KeyId, Micros, NodeId, ShortMap, TopicId};
use partitura_engine::command::{CommandFact, ProcessFault};
use partitura_engine::sim::Command;
use partitura_engine::trace::{Event, Fact, GroupStateName};

/// Why new partitions stay empty for minutes.
const NEW_METADATA: &str = "The producers refresh their metadata, and only then use the new partitions";

/// A clone of the run that is played ahead in the background, to find the delayed result of a change.
pub(crate) struct Outlook {
    run: Run,
    awaited: Awaited,
    /// The time of the change.
    since_us: Micros,
    /// The last event that was looked at.
    seen: EventId,
    /// The partition of each key since the change.
    partitions: ShortMap<KeyId, u16>,
    found: Option<Headline>,
}

/// The expected result of a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Awaited {
    /// A new leader, or none.
    Leader,
    /// A stable group.
    Group,
    /// A record in the DLQ.
    DeadLetter,
    /// The first record that goes to a new partition, or whose key moves to another one. The value is the old partition
    /// count.
    MovedKey(u16),
}

impl Awaited {
    /// Returns the result that is worth predicting after `command`, if any. `partitions` is the count before the
    /// command.
    fn from_command(command: &Command, partitions: u16) -> Option<Self> {
        match command.fact() {
            // With more partitions, keys move to other ones.
            CommandFact::AddPartitions(_) => Some(Self::MovedKey(partitions)),
            CommandFact::Poison(1..) => Some(Self::DeadLetter),
            CommandFact::Process { node, fault } => match (node, fault) {
                (NodeId::Consumer(_), _) => Some(Self::Group),
                (NodeId::Broker(_), ProcessFault::Start | ProcessFault::Resume) => None,
                (NodeId::Broker(_) | NodeId::Controller(_), _) => Some(Self::Leader),
                _ => None,
            },
            CommandFact::Cut { .. } => Some(Self::Leader),
            CommandFact::Stall { stalled: true, .. } | CommandFact::Consumers(_) => Some(Self::Group),
            _ => None,
        }
    }

    /// Whether an event is the result. `partitions` remembers where each key has gone.
    fn is(self, event: &Event, topic: Option<TopicId>, partitions: &mut ShortMap<KeyId, u16>) -> bool {
        match (self, event.fact) {
            (Self::Leader, Fact::LeaderElected { partition, .. } | Fact::LeaderLost { partition, .. }) => {
                Some(partition.topic) == topic
            }
            (Self::Group, Fact::GroupState { state, .. }) => state == GroupStateName::Stable,
            (Self::DeadLetter, Fact::RecordSentOn { to, .. }) => to == Destination::DeadLetters,
            (Self::MovedKey(before), Fact::RecordSent { partition, key, .. }) if Some(partition.topic) == topic => {
                let last = key.and_then(|key| partitions.insert(key, partition.index));
                partition.index >= before || last.is_some_and(|last| last != partition.index)
            }
            _ => false,
        }
    }
}

impl Outlook {
    /// How far the clone is played ahead: a little further than the default of `metadata.max.age.ms`.
    const HORIZON_US: Micros = 310_000_000;
    /// A result that comes sooner than this after the change is not reported.
    const SOON_US: Micros = 500_000;

    /// Starts looking ahead from `shown`, which has just executed `command`. Returns `None` if the command has no
    /// delayed result.
    pub(crate) fn new(shown: &mut Run, command: &Command) -> Option<Self> {
        Some(Self {
            awaited: Awaited::from_command(command, shown.focus().partition_count())?,
            run: shown.fork(),
            since_us: shown.now(),
            seen: shown.world().trace().count(),
            partitions: ShortMap::new(),
            found: None,
        })
    }

    /// The result, once it is known.
    pub(crate) fn found(&self) -> Option<&Headline> {
        self.found.as_ref()
    }

    /// Plays the clone of the run until the awaited result of the change occurs, and stores its headline in `found`.
    /// Gives up after `HORIZON_US`. Returns `true` if `may_go_on` has stopped it earlier, so that it must be called
    /// again.
    pub(crate) fn play(&mut self, mut may_go_on: impl FnMut() -> bool) -> bool {
        /// Virtual time between two looks at new events.
        const SLICE_US: Micros = 50_000;
        let end = self.since_us + Self::HORIZON_US;
        while self.run.now() < end {
            let slice_end = (self.run.now() / SLICE_US + 1) * SLICE_US;
            if !self.run.advance_to(slice_end, &mut may_go_on) {
                return true;
            }
            let focus = self.run.focus();
            let topic = self.run.focus().topic_id();
            let mut unseen = focus.trace().since(self.seen);
            let awaited = self.awaited;
            let partitions = &mut self.partitions;
            if let Some(event) = unseen.find(|event| awaited.is(event, topic, partitions) && focus.concerns(event)) {
                // A result that comes sooner is not reported, because the user sees it without help.
                if event.at >= self.since_us + Self::SOON_US {
                    self.found = match awaited {
                        // The event is an ordinary `send()`, which has no headline of its own.
                        Awaited::MovedKey(_) => Some(Headline::plain(event, NEW_METADATA.to_owned())),
                        _ => Headline::from_event(event, focus, topic),
                    };
                }
                return false;
            }
            self.seen = focus.trace().count();
            if !may_go_on() {
                return true;
            }
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Plan;
    use crate::plan::free_mode::LOADED_CLUSTER;
    use crate::plan::link::Link;
    use partitura_engine::setup::parse_action;
    use partitura_lesson::Scenario;
    use std::rc::Rc;

    /// The result of an action, and the time until it.
    fn outlook(id: &str, at_us: Micros, action: &str) -> Option<(Micros, String)> {
        let mut run = Run::open(Plan::new(Rc::new(Scenario::built_in(id).unwrap()))).unwrap();
        run.advance_to(at_us, || true);
        let command = parse_action(action).unwrap();
        run.act(command.clone()).unwrap();
        let mut outlook = Outlook::new(&mut run, &command)?;
        while outlook.play(|| false) {}
        let found = outlook.found()?;
        run.advance_to(found.at_us, || true);
        assert_eq!(
            run.projections().headline().unwrap().text,
            found.text,
            "the run itself comes there, too"
        );
        Some((found.at_us - at_us, found.text.clone()))
    }

    #[test]
    fn a_crash_leads_to_a_new_leader() {
        let (after, text) = outlook("broker-dies", 5_000_000, "crash:b1").unwrap();
        assert!((7_000_000..13_000_000).contains(&after), "{after}");
        assert!(text.contains("now leads P"), "{text}");
    }

    #[test]
    fn new_partitions_are_used_after_the_next_refresh_of_the_metadata() {
        let link = Link::parse(LOADED_CLUSTER).0;
        let mut run = Run::open(link.plan(link.lesson())).unwrap();
        run.advance_to(10_000_000, || true);
        let command = Command::AddPartitions(4);
        run.act(command.clone()).unwrap();
        let mut outlook = Outlook::new(&mut run, &command).unwrap();
        while outlook.play(|| true) {}
        let found = outlook.found().unwrap();
        assert_eq!((found.at_us / 10_000_000, &*found.text), (30, NEW_METADATA));
    }

    #[test]
    fn a_change_without_a_late_result_has_no_outlook() {
        assert_eq!(outlook("broker-dies", 5_000_000, "rate:500"), None);
    }
}

//! What a change will lead to. A copy of the run is played out of sight until there is a result.

use crate::Run;
use crate::headline::Headline;
use partitura_engine::base::{EventId, Micros, NodeId, TopicId};
use partitura_engine::sim::Command;
use partitura_engine::trace::{CommandFact, Event, Fact, GroupStateName, ProcessFault};

/// The same run, played ahead.
pub struct Outlook {
    run: Run,
    awaited: Awaited,
    /// The time of the change.
    since_us: Micros,
    /// The last event that was looked at.
    seen: EventId,
    found: Option<Headline>,
}

/// The expected result of a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Awaited {
    /// A new leader, or none.
    Leader,
    /// A stable group.
    Group,
}

impl Awaited {
    fn from_command(command: &Command) -> Option<Self> {
        match command.fact() {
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

    fn is(self, event: &Event, topic: Option<TopicId>) -> bool {
        match (self, event.fact) {
            (Self::Leader, Fact::LeaderElected { partition, .. } | Fact::LeaderLost { partition, .. }) => {
                Some(partition.topic) == topic
            }
            (Self::Group, Fact::GroupState { state, .. }) => state == GroupStateName::Stable,
            _ => false,
        }
    }
}

impl Outlook {
    /// How far it looks ahead.
    const HORIZON_US: Micros = 120_000_000;
    /// An earlier result is not reported.
    const SOON_US: Micros = 500_000;

    /// `None` if the change has no late result. `shown` has just made the change.
    pub fn new(shown: &mut Run, command: &Command) -> Option<Self> {
        Some(Self {
            awaited: Awaited::from_command(command)?,
            run: shown.fork(),
            since_us: shown.now(),
            seen: shown.world().trace().count(),
            found: None,
        })
    }

    /// The result, once it is known.
    pub fn found(&self) -> Option<&Headline> {
        self.found.as_ref()
    }

    /// Plays on while `may_go_on` allows. Returns whether there is more to play.
    pub fn play(&mut self, mut may_go_on: impl FnMut() -> bool) -> bool {
        /// Virtual time between two looks at new events.
        const SLICE_US: Micros = 50_000;
        let end = self.since_us + Self::HORIZON_US;
        while self.run.now() < end {
            let slice_end = (self.run.now() / SLICE_US + 1) * SLICE_US;
            if !self.run.advance_to(slice_end, &mut may_go_on) {
                return true;
            }
            let (world, topic) = (self.run.focus(), self.run.focus().topic_id());
            let mut news = world.trace().since(self.seen);
            if let Some(event) = news.find(|event| self.awaited.is(event, topic) && world.concerns(event)) {
                // An earlier result is visible without help.
                if event.at >= self.since_us + Self::SOON_US {
                    self.found = Headline::from_event(event, world, topic, &[]);
                }
                return false;
            }
            self.seen = world.trace().count();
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
            run.account().headline().unwrap().text,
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
    fn a_change_without_a_late_result_has_no_outlook() {
        assert_eq!(outlook("broker-dies", 5_000_000, "rate:500"), None);
    }
}

//! Keeps the important events apart, so that thousands of fetches do not displace them, and marks them on the timeline.

use crate::derived::history::Mark;
use crate::derived::why::{Labels, executed_command_label};
use partitura_engine::base::TopicId;
use partitura_engine::command::CommandFact;
use partitura_engine::trace::{Event, Fact, FieldValue, MarkKind, fill};
use std::collections::VecDeque;

/// The most recent important events of a run.
#[derive(Debug, Clone, Default)]
pub struct ImportantEvents(VecDeque<Event>);

impl ImportantEvents {
    /// Maximum number of events kept.
    pub const KEPT: usize = 60;

    /// The kept events, newest first.
    pub fn newest_first(&self) -> impl Iterator<Item = &Event> {
        self.0.iter().rev()
    }

    /// Keeps the event if it is important. If `topic` is given, events on the partitions of other topics are ignored.
    pub fn absorb(&mut self, event: &Event, topic: Option<TopicId>) {
        if !event.fact.is_milestone() || !concerns_topic(&event.fact, topic) {
            return;
        }
        if self.0.len() == Self::KEPT {
            self.0.pop_front();
        }
        self.0.push_back(*event);
    }
}

/// Returns whether the fact concerns a partition of `topic`, or no partition at all. Without this filter, the fifty
/// partitions of `__consumer_offsets` would displace everything else. A coordinator load counts only if it loaded
/// groups.
fn concerns_topic(fact: &Fact, topic: Option<TopicId>) -> bool {
    match fact {
        Fact::CoordinatorLoaded { groups, .. } => *groups > 0,
        _ => fact
            .partition()
            .is_none_or(|partition| topic.is_none_or(|topic| partition.topic == topic)),
    }
}

/// The timeline mark of an event, if it has one. `yours` is `true` if the user caused the event.
#[must_use]
pub(crate) fn mark_of(event: &Event, labels: &Labels, yours: bool) -> Option<Mark> {
    let (kind, label) = match event.fact {
        // The user's own action, which causes this command, already has a mark.
        Fact::Commanded(CommandFact::HoldScript | CommandFact::For { .. }) => return None,
        Fact::Commanded(command) => of_command(command, yours, labels),
        fact => {
            let (kind, label) = fact.mark()?;
            if !concerns_topic(&fact, labels.topic) {
                return None;
            }
            // The label is a template, whose placeholders are the event's node and the fact's fields.
            let label = fill(label, labels, &mut |name| match name {
                "node" => Some(FieldValue::Node(event.node)),
                _ => fact.field(name),
            });
            (kind, label)
        }
    };
    Some(Mark {
        at_us: event.at,
        kind,
        label,
        event: Some(*event),
    })
}

#[inline(never)]
fn of_command(command: CommandFact, yours: bool, labels: &Labels) -> (MarkKind, String) {
    let label = executed_command_label(command, labels);
    match (command.is_fault(), yours) {
        (true, true) => (MarkKind::Fault, format!("you {label}")),
        (true, false) => (MarkKind::Fault, label),
        (false, true) => (MarkKind::You, label),
        (false, false) => (MarkKind::Scenario, label),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::derived::why::command_label;
    use partitura_engine::base::{BrokerId, BrokerIds, Dictionary, NodeId, PartitionId};
    use partitura_engine::command::ProcessFault;
    use partitura_engine::sim::Command;
    use partitura_engine::trace::{Election, Names};

    const TOPIC: Option<TopicId> = Some(TopicId(1));

    fn event(fact: Fact) -> Event {
        Event {
            id: 1,
            at: 5,
            node: NodeId::User,
            cause: 0,
            fact,
        }
    }

    fn mark_of(event: &Event, topic: Option<TopicId>, yours: bool) -> Option<Mark> {
        let dictionary = Dictionary::default();
        let names = Names {
            dictionary: &dictionary,
            topics: &[],
            brokers: BrokerIds::PLAIN,
        };
        super::mark_of(event, &Labels { names, topic }, yours)
    }

    #[test]
    fn only_leader_changes_after_the_first_election_are_marked() {
        let elected = |epoch| Fact::LeaderElected {
            partition: PartitionId {
                topic: TopicId(1),
                index: 2,
            },
            leader: BrokerId(3),
            epoch,
            how: Election::FromIsr,
        };
        assert_eq!(mark_of(&event(elected(0)), TOPIC, false), None);
        assert_eq!(
            mark_of(&event(elected(1)), TOPIC, false).unwrap().label,
            "P2 → broker 3"
        );
        let other = Some(TopicId(0));
        assert_eq!(
            mark_of(&event(elected(1)), other, false),
            None,
            "another topic's partitions are no rows"
        );
    }

    #[test]
    fn marks_separate_the_users_commands_from_the_scenarios() {
        let command = event(Fact::Commanded(CommandFact::Consumers(3)));
        assert_eq!(mark_of(&command, TOPIC, true).unwrap().kind, MarkKind::You);
        assert_eq!(mark_of(&command, TOPIC, false).unwrap().kind, MarkKind::Scenario);
    }

    #[test]
    fn a_users_fault_is_marked_as_theirs_and_a_start_is_not_a_fault() {
        let process = |fault| {
            let node = NodeId::Broker(3);
            event(Fact::Commanded(CommandFact::Process { node, fault }))
        };
        let crash = mark_of(&process(ProcessFault::Crash), TOPIC, true).unwrap();
        assert_eq!(
            (crash.kind, crash.label.as_str()),
            (MarkKind::Fault, "you crash broker 3")
        );
        let start = mark_of(&process(ProcessFault::Start), TOPIC, false).unwrap();
        assert_eq!(
            (start.kind, start.label.as_str()),
            (MarkKind::Scenario, "start broker 3")
        );
    }

    #[test]
    fn an_unregistered_broker_has_the_same_label_as_on_the_rest_of_the_page() {
        let names = Names {
            dictionary: &Dictionary::default(),
            topics: &[],
            brokers: BrokerIds::PLAIN,
        };
        let labels = Labels { names, topic: None };
        assert_eq!(
            command_label(&Command::Unregister(BrokerId(3)), &labels),
            "unregister broker 3"
        );
    }

    #[test]
    fn a_flood_of_fetches_does_not_displace_important_events() {
        let mut events = ImportantEvents::default();
        events.absorb(&event(Fact::ConsumerClosed), TOPIC);
        for _ in 0..1000 {
            events.absorb(&event(Fact::Polled { records: 1 }), TOPIC);
        }
        assert_eq!(events.newest_first().count(), 1);
    }
}

//! Finds the events that concern an element of the picture.

use crate::target::Target;
use partitura_engine::base::{BrokerIds, NodeId, TopicId};
use partitura_engine::command::CommandFact;
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::Api;

/// Returns whether `event` concerns `target`. Partition indexes refer to `topic`.
#[must_use]
pub fn concerns(event: &Event, target: Target, topic: Option<TopicId>) -> bool {
    let of_partition = |index: u16| {
        event
            .fact
            .partition()
            .is_some_and(|partition| Some(partition.topic) == topic && partition.index == index)
    };
    match target {
        Target::Partition(index) | Target::Leader(index) | Target::HighWatermark(index) => of_partition(index),
        Target::Broker(broker) => touches(event, broker.into()) || event.fact.broker() == Some(broker),
        Target::Controller(number) => touches(event, NodeId::Controller(number)),
        Target::Replica(index, broker) => of_partition(index) && touches(event, broker.into()),
        Target::Consumer(number) => touches(event, NodeId::Consumer(number)),
        Target::Producers | Target::Computation => matches!(event.node, NodeId::Producer(_)),
        Target::Offset(..)
        | Target::Files(..)
        | Target::Record(_)
        | Target::System(..)
        | Target::Permission(_)
        | Target::Cause(_)
        | Target::Replicas(_)
        | Target::MorePartitions => false,
        Target::Group | Target::RetryTopic | Target::DeadLetterQueue => of_group(&event.fact),
        Target::Key(key) => matches!(
            event.fact.record(),
            Some((subject, _)) if subject == key
        ),
    }
}

/// The target's name in a sentence about its events, such as `partition 3` or `broker 1`. A target that has no events
/// of its own is named after the part whose events it shows, or else gets a placeholder.
#[must_use]
pub fn target_name(target: Target, ids: &BrokerIds) -> String {
    match target {
        Target::Partition(index) | Target::Leader(index) | Target::HighWatermark(index) => format!("partition {index}"),
        Target::Broker(broker) => format!("broker {}", ids.of(broker)),
        Target::Controller(number) => format!("controller {number}"),
        Target::Replica(index, broker) => format!("partition {index} on broker {}", ids.of(broker)),
        Target::Consumer(number) => format!("consumer {number}"),
        Target::Producers | Target::Computation => "the producers".to_owned(),
        Target::Group | Target::RetryTopic | Target::DeadLetterQueue => "the group".to_owned(),
        Target::Key(_) => "one key".to_owned(),
        Target::Offset(..)
        | Target::Files(..)
        | Target::Record(_)
        | Target::System(..)
        | Target::Permission(_)
        | Target::Cause(_)
        | Target::Replicas(_)
        | Target::MorePartitions => "one thing".to_owned(),
    }
}

fn touches(event: &Event, node: NodeId) -> bool {
    event.node == node
        || match event.fact {
            Fact::Sent(sent) => sent.to == node,
            Fact::Commanded(CommandFact::Process { node: of, .. }) => of == node,
            _ => false,
        }
}

fn of_group(fact: &Fact) -> bool {
    match fact {
        Fact::Sent(sent) => matches!(
            sent.api,
            Api::JoinGroup
                | Api::SyncGroup
                | Api::Heartbeat
                | Api::LeaveGroup
                | Api::FindCoordinator
                | Api::ConsumerGroupHeartbeat
        ),
        _ => fact.is_of_group(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::apps::application::Destination;
    use partitura_engine::base::{BrokerId, Dictionary, Offset, PartitionId};
    use partitura_engine::log::FailureWhy;

    #[test]
    fn an_event_concerns_its_partition_its_node_and_both() {
        let topic = TopicId(1);
        let fact = Fact::HighWatermarkMoved {
            partition: PartitionId { topic, index: 2 },
            to: Offset(7),
        };
        let event = Event {
            id: 1,
            at: 0,
            node: NodeId::Broker(3),
            cause: 0,
            fact,
        };
        let concerned = |target| concerns(&event, target, Some(topic));
        assert!(concerned(Target::Partition(2)) && concerned(Target::Broker(BrokerId(3))));
        assert!(concerned(Target::Replica(2, BrokerId(3))) && !concerned(Target::Replica(2, BrokerId(1))));
        assert!(!concerned(Target::Partition(1)) && !concerned(Target::Group) && !concerned(Target::Producers));
        assert!(
            !concerns(&event, Target::Partition(2), Some(TopicId(0))),
            "another topic's partition 2"
        );
    }

    #[test]
    fn a_dead_letter_that_was_sent_back_concerns_its_new_partition() {
        let topic = TopicId(1);
        let fact = Fact::RecordStoredOn {
            to: Destination::DeadLetters,
            why: FailureWhy::Poison,
            partition: PartitionId { topic, index: 2 },
            offset: Offset(9),
            subject: Dictionary::default().key("goal").unwrap(),
            sequence: 1,
        };
        let event = Event {
            id: 1,
            at: 0,
            node: NodeId::Consumer(1),
            cause: 0,
            fact,
        };
        assert!(concerns(&event, Target::Partition(2), Some(topic)));
    }
}

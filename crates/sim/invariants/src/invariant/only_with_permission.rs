//! No record is written or read without the permission.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::{BrokerId, ErrorCode, EventId, Micros, NodeId, PartitionId};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::{Acl, AclOperation, Api, ResourceType};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// **A broker appends a client's records only if its user may write the topic, and returns records only if the user may
/// read it** (`KafkaApis.handleProduceRequest`, `handleFetchRequest`). A broker authorises a request once, with the
/// ACLs that it has applied. So the permission must have existed at some moment since the earliest time that the
/// request can have been sent.
#[derive(Default)]
pub(super) struct Rule {
    applied: BTreeMap<BrokerId, AclHistory>,
    /// The send times of the fetch requests that have no response yet, for each client and broker. A lost request makes
    /// later ones seem older.
    pending_fetches: BTreeMap<(NodeId, BrokerId), VecDeque<Micros>>,
    /// The responses with records, each with its broker and the time of its request.
    responses: BTreeMap<EventId, (BrokerId, Micros)>,
}

/// The lists of ACLs that a broker has had, each with the time until which it applied.
type AclHistory = Vec<(Arc<[Acl]>, Micros)>;

impl Invariant for Rule {
    /// Checks that a broker appends or returns records only if its ACLs allow the client's user to write or read the
    /// topic.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        if !context.world.setup().broker.is_secured {
            return Ok(());
        }
        // Keep each list of ACLs that a broker has had, with the time until which it applied. The current one has no
        // end.
        for broker in context.touched_brokers() {
            let lists = self.applied.entry(broker.id()).or_default();
            let acls = &broker.image().acls;
            if lists.last().is_none_or(|(last, _)| last != acls) {
                if let Some((_, until_us)) = lists.last_mut() {
                    *until_us = context.world.now();
                }
                lists.push((acls.clone(), Micros::MAX));
            }
        }

        for event in context.events() {
            if let Some(access) = self.access_in(event, context)
                && let Some(user) = user_of(access.client, context.world)
                && let Some(history) = context.history.partition(access.partition)
            {
                context.count_check();
                let lists = self.applied.get(&access.broker).into_iter().flatten();
                // Any list that has applied since the request can have been sent may have allowed it.
                let mut lists = lists.filter(|(_, until_us)| *until_us >= access.since_us);
                let operation = access.operation;
                let topic = history.topic();
                if !lists.any(|(acls, _)| allows(acls, &user, operation, topic, context.world)) {
                    let broker = access.broker;
                    let client = access.client;
                    let operation = operation.name();
                    let message = format!("{broker} has served {client}, but {user} may not {operation} {topic}");
                    return Err(InvariantError::at(event.id, message));
                }
            }
        }
        Ok(())
    }
}

/// One write or read of records that a broker has served for a client.
struct Access {
    broker: BrokerId,
    client: NodeId,
    operation: AclOperation,
    partition: PartitionId,
    /// The request was not sent before this time.
    since_us: Micros,
}

impl Rule {
    /// Returns the write or read that the event shows, if any, with the earliest time at which its request can have
    /// been sent. For that, it pairs each fetch response with its request.
    fn access_in(&mut self, event: &Event, context: &CheckContext) -> Option<Access> {
        let read = |(broker, since_us), client, partition| Access {
            broker,
            client,
            operation: AclOperation::Read,
            partition,
            since_us,
        };
        match event.fact {
            Fact::Appended {
                partition,
                base_offset,
                as_leader: true,
                ..
            } => {
                let broker = BrokerId(event.node.number());
                let batch = &context
                    .replica(broker, partition)?
                    .log
                    .entries_from(base_offset)
                    .next()?
                    .batch;
                Some(Access {
                    broker,
                    client: batch.producer,
                    operation: AclOperation::Write,
                    partition,
                    // The request cannot have left before `send()` took the batch's last record.
                    since_us: batch.last_sent_us(),
                })
            }
            Fact::Sent(sent) if matches!(sent.api, Api::Fetch | Api::ShareFetch) => match (event.node, sent.to) {
                // Replication is not checked.
                (NodeId::Broker(_), NodeId::Broker(_)) => None,
                (NodeId::Broker(broker), client) => {
                    // A response belongs to the oldest pending fetch. Keep its broker and the time at which it was
                    // sent.
                    let request = (
                        BrokerId(broker),
                        self.pending_fetches.get_mut(&(client, BrokerId(broker)))?.pop_front()?,
                    );
                    if sent.records == 0 {
                        return None;
                    }
                    let partition = sent.partition?;
                    self.responses.insert(event.id, request);
                    (sent.error == ErrorCode::None).then(|| read(request, client, partition))
                }
                // A request shows no access yet. Remember its time for the response.
                (client, broker) => {
                    let asked = self.pending_fetches.entry((client, BrokerId(broker.number())));
                    asked.or_default().push_back(event.at);
                    None
                }
            },
            // The event of a response names only its first partition. The consumer's own events cover the others.
            Fact::RecordsFetched { partition, .. } => {
                Some(read(*self.responses.get(&event.cause)?, event.node, partition))
            }
            _ => None,
        }
    }
}

/// Returns the user that the setup assigns to a client. The client's own login is ignored, because it may not present
/// one.
fn user_of(client: NodeId, world: &World) -> Option<String> {
    let setup = world.setup();
    match client {
        NodeId::Producer(_) => Some(setup.user_of_producers(world.topic_of(client)?)),
        NodeId::Consumer(_) | NodeId::Relay(_) => Some(setup.user_of_group(world.application_of(client)?).to_owned()),
        NodeId::ShareConsumer(number) => {
            let groups = setup.share_groups().map(|(_, group)| group);
            let mut members = groups.flat_map(|group| std::iter::repeat_n(&group.name, group.consumers.into()));
            members.nth(usize::from(number) - 1).cloned()
        }
        NodeId::System(system) => setup.user_of_system(system),
        _ => None,
    }
}

/// Whether the ACLs allow the user the operation on the topic, decided independently of the engine's authorizer. Only
/// `All` implies Read or Write. Hosts are ignored, because storms use none.
fn allows(acls: &[Acl], user: &str, operation: AclOperation, topic: &str, world: &World) -> bool {
    let on_topic = acls.iter().filter(|acl| {
        let is_named = [topic, "*"].contains(&&*acl.name) || acl.is_prefixed && topic.starts_with(&*acl.name);
        acl.resource_type == ResourceType::Topic && is_named
    });
    let is_open = world.setup().broker.allows_everyone && on_topic.clone().next().is_none();
    let mut matching = on_topic
        .filter(|acl| [user, "*"].contains(&acl.user()) && [operation, AclOperation::All].contains(&acl.operation));
    is_open || (matching.clone().next().is_some() && matching.all(|acl| !acl.is_deny))
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::node::Bug;
    use partitura_engine::setup::{Setup, parse_action};

    #[test]
    fn a_write_and_a_read_against_a_deny_are_noticed() {
        for operation in ["Write", "Read"] {
            let deny = parse_action(&format!("add-acl:*:operation={operation},topic=patient,deny")).unwrap();
            let with = |bug| {
                TestCluster::violation_with(|setup: &mut Setup| {
                    (setup.broker.is_secured, setup.bug) = (true, bug);
                    setup.commands.push((3_000_000, deny.clone()));
                })
            };
            assert_eq!(with(None), None);
            assert_eq!(with(Some(Bug::DescribeIsEnough)), Some("only-with-the-right"));
        }
    }
}

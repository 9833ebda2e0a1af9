//! Finds the group that a real producer writes for, so that a picture can draw both as one application.

use crate::base::{GroupId, GroupIndex, NodeId, TopicId};
use crate::sim::{Focus, World};
use crate::wire::{ExternalRequest, TransactionalId};
use std::sync::Arc;

/// The maximum number of transactional ids that are tracked per client. Flink takes a new one for each checkpoint.
const MAX_TRANSACTORS: usize = 32;

/// The evidence that links the writes of one real client to consumer groups.
#[derive(Debug, Clone, Default)]
pub(super) struct Outputs {
    /// The client's transactional producers, the oldest first. Several applications can share a `client.id`, but not a
    /// `transactional.id`.
    transactors: Vec<Transactor>,
    /// The group of the client's stream thread, if the client is a Kafka Streams producer.
    streams_group: Option<GroupId>,
    /// The group that the client last used as a consumer.
    own_group: Option<GroupId>,
}

#[derive(Debug, Clone)]
struct Transactor {
    id: TransactionalId,
    /// The group whose offsets the producer commits in its transactions.
    group: Option<GroupId>,
    topics: Vec<TopicId>,
}

impl Outputs {
    /// Returns the entry of a transactional id, and adds it if it is new. A full list drops its oldest entry.
    fn transactor(&mut self, id: &TransactionalId) -> &mut Transactor {
        let all = &mut self.transactors;
        let index = all.iter().position(|known| known.id == *id).unwrap_or_else(|| {
            if all.len() == MAX_TRANSACTORS {
                all.remove(0);
            }
            all.push(Transactor {
                id: id.clone(),
                group: None,
                topics: Vec::new(),
            });
            all.len() - 1
        });
        &mut all[index]
    }
}

impl World {
    /// Records what a request reveals about the groups and output topics of its client's application.
    pub(super) fn note_outputs(&mut self, client: u8, request: &ExternalRequest) {
        let outputs = &mut self.externals.client(client).outputs;
        match request {
            ExternalRequest::TxnOffsetCommit(request) => {
                outputs.transactor(&request.producer.id).group = Some(request.commit.group.clone());
            }
            ExternalRequest::Produce(produce) => {
                if let Some(transaction) = &produce.transaction {
                    let topics = &mut outputs.transactor(&transaction.id).topics;
                    // Forget the topics that the setup does not list, such as the internal ones.
                    topics.retain(|topic| self.trace.statistics.topic_with(*topic).is_some());
                    for (partition, _) in &produce.batches {
                        if !topics.contains(&partition.topic) {
                            topics.push(partition.topic);
                        }
                    }
                }
                // The `client.id` of a Kafka Streams producer leads to its consumer, and so to its group.
                if outputs.streams_group.is_none() {
                    self.externals.client(client).outputs.streams_group = self.streams_group_of(client);
                }
            }
            _ => {
                // The client joins this group or commits for it.
                if let Some(group) = request.new_group() {
                    outputs.own_group = Some(group.clone());
                }
            }
        }
    }

    /// Finds the group of a Kafka Streams producer by its `client.id`. A stream thread has the clients
    /// `…-StreamThread-1-consumer` and `…-StreamThread-1-producer`.
    fn streams_group_of(&self, producer: u8) -> Option<GroupId> {
        let thread = self.dictionary.client_id(producer).strip_suffix("-producer");
        let thread = thread.filter(|thread| thread.contains("-StreamThread-"))?;
        let ids = self.dictionary.client_ids();
        let consumer = ids.iter().position(|id| id.strip_suffix("-consumer") == Some(thread))?;
        self.externals.clients[consumer].outputs.own_group.clone()
    }

    /// Returns the index of the setup's group for which a real client writes to a topic, or `None` if that is unknown.
    /// The group is inferred from the offsets in the client's transactions, or from the `client.id` that Kafka Streams
    /// gave it.
    #[must_use]
    pub fn group_writing(&self, client: NodeId, topic: TopicId) -> Option<GroupIndex> {
        let outputs = &self
            .externals
            .clients
            .get(usize::from(client.number()).checked_sub(1)?)?
            .outputs;
        let mut own = outputs.transactors.iter().filter(|own| own.topics.contains(&topic));
        let group = own.find_map(|own| own.group.as_ref());
        self.setup.find_group(group.or(outputs.streams_group.as_ref())?)
    }
}

impl<'w> Focus<'w> {
    /// The `client.id` of each real client that has written to the topic [for `group`](World::group_writing). With
    /// `None`, those that wrote for no known group.
    pub fn real_producers_for(self, group: Option<GroupIndex>) -> impl Iterator<Item = &'w Arc<str>> {
        let group_of = move |number: u8| self.group_writing(NodeId::External(number), self.topic_id()?);
        let numbers = self.writes().real_producers.iter();
        let own = numbers.filter(move |number| group_of(**number) == group);
        own.map(move |number| self.world().dictionary.client_id(*number))
    }
}

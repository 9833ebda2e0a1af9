//! Commands about the identity of clients: their `client.id`, their `transactional.id` and their `client.rack`.

use crate::base::{EventId, GroupIndex, NodeId};
use crate::client::consumer::ConsumerConfig;
use crate::node::NodeCommand;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Command, World};
use crate::wire::{Acl, AclOperation, ConfigEntry, QuotaType, ResourceType};
use std::sync::Arc;

impl World {
    /// The message for a quota that matches no client. The cluster stores the quota all the same, for clients that come
    /// later.
    pub const NO_CLIENT_WITH_ID: &str = "no client that this quota limits has this client.id";

    /// Reports an accepted request whose quotas limit no client of the run.
    pub(super) fn note_quotas_without_client(&mut self, entries: &[ConfigEntry], command: &Command) {
        let set = entries.iter().filter(|entry| entry.value.is_some());
        let quotas: Vec<_> = set.filter_map(ConfigEntry::client_quota).collect();
        let limits_no_client = quotas.iter().all(|(quota_type, entity)| {
            let client_id = entity.client_id.as_ref();
            client_id.is_some_and(|id| !id.is_empty() && !self.has_client(*quota_type, id))
        });
        if !limits_no_client {
            // The first quota of any client makes the brokers measure all, so the earlier bytes count against this one.
            self.retract_without_effect(Self::NO_CLIENT_WITH_ID);
        } else if !quotas.is_empty() {
            self.stored_without_effect(command, Self::NO_CLIENT_WITH_ID);
        }
    }

    /// Whether a client to which this type of quota applies has this `client.id`.
    fn has_client(&self, quota: QuotaType, id: &str) -> bool {
        // The dictionary lists the ids of the real clients, which can both write and fetch.
        if self.dictionary.client_ids().contains(&id) {
            return true;
        }
        let nodes = &self.nodes;
        match quota {
            QuotaType::Produce => {
                let mut producers = nodes.producers.iter().chain(nodes.relays.iter().flatten());
                producers.any(|(producer, _)| producer.client_id() == id)
                    // The service has the settings of its topic's producers.
                    || self.setup.topics.iter().any(|topic| *topic.producer.client_id == *id)
                    || self.console_producer().is_some_and(|console| console.client_id() == id)
            }
            QuotaType::Fetch => nodes.consumers.iter().any(|(app, _)| app.consumer().client_id() == id),
        }
    }

    /// Makes the application of a producer continue with another `transactional.id`.
    pub(super) fn set_transactional_id(&mut self, producer: u8, id: &str, command: &Command, cause: EventId) {
        if self.producer(producer).is_none_or(|own| own.transaction().is_none()) {
            return self.had_no_effect(command, "the producer has no transactional.id");
        }
        let user = self.producer(producer).and_then(|own| Some(own.login()?.user.clone()));
        let permission = user.map(|user| Acl::allow(&user, AclOperation::Write, ResourceType::TransactionalId, id));
        let ready_us = self.grant_acls(&|_| permission.iter().cloned().collect(), cause);
        if ready_us > self.now {
            // The command is repeated when the ACL for the new id has reached the brokers.
            let repeated = QueuedEvent::RepeatedCommand(Box::new(command.clone()));
            return self.queue.push(ready_us, repeated);
        }
        self.send_command(
            NodeId::Producer(producer),
            NodeCommand::SetTransactionalId(id.into()),
            cause,
        );
    }

    /// Sets `client.rack` of a group: of its consumers, and of those that start later.
    pub(super) fn set_client_rack(&mut self, group: GroupIndex, rack: &Arc<str>, command: &Command) {
        if !self.setup.is_client_rack(rack) {
            return self.had_no_effect(command, "no broker is in that rack");
        }
        Arc::make_mut(&mut self.setup).groups[group].consumer.rack = rack.clone();
        for number in (1..=u8::MAX).take(self.nodes.consumers.len()) {
            if self.application_of(NodeId::Consumer(number)) == Some(group) {
                self.give_client_rack(group, number);
            }
        }
    }

    /// Gives a consumer the `client.rack` of its group.
    pub(super) fn give_client_rack(&mut self, group: GroupIndex, number: u8) {
        let rack = match &*self.setup.groups[group].consumer.rack {
            ConsumerConfig::OWN_RACK => self.zone_of(NodeId::Consumer(number)).unwrap_or_default(),
            named => named,
        };
        let rack = rack.into();
        self.nodes.consumers[usize::from(number) - 1].0.set_rack(rack);
    }
}

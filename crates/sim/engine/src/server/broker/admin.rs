//! Admin requests. The broker handles those about its own groups and logs, and forwards the others to the active
//! controller (KIP-590, `ForwardingManager`).

use super::Broker;
use crate::base::{ErrorCode, Offset, PartitionId};
use crate::node::{Ctx, ReplyTo};
use crate::server::coordinator::{Group, is_internal_topic};
use crate::server::share::ShareGroup;
use crate::wire::{CreatableTopic, Envelope, ForwardedRequest, RequestBody, ResponseBody, check_new_topic};
use std::sync::Arc;

/// The maximum number of automatic topic creations that a broker has pending at a time. Clients retry for the others.
const MAX_CREATIONS: usize = 100;

impl Broker {
    /// Answers Metadata, and has the missing topics created if `auto.create.topics.enable` allows it. The response does
    /// not wait for them (`AutoTopicCreationManager`).
    pub(super) fn metadata_of_topics(&mut self, to: ReplyTo, names: &[Arc<str>], ctx: &mut Ctx) {
        for name in names {
            let is_wanted = self.config.auto_create_topics && !is_internal_topic(name);
            if !is_wanted || self.image.topic(name).is_some() || check_new_topic(name, &self.image).is_err() {
                continue;
            }
            let is_pending = self.controller.creations().any(|other| other == name);
            if !is_pending && self.controller.creations().count() < MAX_CREATIONS {
                let topic = CreatableTopic {
                    name: name.clone(),
                    ..CreatableTopic::default()
                };
                let envelope = Envelope {
                    request: ForwardedRequest::CreateTopic(topic),
                    validate_only: false,
                };
                // No client waits for the controller's response.
                self.forward(None, Box::new(envelope), ctx);
            }
        }
        self.answer(to, ResponseBody::TopicMetadata(self.image.clone()), ctx);
    }

    /// Sends a request to the active controller, whose response goes to `client`.
    pub(super) fn forward(&mut self, client: Option<ReplyTo>, mut envelope: Box<Envelope>, ctx: &mut Ctx) {
        // In Kafka, the controller takes these defaults from its own config file.
        if let ForwardedRequest::CreateTopic(topic) = &mut envelope.request
            && topic.replicas.is_empty()
        {
            topic.partitions.get_or_insert(self.config.num_partitions);
            topic
                .replication_factor
                .get_or_insert(self.config.default_replication_factor);
        }
        self.ask_controller_for(client, RequestBody::Envelope(envelope), ctx);
    }

    /// Answers ListGroups with the groups that this broker coordinates.
    pub(super) fn list_groups(&mut self, to: ReplyTo, ctx: &mut Ctx) {
        let mut groups: Vec<_> = self.coordinator.groups().map(Group::describe).collect();
        // A share group can have stored state although this coordinator does not know it.
        let share_groups = self.coordinator.share_groups().map(ShareGroup::id);
        for id in share_groups.chain(ctx.share_states().groups()) {
            if groups.iter().all(|listed| listed.group != *id) && self.coordinates(id) {
                groups.push(self.coordinator.share_groups.describe(id, &self.image));
            }
        }
        self.answer(to, ResponseBody::ListGroups(groups), ctx);
    }

    /// Handles DeleteRecords and responds with the new log start offset. Without an offset, deletes up to the high
    /// watermark.
    pub(super) fn delete_records_for(
        &mut self,
        to: ReplyTo,
        (partition, before): (PartitionId, Option<Offset>),
        ctx: &mut Ctx,
    ) {
        let start = match self.leader_of(partition).map(|replica| replica.high_watermark) {
            _ if self.is_internal(partition) => Err(ErrorCode::InvalidTopicException),
            Ok(committed) => self.move_log_start(partition, before.unwrap_or(committed), ctx),
            Err(error) => Err(error),
        };
        self.answer(to, ResponseBody::DeleteRecords(start), ctx);
    }

    /// Whether the partition belongs to an internal topic, which no client may write to.
    pub(super) fn is_internal(&self, partition: PartitionId) -> bool {
        let topic = self.image.topics.get(&partition.topic);
        topic.is_some_and(|topic| is_internal_topic(&topic.name))
    }
}

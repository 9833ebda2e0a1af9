//! Redeploys the producers of a topic, or the consumers of a group, with other settings.
//!
//! All old consumers stop before the first new one starts, as with the strategy `Recreate` of Kubernetes.

use crate::apps::application::ConsumerRole;
use crate::base::{EventId, NodeId};
use crate::node::{NewTopic, NodeCommand};
use crate::setup::{Redeployment, Scope, Setup};
use crate::sim::apps::applications::new_application;
use crate::sim::nodes::Node;
use crate::sim::start::producers_of;
use crate::sim::{ProcessState, World};
use crate::trace::{Fields, ProcessFault};
use std::mem::replace;
use std::sync::Arc;

/// A redeployment that waits for the old consumers to stop.
#[derive(Debug, Clone)]
pub(in crate::sim) struct PendingRedeployment {
    group: usize,
    consumers: Vec<u8>,
    cause: EventId,
}

impl World {
    /// Redeploys a topic's producers. Returns the reason if that has no effect.
    pub(super) fn redeploy_producers(
        &mut self,
        topic: usize,
        fields: &Fields,
        cause: EventId,
    ) -> Result<(), &'static str> {
        self.setup = Arc::new(self.redeployed_setup(Scope::Topic, topic, fields)?);
        for (number, (next, _)) in self.setup.producers_of(topic).zip(producers_of(&self.setup, topic)) {
            self.visit(NodeId::Producer(number), cause, |node, _, ctx| {
                if let Node::Producer(application, producer) = node {
                    producer.redeploy(next.config().clone(), application, ctx);
                }
            });
        }
        // Whether a partition is available depends on `acks`.
        self.account_for_availability();
        Ok(())
    }

    /// Redeploys a group's consumers, with those of its retry topics and its DLQ. Returns the reason if that has no
    /// effect.
    pub(super) fn redeploy_consumers(
        &mut self,
        group: usize,
        fields: &Fields,
        cause: EventId,
    ) -> Result<(), &'static str> {
        let next = self.redeployed_setup(Scope::Group, group, fields)?;
        if self.would_abandon_records(group, &next) {
            return Err("records still wait in a retry topic or a DLQ that the new consumers would not read");
        }
        let before = replace(&mut self.setup, Arc::new(next));
        self.create_side_topics(&before, cause);
        self.grant_acls(&|setup| setup.permissions_of_group(group), cause);

        self.redeployments.retain(|pending| pending.group != group);
        let consumers = self.deployed_consumers(group);
        for node in consumers.iter().copied().map(NodeId::Consumer) {
            let fault = match self.process_state(node) {
                // A frozen process cannot handle SIGTERM.
                ProcessState::Paused => ProcessFault::Crash,
                _ => ProcessFault::Stop,
            };
            self.fault(node, fault, cause);
        }
        self.redeployments.push(PendingRedeployment {
            group,
            consumers,
            cause,
        });
        self.finish_redeployments();
        Ok(())
    }

    /// Starts the new consumers of each group whose old ones have all stopped.
    pub(in crate::sim) fn finish_redeployments(&mut self) {
        while let Some(index) = self.redeployments.iter().position(|pending| self.has_stopped(pending)) {
            let PendingRedeployment {
                group,
                consumers,
                cause,
            } = self.redeployments.remove(index);
            for number in self.with_role(&consumers, ConsumerRole::Main) {
                self.replace_application(group, ConsumerRole::Main, number);
                if self.is_wanted(number) {
                    self.fault(NodeId::Consumer(number), ProcessFault::Start, cause);
                }
            }
            self.start_side_consumers(group, &consumers, cause);
        }
    }

    fn redeployed_setup(&self, scope: Scope, index: usize, fields: &Fields) -> Result<Setup, &'static str> {
        if let Some(reason) = self.setup.why_not_redeployable(scope, index) {
            return Err(reason);
        }
        Redeployment::from_fields(scope, fields)
            .ok()
            .and_then(|redeployment| redeployment.applied_to(&self.setup, index).ok())
            .ok_or("the new settings do not fit the other settings of these clients")
    }

    fn would_abandon_records(&self, group: usize, next: &Setup) -> bool {
        let focus = self.on(self.setup.topics_of(group)[0], group);
        let kept = next.groups[group].side_roles();
        let dropped = focus
            .group()
            .side_roles()
            .into_iter()
            .filter(|role| !kept.contains(role));
        dropped
            .flat_map(|role| focus.unread_ranges(role))
            .any(|unread| unread.records_from(0).next().is_some())
    }

    /// Creates the retry topics and DLQs that the setup `before` did not have.
    fn create_side_topics(&mut self, before: &Setup, cause: EventId) {
        for topic in self.topics_wanted() {
            if !self.setup.is_side_topic(&topic.name) || before.is_side_topic(&topic.name) {
                continue;
            }
            // Unlike the topics at the start of a run, this one does not wait for all brokers.
            let topic = Box::new(NewTopic {
                when_brokers: 1,
                ..topic
            });
            for controller in (1..=self.setup.controllers).map(NodeId::Controller) {
                self.send_command(controller, NodeCommand::CreateTopic(topic.clone()), cause);
            }
        }
    }

    /// The numbers of all consumers that have run the group's application. A console consumer is none of them.
    fn deployed_consumers(&self, group: usize) -> Vec<u8> {
        let numbered = (1..=u8::MAX).zip(&self.nodes.consumers);
        numbered
            .filter(|(_, (app, _))| app.config().printing.is_none())
            .map(|(number, _)| number)
            .filter(|number| self.application_of(NodeId::Consumer(*number)) == Some(group))
            .collect()
    }

    fn with_role(&self, consumers: &[u8], role: ConsumerRole) -> Vec<u8> {
        let has_role = |number: &u8| self.consumer_app(*number).is_some_and(|app| app.role() == role);
        consumers.iter().copied().filter(has_role).collect()
    }

    fn has_stopped(&self, pending: &PendingRedeployment) -> bool {
        let mut processes = pending
            .consumers
            .iter()
            .filter_map(|number| self.processes.of(NodeId::Consumer(*number)));
        processes.all(|process| !process.is_up())
    }

    /// Whether a redeployment has stopped this node, and will start it again.
    pub(in crate::sim) fn is_being_redeployed(&self, node: NodeId) -> bool {
        let mut consumers = self.redeployments.iter().flat_map(|pending| &pending.consumers);
        consumers.any(|number| node == NodeId::Consumer(*number))
    }

    /// Starts the consumers of the group's retry topics and its DLQ. They reuse the numbers of the `stopped` ones.
    fn start_side_consumers(&mut self, group: usize, stopped: &[u8], cause: EventId) {
        for number in stopped {
            if self.is_wanted(*number) && !self.members[group].contains(number) {
                self.retired.push(*number);
            }
        }

        let setup = self.setup.clone();
        for role in setup.groups[group].side_roles() {
            let mut reusable = self.with_role(stopped, role).into_iter();
            for _ in 0..setup.groups[group].consumers_for(role) {
                if let Some(number) = reusable.next() {
                    self.replace_application(group, role, number);
                    self.fault(NodeId::Consumer(number), ProcessFault::Start, cause);
                } else {
                    self.add_consumer(group, role, cause);
                }
            }
        }
    }

    /// Gives a stopped process the group's current settings.
    fn replace_application(&mut self, group: usize, role: ConsumerRole, number: u8) {
        let index = usize::from(number) - 1;
        self.nodes.consumers[index].0 = new_application(&self.setup, group, role, number);
        self.give_client_rack(group, number);
        self.nodes.relays[index] = self.relay_of(number);
        self.processes.set_relay(number, self.nodes.relays[index].is_some());
    }
}

//! Redeploys the producers of a topic, or the consumers of a group, with other settings.
//!
//! All old consumers stop before the first new one starts, as with the strategy `Recreate` of Kubernetes.

use crate::apps::application::ConsumerRole;
use crate::apps::consumer_app::ConsumerApp;
use crate::base::{EventId, GroupIndex, Micros, NodeId, SECOND, TopicIndex};
use crate::client::producer::Producer;
use crate::command::{Fields, ProcessFault};
use crate::local_call::Destination;
use crate::node::{NewTopic, NodeCommand};
use crate::setup::{Redeployment, Scope, Setup};
use crate::sim::apps::applications::new_application;
use crate::sim::apps::operations::ScheduledTask;
use crate::sim::event_loop::nodes::Node;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::start::producers_of;
use crate::sim::{Command, World};
use std::sync::Arc;

/// How long an old consumer has to stop before it is killed: the default `terminationGracePeriodSeconds` of Kubernetes.
const GRACE_PERIOD_US: Micros = 30 * SECOND;
const WOULD_ABANDON: &str = "records still wait in a retry topic or a DLQ that the new consumers would not read";

/// The redeployments of a group that wait for the old consumers to stop.
#[derive(Debug, Clone)]
pub(in crate::sim) struct PendingRedeployment {
    group: GroupIndex,
    /// The changes so far, each with its command.
    changes: Vec<(Redeployment, Command)>,
    /// The setup with these changes.
    desired: Arc<Setup>,
    /// The consumers that got SIGTERM.
    consumers: Vec<u8>,
    /// The end of their grace period.
    deadline_us: Micros,
    cause: EventId,
}

impl World {
    /// The setup that a group will have when its redeployment is over. Until then, [`World::setup`] has the settings of
    /// the old consumers.
    #[must_use]
    pub fn desired_setup(&self, group: GroupIndex) -> &Setup {
        let pending = self.redeployments.iter().find(|pending| pending.group == group);
        pending.map_or(&self.setup, |pending| &pending.desired)
    }

    /// Describes the redeployments that still wait for their old clients, and those that have held up producers for a
    /// second or more.
    #[must_use]
    pub fn slow_redeployments(&self) -> Vec<String> {
        let of_producers = self.setup.indexed_topics().filter_map(|(index, topic)| {
            let producers = || {
                self.setup
                    .producers_of(index)
                    .filter_map(|number| self.producer(number))
            };
            let downtime_us = producers().map(|producer| producer.downtime_us(self.now)).max()?;
            let topic = &topic.name;
            let seconds = downtime_us / SECOND;
            if producers().any(Producer::is_closing) {
                return Some(format!(
                    "the redeployment of the producers of {topic} is not over: close() still waits for their records, \
                     and they send no new ones"
                ));
            }
            if seconds == 0 {
                return None;
            }
            Some(format!(
                "redeploying kept producers of {topic} from sending for {seconds} s: close() waited for their records"
            ))
        });
        let of_consumers = self.redeployments.iter().map(|pending| {
            let group = self.setup.groups[pending.group].name();
            format!("the redeployment of {group} is not over: its old consumers have not all stopped")
        });
        of_producers.chain(of_consumers).collect()
    }

    /// Redeploys a topic's producers. Returns the reason if that has no effect.
    pub(super) fn redeploy_producers(
        &mut self,
        topic: TopicIndex,
        fields: &Fields,
        cause: EventId,
    ) -> Result<(), String> {
        let next = Redeployment::from_fields(Scope::Topic, fields)?.applied_to(&self.setup, topic.0)?;
        self.replace_setup(next);
        // Producers are built from the new setup only to get their configs. A running producer first sends its buffered
        // records, and one that is down is replaced at once.
        for (number, (next, _)) in self.setup.producers_of(topic).zip(producers_of(&self.setup, topic)) {
            let is_alive = self.is_alive(NodeId::Producer(number));
            self.visit(NodeId::Producer(number), cause, |node, _, ctx| {
                let Node::Producer(application, producer) = node else {
                    return;
                };
                if is_alive {
                    producer.redeploy(next.config().clone(), application, ctx);
                } else {
                    producer.replace_with(next.config().clone(), ctx);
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
        group: GroupIndex,
        fields: &Fields,
        command: &Command,
        cause: EventId,
    ) -> Result<(), String> {
        let change = Redeployment::from_fields(Scope::Group, fields)?;
        let desired = change.applied_to(self.desired_setup(group), group.0)?;
        if self.would_abandon_records(group, &desired) {
            return Err(WOULD_ABANDON.to_owned());
        }

        // If a redeployment of the group is still waiting for its old consumers, merge the two.
        let earlier = self.redeployments.iter().position(|pending| pending.group == group);
        let earlier = earlier.map(|index| self.redeployments.remove(index));
        // A second SIGTERM does not extend the grace period.
        let deadline_us = match &earlier {
            Some(pending) => pending.deadline_us,
            None => self.start_grace_period(),
        };
        let mut changes = earlier.map_or_else(Vec::new, |pending| pending.changes);
        changes.push((change, command.clone()));
        self.stop_old_consumers(PendingRedeployment {
            group,
            changes,
            desired: Arc::new(desired),
            // `stop_old_consumers` fills this in.
            consumers: Vec::new(),
            deadline_us,
            cause,
        });
        // If no old consumer runs any more, the new ones can start at once.
        self.finish_redeployments();
        Ok(())
    }

    fn stop_old_consumers(&mut self, mut pending: PendingRedeployment) {
        pending.consumers = self.deployed_consumers(pending.group);
        for node in pending.consumers.iter().copied().map(NodeId::Consumer) {
            self.fault(node, ProcessFault::Stop, pending.cause);
        }
        self.redeployments.push(pending);
    }

    /// Schedules the end of a grace period that begins now, and returns its time.
    fn start_grace_period(&mut self) -> Micros {
        let deadline_us = self.now + GRACE_PERIOD_US;
        self.queue
            .push(deadline_us, QueuedEvent::Task(ScheduledTask::EndGracePeriods));
        deadline_us
    }

    /// Kills the old consumers whose grace period is over.
    pub(in crate::sim) fn end_grace_periods(&mut self) {
        let mut overdue = Vec::new();
        for pending in self
            .redeployments
            .iter()
            .filter(|pending| pending.deadline_us <= self.now)
        {
            // Only those that are still up: the last kill starts the new consumers, under the same numbers.
            let nodes = pending.consumers.iter().map(|number| NodeId::Consumer(*number));
            let up = nodes.filter(|node| self.is_up(*node));
            overdue.extend(up.map(|node| (node, pending.cause)));
        }
        for (node, cause) in overdue {
            self.fault(node, ProcessFault::Crash, cause);
        }
    }

    /// Starts the new consumers of each group whose old ones have all stopped.
    pub(in crate::sim) fn finish_redeployments(&mut self) {
        while let Some(index) = self.redeployments.iter().position(|pending| self.has_stopped(pending)) {
            let pending = self.redeployments.remove(index);
            let PendingRedeployment { group, cause, .. } = pending;
            if pending.consumers != self.deployed_consumers(group) {
                // The group has grown meanwhile, by consumers with the old settings.
                let deadline_us = self.start_grace_period();
                self.stop_old_consumers(PendingRedeployment { deadline_us, ..pending });
                continue;
            }

            // If the new settings are refused after all, the consumers start again with the old ones.
            if let Err(why) = self.adopt_settings(&pending) {
                for (_, command) in &pending.changes {
                    self.had_no_effect(command, why.clone());
                }
            }
            for number in self.with_role(&pending.consumers, ConsumerRole::Main) {
                self.replace_application(group, ConsumerRole::Main, number);
                // A consumer that was closed because its group was made smaller stays down.
                if self.is_wanted(number) {
                    self.fault(NodeId::Consumer(number), ProcessFault::Start, cause);
                }
            }
            self.start_side_consumers(group, &pending.consumers, cause);
        }
    }

    /// Gives a group whose consumers have stopped its new settings. Returns the reason if it must keep the old ones.
    fn adopt_settings(&mut self, pending: &PendingRedeployment) -> Result<(), String> {
        let group = pending.group;
        // Other parts of the setup may have changed since the commands.
        let mut next = Setup::clone(&self.setup);
        for (change, _) in &pending.changes {
            next = change.applied_to(&next, group.0)?;
        }
        // Records can fail while the old consumers finish their polls.
        if self.would_abandon_records(group, &next) {
            return Err(WOULD_ABANDON.to_owned());
        }
        let before = self.setup.clone();
        self.replace_setup(next);
        self.create_side_topics(&before, pending.cause);
        self.grant_acls(&|setup| setup.permissions_of_group(group), pending.cause);
        Ok(())
    }

    /// Whether records are in, or on their way to, a retry topic or DLQ that the group does not read with `next`.
    fn would_abandon_records(&self, group: GroupIndex, next: &Setup) -> bool {
        let focus = self.on(self.setup.topics_of(group)[0], group);
        let kept = next.groups[group].side_roles();
        let mut dropped = focus.group().side_roles();
        dropped.retain(|role| !kept.contains(role));

        let consumers = self.deployed_consumers(group).into_iter();
        let mut in_flight = consumers
            .filter_map(|number| self.consumer_app(number))
            .flat_map(ConsumerApp::forwards_in_flight);
        let is_on_its_way = in_flight.any(|(relayed, _)| match relayed.to {
            Destination::Tier(tier) => dropped.contains(&ConsumerRole::Retry(tier)),
            Destination::DeadLetters => dropped.contains(&ConsumerRole::DeadLetter),
            Destination::Main | Destination::Output(_) => false,
        });
        let mut unread = dropped.iter().flat_map(|role| focus.unread_ranges(*role));
        is_on_its_way || unread.any(|range| range.has_records())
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
            // Any controller may be the active one, so each is asked.
            for controller in (1..=self.setup.controllers).map(NodeId::Controller) {
                self.send_command(controller, NodeCommand::CreateTopic(topic.clone()), cause);
            }
        }
    }

    /// The numbers of all consumers that have run the group's application. A console consumer is none of them.
    fn deployed_consumers(&self, group: GroupIndex) -> Vec<u8> {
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
        !pending
            .consumers
            .iter()
            .any(|number| self.is_up(NodeId::Consumer(*number)))
    }

    /// Whether a redeployment has stopped this node, and will start it again.
    pub(in crate::sim) fn is_being_redeployed(&self, node: NodeId) -> bool {
        let mut consumers = self.redeployments.iter().flat_map(|pending| &pending.consumers);
        consumers.any(|number| node == NodeId::Consumer(*number))
    }

    /// Whether this node has read a retry topic or a DLQ, and a redeployment has had no more use for it.
    pub(in crate::sim) fn is_removed_side_consumer(&self, node: NodeId) -> bool {
        let NodeId::Consumer(number) = node else { return false };
        !self.is_wanted(number)
            && self
                .consumer_app(number)
                .is_some_and(|app| app.role() != ConsumerRole::Main)
    }

    /// Starts the consumers of the group's retry topics and its DLQ. They reuse the numbers of the `stopped` ones.
    fn start_side_consumers(&mut self, group: GroupIndex, stopped: &[u8], cause: EventId) {
        // Retire the old consumers of the retry topics and the DLQ, which are not among the group's `members`. Those
        // that are still needed start again below.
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
    fn replace_application(&mut self, group: GroupIndex, role: ConsumerRole, number: u8) {
        let index = usize::from(number) - 1;
        self.nodes.consumers[index].0 = new_application(&self.setup, group, role, number);
        self.give_client_rack(group, number);
        self.nodes.relays[index] = self.relay_of(number);
        self.processes.set_relay(number, self.nodes.relays[index].is_some());
    }
}

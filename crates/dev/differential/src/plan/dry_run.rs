//! Plays an experiment in the engine to learn what the scenario leaves to chance, or says only indirectly.

use super::action::{Action, TimedAction};
use super::clients;
use crate::experiment::Experiment;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::command::CommandFact;
use partitura_engine::sim::{ProcessState, World};
use partitura_engine::trace::Fact;
use partitura_export::design_files;
use std::collections::BTreeMap;

/// A finished simulated run, with the facts that the real run copies from it.
pub(super) struct DryRun {
    pub(super) world: World,
    /// The winner of the first election.
    pub(super) active_controller: u8,
    /// The replicas with which each partition of each topic was created.
    pub(super) replicas: BTreeMap<String, Vec<Vec<u8>>>,
    /// The start of each consumer, and the stop of each that is removed from its group or redeployed.
    pub(super) membership: Vec<TimedAction>,
    /// When the first topic was created.
    ready_us: Micros,
}

impl DryRun {
    /// Simulates the experiment to its end, and records what the real run must copy: the first active controller, the
    /// placement of replicas, and when consumers start and stop.
    pub(super) fn play(experiment: &Experiment) -> Self {
        let mut run = Self {
            // Run 0 has the scenario's own traffic.
            world: experiment.start(0),
            active_controller: 1,
            replicas: BTreeMap::new(),
            membership: Vec::new(),
            ready_us: 0,
        };
        while run
            .world
            .next_event_at()
            .is_some_and(|at_us| at_us <= experiment.end_us)
        {
            run.step();
        }

        // A simulated consumer cannot work before `ready_us`, when a controller has been elected and has created the
        // topics. The real cluster is up from the start, so its consumers are held back until then.
        for change in &mut run.membership {
            change.at_us = change.at_us.max(run.ready_us);
        }
        run
    }

    /// Runs one step of the world, and records new partitions and the consumers that have started or were removed.
    fn step(&mut self) {
        let seen = self.world.trace().count();
        let version = self.world.image_version();
        let running: Vec<u8> = (1..=self.world.consumer_count() as u8)
            .filter(|consumer| self.is_running(*consumer))
            .collect();
        self.world.step();

        if self.world.image_version() != version {
            self.note_new_partitions();
        }
        let mut changes = Vec::new();
        for event in self.world.trace().since(seen) {
            match event.fact {
                Fact::ConsumerStarted => changes.extend(self.start_of(event.node.number())),
                // These commands can remove consumers. One that ran before the step and does not now was removed.
                Fact::Commanded(
                    CommandFact::Consumers(_) | CommandFact::Group { .. } | CommandFact::RedeployConsumers(_),
                ) => {
                    let removed = running.iter().filter(|consumer| !self.is_running(**consumer));
                    changes.extend(removed.map(|&consumer| Action::StopConsumer { consumer }));
                }
                _ => {}
            }
        }
        let at_us = self.world.now();
        self.membership
            .extend(changes.into_iter().map(|action| TimedAction { at_us, action }));
    }

    fn is_running(&self, consumer: u8) -> bool {
        self.world.process_of(NodeId::Consumer(consumer)) == Some(ProcessState::Running)
    }

    /// Returns the action that starts this consumer on the real cluster. Its `stage` is its retry tier, or 0 for the
    /// main topic.
    fn start_of(&self, consumer: u8) -> Option<Action> {
        let stage = match self.world.consumer_app(consumer)?.role() {
            ConsumerRole::Main => 0,
            ConsumerRole::Retry(tier) => tier,
            // Each redrive starts a consumer of its own.
            ConsumerRole::DeadLetter => return None,
        };
        let group = self.world.application_of(NodeId::Consumer(consumer))?;
        let setup = self.world.setup();
        let config = Box::new(clients::group(setup, group, &design_files(setup)));
        Some(Action::StartConsumer {
            consumer,
            group: group.0,
            stage,
            config,
        })
    }

    fn note_new_partitions(&mut self) {
        if self.replicas.is_empty() {
            self.ready_us = self.world.now();
            self.active_controller = self.world.active_controller().unwrap_or(1);
        }
        let image = self.world.authoritative_image();
        for (id, topic) in image.topics.iter() {
            let known = self.replicas.entry(topic.name.to_string()).or_default();
            for (_, partition) in image.partitions_of(*id).skip(known.len()) {
                known.push(partition.replicas.iter().map(|broker| broker.0).collect());
            }
        }
    }
}

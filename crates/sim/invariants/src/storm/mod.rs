//! Storms, the deterministic simulation testing of the engine. Each runs a random cluster with random settings and
//! faults, and checks the safety invariants. A calm period without faults follows, in which the cluster must recover:
//! that is the liveness check.

mod applications;
mod balance;
mod clean_stops;
mod clients;
mod converge;
mod draw;
mod faults;
mod groups;
mod keys;
mod logs;
mod machines;
mod mistakes;
mod pacing;
mod panics;
mod permissions;
mod pipelines;
mod play;
mod quirks;
mod redeployments;
mod removals;
mod results;
mod retried;
mod retries;
mod retry_topics;
mod scenario;
mod settled;
mod share_counts;
mod sharing;
mod shrink;
mod systems;
mod target;
mod tiers;
mod timestamps;
mod topics;
mod unowned_partitions;
mod upgrades;

pub use draw::Theme;
pub use panics::catch_panic;
pub use play::{StormOutcome, play};
pub use redeployments::redeploy_all;
pub use removals::TOPIC as REMOVALS_TOPIC;
pub use shrink::shrink;

use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::command::ProcessFault;
use partitura_engine::node::Bug;
use partitura_engine::setup::Setup;
use partitura_engine::sim::Command;
use partitura_engine::wire::QuotaType;
use target::StormTarget;

/// A random run: a setup, faults, and the time when the faults end.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Storm {
    /// The preferred kind of fault.
    pub theme: Theme,
    /// The setup without commands. [`Storm::setup`] adds them.
    pub calm_setup: Setup,
    /// The faults, ascending by time.
    pub faults: Vec<(Micros, Command)>,
    /// The time in µs when the faults end: all links are healed, all processes started, and producers stop sending.
    pub calm_us: Micros,
    /// The deadline by which the cluster must have recovered.
    pub until_us: Micros,
}

/// Gives the traffic of every fourth storm its own random streams, as a comparison does.
fn draw_traffic_streams(setup: &mut Setup) {
    setup.has_own_traffic_streams = setup.seed % 4 == 1;
}

impl Storm {
    /// The time that a cluster gets to recover after the faults end.
    pub const RECOVERY_TIMEOUT_US: Micros = 60_000_000;

    /// The delays after the end of the faults at which all processes are started once more.
    const STARTED_AGAIN_US: [Micros; 3] = [3_000_000, 8_000_000, 15_000_000];

    const FORCED_ELECTION_AFTER_US: Micros = 20_000_000;

    /// The delays after the end of the faults at which dead letters are redriven.
    const REDRIVEN_AFTER_US: [Micros; 3] = [12_000_000, 25_000_000, Self::LAST_REDRIVEN_AFTER_US];
    const LAST_REDRIVEN_AFTER_US: Micros = 40_000_000;

    /// How long a long storm runs before its faults, and at how many records a second.
    const BUSY_US: Micros = 32_000_000;
    const BUSY_PER_S: u32 = 400;

    /// Generates the storm with that seed.
    pub fn from_seed(seed: u64) -> Self {
        let mut storm = draw::storm(seed, false);
        draw_traffic_streams(&mut storm.calm_setup);
        pacing::add(&mut storm.calm_setup);
        redeployments::add(&mut storm);
        redeployments::kill_producers(&mut storm);
        storm
    }

    /// Like [`Storm::from_seed`], but every tenth storm is long and busy before its first fault, so that the faults hit
    /// long logs. Such a cluster may be overloaded, and so need not recover.
    pub fn of_any_length(seed: u64) -> Self {
        let mut storm = Self::from_seed(seed);
        if seed.is_multiple_of(10) {
            let setup = &mut storm.calm_setup;
            let topic = setup.stormy_topic().name.clone();
            // Many small batches make a log long enough to be packed, which is its compact form in memory.
            topics::set(setup, &topic, "rate", &Self::BUSY_PER_S);
            topics::set(setup, &topic, "linger.ms", &0);
            // Every second long storm tests the engine's shortcut for instant processing.
            if seed.is_multiple_of(20) {
                setup.stormy_group_mut().application.processing_us = 0;
            }
            // In half of the long storms, chosen independently of that, the commits fill `__consumer_offsets`.
            if (seed / 20).is_multiple_of(2) {
                pacing::commit_each_record(setup);
            }
            // Everything else moves behind the busy period.
            let times = storm.faults.iter_mut().map(|(at, _)| at);
            for at in times.chain([&mut storm.calm_us, &mut storm.until_us]) {
                *at += Self::BUSY_US;
            }
        }
        storm
    }

    /// Generates a storm in which records always fail. It may damage retry topics and DLQs for good, so the cluster
    /// need not recover from it.
    pub fn with_failures(seed: u64) -> Self {
        let mut storm = draw::storm(seed, true);
        retry_topics::add_failures(&mut storm);
        retry_topics::add_lasting_damage(&mut storm);
        draw_traffic_streams(&mut storm.calm_setup);
        pacing::add(&mut storm.calm_setup);
        redeployments::add(&mut storm);
        redeployments::kill_producers(&mut storm);
        storm
    }

    /// Plays the storm with that seed, optionally with a built-in bug.
    pub fn run(seed: u64, bug: Option<Bug>) -> StormOutcome {
        let mut storm = Self::from_seed(seed);
        storm.calm_setup.bug = bug;
        play(&storm)
    }

    /// The setup of the run with all its commands, as in a scenario file.
    pub fn setup(&self) -> Setup {
        let mut setup = self.calm_setup.clone();
        setup.commands = self.faults.clone();
        // A `relief` is a list of commands that end faults. The calm period begins with them.
        setup
            .commands
            .extend(self.relief().into_iter().map(|command| (self.calm_us, command)));

        // Repeat the starts later, because a process that was still shutting down when the faults ended has stopped
        // since.
        for later in Self::STARTED_AGAIN_US {
            // A request fails while there is no active controller, so quotas are lifted again, too.
            let starts = self.processes(&[ProcessFault::Start]);
            let commands = starts
                .into_iter()
                .chain(self.lift_restrictions())
                .chain(groups::relief(&self.faults))
                .chain(upgrades::relief(&self.calm_setup, &self.faults))
                .chain(systems::relief(&self.calm_setup))
                .chain(applications::relief(&self.calm_setup, &self.faults));
            setup
                .commands
                .extend(commands.map(|command| (self.calm_us + later, command)));
        }

        // Send the dead letters back a few times, now that processing works again.
        let redrives = applications::redrives(&setup);
        for later in Self::REDRIVEN_AFTER_US {
            let timed = redrives.iter().map(|command| (self.calm_us + later, command.clone()));
            setup.commands.extend(timed);
        }

        // After a change of `min.insync.replicas` a partition may have no eligible leader. Then an administrator has
        // to force an election.
        for topic in setup.topic_indexes() {
            let sets_min_isr = |(_, command): (Micros, &Command)| matches!(command, Command::MinInsyncReplicas(_));
            if setup.commands_for(topic).any(sets_min_isr) {
                let elect = setup.addressed(Command::ElectLeaders { unclean: true }, topic.0);
                setup
                    .commands
                    .push((self.calm_us + Self::FORCED_ELECTION_AFTER_US, elect));
            }
        }
        // The same holds after eligible leader replicas were switched on or off.
        let election = upgrades::election(&setup).map(|elect| (self.calm_us + Self::FORCED_ELECTION_AFTER_US, elect));
        setup.commands.extend(election);
        setup.commands.sort_by_key(|(at, _)| *at);
        setup
    }

    /// Returns the commands that end all faults and stop the producers.
    fn relief(&self) -> Vec<Command> {
        // A rate of 0 stops a topic's producers.
        let stop = |topic| self.calm_setup.addressed(Command::Rate(0), topic);
        let mut relief: Vec<Command> = (0..self.calm_setup.topics.len()).map(stop).collect();
        relief.push(Command::Heal);
        relief.extend(self.processes(&[ProcessFault::Resume, ProcessFault::Start]));
        relief.extend((1..=self.calm_setup.brokers).map(|number| Command::SlowDisk {
            broker: BrokerId(number),
            bytes_per_s: None,
        }));
        relief.extend(self.lift_restrictions());
        relief.extend(tiers::relief(&self.calm_setup));
        relief.extend(groups::relief(&self.faults));
        relief.extend(systems::relief(&self.calm_setup));
        relief.extend(applications::relief(&self.calm_setup, &self.faults));
        relief
    }

    /// Returns the commands that remove client quotas and send limits, and restore permissions.
    fn lift_restrictions(&self) -> Vec<Command> {
        let setup = &self.calm_setup;
        let mut lifted = Vec::new();
        lifted.extend(clients::quotas_lifted(&self.faults));
        lifted.extend(permissions::relief(&self.faults));
        let sets_limits = |(_, command): &(Micros, Command)| matches!(command.split().1, Command::SendLimits(_));
        for (index, topic) in setup.topics.iter().enumerate() {
            if !topic.workload.limits.is_empty() || self.faults.iter().any(sets_limits) {
                lifted.push(setup.addressed(Command::SendLimits(Vec::new()), index));
            }
        }
        let initial_quotas = [
            (QuotaType::Produce, setup.broker.producer_byte_rate),
            (QuotaType::Fetch, setup.broker.consumer_byte_rate),
        ];
        for (quota, rate) in initial_quotas {
            let sets_quota =
                |(_, command): &(Micros, Command)| matches!(command, Command::ClientQuota(of, _) if *of == quota);
            if rate > 0 || self.faults.iter().any(sets_quota) {
                // A rate of 0 means no quota.
                lifted.push(Command::ClientQuota(quota, 0));
            }
        }
        lifted
    }

    /// Returns commands that apply each of `faults` to every controller and broker. That includes removed brokers, so
    /// they come back, too.
    fn processes(&self, faults: &[ProcessFault]) -> Vec<Command> {
        let setup = &self.calm_setup;
        let separate_controllers = if setup.combined { 0 } else { setup.controllers };
        let nodes = (1..=separate_controllers).map(NodeId::Controller);
        let nodes = nodes.chain(machines::brokers(setup, &self.faults).map(NodeId::from));
        let commands_for = |node| faults.iter().map(move |fault| Command::Process { node, fault: *fault });
        nodes.flat_map(commands_for).collect()
    }
}

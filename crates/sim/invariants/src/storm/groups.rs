//! Consumer groups in a storm: more groups, and consumers that crash, stop, pause and hang. Drawn from a random stream
//! of its own, so that the rest of the storm does not change.

use super::draw::StormRng;
use super::target::StormTarget;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::Setup;
use partitura_engine::sim::Command;

/// Percentage of storms with more groups.
const STORM_PERCENT: u32 = 40;

/// The generator of additional groups and consumer faults for a storm.
pub(super) struct Groups {
    draw: StormRng,
}

impl Groups {
    /// Adds random groups and consumers to `setup`, derived from `seed`. Returns `None` if this storm leaves the groups
    /// unchanged.
    pub(super) fn draw(seed: u64, setup: &mut Setup) -> Option<Self> {
        let mut draw = StormRng::named(seed, "storm groups");
        if !draw.percent(STORM_PERCENT) {
            return None;
        }
        setup.stormy_group_mut().consumers = draw.small(1, 4);
        for name in ["billing", "audit"] {
            if draw.percent(40) {
                let group = setup.groups.add(name, draw.small(1, 2));
                if draw.percent(50) {
                    group.application.processing_us = 500;
                    // Marks the setting as set for this group, so that it is not inherited.
                    group.overrides.push("processing.ms");
                }
            }
        }
        Some(Self { draw })
    }

    /// Crashes, stops, pauses or stalls random consumers. Each is back before `calm_us`, when all faults end.
    pub(super) fn add_faults(mut self, setup: &Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
        let consumers: u8 = setup.groups.iter().map(|group| group.consumers).sum();
        for _ in 0..self.draw.small(2, 8) {
            let consumer = self.draw.small(1, consumers);
            let at = self.draw.between(3_000_000, calm_us - 3_000_000);
            let until = at + self.draw.millis(0, 2_500);
            let node = NodeId::Consumer(consumer);
            let process = |fault| Command::Process { node, fault };
            let stall = |stalled| Command::Stall { consumer, stalled };
            let (begins, ends) = match self.draw.below(4) {
                0 => (process(ProcessFault::Crash), process(ProcessFault::Start)),
                1 => (process(ProcessFault::Stop), process(ProcessFault::Start)),
                2 => (process(ProcessFault::Pause), process(ProcessFault::Resume)),
                _ => (stall(true), stall(false)),
            };
            faults.push((at, begins));
            faults.push((until, ends));
        }
        faults.sort_by_key(|(at, _)| *at);
    }
}

/// Raises the brokers' capacity if there are many consumers, so that they can replicate `__consumer_offsets`. Each
/// commit and each rebalance writes to that log. A write that times out is still replicated, and its consumer retries.
/// So once the slowest brokers of a storm lag, many consumers keep them lagging.
pub(super) fn fit_brokers(setup: &mut Setup) {
    const MANY: u32 = 12;
    let consumers: u32 = setup.groups.iter().map(|group| u32::from(group.consumers)).sum();
    if consumers >= MANY && setup.broker.records_per_s > 0 {
        setup.broker.records_per_s = setup.broker.records_per_s.max(1_000);
    }
}

/// Returns the commands that end all faults of consumers.
pub(super) fn relief(faults: &[(Micros, Command)]) -> Vec<Command> {
    let mut relief = Vec::new();
    for (_, command) in faults {
        match command {
            Command::Process {
                node: node @ (NodeId::Consumer(_) | NodeId::ShareConsumer(_)),
                fault,
            } if *fault != ProcessFault::Start => {
                // The consumer may be paused or down, so it gets both commands.
                let to = |fault| Command::Process { node: *node, fault };
                relief.extend([ProcessFault::Resume, ProcessFault::Start].map(to));
            }
            Command::CrashAfter { consumer, .. } => relief.push(Command::Process {
                node: NodeId::Consumer(*consumer),
                fault: ProcessFault::Start,
            }),
            Command::Stall {
                consumer,
                stalled: true,
            } => relief.push(Command::Stall {
                consumer: *consumer,
                stalled: false,
            }),
            Command::Slow {
                consumer,
                processing_us: Some(_),
            } => relief.push(Command::Slow {
                consumer: *consumer,
                processing_us: None,
            }),
            _ => {}
        }
    }
    relief
}

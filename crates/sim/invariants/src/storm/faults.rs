//! The faults of a storm, drawn at random. Jepsen calls this part the nemesis.

use super::draw::{StormRng, Theme};
use super::target::StormTarget;
use partitura_engine::base::{BrokerId, Micros, NodeId, NodeSet};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::{Limits, Setup};
use partitura_engine::sim::Command;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Crash,
    Stop,
    Pause,
    LoseDisk,
    SlowDisk,
    Cut,
    CutOneWay,
    Impair,
    CutClients,
    Controller,
    ControllerCut,
    Elect,
    AddPartitions,
    Reassign,
    Configure,
    Consumers,
    Rate,
    /// A rolling restart or pause: each broker goes down about when the one before comes back.
    RollingRestart,
}

/// Returns the relative frequency of each kind of fault in a storm with this theme.
fn weights(theme: Theme) -> &'static [(Kind, u32)] {
    use Kind::*;
    #[rustfmt::skip]
    let weights: &[(Kind, u32)] = match theme {
        Theme::Mixed => &[
            (Crash, 4), (Stop, 2), (Pause, 3), (LoseDisk, 1), (SlowDisk, 1), (Cut, 3), (CutOneWay, 2),
            (Impair, 2), (CutClients, 2), (Controller, 2), (ControllerCut, 1), (Elect, 1), (AddPartitions, 1),
            (Reassign, 1), (Configure, 1), (Consumers, 1), (Rate, 1), (RollingRestart, 1),
        ],
        Theme::Leaders => &[
            (Crash, 4), (Pause, 2), (Cut, 4), (CutOneWay, 2), (Stop, 1), (Elect, 1), (RollingRestart, 6), (Impair, 1),
        ],
        Theme::Disks => &[(LoseDisk, 4), (Crash, 2), (Cut, 2), (Pause, 2), (RollingRestart, 2)],
        Theme::Followers => &[
            (SlowDisk, 3), (Cut, 4), (CutOneWay, 3), (Impair, 4), (Pause, 2), (Crash, 2), (Rate, 1),
        ],
        Theme::Controllers => &[(Controller, 5), (ControllerCut, 5), (Crash, 2), (Cut, 1), (Impair, 1), (RollingRestart, 1)],
        Theme::Administrators => &[
            (Elect, 3), (AddPartitions, 1), (Reassign, 5), (Configure, 2), (Crash, 2), (Stop, 2), (Cut, 2),
            (Consumers, 2),
        ],
        Theme::Clients => &[
            (CutClients, 6), (CutOneWay, 2), (Impair, 3), (Pause, 4), (Crash, 2), (Rate, 1), (Consumers, 2),
        ],
    };
    weights
}

struct Faults<'a> {
    setup: &'a Setup,
    draw: &'a mut StormRng,
    list: Vec<(Micros, Command)>,
    partitions: u16,
}

/// Draws the faults before `calm_us`, when all faults end, sorted by time. The theme decides how often each kind is
/// drawn.
pub(super) fn draw(setup: &Setup, theme: Theme, calm_us: Micros, draw: &mut StormRng) -> Vec<(Micros, Command)> {
    let weights = weights(theme);
    let total_weight: u32 = weights.iter().map(|(_, weight)| weight).sum();
    let mean_gap_ms = draw.one_of(&[400, 1_000, 2_500]);
    let mut at = draw.millis(2_000, 5_000);
    let mut faults = Faults {
        setup,
        draw,
        list: Vec::new(),
        partitions: setup.stormy_topic().partitions,
    };
    while at < calm_us {
        // A weighted choice: each kind takes as many of the numbers as its weight.
        let mut drawn = faults.draw.below(total_weight);
        let kind = weights.iter().find(|(_, weight)| {
            let found = drawn < *weight;
            drawn = drawn.saturating_sub(*weight);
            found
        });
        faults.add(at, kind.map_or(Kind::Crash, |(kind, _)| *kind));
        at += faults.draw.millis(50, 2 * mean_gap_ms);
    }
    let mut list = faults.list;
    list.sort_by_key(|(at, _)| *at);
    // This can drop the command that ends a fault, but the storm ends all faults at `calm_us` anyway.
    list.retain(|(at, _)| *at < calm_us);
    list
}

impl Faults<'_> {
    fn push(&mut self, at: Micros, command: Command) {
        self.list.push((at, command));
    }

    fn process(&mut self, at: Micros, node: NodeId, fault: ProcessFault) {
        self.push(at, Command::Process { node, fault });
    }

    fn broker(&mut self) -> NodeId {
        NodeId::Broker(self.draw.small(1, self.setup.brokers))
    }

    fn controller(&mut self) -> NodeId {
        NodeId::Controller(self.draw.small(1, self.setup.controllers))
    }

    /// Returns a random duration for a fault. Short faults end before a broker is fenced, long ones do not.
    fn duration_us(&mut self) -> Micros {
        match self.draw.below(4) {
            0 => self.draw.millis(20, 300),
            1 | 2 => self.draw.millis(300, 2_500),
            _ => self.draw.millis(2_500, 8_000),
        }
    }

    /// Adds a fault of this kind at the time `at`, with the command that ends it after a random duration, if it needs
    /// one.
    fn add(&mut self, at: Micros, kind: Kind) {
        match kind {
            Kind::Crash => {
                let node = self.broker();
                self.down(at, node, ProcessFault::Crash, ProcessFault::Start);
            }
            Kind::Stop => {
                let node = self.broker();
                self.down(at, node, ProcessFault::Stop, ProcessFault::Start);
            }
            Kind::Pause => {
                let node = self.broker();
                self.down(at, node, ProcessFault::Pause, ProcessFault::Resume);
            }
            Kind::LoseDisk => {
                let node = self.broker();
                self.down(at, node, ProcessFault::LoseDisk, ProcessFault::Start);
            }
            Kind::SlowDisk => self.slow_disk(at),
            Kind::Cut | Kind::CutOneWay => {
                let from = self.broker();
                let to = self.other_end();
                let both_ways = kind == Kind::Cut;
                self.cut(at, NodeSet::only(from), to, both_ways);
            }
            Kind::Impair => self.impair(at),
            Kind::CutClients => {
                let clients = NodeSet::only(NodeId::Producer(
                    self.draw.small(1, self.setup.stormy_topic().producers.max(1)),
                ));
                let broker = NodeSet::only(self.broker());
                // A cut only from the broker to the producer loses the response, so the retry is a duplicate. Otherwise
                // the cut goes both ways.
                let both_ways = !self.draw.percent(60);
                let (from, to) = if both_ways {
                    (clients, broker)
                } else {
                    (broker, clients)
                };
                self.cut(at, from, to, both_ways);
            }
            Kind::Controller => {
                let node = self.controller();
                let (down, up) = self.draw.one_of(&[
                    (ProcessFault::Crash, ProcessFault::Start),
                    (ProcessFault::Pause, ProcessFault::Resume),
                    (ProcessFault::Stop, ProcessFault::Start),
                ]);
                self.down(at, node, down, up);
            }
            Kind::ControllerCut => {
                let one = NodeSet::only(self.controller());
                let other = if self.draw.percent(50) {
                    (1..=self.setup.controllers).map(NodeId::Controller).collect()
                } else {
                    NodeSet::ALL
                };
                let both_ways = self.draw.percent(60);
                self.cut(at, one, other, both_ways);
            }
            Kind::RollingRestart => self.rolling_restart(at),
            _ => self.administrator(at, kind),
        }
    }

    fn down(&mut self, at: Micros, node: NodeId, down: ProcessFault, up: ProcessFault) {
        self.process(at, node, down);
        let up_at = at + self.duration_us();
        self.process(up_at, node, up);
    }

    /// Picks the other side of a network fault at random: one broker, all brokers, the controllers, or all nodes.
    fn other_end(&mut self) -> NodeSet {
        match self.draw.below(6) {
            0 => NodeSet::ALL,
            1 | 2 => (1..=self.setup.controllers).map(NodeId::Controller).collect(),
            3 => (1..=self.setup.brokers).map(NodeId::Broker).collect(),
            _ => NodeSet::only(self.broker()),
        }
    }

    fn cut(&mut self, at: Micros, from: NodeSet, to: NodeSet, both_ways: bool) {
        self.push(at, Command::Cut { from, to, both_ways });
        let healed = at + self.duration_us();
        self.push(healed, Command::Heal);
    }

    /// Adds delay and packet loss between a random broker and other nodes at `at`, and heals the network later.
    fn impair(&mut self, at: Micros) {
        let from = NodeSet::only(self.broker());
        let to = self.other_end();
        let delay_us = self.draw.one_of(&[5_000, 50_000, 400_000, 1_500_000]);
        let loss_permille = self.draw.one_of(&[0, 20, 200]);
        self.push(
            at,
            Command::Impair {
                from,
                to,
                delay_us,
                loss_permille,
            },
        );
        let healed = at + self.duration_us();
        self.push(healed, Command::Heal);
    }

    fn slow_disk(&mut self, at: Micros) {
        let broker = BrokerId(self.draw.small(1, self.setup.brokers));
        let bytes_per_s = Some(self.draw.one_of(&[200, 2_000, 20_000]));
        self.push(at, Command::SlowDisk { broker, bytes_per_s });
        let fast = at + self.duration_us();
        self.push(
            fast,
            Command::SlowDisk {
                broker,
                bytes_per_s: None,
            },
        );
    }

    /// Restarts the brokers in turn, each when the one before comes back. That leads to short
    /// epochs and diverging logs.
    fn rolling_restart(&mut self, at: Micros) {
        let mut down_at = at;
        let first = self.draw.small(1, self.setup.brokers);
        let rounds = self.draw.small(2, 4);
        // A crash is listed twice, which makes it twice as likely as a pause.
        let (down, up) = self.draw.one_of(&[
            (ProcessFault::Crash, ProcessFault::Start),
            (ProcessFault::Crash, ProcessFault::Start),
            (ProcessFault::Pause, ProcessFault::Resume),
        ]);
        for round in 0..rounds {
            // Brokers are numbered from 1, and the first follows the last.
            let node = NodeId::Broker((first - 1 + round) % self.setup.brokers + 1);
            self.process(down_at, node, down);
            let down_for_us = self.duration_us();
            self.process(down_at + down_for_us, node, up);
            // The next broker goes down up to 300 ms before or after this one is back.
            let overlap = self.draw.millis(0, 300);
            down_at += (down_for_us + self.draw.millis(0, 300)).saturating_sub(overlap);
        }
    }

    /// Adds an administrator's command or a change of the load. Unlike a fault, it is never undone.
    fn administrator(&mut self, at: Micros, kind: Kind) {
        let command = match kind {
            Kind::Elect => Command::ElectLeaders {
                unclean: self.setup.controller.unclean_leader_election && self.draw.percent(50),
            },
            // The topic grows to at most five partitions, and then gets a reassignment instead.
            Kind::AddPartitions if self.partitions < 5 => {
                self.partitions += 1;
                Command::AddPartitions(self.partitions)
            }
            Kind::AddPartitions | Kind::Reassign => self.reassignment(),
            Kind::Configure => self.configuration(),
            Kind::Consumers => Command::Consumers(self.draw.small(0, 4).min(Limits::MAX_CONSUMERS)),
            _ => Command::Rate(self.draw.one_of(&[2, 10, 40, 120])),
        };
        self.push(at, command);
    }

    fn reassignment(&mut self) -> Command {
        let mut brokers: Vec<BrokerId> = (1..=self.setup.brokers).map(BrokerId).collect();
        let wanted = usize::from(self.draw.small(1, self.setup.brokers.min(3)));
        let mut replicas = Vec::new();
        while replicas.len() < wanted {
            let index = self.draw.below(u32::try_from(brokers.len()).unwrap_or(1));
            replicas.push(brokers.remove(index as usize));
        }
        Command::Reassign {
            partition: u16::try_from(self.draw.below(self.partitions.into())).unwrap_or(0),
            replicas,
        }
    }

    fn configuration(&mut self) -> Command {
        if self.setup.controller.unclean_leader_election && self.draw.percent(40) {
            Command::Unclean(self.draw.percent(50))
        } else {
            Command::MinInsyncReplicas(self.draw.small(1, self.setup.stormy_topic().replication_factor))
        }
    }
}

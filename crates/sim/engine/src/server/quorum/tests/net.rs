//! Voters with a network between them. Their invariants are checked after every step.

pub(super) use crate::base::SECOND;
use crate::base::{MetadataOffset, Micros, NodeId, QuorumEpoch, Random};
use crate::node::{Bench, ControllerTimer, Ctx, ReplyTo, Timer};
use crate::server::quorum::{Quorum, QuorumConfig};
use crate::wire::{Channel, Message, MetadataRecord, QuorumRole};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const MILLI: Micros = 1_000;
pub(super) const CONFIG: QuorumConfig = QuorumConfig {
    election_timeout_us: SECOND,
    fetch_timeout_us: 2 * SECOND,
    election_backoff_max_us: SECOND,
    request_timeout_us: 2 * SECOND,
};

enum Due {
    Message {
        from: u8,
        to: u8,
        incarnations: (u32, u32),
        message: Message,
    },
    Timer {
        voter: u8,
        incarnation: u32,
        timer: ControllerTimer,
    },
}

struct Voter {
    quorum: Quorum,
    random: Random,
    alive: bool,
    incarnation: u32,
}

/// A record's epoch and number; the first record of an epoch has no number.
type Written = (QuorumEpoch, Option<u64>);

pub(super) struct Net {
    pub(super) now: Micros,
    pub(super) bench: Bench,
    /// Pairs of sender and receiver whose messages are lost.
    pub(super) cut: BTreeSet<(u8, u8)>,
    /// Lost messages per thousand.
    pub(super) loss_permille: u32,
    /// The committed records, as reported by the voters.
    pub(super) committed: Vec<Written>,
    pub(super) broken: Option<String>,
    voters: Vec<Voter>,
    due: BTreeMap<(Micros, u64), Due>,
    last_arrival: BTreeMap<(u8, u8), Micros>,
    leaders: BTreeMap<QuorumEpoch, u8>,
    sequence: u64,
    written: u64,
    weather: Random,
}

impl Net {
    pub(super) fn new(voters: u8, seed: u64) -> Self {
        let voter = |number| Voter {
            quorum: Quorum::new(number, voters, CONFIG),
            random: Random::named(seed, &format!("ctrl{number}")),
            alive: false,
            incarnation: 0,
        };
        let mut net = Self {
            now: 0,
            bench: Bench::new(Random::named(seed, "net")),
            cut: BTreeSet::new(),
            loss_permille: 0,
            committed: Vec::new(),
            broken: None,
            voters: (1..=voters).map(voter).collect(),
            due: BTreeMap::new(),
            last_arrival: BTreeMap::new(),
            leaders: BTreeMap::new(),
            sequence: 0,
            written: 0,
            weather: Random::named(seed, "weather"),
        };
        (1..=voters).for_each(|number| net.start(number));
        net
    }

    pub(super) fn voter(&self, number: u8) -> &Quorum {
        &self.voters[usize::from(number) - 1].quorum
    }

    pub(super) fn numbers(&self) -> std::ops::RangeInclusive<u8> {
        1..=u8::try_from(self.voters.len()).unwrap()
    }

    /// The live leader of the highest epoch.
    pub(super) fn leader(&self) -> Option<u8> {
        let leads = |n: &u8| self.voters[usize::from(*n) - 1].alive && self.voter(*n).role() == QuorumRole::Leader;
        self.numbers().filter(leads).max_by_key(|n| self.voter(*n).epoch())
    }

    pub(super) fn roles(&self) -> Vec<QuorumRole> {
        self.numbers().map(|n| self.voter(n).role()).collect()
    }

    pub(super) fn start(&mut self, number: u8) {
        let voter = &mut self.voters[usize::from(number) - 1];
        if !voter.alive {
            voter.alive = true;
            self.act(number, Quorum::start);
        }
    }

    /// Kills the process. Messages to it are answered by a closed connection.
    pub(super) fn kill(&mut self, number: u8) {
        let voter = &mut self.voters[usize::from(number) - 1];
        voter.alive = false;
        voter.incarnation += 1;
        voter.quorum.killed();
    }

    pub(super) fn isolate(&mut self, number: u8) {
        for other in self.numbers() {
            self.cut.insert((number, other));
            self.cut.insert((other, number));
        }
    }

    /// Lets the leader write a record. Returns its offset.
    pub(super) fn write(&mut self) -> Option<MetadataOffset> {
        let leader = self.leader()?;
        self.written += 1;
        let next = self.written;
        let offset = self.voter(leader).log_end();
        self.act(leader, |quorum, _| {
            quorum.append(MetadataRecord::ProducerIds { next }, 0);
        });
        Some(offset)
    }

    pub(super) fn shut_down(&mut self, number: u8) {
        self.act(number, Quorum::shut_down);
    }

    pub(super) fn act(&mut self, number: u8, act: impl FnOnce(&mut Quorum, &mut Ctx)) {
        let voter = &mut self.voters[usize::from(number) - 1];
        if !voter.alive {
            return;
        }
        let mut ctx = self.bench.ctx(NodeId::Controller(number), self.now);
        ctx.random = &mut voter.random;
        act(&mut voter.quorum, &mut ctx);
        voter.quorum.poll(&mut ctx);
        voter.quorum.settle(&mut ctx);
        let incarnation = voter.incarnation;
        for (at, timer, _) in std::mem::take(&mut self.bench.outbox.timers) {
            let Timer::Controller(timer) = timer else {
                panic!("a voter has set {timer:?}")
            };
            self.push(
                at,
                Due::Timer {
                    voter: number,
                    incarnation,
                    timer,
                },
            );
        }
        for (to, message, ..) in std::mem::take(&mut self.bench.outbox.messages) {
            if let NodeId::Controller(to) = to {
                self.send(number, to, message);
            }
        }
        self.check(number);
    }

    fn push(&mut self, at: Micros, due: Due) {
        self.sequence += 1;
        self.due.insert((at.max(self.now), self.sequence), due);
    }

    fn incarnation(&self, number: u8) -> u32 {
        self.voters[usize::from(number) - 1].incarnation
    }

    fn send(&mut self, from: u8, to: u8, message: Message) {
        let lost = self.cut.contains(&(from, to)) || self.weather.below(1000) < self.loss_permille;
        if lost {
            return;
        }
        let takes = 500 + self.weather.below_u64(200);
        let last = self.last_arrival.entry((from, to)).or_default();
        *last = (self.now + takes).max(*last);
        let at = *last;
        let incarnations = (self.incarnation(from), self.incarnation(to));
        self.push(
            at,
            Due::Message {
                from,
                to,
                incarnations,
                message,
            },
        );
    }

    fn deliver(&mut self, from: u8, to: u8, incarnations: (u32, u32), message: Message) {
        let refused = !self.voters[usize::from(to) - 1].alive || self.incarnation(to) != incarnations.1;
        if self.incarnation(from) != incarnations.0 {
            return;
        }
        let back = NodeId::Controller(to);
        if refused {
            self.act(from, |quorum, ctx| quorum.on_disconnect(back, ctx));
            return;
        }
        let from = NodeId::Controller(from);
        self.act(to, |quorum, ctx| match message {
            Message::Request(request) => {
                let to = ReplyTo {
                    node: from,
                    connection: 0,
                    channel: Channel::Data,
                    correlation: request.correlation,
                };
                quorum.on_request(to, &request.body, ctx);
            }
            Message::Response(response) => quorum.on_response(from, *response, ctx),
            Message::Disconnect(_) => quorum.on_disconnect(from, ctx),
            Message::Accepted(_) | Message::Work(_) => {}
        });
    }

    pub(super) fn run(&mut self, span: Micros) {
        let until = self.now + span;
        while let Some(first) = self.due.first_entry().filter(|first| first.key().0 <= until) {
            self.now = first.key().0;
            match first.remove() {
                Due::Message {
                    from,
                    to,
                    incarnations,
                    message,
                } => self.deliver(from, to, incarnations, message),
                Due::Timer {
                    voter,
                    incarnation,
                    timer,
                } if self.incarnation(voter) == incarnation => {
                    self.act(voter, |quorum, ctx| quorum.on_timer(timer, ctx));
                }
                Due::Timer { .. } => {}
            }
        }
        self.now = until;
    }

    pub(super) fn written(&self, number: u8) -> Vec<Written> {
        let entries = self.voter(number).entries().iter();
        let number_of = |record: &MetadataRecord| match record {
            MetadataRecord::ProducerIds { next } => Some(*next),
            _ => None,
        };
        entries.map(|entry| (entry.epoch, number_of(&entry.record))).collect()
    }

    /// Checks that each epoch has one leader, that it has all committed records, and that all voters agree on them.
    fn check(&mut self, number: u8) {
        let log = self.written(number);
        let quorum = &self.voters[usize::from(number) - 1].quorum;
        let below = usize::try_from(quorum.high_watermark()).unwrap();
        let epoch = quorum.epoch();
        let known = below.min(self.committed.len());
        let mut problem = None;
        if log.len() < below || log[..known] != self.committed[..known] {
            problem = Some("committed records differ");
        } else if below > self.committed.len() {
            self.committed = log[..below].to_vec();
        }
        if let Some(epoch) = quorum.leads() {
            let leader = *self.leaders.entry(epoch).or_insert(number);
            if leader != number {
                problem = Some("two leaders in one epoch");
            } else if log.len() < self.committed.len() || log[..self.committed.len()] != self.committed[..] {
                // A deposed leader that does not know it yet may lack newer committed records.
                let newest = self.leaders.keys().next_back() == Some(&epoch);
                problem = newest.then_some("a leader lacks what is committed").or(problem);
            }
        }
        if let Some(problem) = problem {
            let said = format!(
                "{problem}: ctrl{number} epoch {epoch} {log:?} hw {below}, {:?}",
                self.committed
            );
            self.broken.get_or_insert(said);
        }
    }
}

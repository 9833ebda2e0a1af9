//! Applications in a storm: their commit strategy, failure policy, share of failing records, and the group protocol.
//! Drawn from a random stream of its own, so that the rest of the storm does not change.

use super::draw::StormRng;
use super::target::StormTarget;
use partitura_engine::apps::application::{
    CommitStrategy, FailingValue, FailurePolicy, Poison, PoisonTarget, RetryDelays,
};
use partitura_engine::base::{GroupIndex, Micros, NodeId, Offset, ServerAssignor};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::{GroupSetup, OF_CLASSIC_GROUPS, Setting, Setup};
use partitura_engine::sim::Command;
use partitura_engine::wire::{OffsetSpec, ResetTo, SeekTo};

/// The percentage of storms whose applications get random settings and faults.
const STORM_PERCENT: u32 = 50;

/// The `batch.size` in bytes below which a batch holds only one or two records. Each batch takes a round trip.
const SMALL_BATCH: u32 = 2_000;

/// The most consumers that a storm adds later.
const MAX_ADDED_CONSUMERS: u8 = 16;

/// The generator of random settings and faults for a storm's applications.
pub(super) struct Applications {
    draw: StormRng,
    /// Whether some records cannot be processed.
    fails: bool,
    /// Whether applications seek, and offsets are reset.
    rewinds: bool,
    /// Whether consumers fail, including those of retry topics.
    dies: bool,
}

impl Applications {
    /// Gives the applications in `setup` random settings, derived from `seed`, and draws which kinds of fault they get.
    /// With `always_fails`, processing failures are among them. Returns `None` if this storm leaves the applications
    /// unchanged.
    pub(super) fn draw(seed: u64, always_fails: bool, setup: &mut Setup) -> Option<Self> {
        let mut draw = StormRng::named(seed, "storm applications");
        if !draw.percent(STORM_PERCENT) && !always_fails {
            return None;
        }
        setup.stormy_group_mut().consumers = setup.stormy_group().consumers.max(draw.small(1, 3));
        // The kinds of fault: records that cannot be processed, seeks and offset resets, and crashed or paused
        // consumers.
        let fails = draw.percent(75) || always_fails;
        let rewinds = draw.percent(25);
        let dies = draw.percent(60);
        let mut applications = Self {
            draw,
            fails,
            rewinds,
            dies,
        };
        applications.protocol(setup);
        applications.commits(setup);
        applications.failures(setup);
        Some(applications)
    }

    /// Sometimes switches the storm's main group to `group.protocol=consumer`, with random settings.
    fn protocol(&mut self, setup: &mut Setup) {
        let draw = &mut self.draw;
        if !draw.percent(40) {
            return;
        }
        setup.stormy_group_mut().consumer.protocol = Protocol::Consumer;
        // The settings of classic groups do not apply to the consumer protocol.
        for (name, _) in OF_CLASSIC_GROUPS {
            let reset = Setting::find(name).map(|setting| setting.apply(&setting.default(), setup));
            debug_assert_eq!(reset, Some(Ok(())), "invariant storm-is-within-the-settings is broken");
        }
        setup.stormy_group_mut().consumer.remote_assignor =
            draw.one_of(&[None, Some(ServerAssignor::Uniform), Some(ServerAssignor::Range)]);
        let groups = &mut setup.broker.groups;
        groups.consumer_heartbeat_interval_us = draw.millis(200, 600);
        groups.consumer_session_timeout_us = groups.consumer_heartbeat_interval_us * draw.between(3, 8);
        groups.consumer_assignment_interval_us = draw.one_of(&[0, 100_000, 1_000_000]);
    }

    /// Draws how the storm's main group commits, whether its sink ignores duplicates, and its `auto.offset.reset`.
    fn commits(&mut self, setup: &mut Setup) {
        let draw = &mut self.draw;
        let is_slow = setup.network.client.latency_us + setup.network.client.jitter_us > 3_000;
        let application = &mut setup.stormy_group_mut().application;
        application.commit = draw.one_of(&[
            CommitStrategy::EachPoll,
            CommitStrategy::EachPoll,
            CommitStrategy::EachRecord,
            CommitStrategy::BeforeProcessing,
        ]);
        // Committing each record over a slow network takes longer than [`super::Storm::RECOVERY_TIMEOUT_US`].
        if is_slow && application.commit == CommitStrategy::EachRecord {
            application.commit = CommitStrategy::EachPoll;
        }
        let consumer = &mut setup.stormy_group_mut().consumer;
        consumer.auto_commit = draw.percent(15);
        consumer.auto_commit_interval_us = draw.millis(100, 2_000);
        setup.stormy_group_mut().downstream.dedup = draw.percent(50);
        if draw.percent(10) {
            setup.stormy_group_mut().consumer.auto_offset_reset = draw.one_of(&[Some(OffsetSpec::Latest), None]);
        }
    }

    /// Draws how the storm's main group handles records that fail.
    fn failures(&mut self, setup: &mut Setup) {
        let draw = &mut self.draw;
        let application = &mut setup.stormy_group_mut().application;
        application.policy = draw.one_of(&[
            FailurePolicy::Stop,
            FailurePolicy::Skip,
            FailurePolicy::InPlace,
            FailurePolicy::RetryTopics,
            FailurePolicy::RetryTopics,
            FailurePolicy::RetryTopics,
        ]);
        application.delays = draw.one_of(&[
            RetryDelays::Listed(vec![200_000]),
            RetryDelays::Listed(vec![100_000, 1_000_000]),
            RetryDelays::Exponential {
                first_us: 50_000,
                factor: 4,
                count: 3,
            },
        ]);
        application.jitter_percent = draw.one_of(&[0, 20]);
        application.dead_letters = draw.percent(75);
        application.keep_order = draw.percent(50);
        application.retry_consumers = draw.small(1, 2);
        // With small batches, an application may fail to forward all records of one `poll()` within
        // `max.poll.interval.ms`. The group would remove it again and again, in Kafka too, so that the storm
        // could not end well.
        if application.policy == FailurePolicy::RetryTopics && setup.stormy_topic().producer.batch_size < SMALL_BATCH {
            setup.stormy_group_mut().consumer.max_poll_records = setup.stormy_group().consumer.max_poll_records.min(20);
        }
    }

    /// Adds the faults of applications and their consumers before `calm_us`, when all faults end.
    pub(super) fn add_faults(mut self, setup: &Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
        if self.fails {
            for _ in 0..self.draw.small(1, 5) {
                self.add_failure(calm_us, faults);
            }
        }
        if self.rewinds {
            for _ in 0..self.draw.small(1, 3) {
                self.add_rewind(setup, calm_us, faults);
            }
        }
        if self.dies {
            for _ in 0..self.draw.small(1, 5) {
                self.add_death(setup, calm_us, faults);
            }
        }
        faults.sort_by_key(|(at, _)| *at);
    }

    fn moment(&mut self, calm_us: Micros) -> Micros {
        self.draw.between(3_000_000, calm_us - 3_000_000)
    }

    /// Makes processing fail for a while, or redrives the dead letters. Some failures last until the storm is over.
    fn add_failure(&mut self, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
        let at = self.moment(calm_us);
        let until = at + self.draw.millis(200, 2_900);
        let (begins, ends) = match self.draw.below(5) {
            0 => (Command::Downstream { down: true }, Command::Downstream { down: false }),
            1 => {
                let percent = self.draw.one_of(&[5, 30, 90]);
                (Command::FailurePercent(percent), Command::FailurePercent(0))
            }
            2 => {
                // `None` redrives all dead letters.
                let redrive = Command::Redrive(None);
                (redrive.clone(), redrive)
            }
            _ => (Command::Poison(self.poison()), Command::Poison(Vec::new())),
        };
        faults.push((at, begins));
        if self.draw.percent(70) {
            faults.push((until, ends));
        }
        // A lock or a delay in the sink comes on top of the failure, so that attempts fail while they wait. The random
        // `at` serves as a draw: one failure in three gets a lock, and one in five a delay, of 1 to about 100 ms.
        if at.is_multiple_of(3) {
            faults.push((at, Command::SinkLock(1_000 + at % 100_000)));
        }
        if at.is_multiple_of(5) {
            faults.push((at, Command::SinkDelay(1_000 + at % 100_000)));
        }
        // One in seven also gets a record that fails up to four times.
        if at.is_multiple_of(7) {
            let value = "flaky".to_owned();
            let rule = FailingValue {
                value: value.clone(),
                times: 1 + (at % 4) as u32,
            };
            let (key, partition) = (Some("key-1".to_owned()), None);
            faults.push((at, Command::FailureTimes(vec![rule])));
            faults.push((at, Command::Send { key, value, partition }));
        }
    }

    /// Draws the rules that make records fail: those of one key, and sometimes the one at an offset.
    fn poison(&mut self) -> Vec<Poison> {
        let mut rules = vec![Poison {
            what: PoisonTarget::Key(format!("key-{}", self.draw.small(1, 8))),
            crash: self.draw.percent(15),
        }];
        if self.draw.percent(40) {
            rules.push(Poison {
                what: PoisonTarget::Offset {
                    partition: self.draw.below(3) as u16,
                    offset: Offset(self.draw.between(0, 200)),
                },
                crash: self.draw.percent(15),
            });
        }
        rules
    }

    /// Lets a consumer seek, or empties a group for two seconds to reset its offsets or to delete it.
    fn add_rewind(&mut self, setup: &Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
        let at = self.moment(calm_us);
        let partition = self.draw.below(3) as u16;
        let offset = Offset(self.draw.between(0, 300));
        if self.draw.percent(50) {
            let to = match self.draw.below(4) {
                0 => SeekTo::Earliest,
                1 => SeekTo::Latest,
                _ => SeekTo::Offset { partition, offset },
            };
            let consumer = self.draw.small(1, consumers(setup));
            return faults.push((at, Command::Seek { consumer, to }));
        }

        let to = match self.draw.below(4) {
            0 => ResetTo::All(OffsetSpec::Earliest),
            1 => ResetTo::All(OffsetSpec::Latest),
            2 => ResetTo::All(OffsetSpec::Timestamp(self.draw.millis(1_000, 20_000))),
            _ => ResetTo::Offset { partition, offset },
        };
        // Take the second group if there is one, or else the storm's main group.
        let chosen = setup.groups.get(1).unwrap_or(setup.stormy_group());
        let group = chosen.name().to_owned();
        let members = chosen.consumers;
        let resize = |consumers| Command::Group {
            group: group.clone(),
            consumers,
        };
        faults.push((at, resize(0)));
        let reset = match to {
            // One reset in eight deletes the group: a quarter go to an offset, and half of the offsets are odd.
            ResetTo::Offset { offset, .. } if offset.0 % 2 == 1 => Command::DeleteGroup { group: group.clone() },
            to => Command::ResetOffsets {
                group: group.clone(),
                to,
            },
        };
        // Some resets come while the group still has members. Kafka refuses those.
        faults.push((at + self.draw.millis(10, 1_500), reset));
        faults.push((at + 2_000_000, resize(members)));
    }

    /// Crashes or pauses a consumer, and brings it back before `calm_us`, when all faults end.
    fn add_death(&mut self, setup: &Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
        let at = self.moment(calm_us);
        let until = at + self.draw.millis(0, 2_900);
        let node = NodeId::Consumer(self.draw.small(1, consumers(setup)));
        let (begins, ends) = match self.draw.below(3) {
            0 | 1 => (ProcessFault::Crash, ProcessFault::Start),
            _ => {
                // Slow the consumer down from 1 s before the pause to 0.5 s after it, so that it still holds polled
                // records when it is paused.
                let slow = |processing_us| Command::Slow {
                    consumer: node.number(),
                    processing_us,
                };
                let slow_us = self.draw.millis(20, 300);
                faults.push((at - 1_000_000, slow(Some(slow_us))));
                faults.push((until + 500_000, slow(None)));
                (ProcessFault::Pause, ProcessFault::Resume)
            }
        };
        faults.push((at, Command::Process { node, fault: begins }));
        faults.push((until, Command::Process { node, fault: ends }));
    }
}

/// The number of consumers at the start, over all groups, retry topics and dead letter topics.
pub(super) fn consumers(setup: &Setup) -> u8 {
    setup.groups.iter().map(consumers_of).sum()
}

/// The number of a group's consumers at the start, with those of its retry topics and its DLQ.
pub(super) fn consumers_of(group: &GroupSetup) -> u8 {
    let roles = group.side_roles().into_iter();
    group.consumers + roles.map(|role| group.consumers_for(role)).sum::<u8>()
}

/// Returns the commands that end all faults of applications, so that every record can be processed.
pub(super) fn relief(setup: &Setup, faults: &[(Micros, Command)]) -> Vec<Command> {
    let mut relief = Vec::new();
    let mut may_end_consumers = false;
    for (_, command) in faults {
        let (addressee, command) = command.split();
        let ends = match command {
            Command::Downstream { down: true } => Command::Downstream { down: false },
            Command::SinkLock(1..) => Command::SinkLock(0),
            Command::SinkDelay(1..) => Command::SinkDelay(0),
            Command::FailurePercent(1..) => Command::FailurePercent(0),
            Command::FailureTimes(rules) if !rules.is_empty() => Command::FailureTimes(Vec::new()),
            Command::Poison(rules) if !rules.is_empty() => {
                may_end_consumers |= rules.iter().any(|rule| rule.crash);
                Command::Poison(Vec::new())
            }
            _ => {
                let revokes_access = super::permissions::ending(command).is_some();
                may_end_consumers |= revokes_access;
                continue;
            }
        };
        // The command goes to the same topic or group as the fault.
        let ends = addressee.map_or(ends.clone(), |addressee| ends.given_to(addressee));
        if !relief.contains(&ends) {
            relief.push(ends);
        }
    }
    if may_end_consumers {
        // Restart the consumers that a poison record has crashed, or that have stopped after a denied request.
        let share_consumers = setup.share_consumer_count();
        let killed = (1..=consumers(setup) + MAX_ADDED_CONSUMERS).map(NodeId::Consumer);
        let killed = killed.chain((1..=share_consumers).map(NodeId::ShareConsumer));
        relief.extend(killed.map(|node| Command::Process {
            node,
            fault: ProcessFault::Start,
        }));
    }
    relief
}

/// Returns the commands that redrive the dead letters of all groups. They are meant for when all records can be
/// processed again.
pub(super) fn redrives(setup: &Setup) -> Vec<Command> {
    let setups = setup.deployments().setups;
    let has_dlq = |group: &GroupIndex| {
        setups
            .iter()
            .any(|own| own.groups[*group].application.has_dead_letters())
    };
    let groups = setup.group_indexes().filter(has_dlq);
    groups
        .map(|group| setup.addressed(Command::Redrive(None), group.0))
        .collect()
}

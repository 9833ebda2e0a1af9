//! Plays an incident up to its inspection, and then a fix, with the metrics that a monitoring system would have.

use super::readings::Readings;
use super::{ALERT_S, Fix, INSPECTION_S, Incident, LagCause};
use partitura_console::Terminal;
use partitura_engine::base::{KeyId, NodeId, ShortMap};
use partitura_engine::observe::Measure;
use partitura_engine::setup::parse_action;
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact, GroupStateName};
use partitura_engine::wire::Api;
use partitura_format::grouped;

const SECOND_US: u64 = 1_000_000;
/// How long a fix plays before it is judged.
pub(super) const FIX_S: u64 = 80;
/// How long a typed command may run.
const COMMAND_S: u64 = 20;

/// The counters of the first topic and its group at one second of the run.
#[derive(Debug, Clone, Default)]
pub(super) struct Sample {
    /// The lag of each partition.
    pub(super) lag: Vec<u64>,
    /// The records written to each partition so far.
    pub(super) written: Vec<u64>,
    /// The records of each partition that were processed so far, with the repeated ones.
    pub(super) processed: Vec<u64>,
    /// The records that each consumer has processed in this second, by its number.
    pub(super) by_consumer: ShortMap<u8, u64>,
    /// The average processing time of each consumer, by its number.
    pub(super) record_us: ShortMap<u8, u64>,
    /// The records that were sent in this second, by their key.
    pub(super) by_key: ShortMap<KeyId, u64>,
    /// What the consumers and their coordinator have logged in this second.
    pub(super) log: Vec<LogLine>,
}

/// An event that an application or the coordinator would log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LogLine {
    Failed { partition: u16, offset: u64 },
    PollTimedOut,
    CommitRefused,
    CommitFailed,
    Rebalance,
    Stopped,
    Started,
}

impl LogLine {
    fn of(event: &Event) -> Option<Self> {
        Some(match event.fact {
            Fact::AttemptFailed { partition, offset, .. } => Self::Failed {
                partition: partition.index,
                offset,
            },
            Fact::ConsumerClosed => Self::Stopped,
            Fact::ConsumerStarted => Self::Started,
            Fact::CommitFailed { .. } => Self::CommitFailed,
            Fact::PollTimedOut => Self::PollTimedOut,
            Fact::CoordinatorRefused {
                api: Api::OffsetCommit, ..
            } => Self::CommitRefused,
            Fact::GroupState {
                state: GroupStateName::Stable,
                ..
            } => Self::Rebalance,
            _ => return None,
        })
    }
}

/// The run of an [`Incident`]. It stops for the inspection, and again when a fix has played.
#[derive(Debug, Clone)]
pub struct IncidentRun {
    /// Why the group lags.
    pub cause: LagCause,
    /// The fix that is played.
    pub fix: Option<Fix>,
    world: World,
    /// One for each second, from the first.
    pub(super) samples: Vec<Sample>,
}

impl IncidentRun {
    /// Creates the run at its start.
    ///
    /// # Errors
    /// If the simulator refuses the incident's script.
    pub fn new(incident: &Incident) -> Result<Self, String> {
        Ok(Self {
            cause: incident.cause,
            fix: None,
            world: World::new(&incident.script.plan()?.scripted()?.setup),
            samples: Vec::new(),
        })
    }

    pub(super) fn world(&self) -> &World {
        &self.world
    }

    pub(super) fn readings(&self) -> Readings {
        Readings::new(self)
    }

    /// Whether the run has come to its stop.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.samples.len() as u64 >= INSPECTION_S + self.fix.map_or(0, |_| FIX_S)
    }

    /// Plays one second, unless the run has come to its stop.
    pub fn play_second(&mut self) {
        if !self.is_over() {
            let next_event = self.world.trace().count() + 1;
            self.world.run_until(self.world.now() + SECOND_US);
            self.samples.push(self.sample(next_event));
        }
    }

    fn sample(&self, first_event: u64) -> Sample {
        let focus = self.world.first();
        let each = |measure: &Measure| {
            let partitions = 0..focus.partition_count();
            partitions.map(|index| measure.read(focus, Some(index), None)).collect()
        };
        let consumers = (1..=focus.desired_consumers()).filter_map(|number| {
            let app = focus.consumer_app(number)?;
            Some((number, app.processing_us()))
        });
        let mut sample = Sample {
            lag: each(Measure::LAG),
            written: each(Measure::ACKNOWLEDGED),
            processed: each(Measure::PROCESSED),
            record_us: consumers.collect(),
            ..Sample::default()
        };
        for event in self.world.trace().since(first_event) {
            match (event.fact, event.node) {
                (Fact::RecordProcessed { .. }, NodeId::Consumer(number)) => {
                    *sample.by_consumer.or_default(number) += 1;
                }
                (Fact::RecordSent { partition, subject, .. }, _) if focus.topic_id() == Some(partition.topic) => {
                    *sample.by_key.or_default(subject) += 1;
                }
                _ => sample.log.extend(LogLine::of(event)),
            }
        }
        sample
    }

    pub(super) fn total_lag(&self, second: u64) -> u64 {
        let sample = self.samples.get(second as usize - 1);
        sample.map_or(0, |sample| sample.lag.iter().sum())
    }

    /// The text of the alert, which has the same form for each cause. Names are in backticks.
    #[must_use]
    pub fn alert(&self) -> String {
        let focus = self.world.first();
        let (group, topic) = (focus.group().name(), &focus.topic().name);
        let lag = grouped(self.total_lag(ALERT_S));
        format!("The group `{group}` is {lag} records behind on the topic `{topic}`.")
    }

    /// Runs a command of Kafka's tools on a copy of the cluster, and returns what it prints.
    #[must_use]
    pub fn console(&self, line: &str) -> String {
        const STEP_US: u64 = 100_000;
        let (mut world, mut terminal) = (self.world.clone(), Terminal::default());
        let until_us = world.now() + COMMAND_S * SECOND_US;
        terminal.enter(line);
        terminal.poll(&mut world);
        while terminal.is_busy() && world.now() < until_us {
            world.run_until(world.now() + STEP_US);
            terminal.poll(&mut world);
        }
        if terminal.is_running() {
            terminal.interrupt(&mut world);
            terminal.poll(&mut world);
        }
        terminal.take_output().into_iter().map(|(_, text)| text).collect()
    }

    /// Returns a copy of this run, which must have stopped for the inspection, in which `fix` has been applied.
    ///
    /// # Errors
    /// If the simulator refuses an action of the fix.
    pub fn with_fix(&self, fix: Fix) -> Result<Self, String> {
        let mut run = self.clone();
        for action in fix.actions(self) {
            run.world.command(&parse_action(&action)?);
        }
        run.fix = Some(fix);
        Ok(run)
    }
}

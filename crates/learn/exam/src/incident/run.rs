//! Plays an incident up to its inspection, and then a fix, with the metrics that a monitoring system would have.

use super::readings::Readings;
use super::{ALERT_S, Fix, INSPECTION_S, Incident};
use partitura_console::Terminal;
use partitura_engine::base::{KeyId, NodeId, SECOND, ShortMap};
use partitura_engine::observe::{self, Metric};
use partitura_engine::setup::parse_action;
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::{Event, Fact, GroupStateName};
use partitura_engine::wire::Api;
use partitura_format::grouped;
use std::sync::Arc;

/// How long a fix plays before it is judged.
pub(super) const FIX_S: u64 = 80;
/// How long a typed command may run.
const COMMAND_S: u64 = 20;

/// The counters of the first topic and its group at one second of the run.
#[derive(Debug, Clone, Default)]
pub(super) struct Sample {
    /// The committed lag of each partition.
    pub(super) lag: Vec<u64>,
    /// Whether each partition has a leader.
    has_leader: Vec<bool>,
    /// The records written to each partition so far.
    pub(super) written: Vec<u64>,
    /// The records of each partition that were processed so far, with the repeated ones.
    pub(super) processed: Vec<u64>,
    /// The records that each consumer has processed in this second, by its number.
    pub(super) by_consumer: ShortMap<u8, u64>,
    /// The average processing time of each consumer, by its number.
    pub(super) record_us: ShortMap<u8, u64>,
    /// The part of that time for which each consumer waits for the database.
    pub(super) database_us: ShortMap<u8, u64>,
    /// The records that were sent in this second, by their key.
    pub(super) by_key: ShortMap<KeyId, u64>,
    /// What the consumers and their coordinator have logged in this second.
    pub(super) log: Vec<LogLine>,
}

impl Sample {
    /// Returns the lag of a partition as lag tools report it. They ask the leader for the end of the log, so they leave
    /// out a partition without one (seen with kafka_exporter 1.9 on Kafka 4.4.0).
    pub(super) fn reported_lag(&self, index: usize) -> Option<u64> {
        self.has_leader.get(index)?.then(|| self.lag[index])
    }

    pub(super) fn total_reported_lag(&self) -> u64 {
        (0..self.lag.len()).filter_map(|index| self.reported_lag(index)).sum()
    }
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
    /// Returns the line that an event adds to the group's log, or `None` if it is not logged.
    fn of(event: &Event) -> Option<Self> {
        Some(match event.fact {
            Fact::AttemptFailed { partition, offset, .. } => Self::Failed {
                partition: partition.index,
                offset: offset.0,
            },
            Fact::ConsumerClosed => Self::Stopped,
            Fact::ConsumerStarted => Self::Started,
            Fact::CommitFailed { .. } => Self::CommitFailed,
            Fact::PollTimedOut => Self::PollTimedOut,
            Fact::CoordinatorRefused {
                api: Api::OffsetCommit, ..
            } => Self::CommitRefused,
            // A rebalance is logged once, when it is complete.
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
    /// What has happened, and what cures it.
    pub incident: Arc<Incident>,
    /// The fix that is played.
    pub fix: Option<Fix>,
    world: World,
    /// One for each second, from the first.
    pub(super) samples: Vec<Sample>,
    /// The number of events before the second that is partly played.
    events_before: Option<u64>,
}

impl IncidentRun {
    /// Creates the run at its start.
    ///
    /// # Errors
    /// If the simulator refuses the incident's script.
    pub fn new(incident: &Incident) -> Result<Self, String> {
        Ok(Self {
            incident: Arc::new(incident.clone()),
            fix: None,
            world: World::new(&incident.script.plan()?.scripted()?.setup),
            samples: Vec::new(),
            events_before: None,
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
        let stop_s = if self.fix.is_some() {
            INSPECTION_S + FIX_S
        } else {
            INSPECTION_S
        };
        self.samples.len() as u64 >= stop_s
    }

    /// Plays one second, unless the run has come to its stop.
    pub fn play_second(&mut self) {
        let seconds = self.samples.len();
        while !self.is_over() && self.samples.len() == seconds {
            self.play_slice();
        }
    }

    /// Plays a part of a second that is short enough for a frame, unless the run has come to its stop.
    pub fn play_slice(&mut self) {
        // The first inputs take milliseconds each, because the browser compiles their code.
        const INPUTS: u32 = 4;
        if self.is_over() {
            return;
        }
        let events_before = *self.events_before.get_or_insert(self.world.trace().count());
        let end_us = (self.samples.len() as u64 + 1) * SECOND;
        if self.world.run_some(end_us, INPUTS) {
            self.keep_host_slow();
            self.samples.push(self.sample(events_before));
            self.events_before = None;
        }
    }

    /// Slows a consumer that a fix has restarted on the slow host. Otherwise any redeployment would cure it by luck.
    fn keep_host_slow(&mut self) {
        if let Some((consumer, record_ms)) = self.incident.slow_host
            && self.fix.is_some_and(|fix| fix != Fix::ReplaceConsumer)
            && self.world.is_alive(NodeId::Consumer(consumer))
            && self
                .world
                .consumer_app(consumer)
                .is_some_and(|app| app.slow_us().is_none())
        {
            let processing_us = Some(record_ms * 1_000);
            self.world.command(&Command::Slow {
                consumer,
                processing_us,
            });
        }
    }

    /// Reads the current counters, and counts the events of the last second: those after the first `events_before`.
    fn sample(&self, events_before: u64) -> Sample {
        let focus = self.world.first();
        let mut readings = observe::Readings::new(focus);
        let indexes = 0..focus.partition_count();
        let mut by_partition =
            |metric| Vec::from_iter(indexes.clone().map(|index| readings.value(metric, Some(index))));
        let has_leader = |index| {
            let partition = focus.topic_id().map(|topic| topic.partition_at(index));
            partition.is_some_and(|id| self.world.authoritative_image().leader(id).is_some())
        };
        let mut sample = Sample {
            lag: by_partition(Metric::LAG),
            written: by_partition(Metric::ACKNOWLEDGED),
            processed: by_partition(Metric::PROCESSED),
            has_leader: Vec::from_iter(indexes.map(has_leader)),
            ..Sample::default()
        };

        for (number, app) in focus.own_apps() {
            // A consumer's own code takes the configured time, or that of a slow host. The rest counts as waiting for
            // the database.
            let own_us = app.slow_us().unwrap_or(app.config().application.processing_us);
            *sample.record_us.or_default(number) = app.processing_us();
            *sample.database_us.or_default(number) = app.processing_us() - own_us;
        }

        for event in self.world.trace().since(events_before) {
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

    /// The text of the alert, which has the same form for each cause. Names are in backticks.
    #[must_use]
    pub fn alert(&self) -> String {
        let focus = self.world.first();
        let (group, topic) = (focus.group().name(), &focus.topic().name);
        let lag = grouped(
            self.samples
                .get(ALERT_S as usize - 1)
                .map_or(0, Sample::total_reported_lag),
        );
        format!("The group `{group}` is {lag} records behind on the topic `{topic}`.")
    }

    /// What the group's work requires, as a sentence.
    #[must_use]
    pub fn requirement(&self) -> String {
        match self.incident.needs_ordering {
            true => format!(
                "The records of each {} must be processed in order.",
                self.incident.key_prefix
            ),
            false => "The ordering of the records does not matter.".to_owned(),
        }
    }

    /// Runs a command of Kafka's tools on a copy of the cluster, and returns what it prints.
    #[must_use]
    pub fn console(&self, line: &str) -> String {
        const STEP_US: u64 = 100_000;
        let (mut world, mut terminal) = (self.world.clone(), Terminal::default());
        let until_us = world.now() + COMMAND_S * SECOND;
        terminal.enter(line);
        terminal.poll(&mut world);
        while terminal.is_busy() && world.now() < until_us {
            world.run_until(world.now() + STEP_US);
            terminal.poll(&mut world);
        }
        // Press Ctrl+C if the command has run out of time, or is idle but would never end.
        if terminal.is_running() {
            terminal.interrupt(&mut world);
            terminal.poll(&mut world);
        }
        terminal.take_output().into_iter().map(|(_stream, text)| text).collect()
    }

    /// Returns a copy of this run, which must have stopped for the inspection, in which `fix` has been applied.
    ///
    /// # Errors
    /// If an action of the fix cannot be parsed. One that has no effect on this cluster is no error.
    pub fn with_fix(&self, fix: Fix) -> Result<Self, String> {
        let mut run = self.clone();
        for action in fix.actions(self) {
            run.world.command(&parse_action(&action)?);
        }
        run.fix = Some(fix);
        Ok(run)
    }
}

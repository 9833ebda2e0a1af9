//! Plays an incident up to its alert, and then a fix, with the metrics that a monitoring system would have.

use super::readings::Readings;
use super::{ALERT_S, CHART_FROM_S, Fix, Incident, LagCause};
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
const FIX_S: u64 = 80;
/// A fix is judged by the lowest lag in the last seconds, and in as many seconds a while before. Commits and rebalances
/// make single readings noisy.
const JUDGED_S: usize = 10;
/// The lag of a partition that keeps up, at most.
const HEALTHY_LAG: u64 = 25;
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
    Rebalance,
}

impl LogLine {
    fn of(event: &Event) -> Option<Self> {
        Some(match event.fact {
            Fact::AttemptFailed { partition, offset, .. } => Self::Failed {
                partition: partition.index,
                offset,
            },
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

/// What a fix has done to the lag.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FixOutcome {
    /// Whether the lag of each partition is gone, or falls.
    pub works: bool,
    /// The verdict, as a heading.
    pub heading: String,
    /// The lag before and after, and the price of a fix that works.
    pub text: String,
}

/// The run of an [`Incident`]. It stops at the alert, and again when a fix has played.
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

    /// The seconds that the chart spans: up to the alert, or to the end of the fix.
    #[must_use]
    pub fn chart_seconds(&self) -> u64 {
        ALERT_S - CHART_FROM_S + self.fix.map_or(0, |_| FIX_S)
    }

    /// The second of the chart at which the alert fires.
    #[must_use]
    pub fn alert_second(&self) -> u64 {
        ALERT_S - CHART_FROM_S
    }

    /// Whether the run has come to its stop.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.samples.len() as u64 >= CHART_FROM_S + self.chart_seconds()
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

    /// Returns the lag of each partition, for each second of the chart that has been played.
    #[must_use]
    pub fn lag_curves(&self) -> Vec<Vec<u64>> {
        let shown = self.samples.get(CHART_FROM_S as usize - 1..).unwrap_or_default();
        let curve = |index| Vec::from_iter(shown.iter().map(|one| one.lag.get(index).copied().unwrap_or(0)));
        (0..self.world.first().partition_count().into()).map(curve).collect()
    }

    fn total_lag(&self, second: u64) -> u64 {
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

    /// Returns a copy of this run, which must be at its alert, in which `fix` has been applied.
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

    /// Judges the fix by the lag alone. `None` until it has been played.
    #[must_use]
    pub fn outcome(&self) -> Option<FixOutcome> {
        let fix = self.fix.filter(|_| self.is_over())?;
        let recovers = |curve: &Vec<u64>| {
            let mut lowest = curve.rchunks(JUDGED_S).filter_map(|seconds| seconds.iter().min());
            let (last, earlier) = (lowest.next().unwrap_or(&0), lowest.nth(1).unwrap_or(&0));
            *last <= HEALTHY_LAG || last * 10 <= earlier * 9
        };
        let works = self.lag_curves().iter().all(recovers);

        let [before, after] = [ALERT_S, ALERT_S + FIX_S].map(|second| grouped(self.total_lag(second)));
        let (verdict, comment) = match (works, self.cause.row().fix) {
            (false, _) => ("that does not work", "It is not going away.".to_owned()),
            (true, best) if best == fix => ("that works", fix.price().to_owned()),
            (true, Fix::Wait) => ("that was not needed", format!("It was falling anyway. {}", fix.price())),
            (true, Fix::ReplaceConsumer) if fix != Fix::AddConsumers => {
                let luck = "The redeployment has replaced the slow consumer, too.";
                ("that works, but by luck", format!("{luck} {}", fix.price()))
            }
            (true, _) => ("that helps, but the cause stays", fix.price().to_owned()),
        };
        Some(FixOutcome {
            works,
            heading: format!("{}: {verdict}.", fix.title()),
            text: format!("In {FIX_S} s, the lag went from {before} to {after}. {comment}"),
        })
    }
}

//! The observation that settles each cause. It is looked for in the readings, so the reveal cannot claim what the learner
//! could not see.

use super::evidence::milliseconds;
use super::readings::{Change, ConsumerReadings, Readings};
use super::run::LogLine;
use super::{Fix, IncidentRun, Inspection, LagCause};
use partitura_format::listed;

const HOT_PERCENT: u64 = 40;
const SATURATED_PERCENT: u64 = 90;

/// What tells one cause from all others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Observation {
    /// Where it can be seen.
    pub inspection: Inspection,
    /// The observation, in sentences. Its figures are those of that table.
    pub text: String,
}

impl IncidentRun {
    /// Returns the observation that points to `cause`, if the inspection shows it.
    #[must_use]
    pub fn observe(&self, cause: LagCause) -> Option<Observation> {
        let readings = self.readings();
        let (inspection, text) = match cause {
            LagCause::HotKey => (Inspection::Keys, readings.hot_key()),
            // These two differ in whether each partition already has its own consumer.
            LagCause::TooFewConsumers => (Inspection::Rates, readings.outgrown(false)),
            LagCause::TooFewPartitions => (Inspection::Rates, readings.outgrown(true)),
            LagCause::BadRelease => (Inspection::Releases, readings.bad_release()),
            LagCause::SlowMember => (Inspection::Consumers, readings.slow_member()),
            LagCause::PoisonPill => (Inspection::Errors, readings.poison_pill()),
            LagCause::RebalanceLoop => (Inspection::Errors, readings.rebalance_loop()),
            LagCause::MissingCommits => (Inspection::Rates, readings.missing_commits()),
            LagCause::NoLeader => (Inspection::Topic, readings.no_leader()),
            LagCause::SlowDependency => (Inspection::Database, readings.slow_dependency()),
            LagCause::UnevenAssignment => (Inspection::Group, readings.uneven_assignment()),
            LagCause::CatchingUp => (Inspection::Rates, readings.catching_up()),
        };
        text.map(|text| Observation { inspection, text })
    }

    /// Returns a sentence to follow the name of the right fix, such as the fact that decides between two fixes.
    #[must_use]
    pub fn reason_for_fix(&self) -> Option<&'static str> {
        match (self.incident.cause, self.incident.fix) {
            (LagCause::HotKey, Fix::Batch) => Some("The key needs its ordering, and most time goes to database calls."),
            (LagCause::HotKey, _) => Some("The key needs no ordering, and batches would save little time."),
            (LagCause::SlowDependency, Fix::Batch) => Some("The database is saturated, so it needs fewer calls."),
            (LagCause::SlowDependency, _) => {
                Some("The database has room for more calls, and there are spare partitions.")
            }
            (LagCause::MissingCommits | LagCause::UnevenAssignment, _) => Some("So is a rollback of the last release."),
            (LagCause::NoLeader, _) => Some("The lag itself is left over from an outage of the consumers."),
            _ => None,
        }
    }
}

impl ConsumerReadings {
    fn has_slowed(&self) -> bool {
        self.record_us.now >= 2 * self.record_us.before
    }
}

impl Readings {
    fn hot_key(&self) -> Option<String> {
        let key = self.keys.first().filter(|key| key.percent >= HOT_PERCENT)?;
        Some(format!("The key {} has {} % of the records.", key.name, key.percent))
    }

    /// Looks for traffic that has outgrown the group. `is_at_limit` selects the case to look for: each partition has
    /// its own consumer, or there are fewer.
    fn outgrown(&self, is_at_limit: bool) -> Option<String> {
        let is_saturated = |one: &ConsumerReadings| one.busy_percent >= SATURATED_PERCENT && !one.has_slowed();
        let Change { before, now } = self.rate_in;
        let has_risen_by_half = 2 * now >= 3 * before;
        let has_outgrown = self.consumers.iter().all(is_saturated) && has_risen_by_half;
        let has_consumer_per_partition = self.consumers.len() >= self.partitions.len();
        if !has_outgrown || has_consumer_per_partition != is_at_limit {
            return None;
        }
        let limit = match is_at_limit {
            true => "Each partition has its own consumer.",
            false => "Each consumer reads several partitions.",
        };
        let out = self.rate_out.now;
        Some(format!(
            "The rate in has risen from {before} to {now}. All consumers together process only {out}. {limit}"
        ))
    }

    fn slow_member(&self) -> Option<String> {
        let mut slow = self.consumers.iter().filter(|consumer| consumer.has_slowed());
        let consumer = slow.next()?;
        if slow.next().is_some() {
            return None;
        }
        let [now, before] = [consumer.record_us.now, consumer.record_us.before].map(milliseconds);
        let number = consumer.number;
        Some(format!(
            "Only consumer {number} is slower. It needs {now} per record instead of {before}."
        ))
    }

    fn slow_dependency(&self) -> Option<String> {
        if !self.consumers.iter().all(ConsumerReadings::has_slowed) {
            return None;
        }
        let waiting = self.mean(|one| one.database_us);
        let [now, before] = [waiting.now, waiting.before].map(milliseconds);
        Some(format!(
            "All consumers wait {now} for the database, instead of {before}."
        ))
    }

    /// Quotes the latest wanted line of the log that was logged more than once.
    fn repeated(&self, is_wanted: fn(LogLine) -> bool) -> Option<String> {
        let found = self.log.iter().find(|one| one.times >= 2 && is_wanted(one.line))?;
        Some(format!("“{}” was logged {} times.", found.line.text(), found.times))
    }

    fn poison_pill(&self) -> Option<String> {
        if self.failing_records() > 1 {
            return None;
        }
        self.repeated(|line| matches!(line, LogLine::Failed { .. }))
    }

    fn failing_records(&self) -> usize {
        self.log
            .iter()
            .filter(|one| matches!(one.line, LogLine::Failed { .. }))
            .count()
    }

    fn bad_release(&self) -> Option<String> {
        let seconds = self.released_s_ago?;
        let all_fail = self.failing_records() >= self.partitions.len();
        all_fail.then(|| format!("A release came {seconds} s ago, and since then all partitions fail."))
    }

    fn rebalance_loop(&self) -> Option<String> {
        self.repeated(|line| line == LogLine::PollTimedOut)
    }

    /// Looks for a lag that grows although the consumers keep up, to within one record a second, and have time to
    /// spare.
    fn missing_commits(&self) -> Option<String> {
        let rate_in = self.rate_in.now;
        let out = self.rate_out.now;
        let keep_up = self
            .partitions
            .iter()
            .all(|one| one.has_leader && one.rate_in.now <= one.rate_out.now + 1);
        let have_time = self.consumers.iter().all(|one| one.busy_percent < SATURATED_PERCENT);
        // A rebalance loop processes records without committing them, too, but is another cause.
        if !keep_up || !have_time || self.lag_falls || self.rebalance_loop().is_some() {
            return None;
        }
        Some(format!(
            "{rate_in} records a second come in, and {out} are processed. Yet the lag grows."
        ))
    }

    fn no_leader(&self) -> Option<String> {
        let offline = self.partitions.iter().filter(|one| !one.has_leader);
        let names = listed(offline.map(|one| format!("P{}", one.index)));
        (!names.is_empty()).then(|| format!("The leader of {names} is “none”."))
    }

    fn uneven_assignment(&self) -> Option<String> {
        if self.rebalance_loop().is_some() {
            return None;
        }
        let owner = self
            .consumers
            .iter()
            .find(|consumer| consumer.partitions == self.partitions.len())?;
        Some(format!(
            "Consumer {} has all partitions of the busy topic, and the other has the quiet one.",
            owner.number
        ))
    }

    fn catching_up(&self) -> Option<String> {
        let rate_in = self.rate_in.now;
        let out = self.rate_out.now;
        let is_draining = self.lag_falls && out > rate_in;
        if !is_draining || self.no_leader().is_some() || self.rebalance_loop().is_some() {
            return None;
        }
        Some(format!(
            "{out} records a second are processed, only {rate_in} come in, and nothing fails."
        ))
    }
}

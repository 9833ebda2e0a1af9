//! The observation that settles each cause. It is looked for in the readings, so the reveal cannot claim what the learner
//! could not see.

use super::evidence::milliseconds;
use super::readings::{ConsumerReadings, Readings};
use super::run::LogLine;
use super::{IncidentRun, Inspection, LagCause};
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
            LagCause::TooFewConsumers => (Inspection::Rates, readings.too_few_consumers()),
            LagCause::SlowMember => (Inspection::Consumers, readings.slow_member()),
            LagCause::PoisonPill => (Inspection::Errors, readings.poison_pill()),
            LagCause::RebalanceLoop => (Inspection::Errors, readings.rebalance_loop()),
            LagCause::MissingCommits => (Inspection::Rates, readings.missing_commits()),
            LagCause::NoLeader => (Inspection::Topic, readings.no_leader()),
            LagCause::SlowDependency => (Inspection::Consumers, readings.slow_dependency()),
            LagCause::UnevenAssignment => (Inspection::Group, readings.uneven_assignment()),
            LagCause::CatchingUp => (Inspection::Rates, readings.catching_up()),
        };
        text.map(|text| Observation { inspection, text })
    }
}

impl ConsumerReadings {
    fn has_slowed(&self) -> bool {
        self.record_us.now >= 2 * self.record_us.before
    }

    fn slowdown(&self) -> String {
        let [now, before] = [self.record_us.now, self.record_us.before].map(milliseconds);
        format!("needs {now} per record instead of {before}")
    }
}

impl Readings {
    fn hot_key(&self) -> Option<String> {
        let key = self.keys.first().filter(|key| key.percent >= HOT_PERCENT)?;
        Some(format!("The key {} has {} % of the records.", key.name, key.percent))
    }

    fn too_few_consumers(&self) -> Option<String> {
        let is_saturated = |one: &ConsumerReadings| one.busy_percent >= SATURATED_PERCENT && !one.has_slowed();
        let (before, now, out) = (self.rate_in.before, self.rate_in.now, self.rate_out.now);
        (self.consumers.iter().all(is_saturated) && 2 * now >= 3 * before).then(|| {
            format!("The rate in has risen from {before} to {now}. All consumers together process only {out}.")
        })
    }

    fn slow_member(&self) -> Option<String> {
        let mut slow = self.consumers.iter().filter(|one| one.has_slowed());
        let one = slow.next().filter(|_| slow.next().is_none())?;
        Some(format!(
            "Only consumer {} is slower. It {}.",
            one.number,
            one.slowdown()
        ))
    }

    fn slow_dependency(&self) -> Option<String> {
        let one = self.consumers.first()?;
        let are_slow = self.consumers.iter().all(ConsumerReadings::has_slowed);
        are_slow.then(|| format!("All consumers are slower. Consumer {} {}.", one.number, one.slowdown()))
    }

    fn repeated(&self, is_wanted: fn(LogLine) -> bool) -> Option<String> {
        let found = self.log.iter().find(|one| one.times >= 2 && is_wanted(one.line))?;
        Some(format!("“{}” was logged {} times.", found.line.text(), found.times))
    }

    fn poison_pill(&self) -> Option<String> {
        self.repeated(|line| matches!(line, LogLine::Failed { .. }))
    }

    fn rebalance_loop(&self) -> Option<String> {
        self.repeated(|line| line == LogLine::PollTimedOut)
    }

    fn missing_commits(&self) -> Option<String> {
        let (rate_in, out) = (self.rate_in.now, self.rate_out.now);
        let keep_up = self
            .partitions
            .iter()
            .all(|one| one.has_leader && one.rate_in.now <= one.rate_out.now + 1);
        let have_time = self.consumers.iter().all(|one| one.busy_percent < SATURATED_PERCENT);
        (keep_up && have_time && !self.lag_falls && self.rebalance_loop().is_none())
            .then(|| format!("{rate_in} records a second come in, and {out} are processed. Yet the lag grows."))
    }

    fn no_leader(&self) -> Option<String> {
        let offline = self.partitions.iter().filter(|one| !one.has_leader);
        let names = listed(offline.map(|one| format!("P{}", one.index)));
        (!names.is_empty()).then(|| format!("The leader of {names} is “none”."))
    }

    fn uneven_assignment(&self) -> Option<String> {
        let mut consumers = self.consumers.iter();
        let owner = consumers.find(|one| one.partitions == self.partitions.len() && self.rebalance_loop().is_none())?;
        Some(format!(
            "Consumer {} has all partitions of the busy topic, and the other has the quiet one.",
            owner.number
        ))
    }

    fn catching_up(&self) -> Option<String> {
        let (rate_in, out) = (self.rate_in.now, self.rate_out.now);
        (self.lag_falls && out > rate_in && self.no_leader().is_none() && self.rebalance_loop().is_none())
            .then(|| format!("{out} records a second are processed, only {rate_in} come in, and nothing fails."))
    }
}

//! Challenges: design tasks with a workload, measurable requirements, and the fault scenarios that test them.
//!
//! A challenge is a [`Scenario`](crate::Scenario) with a table `[challenge]`, described in `challenges/README.md`. Its
//! settings are the cluster, the workload, and the design that the candidate starts from. `partitura_judge`
//! plays it.

mod built_in;
mod design_file;
mod fault_scenario;
mod given;
mod interviewer;
mod read;
mod requirement;
#[cfg(test)]
mod tests;

pub use built_in::CHALLENGES;
pub(crate) use built_in::built_in;
pub use design_file::challenge_of_design;
pub use fault_scenario::{BROKEN_KEY, FaultAction, FaultRole, FaultScenario, FaultStep};
pub use interviewer::Interviewer;
pub(crate) use read::read;
pub use requirement::{Requirement, RequirementTest, ViolationKind, ViolationLimits};

use crate::practice::Level;
use partitura_engine::base::Micros;
use partitura_engine::setup::TopicSetup;

/// A design task with its requirements and fault scenarios, read from the table `[challenge]` of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Challenge {
    /// The seniority level that the challenge is meant for.
    pub level: Level,
    /// The texts for a mock interview, which only uses the built-in challenges.
    pub interviewer: Interviewer,
    /// The noun for a record in this challenge, such as `click`. Its plural is formed by adding an s.
    pub record: String,
    /// The noun for a record's subject in this challenge, such as `ad`.
    pub subject: String,
    /// The processing time per record of a group that writes to no database.
    pub step_us: Micros,
    /// The capacity of a broker (`broker.records.per.second`), or 0 for no limit.
    pub broker_records_per_s: u64,
    /// The monthly prices of brokers, consumers and replicas.
    pub prices: Prices,
    /// The monthly cost in dollars of the cheapest design that is known to pass without an objection.
    pub best_cost: u64,
    /// The seeds with which each fault scenario is played. There are at least five.
    pub seeds: Vec<u64>,
    /// When the fault scenarios begin. Until then all runs of a seed are the same.
    pub healthy_until_us: Micros,
    /// The databases that the records must reach. There is at least one.
    pub databases: Vec<ChallengeDatabase>,
    /// The fault scenarios. One that no requirement names is a follow-up question for a design that passes.
    pub fault_scenarios: Vec<FaultScenario>,
    /// The four to eight requirements that a design must meet.
    pub requirements: Vec<Requirement>,
    /// The first topic of the file. Its producers and their workload stay as they are.
    source: TopicSetup,
}

/// What each part costs in a month, in dollars.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Prices {
    /// The price of one broker.
    pub broker: u64,
    /// The price of one application process or Kafka Connect worker.
    pub consumer: u64,
    /// The price of each worker thread of a consumer, after its first.
    pub worker: u64,
    /// The price of one partition replica.
    pub replica: u64,
}

/// A database that the design has to fill.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChallengeDatabase {
    /// The database's name, which is the `sink.name` of the group that writes to it.
    pub name: String,
    /// The data that the database must receive.
    pub needs: DatabaseNeed,
    /// The time that a consumer takes for one write.
    pub write_us: Micros,
    /// The part of `write_us` that a batch of records takes only once.
    pub round_trip_us: Micros,
    /// The additional time per write with `sink.dedup`.
    pub dedup_us: Micros,
}

/// The data that a database of a challenge must receive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DatabaseNeed {
    /// Every record.
    Records,
    /// One row for each subject, with the number of its records. A record adds 1 to the row, and a count replaces it.
    Counts,
    /// The count of each subject in each window of this length, written once.
    FinalCounts(Micros),
}

impl Challenge {
    /// Returns the window length of the first database that needs windowed counts, or 0 if none does.
    #[must_use]
    pub fn window_us(&self) -> Micros {
        let window = |database: &ChallengeDatabase| match database.needs {
            DatabaseNeed::FinalCounts(window_us) => Some(window_us),
            DatabaseNeed::Records | DatabaseNeed::Counts => None,
        };
        self.databases.iter().find_map(window).unwrap_or(0)
    }

    /// The database with that name.
    #[must_use]
    pub fn database(&self, name: &str) -> Option<&ChallengeDatabase> {
        self.databases.iter().find(|database| database.name == name)
    }

    /// Returns the requirements that a fault scenario tests, with their indexes.
    pub fn requirements_on(&self, fault_scenario: usize) -> impl Iterator<Item = (usize, &Requirement)> {
        let all = self.requirements.iter().enumerate();
        all.filter(move |(_, requirement)| requirement.fault_scenarios().contains(&fault_scenario))
    }

    /// Returns the most permissive limit of each kind of violation, over all requirements on the database with index
    /// `database`. Follow-up questions are judged by these limits. An allowance for an outage of the database applies
    /// only if `in_outage` is set, and latency is then not limited.
    #[must_use]
    pub fn laxest_limits(&self, database: usize, in_outage: bool) -> ViolationLimits {
        let mut laxest = ViolationLimits::new();
        for requirement in &self.requirements {
            // A requirement is about an outage if every fault scenario that tests it takes this database down.
            let is_for_outage = requirement
                .fault_scenarios()
                .iter()
                .all(|index| self.fault_scenarios[*index].takes_down(database));
            let allowance_applies = in_outage || !is_for_outage;
            for (kind, limit) in requirement.limits_for(database).into_iter().flatten() {
                if *kind == ViolationKind::Late && (in_outage || is_for_outage) {
                    continue;
                }
                // What only an outage excuses is forbidden without one.
                let allowed = if allowance_applies { *limit } else { 0 };
                let max = laxest.entry(*kind).or_default();
                *max = (*max).max(allowed);
            }
        }
        laxest
    }
}

//! Challenges: a task for a design, with a workload, demands in numbers, and the fault scenarios that test them.
//!
//! A challenge is a [`Scenario`](crate::Scenario) with a table `[challenge]`, described in `challenges/README.md`. Its
//! settings are the cluster, the workload, and the design that the candidate starts from. `partitura_design::judge` plays
//! it.

mod built_in;
mod demand;
mod design_file;
mod fault_scenario;
mod given;
mod read;
#[cfg(test)]
mod tests;

pub use built_in::CHALLENGES;
pub(crate) use built_in::built_in;
pub use demand::{Demand, DemandTest, Flaw, FlawLimits};
pub use design_file::challenge_of_design;
pub use fault_scenario::{BROKEN_KEY, FaultAction, FaultRole, FaultScenario, FaultStep};
pub(crate) use read::read;

use crate::practice::Level;
use partitura_engine::base::Micros;
use partitura_engine::setup::TopicSetup;

/// The table `[challenge]` of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Challenge {
    /// Whom it is for.
    pub level: Level,
    /// What a record is called: `click`. Its plural has an s.
    pub record: String,
    /// What a record is about: `ad`.
    pub subject: String,
    /// How long a group that writes no database works on a record.
    pub step_us: Micros,
    /// `broker.records.per.second`; 0 for no limit.
    pub broker_records_per_s: u64,
    /// What the parts cost.
    pub prices: Prices,
    /// The cost of the cheapest design that is known to pass without an objection.
    pub best_cost: u64,
    /// Each fault scenario is played on each of these. There are at least five.
    pub seeds: Vec<u64>,
    /// When the fault scenarios begin. Until then all runs of a seed are the same.
    pub healthy_until_us: Micros,
    /// Where the records have to arrive. There is at least one.
    pub databases: Vec<ChallengeDatabase>,
    /// A fault scenario that no demand names is a follow-up question for a design that passes.
    pub fault_scenarios: Vec<FaultScenario>,
    /// Four to eight.
    pub demands: Vec<Demand>,
    /// The first topic of the file. Its producers and their workload stay as they are.
    source: TopicSetup,
}

/// What each part costs in a month, in dollars.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Prices {
    /// One broker.
    pub broker: u64,
    /// One process of an application, or the worker of Kafka Connect.
    pub consumer: u64,
    /// One copy of one partition.
    pub replica: u64,
}

/// A database that the design has to fill.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChallengeDatabase {
    /// The `sink.name` of the group that writes it.
    pub name: String,
    /// What it has to get.
    pub needs: DatabaseNeed,
    /// How long a consumer needs for one write.
    pub write_us: Micros,
    /// How much longer it needs with `sink.dedup`.
    pub dedup_us: Micros,
}

/// What a database has to get.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DatabaseNeed {
    /// Each record.
    Records,
    /// One row for each subject, with the number of its records. A record adds 1 to the row, and a count replaces it.
    Counts,
    /// The count of each subject in each window of this length, written once.
    FinalCounts(Micros),
}

impl Challenge {
    /// The length of the windows that a database needs; 0 for none.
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

    /// The demands that a fault scenario tests, with their places.
    pub fn demands_on(&self, fault_scenario: usize) -> impl Iterator<Item = (usize, &Demand)> {
        let all = self.demands.iter().enumerate();
        all.filter(move |(_, demand)| demand.fault_scenarios().contains(&fault_scenario))
    }

    /// Returns the most permissive limit of each kind of flaw, over all demands on the database with index `database`.
    /// A follow-up question is judged by these. What a demand allows for an outage counts only with `in_outage`, and
    /// then a wait is no flaw.
    #[must_use]
    pub fn laxest_limits(&self, database: usize, in_outage: bool) -> FlawLimits {
        let mut laxest = FlawLimits::new();
        for demand in &self.demands {
            let is_for_outage = demand
                .fault_scenarios()
                .iter()
                .all(|place| self.fault_scenarios[*place].takes_down(database));
            for (flaw, limit) in demand.limits_for(database).into_iter().flatten() {
                let is_meant = in_outage || !is_for_outage;
                if *flaw != Flaw::Late || is_meant && !in_outage {
                    let known = laxest.entry(*flaw).or_default();
                    *known = (*known).max(if is_meant { *limit } else { 0 });
                }
            }
        }
        laxest
    }
}

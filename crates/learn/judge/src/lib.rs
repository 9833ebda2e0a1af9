//! The challenge judge. It simulates a design in each fault scenario and on each seed, and compares what the
//! source has sent with what has reached the databases.
//!
//! An [`Examination`] schedules [`TestRun`]s and collects their outcomes. An [`Examiner`] executes them. There is one
//! per worker in the browser, or one per core on the command line.
//!
//! **Invariant:** only the run decides. A design's settings are read only to explain a violation and to price the
//! design.

mod arrivals;
mod causes;
mod cost;
mod deliveries;
mod delivery_path;
mod examination;
mod examiner;
mod fault_targets;
mod follow_up;
mod hint;
mod losses;
mod objection;
mod overload;
mod playing;
mod replay;
mod retry_backoff;
mod sentences;
mod terms;
#[cfg(test)]
mod tests;
mod trade_offs;
mod verdict;
mod waits;
mod what_if;

pub use cost::{Cost, dollars};
pub use examination::Examination;
pub use examiner::{Examiner, Finding, FlawReport, TestOutcome, TestRun};
pub use follow_up::FollowUp;
pub use hint::{Cause, HINTS, Hint};
pub use objection::{MAX_UTILIZATION_PERCENT, Objection};
pub use replay::Replay;
pub use terms::{given_terms, requirement_terms};
pub use verdict::{RequirementState, RequirementVerdict, flaw_metric};

use partitura_design_board::{Board, PartId, PartKind};
use partitura_engine::apps::systems::ServiceWrites;
use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::setup::Setup;
use partitura_engine::wire::Acks;
use partitura_lesson::challenge::{Challenge, ChallengeDatabase, ViolationKind};
use partitura_run::Plan;
use std::sync::Arc;
use tiny_sort::stable::sort_by_key;

#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// A person's Kafka pipeline design, with the challenge that it is for. It can be simulated, and sent to another
/// thread.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Design {
    /// The challenge that the design has to solve.
    pub challenge: Arc<Challenge>,
    /// The design's settings, including those that the challenge prescribes.
    pub setup: Setup,
    board: Board,
}

impl Design {
    /// Extracts the design from a plan, ignoring the plan's seed and actions.
    ///
    /// # Errors
    /// Returns a message if the plan's scenario is not a challenge, or if it cannot be simulated.
    pub fn new(plan: &Plan) -> Result<Self, String> {
        let challenge = plan.scenario.challenge.clone();
        let challenge = challenge.ok_or_else(|| format!("{} is not a challenge", plan.scenario.id))?;
        let setup = plan.only_settings().setup()?;
        Ok(Self {
            board: Board::new(&setup, Some(&challenge)),
            challenge,
            setup,
        })
    }

    /// Returns the design's setup with real-world values for the times that the challenge has shortened.
    #[must_use]
    pub fn for_real_kafka(&self) -> Setup {
        let mut setup = self.setup.clone();
        Challenge::restore_real_times(&mut setup);
        setup
    }

    /// Returns the risks of the design that an interviewer would object to, confirming each with a short run.
    ///
    /// # Errors
    /// Fails if [`Objection::all`] fails.
    pub fn objections(&self) -> Result<Vec<Objection>, String> {
        // The risk rules do not know the challenge. They read `keep_order` as a need for ordering, so set it from the
        // requirements.
        let mut setup = self.setup.clone();
        setup
            .groups
            .iter_mut()
            .for_each(|group| group.application.keep_order = false);
        for (index, database) in self.challenge.databases.iter().enumerate() {
            // The most that any requirement allows for this database, even during its outage (`true`).
            let limits = self.challenge.laxest_limits(index, true);
            let needs_all_in_order =
                limits.contains_key(&ViolationKind::OutOfOrder) && limits.get(&ViolationKind::Lost) == Some(&0);
            if let Some(writer) = self.writer_of(database) {
                setup.groups[writer].application.keep_order = needs_all_in_order;
            }
        }
        Objection::all(&setup)
    }

    /// The index of the topic that the workload goes to.
    fn source(&self) -> TopicIndex {
        Challenge::source_topic(&self.setup)
    }

    /// The index of the group that writes a database.
    fn writer_of(&self, database: &ChallengeDatabase) -> Option<GroupIndex> {
        (self.setup.groups.iter())
            .position(|group| group.downstream.name == database.name)
            .map(GroupIndex)
    }

    /// Returns the indexes of the topics or groups, selected by `is_wanted`, on the path from the source to `database`.
    /// Empty if there is no path.
    fn path_to(&self, database: &ChallengeDatabase, is_wanted: fn(&PartId) -> bool) -> impl Iterator<Item = usize> {
        let source = PartId::new(PartKind::Topic, &self.setup.topics[self.source()].name);
        let goal = PartId::new(PartKind::Database, &database.name);
        let parts = self.board.parts.iter().filter(|part| is_wanted(&part.id));
        let mut parts: Vec<_> = parts
            .filter(|part| self.board.reaches(&source, &part.id) && self.board.reaches(&part.id, &goal))
            .collect();
        // Sort the parts in the order in which a record passes through them.
        let before = |id| (self.board.parts.iter()).filter(move |other| self.board.reaches(&other.id, id));
        sort_by_key(&mut parts, |part| before(&part.id).count());
        parts.into_iter().filter_map(|part| part.home)
    }

    fn groups_to(&self, database: &ChallengeDatabase) -> Vec<GroupIndex> {
        self.path_to(database, PartId::is_group).map(GroupIndex).collect()
    }

    fn topics_to(&self, database: &ChallengeDatabase) -> Vec<TopicIndex> {
        self.path_to(database, |id| id.kind == PartKind::Topic)
            .map(TopicIndex)
            .collect()
    }

    /// Returns the topics or groups on the path to any database, without duplicates, in the order of
    /// [`Design::path_to`].
    fn on_all_paths<T: PartialEq>(&self, parts_to: fn(&Self, &ChallengeDatabase) -> Vec<T>) -> Vec<T> {
        let mut all = Vec::new();
        for part in (self.challenge.databases.iter()).flat_map(|database| parts_to(self, database)) {
            if !all.contains(&part) {
                all.push(part);
            }
        }
        all
    }

    /// Whether a topic is written with its own producer settings. Kafka Connect and applications use theirs instead.
    fn has_own_producers(&self, topic: TopicIndex) -> bool {
        let systems = &self.setup.systems;
        topic == self.source() && (systems.service_topic.is_empty() || systems.service_writes != ServiceWrites::Outbox)
    }

    /// Returns the `acks` with which a topic is written.
    fn acks(&self, topic: TopicIndex) -> Acks {
        match self.has_own_producers(topic) {
            true => self.setup.topics[topic].producer.acks,
            false => Acks::All,
        }
    }

    /// Returns the effective `min.insync.replicas` of a topic, capped at its replication factor.
    fn min_replicas(&self, topic: TopicIndex) -> u8 {
        let topic = &self.setup.topics[topic];
        let min_insync = (topic.min_insync_replicas).unwrap_or(self.setup.broker.min_insync_replicas);
        min_insync.min(topic.replication_factor)
    }

    /// Returns the index of the least durable topic on the path to any database. The first one wins a tie.
    fn weakest_topic(&self) -> TopicIndex {
        // The criteria are compared in this order, the most important first.
        let strength = |index: &TopicIndex| {
            let replication_factor = self.setup.topics[*index].replication_factor;
            let waits_for_all = self.acks(*index) == Acks::All;
            (
                replication_factor > 1,
                waits_for_all,
                // With `min.insync.replicas=2`, a write already survives the loss of its leader.
                self.min_replicas(*index).min(2),
                replication_factor,
            )
        };
        let topics = self.on_all_paths(Self::topics_to).into_iter();
        topics.min_by_key(strength).unwrap_or_else(|| self.source())
    }

    /// Whether the records of a topic are counts.
    fn has_counts(&self, topic: TopicIndex) -> bool {
        self.setup.writers_of(topic).any(|group| {
            let inputs = self.setup.topics_of(group);
            self.setup.groups[group].application.stream.has_counts()
                || inputs.iter().any(|input| self.has_counts(*input))
        })
    }

    /// Whether the group that writes a database reads counts.
    fn gets_counts(&self, database: &ChallengeDatabase) -> bool {
        let inputs = self.writer_of(database).map(|group| self.setup.topics_of(group));
        inputs.into_iter().flatten().any(|topic| self.has_counts(topic))
    }
}

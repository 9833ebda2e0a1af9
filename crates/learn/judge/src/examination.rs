//! Schedules the runs that test a design, and collects their outcomes.

use super::{Design, Examiner, Objection, RequirementState, TestOutcome, TestRun};
use tiny_sort::stable::sort_by_key;

/// The test of one design against its challenge: the pending runs and the outcomes so far.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Examination {
    /// The design under test.
    pub design: Design,
    /// The risks that an interviewer would object to. `None` until they are set from [`Design::objections`].
    pub objections: Option<Vec<Objection>>,
    /// The outcomes so far, sorted by seed and fault scenario regardless of the order of arrival.
    pub(super) outcomes: Vec<TestOutcome>,
    pub(super) seeds: Vec<u64>,
    /// The runs that have not been given to an examiner yet.
    waiting: Vec<TestRun>,
    has_scheduled_follow_ups: bool,
}

impl Examination {
    /// Creates an examination that uses the challenge's seeds.
    #[must_use]
    pub fn new(design: Design) -> Self {
        Self::on_seeds(design.challenge.seeds.clone(), design)
    }

    /// Creates an examination that uses `seeds` instead of the challenge's.
    #[must_use]
    pub fn on_seeds(seeds: Vec<u64>, design: Design) -> Self {
        // Only the fault scenarios that some requirement names (`true`) decide whether the design passes.
        let fault_scenarios = fault_scenarios(&design, true);
        let runs = |seed: &u64| {
            fault_scenarios
                .iter()
                .map(|&fault_scenario| TestRun {
                    seed: *seed,
                    fault_scenario,
                })
                .collect::<Vec<_>>()
        };
        Self {
            waiting: seeds.iter().flat_map(runs).collect(),
            design,
            objections: None,
            outcomes: Vec::new(),
            seeds,
            has_scheduled_follow_ups: false,
        }
    }

    /// Returns the next run for an examiner whose last run had `last_seed`, or `None` if no run is pending.
    ///
    /// An examiner stays with its seed, whose fault-free beginning it has cached. Then it takes a seed that no other
    /// examiner has started, and finally helps the others. Once the design has passed, the runs for the follow-up
    /// questions are scheduled.
    pub fn next_run(&mut self, last_seed: Option<u64>) -> Option<TestRun> {
        if !self.has_scheduled_follow_ups && self.has_passed() {
            self.has_scheduled_follow_ups = true;
            let seed = *self.seeds.last()?;
            // The follow-up questions are about the fault scenarios that no requirement names (`false`).
            let follow_ups = fault_scenarios(&self.design, false).into_iter();
            self.waiting = follow_ups
                .map(|fault_scenario| TestRun { seed, fault_scenario })
                .collect();
        }

        if let Some(index) = self.waiting.iter().position(|run| Some(run.seed) == last_seed) {
            return Some(self.waiting.remove(index));
        }
        if self.waiting.is_empty() {
            return None;
        }
        // The first examiner starts with the first run. `max_by_key` below would pick the last of equal seeds.
        let is_first_run = self.waiting.len() == self.runs() && !self.has_scheduled_follow_ups;
        if is_first_run {
            return Some(self.waiting.remove(0));
        }

        // The seed with the most runs left is one that no worker has started, or else the one that most needs help.
        let runs_left = |seed| self.waiting.iter().filter(|run| run.seed == seed).count();
        let index = (0..self.waiting.len()).max_by_key(|index| runs_left(self.waiting[*index].seed))?;
        let run = self.waiting.remove(index);
        // Go on with this seed from its last fault scenario backwards, while the first examiner goes forwards. Each
        // fault scenario is then tried early. The runs of other seeds have the key `None`, and keep their order.
        sort_by_key(&mut self.waiting, |other| {
            (other.seed == run.seed).then_some(std::cmp::Reverse(other.fault_scenario))
        });
        Some(run)
    }

    /// Records the outcome of a run.
    pub fn add(&mut self, outcome: TestOutcome) {
        let index = self.outcomes.partition_point(|other| other.run < outcome.run);
        self.outcomes.insert(index, outcome);
    }

    /// Executes all runs on this thread, and finds the objections.
    ///
    /// # Errors
    /// Fails if [`Examiner::play`] fails.
    pub fn play(mut self) -> Result<Self, String> {
        let mut examiner = Examiner::new(self.design.clone());
        let mut seed = None;
        while let Some(run) = self.next_run(seed) {
            seed = Some(run.seed);
            self.add(examiner.play(run)?);
        }
        self.objections = Some(self.design.objections()?);
        Ok(self)
    }

    /// Executes only the runs needed for the verdicts, skipping a run if all its requirements are already decided.
    ///
    /// # Errors
    /// Fails if [`Examiner::play`] fails.
    pub fn decide(mut self) -> Result<Self, String> {
        let mut examiner = Examiner::new(self.design.clone());
        for run in std::mem::take(&mut self.waiting) {
            let verdicts = self.verdicts();
            let is_open = |(index, _): (usize, _)| verdicts[index].state == RequirementState::Open;
            if self.design.challenge.requirements_on(run.fault_scenario).any(is_open) {
                self.add(examiner.play(run)?);
            }
        }
        self.objections = Some(self.design.objections()?);
        Ok(self)
    }

    /// Returns the number of runs needed to test all requirements.
    #[must_use]
    pub fn runs(&self) -> usize {
        self.seeds.len() * fault_scenarios(&self.design, true).len()
    }

    /// Returns the number of finished runs that test a requirement.
    #[must_use]
    pub fn played(&self) -> usize {
        let is_for_requirements = |outcome: &&TestOutcome| outcome.findings.iter().any(|one| one.demand.is_some());
        self.outcomes.iter().filter(is_for_requirements).count()
    }

    /// Whether the design has passed without an objection.
    #[must_use]
    pub fn is_good(&self) -> bool {
        self.has_passed() && self.objections.as_ref().is_some_and(Vec::is_empty)
    }

    /// Whether all runs have finished, including those for the follow-up questions.
    #[must_use]
    pub fn is_over(&self) -> bool {
        let follow_ups = if self.has_passed() {
            fault_scenarios(&self.design, false).len()
        } else {
            0
        };
        self.outcomes.len() == self.runs() + follow_ups
    }
}

/// Returns the indexes of the fault scenarios that some requirement names, or, if `are_required` is false, of those
/// that none names.
pub(super) fn fault_scenarios(design: &Design, are_required: bool) -> Vec<usize> {
    let indexes = 0..design.challenge.fault_scenarios.len();
    let is_wanted = |index: &usize| design.challenge.requirements_on(*index).next().is_some() == are_required;
    indexes.filter(is_wanted).collect()
}

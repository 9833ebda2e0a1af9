//! The first part of a mock interview. The task starts short, and the candidate's questions uncover its requirements.

use partitura_engine::setup::Setting;
use partitura_lesson::challenge::{Challenge, FaultAction, FaultScenario, Requirement, RequirementTest, ViolationKind};
use serde::{Deserialize, Serialize};

partitura_format::table! {
    /// A clarifying question. `{}` is a placeholder for the challenge's word for a record. Browsers and links store
    /// the names of the variants.
    #[derive(Serialize, Deserialize)]
    pub enum Clarification {
        /// The question uncovers the requirements that are tested under increased load.
        Traffic = "How much traffic is there, and how does it peak?",
        /// The question uncovers nothing.
        Version = "Which version of Kafka do you run?",
        /// The question uncovers the limits on latency.
        Latency = "How soon must each {} arrive?",
        /// The question uncovers the requirements that are tested with a broker or a consumer that dies.
        Durability = "May we lose {}s when a machine dies?",
        /// The question uncovers nothing.
        Partitions = "How many partitions should I use?",
        /// The question uncovers the limits on duplicates.
        Duplicates = "Do duplicates matter?",
        /// The question uncovers the ordering requirements.
        Ordering = "Does the ordering matter?",
        /// The question uncovers nothing.
        Language = "Which language are the services written in?",
        /// The question uncovers the requirements that are tested with a sink that fails.
        Outage = "Can the sink fail, or be down?",
        /// The question uncovers the requirements that are tested with a poison pill.
        PoisonPill = "Can there be malformed {}s?",
        /// The question uncovers nothing.
        Dashboards = "Which tool do you use for dashboards?",
        /// The question uncovers the limit on the cost.
        Budget = "What may it cost?",
    }
}

impl Clarification {
    /// The maximum number of questions that a candidate may ask: exactly enough for those that can uncover a
    /// requirement.
    pub const MAX_ASKED: usize = 8;

    /// Returns the text of the question, using the challenge's word for a record.
    #[must_use]
    pub fn question(self, challenge: &Challenge) -> String {
        self.name().replace("{}", &challenge.record)
    }

    /// Whether the answer to this question reveals the requirement.
    #[must_use]
    pub fn uncovers(self, requirement: &Requirement, challenge: &Challenge) -> bool {
        // The only requirement that is not tested by runs is the cost.
        let RequirementTest::Played {
            fault_scenarios,
            limits,
            ..
        } = &requirement.test
        else {
            return self == Self::Budget;
        };

        let any_scenario = |is_wanted: &dyn Fn(&FaultScenario) -> bool| {
            fault_scenarios
                .iter()
                .any(|index| is_wanted(&challenge.fault_scenarios[*index]))
        };
        let changes_any = |settings: &[&Setting]| {
            let is_set = |action: &_| matches!(action, FaultAction::Set(setting, _) if settings.contains(setting));
            any_scenario(&|fault_scenario| fault_scenario.steps.iter().any(|step| is_set(&step.action)))
        };
        // A requirement is classified by the settings that its fault scenarios change, and the violations it limits.
        let is_outage = changes_any(&[Setting::DOWNSTREAM, Setting::FAILURE_PERCENT]);
        let is_peak = changes_any(&[Setting::RATE, Setting::KEYS, Setting::SERVICE_RATE]);
        let is_poison_pill = any_scenario(&FaultScenario::has_broken_record);
        let limits_any = |flaws: &[ViolationKind]| flaws.iter().any(|flaw| limits.contains_key(flaw));
        match self {
            Self::Traffic => is_peak,
            // A latency limit after an outage or a poison pill belongs to the question about that, unless there is a
            // peak, too.
            Self::Latency => limits_any(&[ViolationKind::Late]) && (is_peak || !is_outage && !is_poison_pill),
            // Every requirement limits lost records. It is about durability if it does not also limit duplicates or
            // latency.
            Self::Durability => {
                any_scenario(&FaultScenario::has_faults) && !limits_any(&[ViolationKind::Twice, ViolationKind::Late])
            }
            // Duplicates during an outage belong to the question about the outage.
            Self::Duplicates => limits_any(&[ViolationKind::Twice]) && !is_outage,
            Self::Ordering => limits_any(&[ViolationKind::OutOfOrder]),
            Self::Outage => is_outage,
            Self::PoisonPill => is_poison_pill,
            Self::Budget | Self::Version | Self::Partitions | Self::Language | Self::Dashboards => false,
        }
    }

    /// Returns the interviewer's spoken answer.
    #[must_use]
    pub fn answer(self, challenge: &Challenge) -> &str {
        let interviewer = &challenge.interviewer;
        match self {
            Self::Traffic => &interviewer.traffic,
            Self::Latency => &interviewer.latency,
            Self::Durability => &interviewer.durability,
            Self::Duplicates => &interviewer.duplicates,
            Self::Ordering => &interviewer.ordering,
            Self::Outage => &interviewer.outage,
            Self::PoisonPill => &interviewer.poison_pill,
            Self::Budget => &interviewer.budget,
            Self::Version => "A recent one. It shouldn't change your design.",
            Self::Partitions => "That's up to you.",
            Self::Language => "Whatever you like. It shouldn't change your design.",
            Self::Dashboards => "Let's not worry about that today.",
        }
    }
}

//! The first part of a mock interview. The task starts short, and the candidate's questions uncover its requirements.

use crate::plan_of;
use partitura_design::judge::{Design, requirement_terms};
use partitura_engine::setup::Setting;
use partitura_format::{grouped, joined};
use partitura_lesson::challenge::{Challenge, FaultAction, FaultScenario, Requirement, RequirementTest, ViolationKind};
use serde::{Deserialize, Serialize};

partitura_format::table! {
    /// A clarifying question, with the interviewer's answer if no requirement is about it. `{}` is a placeholder for
    /// the challenge's word for a record. Browsers and links store the names of the variants.
    #[derive(Serialize, Deserialize)]
    pub enum Clarification: [&'static str; 2] {
        /// The question uncovers the requirements that are tested under increased load.
        Traffic = ["How much traffic is there, and how does it peak?", "The traffic is steady."],
        /// The question uncovers nothing.
        Version = ["Which version of Kafka do you run?", "A current one. It does not change the design."],
        /// The question uncovers the limits on latency.
        Latency = ["How soon must each {} arrive?", "There is no limit on latency."],
        /// The question uncovers the requirements that are tested with a broker or a consumer that dies.
        Durability = ["May we lose {}s when a machine dies?", "No requirement is about that."],
        /// The question uncovers nothing.
        Partitions = ["How many partitions should I use?", "That is for you to decide."],
        /// The question uncovers the limits on duplicates.
        Duplicates = ["Do duplicates matter?", "No, a duplicate does no harm here."],
        /// The question uncovers the ordering requirements.
        Ordering = ["Does the ordering matter?", "No, any order will do."],
        /// The question uncovers nothing.
        Language = ["Which language are the services written in?", "Any that you like. It does not change the design."],
        /// The question uncovers the requirements that are tested with a sink that fails.
        Outage = ["Can the sink fail, or be down?", "You need not plan for that."],
        /// The question uncovers the requirements that are tested with a poison pill.
        PoisonPill = ["Can there be malformed {}s?", "You need not plan for that."],
        /// The question uncovers nothing.
        Dashboards = ["Which tool do you use for dashboards?", "That does not matter for this design."],
        /// The question uncovers the limit on the cost.
        Budget = ["What may it cost?", "There is no fixed budget."],
    }
}

impl Clarification {
    /// The maximum number of questions that a candidate may ask: exactly enough for those that can uncover a
    /// requirement.
    pub const MAX_ASKED: usize = 8;

    /// Returns the text of the question, using the challenge's word for a record.
    #[must_use]
    pub fn question(self, challenge: &Challenge) -> String {
        self.row()[0].replace("{}", &challenge.record)
    }

    /// Whether the answer to this question reveals the requirement.
    #[must_use]
    pub fn uncovers(self, requirement: &Requirement, challenge: &Challenge) -> bool {
        let RequirementTest::Played {
            fault_scenarios,
            limits,
            ..
        } = &requirement.test
        else {
            return self == Self::Budget;
        };
        let any = |is: &dyn Fn(&FaultScenario) -> bool| {
            fault_scenarios
                .iter()
                .any(|index| is(&challenge.fault_scenarios[*index]))
        };
        let sets = |settings: &[&Setting]| {
            let is_set = |action: &_| matches!(action, FaultAction::Set(setting, _) if settings.contains(setting));
            any(&|fault_scenario| fault_scenario.steps.iter().any(|step| is_set(&step.action)))
        };
        let is_outage = sets(&[Setting::DOWNSTREAM, Setting::FAILURE_PERCENT]);
        let is_peak = sets(&[Setting::RATE, Setting::KEYS, Setting::SERVICE_RATE]);
        let is_poison_pill = any(&FaultScenario::has_broken_record);
        let limits_any = |flaws: &[ViolationKind]| flaws.iter().any(|flaw| limits.contains_key(flaw));
        match self {
            Self::Traffic => is_peak,
            // After an outage or a poison pill, latency is only a part of the requirement.
            Self::Latency => limits_any(&[ViolationKind::Late]) && (is_peak || !is_outage && !is_poison_pill),
            Self::Durability => {
                any(&FaultScenario::has_faults) && !limits_any(&[ViolationKind::Twice, ViolationKind::Late])
            }
            Self::Duplicates => limits_any(&[ViolationKind::Twice]) && !is_outage,
            Self::Ordering => limits_any(&[ViolationKind::OutOfOrder]),
            Self::Outage => is_outage,
            Self::PoisonPill => is_poison_pill,
            Self::Budget | Self::Version | Self::Partitions | Self::Language | Self::Dashboards => false,
        }
    }

    /// Returns the interviewer's answer for the challenge `id`, as pairs of a statement and its details, which may be
    /// empty. Empty for an unknown id.
    #[must_use]
    pub fn answer(self, id: &str) -> Vec<(String, String)> {
        let Ok(design) = plan_of(id, "").and_then(|plan| Design::new(&plan)) else {
            return Vec::new();
        };
        let challenge = &design.challenge;
        let requirements = challenge
            .requirements
            .iter()
            .filter(|requirement| self.uncovers(requirement, challenge));
        let mut answer: Vec<_> = requirements
            .map(|requirement| (requirement.title.clone(), requirement_terms(challenge, requirement)))
            .collect();
        if answer.is_empty() {
            answer.push((self.row()[1].to_owned(), String::new()));
        }
        if self == Self::Traffic {
            let usual = format!(
                "Usually {} {}s come each second.",
                grouped(design.usual_rate()),
                challenge.record
            );
            answer.insert(0, (usual, String::new()));
        }
        answer
    }
}

/// Returns the task as the interviewer first states it: what each database needs, without any requirement.
#[must_use]
pub fn brief(challenge: &Challenge) -> String {
    let needs = challenge.databases.iter();
    let needs = needs.map(|database| {
        format!(
            "The sink “{}” needs {}.",
            database.name,
            database.needs.description(challenge)
        )
    });
    format!(
        "Design a Kafka pipeline for {}s. {}",
        challenge.record,
        joined(needs, " ")
    )
}

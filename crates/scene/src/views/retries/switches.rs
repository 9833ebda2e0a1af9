//! The controls of the *Retries* view: the injected failures and the failure policy.

use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::observe::ClusterView;
use partitura_engine::setup::Setting;
use partitura_lesson::BUILT_IN;
use partitura_run::Run;

/// The state of the controls for injected failures and the failure policy, at the top of the *Retries* view.
#[derive(Debug, Clone, PartialEq)]
pub struct FailureControls {
    /// The value of the setting `failure.policy`.
    pub policy: &'static str,
    /// What the policy does with a failed record.
    pub about: &'static str,
    /// Whether the policy ends in a dead-letter topic.
    pub has_dead_letters: bool,
    /// The setting that selects the poison records, which always fail, as written; `None` if there are none.
    pub poison: Option<String>,
    /// Percentage of attempts that fail at random.
    pub percent: u32,
    /// Whether the downstream service is down.
    pub is_down: bool,
    /// A value for `poison` that selects a record which is not produced yet.
    pub next_poison: Option<String>,
    /// Ids and titles of the lessons about failures.
    pub lessons: Vec<(&'static str, &'static str)>,
}

/// The failure policies, each as its name, its value and a description of what happens to a failed record.
pub const POLICIES: [(&str, FailurePolicy, &str); 6] = [
    (
        "stop",
        FailurePolicy::Stop,
        "The record is tried again and again, and blocks its partition.",
    ),
    ("skip", FailurePolicy::Skip, "The record is skipped, and lost."),
    (
        "in-place",
        FailurePolicy::InPlace,
        "The record is retried after each backoff. All records behind it wait.",
    ),
    (
        "seek-back",
        FailurePolicy::SeekBack,
        "Like in-place, but the consumer polls between the attempts.",
    ),
    (
        "spring-default",
        FailurePolicy::SpringDefault,
        "Spring with nothing configured: 10 attempts, then the record is skipped.",
    ),
    (
        "retry-topics",
        FailurePolicy::RetryTopics,
        "The record goes to a retry topic for each backoff. Later records overtake it.",
    ),
];

/// The description of retry topics with `retry.keep.order`.
const ORDERED_RETRIES: &str = "The record goes to a retry topic for each backoff. Later records of its key follow it.";

/// The description of skipping in a Kafka Streams application that has a DLQ.
const STREAM_DLQ: &str = "Kafka Streams writes the record to its DLQ, and skips it.";

/// Lessons about this view.
const LESSONS: [(&str, &str); 3] = [
    ("poison-record", "The poison pill"),
    ("retry-topics", "Retry topics and the dead-letter queue"),
    ("retries-in-order", "Retries that keep order"),
];

impl FailureControls {
    /// Reads the settings as they are at this moment of the run.
    pub fn from_run(run: &Run, view: &ClusterView) -> Self {
        let application = &run.focus().group().application;
        let policy = POLICIES.iter().find(|(_, policy, _)| *policy == application.policy);
        let poison = run.value(Setting::POISON);
        Self {
            policy: policy.map_or("", |(name, ..)| name),
            about: match policy {
                Some((_, FailurePolicy::RetryTopics, _)) if application.keep_order => ORDERED_RETRIES,
                Some((_, FailurePolicy::Skip, _)) if application.stream_dlq().is_some() => STREAM_DLQ,
                Some((.., about)) => about,
                None => "",
            },
            has_dead_letters: application.has_dead_letters(),
            poison: (poison != "none" && !poison.is_empty()).then_some(poison),
            percent: run.value(Setting::FAILURE_PERCENT).parse().unwrap_or(0),
            is_down: run.value(Setting::DOWNSTREAM) == "down",
            next_poison: next_poison(view),
            lessons: LESSONS
                .into_iter()
                .filter(|(id, _)| BUILT_IN.iter().any(|(built_in, _)| built_in == id))
                .collect(),
        }
    }

    /// Whether nothing makes records fail.
    pub fn is_calm(&self) -> bool {
        self.poison.is_none() && self.percent == 0 && !self.is_down
    }
}

/// Returns a `poison` value for an offset just past the log end of the busiest partition: `offset:1:53`.
fn next_poison(view: &ClusterView) -> Option<String> {
    let busiest = view.partitions.iter().max_by_key(|partition| partition.sent)?;
    let leader = view
        .replicas
        .iter()
        .find(|replica| replica.partition == busiest.index && Some(replica.broker) == busiest.leader)?;
    Some(format!("offset:{}:{}", busiest.index, leader.log_end + 3))
}

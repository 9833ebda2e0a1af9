//! Diagnoses why a consumer group lags, and where the load is uneven. Works from one or two snapshots of the group's
//! offsets, without a simulated run.

mod commits;
mod hot;
mod leaders;
mod past_the_end;
mod rebalance;
mod retry_delay;
mod root_cause;
mod slow;
mod standstill;

pub(crate) use leaders::{most_led, topics_with_leaders};
pub use root_cause::RootCause;

use crate::load::GroupLoad;
use crate::phrases::{and_list, count};
use crate::state::ClusterState;
use partitura_format::for_count;
use root_cause::Explanation;
use serde::Serialize;

/// The smallest lag, in records, that counts in a single offset snapshot. Less may just be the records since the last
/// commit.
const NOTABLE_LAG: u64 = 1_000;

/// A finding about consumer lag or uneven load, derived from a group's offsets or from the partition leaders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[allow(missing_docs)] // Plain data.
pub struct Diagnosis {
    pub cause: Cause,
    /// The severity of the diagnosis.
    pub health: Health,
    /// The name of the consumer group. `None` for a diagnosis about leaders.
    pub group: Option<String>,
    /// The name of the topic. Empty if the diagnosis is about all topics, or if no offsets of the group are known.
    pub topic: String,
    /// The indexes of the affected partitions.
    pub partitions: Vec<u32>,
    /// The diagnosis in sentences, with its numbers.
    pub text: String,
    /// The root causes that fit the readings, the most likely first. Empty if the diagnosis names none.
    pub root_causes: Vec<RootCause>,
    /// A caveat for the user: what the pasted text cannot show, and how to find it out.
    pub doubt: String,
}

/// The severity of a finding about the cluster's current state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Health {
    /// Something does not work.
    Broken,
    /// Something works badly, or a single offset snapshot suggests that it does not work.
    Warning,
    /// All is well.
    Well,
    /// Something is worth knowing.
    Note,
}

/// The kind of a [`Diagnosis`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// A partition gets far more records than the others.
    HotPartition,
    /// The group's members process records more slowly than they are produced.
    TooSlow,
    /// A member falls behind because it has more partitions than others.
    UnevenMembers,
    /// A member falls behind at a load that another member can handle.
    SlowMember,
    /// The group commits nothing in some partitions.
    StuckPartition,
    /// The group commits nothing in the topic.
    NotReading,
    /// The group has no committed offset in partitions that it reads.
    NoCommits,
    /// A committed offset is lower in the second reading.
    CommitWentBack,
    /// The group lags, and its members have changed between the readings.
    Rebalances,
    /// The records of a retry topic are not due yet.
    RetryDelay,
    /// Committed offsets are past the end of the log.
    NegativeLag,
    /// Some members have no partition.
    IdleConsumers,
    /// The lag shrinks.
    CatchingUp,
    /// The readings show a lag, but not its cause.
    UnexplainedLag,
    /// One broker leads far more than its share.
    UnevenLeaders,
}

impl Diagnosis {
    /// Returns all diagnoses, the most severe first. Those of equal severity keep the order of `groups`.
    pub(crate) fn all(state: &ClusterState, groups: &[GroupLoad], has_keys: bool) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for load in groups {
            for mut diagnosis in of_group(load) {
                if diagnosis.cause == Cause::HotPartition && diagnosis.health != Health::Note && !has_keys {
                    diagnosis.doubt += " Paste the topic's keys to tell them apart.";
                }
                // Skip duplicates: idle members recur for each topic of a group, and a hot partition for each group
                // that keeps up.
                let keeps_up = diagnosis.health != Health::Broken && load.lag() < Some(NOTABLE_LAG);
                let is_repeated = |known: &Self| match diagnosis.cause {
                    cause if cause != known.cause => false,
                    Cause::IdleConsumers => known.group == diagnosis.group,
                    Cause::HotPartition => {
                        keeps_up && known.topic == diagnosis.topic && known.health <= diagnosis.health
                    }
                    _ => false,
                };
                if !all.iter().any(is_repeated) {
                    all.push(diagnosis);
                }
            }
        }
        all.extend(leaders::uneven(state));
        tiny_sort::stable::sort_by_key(&mut all, |diagnosis| diagnosis.health);
        all
    }

    fn new(cause: Cause, health: Health, load: &GroupLoad, partitions: Vec<u32>, text: String) -> Self {
        Self {
            cause,
            health,
            group: Some(load.group.clone()),
            topic: load.topic.clone(),
            partitions,
            text,
            root_causes: Vec::new(),
            doubt: String::new(),
        }
    }

    fn with_doubt(self, doubt: &str) -> Self {
        Self {
            doubt: doubt.to_owned(),
            ..self
        }
    }

    fn explained(self, explanation: &Explanation) -> Self {
        Self {
            root_causes: explanation.causes.to_vec(),
            doubt: explanation.text(),
            ..self
        }
    }

    /// The heading of the diagnosis, such as `A hot partition: billing, parcels`.
    pub fn title(&self) -> String {
        let name = match self.cause {
            Cause::HotPartition => "A hot partition",
            Cause::TooSlow => "A group that is too slow",
            Cause::UnevenMembers => "A member with more partitions",
            Cause::SlowMember => "A slow member",
            Cause::StuckPartition if self.health == Health::Warning => "A partition that may be stuck",
            Cause::StuckPartition => "A stuck partition",
            Cause::NotReading => "A group that shows no progress",
            Cause::NoCommits => "No committed offsets",
            Cause::CommitWentBack => "A commit that moved backwards",
            Cause::Rebalances => "A group that rebalances",
            Cause::RetryDelay => "Retries that wait for their delay",
            Cause::NegativeLag => "A negative lag",
            Cause::IdleConsumers => "Idle consumers",
            Cause::CatchingUp => "A lag that shrinks",
            Cause::UnexplainedLag => "A large lag",
            Cause::UnevenLeaders => "Leaders on one broker",
        };
        let names = self.group.iter().chain([&self.topic]).filter(|name| !name.is_empty());
        let names = partitura_format::joined(names, ", ");
        format!("{name}{}{names}", if names.is_empty() { "" } else { ": " })
    }

    /// Returns the title and the link (without `#`) of the lesson that explains the cause, if there is one.
    pub fn lesson(&self) -> Option<(&'static str, &'static str)> {
        match self.cause {
            Cause::HotPartition => Some(("A hot key, and its salt", "v1;scenario=celebrity-ad")),
            Cause::StuckPartition => Some(("The poison pill", "v1;scenario=poison-record")),
            Cause::RetryDelay => Some(("Retry topics and the dead-letter queue", "v1;scenario=retry-topics")),
            _ => None,
        }
    }
}

fn of_group(load: &GroupLoad) -> Vec<Diagnosis> {
    let mut found: Vec<Diagnosis> = standstill::of(load).into_iter().chain(commits::missing(load)).collect();
    if let Some(rates) = &load.rates {
        let hot = hot::by_rates(load, rates);
        let slow = slow::by_rates(load, rates, hot.as_ref().map_or(&[], |hot| &hot.partitions));
        found.extend(hot.into_iter().chain(slow));
    }
    let shows_speed = load.rates.as_ref().is_some_and(|rates| !rates.members.is_empty());
    if found.is_empty() && !shows_speed {
        found = of_one_reading(load);
    }

    retry_delay::explain(&mut found, load);
    rebalance::explain(&mut found, load);

    found.extend(commits::backwards(load));
    found.extend(past_the_end::of(load));
    found.extend(idle(load));
    found
}

fn of_one_reading(load: &GroupLoad) -> Vec<Diagnosis> {
    let hot = hot::by_end_offsets(load);
    let has_the_lag = |hot: &Diagnosis| load.worst().is_some_and(|(index, _)| hot.partitions.contains(&index));
    let lag = match &hot {
        Some(hot) if hot.health != Health::Note => None,
        Some(hot) if has_the_lag(hot) => slow::by_lag(load),
        _ => standstill::suspected(load).or_else(|| slow::by_lag(load)),
    };
    hot.into_iter().chain(lag).collect()
}

fn idle(load: &GroupLoad) -> Option<Diagnosis> {
    let members = load.members? as usize;
    let idle = load.idle_members as usize;
    let text = format!(
        "The group {} has idle consumers: {idle} of its {} {} no partition. A partition has only one owner, so more \
         consumers add no speed.",
        load.label(),
        count(members, "member"),
        for_count(idle, "has", "have"),
    );
    let doubt = "The paste does not show whether they are meant as a reserve. If not, stop them, or add partitions.";
    (idle > 0).then(|| Diagnosis::new(Cause::IdleConsumers, Health::Warning, load, Vec::new(), text).with_doubt(doubt))
}

/// Formats partition indexes as `partition 3` or `partitions 1 and 3`.
pub(crate) fn partitions(indexes: &[u32]) -> String {
    format!(
        "{} {}",
        for_count(indexes.len(), "partition", "partitions"),
        and_list(indexes)
    )
}

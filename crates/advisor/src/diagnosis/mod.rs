//! Why a group lags, and where the load is uneven. It is read from one or two readings, and needs no run.

mod hot;
mod leaders;
mod past_the_end;
mod retry_delay;
mod slow;
mod standstill;

pub(crate) use leaders::{most_led, topics_with_leaders};

use crate::load::GroupLoad;
use crate::state::ClusterState;
use crate::words::{and_list, count};
use partitura_format::for_count;
use serde::Serialize;

/// In one reading, a smaller lag can be the records since the last commit.
const NOTABLE_LAG: u64 = 1_000;

/// One thing that the offsets or the leaders show.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Diagnosis {
    /// The kind of the diagnosis.
    pub cause: Cause,
    /// How bad it is.
    pub health: Health,
    /// The name of the group. Leaders have none.
    pub group: Option<String>,
    /// The name of the topic. It is empty if it is about all topics, or if no offsets of the group are known.
    pub topic: String,
    /// The partitions that it is about.
    pub partitions: Vec<u32>,
    /// The diagnosis in sentences, with its numbers.
    pub text: String,
    /// What the paste cannot tell, and what would tell it.
    pub doubt: String,
}

/// How bad something is that is so now.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Health {
    /// Something does not work.
    Broken,
    /// Something works badly, or one reading suggests that it does not work.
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
    /// The members process fewer records than come.
    TooSlow,
    /// A member falls behind because it has more partitions than others.
    UnevenMembers,
    /// A member falls behind with a load that another one manages.
    SlowMember,
    /// The group commits nothing in some partitions.
    StuckPartition,
    /// The group commits nothing in the topic.
    NotReading,
    /// The records of a retry topic are not due yet.
    RetryDelay,
    /// Committed offsets are past the end of the log.
    NegativeLag,
    /// Some members have no partition.
    IdleConsumers,
    /// The lag shrinks.
    CatchingUp,
    /// One reading has a lag, and does not show why.
    UnexplainedLag,
    /// One broker leads far more than its share.
    UnevenLeaders,
}

impl Diagnosis {
    /// All diagnoses, the worst first. Equal ones keep the order of the groups.
    pub(crate) fn all(state: &ClusterState, groups: &[GroupLoad], has_keys: bool) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for load in groups {
            for mut diagnosis in of_group(load) {
                if diagnosis.cause == Cause::HotPartition && diagnosis.health != Health::Note && !has_keys {
                    diagnosis.doubt += " Paste the topic's keys to learn that.";
                }
                // Idle members are the same in each topic, and a hot partition for each group that keeps up.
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

    fn new(cause: Cause, health: Health, load: &GroupLoad, partitions: Vec<u32>, text: String, doubt: &str) -> Self {
        Self {
            cause,
            health,
            group: Some(load.group.clone()),
            topic: load.topic.clone(),
            partitions,
            text,
            doubt: doubt.to_owned(),
        }
    }

    /// `A hot partition: billing, parcels`
    pub fn title(&self) -> String {
        let name = match self.cause {
            Cause::HotPartition => "A hot partition",
            Cause::TooSlow => "A group that is too slow",
            Cause::UnevenMembers => "A member with more partitions",
            Cause::SlowMember => "A slow member",
            Cause::StuckPartition if self.health == Health::Warning => "A partition that may be stuck",
            Cause::StuckPartition => "A stuck partition",
            Cause::NotReading => "A group that reads no more",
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

    /// The title of the lesson that explains it, and its link without `#`.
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
    let standstill = standstill::of(load).map(|found| retry_delay::explain(found, load));
    let reads = standstill
        .as_ref()
        .is_none_or(|found| found.cause == Cause::StuckPartition);
    let mut found = Vec::from_iter(standstill);
    match load.rates.as_ref().filter(|rates| !rates.members.is_empty()) {
        _ if !reads => {}
        Some(rates) => {
            let hot = hot::by_rates(load, rates);
            let slow = slow::by_rates(load, rates, hot.as_ref().map_or(&[], |hot| &hot.partitions));
            found.extend(hot.into_iter().chain(slow));
        }
        None if found.is_empty() => {
            let hot = hot::by_end_offsets(load);
            let has_the_lag = |hot: &Diagnosis| load.worst().is_some_and(|(index, _)| hot.partitions.contains(&index));
            let lag = match &hot {
                Some(hot) if hot.health != Health::Note => None,
                Some(hot) if has_the_lag(hot) => slow::by_lag(load),
                _ => standstill::suspected(load).or_else(|| slow::by_lag(load)),
            };
            found.extend(hot.into_iter().chain(lag));
        }
        None => {}
    }
    found.extend(past_the_end::of(load));
    found.extend(idle(load));
    found
}

fn idle(load: &GroupLoad) -> Option<Diagnosis> {
    let (members, idle) = (load.members? as usize, load.idle_members as usize);
    let text = format!(
        "The group {} has idle consumers: {idle} of its {} {} no partition. A partition has only one owner, so more \
         consumers add no speed.",
        load.label(),
        count(members, "member"),
        for_count(idle, "has", "have"),
    );
    let doubt = "The paste does not show whether they are meant as a reserve. If not, stop them, or add partitions.";
    (idle > 0).then(|| Diagnosis::new(Cause::IdleConsumers, Health::Warning, load, Vec::new(), text, doubt))
}

/// `partition 3`, `partitions 1 and 3`
fn partitions(indexes: &[u32]) -> String {
    format!(
        "{} {}",
        for_count(indexes.len(), "partition", "partitions"),
        and_list(indexes)
    )
}

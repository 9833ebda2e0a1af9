//! The second part of a mock interview: one back-of-the-envelope estimate, from the metrics of its challenge.

use crate::{MockInterview, best_design};
use partitura_engine::base::GroupIndex;
use partitura_engine::setup::GroupSetup;
use partitura_format::{four_digits_rounded, grouped, time_exact};
use partitura_judge::{Design, MAX_UTILIZATION_PERCENT};
use partitura_lesson::challenge::{Challenge, Requirement, RequirementTest};
use std::ops::RangeInclusive;

/// Kafka's default retention, and the usual replication factor.
const RETENTION_DAYS: u64 = 7;
const REPLICATION_FACTOR: u64 = 3;
const SECONDS_PER_DAY: u64 = 86_400;

/// A back-of-the-envelope estimation question in a mock interview.
#[derive(Debug, Clone, PartialEq)]
pub struct Estimate {
    /// The question that the interviewer asks.
    pub question: &'static str,
    /// All metrics that the answer depends on, in sentences.
    pub facts: String,
    /// The unit of the answer.
    pub unit: &'static str,
    /// The answers that count as right.
    pub range: RangeInclusive<f64>,
    /// The calculation and the range, in sentences.
    pub arithmetic: String,
}

impl Estimate {
    /// Returns the estimation question that the interview's seed picks. `None` for an unknown challenge, or without a
    /// seed.
    #[must_use]
    pub fn of(interview: &MockInterview) -> Option<Self> {
        let design = best_design(&interview.challenge).ok()?;
        Some(match interview.seed? % 3 {
            0 if let Some(estimate) = Self::consumers(&design) => estimate,
            0 | 1 => Self::disk(&design),
            _ => Self::throughput(&design),
        })
    }

    /// Whether a typed answer is a number in the range.
    #[must_use]
    pub fn accepts(&self, answer: &str) -> bool {
        answer.trim().parse().is_ok_and(|number| self.range.contains(&number))
    }

    /// Creates the question of how many consumers the slowest group of the `best` design needs. It asks about the peak
    /// if the budget pays for that, and else about the average. `None` if it pays for neither.
    fn consumers(best: &Design) -> Option<Self> {
        let (index, group) = slowest_group(best)?;
        let work_us = group.record_us();
        // The most consumers that the budget pays for.
        let affordable = (1..=u8::MAX)
            .take_while(|count| is_in_budget(best, index, *count))
            .last()?;
        let busy_consumers = |rate: u64| (rate * work_us) as f64 / 1e6;
        let rates = [("At the peak", best.peak_rate()), ("On average", best.usual_rate())];
        // The consumers that keep the usual utilization within its limit. With fewer, the interviewer would object.
        let with_headroom = busy_consumers(best.usual_rate()) * 100.0 / MAX_UTILIZATION_PERCENT as f64;
        let needed = |rate: u64| busy_consumers(rate).max(with_headroom).ceil().max(1.0);
        let (when, rate) = rates.into_iter().find(|(_, rate)| needed(*rate) <= affordable.into())?;
        // Any answer up to about twice the need is right, as long as the budget pays for it.
        let min = needed(rate);
        let max = (2.0 * min + 1.0).min(affordable.into());

        let record = &best.challenge.record;
        let task = match &*group.downstream.name {
            "" => "count one in a stream step".to_owned(),
            sink => format!("write one to “{sink}”"),
        };
        let sensible = match min < max {
            true => format!("{min} to {max} leave headroom on a normal day, and fit the budget."),
            false => format!("So it takes {min}, and the budget pays for no more."),
        };
        let fewer = match f64::from(group.consumers) < min {
            true => format!(
                " A design can do with {}, because the task allows some lag.",
                group.consumers
            ),
            false => String::new(),
        };
        let work = time_exact(work_us);
        let busy = four_digits_rounded(busy_consumers(rate));
        let rate = grouped(rate);
        Some(Self {
            question: "How many consumers, and so how many partitions, keep this free of lag?",
            facts: format!(
                "{when}, {rate} {record}s come each second. A consumer needs {work} to {task}. Assume that they spread \
                 evenly."
            ),
            unit: "consumers",
            range: min..=max,
            arithmetic: format!(
                "{rate} a second × {work} keep {busy} consumers busy. Each consumer needs its own partition. \
                 {sensible}{fewer}"
            ),
        })
    }

    /// Creates the question of how much disk the topic needs at its average rate.
    fn disk(design: &Design) -> Self {
        let rate = design.usual_rate();
        let bytes = record_bytes(design);
        let gigabytes = (rate * bytes * RETENTION_DAYS * SECONDS_PER_DAY * REPLICATION_FACTOR) as f64 / 1e9;
        let rate = grouped(rate);
        Self::within_a_factor_of_two(
            "How much disk does the topic need, on all brokers together?",
            format!(
                "On average, {rate} records of {bytes} bytes come each second. The retention is {RETENTION_DAYS} \
                 days, and the replication factor is {REPLICATION_FACTOR}. Assume no compression."
            ),
            &format!(
                "{rate} a second × {bytes} bytes × {} s × {RETENTION_DAYS} days × {REPLICATION_FACTOR} replicas",
                grouped(SECONDS_PER_DAY)
            ),
            (gigabytes, "GB"),
        )
    }

    /// Creates the question of the peak write throughput, with replication.
    fn throughput(design: &Design) -> Self {
        let peak = design.peak_rate();
        let bytes = record_bytes(design);
        let kilobytes = (peak * bytes * REPLICATION_FACTOR) as f64 / 1e3;
        let peak = grouped(peak);
        Self::within_a_factor_of_two(
            "What is the peak write throughput, on all brokers together?",
            format!(
                "At the peak, {peak} records of {bytes} bytes come each second. The replication factor is \
                 {REPLICATION_FACTOR}. Assume no compression."
            ),
            &format!("{peak} a second × {bytes} bytes × {REPLICATION_FACTOR} replicas"),
            (kilobytes, "kB/s"),
        )
    }

    /// Creates a question that accepts answers within a factor of two of `exact`. This forgives rounding, but not a
    /// forgotten replication factor. `product` spells out the multiplication that gives `exact`.
    fn within_a_factor_of_two(
        question: &'static str,
        facts: String,
        product: &str,
        (exact, unit): (f64, &'static str),
    ) -> Self {
        let range = exact / 2.0..=exact * 2.0;
        let [exact, min, max] = [exact, *range.start(), *range.end()].map(four_digits_rounded);
        Self {
            question,
            facts,
            unit,
            range,
            arithmetic: format!("{product} = {exact} {unit}. Anything from {min} to {max} is close enough."),
        }
    }
}

fn record_bytes(design: &Design) -> u64 {
    let source = Challenge::source_topic(&design.setup);
    design.setup.topics[source].workload.value_bytes.into()
}

/// Returns the group that needs longest for each record of the source topic.
fn slowest_group(design: &Design) -> Option<(GroupIndex, &GroupSetup)> {
    let setup = &design.setup;
    let reads_source = |(index, _): &(GroupIndex, _)| setup.topics_of(*index)[0] == Challenge::source_topic(setup);
    let groups = setup.indexed_groups().filter(reads_source);
    groups.max_by_key(|(_, group)| group.record_us())
}

/// Whether a design stays within its budget if the group has that many consumers, each with a partition.
fn is_in_budget(design: &Design, group: GroupIndex, consumers: u8) -> bool {
    let mut design = design.clone();
    let source = Challenge::source_topic(&design.setup);
    let partitions = &mut design.setup.topics[source].partitions;
    *partitions = (*partitions).max(consumers.into());
    design.setup.groups[group].consumers = consumers;

    let total = design.cost().total;
    let is_over = |one: &Requirement| matches!(one.test, RequirementTest::Cost(budget) if total > budget);
    !design.challenge.requirements.iter().any(is_over)
}

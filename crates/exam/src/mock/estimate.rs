//! The second part of a mock interview: one back-of-the-envelope estimate, from the metrics of its challenge.

use crate::{MockInterview, plan_of};
use partitura_format::{four_digits_rounded, grouped, time_exact};
use partitura_judge::Design;
use partitura_lesson::challenge::{Challenge, ChallengeDatabase, DatabaseNeed};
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
        let design = Design::new(&plan_of(&interview.challenge, "").ok()?).ok()?;
        Some(match interview.seed? % 3 {
            0 => Self::consumers(&design),
            1 => Self::disk(&design),
            _ => Self::throughput(&design),
        })
    }

    /// Whether a typed answer is a number in the range.
    #[must_use]
    pub fn accepts(&self, answer: &str) -> bool {
        answer.trim().parse().is_ok_and(|number| self.range.contains(&number))
    }

    fn consumers(design: &Design) -> Self {
        let peak = design.peak_rate();
        let record = &design.challenge.record;
        let work_us = slowest_work_us(&design.challenge);
        let busy = (peak * work_us) as f64 / 1e6;
        let min = busy.ceil().max(1.0);
        let max = 2.0 * min + 1.0;
        let peak = grouped(peak);
        let work = time_exact(work_us);
        Self {
            question: "How many consumers, and so how many partitions, keep up at the peak?",
            facts: format!(
                "At the peak, {peak} {record}s come each second. A consumer needs {work} for each. Assume that they \
                 spread evenly."
            ),
            unit: "consumers",
            range: min..=max,
            arithmetic: format!(
                "{peak} a second × {work} keep {} consumers busy. Each consumer needs its own partition. With headroom, \
                 {min} to {max} are sensible.",
                four_digits_rounded(busy)
            ),
        }
    }

    fn disk(design: &Design) -> Self {
        let rate = design.usual_rate();
        let bytes = record_bytes(design);
        let gigabytes = (rate * bytes * RETENTION_DAYS * SECONDS_PER_DAY * REPLICATION_FACTOR) as f64 / 1e9;
        let rate = grouped(rate);
        let record = &design.challenge.record;
        Self::within_a_factor_of_two(
            "How much disk does the topic need, on all brokers together?",
            format!(
                "On average, {rate} {record}s of {bytes} bytes come each second. The retention is {RETENTION_DAYS} \
                 days, and the replication factor is {REPLICATION_FACTOR}. Assume no compression."
            ),
            &format!(
                "{rate} a second × {bytes} bytes × {} s × {RETENTION_DAYS} days × {REPLICATION_FACTOR} replicas",
                grouped(SECONDS_PER_DAY)
            ),
            (gigabytes, "GB"),
        )
    }

    fn throughput(design: &Design) -> Self {
        let peak = design.peak_rate();
        let bytes = record_bytes(design);
        let kilobytes = (peak * bytes * REPLICATION_FACTOR) as f64 / 1e3;
        let peak = grouped(peak);
        let record = &design.challenge.record;
        Self::within_a_factor_of_two(
            "What is the peak write throughput, on all brokers together?",
            format!(
                "At the peak, {peak} {record}s of {bytes} bytes come each second. The replication factor is \
                 {REPLICATION_FACTOR}. Assume no compression."
            ),
            &format!("{peak} a second × {bytes} bytes × {REPLICATION_FACTOR} replicas"),
            (kilobytes, "kB/s"),
        )
    }

    /// Creates a question that accepts answers within a factor of two of `exact`. This forgives rounding, but not a
    /// forgotten replication factor.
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

/// Returns the longest processing time per record, of a stream step or a database write. A database of final counts is
/// left out, because it does not see each record.
fn slowest_work_us(challenge: &Challenge) -> u64 {
    let gets_each = |database: &&ChallengeDatabase| !matches!(database.needs, DatabaseNeed::FinalCounts(_));
    let writes = challenge
        .databases
        .iter()
        .filter(gets_each)
        .map(|database| database.write_us);
    writes.fold(challenge.step_us, u64::max)
}

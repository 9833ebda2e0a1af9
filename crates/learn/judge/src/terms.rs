//! Describes the conditions of a challenge in text, before anything is simulated.

use super::dollars;
use partitura_format::{capitalised, grouped, time_exact};
use partitura_lesson::challenge::{Challenge, Requirement, RequirementTest, ViolationKind};

/// Describes the fault scenarios and limits of a requirement: `One ad goes viral. None missing, at most 3 s late.` For
/// a cost requirement, lists the prices.
#[must_use]
pub fn requirement_terms(challenge: &Challenge, requirement: &Requirement) -> String {
    let RequirementTest::Played {
        fault_scenarios,
        limits,
        ..
    } = &requirement.test
    else {
        let prices = challenge.prices;
        let [broker, consumer, worker, replica] =
            [prices.broker, prices.consumer, prices.worker, prices.replica].map(dollars);
        return format!(
            "A broker costs {broker}, a consumer {consumer}, an extra worker thread {worker}, and a replica of a \
             partition {replica}."
        );
    };
    let has_broken = fault_scenarios
        .iter()
        .any(|index| challenge.fault_scenarios[*index].has_broken_record());
    let limit = |(flaw, limit): (&ViolationKind, &u64)| {
        let word = match flaw {
            ViolationKind::Late => return Some(format!("at most {} late", time_exact(*limit))),
            // Every requirement limits invented and discarded records. The first limit goes without saying, and the
            // second matters only if there is a poison pill to discard.
            ViolationKind::Invented => return None,
            ViolationKind::Discarded if !has_broken => return None,
            ViolationKind::Lost => "missing",
            ViolationKind::Twice => "twice",
            ViolationKind::OutOfOrder => "out of order",
            ViolationKind::Discarded => "thrown away",
        };
        Some(match limit {
            0 => format!("none {word}"),
            _ => format!("at most {} {word}", grouped(*limit)),
        })
    };
    let fault_scenarios: Vec<&str> = fault_scenarios
        .iter()
        .map(|index| &*challenge.fault_scenarios[*index].title)
        .collect();
    let limits: Vec<String> = limits.iter().filter_map(limit).collect();
    format!("{}. {}.", fault_scenarios.join(". "), capitalised(&limits.join(", ")))
}

/// Describes the conditions that no design can change: processing times, the capacity of a broker, and the length of
/// faults.
#[must_use]
pub fn given_terms(challenge: &Challenge) -> Vec<String> {
    let databases = challenge.databases.iter().map(|database| {
        let name = &database.name;
        let needs = database.needs.description(challenge);
        let write = time_exact(database.write_us);
        let dedup = match database.dedup_us {
            0 => String::new(),
            dedup_us => format!(", and {} more if it looks for duplicates", time_exact(dedup_us)),
        };
        let batch = match database.round_trip_us {
            0 => "A batch saves no time.".to_owned(),
            round_trip_us => format!(
                "{} of that are the round trip, which a batch shares.",
                time_exact(round_trip_us)
            ),
        };
        format!("{name} needs {needs}. A write takes a consumer {write}{dedup}. {batch}")
    });
    let restart = "A consumer that crashes starts again after 2 s. An outage can last half as long again.".to_owned();
    databases.chain(capacity_terms(challenge)).chain([restart]).collect()
}

/// Describes the capacity of a stream step and of a broker.
pub(super) fn capacity_terms(challenge: &Challenge) -> impl Iterator<Item = String> {
    let step = format!(
        "Any other step takes {} for each record.",
        time_exact(challenge.step_us)
    );
    let broker = (challenge.broker_records_per_s > 0).then(|| {
        let limit = grouped(challenge.broker_records_per_s);
        format!("A broker stores up to {limit} records a second. Each replica counts, and each commit.")
    });
    [step].into_iter().chain(broker)
}

//! The cost of the failure policy in this run, and the runs with other policies to compare it with.

use super::blocked::BlockingRow;
use crate::panel::result::Trial;
use partitura_engine::apps::application::{ConsumerRole, FailurePolicy};
use partitura_engine::observe::{Measure, Readings, RetriesView};
use partitura_engine::setup::Setting;
use partitura_engine::trace::DeliveryOutcome;
use partitura_format::{grouped, seconds_down};
use partitura_run::Run;

/// One metric for the cost of a failure policy.
#[derive(Debug, Clone, PartialEq)]
pub struct Cost {
    /// A short id for tests.
    pub id: &'static str,
    /// The label of the metric.
    pub name: &'static str,
    /// A short explanation of what is counted.
    pub about: String,
    /// The value of the metric.
    pub count: u64,
}

/// Returns the costs of the failure policy in `run` so far.
#[must_use]
pub fn costs(run: &Run, retries: &RetriesView, blocked: &[BlockingRow]) -> Vec<Cost> {
    let world = run.focus();
    let tally = &run.projections().retries;
    let counters = &retries.counters;
    let mut readings = Readings::new(world);
    let [out_of_order, repeated, ignored, skipped, lost] = [
        Measure::OUT_OF_ORDER,
        Measure::EFFECTS_REPEATED,
        Measure::EFFECTS_IGNORED,
        Measure::SKIPPED,
        Measure::LOST_IN_RETRY,
    ]
    .map(|measure| readings.value(measure, None));

    let waiting: u64 = blocked.iter().map(|row| row.behind).sum();
    let blocking = blocked.iter().filter(|row| row.behind > 0);
    let blocked_us = blocking.map(|row| run.now().saturating_sub(row.since_us)).max();
    let waited_text = match tally.longest_wait_us().max(blocked_us.unwrap_or(0)) {
        0 => "behind a failed record (head-of-line blocking)".to_owned(),
        us => format!("behind a failed record, {} at most", seconds_down(us)),
    };

    let mut written = counters.sent_to_retry + counters.sent_to_dead_letters + counters.redriven;
    if world.group().application.stream_dlq().is_some() {
        written += world.dead_letters();
    }

    let mut costs = Vec::new();
    let mut add = |id, name, about: &str, count| {
        let about = about.to_owned();
        costs.push(Cost { id, name, about, count });
    };
    add("waited", "waited", &waited_text, tally.waited() + waiting);
    if world.group().application.keep_order {
        // A record that follows its key through several retry topics counts once, in the first.
        let followed = tally.counts(ConsumerRole::Retry(1)).followed_in;
        add(
            "followed",
            "followed their key",
            "to retry, after an earlier record that failed",
            followed,
        );
    }
    add(
        "disorder",
        "out of order",
        "processed after a newer record",
        out_of_order,
    );
    add(
        "second-writes",
        "written again",
        "to retry topics and the DLQ, and back",
        written,
    );
    add(
        "repeated",
        DeliveryOutcome::ProcessedTwice.label(),
        &again_text(repeated, ignored),
        repeated + ignored,
    );
    add("skipped", "skipped", "never processed", skipped);
    if lost > 0 {
        add("lost", "lost", "committed, but in no retry topic or DLQ", lost);
    }
    costs
}

fn again_text(repeated: u64, ignored: u64) -> String {
    match (repeated, ignored) {
        (0, 0) => "after a crash, a rebalance or a redrive".to_owned(),
        (0, _) => "all ignored by the database".to_owned(),
        (_, 0) => "each booked twice".to_owned(),
        (_, ignored) => format!("{} ignored by the database", grouped(ignored)),
    }
}

/// Returns trials that repeat the run with each other failure policy. With retry topics, one more trial toggles whether
/// order is kept.
#[must_use]
pub fn trials(run: &Run) -> Vec<Trial> {
    let application = &run.focus().group().application;
    let policy = Setting::FAILURE_POLICY;
    let order = Setting::RETRY_KEEP_ORDER;
    let now = super::switches::POLICIES
        .iter()
        .find(|(_, policy, _)| *policy == application.policy);
    let before = now.map_or("", |(name, ..)| name);
    let others = super::switches::POLICIES
        .iter()
        .filter(|(_, policy, _)| *policy != application.policy);
    let trial = |(name, ..): &(&str, FailurePolicy, &str)| {
        Trial::new(name, before, vec![(run.scoped(policy), (*name).to_owned())])
    };
    let mut trials: Vec<Trial> = others.map(trial).collect();
    if application.policy == FailurePolicy::RetryTopics {
        let (title, value) = if application.keep_order {
            ("order not kept", "off")
        } else {
            ("order kept", "on")
        };
        trials.push(Trial::new(title, before, vec![(run.scoped(order), value.to_owned())]));
    }
    trials
}

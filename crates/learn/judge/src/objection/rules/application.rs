//! The rules about the application code around a consumer.

use crate::objection::change::Change;
use crate::objection::rule::{Check, Criterion, Harm, Rule};
use crate::objection::settings::Settings;
use partitura_engine::observe::Metric;
use partitura_engine::setup::{Setting, Setup};

/// The length of a typical database outage, such as a failover or a restart.
const OUTAGE_MS: u64 = 60_000;
const EXACTLY_ONCE: &str = "exactly_once_v2";

pub(super) static RULES: [Rule; 7] = [
    Rule {
        title: "Aborted records are read",
        fault_description: "The writer of the topic aborts its transactions.",
        harm: Harm::new(
            "processed their records all the same",
            Criterion::Grows(Metric::PROCESSED),
        ),
        check: Check::Group(|client| {
            // This setting on a consumer means that its topics have a transactional writer.
            client.value(Setting::TRANSACTIONAL_ID)?;
            let reads_uncommitted = client.value(Setting::ISOLATION_LEVEL) != Some("read_committed");
            reads_uncommitted.then(|| Change::of(Setting::ISOLATION_LEVEL, "read_committed"))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::ISOLATION_LEVEL, Setting::TRANSACTIONAL_ID]);
            context.script.set(Setting::TRANSACTION_ABORT_PERCENT, 100);
            3
        },
        remark: None,
    },
    Rule {
        title: "Retries without backoff",
        fault_description: "The database has just gone down.",
        harm: Harm::new(
            "used up three attempts in a moment",
            Criterion::Above(Metric::FAILED_ATTEMPTS, 2),
        ),
        check: Check::Group(|client| {
            let setting = Setting::RETRY_DELAYS_MS;
            let waits_ms = waits_ms(client)?;
            let is_hasty = waits_ms.iter().take(2).all(|wait_ms| *wait_ms < 50);
            is_hasty.then(|| Change::of(setting, setting.default()))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::RETRY_DELAYS_MS]);
            // With one key, only one partition has records.
            context.script.set(Setting::OWN_KEYS, "anna");
            context.script.act(context.at_ms + 700, "downstream:down");
            1
        },
        remark: Some("Wait between the attempts, and longer each time."),
    },
    Rule {
        title: "Retries outlast max.poll.interval.ms",
        fault_description: "The database is down, and a consumer waits for it without a poll. Both times are shortened here.",
        harm: Harm::EXPELLED,
        check: Check::Group(|client| {
            let waits_ms = waits_ms(client)?.into_iter();
            let unpolled_ms = match client.value(Setting::FAILURE_POLICY)? {
                "in-place" => waits_ms.sum(),
                "seek-back" => waits_ms.max()?,
                _ => return None,
            };
            let is_too_long = unpolled_ms > client.number_or_default(Setting::MAX_POLL_INTERVAL_MS);
            is_too_long.then(|| Change::of(Setting::FAILURE_POLICY, "stop"))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::FAILURE_POLICY]);
            context.script.set(Setting::RETRY_DELAYS_MS, 4_000);
            context.script.set(Setting::MAX_POLL_INTERVAL_MS, 3_000);
            context.script.act(context.at_ms, "downstream:down");
            context.script.act(context.at_ms + 2_000, "downstream:up");
            12
        },
        remark: Some("Let the consumer pause the partition while it waits, so that it still polls."),
    },
    Rule {
        title: "Workers with enable.auto.commit",
        fault_description: "The workers are slow for a moment, and the timer commits all that was polled. Then the consumer crashes.",
        harm: Harm::loss("lost records that the group never processes", Metric::LOST_BY_GROUP),
        check: Check::Group(|client| {
            let has_workers = client.number(Setting::WORKERS)? > 1;
            let is_automatic = client.value(Setting::ENABLE_AUTO_COMMIT) == Some("true");
            (has_workers && is_automatic).then(|| Change::of(Setting::ENABLE_AUTO_COMMIT, false))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::WORKERS, Setting::ENABLE_AUTO_COMMIT]);
            context.script.set(Setting::SESSION_TIMEOUT_MS, 6_000);
            context.script.act(context.at_ms, "stall:c1");
            context.script.act(context.at_ms + 6_000, "crash:c1");
            20
        },
        remark: None,
    },
    Rule {
        title: "No DLQ for a poison pill",
        fault_description: "Records arrive that the consumer can never process. It retries the first one for ever.",
        harm: Harm::new(
            "blocked the records behind it",
            Criterion::Above(Metric::UNPROCESSED, 40),
        ),
        check: Check::Group(|client| {
            client.value(Setting::RETRY_POISON)?;
            let is_endless = client.value(Setting::RETRY_POISON) == Some("on")
                && client.value(Setting::FAILURE_POLICY) == Some("stop");
            is_endless.then(|| Change::of(Setting::RETRY_POISON, "off"))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::RETRY_POISON]);
            context.script.set(Setting::OWN_KEYS, "anna,ben");
            context.script.act(context.at_ms, "poison:key:anna");
            6
        },
        remark: Some("Send a poison pill to a DLQ at once, and retry only transient failures."),
    },
    Rule {
        title: "Retries end within a minute",
        fault_description: "The database needs its records in order, and is down for a minute. A redrive cannot restore that order.",
        harm: Harm::new("sent good records to the DLQ", Criterion::Grows(Metric::DEAD_LETTERS)),
        check: Check::Group(|client| {
            client.value(Setting::RETRY_KEEP_ORDER)?;
            let gives_up = client.value(Setting::FAILURE_POLICY)? != "stop";
            let is_too_soon = gives_up && waits_ms(client)?.iter().sum::<u64>() < OUTAGE_MS;
            is_too_soon.then(|| Change::of(Setting::FAILURE_POLICY, "stop"))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::FAILURE_POLICY, Setting::RETRY_DELAYS_MS]);
            context.script.set(Setting::RATE, 5);
            context.script.act(context.at_ms, "downstream:down");
            context.script.act(context.at_ms + OUTAGE_MS, "downstream:up");
            OUTAGE_MS / 1_000 + 1
        },
        remark: Some("Retry a transient failure for minutes, or for ever. Only a poison pill belongs in the DLQ."),
    },
    Rule {
        title: "A count without transactions",
        fault_description: "The step crashes after it has written its changelog, and before it commits. It restores the counts, and \
                reads the same records again.",
        harm: Harm::new("counted records twice", Criterion::Grows(Metric::MISCOUNTED)),
        check: Check::Group(|client| {
            let counts = client.value(Setting::STREAM_OPERATION)? == "count";
            let is_at_least_once = client.value(Setting::PROCESSING_GUARANTEE) != Some(EXACTLY_ONCE);
            (counts && is_at_least_once).then(|| Change::of(Setting::PROCESSING_GUARANTEE, EXACTLY_ONCE))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::STREAM_OPERATION, Setting::PROCESSING_GUARANTEE]);
            let script = &mut *context.script;
            script.set(Setting::MORE_TOPICS, "changelog");
            script.set(Setting::PRODUCERS.of("changelog"), 0);
            script.set(Setting::OUTPUT_TOPIC, "changelog");
            script.set(Setting::STATE_RESTORE, "changelog");
            script.set(Setting::COMMIT_INTERVAL_MS, 1_000);
            script.set(Setting::SESSION_TIMEOUT_MS, 6_000);
            script.act(context.at_ms, "crash-after:c1:send");
            script.act(context.at_ms + 3_000, "start:c1");
            script.act(context.at_ms + 3_000, "rate:0");
            25
        },
        remark: Some(
            "Set processing.guarantee=exactly_once_v2, and let the readers of its counts use \
             isolation.level=read_committed.",
        ),
    },
];

/// Returns the backoff delays between the attempts at one record, or `None` if the setting is invalid.
fn waits_ms(settings: &Settings) -> Option<Vec<u64>> {
    let setting = Setting::RETRY_DELAYS_MS;
    let mut setup = Setup::new(0, "topic");
    if let Some(value) = settings.value(setting) {
        setting.apply(value, &mut setup).ok()?;
    }
    let delays = &setup.groups[0].application.delays;
    let waits_us = (1..).map_while(|attempts| delays.after(attempts));
    Some(waits_us.map(|wait_us| wait_us / 1_000).collect())
}

//! The rules about consumers.

use crate::objection::change::Change;
use crate::objection::rule::{Check, Criterion, Harm, Rule};
use crate::objection::settings::Settings;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;

/// The time that a slow database needs for one record.
const SLOW_MS: u64 = 50;

pub(super) static RULES: [Rule; 6] = [
    Rule {
        title: "max.poll.records does not fit into max.poll.interval.ms",
        fault_description: "The consumer has a backlog, and a slow database. It does not finish the records of one poll in time. \
                Both times are shortened here.",
        harm: Harm::new("processed records again", Criterion::Grows(Metric::REDELIVERED)),
        check: Check::Group(|client| {
            let (records, fitting) = poll_and_limit(client);
            // The design board offers 10 as a value of `max.poll.records`.
            let max_records = if client.value(Setting::PROCESSING_MS).is_some() {
                10
            } else {
                500
            };
            // Fill only half of the interval. If even one record takes longer, raise the interval.
            let change = match fitting / 2 {
                0 => Change::of(Setting::MAX_POLL_INTERVAL_MS, 300_000).with_if(
                    records > 500,
                    Setting::MAX_POLL_RECORDS,
                    500,
                ),
                half => Change::of(Setting::MAX_POLL_RECORDS, half.min(max_records)),
            };
            (records > fitting).then_some(change)
        }),
        inject_faults: |context| {
            // In the run, 100 records fit into `max.poll.interval.ms`. More than 250 would only make the run longer.
            let (records, fitting) = poll_and_limit(context.client);
            let script = &mut *context.script;
            script.set(
                Setting::MAX_POLL_RECORDS,
                records.saturating_mul(100).div_ceil(fitting.max(1)).clamp(1, 250),
            );
            script.set(Setting::MAX_POLL_INTERVAL_MS, 2_000);
            script.set(Setting::PROCESSING_MS, 20);
            script.set(Setting::CONSUMERS, 1);
            script.set(Setting::START_CONSUMERS_MS, context.at_ms);
            script.set(Setting::RATE, 150);
            script.set(Setting::LINGER_MS, 500);
            script.act(context.at_ms, "rate:0");
            14
        },
        remark: None,
    },
    Rule {
        title: "auto.offset.reset=latest",
        fault_description: "The topic gets more partitions, and the producers learn of them before the group.",
        harm: Harm::loss("skipped records that the group never reads", Metric::SKIPPED_BY_RESET),
        check: Check::Group(|client| {
            let is_latest = client.value(Setting::AUTO_OFFSET_RESET)? == "latest";
            is_latest.then(|| Change::of(Setting::AUTO_OFFSET_RESET, "earliest"))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::AUTO_OFFSET_RESET]);
            let script = &mut *context.script;
            // Clients refresh their metadata every 5 s here instead of every 5 minutes, each from its own start.
            script.set(Setting::METADATA_MAX_AGE_MS, 5_000);
            script.set(Setting::START_CONSUMERS_MS, 2_000 + context.pair_index * 245);
            script.set_key_for_each(6);
            script.act(context.at_ms, "add-partitions:6");
            14
        },
        remark: None,
    },
    Rule {
        title: "A large fetch.min.bytes",
        fault_description: "Nothing fails. The brokers wait until they have that many bytes. Records of 100 bytes come at your \
                rate, or else at 100 a second.",
        harm: Harm::new(
            "delayed half of the records by more than 100 ms",
            Criterion::Above(Metric::P50_US, 100_000),
        ),
        check: Check::Group(|client| {
            let is_large = client.number(Setting::FETCH_MIN_BYTES)? > 1_000;
            is_large.then(|| Change::of(Setting::FETCH_MIN_BYTES, 1))
        }),
        inject_faults: |context| {
            context.apply(&[Setting::FETCH_MAX_WAIT_MS, Setting::FETCH_MIN_BYTES]);
            context.script.set(Setting::RATE, 100);
            3
        },
        remark: None,
    },
    Rule {
        title: "Rare commits",
        fault_description: "A consumer crashes, and starts again at its last commit.",
        harm: Harm::new(
            "repeated more than 10 s of work",
            Criterion::Above(Metric::REDELIVERED, 300),
        ),
        check: Check::Group(|client| {
            let (setting, interval_ms) = commit_interval(client)?;
            (interval_ms > 30_000).then(|| Change::of(setting, 5_000))
        }),
        inject_faults: |context| {
            let interval_ms = commit_interval(context.client).map_or(0, |(_, ms)| ms.min(3_600_000));
            let script = &mut *context.script;
            script.set(Setting::ENABLE_AUTO_COMMIT, true);
            script.set(Setting::AUTO_COMMIT_INTERVAL_MS, interval_ms);
            script.set(Setting::CONSUMERS, 1);
            script.set(Setting::RATE, 30);
            // A static member rejoins at once after the restart.
            script.set(Setting::GROUP_INSTANCE_ID, "worker");
            script.act(context.at_ms + 8_000, "crash:c1");
            script.act(context.at_ms + 9_000, "start:c1");
            12
        },
        remark: None,
    },
    Rule {
        title: "A long session timeout",
        fault_description: "A consumer crashes, and does not come back.",
        harm: Harm::new(
            "left its partitions unread for a minute",
            Criterion::Above(Metric::LAG_MS, 50_000),
        ),
        check: Check::Group(|client| {
            let (setting, session_ms) = session(client);
            let is_rare = client.number(Setting::HEARTBEAT_INTERVAL_MS) > Some(15_000);
            let change = Change::of(setting, 45_000).with_if(is_rare, Setting::HEARTBEAT_INTERVAL_MS, 3_000);
            (session_ms > 60_000).then_some(change)
        }),
        inject_faults: |context| {
            context
                .script
                .set(Setting::SESSION_TIMEOUT_MS, session(context.client).1.min(1_800_000));
            context.script.set(Setting::RATE, 5);
            context.script.act(context.at_ms, "crash:c1");
            57
        },
        remark: None,
    },
    Rule {
        title: "Rare heartbeats",
        fault_description: "A consumer has nothing to read, and stands still for 60 % of its session timeout, which is 6 s here.",
        harm: Harm::EXPELLED,
        check: Check::Group(|client| {
            let heartbeat_ms = client.number(Setting::HEARTBEAT_INTERVAL_MS)?;
            let session_ms = session(client).1;
            // With a heartbeat interval beyond the session timeout, the consumer does not start.
            let is_rare = session_ms / 2 < heartbeat_ms && heartbeat_ms < session_ms;
            // The default of 3 s still fits after the remedy for a long session timeout.
            is_rare.then(|| Change::of(Setting::HEARTBEAT_INTERVAL_MS, (session_ms / 3).min(3_000)))
        }),
        inject_faults: |context| {
            let share = context.client.number_or_default(Setting::HEARTBEAT_INTERVAL_MS) as f64
                / session(context.client).1 as f64;
            let pause_ms = context.at_ms + context.pair_index * 163;
            context.script.set(Setting::SESSION_TIMEOUT_MS, 6_000);
            context
                .script
                .set(Setting::HEARTBEAT_INTERVAL_MS, (6_000.0 * share).floor());
            // A commit would count as a heartbeat.
            context.script.set(Setting::RATE, 0);
            context.script.act(pause_ms, "pause:c1");
            context.script.act(pause_ms + 3_600, "resume:c1");
            14
        },
        remark: None,
    },
];

/// Returns the session timeout setting for the consumer's group protocol, and its value in milliseconds.
fn session(settings: &Settings) -> (&'static Setting, u64) {
    let setting = match settings.value(Setting::GROUP_PROTOCOL) {
        Some("consumer") => Setting::GROUP_CONSUMER_SESSION_TIMEOUT_MS,
        _ => Setting::SESSION_TIMEOUT_MS,
    };
    (setting, settings.number_or_default(setting))
}

/// Returns the commit interval setting and its value in milliseconds. `None` if no interval is set, or commits are not
/// automatic.
fn commit_interval(settings: &Settings) -> Option<(&'static Setting, u64)> {
    if let Some(interval_ms) = settings.number(Setting::COMMIT_INTERVAL_MS) {
        return Some((Setting::COMMIT_INTERVAL_MS, interval_ms));
    }
    let setting = Setting::AUTO_COMMIT_INTERVAL_MS;
    if settings.value(Setting::ENABLE_AUTO_COMMIT) != Some("true") {
        return None;
    }
    Some((setting, settings.number(setting)?))
}

/// Returns `max.poll.records`, and how many records fit into `max.poll.interval.ms` with a slow database.
fn poll_and_limit(settings: &Settings) -> (u64, u64) {
    let slow_ms = (settings.number_or_default(Setting::PROCESSING_MS) * 3 / 2).max(SLOW_MS);
    let interval_ms = settings.number_or_default(Setting::MAX_POLL_INTERVAL_MS);
    (
        settings.number_or_default(Setting::MAX_POLL_RECORDS),
        interval_ms / slow_ms,
    )
}

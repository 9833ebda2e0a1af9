//! The rules about consumers.

use super::rule::{Check, Criterion, Harm, Rule};
use crate::client_check::number_or_default;
use crate::cluster::{ClientLibrary, Role, Settings, Syntax};
use crate::remedy_plan::Change;
use crate::stage::{keys_for, set_all};
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;

/// The time that a slow database needs for one record.
pub(crate) const SLOW_MS: u64 = 50;

pub(super) static RULES: [Rule; 7] = [
    Rule {
        title: "librdkafka commits a record that is still in work",
        fault_description: "A consumer needs 20 s for a record, and is killed after 10 s. A background thread has committed that \
                record by then. With shorter work this is rarer.",
        harm: Harm::loss("lost a record that the group never processes", Measure::LOST_BY_GROUP),
        check: Check::Client(Role::Consumer, |client, _| {
            let is_on = |setting: &Setting| client.settings.value(setting) != Some("false");
            let is_early = is_on(Setting::ENABLE_AUTO_COMMIT) && is_on(Setting::ENABLE_AUTO_OFFSET_STORE);
            (client.library == ClientLibrary::Librdkafka && is_early)
                .then(|| Change::default().with(Setting::ENABLE_AUTO_OFFSET_STORE, false))
        }),
        inject_faults: |moment| {
            let script = &mut *moment.script;
            script.set(Setting::CONSUMER_CLIENT, "confluent-kafka");
            set_all(script, moment.client, |name| {
                name == Setting::ENABLE_AUTO_OFFSET_STORE.name
            });
            script.set(Setting::AUTO_OFFSET_RESET, "earliest");
            script.set(Setting::CONSUMERS, 1);
            script.set(Setting::START_CONSUMERS_MS, moment.at_ms);
            script.set(Setting::GROUP_INITIAL_REBALANCE_DELAY_MS, 0);
            script.set(Setting::PROCESSING_MS, 20_000);
            script.set(Setting::RATE, 1);
            // A static member rejoins at once after the restart.
            script.set(Setting::GROUP_INSTANCE_ID, "worker");
            script.act(moment.at_ms + 10_000, "crash:c1");
            script.act(moment.at_ms + 11_000, "start:c1");
            15
        },
        remark: Some(
            "Change the code with it: store each offset after the work, with store_offsets() in Python, StoreOffset() \
             in .NET or StoreMessage() in Go. Without that call, nothing is committed any more.",
        ),
    },
    Rule {
        title: "max.poll.records does not fit into max.poll.interval.ms",
        fault_description: "The consumer has a backlog, and a slow database. It does not finish the records of one poll in time. \
                Both times are shortened here.",
        harm: Harm::new("processed records again", Criterion::Grows(Measure::REDELIVERED)),
        check: Check::Client(Role::Consumer, |client, _| {
            let (records, fitting) = poll_and_limit(&client.settings);
            // librdkafka hands out one record at a time.
            let is_too_many = records > fitting && client.library == ClientLibrary::Java;
            // The design board offers 10 as a value of `max.poll.records`.
            let most = if client.settings.get(Setting::PROCESSING_MS).is_some() {
                10
            } else {
                500
            };
            let change = match fitting / 2 {
                0 => Change::default().with(Setting::MAX_POLL_INTERVAL_MS, 300_000).with_if(
                    records > 500,
                    Setting::MAX_POLL_RECORDS,
                    500,
                ),
                half => Change::default().with(Setting::MAX_POLL_RECORDS, half.min(most)),
            };
            is_too_many.then_some(change)
        }),
        inject_faults: |moment| {
            // In the run, 100 records fit into `max.poll.interval.ms`. More than 250 would only make the run longer.
            let (records, fitting) = poll_and_limit(moment.client);
            let script = &mut *moment.script;
            script.set(
                Setting::MAX_POLL_RECORDS,
                records.saturating_mul(100).div_ceil(fitting.max(1)).clamp(1, 250),
            );
            script.set(Setting::MAX_POLL_INTERVAL_MS, 2_000);
            script.set(Setting::PROCESSING_MS, 20);
            script.set(Setting::CONSUMERS, 1);
            script.set(Setting::START_CONSUMERS_MS, moment.at_ms);
            script.set(Setting::RATE, 150);
            script.set(Setting::LINGER_MS, 500);
            script.act(moment.at_ms, "rate:0");
            14
        },
        remark: Some("This takes a slow database to need 50 ms for each record."),
    },
    Rule {
        title: "auto.offset.reset=latest",
        fault_description: "The topic gets more partitions, and the producers learn of them before the group.",
        harm: Harm::loss("skipped records that the group never reads", Measure::SKIPPED_BY_RESET),
        check: Check::Client(Role::Consumer, |client, _| {
            let is_latest = client.settings.value(Setting::AUTO_OFFSET_RESET)? == "latest";
            is_latest.then(|| Change::default().with(Setting::AUTO_OFFSET_RESET, "earliest"))
        }),
        inject_faults: |moment| {
            let script = &mut *moment.script;
            set_all(script, moment.client, |name| name == Setting::AUTO_OFFSET_RESET.name);
            // Clients refresh their metadata every 5 s here instead of every 5 minutes, each from its own start.
            script.set(Setting::METADATA_MAX_AGE_MS, 5_000);
            script.set(Setting::START_CONSUMERS_MS, 2_000 + moment.pair_index * 245);
            script.set(Setting::OWN_KEYS, keys_for(6).join(","));
            script.act(moment.at_ms, "add-partitions:6");
            14
        },
        remark: Some("A group without committed offsets then reads the topic from its start."),
    },
    Rule {
        title: "A large fetch.min.bytes",
        fault_description: "Nothing fails. The brokers wait until they have that many bytes. Records of 100 bytes come at your \
                rate, or else at 100 a second.",
        harm: Harm::new(
            "delayed half of the records by more than 100 ms",
            Criterion::Above(Measure::P50_US, 100_000),
        ),
        check: Check::Client(Role::Consumer, |client, _| {
            let is_large = client.settings.number(Setting::FETCH_MIN_BYTES)? > 1_000;
            is_large.then(|| Change::default().with(Setting::FETCH_MIN_BYTES, 1))
        }),
        inject_faults: |moment| {
            let real = moment.real_rate.unwrap_or(100.0).max(1.0);
            let rate = real.min(100.0);
            let bytes = number_or_default(moment.client, Setting::FETCH_MIN_BYTES).min(1 << 30);
            set_all(moment.script, moment.client, |name| {
                name == Setting::FETCH_MAX_WAIT_MS.name
            });
            moment.script.set(Setting::RATE, rate.round());
            moment
                .script
                .set(Setting::FETCH_MIN_BYTES, (bytes as f64 * rate / real).ceil().max(1.0));
            3
        },
        remark: None,
    },
    Rule {
        title: "Rare commits",
        fault_description: "A consumer crashes, and starts again at its last commit.",
        harm: Harm::new(
            "repeated more than 10 s of work",
            Criterion::Above(Measure::REDELIVERED, 300),
        ),
        check: Check::Client(Role::Consumer, |client, _| {
            let (setting, interval_ms) = commit_interval(&client.settings)?;
            (interval_ms > 30_000).then(|| Change::default().with(setting, 5_000))
        }),
        inject_faults: |moment| {
            let interval_ms = commit_interval(moment.client).map_or(0, |(_, ms)| ms.min(3_600_000));
            let script = &mut *moment.script;
            script.set(Setting::ENABLE_AUTO_COMMIT, true);
            script.set(Setting::AUTO_COMMIT_INTERVAL_MS, interval_ms);
            script.set(Setting::CONSUMERS, 1);
            script.set(Setting::RATE, 30);
            // A static member rejoins at once after the restart.
            script.set(Setting::GROUP_INSTANCE_ID, "worker");
            script.act(moment.at_ms + 8_000, "crash:c1");
            script.act(moment.at_ms + 9_000, "start:c1");
            12
        },
        remark: None,
    },
    Rule {
        title: "A long session timeout",
        fault_description: "A consumer crashes, and does not come back.",
        harm: Harm::new(
            "left its partitions unread for a minute",
            Criterion::Above(Measure::LAG_MS, 50_000),
        ),
        check: Check::Client(Role::Consumer, |client, _| {
            let (setting, session_ms) = session(&client.settings);
            let is_rare = client.settings.number(Setting::HEARTBEAT_INTERVAL_MS) > Some(15_000);
            let change =
                Change::default()
                    .with(setting, 45_000)
                    .with_if(is_rare, Setting::HEARTBEAT_INTERVAL_MS, 3_000);
            (session_ms > 60_000).then_some(change)
        }),
        inject_faults: |moment| {
            moment
                .script
                .set(Setting::SESSION_TIMEOUT_MS, session(moment.client).1.min(1_800_000));
            moment.script.set(Setting::RATE, 5);
            moment.script.act(moment.at_ms, "crash:c1");
            57
        },
        remark: None,
    },
    Rule {
        title: "Rare heartbeats",
        fault_description: "A consumer has nothing to read, and stands still for 60 % of its session timeout, which is 6 s here.",
        harm: Harm::EXPELLED,
        check: Check::Client(Role::Consumer, |client, _| {
            let heartbeat_ms = client.settings.number(Setting::HEARTBEAT_INTERVAL_MS)?;
            let session_ms = session(&client.settings).1;
            // With a heartbeat interval beyond the session timeout, the consumer does not start.
            let is_rare = session_ms / 2 < heartbeat_ms && heartbeat_ms < session_ms;
            // The default of 3 s still fits after the remedy for a long session timeout.
            is_rare.then(|| Change::default().with(Setting::HEARTBEAT_INTERVAL_MS, (session_ms / 3).min(3_000)))
        }),
        inject_faults: |moment| {
            let share = number_or_default(moment.client, Setting::HEARTBEAT_INTERVAL_MS) as f64
                / session(moment.client).1 as f64;
            let pause_ms = moment.at_ms + moment.pair_index * 163;
            moment.script.set(Setting::SESSION_TIMEOUT_MS, 6_000);
            moment
                .script
                .set(Setting::HEARTBEAT_INTERVAL_MS, (6_000.0 * share).floor());
            // A commit would count as a heartbeat.
            moment.script.set(Setting::RATE, 0);
            moment.script.act(pause_ms, "pause:c1");
            moment.script.act(pause_ms + 3_600, "resume:c1");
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
    (setting, number_or_default(settings, setting))
}

/// Returns the commit interval setting and its value in milliseconds. `None` if no interval is set, or commits are not
/// automatic.
fn commit_interval(settings: &Settings) -> Option<(&'static Setting, u64)> {
    if let Some(interval_ms) = settings.number(Setting::COMMIT_INTERVAL_MS) {
        return Some((Setting::COMMIT_INTERVAL_MS, interval_ms));
    }
    let setting = Setting::AUTO_COMMIT_INTERVAL_MS;
    // In the plain client, `enable.auto.commit` defaults to true. A framework, whose keys have a prefix, may have
    // another default.
    let is_plain = settings.get(setting)?.key == setting.name || settings.notation.syntax == Syntax::DotNet;
    let is_on = settings
        .value(Setting::ENABLE_AUTO_COMMIT)
        .map_or(is_plain, |value| value == "true");
    Some((setting, settings.number(setting).filter(|_| is_on)?))
}

/// Returns `max.poll.records`, and how many records fit into `max.poll.interval.ms` with a slow database.
fn poll_and_limit(settings: &Settings) -> (u64, u64) {
    // Only a design states its normal processing time.
    let slow_ms = (number_or_default(settings, Setting::PROCESSING_MS) * 3 / 2).max(SLOW_MS);
    let interval_ms = number_or_default(settings, Setting::MAX_POLL_INTERVAL_MS);
    (
        number_or_default(settings, Setting::MAX_POLL_RECORDS),
        interval_ms / slow_ms,
    )
}

//! The rules about consumers.

use super::rule::{Check, Harm, Rule, Sign};
use crate::client_check::number_or_default;
use crate::cluster::{ClientLibrary, Role, Settings};
use crate::cure::Change;
use crate::stage::{keys_for, set_all};
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;

/// The time that a slow database needs for one record.
pub(crate) const SLOW_MS: u64 = 50;

pub(super) static RULES: [Rule; 4] = [
    Rule {
        title: "max.poll.records does not fit into max.poll.interval.ms",
        story: "The consumer has a backlog, and its database needs at least 50 ms for each record. The runs are \
                shorter than yours would be: a poll takes the same share of the interval.",
        harm: Harm::new("processed records again", Sign::Grows(Measure::REDELIVERED)),
        check: Check::Client(Role::Consumer, |client, _| {
            let (records, fitting) = poll_and_limit(&client.settings);
            // librdkafka hands out one record at a time.
            let is_too_many = records > fitting && client.library == ClientLibrary::Java;
            let change = match fitting / 2 {
                0 => Change::default().with(Setting::MAX_POLL_INTERVAL_MS, 300_000).with_if(
                    records > 500,
                    Setting::MAX_POLL_RECORDS,
                    500,
                ),
                half => Change::default().with(Setting::MAX_POLL_RECORDS, half.min(500)),
            };
            is_too_many.then_some(change)
        }),
        trouble: |moment| {
            // 100 records fit into the interval of the run. More than 250 would only make it longer.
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
        remark: None,
    },
    Rule {
        title: "auto.offset.reset=latest",
        story: "The topic gets more partitions, and the producers learn of them before the group.",
        harm: Harm::loss("skipped records that the group never reads", Measure::SKIPPED_BY_RESET),
        check: Check::Client(Role::Consumer, |client, _| {
            let is_latest = client.settings.value(Setting::AUTO_OFFSET_RESET)? == "latest";
            is_latest.then(|| Change::default().with(Setting::AUTO_OFFSET_RESET, "earliest"))
        }),
        trouble: |moment| {
            let script = &mut *moment.script;
            set_all(script, moment.client, |name| name == Setting::AUTO_OFFSET_RESET.name);
            // Clients refresh their metadata every 5 s here instead of every 5 minutes, each from its own start.
            script.set(Setting::METADATA_MAX_AGE_MS, 5_000);
            script.set(Setting::START_CONSUMERS_MS, 2_000 + moment.turn * 245);
            script.set(Setting::OWN_KEYS, keys_for(6).join(","));
            script.act(moment.at_ms, "add-partitions:6");
            14
        },
        remark: Some("A group without committed offsets then reads the topic from its start."),
    },
    Rule {
        title: "A large fetch.min.bytes",
        story: "Nothing fails. The brokers wait until they have that many bytes. Records of 100 bytes come at your \
                rate, or else at 100 a second.",
        harm: Harm::new(
            "delayed half of the records by more than 100 ms",
            Sign::Above(Measure::P50_US, 100_000),
        ),
        check: Check::Client(Role::Consumer, |client, _| {
            let is_large = client.settings.number(Setting::FETCH_MIN_BYTES)? > 1_000;
            is_large.then(|| Change::default().with(Setting::FETCH_MIN_BYTES, 1))
        }),
        trouble: |moment| {
            let real = moment.real_rate.unwrap_or(100.0).max(1.0);
            let (rate, bytes) = (
                real.min(100.0),
                number_or_default(moment.client, Setting::FETCH_MIN_BYTES).min(1 << 30),
            );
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
        story: "A consumer crashes, and starts again at its last commit.",
        harm: Harm::new(
            "repeated more than 10 s of work",
            Sign::Above(Measure::REDELIVERED, 300),
        ),
        check: Check::Client(Role::Consumer, |client, _| {
            let (setting, interval_ms) = commit_interval(&client.settings)?;
            (interval_ms > 30_000).then(|| Change::default().with(setting, 5_000))
        }),
        trouble: |moment| {
            let interval_ms = commit_interval(moment.client).map_or(0, |(_, ms)| ms.min(3_600_000));
            let script = &mut *moment.script;
            script.set(Setting::ENABLE_AUTO_COMMIT, true);
            script.set(Setting::AUTO_COMMIT_INTERVAL_MS, interval_ms);
            script.set(Setting::CONSUMERS, 1);
            script.set(Setting::RATE, 30);
            // A static member is back at once.
            script.set(Setting::GROUP_INSTANCE_ID, "worker");
            script.act(moment.at_ms + 8_000, "crash:c1");
            script.act(moment.at_ms + 9_000, "start:c1");
            12
        },
        remark: None,
    },
];

/// The setting with the milliseconds between two commits, if a timer makes them.
fn commit_interval(settings: &Settings) -> Option<(&'static Setting, u64)> {
    if let Some(interval_ms) = settings.number(Setting::COMMIT_INTERVAL_MS) {
        return Some((Setting::COMMIT_INTERVAL_MS, interval_ms));
    }
    let setting = Setting::AUTO_COMMIT_INTERVAL_MS;
    // The client's own default is true. A framework, whose keys have a prefix, may have another one.
    let is_plain = settings.get(setting)?.key == setting.name;
    let is_on = settings
        .value(Setting::ENABLE_AUTO_COMMIT)
        .map_or(is_plain, |value| value == "true");
    Some((setting, settings.number(setting).filter(|_| is_on)?))
}

/// The records of one poll, and how many of them a slow database gets through between two polls.
fn poll_and_limit(settings: &Settings) -> (u64, u64) {
    let interval_ms = number_or_default(settings, Setting::MAX_POLL_INTERVAL_MS);
    (
        number_or_default(settings, Setting::MAX_POLL_RECORDS),
        interval_ms / number_or_default(settings, Setting::PROCESSING_MS).max(SLOW_MS),
    )
}

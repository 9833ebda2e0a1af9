//! The rules about the code around a consumer. No file of settings shows that, so they concern only a design.

use super::rule::{Check, Harm, Rule, Sign};
use crate::client_check::number_or_default;
use crate::cluster::{Role, Settings};
use crate::cure::Change;
use crate::stage::set_all;
use partitura_engine::observe::Measure;
use partitura_engine::setup::{Setting, Setup};

pub(super) static RULES: [Rule; 3] = [
    Rule {
        title: "Aborted records are read",
        story: "The writer of the topic aborts its transactions.",
        harm: Harm::new("processed their records all the same", Sign::Grows(Measure::PROCESSED)),
        check: Check::Client(Role::Consumer, |client, _| {
            // It stands for the writers of its topics.
            client.settings.get(Setting::TRANSACTIONAL_ID)?;
            let is_blind = client.settings.value(Setting::ISOLATION_LEVEL) != Some("read_committed");
            is_blind.then(|| Change::default().with(Setting::ISOLATION_LEVEL, "read_committed"))
        }),
        trouble: |moment| {
            set_all(moment.script, moment.client, |name| {
                [Setting::ISOLATION_LEVEL.name, Setting::TRANSACTIONAL_ID.name].contains(&name)
            });
            moment.script.set(Setting::TRANSACTION_ABORT_PERCENT, 100);
            3
        },
        remark: None,
    },
    Rule {
        title: "Retries without backoff",
        story: "The database has just gone down.",
        harm: Harm::new(
            "used up three attempts in a moment",
            Sign::Above(Measure::FAILED_ATTEMPTS, 2),
        ),
        check: Check::Client(Role::Consumer, |client, _| {
            let (setting, waits_ms) = (Setting::RETRY_DELAYS_MS, waits_ms(&client.settings)?);
            let is_hasty = waits_ms.iter().take(2).all(|wait_ms| *wait_ms < 50);
            is_hasty.then(|| Change::default().with(setting, setting.default()))
        }),
        trouble: |moment| {
            set_all(moment.script, moment.client, |name| {
                name == Setting::RETRY_DELAYS_MS.name
            });
            // With one key, only one partition has records.
            moment.script.set(Setting::OWN_KEYS, "anna");
            moment.script.act(moment.at_ms + 700, "downstream:down");
            1
        },
        remark: None,
    },
    Rule {
        title: "Retries outlast max.poll.interval.ms",
        story: "The database is down, and a consumer waits for it without a poll. Both times are shortened here.",
        harm: Harm::EXPELLED,
        check: Check::Client(Role::Consumer, |client, _| {
            let waits_ms = waits_ms(&client.settings)?.into_iter();
            let unpolled_ms = match client.settings.value(Setting::FAILURE_POLICY)? {
                "in-place" => waits_ms.sum(),
                "seek-back" => waits_ms.max()?,
                _ => return None,
            };
            let is_too_long = unpolled_ms > number_or_default(&client.settings, Setting::MAX_POLL_INTERVAL_MS);
            is_too_long.then(|| Change::default().with(Setting::FAILURE_POLICY, "stop"))
        }),
        trouble: |moment| {
            set_all(moment.script, moment.client, |name| {
                name == Setting::FAILURE_POLICY.name
            });
            moment.script.set(Setting::RETRY_DELAYS_MS, 4_000);
            moment.script.set(Setting::MAX_POLL_INTERVAL_MS, 3_000);
            moment.script.act(moment.at_ms, "downstream:down");
            moment.script.act(moment.at_ms + 2_000, "downstream:up");
            12
        },
        remark: Some("With stop, the consumer pauses the partition and still polls."),
    },
];

/// The waits between the attempts at one record.
fn waits_ms(settings: &Settings) -> Option<Vec<u64>> {
    let (setting, mut setup) = (Setting::RETRY_DELAYS_MS, Setup::new(0, "topic"));
    settings
        .value(setting)
        .map_or(Ok(()), |value| setting.apply(value, &mut setup))
        .ok()?;
    Some(
        (1..)
            .map_while(|attempts| Some(setup.groups[0].application.delays.after(attempts)? / 1_000))
            .collect(),
    )
}

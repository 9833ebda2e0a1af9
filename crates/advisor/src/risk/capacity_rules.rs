//! The rules about the size of a consumer group. No config file shows its load, so they apply only to designs.

use super::rule::{Check, Criterion, Harm, Rule};
use crate::client_check::number_or_default;
use crate::cluster::{Role, Settings};
use crate::remedy_plan::Change;
use crate::stage::assign_replicas;
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;

/// Above this utilization on a normal day, a group has too little headroom.
const MAX_UTILIZATION_PERCENT: u64 = 80;
/// The consumer utilization that a remedy aims for.
const REMEDIED_UTILIZATION_PERCENT: u64 = 50;
/// The processing time per record in the runs of these rules. At 10 ms, the records per second equal the utilization in
/// percent.
const PROCESSING_MS: u64 = 10;
const FALLS_BEHIND: Harm = Harm::new("fell behind", Criterion::Above(Measure::UNPROCESSED, 100));

pub(super) static RULES: [Rule; 3] = [
    Rule {
        title: "Only one partition",
        fault_description: "The traffic triples, and the group gets two more consumers. One partition has work for only one of them.",
        harm: FALLS_BEHIND,
        check: Check::Client(Role::Consumer, |client, _| {
            // Only a group that reads a source topic has a rate. A topic of aggregates may well have one partition.
            client.settings.get(Setting::RATE)?;
            (client.settings.number(Setting::PARTITIONS)? == 1).then(|| Change::default().with(Setting::PARTITIONS, 3))
        }),
        inject_faults: |moment| {
            let script = &mut *moment.script;
            let partitions = number_or_default(moment.client, Setting::PARTITIONS);
            script.set(Setting::PARTITIONS, partitions);
            assign_replicas(script, &vec![moment.replicas.to_vec(); partitions as usize]);
            script.set(Setting::CONSUMERS, 1);
            script.set(Setting::PROCESSING_MS, PROCESSING_MS);
            script.set(Setting::RATE, 50);
            script.act(moment.at_ms, "consumers:3");
            script.act(moment.at_ms, "rate:150");
            10
        },
        remark: Some("Give its topic several partitions from the start. Adding them later moves the keys."),
    },
    Rule {
        title: "Idle consumers",
        fault_description: "The group has more consumers than partitions.",
        harm: Harm::new(
            "left consumers without work",
            Criterion::Exceeds(Measure::CONSUMERS, Measure::CONSUMERS_WITH_WORK),
        ),
        check: Check::Client(Role::Consumer, |client, _| {
            // One extra consumer is acceptable as a standby.
            let partitions = client.settings.number(Setting::PARTITIONS)?;
            let is_wasteful = client.settings.number(Setting::CONSUMERS)? > partitions + 1;
            is_wasteful.then(|| Change::default().with(Setting::CONSUMERS, partitions))
        }),
        inject_faults: |moment| {
            let number = |setting| number_or_default(moment.client, setting);
            let idle = number(Setting::CONSUMERS).saturating_sub(number(Setting::PARTITIONS));
            let partitions = moment
                .script
                .value(Setting::PARTITIONS)
                .and_then(|text| text.parse().ok());
            moment
                .script
                .set(Setting::CONSUMERS, partitions.unwrap_or(1) + idle.min(4));
            1
        },
        remark: Some("Give its topic more partitions, or remove the idle consumers."),
    },
    Rule {
        title: "Little headroom",
        fault_description: "The consumers are busy for more than 80 % of a normal day. Then the traffic grows by half.",
        harm: FALLS_BEHIND,
        check: Check::Client(Role::Consumer, |client, _| {
            let percent = utilization_percent(&client.settings).filter(|percent| *percent > MAX_UTILIZATION_PERCENT)?;
            let consumers = (busy_consumers(&client.settings)? * percent).div_ceil(REMEDIED_UTILIZATION_PERCENT);
            let change = Change::default().with(Setting::CONSUMERS, consumers);
            Some(change.with(Setting::PARTITIONS, consumers))
        }),
        inject_faults: |moment| {
            let rate = utilization_percent(moment.client).unwrap_or(1).clamp(1, 100);
            moment.script.set(Setting::CONSUMERS, 1);
            moment.script.set(Setting::PROCESSING_MS, PROCESSING_MS);
            moment.script.set(Setting::RATE, rate);
            moment.script.act(moment.at_ms, format!("rate:{}", rate * 3 / 2));
            10
        },
        remark: Some("Add consumers, and a partition for each of them."),
    },
];

/// The number of consumers that can have a partition.
fn busy_consumers(settings: &Settings) -> Option<u64> {
    Some(
        settings
            .number(Setting::CONSUMERS)?
            .min(settings.number(Setting::PARTITIONS)?),
    )
}

/// Returns the utilization of the consumers under an even load, or `None` unless they read a source topic.
fn utilization_percent(settings: &Settings) -> Option<u64> {
    settings.get(Setting::RATE)?;
    let work_ms = settings.number(Setting::RATE)? * number_or_default(settings, Setting::PROCESSING_MS);
    let threads = busy_consumers(settings)? * number_or_default(settings, Setting::WORKERS);
    work_ms.checked_div(10 * threads)
}

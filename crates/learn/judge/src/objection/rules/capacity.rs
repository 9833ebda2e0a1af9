//! The rules about the size of a consumer group.

use crate::objection::MAX_UTILIZATION_PERCENT;
use crate::objection::change::Change;
use crate::objection::rule::{Check, Criterion, Harm, Rule};
use crate::objection::settings::Settings;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;

/// The consumer utilization that a remedy aims for.
const REMEDIED_UTILIZATION_PERCENT: u64 = 50;
/// The processing time per record in the runs of these rules. At 10 ms, the records per second equal the utilization in
/// percent.
const PROCESSING_MS: u64 = 10;
const FALLS_BEHIND: Harm = Harm::new("fell behind", Criterion::Above(Metric::UNPROCESSED, 100));

pub(super) static RULES: [Rule; 3] = [
    Rule {
        title: "Only one partition",
        fault_description: "The traffic triples, and the group gets two more consumers. One partition has work for only one of them.",
        harm: FALLS_BEHIND,
        check: Check::Group(|client| {
            // Only a group that reads a source topic has a rate. A topic of aggregates may well have one partition.
            client.value(Setting::RATE)?;
            (client.number(Setting::PARTITIONS)? == 1).then(|| Change::of(Setting::PARTITIONS, 3))
        }),
        inject_faults: |context| {
            let script = &mut *context.script;
            let partitions = context.client.number_or_default(Setting::PARTITIONS);
            script.set(Setting::PARTITIONS, partitions);
            script.assign_replicas(&vec![context.replicas.to_vec(); partitions as usize]);
            script.set(Setting::CONSUMERS, 1);
            script.set(Setting::PROCESSING_MS, PROCESSING_MS);
            script.set(Setting::RATE, 50);
            script.act(context.at_ms, "consumers:3");
            script.act(context.at_ms, "rate:150");
            10
        },
        remark: Some("Give its topic several partitions from the start. Adding them later moves the keys."),
    },
    Rule {
        title: "Idle consumers",
        fault_description: "The group has more consumers than partitions.",
        harm: Harm::new(
            "left consumers without work",
            Criterion::Exceeds(Metric::CONSUMERS, Metric::CONSUMERS_WITH_WORK),
        ),
        check: Check::Group(|client| {
            // One extra consumer is acceptable as a standby.
            let partitions = client.number(Setting::PARTITIONS)?;
            let is_wasteful = client.number(Setting::CONSUMERS)? > partitions + 1;
            is_wasteful.then(|| Change::of(Setting::CONSUMERS, partitions))
        }),
        inject_faults: |context| {
            let number = |setting| context.client.number_or_default(setting);
            let idle = number(Setting::CONSUMERS).saturating_sub(number(Setting::PARTITIONS));
            let partitions = context
                .script
                .value(Setting::PARTITIONS)
                .and_then(|text| text.parse().ok());
            context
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
        check: Check::Group(|client| {
            let percent = utilization_percent(client).filter(|percent| *percent > MAX_UTILIZATION_PERCENT)?;
            let consumers = (busy_consumers(client)? * percent).div_ceil(REMEDIED_UTILIZATION_PERCENT);
            let change = Change::of(Setting::CONSUMERS, consumers);
            Some(change.with(Setting::PARTITIONS, consumers))
        }),
        inject_faults: |context| {
            let rate = utilization_percent(context.client).unwrap_or(1).clamp(1, 100);
            context.script.set(Setting::CONSUMERS, 1);
            context.script.set(Setting::PROCESSING_MS, PROCESSING_MS);
            context.script.set(Setting::RATE, rate);
            context.script.act(context.at_ms, format!("rate:{}", rate * 3 / 2));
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
    settings.value(Setting::RATE)?;
    let work_ms = settings.number(Setting::RATE)? * settings.number_or_default(Setting::PROCESSING_MS);
    let threads = busy_consumers(settings)? * settings.number_or_default(Setting::WORKERS);
    // One per cent of a second is 10 ms.
    work_ms.checked_div(10 * threads)
}

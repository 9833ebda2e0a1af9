//! The rules about the replicas and the settings of a topic. Their runs have producers with `acks=all`.

use crate::objection::change::Change;
use crate::objection::parts::Topic;
use crate::objection::rule::{Check, FaultContext, Harm, Rule};
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;

/// A retention below this is flagged, because an outage at night is seldom fixed sooner.
const SHORT_RETENTION_MS: u64 = 6 * 3_600_000;
/// A `retention.bytes` below this is flagged. A partition that gets 5 KB/s fills it in about `SHORT_RETENTION_MS`.
const SMALL_RETENTION_BYTES: u64 = 100_000_000;
const DELETED: Harm = Harm::loss("deleted records before the group read them", Metric::LOST_BY_GROUP);

pub(super) static RULES: [Rule; 6] = [
    Rule {
        title: "Only one replica",
        fault_description: "A broker loses its disk.",
        harm: Harm::LOST,
        check: Check::Topic(|topic| (topic.replication_factor == 1).then(|| safe_replication(topic))),
        inject_faults: |context| {
            let leader = &context.replicas[..1];
            context.act(0, "lose-disk", leader);
            context.act(2_000, "start", leader);
            20
        },
        remark: None,
    },
    Rule {
        title: "min.insync.replicas needs every replica",
        fault_description: "One broker stops cleanly, as in each upgrade.",
        harm: Harm::STOPPED,
        check: Check::Topic(|topic| {
            (2..=topic.placed.min_isr)
                .contains(&topic.replication_factor)
                .then(|| safe_replication(topic))
        }),
        inject_faults: |context| {
            context.act(0, "stop", &context.replicas[..1]);
            5
        },
        remark: None,
    },
    Rule {
        title: "min.insync.replicas=1",
        fault_description: "The followers stop for a moment. Then the leader loses its disk.",
        harm: Harm::LOST,
        check: Check::Topic(|topic| {
            (topic.placed.min_isr == 1 && topic.replication_factor > 1).then(|| safe_replication(topic))
        }),
        inject_faults: |context| {
            let (leader, followers) = context.replicas.split_at(1);
            let (last_in_sync, others) = followers.split_at(1);
            context.act(0, "stop", others);
            context.act(500, "stop", last_in_sync);
            context.act(3_000, "lose-disk", leader);
            // It must be back first, or an unclean election would cause a loss that is not this rule's.
            context.act(4_000, "start", last_in_sync);
            context.act(12_000, "start", others);
            context.act(12_000, "start", leader);
            19
        },
        remark: None,
    },
    Rule {
        title: "Unclean leader election",
        fault_description: "A follower stops. The other replicas take more records, and stop too. The follower comes back first.",
        harm: Harm::LOST,
        check: Check::Topic(|topic| {
            (topic.placed.is_unclean && topic.replication_factor > 1)
                .then(|| Change::of(Setting::UNCLEAN_LEADER_ELECTION_ENABLE, false))
        }),
        inject_faults: |context| {
            let (others, follower) = context.replicas.split_at(context.replicas.len() - 1);
            // By default, the controller checks for unclean elections only every five minutes.
            context.script.set(Setting::UNCLEAN_LEADER_ELECTION_INTERVAL_MS, 1_000);
            context.act(0, "stop", follower);
            context.act(3_000, "stop", others);
            context.act(4_000, "start", follower);
            // The follower can only register once its old session has expired.
            context.act(13_000, "start", others);
            18
        },
        remark: None,
    },
    Rule {
        title: "A short retention",
        fault_description: "The consumers are down for longer than the topic keeps its records. Here both take only seconds.",
        harm: DELETED,
        check: Check::Topic(|topic| {
            let limit = Setting::RETENTION_MS;
            (topic.retention(limit)? < SHORT_RETENTION_MS).then(|| Change::of(limit, limit.default()))
        }),
        inject_faults: |context| outlast_retention(context, Setting::RETENTION_MS),
        remark: None,
    },
    Rule {
        title: "A small retention.bytes",
        fault_description: "The consumers are down until more has come than a partition keeps. Here that takes only seconds.",
        harm: DELETED,
        check: Check::Topic(|topic| {
            let limit = Setting::RETENTION_BYTES;
            (topic.retention(limit)? < SMALL_RETENTION_BYTES).then(|| Change::of(limit, -1))
        }),
        inject_faults: |context| outlast_retention(context, Setting::RETENTION_BYTES),
        remark: None,
    },
];

/// Stops the consumers for eight seconds. Without the remedy, the retention setting `limit` keeps about three seconds
/// of records. Returns the length of the scenario in seconds.
fn outlast_retention(context: &mut FaultContext, limit: &'static Setting) -> u64 {
    let script = &mut *context.script;
    for interval in [
        Setting::SEGMENT_MS,
        Setting::LOG_RETENTION_CHECK_INTERVAL_MS,
        Setting::LOG_INITIAL_TASK_DELAY_MS,
    ] {
        script.set(interval, 1_000);
    }
    script.set(limit, if limit == Setting::RETENTION_MS { 3_000 } else { 8_000 });
    script.act(context.at_ms, "consumers:0");
    script.act(context.at_ms + 8_000, "consumers:1");
    13
}

/// Returns the smallest change after which the topic tolerates one broker being down, and each acknowledged record is
/// on two replicas.
fn safe_replication(topic: &Topic) -> Change {
    let replication_factor = topic.replication_factor.max(3);
    let min_isr = topic.placed.min_isr.clamp(2, replication_factor - 1);
    let change = Change {
        replication_factor: (replication_factor != topic.replication_factor).then_some(replication_factor),
        ..Change::default()
    };
    // An unclean election does no harm until there is a second replica.
    let becomes_unclean = topic.placed.is_unclean && topic.replication_factor == 1;
    change
        .with_if(topic.placed.min_isr != min_isr, Setting::MIN_INSYNC_REPLICAS, min_isr)
        .with_if(becomes_unclean, Setting::UNCLEAN_LEADER_ELECTION_ENABLE, false)
}

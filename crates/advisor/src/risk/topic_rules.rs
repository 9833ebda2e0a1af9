//! The rules about the replicas and the settings of a topic. Their runs have producers with `acks=all`.

use super::rule::{Check, FaultContext, Harm, Rule};
use crate::remedy_plan::Change;
use crate::state::TopicState;
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;

/// A retention below this is flagged, because an outage at night is seldom fixed sooner.
const SHORT_RETENTION_MS: u64 = 6 * 3_600_000;
/// A `retention.bytes` below this is flagged. A partition that gets 5 KB/s fills it in about `SHORT_RETENTION_MS`.
const SMALL_RETENTION_BYTES: u64 = 100_000_000;
const DELETED: Harm = Harm::loss("deleted records before the group read them", Measure::LOST_BY_GROUP);

pub(super) static RULES: [Rule; 6] = [
    Rule {
        title: "Only one replica",
        fault_description: "A broker loses its disk.",
        harm: Harm::LOST,
        check: Check::Topic {
            concerns: |topic, partition| topic.replication_factor.is_some() && partition.replica_count() == 1,
            remedy: safe_replication,
        },
        inject_faults: |moment| {
            let leader = &moment.replicas[..1];
            moment.act(0, "lose-disk", leader);
            moment.act(2_000, "start", leader);
            20
        },
        remark: None,
    },
    Rule {
        title: "min.insync.replicas needs every replica",
        fault_description: "One broker stops cleanly, as in each upgrade.",
        harm: Harm::STOPPED,
        check: Check::Topic {
            concerns: |topic, partition| {
                topic.replication_factor.is_some()
                    && (2..=topic.min_isr_or_default()).contains(&partition.replica_count())
            },
            remedy: safe_replication,
        },
        inject_faults: |moment| {
            moment.act(0, "stop", &moment.replicas[..1]);
            5
        },
        remark: None,
    },
    Rule {
        title: "min.insync.replicas=1",
        fault_description: "The followers stop for a moment. Then the leader loses its disk.",
        harm: Harm::LOST,
        check: Check::Topic {
            concerns: |topic, partition| topic.min_isr == Some(1) && partition.replica_count() > 1,
            remedy: safe_replication,
        },
        inject_faults: |moment| {
            let (leader, followers) = moment.replicas.split_at(1);
            let (last_in_sync, others) = followers.split_at(1);
            moment.act(0, "stop", others);
            moment.act(500, "stop", last_in_sync);
            moment.act(3_000, "lose-disk", leader);
            // It must be back first, or an unclean election would cause a loss that is not this rule's.
            moment.act(4_000, "start", last_in_sync);
            moment.act(12_000, "start", others);
            moment.act(12_000, "start", leader);
            19
        },
        remark: None,
    },
    Rule {
        title: "Unclean leader election",
        fault_description: "A follower stops. The other replicas take more records, and stop too. The follower comes back first.",
        harm: Harm::LOST,
        check: Check::Topic {
            concerns: |topic, partition| topic.is_unclean && partition.replica_count() > 1,
            remedy: |_| Change::default().with(Setting::UNCLEAN_LEADER_ELECTION_ENABLE, false),
        },
        inject_faults: |moment| {
            let (others, follower) = moment.replicas.split_at(moment.replicas.len() - 1);
            // By default, the controller checks for unclean elections only every five minutes.
            moment.script.set(Setting::UNCLEAN_LEADER_ELECTION_INTERVAL_MS, 1_000);
            moment.act(0, "stop", follower);
            moment.act(3_000, "stop", others);
            moment.act(4_000, "start", follower);
            // The follower can only register once its old session has expired.
            moment.act(13_000, "start", others);
            18
        },
        remark: None,
    },
    Rule {
        title: "A short retention",
        fault_description: "The consumers are down for longer than the topic keeps its records. Here both take only seconds.",
        harm: DELETED,
        check: Check::Topic {
            concerns: |topic, _| topic.retention_ms.is_some_and(|ms| ms < SHORT_RETENTION_MS),
            remedy: |_| Change::default().with(Setting::RETENTION_MS, Setting::RETENTION_MS.default()),
        },
        inject_faults: |moment| outlast_retention(moment, Setting::RETENTION_MS),
        remark: Some("The disks need room for seven days then."),
    },
    Rule {
        title: "A small retention.bytes",
        fault_description: "The consumers are down until more has come than a partition keeps. Here that takes only seconds.",
        harm: DELETED,
        check: Check::Topic {
            concerns: |topic, _| topic.retention_bytes.is_some_and(|bytes| bytes < SMALL_RETENTION_BYTES),
            remedy: |_| Change::default().with(Setting::RETENTION_BYTES, -1),
        },
        inject_faults: |moment| outlast_retention(moment, Setting::RETENTION_BYTES),
        remark: Some("Only retention.ms limits the size of the topic then."),
    },
];

/// Stops the consumers for eight seconds. Without the remedy, the retention setting `limit` keeps about three seconds
/// of records. Returns the length of the scenario in seconds.
fn outlast_retention(moment: &mut FaultContext, limit: &'static Setting) -> u64 {
    let script = &mut *moment.script;
    for often in [
        Setting::SEGMENT_MS,
        Setting::LOG_RETENTION_CHECK_INTERVAL_MS,
        Setting::LOG_INITIAL_TASK_DELAY_MS,
    ] {
        script.set(often, 1_000);
    }
    script.set(limit, if limit == Setting::RETENTION_MS { 3_000 } else { 8_000 });
    script.act(moment.at_ms, "consumers:0");
    script.act(moment.at_ms + 8_000, "consumers:1");
    13
}

/// Returns the smallest change after which the topic tolerates one broker being down, and each acknowledged record is
/// on two replicas.
pub(crate) fn safe_replication(topic: &TopicState) -> Change {
    let fewest = topic.fewest_replicas();
    let wanted = (fewest < 3).then(|| topic.replication_factor.map_or(3, |factor| factor.clamp(3, 5)) as usize);
    let minimum = topic.min_isr_or_default().clamp(2, wanted.unwrap_or(fewest) - 1);
    let change = Change {
        min_replicas: wanted,
        ..Change::default()
    };
    change
        .with_if(
            topic.min_isr != Some(minimum as u32),
            Setting::MIN_INSYNC_REPLICAS,
            minimum,
        )
        // An unclean election does no harm until there is a second replica.
        .with_if(
            topic.is_unclean && fewest == 1,
            Setting::UNCLEAN_LEADER_ELECTION_ENABLE,
            false,
        )
}

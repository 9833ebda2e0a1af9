//! Random changes to a design, of the kinds that a candidate makes.

use super::pick;
use partitura_engine::base::Random;
use partitura_engine::setup::{Scope, Setting};
use partitura_run::Plan;

/// The settings that are varied, each with its values.
const VALUES: &[(&Setting, &[&str])] = &[
    (Setting::BROKERS, &["3", "4"]),
    (Setting::PARTITIONS, &["1", "2", "3", "4", "6", "8"]),
    (Setting::REPLICATION_FACTOR, &["1", "2", "3"]),
    (Setting::MIN_INSYNC_REPLICAS, &["1", "2", "3"]),
    (Setting::UNCLEAN_LEADER_ELECTION_ENABLE, &["true"]),
    (Setting::CLEANUP_POLICY, &["compact", "delete"]),
    (Setting::RETENTION_MS, &["10000", "60000", "3600000"]),
    (
        Setting::KEY,
        &["none", "subject", "salt:4", "salt:16", "compound:region:4"],
    ),
    (Setting::ACKS, &["0", "1"]),
    (Setting::ENABLE_IDEMPOTENCE, &["false"]),
    (Setting::RETRIES, &["0", "3", "100"]),
    (Setting::DELIVERY_TIMEOUT_MS, &["31000", "60000"]),
    (Setting::REQUEST_TIMEOUT_MS, &["1000", "5000"]),
    (Setting::LINGER_MS, &["0", "100", "500"]),
    (Setting::OFFSET_FLUSH_INTERVAL_MS, &["100", "1000", "60000"]),
    (Setting::CONSUMERS, &["1", "2", "3", "4", "6"]),
    (Setting::WORKERS, &["1", "2", "4"]),
    (Setting::WORKER_ORDER, &["none", "key", "partition"]),
    (Setting::COMMIT, &["before-processing", "each-poll", "each-record"]),
    (Setting::ENABLE_AUTO_COMMIT, &["true", "false"]),
    (Setting::AUTO_COMMIT_INTERVAL_MS, &["100", "1000", "20000"]),
    (Setting::AUTO_OFFSET_RESET, &["latest", "earliest"]),
    (Setting::ISOLATION_LEVEL, &["read_uncommitted", "read_committed"]),
    (Setting::MAX_POLL_RECORDS, &["1", "10", "2000"]),
    (Setting::MAX_POLL_INTERVAL_MS, &["10000", "60000"]),
    (Setting::SESSION_TIMEOUT_MS, &["10000", "45000"]),
    (Setting::GROUP_PROTOCOL, &["classic", "consumer"]),
    (
        Setting::PARTITION_ASSIGNMENT_STRATEGY,
        &["roundrobin", "cooperative-sticky"],
    ),
    (Setting::SINK_DEDUP, &["on", "off"]),
    (
        Setting::FAILURE_POLICY,
        &["stop", "skip", "in-place", "seek-back", "retry-topics"],
    ),
    (
        Setting::RETRY_DELAYS_MS,
        &["1000,5000", "500,2000,8000", "1000,5000,30000", "2000,10000,60000"],
    ),
    (Setting::RETRY_POISON, &["on", "off"]),
    (Setting::RETRY_KEEP_ORDER, &["on", "off"]),
    (Setting::DEAD_LETTERS, &["on", "off"]),
    (Setting::KAFKA_STREAMS, &["true", "false"]),
    (Setting::PROCESSING_GUARANTEE, &["at_least_once", "exactly_once_v2"]),
    (Setting::STATE_RESTORE, &["none"]),
    (Setting::COMMIT_INTERVAL_MS, &["100", "500", "1000", "5000"]),
    (Setting::STATESTORE_CACHE_MAX_BYTES, &["0", "1000"]),
    (Setting::WINDOW_GRACE_MS, &["5000", "8000", "10000"]),
    (Setting::WINDOW_EMIT, &["suppress", "onWindowClose"]),
];

/// Returns the design with one to four random valid changes to its settings.
pub(super) fn vary(original: &Plan, random: &mut Random) -> Plan {
    let mut plan = original.clone();
    let mut wanted = 1 + random.below(4);
    while wanted > 0 {
        if let Some(changed) = change(&plan, random) {
            plan = changed;
            wanted -= 1;
        }
    }
    plan
}

/// Applies one random change of a setting. Returns `None` if the change is invalid or has no effect.
fn change(plan: &Plan, random: &mut Random) -> Option<Plan> {
    let (setting, values) = *pick(VALUES, random);
    let setup = plan.setup().ok()?;
    let scoped = match setting.scope() {
        Scope::Topic => setting.of(&pick(&setup.topics, random).name),
        Scope::Group => setting.of(pick(&setup.groups, random).name()),
        Scope::Run => setting.into(),
    };
    let mut changed = plan.clone();
    changed.set(scoped.clone(), pick::<&str>(values, random)).ok()?;
    let after = changed.setup().ok()?;
    (scoped.check_effect(&after).is_ok() && scoped.read(&after) != scoped.read(&setup)).then_some(changed)
}

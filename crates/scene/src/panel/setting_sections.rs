//! The order and grouping of settings in the panel. Settings of the current view come first.

use partitura_engine::setup::{Area, Setting};
use partitura_lesson::ViewId;

/// Settings under one heading.
#[derive(Debug)]
pub struct Section {
    /// The text of the heading.
    pub title: &'static str,
    /// The section's settings, the most important first.
    pub settings: &'static [&'static Setting],
    /// The extra content below the settings.
    pub below: Below,
}

/// Extra content of a section.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Below {
    /// No extra content.
    Nothing,
    /// The buttons that add and remove a topic.
    Topics,
    /// The field for the user's own keys.
    OwnKeys,
    /// The form that sends one record.
    SendForm,
    /// The seed, which is not in the settings catalogue.
    Seed,
}

const fn section(title: &'static str, settings: &'static [&'static Setting]) -> Section {
    Section {
        title,
        settings,
        below: Below::Nothing,
    }
}

/// The most important settings, shown in every view.
const ALWAYS: [Section; 9] = [
    Section {
        title: "Cluster and topic",
        settings: &[
            Setting::BROKERS,
            Setting::PARTITIONS,
            Setting::REPLICATION_FACTOR,
            Setting::MIN_INSYNC_REPLICAS,
        ],
        below: Below::Topics,
    },
    Section {
        title: "Traffic",
        settings: &[Setting::RATE, Setting::KEY, Setting::KEYS],
        below: Below::OwnKeys,
    },
    Section {
        title: "Single record",
        settings: &[],
        below: Below::SendForm,
    },
    section(
        "Consumer group",
        &[
            Setting::CONSUMERS,
            Setting::CONSUMER_CLIENT,
            Setting::PROCESSING_MS,
            Setting::WORKERS,
            Setting::COMMIT,
            Setting::GROUP_PROTOCOL,
            Setting::PARTITION_ASSIGNMENT_STRATEGY,
            Setting::ORDER_REPAIR,
        ],
    ),
    section(
        "Producers",
        &[
            Setting::PRODUCERS,
            Setting::PRODUCER_CLIENT,
            Setting::ACKS,
            Setting::ENABLE_IDEMPOTENCE,
            Setting::PARTITIONER_CLASS,
            Setting::LINGER_MS,
            Setting::BATCH_SIZE,
        ],
    ),
    section(
        "Capacity and limits",
        &[
            Setting::BROKER_RECORDS_PER_SECOND,
            Setting::BROKER_BYTES_PER_SECOND,
            Setting::BUFFER_MEMORY,
            Setting::SOURCE,
            Setting::SEND_LIMIT,
            Setting::PRODUCER_BYTE_RATE,
            Setting::CONSUMER_BYTE_RATE,
            Setting::CLIENT_ID,
        ],
    ),
    section(
        "Processing failures",
        &[
            Setting::POISON,
            Setting::FAILURE_PERCENT,
            Setting::DOWNSTREAM,
            Setting::FAILURE_POLICY,
            Setting::RETRY_DELAYS_MS,
        ],
    ),
    section(
        "Broker failures",
        &[
            Setting::UNCLEAN_LEADER_ELECTION_ENABLE,
            Setting::BROKER_SESSION_TIMEOUT_MS,
            Setting::REPLICA_LAG_TIME_MAX_MS,
            Setting::CONTROLLERS,
            Setting::PROCESS_ROLES,
        ],
    ),
    Section {
        title: "Random seed",
        settings: &[],
        below: Below::Seed,
    },
];

const RUNNING: [Section; 1] = [section(
    "Running it",
    &[
        Setting::ALERTS,
        Setting::RESTART_ORDER,
        Setting::DISK_BYTES,
        Setting::SECURITY_PROTOCOL,
        Setting::CREDENTIALS,
    ],
)];

const OTHER_BROKERS: [Section; 1] = [section(
    "Other brokers",
    &[
        Setting::RABBITMQ_QUEUE,
        Setting::RABBITMQ_TYPE,
        Setting::RABBITMQ_PREFETCH,
        Setting::SQS_QUEUE,
        Setting::PULSAR_SUBSCRIPTION,
        Setting::DELIVERY_DELAY_MS,
        Setting::MIGRATION_STEP,
        Setting::MIGRATION_SWITCH,
    ],
)];

const SERVICE: [Section; 1] = [section(
    "A service with a database",
    &[
        Setting::SERVICE_TOPIC,
        Setting::SERVICE_WRITES,
        Setting::SCHEMA_REGISTRY,
        Setting::SCHEMA_COMPATIBILITY_LEVEL,
        Setting::SERVICE_SCHEMA,
    ],
)];

const STREAMS: [Section; 1] = [section(
    "Stream processing",
    &[
        Setting::STREAM_OPERATION,
        Setting::STATE_RESTORE,
        Setting::WINDOW_SIZE_MS,
        Setting::WINDOW_GRACE_MS,
    ],
)];

const REGIONS: [Section; 1] = [section(
    "Two regions",
    &[
        Setting::MIRROR_TOPIC,
        Setting::MIRROR_DIRECTION,
        Setting::MIRROR_LATENCY_MS,
        Setting::SYNC_GROUP_OFFSETS_ENABLED,
        Setting::EAST_CONSUMER_ISOLATION_LEVEL,
    ],
)];

const LOG: [Section; 3] = [
    section(
        "Retention and compaction",
        &[
            Setting::CLEANUP_POLICY,
            Setting::RETENTION_MS,
            Setting::RETENTION_BYTES,
            Setting::SEGMENT_MS,
            Setting::LOG_RETENTION_CHECK_INTERVAL_MS,
            Setting::MIN_CLEANABLE_DIRTY_RATIO,
            Setting::DELETE_RETENTION_MS,
        ],
    ),
    section(
        "Transactions",
        &[
            Setting::TRANSACTIONAL_ID,
            Setting::TRANSACTION_INTERVAL_MS,
            Setting::TRANSACTION_ABORT_PERCENT,
            Setting::ISOLATION_LEVEL,
            Setting::OUTPUT_TOPIC,
            Setting::PROCESSING_GUARANTEE,
        ],
    ),
    section(
        "Batches",
        &[
            Setting::LINGER_MS,
            Setting::BATCH_SIZE,
            Setting::COMPRESSION_TYPE,
            Setting::VALUE_CONTENT,
        ],
    ),
];

const GROUPS: [Section; 2] = [
    section(
        "Membership and assignment",
        &[
            Setting::CONSUMERS,
            Setting::PROCESSING_MS,
            Setting::GROUP_PROTOCOL,
            Setting::PARTITION_ASSIGNMENT_STRATEGY,
            Setting::GROUP_REMOTE_ASSIGNOR,
            Setting::GROUP_INSTANCE_ID,
            Setting::SESSION_TIMEOUT_MS,
            Setting::HEARTBEAT_INTERVAL_MS,
            Setting::MAX_POLL_INTERVAL_MS,
            Setting::MAX_POLL_RECORDS,
            Setting::GROUP_TOPICS,
            Setting::MORE_GROUPS,
        ],
    ),
    section(
        "Commits and order",
        &[
            Setting::COMMIT,
            Setting::ENABLE_AUTO_COMMIT,
            Setting::AUTO_COMMIT_INTERVAL_MS,
            Setting::AUTO_OFFSET_RESET,
            Setting::ORDER_REPAIR,
        ],
    ),
];

const DISKS: [Section; 1] = [section(
    "From memory to the disk",
    &[
        Setting::FLUSH_MESSAGES,
        Setting::DISK_FLUSH_MS,
        Setting::VM_DIRTY_EXPIRE_CENTISECS,
        Setting::RACKS,
    ],
)];

const CLIENTS: [Section; 3] = [
    section(
        "Quotas",
        &[
            Setting::CLIENT_ID,
            Setting::PRODUCER_BYTE_RATE,
            Setting::GROUP_CLIENT_ID,
            Setting::CONSUMER_BYTE_RATE,
        ],
    ),
    section(
        "Transactional ids",
        &[
            Setting::TRANSACTIONAL_ID,
            Setting::TRANSACTION_ID_SUFFIX,
            Setting::TRANSACTION_INTERVAL_MS,
        ],
    ),
    section(
        "Zones",
        &[
            Setting::RACKS,
            Setting::REPLICA_SELECTOR_CLASS,
            Setting::CLIENT_RACK,
            Setting::REPLICA_FETCH_WAIT_MAX_MS,
        ],
    ),
];

/// The headings of the remaining settings, in display order.
const AREAS: [(Area, &str); 13] = [
    (Area::Cluster, "Brokers"),
    (Area::Topic, "Topic"),
    (Area::Log, "Log"),
    (Area::Workload, "Traffic"),
    (Area::Producers, "Producers"),
    (Area::Consumers, "Consumers"),
    (Area::Group, "Group"),
    (Area::Transactions, "Transactions"),
    (Area::Streams, "Stream processing"),
    (Area::Systems, "Around Kafka"),
    (Area::OtherBrokers, "Other brokers"),
    (Area::Network, "Network"),
    (Area::Run, "Run"),
];

/// The sections of a view: its own ones, then the common ones.
pub fn of(view_id: ViewId) -> impl Iterator<Item = &'static Section> {
    own(view_id).iter().chain(&ALWAYS)
}

/// The settings of a section in a view. A setting appears only in the first section that lists it.
pub fn rows(section: &'static Section, view_id: ViewId) -> impl Iterator<Item = &'static Setting> {
    section.settings.iter().copied().filter(move |setting| {
        of(view_id)
            .find(|s| s.settings.contains(setting))
            .is_some_and(|first| first.title == section.title)
    })
}

/// The settings that no section of the view lists, by area. Empty areas are left out.
pub fn others(view_id: ViewId) -> impl Iterator<Item = (&'static str, Vec<&'static Setting>)> {
    let is_left = move |setting: &&Setting| {
        let has_a_form = [Setting::OWN_KEYS, Setting::OWN_WEIGHTS].contains(setting);
        !has_a_form && of(view_id).all(|section| !section.settings.contains(setting))
    };
    AREAS.iter().filter_map(move |(area, title)| {
        let rest: Vec<_> = Setting::all().filter(|s| s.area == *area).filter(is_left).collect();
        (!rest.is_empty()).then_some((*title, rest))
    })
}

fn own(view_id: ViewId) -> &'static [Section] {
    match view_id {
        // A run offers each of these views only if it has the systems that the view shows.
        ViewId::OtherBrokers => &OTHER_BROKERS,
        ViewId::Outbox | ViewId::Schemas => &SERVICE,
        ViewId::Windows | ViewId::Join => &STREAMS,
        ViewId::Regions => &REGIONS,
        ViewId::Controllers | ViewId::Security => &RUNNING,
        ViewId::Log => &LOG,
        ViewId::Groups => &GROUPS,
        ViewId::Disks => &DISKS,
        ViewId::Clients => &CLIENTS,
        _ => &[],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_setting_appears_exactly_once_in_every_view() {
        for view_id in ViewId::ALL {
            let mut names: Vec<&str> = of(view_id).flat_map(|s| rows(s, view_id)).map(|s| s.name).collect();
            names.extend(others(view_id).flat_map(|(_, rest)| rest).map(|s| s.name));
            names.extend([Setting::OWN_KEYS.name, Setting::OWN_WEIGHTS.name]);
            names.sort_unstable();
            let mut all: Vec<&str> = Setting::all().map(|s| s.name).collect();
            all.sort_unstable();
            assert_eq!(names, all, "{view_id:?}");
        }
    }

    #[test]
    fn the_settings_of_the_current_view_come_first() {
        let first = |view_id| of(view_id).flat_map(move |s| rows(s, view_id)).next().map(|s| s.name);
        assert_eq!(first(ViewId::Brokers), Some("brokers"));
        assert_eq!(first(ViewId::System), Some("brokers"));
        assert_eq!(first(ViewId::Groups), Some("consumers"));
    }
}

//! The order and grouping of settings in the panel. Settings of the current view come first.

use partitura_engine::setup::{Area, Setting};
use partitura_run::view_id::ViewId;

/// Settings under one heading.
#[derive(Debug)]
pub struct Section {
    /// The text of the heading.
    pub title: &'static str,
    /// The names of the settings, most important first.
    pub names: &'static [&'static str],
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

/// Not listed as a row, because [`Below::OwnKeys`] has a field for it.
pub const OWN_KEYS: &str = "own.keys";
/// Not listed as a row. Shown below the user's own keys if their distribution uses weights.
pub const WEIGHTS: &str = "own.weights";

const fn section(title: &'static str, names: &'static [&'static str]) -> Section {
    Section {
        title,
        names,
        below: Below::Nothing,
    }
}

/// The most important settings, shown in every view.
const ALWAYS: [Section; 8] = [
    Section {
        title: "Cluster and topic",
        names: &["brokers", "partitions", "replication.factor", "min.insync.replicas"],
        below: Below::Topics,
    },
    Section {
        title: "Traffic",
        names: &["rate", "key", "keys"],
        below: Below::OwnKeys,
    },
    Section {
        title: "Single record",
        names: &[],
        below: Below::SendForm,
    },
    section(
        "Consumer group",
        &[
            "consumers",
            "consumer.client",
            "processing.ms",
            "commit",
            "group.protocol",
            "partition.assignment.strategy",
            "order.repair",
        ],
    ),
    section(
        "Producers",
        &[
            "producers",
            "producer.client",
            "acks",
            "enable.idempotence",
            "partitioner.class",
            "linger.ms",
            "batch.size",
        ],
    ),
    section(
        "Capacity and limits",
        &[
            "broker.records.per.second",
            "broker.bytes.per.second",
            "buffer.memory",
            "source",
            "send.limit",
            "producer_byte_rate",
            "consumer_byte_rate",
            "client.id",
        ],
    ),
    section(
        "Broker failures",
        &[
            "unclean.leader.election.enable",
            "broker.session.timeout.ms",
            "replica.lag.time.max.ms",
            "controllers",
            "process.roles",
        ],
    ),
    Section {
        title: "Random seed",
        names: &[],
        below: Below::Seed,
    },
];

const SYSTEM: [Section; 5] = [
    section(
        "Running it",
        &[
            "alerts",
            "restart.order",
            "disk.bytes",
            "security.protocol",
            "credentials",
        ],
    ),
    section(
        "Other brokers",
        &[
            "rabbitmq.queue",
            "rabbitmq.type",
            "rabbitmq.prefetch",
            "sqs.queue",
            "pulsar.subscription",
            "delivery.delay.ms",
            "migration.step",
            "migration.switch",
        ],
    ),
    section(
        "A service with a database",
        &[
            "service.topic",
            "service.writes",
            "schema.registry",
            "schema.compatibility.level",
            "service.schema",
        ],
    ),
    section(
        "Stream processing",
        &["stream.operation", "state.restore", "window.size.ms", "window.grace.ms"],
    ),
    section(
        "Two regions",
        &[
            "mirror.topic",
            "mirror.direction",
            "mirror.latency.ms",
            "sync.group.offsets.enabled",
            "east.consumer.isolation.level",
        ],
    ),
];

const LOG: [Section; 3] = [
    section(
        "Retention and compaction",
        &[
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "segment.ms",
            "log.retention.check.interval.ms",
            "min.cleanable.dirty.ratio",
            "delete.retention.ms",
        ],
    ),
    section(
        "Transactions",
        &[
            "transactional.id",
            "transaction.interval.ms",
            "transaction.abort.percent",
            "isolation.level",
            "output.topic",
            "processing.guarantee",
        ],
    ),
    section(
        "Batches",
        &["linger.ms", "batch.size", "compression.type", "value.content"],
    ),
];

const GROUPS: [Section; 2] = [
    section(
        "Membership and assignment",
        &[
            "consumers",
            "processing.ms",
            "group.protocol",
            "partition.assignment.strategy",
            "group.remote.assignor",
            "group.instance.id",
            "session.timeout.ms",
            "heartbeat.interval.ms",
            "max.poll.interval.ms",
            "max.poll.records",
            "group.topics",
            "more.groups",
        ],
    ),
    section(
        "Commits and order",
        &[
            "commit",
            "enable.auto.commit",
            "auto.commit.interval.ms",
            "auto.offset.reset",
            "order.repair",
        ],
    ),
];

const RETRIES: [Section; 2] = [
    section("Failures", &["poison", "failure.percent", "downstream"]),
    section(
        "Error handling",
        &[
            "failure.policy",
            "retry.delays.ms",
            "retry.jitter.percent",
            "retry.keep.order",
            "retry.consumers",
            "dead.letters",
            "sink.dedup",
            "commit",
        ],
    ),
];

const DISKS: [Section; 1] = [section(
    "From memory to the disk",
    &["flush.messages", "disk.flush.ms", "vm.dirty_expire_centisecs", "racks"],
)];

const QUEUE: [Section; 3] = [
    section(
        "Work queue",
        &["queue.workers", "queue.visibility.timeout.ms", "queue.max.receives"],
    ),
    section("Groups on the topic", &["consumers", "more.groups", "processing.ms"]),
    section(
        "Share groups",
        &[
            "share.groups",
            "share.acknowledgement.mode",
            "share.auto.offset.reset",
            "group.share.record.lock.duration.ms",
            "group.share.delivery.count.limit",
        ],
    ),
];

const CLIENTS: [Section; 3] = [
    section(
        "Quotas",
        &[
            "client.id",
            "producer_byte_rate",
            "group.client.id",
            "consumer_byte_rate",
        ],
    ),
    section(
        "Transactional ids",
        &["transactional.id", "transaction.id.suffix", "transaction.interval.ms"],
    ),
    section(
        "Zones",
        &[
            "racks",
            "replica.selector.class",
            "client.rack",
            "replica.fetch.wait.max.ms",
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

/// The sections of a view: its own ones, then the common ones. The map shows everything, so it begins with those.
pub fn of(view_id: ViewId) -> impl Iterator<Item = &'static Section> {
    let (first, second) = match view_id {
        ViewId::System => (&ALWAYS[..], own(view_id)),
        _ => (own(view_id), &ALWAYS[..]),
    };
    first.iter().chain(second)
}

/// The settings of a section in a view. A setting appears only in the first section that lists it.
pub fn rows(section: &'static Section, view_id: ViewId) -> impl Iterator<Item = &'static Setting> {
    let names = section.names.iter().copied();
    names
        .filter(move |name| {
            of(view_id)
                .find(|s| s.names.contains(name))
                .is_some_and(|first| first.title == section.title)
        })
        .filter_map(Setting::find)
}

/// The settings that no section of the view lists, by area. Empty areas are left out.
pub fn others(view_id: ViewId) -> impl Iterator<Item = (&'static str, Vec<&'static Setting>)> {
    let is_left = move |setting: &&Setting| {
        let has_a_form = [OWN_KEYS, WEIGHTS].contains(&setting.name);
        !has_a_form && of(view_id).all(|section| !section.names.contains(&setting.name))
    };
    AREAS.iter().filter_map(move |(area, title)| {
        let rest: Vec<_> = Setting::all().filter(|s| s.area == *area).filter(is_left).collect();
        (!rest.is_empty()).then_some((*title, rest))
    })
}

fn own(view_id: ViewId) -> &'static [Section] {
    match view_id {
        _ if view_id.main_view() == ViewId::System => &SYSTEM,
        ViewId::Log => &LOG,
        ViewId::Groups => &GROUPS,
        ViewId::Retries => &RETRIES,
        ViewId::Queue => &QUEUE,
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
            names.extend([OWN_KEYS, WEIGHTS]);
            names.sort_unstable();
            let mut all: Vec<&str> = Setting::all().map(|s| s.name).collect();
            all.sort_unstable();
            assert_eq!(names, all, "{view_id:?}");
        }
    }

    #[test]
    fn every_name_is_in_the_catalogue() {
        for section in ViewId::ALL.into_iter().flat_map(of) {
            for name in section.names {
                assert!(Setting::find(name).is_some(), "{name}");
            }
        }
    }

    #[test]
    fn the_settings_of_the_current_view_come_first() {
        let first = |view_id| of(view_id).flat_map(move |s| rows(s, view_id)).next().map(|s| s.name);
        assert_eq!(first(ViewId::Brokers), Some("brokers"));
        assert_eq!(first(ViewId::System), Some("brokers"));
        assert_eq!(first(ViewId::Groups), Some("consumers"));
        assert_eq!(first(ViewId::Retries), Some("poison"));
        assert_eq!(first(ViewId::Queue), Some("queue.workers"));
    }
}

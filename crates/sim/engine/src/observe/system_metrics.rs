//! Metrics that compare a system around Kafka with the logs, and those of stream applications.

use crate::apps::application::{Migration, Sink, StreamMetrics};
use crate::apps::consumer_app::ConsumerApp;
use crate::base::{KeyId, Micros, NodeId, Offset, System};
use crate::log::LogEntry;
use crate::sim::{Focus, World};

/// A comparison of the rows in the service's database with the events in its topic.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct DatabaseAgreement {
    /// Rows in the database.
    pub rows: u64,
    /// Events in the topic, each counted once.
    pub events: u64,
    /// Rows without an event.
    pub only_in_database: u64,
    /// The part of `only_in_database` whose events are neither in flight nor deleted by retention or compaction.
    pub missing_events: u64,
    /// Events without a row.
    pub only_in_kafka: u64,
    /// Duplicate events in the topic.
    pub repeated: u64,
}

impl DatabaseAgreement {
    /// The grace period after a row is written, during which its event counts as in flight and not as missing.
    pub const GRACE_PERIOD_US: Micros = 5_000_000;
}

impl World {
    /// Compares the rows of the simulated service's database with the events in its topic, after retention and
    /// compaction. The service is meant to publish one event for each row. `None` without a service.
    #[must_use]
    pub fn agreement(&self) -> Option<DatabaseAgreement> {
        let topic = self.on_topic(self.setup.find_topic(&self.setup.systems.service_topic)?);
        let database_rows = self.database().map_or(&[][..], |database| database.rows());
        // Each `Sink` serves as a set of records that also counts duplicates.
        let dedup = false;
        let mut rows = Sink::default();
        let mut events = Sink::default();
        for row in database_rows {
            rows.apply(row.subject, row.sequence, dedup);
        }
        // Each partition is read from its leader, or from its longest replica if it has no leader.
        for replica in topic.leaders_or_longest() {
            for (_, record) in replica.log().entries_from(Offset::ZERO).flat_map(LogEntry::records) {
                events.apply(record.subject, record.sequence, dedup);
            }
        }
        let both = rows.common(&events);

        // A recent row's event may still be on its way, but only while the processes that could write it are alive.
        let writers = [System::Service, System::Connect].map(NodeId::System);
        let grace_us = if writers.into_iter().all(|node| self.is_alive(node)) {
            DatabaseAgreement::GRACE_PERIOD_US
        } else {
            0
        };
        // An event that retention, compaction or DeleteRecords has removed is not missing.
        let expired = &topic.writes().identities.expired;
        let missing = database_rows.iter().filter(|row| {
            let is_due = row.sent_us + grace_us <= self.now && !topic.is_deleted();
            is_due && !events.has(row.subject, row.sequence) && !expired.contains(row.subject, row.sequence)
        });
        let missing_events = missing.count() as u64;

        let rows = rows.metrics();
        let events = events.metrics();
        Some(DatabaseAgreement {
            rows: rows.applied,
            events: events.applied,
            only_in_database: rows.applied - both,
            missing_events,
            // Without a database, there is nothing that the events could disagree with.
            only_in_kafka: if self.database().is_some() {
                events.applied - both
            } else {
                0
            },
            repeated: events.repeated,
        })
    }

    /// Returns the migration from RabbitMQ to Kafka, and the number of messages that have had no effect yet. `None`
    /// without a migration.
    #[must_use]
    pub fn migration(&self) -> Option<(&Migration, u64)> {
        let Focus { topic, group, .. } = self.beside_other_brokers();
        let migration = self.downstreams[group].migration.as_deref()?;
        let sent = self.sources[topic].subjects.total();
        Some((migration, sent.saturating_sub(migration.effects().applied)))
    }
}

impl<'w> Focus<'w> {
    /// Whether retention or compaction has deleted the record with this subject and sequence number.
    #[must_use]
    pub fn has_expired(self, subject: KeyId, sequence: u32) -> bool {
        self.writes().identities.expired.contains(subject, sequence)
    }

    /// The metrics of the group's stream application, summed over its consumers.
    #[must_use]
    pub fn stream(self) -> StreamMetrics {
        self.downstreams[self.group].stream
    }

    /// Whether the service that the group's application calls is down.
    #[must_use]
    pub fn is_sink_down(self) -> bool {
        self.group().downstream.down
    }

    /// How long each call to the group's database holds the lock that its consumers share; 0 if there is none.
    #[must_use]
    pub fn sink_lock_us(&self) -> Micros {
        self.group().downstream.lock_us
    }

    /// Returns the applications of the consumers that the group should have, running or not, each with its consumer
    /// number.
    pub fn own_apps(self) -> impl Iterator<Item = (u8, &'w ConsumerApp)> {
        let world = self.world();
        world.members[self.group]
            .iter()
            .filter_map(move |number| Some((*number, world.consumer_app(*number)?)))
    }

    /// Returns the non-zero counts in the state stores of the group's live consumers, one per store. Each is the count
    /// for `subject`, or the store's total if that is `None`.
    pub fn counts(self, subject: Option<KeyId>) -> impl Iterator<Item = u64> {
        let running = self
            .own_apps()
            .filter(move |(number, _)| self.is_alive(NodeId::Consumer(*number)));
        let stores = running.flat_map(|(_, app)| app.stores());
        stores.map(move |store| store.total(subject)).filter(|count| *count > 0)
    }
}

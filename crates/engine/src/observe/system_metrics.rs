//! Metrics that compare a system around Kafka with the logs, and those of stream applications.

use crate::apps::application::{Migration, Sink, StreamMetrics};
use crate::apps::consumer_app::ConsumerApp;
use crate::base::{KeyId, Micros, NodeId, System};
use crate::log::LogEntry;
use crate::server::broker::Replica;
use crate::sim::{Focus, World};

/// What the service's database and its topic have.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct DatabaseAgreement {
    /// Rows in the database.
    pub rows: u64,
    /// Events in the topic, each counted once.
    pub events: u64,
    /// Rows without an event.
    pub only_in_database: u64,
    /// The part of `only_in_database` whose events are neither on their way, nor deleted by retention or compaction.
    pub missing_events: u64,
    /// Events without a row.
    pub only_in_kafka: u64,
    /// Events that are in the topic again.
    pub repeated: u64,
}

impl DatabaseAgreement {
    /// The time in which the event of a new row counts as on its way.
    pub const ON_ITS_WAY_US: Micros = 5_000_000;
}

impl World {
    /// Compares the rows of the service's database with the records that its topic has now, after retention and
    /// compaction. `None` without a service.
    #[must_use]
    pub fn agreement(&self) -> Option<DatabaseAgreement> {
        let topic = self.on_topic(self.setup.find_topic(&self.setup.systems.service_topic)?);
        let (mut rows, mut events) = (Sink::default(), Sink::default());
        for row in self.database().map_or(&[][..], |database| database.rows()) {
            rows.apply(row.subject, row.sequence, false);
        }
        for replica in topic.longest_logs() {
            for (_, record) in replica.log().entries_from(0).flat_map(LogEntry::records) {
                events.apply(record.subject, record.sequence, false);
            }
        }
        let both = rows.common(&events);
        let writers = [System::Service, System::Connect].map(NodeId::System);
        let grace_us = if writers.into_iter().all(|node| self.is_there(node)) {
            DatabaseAgreement::ON_ITS_WAY_US
        } else {
            0
        };
        let (all, expired) = (
            self.database().map_or(&[][..], |database| database.rows()),
            &topic.writes().identities.expired,
        );
        let missing = all.iter().filter(|row| {
            let is_due = row.sent_us + grace_us <= self.now && !topic.is_deleted();
            is_due && !events.has(row.subject, row.sequence) && !expired.contains(row.subject, row.sequence)
        });
        let missing_events = missing.count() as u64;
        let (rows, events) = (rows.metrics(), events.metrics());
        Some(DatabaseAgreement {
            rows: rows.applied,
            events: events.applied,
            only_in_database: rows.applied - both,
            missing_events,
            only_in_kafka: self.database().map_or(0, |_| events.applied - both),
            repeated: events.repeated,
        })
    }

    /// The move from RabbitMQ to Kafka, and the messages that have had no effect so far.
    #[must_use]
    pub fn migration(&self) -> Option<(&Migration, u64)> {
        let Focus { topic, group, .. } = self.beside_other_brokers();
        let migration = self.downstreams[group].migration.as_deref()?;
        Some((
            migration,
            self.sources[topic]
                .subjects
                .total()
                .saturating_sub(migration.effects().applied),
        ))
    }
}

impl<'w> Focus<'w> {
    /// The log of each partition: that of its leader, or else the longest on any disk.
    pub fn longest_logs(self) -> impl Iterator<Item = &'w Replica> {
        (0..self.partition_count()).filter_map(move |index| {
            let partition = self.topic_id()?.partition_at(index);
            let replicas = self
                .world()
                .nodes
                .brokers
                .iter()
                .filter_map(|(broker, _)| broker.replica(partition));
            self.world()
                .leader_replica(partition)
                .or_else(|| replicas.max_by_key(|replica| replica.log().end()))
        })
    }

    /// Whether retention or compaction has deleted that record.
    #[must_use]
    pub fn has_expired(self, subject: KeyId, sequence: u32) -> bool {
        self.writes().identities.expired.contains(subject, sequence)
    }

    /// The sums of the group's stream application.
    #[must_use]
    pub fn stream(self) -> StreamMetrics {
        self.downstreams[self.group].stream
    }

    /// Whether the service that the group's application calls is down.
    #[must_use]
    pub fn is_sink_down(self) -> bool {
        self.downstreams[self.group].is_down()
    }

    /// The consumers that the group should have, with their numbers.
    pub fn own_apps(self) -> impl Iterator<Item = (u8, &'w ConsumerApp)> {
        let world = self.world();
        world.members[self.group]
            .iter()
            .filter_map(move |number| Some((*number, world.consumer_app(*number)?)))
    }

    /// The counts of a subject in each store that has it, or the counts of all subjects.
    pub fn counts(self, subject: Option<KeyId>) -> impl Iterator<Item = u64> {
        let running = self
            .own_apps()
            .filter(move |(number, _)| self.is_there(NodeId::Consumer(*number)));
        let stores = running.flat_map(|(_, app)| app.stores());
        stores.map(move |store| store.total(subject)).filter(|count| *count > 0)
    }

    /// What the group has processed of the topic.
    pub(crate) fn applied(self) -> Option<&'w Sink> {
        let index = self
            .setup
            .topics_of(self.group)
            .iter()
            .position(|topic| *topic == self.topic)?;
        self.world().downstreams[self.group].sink(index)
    }
}

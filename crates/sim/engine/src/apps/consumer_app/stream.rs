//! What a stream application does with each record: it maps, repartitions, counts, merges or joins.

use super::ConsumerApp;
use super::emit::CountUpdate;
use super::store::Windows;
use crate::apps::application::{Emit, MigrationSide, Restore, StreamOperation};
use crate::apps::ctx::AppCtx;
use crate::base::{KeyId, PartitionId};
use crate::client::consumer::RecordRange;
use crate::local_call::Partitioning;
use crate::log::{Record, Timestamp};
use crate::trace::Fact;

/// The size of the value of a record that carries a count.
const COUNT_BYTES: u32 = 8;
/// The window under which a store keeps the rows of a table, which has no windows.
const TABLE_WINDOW: Timestamp = 0;

impl ConsumerApp {
    /// Passes processed records to the application's operation. If the group is the target of a migration from a queue
    /// to Kafka, also reports them to that migration.
    #[cold]
    pub(super) fn operate(&mut self, partition: PartitionId, run: &RecordRange, ctx: &mut AppCtx) {
        let batch = &run.entry.batch;
        for index in run.from as usize..run.to as usize {
            let record = batch.records()[index];
            let timestamp = batch.timestamp_at(index);
            let subject = record.subject;
            let sequence = record.sequence;
            if let Some(migration) = &mut ctx.downstream.migration {
                migration.process(MigrationSide::Kafka, (subject, sequence), batch.sent_us(index));
            }
            match self.config.application.stream.operation {
                StreamOperation::None => {}
                StreamOperation::Map => self.pass_on(partition, record, timestamp, ctx),
                StreamOperation::Repartition => {
                    // The key is the subject without its sources: `ad-1` for `ad-1 via billing`.
                    let key = Some(ctx.dictionary().original(subject));
                    self.pass_on(partition, Record { key, ..record }, timestamp, ctx);
                }
                StreamOperation::Count | StreamOperation::Merge => self.count(partition.index, &record, timestamp, ctx),
                StreamOperation::Join => self.join(partition, &record, timestamp, ctx),
            }
        }
    }

    fn pass_on(&mut self, from: PartitionId, record: Record, timestamp: Timestamp, ctx: &mut AppCtx) {
        self.send_result((from, Partitioning::ByKey), record, Some(timestamp), ctx);
    }

    /// Returns the key by which a record is counted or looked up. Kafka Streams uses the record's key, if it has one; a
    /// hand-written application uses its subject.
    pub(super) fn key_of(&self, record: &Record, ctx: &AppCtx) -> Option<KeyId> {
        if self.is_kafka_streams() {
            record.key
        } else {
            Some(ctx.dictionary().original(record.subject))
        }
    }

    /// Returns the key of a stream record, or `None` if Kafka Streams drops the record. It drops records without a key,
    /// and those without a value except in a windowed count.
    pub(super) fn key_in_stream(&self, record: &Record, ctx: &AppCtx) -> Option<KeyId> {
        let stream = &self.config.application.stream;
        let has_windows = stream.operation == StreamOperation::Count && stream.window_us > 0;
        let needs_value = stream.is_kafka_streams() && !has_windows;
        if needs_value && record.is_tombstone() {
            return None;
        }
        self.key_of(record, ctx)
    }

    /// Adds a record to its key's count in the state store of `task`, and emits the new count.
    fn count(&mut self, task: u16, record: &Record, timestamp: Timestamp, ctx: &mut AppCtx) {
        let Some(key) = self.key_in_stream(record, ctx) else {
            return drop_incomplete(record, ctx);
        };
        // A task is identified by the index of its partitions.
        let Some(store_index) = self.state.stores.iter().position(|store| store.partition.index == task) else {
            return;
        };

        let store = &mut self.state.stores[store_index];
        let stream = &self.config.application.stream;
        let windows = Windows::new(stream);
        let update = if stream.operation == StreamOperation::Merge {
            // A merge adds up the counts of salted keys under the subject without its salt: `ad-1` for `ad-1#3`.
            store.merge(ctx.dictionary().plain(record.subject), (record, timestamp), windows)
        } else {
            store.count(key, timestamp, windows)
        };

        // The store rejects a record whose window has already closed.
        let Some(update) = update else {
            ctx.downstream.stream.late += 1;
            let subject = record.subject;
            let sequence = record.sequence;
            ctx.record(Fact::LateRecordDropped { subject, sequence });
            return;
        };
        let has_output_topic = self.guarantee().is_some();
        if has_output_topic {
            self.emit_count(store_index, update, ctx);
        }
    }

    /// Passes a new count on to the changelog and the output topic. Kafka Streams may hold it back in its cache.
    fn emit_count(&mut self, store_index: usize, update: CountUpdate, ctx: &mut AppCtx) {
        // `store.unwritten` is the cache: the counts that are not written to a topic yet.
        let stream = &self.config.application.stream;
        let store = &mut self.state.stores[store_index];
        let from = store.partition;
        let key_bytes = ctx.dictionary().key_bytes(update.key);

        if !stream.is_kafka_streams() {
            // A hand-written application has no cache.
            self.write_changelog(from, &[update], ctx);
            self.write_counts(from, &[update], ctx);
        } else if stream.emit == Emit::OnWindowClose {
            // The counts of closed windows are read from the store and written at once. Only the changelog goes through
            // the cache.
            let final_counts = store.unwritten.on_window_close(update, stream, ctx.now());
            let has_changelog = stream.restore == Restore::Internal;
            if has_changelog && stream.cache_bytes > 0 {
                store.unwritten.put(update, key_bytes);
                if self.is_cache_full() {
                    // Unlike a commit, an eviction does not search for closed windows (`ThreadCache.maybeEvict`).
                    let evicted = self.state.stores[store_index].unwritten.take_cached();
                    self.write_changelog(from, &evicted, ctx);
                }
            } else {
                self.write_changelog(from, &[update], ctx);
            }
            self.write_counts(from, &final_counts, ctx);
        } else {
            // Both the changelog and the output wait in the cache, until a commit or until it is full.
            store.unwritten.put(update, key_bytes);
            if self.is_cache_full() {
                self.flush_cache(from.index, ctx);
            }
        }
    }

    /// Whether the state stores, which share one cache, together exceed `statestore.cache.max.bytes`.
    fn is_cache_full(&self) -> bool {
        let cached_bytes: u64 = self.state.stores.iter().map(|store| store.unwritten.cache_bytes).sum();
        cached_bytes > self.config.application.stream.cache_bytes
    }

    /// Flushes the cache of each state store, so that its cached counts are written out.
    pub(super) fn flush_caches(&mut self, ctx: &mut AppCtx) {
        let counts: usize = self.state.stores.iter().map(super::StateStore::cached).sum();
        if counts > 0 {
            ctx.record_as_cause(Fact::CacheFlushed { counts: counts as u32 });
        }
        for index in 0..self.state.stores.len() {
            self.flush_cache(self.state.stores[index].partition.index, ctx);
        }
    }

    fn flush_cache(&mut self, task: u16, ctx: &mut AppCtx) {
        if let Some(store) = self.state.stores.iter_mut().find(|store| store.partition.index == task) {
            let from = store.partition;
            let changes = store.unwritten.take_cached();
            let results = store.unwritten.emit(&changes, &self.config.application.stream);
            self.write_changelog(from, &changes, ctx);
            self.write_counts(from, &results, ctx);
        }
    }

    /// Writes changes of a store to the internal changelog, if the application has one.
    fn write_changelog(&mut self, from: PartitionId, changes: &[CountUpdate], ctx: &mut AppCtx) {
        let application = &self.config.application;
        if application.stream.restore != Restore::Internal {
            return;
        }
        let changelog_index = application.written_topics().count();
        for change in changes {
            let route = (Partitioning::Index(from.index), None);
            self.send_to(changelog_index, route, record_of(change), Some(change.timestamp), ctx);
        }
    }

    fn write_counts(&mut self, from: PartitionId, updates: &[CountUpdate], ctx: &mut AppCtx) {
        // The timestamp identifies the window. Kafka Streams also has the window in the key.
        let has_timestamps = self.is_kafka_streams() || self.config.application.stream.window_us > 0;
        for update in updates {
            self.send_result(
                (from, Partitioning::Index(from.index)),
                record_of(update),
                has_timestamps.then_some(update.timestamp),
                ctx,
            );
        }
    }

    /// Updates the table with a table record, or looks up a stream record and emits it if it has a row (an inner join).
    /// A Kafka Streams task sees only the rows of its own partition, even if its process has the others.
    fn join(&mut self, partition: PartitionId, record: &Record, timestamp: Timestamp, ctx: &mut AppCtx) {
        // Only the partitions of the table have a state store, so this is `None` for a stream record.
        let table = self.state.stores.iter().position(|store| store.partition == partition);
        let key = if table.is_some() {
            self.key_of(record, ctx)
        } else {
            self.key_in_stream(record, ctx)
        };
        let Some(key) = key else {
            return drop_incomplete(record, ctx);
        };
        if let Some(table) = table {
            return self.state.stores[table].set_row(key, record);
        }

        let is_visible =
            |table: &&super::StateStore| !self.is_kafka_streams() || table.partition.index == partition.index;
        let mut tables = self.state.stores.iter().filter(is_visible);
        // A store keeps the rows of a table as counts in one fixed window.
        let is_found = tables.any(|table| table.counts.contains_key(&(TABLE_WINDOW, key)));
        if is_found {
            ctx.downstream.stream.joined += 1;
        } else {
            ctx.downstream.stream.unjoined += 1;
        }
        ctx.record(Fact::LookedUp {
            subject: record.subject,
            sequence: record.sequence,
            is_found,
        });
        if is_found {
            self.pass_on(partition, *record, timestamp, ctx);
        }
    }

    /// The stores of the application, one for each partition.
    #[must_use]
    pub fn stores(&self) -> &[super::StateStore] {
        &self.state.stores
    }
}

/// Creates the record that carries a count. Its sequence number is the count.
fn record_of(update: &CountUpdate) -> Record {
    Record {
        key: Some(update.key),
        subject: update.key,
        sequence: update.count,
        value: None,
        value_bytes: COUNT_BYTES,
        timestamp_delta_us: 0,
    }
}

fn drop_incomplete(record: &Record, ctx: &mut AppCtx) {
    ctx.downstream.stream.incomplete += 1;
    let subject = record.subject;
    let sequence = record.sequence;
    ctx.record(Fact::IncompleteRecordDropped { subject, sequence });
}

impl super::StateStore {
    /// Applies a record of the table's topic to the store. A tombstone deletes the row.
    pub(super) fn set_row(&mut self, key: KeyId, record: &Record) {
        if record.is_tombstone() {
            self.counts.remove(&(TABLE_WINDOW, key));
        } else {
            self.counts.insert((TABLE_WINDOW, key), 1);
        }
    }
}

//! Rebuilds the state of a partition before the application processes it (`StoreChangelogReader`). The state is only in
//! memory, so each new assignment begins with nothing.

use super::store::Windows;
use super::{ConsumerApp, StateStore};
use crate::apps::application::{Emit, RepartitionTopic, Restore, StreamOperation, StreamRefusal};
use crate::apps::ctx::AppCtx;
use crate::base::{BrokerId, Micros, Offset};
use crate::client::common::TopicReader;
use crate::client::consumer::Protocol;
use crate::trace::{Fact, FatalError};
use crate::wire::Message;

/// The restore consumer's `max.partition.fetch.bytes`. It is small, so that the page can show the progress.
const FETCH_BYTES: u32 = 4_096;

/// A state restore that is in progress.
#[derive(Debug, Clone)]
pub(super) struct Restoring {
    reader: TopicReader,
    since_us: Micros,
    records: u64,
}

impl ConsumerApp {
    /// Creates and restores the state store of each assigned partition. Returns whether the application must not
    /// process records yet.
    #[cold]
    pub(super) fn maybe_restore(&mut self, ctx: &mut AppCtx) -> bool {
        let config = self.config.clone();
        let stream = &config.application.stream;
        // Mismatched partition counts close the application.
        if self.refuses_topics(ctx) {
            return true;
        }
        if !stream.is_stateful() {
            return false;
        }

        let table = self
            .consumer
            .metadata()
            .image()
            .and_then(|image| image.topic(&stream.table));
        // A count has state for each of its input topics. A join has state only for the topic that it reads as a table.
        let has_state = |topic| stream.has_counts() || table.is_some_and(|(table, _)| table == topic);
        let owned = || self.consumer.owned().filter(|owned| has_state(owned.partition.topic));
        let stores = &mut self.state.stores;
        let restoring = &mut self.state.restoring;
        // `since` identifies an assignment, so a partition that was revoked and assigned again loses its store.
        stores.retain(|store| owned().any(|owned| (owned.partition, owned.since) == (store.partition, store.since)));
        // Wait for the positions. They are known only after the last owner's transaction has ended, so the changelog is
        // complete by then.
        if owned().any(|owned| !owned.has_position) {
            return true;
        }

        // A replay rebuilds the state from the input topic instead of a changelog.
        let is_replay = stream.restore == Restore::Replay || stream.operation == StreamOperation::Join;
        for owned in owned() {
            // The partitions with the same index form one task, and share its store.
            let task = owned.partition.index;
            if stores.iter().any(|store| store.partition.index == task) {
                continue;
            }
            let store = stores.push_mut(StateStore::new(owned.partition, owned.since));
            let has_nothing_to_replay = is_replay && owned.position == 0;
            store.is_restored = stream.restore == Restore::None || has_nothing_to_replay;
            if !store.is_restored {
                let topic = if stream.operation == StreamOperation::Join {
                    stream.table.as_str().into()
                } else if is_replay {
                    self.consumer.config().topics[0].clone()
                } else {
                    config.changelog.clone().unwrap_or_default()
                };
                // One restore consumer reads for all stores, each partition from offset 0.
                let restoring = restoring.get_or_insert_with(|| {
                    ctx.record_as_cause(Fact::RestoreBegun {
                        from: if is_replay { "its input" } else { "its changelog" },
                    });
                    Box::new(Restoring {
                        reader: TopicReader::new(topic, self.consumer.metadata().bootstrap().clone(), FETCH_BYTES)
                            .with_login(self.consumer.config().login.as_ref()),
                        since_us: ctx.now(),
                        records: 0,
                    })
                });
                // A replay ends where processing resumes. Any later record would be applied twice.
                let end = is_replay.then_some(owned.position);
                restoring.reader.read(task, Offset::ZERO, end);
            }
        }

        !self.poll_restore(ctx)
    }

    /// Lets the restore consumer read on. Returns whether all stores are restored.
    fn poll_restore(&mut self, ctx: &mut AppCtx) -> bool {
        let stream = &self.config.application.stream;
        let stores = &mut self.state.stores;
        let Some(Restoring {
            reader,
            since_us,
            records,
        }) = self.state.restoring.as_deref_mut()
        else {
            return true;
        };

        // Stop reading the partitions that were revoked meanwhile.
        reader
            .cursors
            .retain(|cursor| stores.iter().any(|store| store.partition.index == cursor.index));
        reader.poll(ctx);
        // Until `not_before_us`, the application is still busy applying the records that were read.
        if !reader.is_done() || ctx.now() < reader.not_before_us {
            return false;
        }

        let records = *records;
        let took_us = ctx.now() - *since_us;
        ctx.downstream.stream.restored = records;
        ctx.downstream.stream.restore_us = took_us;
        ctx.record_as_cause(Fact::StateRestored {
            records: records as u32,
            took_us,
        });

        for store in stores.iter_mut().filter(|store| !store.is_restored) {
            store.is_restored = true;
            if stream.is_kafka_streams() && stream.operation == StreamOperation::Count {
                // Kafka Streams does not keep the stream time in the store, so the next record sets it again.
                store.forget_stream_time(Windows::new(stream));
            }
        }
        self.state.restoring = None;
        true
    }

    /// Applies a response of the restore consumer to the state stores. The application is then busy for `restore.ms`
    /// per record.
    #[inline(never)]
    pub(super) fn on_restored(&mut self, from: BrokerId, message: Message, ctx: &AppCtx) {
        let Some(restoring) = &mut self.state.restoring else {
            return;
        };
        let stream = &self.config.application.stream;
        let fetched = restoring.reader.receive(from, message, ctx.now());

        // The restore consumer has `auto.offset.reset=none`, so it throws at a truncation. The state has records that
        // are gone, and is built again from nothing (`TaskCorruptedException`).
        for (index, _) in restoring.reader.take_truncated() {
            restoring.reader.cursors.retain(|cursor| cursor.index != index);
            self.state.stores.retain(|store| store.partition.index != index);
        }

        restoring.records += fetched.len() as u64;
        let busy_until_us = &mut restoring.reader.not_before_us;
        *busy_until_us = ctx.now().max(*busy_until_us) + fetched.len() as u64 * stream.restore_us;

        let windows = Windows::new(stream);
        for read in fetched {
            // The two differ for a tombstone: it deletes a row of a table, but a count may drop it.
            let record_key = self.key_of(&read.record, ctx);
            let counted_key = self.key_in_stream(&read.record, ctx);
            let mut stores = self.state.stores.iter_mut();
            let Some(store) = stores.find(|store| store.partition.index == read.partition.index) else {
                continue;
            };
            match (stream.operation, stream.restore, record_key) {
                (_, _, None) => {}
                (StreamOperation::Join, _, Some(key)) => store.set_row(key, &read.record),
                // A merge adds up the counts of salted keys under the `plain` subject, without its salt.
                (StreamOperation::Merge, ..) => {
                    let subject = ctx.dictionary().plain(read.record.subject);
                    store.merge(subject, (&read.record, read.timestamp), windows);
                }
                // A replay counts the input again. `unwritten` holds the results that are not emitted at once.
                (_, Restore::Replay, _) => {
                    let update = counted_key.and_then(|key| store.count(key, read.timestamp, windows));
                    if let Some(update) = update
                        && stream.emit != Emit::Updates
                    {
                        store.unwritten.restore(update, windows);
                    }
                }
                // A changelog record carries its count as its sequence number.
                (.., Some(key)) => {
                    let update = store.set_count(key, (read.timestamp, read.record.sequence), windows);
                    // Kafka Streams has a second changelog for the buffer of `suppress`. Here both would hold the same
                    // information.
                    if stream.emit != Emit::Updates {
                        store.unwritten.restore(update, windows);
                    }
                }
            }
        }
    }

    /// Closes the application, and returns `true`, if its topics have mismatched partition counts. Kafka Streams throws
    /// for a repartition topic or a changelog (`InternalTopicManager`).
    fn refuses_topics(&mut self, ctx: &mut AppCtx) -> bool {
        let application = &self.config.application;
        let consumer = self.consumer.config();
        let stream = &application.stream;
        let Some(image) = self.consumer.metadata().image() else {
            return false;
        };

        let count = |name: &str| image.topic(name).map(|(id, _)| image.partitions_of(id).count());
        let inputs = || consumer.topics.iter().filter_map(|topic| count(topic));
        // A repartition topic must have as many partitions as the largest of the topics that it `follows`.
        let is_outgrown = |topic: &RepartitionTopic| {
            let expected = topic.follows.iter().filter_map(|topic| count(topic)).max();
            count(&topic.name)
                .zip(expected)
                .is_some_and(|(actual, expected)| actual != expected)
        };

        let refusal = if self.config.repartitions.iter().any(is_outgrown) {
            Some(StreamRefusal::Repartition)
        } else if stream.operation == StreamOperation::Join {
            // Kafka Streams checks the topics of a join (`CopartitionedTopicsEnforcer`) only if it has a repartition
            // topic somewhere, or with the new protocol. Its documentation says otherwise, but 4.4.0 did so.
            let checks_copartitioning =
                stream.is_kafka_streams() && (stream.has_repartition || consumer.protocol != Protocol::Classic);
            (checks_copartitioning && inputs().min() != inputs().max()).then_some(StreamRefusal::Join)
        } else {
            // A changelog needs one partition for each task, and so as many as the largest input topic.
            let partitions = self.config.changelog.as_deref().and_then(count);
            let differs = partitions
                .zip(inputs().max())
                .is_some_and(|(partitions, tasks)| partitions != tasks);
            differs.then_some(StreamRefusal::Changelog)
        };

        if refusal.is_some() {
            ctx.downstream.stream.refusal = refusal;
            ctx.record_as_cause(Fact::NotCopartitioned);
            ctx.fatal_error(FatalError::NotCopartitioned);
            self.close();
        }
        refusal.is_some()
    }

    /// Returns how many offsets the state restore has read, and the total that it has to read as far as known. `None`
    /// if no restore is running.
    #[must_use]
    pub fn restore_progress(&self) -> Option<(u64, u64)> {
        let cursors = self.state.restoring.as_ref()?.reader.cursors.iter();
        Some(cursors.fold((0, 0), |(read, all), cursor| {
            (read + cursor.position.0, all + cursor.end.map_or(0, |end| end.0))
        }))
    }
}

//! What a stream application does with each record: it repartitions, counts or joins.

use super::ConsumerApp;
use crate::apps::application::{MigrationSide, Operation, Partitioning, StreamConfig};
use crate::base::PartitionId;
use crate::client::consumer::RecordRange;
use crate::log::{Record, Timestamp};
use crate::node::AppCtx;
use crate::trace::Fact;

/// The size of a count.
const COUNT_BYTES: u32 = 8;

/// The time of a record's event, as a `TimestampExtractor` reads it. Whether a record is late follows from its
/// identity, so it is the same each time that it is read.
pub(super) fn event_time(record: &Record, timestamp: Timestamp, config: &StreamConfig) -> Timestamp {
    let mixed = (record.subject.index() as u32 * 7_919)
        .wrapping_add(record.sequence)
        .wrapping_mul(0x9e37_79b1);
    let is_late = (mixed >> 16) % 100 < u32::from(config.late_percent);
    // No event has happened before the run began.
    (timestamp - if is_late { config.late_us.cast_signed() } else { 0 }).max(0)
}

impl ConsumerApp {
    /// Passes processed records to the application's operation, and to a migration.
    #[cold]
    pub(super) fn operate(&mut self, partition: PartitionId, run: &RecordRange, ctx: &mut AppCtx) {
        let (config, batch) = (self.config.clone(), &run.entry.batch);
        let stream = &config.application.stream;
        for place in run.from as usize..run.to as usize {
            let record = batch.records()[place];
            let (subject, sequence) = (record.subject, record.sequence);
            if let Some(migration) = &mut ctx.downstream.migration {
                migration.process(MigrationSide::Kafka, (subject, sequence), batch.sent_us(place));
            }
            let time = event_time(&record, batch.timestamp_at(place), stream);
            let store = self.state.stores.iter_mut().find(|store| store.partition == partition);
            match (stream.operation, store) {
                (Operation::Repartition, _) => {
                    let keyed = Record {
                        key: Some(subject),
                        ..record
                    };
                    self.send_result(Partitioning::ByKey, keyed, Some(time), ctx);
                }
                (Operation::Count, Some(store)) => {
                    match store.count(subject, time, (stream.window_us, stream.grace_us)) {
                        Some((_, count)) if self.guarantee().is_some() => {
                            let change = Record {
                                key: Some(subject),
                                sequence: count,
                                value: None,
                                value_bytes: COUNT_BYTES,
                                ..record
                            };
                            // The time tells the window. Kafka Streams has that in the key.
                            let time = (stream.window_us > 0).then_some(time);
                            self.send_result(Partitioning::Index(partition.index), change, time, ctx);
                        }
                        Some(_) => {}
                        None => {
                            ctx.downstream.stream.late += 1;
                            ctx.record(Fact::LateRecordDropped { subject, sequence });
                        }
                    }
                }
                (Operation::Join, Some(table)) => table.set_row(&record),
                (Operation::Join, None) => {
                    let mut tables = self.state.stores.iter();
                    let is_found = tables.any(|table| table.counts.contains_key(&(0, subject)));
                    ctx.downstream.stream.joined += u64::from(is_found);
                    ctx.downstream.stream.unjoined += u64::from(!is_found);
                    ctx.record(Fact::LookedUp {
                        subject,
                        sequence,
                        is_found,
                    });
                }
                (Operation::None | Operation::Count, _) => {}
            }
        }
    }

    /// The stores of the application, one for each partition.
    #[must_use]
    pub fn stores(&self) -> &[super::Store] {
        &self.state.stores
    }
}

impl super::Store {
    /// Takes over a record of a table. A tombstone deletes the row.
    pub(super) fn set_row(&mut self, record: &Record) {
        if record.is_tombstone() {
            self.counts.remove(&(0, record.subject));
        } else {
            self.counts.insert((0, record.subject), 1);
        }
    }
}

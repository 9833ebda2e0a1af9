//! Tracks individual records: those that the lesson highlights, and the most recent ones with a text value.

use super::{HandledRecord, Handler, RecordId, RouteKey, Sample};
use crate::RecordName;
use partitura_engine::base::{BrokerId, Dictionary, Micros, NodeId, Offset, PartitionId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::Event;
use std::rc::Rc;
use tiny_sort::stable::sort;

/// The progress of a record that the lesson highlights, or that has a text value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NamedRecord {
    /// The record's subject and sequence number.
    pub id: RecordId,
    /// The record's value, if the scenario or the user gave it one.
    pub text: Option<Rc<str>>,
    /// The key that the record was partitioned by.
    pub key: RouteKey,
    /// When the record was sent.
    pub sent_us: Micros,
    /// The partition that the record was sent to.
    pub partition: u16,
    /// The record's offset, or `None` until a leader has appended it. A redrive gives the record a new offset.
    pub offset: Option<Offset>,
    /// The first consumer that finished the record, and the outcome.
    pub handled: Option<(Handler, HandledRecord)>,
    /// The record's rank in the order in which the named records were handled, from 1. It is 0 until the record is
    /// handled.
    pub turn: u32,
}

/// The records that the lesson highlights and the most recent ones with a text value, in the order they were sent.
#[derive(Debug, Clone, Default)]
pub struct NamedRecords {
    records: Vec<NamedRecord>,
    /// The ids of the records that the lesson highlights, sorted.
    expected: Vec<RecordId>,
    turns: u32,
}

impl NamedRecords {
    /// The maximum number of records kept only because they have a text value.
    pub(crate) const WITH_TEXT: usize = 12;

    /// The tracked records, oldest first.
    pub fn all(&self) -> &[NamedRecord] {
        &self.records
    }

    pub(super) fn expect(&mut self, highlighted: &[RecordName], texts: &Dictionary) {
        if self.expected.len() < highlighted.len() {
            let found = |name: &RecordName| Some((texts.find_key(&name.subject)?, name.sequence));
            self.expected = highlighted.iter().filter_map(found).collect();
            sort(&mut self.expected);
        }
    }

    #[inline]
    pub(super) fn sent(&mut self, sample: &Sample, focus: Focus) {
        let id = sample.id;
        let listed = &focus.topic().workload.listed;
        if listed.is_empty() && self.expected.is_empty() {
            return;
        }
        // A record listed in the workload gets its text when it is sent, without waiting for the append.
        let first = listed.partition_point(|event| event.at_us < sample.at_us);
        let mut now = listed[first..].iter().take_while(|event| event.at_us == sample.at_us);
        let event = now.find(|event| *event.key == **focus.dictionary().key_text(id.0));
        if (event.is_some() || self.expected.binary_search(&id).is_ok()) && self.find(id).is_none() {
            self.add(id, sample.key, sample.at_us, sample.partition).text = event.map(|event| (&*event.value).into());
        }
    }

    /// Records the offsets and values of the named records in a batch that a leader has appended. A record is named if
    /// the lesson highlights it, or if it has a text value.
    pub(super) fn stored(&mut self, event: &Event, partition: PartitionId, base_offset: Offset, focus: Focus) {
        let NodeId::Broker(broker) = event.node else { return };
        let replica = focus.replica_at(BrokerId(broker), partition);
        let Some(entry) = replica.and_then(|replica| replica.log().entries_from(base_offset).next()) else {
            return;
        };
        for (index, record) in entry.batch.records().iter().enumerate() {
            let id = (record.subject, record.sequence);
            let value = if record.is_tombstone() { None } else { record.value };
            // A record with a text value is tracked even if the lesson does not highlight it.
            if value.is_some() && self.find(id).is_none() {
                let key = RouteKey::new(record.subject, record.key);
                self.add(id, key, entry.batch.sent_us(index), partition.index);
            }
            if let Some(named) = self.find(id) {
                named.partition = partition.index;
                named.offset = Some(entry.offset_at(index));
                named.text = value.map(|value| focus.dictionary().value_text(value).into());
            }
        }
    }

    #[inline]
    pub(super) fn handled(&mut self, handler: Handler, record: &HandledRecord) {
        let turn = self.turns + 1;
        if let Some(named) = self.find(record.id).filter(|named| named.handled.is_none()) {
            named.handled = Some((handler, *record));
            named.turn = turn;
            self.turns = turn;
        }
    }

    #[inline]
    fn find(&mut self, id: RecordId) -> Option<&mut NamedRecord> {
        self.records.iter_mut().find(|record| record.id == id)
    }

    /// Inserts a record in the order of sending. Of those that the lesson does not highlight, at most `WITH_TEXT` are
    /// kept.
    fn add(&mut self, id: RecordId, key: RouteKey, sent_us: Micros, partition: u16) -> &mut NamedRecord {
        let is_evictable = |record: &NamedRecord| self.expected.binary_search(&record.id).is_err();
        if self.records.iter().filter(|record| is_evictable(record)).count() >= Self::WITH_TEXT {
            // Evict a record that has already been read, if there is one.
            let read = |record: &NamedRecord| is_evictable(record) && record.handled.is_some();
            let oldest = self.records.iter().position(read);
            if let Some(index) = oldest.or_else(|| self.records.iter().position(is_evictable)) {
                self.records.remove(index);
            }
        }
        let index = self.records.partition_point(|record| record.sent_us <= sent_us);
        let record = NamedRecord {
            id,
            text: None,
            key,
            sent_us,
            partition,
            offset: None,
            handled: None,
            turn: 0,
        };
        self.records.insert(index, record);
        &mut self.records[index]
    }
}

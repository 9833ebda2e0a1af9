//! What the stream applications did with their last records, for the views *Windows* and *Join*.

use super::traffic::RecordId;
use partitura_engine::apps::application::StreamOperation;
use partitura_engine::base::{GroupIndex, Micros, NodeId, Offset, PartitionId, grown};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};
use std::collections::VecDeque;

/// What an application did with a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StreamOutcome {
    /// The application has counted the record, forwarded it, or stored it as a table row.
    Taken,
    /// The application has dropped the record, because its window was closed.
    Late,
    /// The application has dropped the record, because it has no key or no value.
    Incomplete,
    /// The join found a table row for the record.
    Joined,
    /// The join found no table row for the record.
    Unjoined,
}

/// A record that a stream application has processed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct StreamRecord {
    /// The record's subject and sequence number.
    pub id: RecordId,
    /// The partition that the record was read from.
    pub partition: PartitionId,
    /// The record's offset in `partition`.
    pub offset: Offset,
    /// When the record was sent to `partition`.
    pub sent_us: Micros,
    /// When the record was processed.
    pub at_us: Micros,
    pub outcome: StreamOutcome,
}

/// The last records of one application, the oldest first.
#[derive(Debug, Clone, Default)]
struct LastRecords {
    processed: VecDeque<StreamRecord>,
    /// The records dropped as late. They are rare, so a separate list keeps them visible for longer.
    late: VecDeque<StreamRecord>,
}

/// The recent history of all stream applications. A group is identified by its index in the setup.
#[derive(Debug, Clone, Default)]
pub struct StreamActivity {
    groups: Vec<LastRecords>,
}

impl StreamActivity {
    /// The maximum number of processed records kept for each group.
    pub(crate) const MAX_PROCESSED: usize = 256;
    /// The maximum number of late records kept for each group.
    pub(crate) const MAX_LATE: usize = 32;

    /// The last records that the group has processed, of all its topics, the oldest first.
    pub fn processed(&self, group: GroupIndex) -> impl DoubleEndedIterator<Item = &StreamRecord> {
        self.groups.get(group.0).into_iter().flat_map(|last| &last.processed)
    }

    /// The last records that the group has dropped because their window was closed, the oldest first.
    pub fn late(&self, group: GroupIndex) -> impl DoubleEndedIterator<Item = &StreamRecord> {
        self.groups.get(group.0).into_iter().flat_map(|last| &last.late)
    }

    /// Records what a stream application does with a record. Each processed record is stored as `Taken`. A later event
    /// may then settle it as dropped, or as joined or not.
    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, world: &World) {
        let (id, outcome) = match event.fact {
            Fact::RecordProcessed {
                partition,
                offset,
                subject,
                sequence,
                latency_us,
            } => {
                if let Some(last) = self.of(event.node, world) {
                    let record = StreamRecord {
                        id: (subject, sequence),
                        partition,
                        offset,
                        sent_us: event.at.saturating_sub(latency_us),
                        at_us: event.at,
                        outcome: StreamOutcome::Taken,
                    };
                    push_bounded(&mut last.processed, record, Self::MAX_PROCESSED);
                }
                return;
            }
            Fact::LateRecordDropped { subject, sequence } => ((subject, sequence), StreamOutcome::Late),
            Fact::IncompleteRecordDropped { subject, sequence } => ((subject, sequence), StreamOutcome::Incomplete),
            Fact::LookedUp {
                subject,
                sequence,
                is_found,
            } if is_found => ((subject, sequence), StreamOutcome::Joined),
            Fact::LookedUp { subject, sequence, .. } => ((subject, sequence), StreamOutcome::Unjoined),
            _ => return,
        };
        if let Some(last) = self.of(event.node, world) {
            last.settle(id, outcome);
        }
    }

    /// Returns the recent records of the stream application that `node` runs, or `None` if it runs none.
    fn of(&mut self, node: NodeId, world: &World) -> Option<&mut LastRecords> {
        let group = world.application_of(node)?;
        let operation = world.setup().groups.get(group.0)?.application.stream.operation;
        (operation != StreamOperation::None).then(|| grown(&mut self.groups, group.0))
    }
}

impl LastRecords {
    /// Sets the outcome of the newest record with this id. The outcomes of a batch are reported after its records.
    fn settle(&mut self, id: RecordId, outcome: StreamOutcome) {
        let Some(record) = self.processed.iter_mut().rfind(|record| record.id == id) else {
            return;
        };
        record.outcome = outcome;
        if outcome == StreamOutcome::Late {
            push_bounded(&mut self.late, *record, StreamActivity::MAX_LATE);
        }
    }
}

fn push_bounded(records: &mut VecDeque<StreamRecord>, record: StreamRecord, max_len: usize) {
    if records.len() == max_len {
        records.pop_front();
    }
    records.push_back(record);
}

//! The remote store of a tiered topic, shown like one more replica of each partition.

use super::ReplicaLog;
use crate::views::log::cleanup::SegmentState;
use crate::views::log::strip::{Describe, LogStrip, SegmentFrame};
use partitura_engine::base::{BrokerId, Offset, PartitionId};
use partitura_engine::log::StoreCall;
use partitura_engine::server::broker::Broker;
use partitura_engine::sim::World;
use partitura_format::{bytes_down, counted, grouped, time_exact};

/// The data that the remote store's row has in addition to a replica's.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct StoreRow {
    /// A short label for the store's fault, if it has one.
    pub(crate) symptom: Option<String>,
    /// Set if all remote segments are deleted: a label with their offsets, and whether the local log ends before the
    /// last of them.
    pub(crate) emptied: Option<(String, bool)>,
}

/// Builds the row of a partition's remote segments. `reader` is the broker that would read from the store.
pub(super) fn remote_log(world: &World, id: PartitionId, reader: BrokerId, describe: Describe) -> ReplicaLog {
    let store = world.remote_store();
    let strip = LogStrip::from_store(store.segments(id), describe);
    let state = |frame: &SegmentFrame| match frame.segments.len() {
        0 => (SegmentState::Deleted, "deleted".to_owned()),
        1 => (SegmentState::Remote, "copy".to_owned()),
        count => (SegmentState::Remote, counted(count as u64, "segment")),
    };

    let refused = StoreCall::ALL.into_iter().filter(|call| store.refuses(*call));
    let refused: Vec<&str> = refused.map(StoreCall::name).collect();
    let max_wait_us = world
        .broker_of(reader)
        .map_or(u64::MAX, Broker::remote_fetch_max_wait_us);
    // The store has a symptom if it refuses calls, or if a read takes longer than the broker waits for it.
    let symptom = match refused.len() {
        0 if store.read_us() > max_wait_us => Some(format!("too slow: {}", time_exact(store.read_us()))),
        0 => None,
        count if count == StoreCall::ALL.len() => Some("down".to_owned()),
        _ => Some(format!("cannot {}", refused.join(" or "))),
    };

    let log_end = world
        .replica_at(reader, id)
        .map_or(Offset::ZERO, |replica| replica.log().end());
    let deleted_end = if store.segments(id).is_empty() {
        store.deleted_end(id)
    } else {
        None
    };
    // If all segments are deleted, the lane says so. The flag marks them as lost: the local log ends before them.
    let emptied = deleted_end.map(|end| (format!("deleted up to offset {}", grouped((end - 1).0)), log_end < end));
    ReplicaLog {
        // Brokers are numbered from 1, so 0 can stand for the store.
        id: (id, BrokerId(0)),
        store: Some(StoreRow { symptom, emptied }),
        is_down: store.refuses(StoreCall::Read),
        states: strip.frames.iter().map(state).collect(),
        outcomes: vec![None; strip.columns.len()],
        size: bytes_down(store.bytes(id)),
        strip,
        broker: String::new(),
        role: String::new(),
        is_read: false,
        is_leader: false,
        lifetimes: Vec::new(),
        brackets: Vec::new(),
        is_in_transaction: false,
        lines: [None; 2],
        readers: Vec::new(),
        metrics: String::new(),
        widths: Vec::new(),
        next: String::new(),
        last_batch: String::new(),
    }
}

//! Samples records at several densities: every record, every second one, every fourth one and so on. Sparser samples
//! reach further back, so a picture finds about the same number of records to draw at any rate and speed.

use super::{RecordId, RouteKey, grown};
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::trace::Event;
use std::collections::VecDeque;

/// A record at the moment at which it was sent or processed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Sample {
    /// When the record was sent or processed.
    pub at_us: Micros,
    /// The record's producer, or its consumer.
    pub node: NodeId,
    /// The record's subject and sequence number.
    pub id: RecordId,
    /// The key that the record was partitioned by.
    pub key: RouteKey,
    pub partition: u16,
}

impl Sample {
    pub(super) fn new(event: &Event, id: RecordId, key: RouteKey, partition: u16) -> Self {
        Self {
            at_us: event.at,
            node: event.node,
            id,
            key,
            partition,
        }
    }
}

/// Recent records, sampled at several densities.
#[derive(Debug, Clone, Default)]
pub struct Samples {
    /// The samples of each density. Entry `n` holds one in every `2^n` records.
    levels: Vec<VecDeque<Sample>>,
    count: u64,
}

impl Samples {
    /// The maximum number of samples kept for each density.
    pub const KEPT: usize = 128;
    const LAST_LEVEL: u32 = 16;

    /// Returns the densest level whose samples cover the last `records` records.
    pub fn level_reaching_back(records: f64) -> u32 {
        let reaches = |level: &u32| (Self::KEPT << level) as f64 >= records;
        (0..Self::LAST_LEVEL).find(reaches).unwrap_or(Self::LAST_LEVEL)
    }

    /// Returns the sparsest level that has a sample for each `records` records.
    pub fn level_of_one_in(records: u64) -> u32 {
        records.ilog2()
    }

    /// Returns one in every `2^level` recent records, newest first.
    pub fn newest(&self, level: u32) -> impl Iterator<Item = &Sample> {
        let level = level.min(Self::LAST_LEVEL) as usize;
        self.levels.get(level).into_iter().flatten().rev()
    }

    #[inline]
    pub(super) fn add(&mut self, sample: Sample) {
        self.count += 1;
        for level in 0..=self.count.trailing_zeros().min(Self::LAST_LEVEL) {
            let kept = grown(&mut self.levels, level as usize);
            if kept.len() == Self::KEPT {
                kept.pop_front();
            }
            kept.push_back(sample);
        }
    }
}

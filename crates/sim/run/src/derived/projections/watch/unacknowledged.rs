//! The records of one producer for one partition that have no acknowledgement and no error yet.

use partitura_engine::base::{Micros, NodeId};
use std::collections::VecDeque;

/// Records are stuck once the oldest has waited this much longer than usual.
const STUCK_US: Micros = 2_000_000;
/// Writes are slow once an acknowledgement comes this much later than usual.
const SLOW_US: Micros = 500_000;
/// How long a slow acknowledgement counts as evidence of slow writes.
const REMEMBERED_US: Micros = 2_000_000;
/// Records that are sent within this time count as equally old.
const BUCKET_US: Micros = 50_000;
/// The maximum number of age buckets. Once it is reached, the last bucket takes all further records.
const MAX_BUCKETS: usize = 256;

/// Records that were sent one after the other.
#[derive(Debug, Clone)]
struct Bucket {
    first_us: Micros,
    last_us: Micros,
    records: u64,
}

/// The unacknowledged records of one producer for one partition, with their ages.
#[derive(Debug, Clone)]
pub(crate) struct Unacknowledged {
    pub(crate) producer: NodeId,
    /// The oldest bucket comes first.
    buckets: VecDeque<Bucket>,
    records: u64,
    /// Whether the last acknowledged records had been stuck. The flag clears at half the threshold, so it does not
    /// flicker.
    was_stuck: bool,
    /// The number of slow acknowledgements in a row.
    slow_acks: u8,
    /// The time of the last acknowledgement.
    last_ack_us: Micros,
    /// The latency of the last acknowledgement.
    last_latency_us: Micros,
}

impl Unacknowledged {
    pub(super) fn new(producer: NodeId) -> Self {
        Self {
            producer,
            buckets: VecDeque::new(),
            records: 0,
            was_stuck: false,
            slow_acks: 0,
            last_ack_us: 0,
            last_latency_us: 0,
        }
    }

    /// Adds a record. Records of about the same age share a bucket, which bounds the memory.
    pub(super) fn send(&mut self, now_us: Micros) {
        self.records += 1;
        let is_full = self.buckets.len() == MAX_BUCKETS;
        match self.buckets.back_mut() {
            Some(bucket) if is_full || now_us < bucket.first_us + BUCKET_US => {
                bucket.last_us = now_us;
                bucket.records += 1;
            }
            _ => self.buckets.push_back(Bucket {
                first_us: now_us,
                last_us: now_us,
                records: 1,
            }),
        }
    }

    /// Removes acknowledged records, and notes whether they were slow or stuck. `usual_us` is the longest normal
    /// latency.
    pub(super) fn acknowledge(&mut self, records: u32, now_us: Micros, usual_us: Micros) {
        let took_us = self.age_us(now_us);
        // Once a limit is exceeded, half of it is enough, so that the state does not flicker.
        let exceeds = |limit_us: Micros, did_before: bool| {
            let margin_us = if did_before { limit_us / 2 } else { limit_us };
            took_us > usual_us + margin_us
        };
        self.was_stuck = exceeds(STUCK_US, self.was_stuck);
        let is_slow = exceeds(SLOW_US, self.slow_acks > 0);
        // A buffer that drains after an outage is acknowledged all at once, and must not count as a series of slow
        // writes.
        let is_separate_write = self.slow_acks == 0 || now_us >= self.last_ack_us + BUCKET_US;
        if !is_slow {
            self.slow_acks = 0;
        } else if is_separate_write {
            self.slow_acks = self.slow_acks.saturating_add(1);
        }
        self.last_ack_us = now_us;
        self.last_latency_us = took_us;

        self.remove(records);
        // The flag lowers the threshold for the records that still wait. It must not affect those that are sent later.
        if self.records == 0 {
            self.was_stuck = false;
        }
    }

    /// Removes the given number of records, oldest first.
    pub(super) fn remove(&mut self, records: u32) {
        let mut left = u64::from(records).min(self.records);
        self.records -= left;
        while let Some(bucket) = self.buckets.front_mut() {
            if bucket.records > left {
                // After a long outage, the last bucket spans seconds. Its newest records must not pass for its oldest.
                bucket.first_us += (bucket.last_us - bucket.first_us) * left / (bucket.records - 1).max(1);
                bucket.records -= left;
                return;
            }
            left -= bucket.records;
            self.buckets.pop_front();
        }
    }

    fn age_us(&self, now_us: Micros) -> Micros {
        self.oldest_send_us().map_or(0, |at_us| now_us.saturating_sub(at_us))
    }

    pub(crate) fn records(&self) -> u64 {
        self.records
    }

    /// Returns whether the records have waited too long. If the partition is unavailable (`is_out`), or the records
    /// before them were stuck, almost any wait beyond `usual_us` is too long.
    pub(crate) fn is_stuck(&self, now_us: Micros, usual_us: Micros, is_out: bool) -> bool {
        let patience_us = if is_out || self.was_stuck { BUCKET_US } else { STUCK_US };
        self.age_us(now_us) > usual_us + patience_us
    }

    /// The time of the oldest `send()` that waits.
    pub(crate) fn oldest_send_us(&self) -> Option<Micros> {
        self.buckets.front().map(|bucket| bucket.first_us)
    }

    /// The time of the last acknowledgement, or 0 before the first.
    pub(crate) fn acknowledged_us(&self) -> Micros {
        self.last_ack_us
    }

    /// Returns the latency of the last write if it was recent and at least three writes in a row were slow.
    pub(crate) fn slow_us(&self, now_us: Micros) -> Option<Micros> {
        let is_recent = now_us < self.last_ack_us + REMEMBERED_US;
        (self.slow_acks >= 3 && is_recent).then_some(self.last_latency_us)
    }
}

//! Measures the flow of records at one point in the system: the rate, and samples of recent records.

use crate::derived::projections::traffic::{Meter, RecordId};
use partitura_engine::base::{Micros, Offset};
use smart_default::SmartDefault;
use std::collections::VecDeque;

/// The flow of records at one point in the system: the rate, and samples of recent records.
#[derive(Debug, Clone, SmartDefault)]
pub struct RecordFlow {
    meter: Meter<1_000>,
    /// The first record of each recent time slot, for each slot length in [`Self::SLOT_BITS`].
    samples: [VecDeque<(Micros, RecordId)>; Self::SLOT_BITS.len()],
    #[default(Offset::ZERO)]
    reached: Offset,
}

impl RecordFlow {
    /// The lengths of the time slots, as powers of two in microseconds. They range from 8 ms to 1 s, so that a picture
    /// finds enough records at any speed.
    const SLOT_BITS: [u32; 4] = [13, 16, 18, 20];
    const KEPT: usize = 32;

    /// Returns the rate in records per second of virtual time, or 0 if the flow has stopped.
    pub fn per_s(&self, now: Micros) -> f64 {
        self.meter.per_s(now)
    }

    /// Returns samples of the records since `from_us`, each with its time, newest first. Older samples may follow at
    /// the end.
    pub fn since(&self, from_us: Micros) -> impl Iterator<Item = (Micros, RecordId)> {
        let [finer @ .., coarsest] = &self.samples;
        let reaches_back =
            |samples: &&VecDeque<(Micros, RecordId)>| samples.len() < Self::KEPT || samples[0].0 <= from_us;
        finer
            .iter()
            .find(reaches_back)
            .unwrap_or(coarsest)
            .iter()
            .rev()
            .copied()
    }

    /// The offset after the highest one that the reader has consumed.
    pub fn reached(&self) -> Offset {
        self.reached
    }

    /// Records that the reader has consumed `offset`. Returns whether it got that far for the first time.
    pub(super) fn reach(&mut self, offset: Offset) -> bool {
        let is_new = offset >= self.reached;
        self.reached = self.reached.max(offset + 1);
        is_new
    }

    /// Counts a record, and keeps it as a sample if it is the first one of its time slot. There is one list of samples
    /// for each slot length, the shortest first. A slot lasts 2^`bits` microseconds.
    #[inline]
    pub(super) fn add(&mut self, at_us: Micros, record: RecordId) {
        self.meter.add(at_us);
        for (samples, bits) in self.samples.iter_mut().zip(Self::SLOT_BITS) {
            if samples
                .back()
                .is_some_and(|(last_us, _)| last_us >> bits == at_us >> bits)
            {
                // The longer slots contain this one, so they have their first record, too.
                break;
            }
            if samples.len() == Self::KEPT {
                samples.pop_front();
            }
            samples.push_back((at_us, record));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::Dictionary;

    #[test]
    fn the_samples_reach_back_as_far_as_they_are_asked_for() {
        let mut passage = RecordFlow::default();
        let key = Dictionary::default().key("anna").unwrap();
        (1..=60_000).for_each(|sequence| passage.add(1_000 * Micros::from(sequence), (key, sequence)));
        for span_us in [100_000, 2_000_000, 20_000_000] {
            let from_us = 60_000_000 - span_us;
            let times: Vec<Micros> = passage.since(from_us).map(|(at_us, _)| at_us).collect();
            assert!(times[times.len() - 1] <= from_us, "{span_us}");
            assert!(
                times.iter().filter(|at_us| **at_us > from_us).count() >= 10,
                "{span_us}"
            );
        }
        assert!((passage.per_s(60_000_000) - 1_000.0).abs() < 10.0);
        assert_eq!(passage.per_s(62_000_000), 0.0);
    }
}

//! The records that pass one place: their rate, and some of the last ones.

use crate::projections::traffic::{Meter, RecordId};
use partitura_engine::base::{Micros, Offset};
use std::collections::VecDeque;

/// The records that pass one place.
#[derive(Debug, Clone, Default)]
pub struct Passage {
    meter: Meter<1_000>,
    /// For each length of [`Self::SLOT_BITS`], the first record of each of the last slots of time.
    samples: [VecDeque<(Micros, RecordId)>; Self::SLOT_BITS.len()],
    reached: Offset,
}

impl Passage {
    /// The slots are 8 ms to 1 s long, so that a picture finds enough records at any speed.
    const SLOT_BITS: [u32; 4] = [13, 16, 18, 20];
    const KEPT: usize = 32;

    /// Records per second of virtual time. It is 0 when the records have stopped.
    pub fn per_s(&self, now: Micros) -> f64 {
        self.meter.per_s(now)
    }

    /// Some of the records since that moment, each with its time, the newest first. There may be older ones at the end.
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

    /// For a reader, the offset after the highest one that it has passed.
    pub fn reached(&self) -> Offset {
        self.reached
    }

    /// Returns whether a reader passes that offset for the first time.
    pub(super) fn reach(&mut self, offset: Offset) -> bool {
        let is_new = offset >= self.reached;
        self.reached = self.reached.max(offset + 1);
        is_new
    }

    #[inline]
    pub(super) fn add(&mut self, at_us: Micros, record: RecordId) {
        self.meter.add(at_us);
        for (samples, bits) in self.samples.iter_mut().zip(Self::SLOT_BITS) {
            if samples
                .back()
                .is_some_and(|(last_us, _)| last_us >> bits == at_us >> bits)
            {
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
        let (mut passage, key) = (Passage::default(), Dictionary::default().key("anna").unwrap());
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

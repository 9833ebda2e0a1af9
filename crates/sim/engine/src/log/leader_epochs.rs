//! The leader epochs of a log (KIP-101).

use crate::base::{LeaderEpoch, Offset};

/// The end of a leader epoch in a log (KIP-101).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct EpochEnd {
    /// The requested epoch, or else the largest smaller one in the log.
    pub epoch: LeaderEpoch,
    /// The offset after the epoch's last record.
    pub end_offset: Offset,
}

/// The epochs of a log, each with its start offset (`LeaderEpochFileCache`). Both ascend. One entry
/// per change of leader.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LeaderEpochs {
    starts: Vec<(LeaderEpoch, Offset)>,
}

impl LeaderEpochs {
    /// The epochs and their start offsets, ascending.
    pub fn starts(&self) -> &[(LeaderEpoch, Offset)] {
        &self.starts
    }

    /// The latest leader epoch, or `None` if the log has none.
    pub fn latest(&self) -> Option<LeaderEpoch> {
        self.starts.last().map(|(epoch, _)| *epoch)
    }

    /// Returns the leader epoch of the record at `offset`, or the first epoch for an offset before the log start
    /// (`epochForOffset`). `None` if there are no epochs.
    pub(crate) fn at(&self, offset: Offset) -> Option<LeaderEpoch> {
        let after = self.starts.partition_point(|(_, began)| *began <= offset);
        self.starts.get(after.max(1) - 1).map(|(epoch, _)| *epoch)
    }

    /// Adds an epoch that starts at this offset, unless it has started already. Removes entries with a later epoch or
    /// start offset, because none of their records are left (`LeaderEpochFileCache.assign`).
    pub fn assign(&mut self, epoch: LeaderEpoch, start: Offset) {
        if let Some((latest, began)) = self.starts.last()
            && *latest == epoch
            && start >= *began
        {
            return;
        }
        while self
            .starts
            .pop_if(|(known, began)| *known >= epoch || *began >= start)
            .is_some()
        {}
        self.starts.push((epoch, start));
        debug_assert!(
            self.starts
                .is_sorted_by(|earlier, later| earlier.0 < later.0 && earlier.1 < later.1),
            "leader epochs and their start offsets both grow"
        );
    }

    /// Removes epochs that start at the new end of the log or later (`truncateFromEnd`).
    pub(crate) fn truncate_from_end(&mut self, end: Offset) {
        while self.starts.pop_if(|(_, began)| *began >= end).is_some() {}
    }

    /// Moves the start of the log: the epoch of its first record starts there, and earlier
    /// epochs are removed (`truncateFromStart`).
    pub(crate) fn truncate_from_start(&mut self, start: Offset) {
        let gone = self.starts.partition_point(|(_, began)| *began <= start);
        if gone > 0 {
            self.starts[gone - 1].1 = start;
            self.starts.drain(..gone - 1);
        }
    }

    /// Returns the end of `epoch` in a log that ends at `log_end` (`endOffsetFor`): the start of the next epoch, or the
    /// log end for the latest one. An unknown epoch is replaced by the largest known one before it. An epoch below all
    /// known ones ends at the start of the first. `None` for an epoch above all known ones.
    pub fn end_offset_for(&self, epoch: LeaderEpoch, log_end: Offset) -> Option<EpochEnd> {
        if self.latest() == Some(epoch) {
            return Some(EpochEnd {
                epoch,
                end_offset: log_end,
            });
        }
        let above = self.starts.partition_point(|(known, _)| *known <= epoch);
        let (_, end_offset) = *self.starts.get(above)?;
        let epoch = self.starts[..above].last().map_or(epoch, |(known, _)| *known);
        Some(EpochEnd { epoch, end_offset })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn epochs(starts: &[(LeaderEpoch, Offset)]) -> LeaderEpochs {
        let mut epochs = LeaderEpochs::default();
        for (epoch, start) in starts {
            epochs.assign(*epoch, *start);
        }
        epochs
    }

    fn end(epoch: LeaderEpoch, end_offset: Offset) -> Option<EpochEnd> {
        Some(EpochEnd { epoch, end_offset })
    }

    #[test]
    fn an_epoch_ends_where_the_next_one_begins() {
        let epochs = epochs(&[(0, Offset::ZERO), (2, Offset(5)), (5, Offset(9))]);
        assert_eq!(epochs.end_offset_for(0, Offset(20)), end(0, Offset(5)));
        assert_eq!(
            epochs.end_offset_for(5, Offset(20)),
            end(5, Offset(20)),
            "the latest ends with the log"
        );
        assert_eq!(epochs.end_offset_for(4, Offset(20)), end(2, Offset(9))); // an unknown one: the largest below
        assert_eq!(
            epochs.end_offset_for(6, Offset(20)),
            None,
            "one from the future is undefined"
        );
    }

    #[test]
    fn a_leader_that_wrote_nothing_leaves_no_epoch_behind() {
        assert_eq!(
            epochs(&[(0, Offset::ZERO), (1, Offset(5)), (2, Offset(5))]).starts(),
            [(0, Offset(0)), (2, Offset(5))]
        );
        let mut led = epochs(&[(0, Offset::ZERO), (1, Offset(5))]);
        led.truncate_from_end(Offset(5));
        assert_eq!(led.starts(), [(0, Offset(0))]); // its own empty epoch goes when it follows another
    }

    #[test]
    fn deleting_the_first_records_moves_the_start_of_their_epoch() {
        let mut epochs = epochs(&[(0, Offset::ZERO), (2, Offset(5)), (5, Offset(9))]);
        epochs.truncate_from_start(Offset(7));
        assert_eq!(epochs.starts(), [(2, Offset(7)), (5, Offset(9))]);
        assert_eq!(epochs.end_offset_for(1, Offset(20)), end(1, Offset(7))); // below all: the start of the first
    }
}

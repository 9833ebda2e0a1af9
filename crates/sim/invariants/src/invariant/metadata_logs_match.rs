//! The controllers' logs match.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::{EventId, NodeId, QuorumEpoch};
use partitura_engine::server::controller::Controller;
use partitura_engine::wire::{MetadataEntry, QuorumRole};
use std::collections::BTreeMap;

/// **Metadata logs match up to the high watermark**: every controller has the committed records below its own high
/// watermark, and every new leader of the quorum has all of them (KIP-595). Holds under all settings, because
/// controllers do not lose their disks.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The committed records, each with its epoch and the event that led to it.
    committed: Vec<(QuorumEpoch, EventId)>,
    /// The quorum epoch in which each record was committed. It may be later than the record's own epoch, because a
    /// leader commits older records together with one of its own.
    committed_in: Vec<QuorumEpoch>,
    /// For each controller: the length of its log that has matched, and the last epoch in which it led.
    matched: BTreeMap<u8, (usize, QuorumEpoch)>,
}

fn identity(entry: &MetadataEntry) -> (QuorumEpoch, EventId) {
    (entry.epoch, entry.cause)
}

impl Invariant for Rule {
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        let touched = |c: &&Controller| context.touched.contains(NodeId::Controller(c.number()));
        for controller in context.world.controllers().filter(touched) {
            context.count_check();
            self.compare(controller)?;
        }
        Ok(())
    }
}

impl Rule {
    /// Compares a controller's log with the committed records, and adds those that it is the first to commit. If it is
    /// a new leader of the quorum, also checks that it has all of them.
    fn compare(&mut self, controller: &Controller) -> Result<(), InvariantError> {
        let log = controller.metadata_log();
        let number = controller.number();
        let (matched_to, last_led_epoch) = self.matched.get(&number).copied().unwrap_or_default();
        let high_watermark = usize::try_from(controller.high_watermark())
            .unwrap_or(usize::MAX)
            .min(log.len());
        // Check only what is newly committed. After a restart the high watermark starts at 0, so the log is checked
        // again.
        for (index, entry) in log.iter().enumerate().take(high_watermark).skip(matched_to) {
            match self.committed.get(index) {
                None => {
                    self.committed.push(identity(entry));
                    self.committed_in.push(controller.epoch());
                }
                Some(committed) if *committed == identity(entry) => {}
                Some((committed_epoch, _)) => {
                    return Err(InvariantError::new(format!(
                        "ctrl{number} has committed record {index} of epoch {}, where one of epoch {} was committed",
                        entry.epoch, committed_epoch
                    )));
                }
            }
        }

        let is_new_leader = controller.role() == QuorumRole::Leader && controller.epoch() != last_led_epoch;
        if is_new_leader {
            // A new leader must have all committed records. `agreed` is the index of the first one that it lacks.
            let agreed = self
                .committed
                .iter()
                .zip(log)
                .take_while(|(committed, entry)| **committed == identity(entry));
            let agreed = agreed.count();
            // A leader of an older epoch need not have records that were committed later.
            if self
                .committed_in
                .get(agreed)
                .is_some_and(|epoch| *epoch < controller.epoch())
            {
                return Err(InvariantError::new(format!(
                    "ctrl{number} leads the quorum in epoch {} without record {agreed}, which was committed in epoch \
                     {}",
                    controller.epoch(),
                    self.committed_in[agreed]
                )));
            }
        }

        let last_led_epoch = if is_new_leader {
            controller.epoch()
        } else {
            last_led_epoch
        };
        self.matched.insert(number, (high_watermark, last_led_epoch));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn a_different_record_at_an_offset_is_noticed() {
        let mut cluster = TestCluster::with(|setup| setup.controllers = 3);
        assert_eq!(cluster.check_afresh(), None);
        cluster.world.corrupt_controller(2).corrupt_log();
        assert_eq!(cluster.check_afresh(), Some("metadata-logs-match"));
    }
}

//! Committed offsets are within the log.

use crate::{Broken, Invariant, Moment, PartitionHistory};
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::trace::Fact;
use std::collections::BTreeMap;

/// **No group commits an offset beyond the high watermark**, because uncommitted records cannot have been read.
/// Compares with the highest high watermark of any leader, since a new leader's may be lower at first (KIP-207). Holds
/// while no committed record of the partition is lost, and only beyond the highest position set with `seek()`:
/// `enable.auto.commit` also commits positions without a record.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The highest position that an application was set to, by partition.
    set_to: BTreeMap<PartitionId, Offset>,
}

impl Invariant for Rule {
    fn check(&mut self, moment: &Moment) -> Result<(), Broken> {
        for event in moment.events() {
            if let Fact::PositionSet {
                partition,
                offset,
                committed: false,
            } = event.fact
            {
                let furthest = self.set_to.entry(partition).or_default();
                *furthest = offset.max(*furthest);
            }
            let Fact::OffsetCommitted { partition, offset, .. } = event.fact else {
                continue;
            };
            if self.set_to.get(&partition).is_some_and(|set_to| offset <= *set_to) {
                continue;
            }
            let known = moment.history.partition(partition);
            let may_be_less = known.is_some_and(PartitionHistory::may_lack_records);
            let end = known.map_or(0, PartitionHistory::committed_end);
            if offset > end && !may_be_less {
                let name = moment.name_of(partition);
                let message =
                    format!("offset {offset} of {name} is committed for a group, and its log only up to {end}");
                return Err(Broken::at(event.id, message));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::Patient;

    #[test]
    fn a_commit_beyond_the_high_watermark_is_noticed() {
        let mut patient = Patient::healthy();
        let partition = patient.partition();
        let leader = patient.leader();
        let end = patient.replica(leader).high_watermark;
        let committed = |offset| Fact::OffsetCommitted {
            group: None,
            partition,
            offset,
        };
        patient.claim(leader.into(), committed(end));
        assert_eq!(patient.diagnosis(), None);
        patient.claim(leader.into(), committed(end + 1));
        assert_eq!(patient.diagnosis(), Some("committed-within-high-watermark"));
    }
}

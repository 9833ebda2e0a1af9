//! A fenced producer commits nothing.

use crate::{Broken, Moment};

/// **No write of a fenced producer is committed** (KIP-98): a commit marker ends only batches of the epoch that has
/// asked for the commit. With `transaction.version` 2 the marker has the epoch after that. Holds as long as no
/// committed record is lost.
pub(super) fn check(moment: &Moment) -> Result<(), Broken> {
    let bump = u16::from(moment.world.setup().broker.groups.transactions.version >= 2);
    let mut ended = moment.history.transactions().ended.iter();
    match ended.find(|(part, marker)| marker.commit && part.epoch() + bump < marker.epoch) {
        Some((part, marker)) => Err(Broken::new(format!(
            "a batch of pid {} with the epoch {}, at or after {}@{}, is committed by a marker with the epoch {}",
            part.producer_id,
            part.epoch(),
            moment.name_of(part.partition),
            part.first_offset(),
            marker.epoch
        ))),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::Patient;

    #[test]
    fn a_commit_by_a_later_producer_is_noticed() {
        let mut patient = Patient::in_transaction();
        patient.end_transaction(2, true);
        assert_eq!(patient.diagnosis(), Some("fenced-writes-abort"));
    }
}

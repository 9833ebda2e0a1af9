//! Records stay until their retention ends.

use crate::{CheckContext, InvariantError, Waiver};
use partitura_engine::base::Offset;

/// **A replica's log start offset passes only committed records that may be deleted**: they are older than
/// `retention.ms` by their timestamps, at least `retention.bytes` of later records remain, or an administrator has
/// deleted them (KIP-107) or their topic. Holds as long as the replicas have the same committed records and markers.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for change in context.changes() {
        let Some(history) = context.history.partition(change.partition) else {
            continue;
        };
        let name = || context.name_of(change.partition);
        // The checker sees each record when it is committed, so one that it has never seen was removed before that.
        if let Some(offset) = history.unseen()
            && history.loss().is_none()
        {
            let message = format!("{}@{offset} was removed before it was committed", name());
            return Err(InvariantError::new(message));
        }

        let has_start_advanced = change.now.start > change.before.map_or(Offset::ZERO, |before| before.start);
        // The history works out by itself how far retention and `delete-records` allow a deletion.
        let deletable_before = history.deleted_before();
        // A broker that has not learnt of the deletion finds the topic's segments gone from the remote store.
        let deleted = context
            .history
            .is_deleted(change.partition)
            .then_some(Waiver::DeletedTopic);
        if has_start_advanced
            && context.count_unless_waived(history.transaction_waiver().or(deleted))
            && change.now.start > deletable_before
        {
            return Err(InvariantError::new(format!(
                "{} starts at {} at {}, and no setting or action allows it to delete offset {deletable_before}",
                name(),
                change.now.start,
                change.broker
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::base::Offset;
    use partitura_engine::log::{MaxBytes, MaxMillis};
    use partitura_engine::setup::{Setup, parse_action};

    /// The invariant that breaks when the leader's log starts after that share of its records, at five seconds.
    fn after_deleting(percent: u64, change: impl FnOnce(&mut Setup)) -> Option<&'static str> {
        let mut cluster = TestCluster::with(change);
        let log = &mut cluster.replica(cluster.leader()).log;
        log.delete_records_before(Offset(log.end().0 * percent / 100));
        cluster.violation()
    }

    const BROKEN: Option<&str> = Some("retention-keeps-records");

    #[test]
    fn only_old_records_may_go() {
        let three_seconds = |setup: &mut Setup| setup.topics[0].log.retention = MaxMillis(Some(3_000_000));
        assert_eq!(after_deleting(10, three_seconds), None);
        assert_eq!(after_deleting(80, three_seconds), BROKEN);
    }

    #[test]
    fn retention_bytes_must_stay() {
        let limit = |setup: &mut Setup| setup.topics[0].log.retention_bytes = MaxBytes(Some(3_000));
        assert_eq!(after_deleting(10, limit), None);
        assert_eq!(after_deleting(99, limit), BROKEN);
    }

    #[test]
    fn delete_records_allows_no_more_than_it_names() {
        let delete = |action| move |setup: &mut Setup| setup.commands.push((4_000_000, parse_action(action).unwrap()));
        assert_eq!(after_deleting(0, delete("delete-records:0:20")), None);
        assert_eq!(after_deleting(50, delete("delete-records:0:20")), BROKEN);
        assert_eq!(after_deleting(50, delete("delete-records:0:9999")), BROKEN);
    }
}

//! A leader's high watermark never goes back.

use crate::{CheckContext, InvariantError};

/// **A leader's high watermark never goes back** within its epoch and process. Holds under all settings
/// (`Partition.maybeIncrementLeaderHW`, `UnifiedLog.maybeIncrementHighWatermark`). A follower's may go back.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for change in context.changes() {
        let Some(before) = change.before else { continue };
        let same_leader = before.leads && change.now.leads && before.epoch == change.now.epoch;
        if !same_leader {
            continue;
        }
        context.count_check();
        if change.now.high_watermark < before.high_watermark {
            return Err(InvariantError::new(format!(
                "the high watermark of {} at its leader {} has gone back from {} to {}",
                context.name_of(change.partition),
                change.broker,
                before.high_watermark,
                change.now.high_watermark
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn a_high_watermark_that_goes_back_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let leader = cluster.leader();
        cluster.replica(leader).high_watermark.0 -= 1;
        assert_eq!(cluster.violation(), Some("high-watermark-monotonic"));
    }

    #[test]
    fn the_high_watermark_of_a_follower_may_go_back() {
        let mut cluster = TestCluster::healthy();
        let follower = cluster.follower();
        cluster.replica(follower).high_watermark.0 -= 1;
        assert_eq!(cluster.violation(), None);
    }
}

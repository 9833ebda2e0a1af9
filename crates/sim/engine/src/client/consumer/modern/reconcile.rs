//! Reconciles a member's partitions with the coordinator's assignment (`AbstractMembershipManager.maybeReconcile`).

use super::State;
use crate::client::consumer::Consumer;
use crate::node::Ctx;
use crate::trace::Fact;

impl Consumer {
    /// Revokes partitions that are no longer assigned (`onPartitionsRevoked`), then takes over new ones.
    /// `onPartitionsAssigned` is called even if there are none. Partitions that stay are read without a pause.
    pub(super) fn reconcile(&mut self, ctx: &mut Ctx) {
        debug_assert!(self.modern.is_some(), "only a member of a consumer group reconciles");
        let Some(target) = self.modern.as_ref().map(|modern| modern.target.clone()) else {
            return;
        };

        // With `enable.auto.commit`, positions are committed before partitions are revoked. While that commit is
        // pending, nothing else happens, and this function is called again.
        if self.maybe_auto_commit_sync(self.config.max_poll_interval_us, ctx) {
            return;
        }
        self.restart_auto_commit(ctx.now());

        for owned in &self.fetcher.owned {
            if !target.contains(&owned.id) {
                ctx.record(Fact::PartitionRevoked { partition: owned.id });
            }
        }

        let mut new = target.to_vec();
        new.retain(|partition| self.fetcher.slot(*partition).is_none());
        // Responses to requests of an earlier round may be about partitions that are revoked now.
        self.membership.round += 1;
        self.fetcher.set_assignment(&target, self.membership.round);
        if let Some(image) = self.metadata.image() {
            self.fetcher.follow_leaders(image);
        }

        let generation = self.membership.generation.unwrap_or(0);
        for &partition in &new {
            ctx.record(Fact::PartitionAssigned { partition, generation });
        }
        if new.is_empty() {
            ctx.record(Fact::NothingAssigned { generation });
        }

        if let Some(modern) = &mut self.modern {
            modern.state = State::Acknowledging;
        }
    }
}

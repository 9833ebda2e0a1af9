//! What a group's consumers really do. Several settings override each other, and only this module knows how.

use super::GroupSetup;
use crate::apps::application::{CommitStrategy, ConsumerRole, Guarantee};
use crate::assignor::Strategy;
use crate::wire::IsolationLevel;

/// When a consumer commits its offsets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Commit {
    /// The client commits at intervals. The setting `commit` then has no effect.
    Auto,
    /// The application commits.
    Manual(CommitStrategy),
}

/// The settings that a group's consumers with one role run with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EffectiveGroup<'s> {
    /// When they commit.
    pub commit: Commit,
    /// Which records they get.
    pub isolation: IsolationLevel,
    /// Their assignors in the classic protocol, the preferred one first.
    pub strategies: &'s [Strategy],
    /// Whether they finish a poll before they give up a partition.
    pub rebalance_waits_for_work: bool,
}

impl GroupSetup {
    /// Resolves the group's settings for its consumers with this role.
    #[must_use]
    pub fn effective(&self, role: ConsumerRole) -> EffectiveGroup<'_> {
        let Self {
            consumer, application, ..
        } = self;
        let is_streams = application.stream.is_kafka_streams();
        // The consumer of dead letters only sends them back. It writes no results, and commits what it has sent.
        let is_redrive = role == ConsumerRole::DeadLetter;

        let commit = match application.commit {
            // Results must be stored before their offsets are committed.
            _ if is_streams || (application.has_output() && !is_redrive) => Commit::Manual(CommitStrategy::EachPoll),
            _ if consumer.auto_commit && !is_redrive => Commit::Auto,
            // A consumer that waits until a record is due must not commit past that record.
            CommitStrategy::BeforeProcessing if role != ConsumerRole::Main => Commit::Manual(CommitStrategy::EachPoll),
            strategy => Commit::Manual(strategy),
        };
        // After an abort the original record is read again, so its aborted retry or dead letter must be skipped.
        let has_aborted_copies = role != ConsumerRole::Main && application.has_transactions();
        let is_exactly_once_stream = is_streams && application.guarantee == Guarantee::ExactlyOnce;

        EffectiveGroup {
            commit,
            isolation: if has_aborted_copies || is_exactly_once_stream {
                IsolationLevel::ReadCommitted
            } else {
                consumer.isolation
            },
            strategies: if is_streams {
                &[Strategy::CooperativeSticky]
            } else {
                &consumer.strategies
            },
            rebalance_waits_for_work: consumer.rebalance_waits_for_work
                || is_redrive
                || !application.survives_rebalance_in_work(),
        }
    }

    /// When the consumers of the group's own topics commit.
    #[must_use]
    pub fn commit(&self) -> Commit {
        self.effective(ConsumerRole::Main).commit
    }

    /// Whether the consumers of the group's own topics skip aborted records.
    #[must_use]
    pub fn reads_committed(&self) -> bool {
        self.skips_aborted(ConsumerRole::Main)
    }

    /// Whether the group's consumers with this role skip aborted records.
    #[must_use]
    pub fn skips_aborted(&self, role: ConsumerRole) -> bool {
        self.effective(role).isolation == IsolationLevel::ReadCommitted
    }

    /// Whether the application commits a poll before it processes it.
    #[must_use]
    pub fn commits_before_processing(&self) -> bool {
        self.commit() == Commit::Manual(CommitStrategy::BeforeProcessing)
    }
}

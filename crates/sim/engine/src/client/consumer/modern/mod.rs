//! The client's side of the consumer group protocol (KIP-848; `ConsumerMembershipManager`,
//! `ConsumerHeartbeatRequestManager`).
//!
//! There is one request, the heartbeat, and the coordinator assigns the partitions. The next `poll()` applies the
//! assignment (`reconcile`): it revokes partitions that are no longer assigned, and starts to read new ones. The others
//! are read without a pause. The next heartbeat acknowledges the assignment, and is sent immediately. A fenced member
//! loses all its partitions and joins again.

mod heartbeat;
mod reconcile;

use super::Consumer;
use crate::base::{MemberId, Micros, PartitionId, Random};
use crate::node::Ctx;
use std::sync::Arc;

/// `group.protocol`: how a consumer takes part in its group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Protocol {
    /// JoinGroup and SyncGroup: all members join again, and one of them assigns the partitions.
    #[default]
    Classic,
    /// KIP-848: the coordinator assigns the partitions, and each member reconciles its own assignment independently.
    Consumer,
    /// KIP-1071: the coordinator assigns the tasks of Kafka Streams. The simulation uses the requests of KIP-848 for
    /// this.
    Streams,
}

/// A member's state (`org.apache.kafka.clients.consumer.internals.MemberState`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    /// The member is not in the group, and is not joining yet.
    Unsubscribed,
    /// The member is about to join, or waits for the response.
    Joining,
    /// The member has received an assignment, which the next `poll()` applies.
    Reconciling,
    /// The member has applied its assignment, and is about to acknowledge it.
    Acknowledging,
    /// The member has applied and acknowledged its assignment.
    Stable,
    /// The coordinator has fenced the member. The next `poll()` drops all partitions and joins again.
    Fenced,
    /// The member has left because the application did not poll in time. The next `poll()` drops all partitions and
    /// joins again.
    Stale,
    /// The member has left the group permanently.
    Left,
}

/// The membership state that only the consumer protocol (KIP-848) has. The member id, the epoch and the assignment
/// round are in `Membership`, as with the classic protocol.
#[derive(Debug, Clone)]
pub(super) struct Modern {
    pub(super) state: State,
    /// The partitions that the coordinator has assigned.
    target: Arc<[PartitionId]>,
    /// The owned partitions as of the last heartbeat that was sent.
    last_reported_owned: Option<Arc<[PartitionId]>>,
    /// Whether the next heartbeat contains all fields.
    pub(super) is_full: bool,
    /// Whether a heartbeat is due.
    is_due: bool,
    /// Heartbeat interval in the last response; 0 before the first one.
    interval_us: Micros,
}

impl Modern {
    pub(super) fn new() -> Self {
        Self {
            state: State::Unsubscribed,
            target: [].into(),
            last_reported_owned: None,
            is_full: true,
            is_due: false,
            interval_us: 0,
        }
    }

    /// Makes a heartbeat with all fields due, because the coordinator may have missed the last one.
    pub(super) fn start_over(&mut self) {
        self.is_full = true;
        self.is_due = true;
    }

    fn join(&mut self) {
        self.state = State::Joining;
        self.target = [].into();
        self.last_reported_owned = None;
        self.is_full = true;
    }

    fn is_in_group(&self) -> bool {
        matches!(
            self.state,
            State::Joining | State::Reconciling | State::Acknowledging | State::Stable
        )
    }
}

impl Consumer {
    /// Runs the group phase of `poll()` for the consumer protocol: joins, drops lost partitions, and applies a new
    /// assignment. Returns whether records can be read.
    pub(super) fn poll_modern(&mut self, ctx: &mut Ctx) -> bool {
        match self.modern.as_ref().map(|modern| modern.state) {
            Some(State::Unsubscribed) => self.join_modern(ctx),
            // The coordinator has fenced the member, or it has left because the application did not poll in time.
            Some(State::Fenced | State::Stale) => {
                let are_lost = true;
                self.give_up_partitions(are_lost, ctx);
                self.join_modern(ctx);
            }
            Some(State::Reconciling) => self.reconcile(ctx),
            _ => {}
        }
        self.send_group_heartbeat(ctx);
        // A member that is still reconciling waits for its commit before it revokes partitions, and reads nothing.
        let waits = matches!(&self.modern, Some(modern) if modern.state == State::Reconciling);
        self.membership.generation.is_some() && !waits
    }

    /// Whether the partition is no longer assigned to this member, but not revoked yet. The next `poll()` revokes it,
    /// after a commit of the processed records.
    pub fn is_giving_up(&self, partition: PartitionId) -> bool {
        let modern = self.modern.as_ref().filter(|modern| modern.state == State::Reconciling);
        modern.is_some_and(|modern| !modern.target.contains(&partition))
    }

    fn join_modern(&mut self, ctx: &mut Ctx) {
        if self.membership.member.is_empty() {
            self.membership.member = member_id(ctx.random());
        }
        if let Some(modern) = &mut self.modern {
            modern.join();
        }
    }
}

/// A random UUID, in the 22 characters in which Kafka writes one (`Uuid.randomUuid`).
fn member_id(random: &mut Random) -> MemberId {
    const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let mut bits = u128::from(random.bits()) << 64 | u128::from(random.bits());
    bits = bits & !(0xf << 76) | 4 << 76; // version 4
    bits = bits & !(3 << 62) | 2 << 62; // variant 2
    // URL-safe base64 without padding: six bits for each letter, the highest first.
    let letter = |index: u32| {
        // 21 letters take 126 bits. The last one has the remaining two, padded with zeros.
        let six = if index < 21 {
            bits >> (122 - 6 * index)
        } else {
            bits << 4
        };
        char::from(LETTERS[(six & 63) as usize])
    };
    (0..22).map(letter).collect::<String>().into()
}

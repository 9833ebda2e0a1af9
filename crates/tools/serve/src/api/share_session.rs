//! Share sessions (KIP-932, `SharePartitionManager.newContext`): a member names only the partitions that it adds or
//! forgets. The broker always sees all of them. A session ends with its connection.

use kafka_protocol::ResponseError;
use partitura_engine::wire::ShareMember;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// The session epoch that opens a share session. `FINAL_EPOCH` closes one.
pub(super) const INITIAL_EPOCH: i32 = 0;
pub(super) const FINAL_EPOCH: i32 = -1;
/// The maximum number of share sessions per connection. A client has one. `MAX_PARTITIONS` limits the partitions of
/// each.
const MAX_SESSIONS: usize = 16;
const MAX_PARTITIONS: usize = 4_000;

/// A partition in a share session: the topic id and the partition index.
pub(super) type Key = (Uuid, i32);

/// The sessions of one connection: the next epoch and the partitions of each member.
#[derive(Debug, Default)]
pub(super) struct ShareSessions(BTreeMap<ShareMember, (i32, BTreeSet<Key>)>);

impl ShareSessions {
    /// Applies a request to the member's share session, and returns the session's partitions. Their order rotates with
    /// each epoch, so that none starves (`PartitionRotateStrategy`).
    ///
    /// # Errors
    /// Kafka's error for an unknown session, a wrong epoch, or too many sessions or partitions.
    pub(super) fn advance(
        &mut self,
        member: ShareMember,
        epoch: i32,
        added: &[Key],
        forgotten: &[Key],
    ) -> Result<Vec<Key>, ResponseError> {
        // The initial epoch replaces the member's session with an empty one.
        if epoch == INITIAL_EPOCH {
            self.0.remove(&member);
            if self.0.len() == MAX_SESSIONS {
                return Err(ResponseError::ShareSessionLimitReached);
            }
            self.0.insert(member, Default::default());
        }
        let (next_epoch, partitions) = self.0.get_mut(&member).ok_or(ResponseError::ShareSessionNotFound)?;
        if epoch == FINAL_EPOCH {
            self.0.remove(&member);
            return Ok(Vec::new());
        }
        if epoch != *next_epoch {
            return Err(ResponseError::InvalidShareSessionEpoch);
        }
        // The epoch wraps around to 1, because 0 opens a session.
        *next_epoch = epoch.checked_add(1).unwrap_or(1);
        partitions.extend(added);
        for key in forgotten {
            partitions.remove(key);
        }
        if partitions.len() > MAX_PARTITIONS {
            self.0.remove(&member);
            return Err(ResponseError::ShareSessionLimitReached);
        }
        let mut all = Vec::from_iter(partitions.iter().copied());
        all.rotate_left(epoch.cast_unsigned() as usize % partitions.len().max(1));
        Ok(all)
    }
}

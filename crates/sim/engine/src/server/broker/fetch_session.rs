//! A follower's fetch session at its leader (KIP-227, `FetchSession`).
//!
//! A follower asks for all partitions that it replicates from a leader, but most of them have nothing new. The session
//! knows which ones are *active*, and an incremental fetch reads only those. The others are *idle* until their replica
//! changes.
//!
//! Kafka's incremental request leaves the unchanged partitions out. Here it shares the list of the previous request,
//! which costs nothing. So a leader that has lost a session reads the whole list, and needs no error to say so.

use crate::base::{EventId, Micros};
use crate::node::{Ctx, ReplyTo};
use crate::wire::{FetchRequest, FetchingReplica};

/// The leader's state for one follower's incremental fetch session.
#[derive(Debug, Clone)]
pub(super) struct FetchSession {
    follower: FetchingReplica,
    /// The return address of the last fetch. A connection has one open request at a time, so this identifies it.
    request: ReplyTo,
    /// The arrival of the last fetch. It counts for the idle partitions, too.
    pub(super) last_fetch: LastFetch,
    /// The indexes of the active partitions in the request's list, ascending. Only these may have new data.
    active: Vec<usize>,
}

/// The time and the event of a follower's latest fetch.
#[derive(Debug, Clone, Copy)]
pub(super) struct LastFetch {
    pub(super) at_us: Micros,
    pub(super) event: EventId,
}

impl LastFetch {
    fn now(ctx: &Ctx) -> Self {
        Self {
            at_us: ctx.now(),
            event: ctx.cause(),
        }
    }
}

impl FetchSession {
    /// Begins a session with a full fetch, in which all partitions are active.
    pub(super) fn new(follower: FetchingReplica, to: ReplyTo, request: &FetchRequest, ctx: &Ctx) -> Self {
        Self {
            follower,
            request: to,
            last_fetch: LastFetch::now(ctx),
            active: (0..request.partitions.len()).collect(),
        }
    }

    /// Continues the session with an incremental fetch. Returns `false`, and changes nothing, if the request is a full
    /// fetch or does not follow the last one.
    pub(super) fn resume(&mut self, to: ReplyTo, request: &FetchRequest, ctx: &Ctx) -> bool {
        let next = ReplyTo {
            correlation: self.request.correlation.wrapping_add(1),
            ..self.request
        };
        let is_next = request.is_incremental && to == next && request.replica == Some(self.follower);
        if is_next {
            self.request = to;
            self.last_fetch = LastFetch::now(ctx);
        }
        is_next
    }

    /// Returns the indexes of the active partitions of a request; `None` if it is not the session's last fetch.
    pub(super) fn active_in(&self, request: ReplyTo) -> Option<&[usize]> {
        (request == self.request).then_some(&self.active)
    }

    /// Makes the next fetches read the partition with this index.
    pub(super) fn activate(&mut self, index: usize) {
        if let Err(position) = self.active.binary_search(&index) {
            self.active.insert(position, index);
        }
    }

    /// Makes the next fetches skip the partition with this index.
    pub(super) fn deactivate(&mut self, index: usize) {
        self.active.retain(|active| *active != index);
    }
}

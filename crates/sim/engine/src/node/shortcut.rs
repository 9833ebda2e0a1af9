//! Shortcuts: code that exists only to save time or memory.
//!
//! **Invariant:** no node, event or metric can tell whether a shortcut was taken. `partitura storm --both-ways` plays
//! each storm with and without them, and compares the results.

use partitura_format::table;

table! {
    /// A way to save time or memory that has a plain alternative.
    pub enum Shortcut {
        /// The timers for the producers' next records stay out of the event queue's heap.
        ArrivalList = "arrival list",
        /// Records that take no time and cannot fail are processed together.
        WholeRange = "whole range",
        /// A fetch leaves out the partitions that have nothing new.
        IdlePartitions = "idle partitions",
        /// Replicas share the equal parts of their logs.
        SharedChunks = "shared chunks",
        /// The old batches of a long log are packed.
        PackedBatches = "packed batches",
        /// The ledger reads only the new part of each log.
        IncrementalAudit = "incremental audit",
    }
}

/// Whether a run takes shortcuts, and which ones it has taken so far.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Shortcuts {
    are_on: bool,
    /// One bit for each shortcut.
    taken: u8,
}

impl Shortcuts {
    pub(crate) fn new(are_on: bool) -> Self {
        Self { are_on, taken: 0 }
    }

    /// Returns whether the caller may take the shortcut. Ask last, when all its conditions hold.
    #[inline]
    pub(crate) fn take(&mut self, shortcut: Shortcut) -> bool {
        self.taken |= 1 << shortcut as u8;
        self.are_on
    }

    pub(crate) fn has_taken(self, shortcut: Shortcut) -> bool {
        self.are_on && self.taken & (1 << shortcut as u8) != 0
    }
}

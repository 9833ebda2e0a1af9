//! Keyframes: copies of a world from which a run can continue.
//!
//! Trace events take up most of a world's own memory, so a keyframe leaves them out. A replay can restore them.

use crate::log::Pack;
use crate::sim::World;

/// The number of recent events that a keyframe keeps: enough to hold the causes of the next events.
const EVENTS: usize = 256;

impl World {
    /// Returns a clone of the world with only the last few trace events. The clone shares batches and full log chunks
    /// with this world, which does not change.
    #[must_use]
    pub fn keyframe(&mut self) -> Self {
        let events = self.trace.take_events(EVENTS);
        let mut keyframe = self.clone();
        // Otherwise the keyframe would keep the newest batches in memory after this world has packed them.
        keyframe.pack_logs(Pack::All);
        self.trace.put_events(events);
        keyframe
    }

    /// Replaces this world with a clone of `keyframe`, which must be of the same moment, but keeps the trace events.
    /// The run stays the same, but its records are in memory only once.
    pub fn share_memory_with(&mut self, keyframe: &Self) {
        debug_assert_eq!(self.trace.digest(), keyframe.trace.digest());
        let events = self.trace.take_events(0);
        *self = keyframe.clone();
        self.trace.put_events(events);
    }

    /// Restores the older events that a keyframe left out. `earlier` must be the same run, played at least to the
    /// oldest event of this world, and not beyond its newest.
    pub fn recall_events(&mut self, earlier: Self) {
        self.trace.prepend_events(earlier.trace);
    }
}

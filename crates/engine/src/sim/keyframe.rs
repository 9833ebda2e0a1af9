//! Keyframes: copies of a world from which a run can continue.
//!
//! The kept events are most of a world's own memory, so a keyframe leaves them out. They can be played again.

use super::World;

/// The last events that a keyframe keeps: enough for the causes of what happens next.
const EVENTS: usize = 256;

impl World {
    /// A copy with only the last few events. It shares batches and full chunks of logs with this world, which does not
    /// change.
    #[must_use]
    pub fn keyframe(&mut self) -> Self {
        let events = self.trace.take_events(EVENTS);
        let keyframe = self.clone();
        self.trace.put_events(events);
        keyframe
    }

    /// Continues from a keyframe of this very moment, and keeps the events. The run is the same afterwards, but its
    /// records are in memory only once.
    pub fn share_memory_with(&mut self, keyframe: &Self) {
        debug_assert_eq!(self.trace.digest(), keyframe.trace.digest());
        let events = self.trace.take_events(0);
        *self = keyframe.clone();
        self.trace.put_events(events);
    }

    /// Adds the older events that a keyframe had left out. `earlier` is the same run, played at least to the oldest
    /// event of this world, and not beyond its newest.
    pub fn recall_events(&mut self, earlier: Self) {
        self.trace.recall(earlier.trace);
    }
}

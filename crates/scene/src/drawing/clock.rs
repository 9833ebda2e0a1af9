//! Converts virtual time to the wall-clock time in which things move on the screen.

use partitura_engine::base::Micros;

/// The wall-clock time after which no tile is still on its way, even one that has waited for another.
const RECENT_MS: f64 = 3_000.0;

/// The moment of a drawing, and the speed at which it plays.
#[derive(Debug, Clone, Copy)]
pub(crate) struct WallClock {
    pub(super) now: Micros,
    /// Virtual time per unit of wall-clock time.
    pub(super) speed: f64,
    /// What has set off up to this time is at rest.
    pub(super) travels_since_us: Micros,
}

impl WallClock {
    /// Returns the time since `at_us`, in wall-clock milliseconds.
    pub(crate) fn age_ms(self, at_us: Micros) -> f64 {
        self.now.saturating_sub(at_us) as f64 / self.speed / 1_000.0
    }

    /// Whether a record that set off at `at_us` may still be drawn on its way.
    pub(crate) fn is_recent(self, at_us: Micros) -> bool {
        at_us > self.travels_since_us && self.age_ms(at_us) < RECENT_MS
    }

    /// Returns how far a change has come that began at `at_us`, and takes `ms` on the screen: from 0 to 1.
    pub(crate) fn progress(self, at_us: Micros, ms: f64) -> f64 {
        if self.is_recent(at_us) {
            (self.age_ms(at_us) / ms).min(1.0)
        } else {
            1.0
        }
    }
}

//! A change that begins at a known time, and takes a known time.

/// The schedule of a change. Its times are in microseconds, on whichever clock its user has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Tween {
    pub start_us: u64,
    pub duration_us: u64,
}

impl Tween {
    /// Returns how far the change has come at `now_us`: 0 until it starts, and 1 from its end on.
    pub fn progress(self, now_us: u64) -> f64 {
        if now_us >= self.start_us + self.duration_us {
            return 1.0;
        }
        now_us.saturating_sub(self.start_us) as f64 / self.duration_us.max(1) as f64
    }
}

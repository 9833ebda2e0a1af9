//! Animates layout changes with easing, and keeps small fluctuations of measured rates out of the layout.

use crate::tag_layout::TagPositions;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

#[derive(Debug, Clone, Copy)]
struct Eased {
    from: f64,
    to: f64,
    since_ms: f64,
    lasts_ms: f64,
    is_used: bool,
}

/// The animation state of one picture, kept from one layout to the next. A *part* is any hashable value that identifies
/// an element across layouts.
#[derive(Debug, Clone, Default)]
pub struct Motion {
    /// The animated values, keyed by the hash of the part and the name of the property.
    eased: BTreeMap<(u64, &'static str), Eased>,
    now_ms: f64,
    ends_ms: f64,
    virtual_ms: f64,
    size: (f64, f64),
    has_jumped: bool,
    is_instant: bool,
    is_still: bool,
    is_exact: bool,
    /// The speed at which records travelled in the last layout, or 0 if they did not.
    travel_speed: f64,
    travels_since_us: u64,
    /// Where the labels of the last layout were. Empty after a jump, and while the run is paused.
    pub tags: TagPositions,
}

impl Motion {
    /// The duration of an animation, in wall-clock time.
    pub const LASTS_MS: f64 = 600.0;
    /// The threshold in pixels above which a change of position is animated.
    const MIN: f64 = 2.5;

    /// Sets the wall-clock time for the next layout. `is_still` is the browser's `prefers-reduced-motion`. Rates are
    /// stabilised only while `is_playing` is true.
    pub fn at(&mut self, now_ms: f64, is_still: bool, is_playing: bool) -> &mut Self {
        (self.now_ms, self.is_still, self.is_exact) = (now_ms, is_still, !is_playing);
        self
    }

    /// Whether an animation was still running at the last layout.
    pub fn is_moving(&self) -> bool {
        self.now_ms < self.ends_ms
    }

    /// Begins a layout. Animations are skipped if the picture was empty, the window was resized, or virtual time has
    /// jumped. `speed` is the ratio of virtual time to wall-clock time.
    pub fn begin(&mut self, size: (f64, f64), now_us: u64, speed: f64) {
        let virtual_ms = now_us as f64 / 1_000.0;
        self.has_jumped =
            (std::mem::replace(&mut self.virtual_ms, virtual_ms) - virtual_ms).abs() > 1_500.0 * speed.max(1.0);
        // The text of a lesson changes the height in the middle of a clip.
        let is_resized = self.size.0 != size.0 || self.size.1 != size.1 && self.is_exact;
        self.is_instant = self.is_still || is_resized || self.eased.is_empty() || self.has_jumped;
        self.size = size;
        if self.is_instant || self.is_exact {
            self.tags.clear();
        }
    }

    /// Whether virtual time has jumped far since the previous layout.
    pub fn has_jumped(&self) -> bool {
        self.has_jumped
    }

    /// Returns the virtual time since which records travel at `speed`, which is 0 while they do not travel. An earlier
    /// record has been drawn at rest, and must not set off again.
    pub fn travels_since(&mut self, speed: f64, now_us: u64) -> u64 {
        let speed = if self.is_exact { 0.0 } else { speed };
        if std::mem::replace(&mut self.travel_speed, speed) != speed && speed > 0.0 || now_us < self.travels_since_us {
            self.travels_since_us = now_us;
        }
        self.travels_since_us
    }

    /// Returns the virtual time of the last layout in which a condition of `part` did not hold, or 0 if it always has.
    pub fn holds_since(&mut self, part: impl Hash, holds: bool, now_us: u64) -> u64 {
        let since_us = self.kept(id(part), "holds since", 0.0);
        if !holds || *since_us > now_us as f64 {
            *since_us = now_us as f64;
        }
        *since_us as u64
    }

    /// Ends a layout, and drops the state of the parts that it did not use.
    pub fn end(&mut self) {
        self.eased.retain(|_, eased| std::mem::take(&mut eased.is_used));
    }

    /// Applies hysteresis to a measurement: returns the value kept for `part`, unless `value` differs from it by more
    /// than 7 % and by more than `min_change`. A change to or from 0, or while the run is paused, always passes.
    pub fn settle(&mut self, part: impl Hash, value: f64, min_change: f64) -> f64 {
        self.settle_id(id(part), value, min_change)
    }

    /// Not generic, so that the page has its code only once.
    fn settle_id(&mut self, id: u64, value: f64, min_change: f64) -> f64 {
        let is_exact = self.is_exact;
        let kept = self.kept(id, "settled", value);
        if is_exact || value == 0.0 || *kept == 0.0 || (*kept - value).abs() > min_change.max(0.07 * value) {
            *kept = value;
        }
        *kept
    }

    /// Returns a value that is kept from layout to layout without being animated. It is `first` for a new part.
    fn kept(&mut self, id: u64, name: &'static str, first: f64) -> &mut f64 {
        &mut self.entry(id, name, first, Self::LASTS_MS).to
    }

    /// Returns the state of a property, and marks it as used. A new one rests at `first`.
    fn entry(&mut self, id: u64, name: &'static str, first: f64, lasts_ms: f64) -> &mut Eased {
        let eased = self.eased.entry((id, name)).or_insert(Eased {
            from: first,
            to: first,
            since_ms: self.now_ms,
            lasts_ms,
            is_used: true,
        });
        eased.is_used = true;
        eased
    }

    /// Returns the current value of the property `name` of `part`, which eases towards `to`. A new part starts at `to`.
    pub fn ease(&mut self, part: impl Hash, name: &'static str, to: f64) -> f64 {
        self.ease_from(part, name, to, to)
    }

    /// The current value of a number that eases towards `to`. For a new part it begins at `from`.
    pub fn ease_from(&mut self, part: impl Hash, name: &'static str, from: f64, to: f64) -> f64 {
        self.ease_in_time(part, name, (from, to), Self::LASTS_MS)
    }

    /// Like [`Motion::ease_from`], but the first animation of a new part takes `first_ms`, so that the viewer can
    /// follow the change.
    pub fn ease_in_time(&mut self, part: impl Hash, name: &'static str, (from, to): (f64, f64), first_ms: f64) -> f64 {
        self.ease_id(id(part), name, (from, to), first_ms)
    }

    /// Not generic, so that the page has its code only once.
    fn ease_id(&mut self, id: u64, name: &'static str, (from, to): (f64, f64), first_ms: f64) -> f64 {
        let (now_ms, is_instant) = (self.now_ms, self.is_instant);
        let eased = self.entry(id, name, from, first_ms);
        let mut ends_ms = 0.0;
        if is_instant {
            (eased.from, eased.to, eased.lasts_ms) = (to, to, Self::LASTS_MS);
        } else if (eased.to - to).abs() > Self::MIN {
            let left_ms = (eased.since_ms + eased.lasts_ms - now_ms).max(Self::LASTS_MS);
            (eased.from, eased.since_ms, eased.lasts_ms) = (eased.value(now_ms), now_ms, left_ms);
            ends_ms = now_ms + left_ms;
        } else if eased.from == eased.to {
            // A change below the threshold must not start an animation.
            eased.from = to;
        }
        eased.to = to;
        let value = eased.value(now_ms);
        self.ends_ms = self.ends_ms.max(ends_ms);
        value
    }

    /// Returns how far `part`, which is now at `origin`, has scrolled in all. A move to the right, or by more than
    /// `max_step`, is a jump, and does not count.
    pub fn scroll(&mut self, part: impl Hash, origin: f64, max_step: f64) -> f64 {
        let id = id(part);
        let step = origin - std::mem::replace(self.kept(id, "origin", origin), origin);
        let counts = (-max_step..0.0).contains(&step) && !self.is_instant;
        let total = self.kept(id, "scrolled", 0.0);
        *total += if counts { step } else { 0.0 };
        *total
    }

    /// Returns the current value of the property `name` of `part` without changing its target. `None` if the property
    /// is not tracked.
    pub fn last(&self, part: impl Hash, name: &'static str) -> Option<f64> {
        self.eased.get(&(id(part), name)).map(|eased| eased.value(self.now_ms))
    }
}

fn id(part: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    part.hash(&mut hasher);
    hasher.finish()
}

impl Eased {
    /// Returns the value at `now_ms`, with quadratic ease-out. The fast start keeps a part moving even if it gets a new
    /// target ten times a second.
    fn value(&self, now_ms: f64) -> f64 {
        let left = 1.0 - ((now_ms - self.since_ms) / self.lasts_ms).clamp(0.0, 1.0);
        self.to + (self.from - self.to) * left * left
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn place(motion: &mut Motion, now_ms: f64, is_still: bool, to: f64) -> f64 {
        motion.at(now_ms, is_still, true).begin((800.0, 600.0), 0, 1.0);
        let position = motion.ease("lane", "y", to);
        motion.end();
        position
    }

    #[test]
    fn a_change_is_a_short_movement() {
        let mut motion = Motion::default();
        assert_eq!(place(&mut motion, 0.0, false, 10.0), 10.0);
        assert!(!motion.is_moving());
        assert_eq!(place(&mut motion, 100.0, false, 110.0), 10.0);
        assert_eq!(place(&mut motion, 400.0, false, 110.0), 85.0);
        assert!(motion.is_moving());
        assert_eq!(place(&mut motion, 700.0, false, 110.0), 110.0);
        assert!(!motion.is_moving());
    }

    #[test]
    fn records_travel_only_from_the_last_start_or_change_of_speed() {
        let mut motion = Motion::default();
        let mut since = |is_playing, speed, now_us| motion.at(0.0, false, is_playing).travels_since(speed, now_us);
        let moments = [
            since(true, 1.0, 10),
            since(true, 1.0, 20),
            since(false, 1.0, 30),
            since(true, 1.0, 30),
            since(true, 0.5, 40),
        ];
        assert_eq!(moments, [10, 10, 10, 30, 40]);
    }

    #[test]
    fn nothing_moves_with_reduced_motion() {
        let mut motion = Motion::default();
        place(&mut motion, 0.0, true, 10.0);
        assert_eq!(place(&mut motion, 100.0, true, 110.0), 110.0);
        assert!(!motion.is_moving());
    }
}

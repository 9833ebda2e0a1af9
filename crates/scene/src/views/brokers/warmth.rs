//! Load in proportion to capacity: in steps, in figures and as a bar. The thresholds are only here.

use partitura_draw::{Ink, Rect};
use partitura_engine::observe::ClusterView;

/// How thick the bar in the head of a tall row is. It shows the load of the partition, or else its share.
pub(super) const TALL_BAR_PX: f64 = 5.0;
/// The same in a lower row.
pub(super) const MEDIUM_BAR_PX: f64 = 4.0;
/// The same in a row of one line.
pub(super) const THIN_BAR_PX: f64 = 3.0;

partitura_run::table! {
    /// Load in proportion to the capacity, as a word, a CSS class and a colour.
    #[derive(PartialOrd, Ord, Default)]
    pub enum Warmth: (Option<&'static str>, Option<&'static str>, Ink) {
        /// There is capacity left, or no limit.
        #[default]
        Cool = (None, None, Ink::Soft),
        /// From 60 %: a peak can fill it.
        Warm = (Some("warm"), Some("is-warm"), Ink::Warn),
        /// From 80 %: work waits now and then.
        Hot = (Some("hot"), Some("is-hot"), Ink::Warn),
        /// Above 100 %: work waits longer and longer.
        Over = (Some("over"), Some("is-over"), Ink::Bad),
    }
}

/// Thresholds in thousandths of the capacity, the highest first.
const STEPS: [(u32, Warmth); 3] = [(1_001, Warmth::Over), (800, Warmth::Hot), (600, Warmth::Warm)];

impl Warmth {
    /// Without a limit, it is cool.
    pub fn from_permille(permille: Option<u32>) -> Self {
        let asked = permille.unwrap_or(0);
        let step = STEPS.iter().find(|(from, _)| asked >= *from);
        step.map_or(Warmth::Cool, |(_, warmth)| *warmth)
    }

    /// Whether the load is at least 80 % of the capacity.
    pub fn is_hot(self) -> bool {
        self >= Warmth::Hot
    }

    /// The word on the edge of a cell; `None` while it is cool.
    pub fn word(self) -> Option<&'static str> {
        self.row().0
    }

    /// The CSS class of a bar or cell; `None` while it is cool.
    pub fn class(self) -> Option<&'static str> {
        self.row().1
    }

    /// The colour of the figure.
    pub fn tone(self) -> Ink {
        self.row().2
    }
}

/// Whether all brokers have a capacity, so that load has a place in the picture. A slow disk on one of them is not
/// enough: it would move everything.
pub fn is_limited(view: &ClusterView) -> bool {
    !view.brokers.is_empty() && view.brokers.iter().all(|broker| broker.heat_permille.is_some())
}

/// `140 %`; `–` without a capacity.
pub fn load(permille: Option<u32>) -> String {
    match permille {
        None => "–".to_owned(),
        Some(9_995..) => ">999\u{a0}%".to_owned(),
        Some(permille) => format!("{}\u{a0}%", (permille + 5) / 10),
    }
}

/// A bar with a mark for the capacity.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct HeatBar {
    /// The whole bar, which stands for 150 % of the capacity.
    pub track: Rect,
    /// The load up to the capacity.
    pub within: Rect,
    /// The load beyond it.
    pub above: Option<Rect>,
    /// The mark of the capacity.
    pub capacity: Rect,
    /// Decides its colour.
    pub warmth: Warmth,
}

impl HeatBar {
    /// Where the mark is on the bar; the rest is for load beyond it.
    const CAPACITY: f64 = 2.0 / 3.0;

    /// `permille` is the load in thousandths of the capacity. With `None`, the bar is empty.
    pub fn new(track: Rect, permille: Option<u32>) -> Self {
        let full = track.w * Self::CAPACITY;
        let asked = (f64::from(permille.unwrap_or(0)) / 1000.0 * full).min(track.w);
        let reach = if track.h >= 4.0 { 2.0 } else { 1.0 };
        Self {
            track,
            within: Rect::new(track.x, track.y, asked.min(full), track.h),
            above: (asked > full).then(|| Rect::new(track.x + full, track.y, asked - full, track.h)),
            capacity: Rect::new(track.x + full - 0.5, track.y - reach, 1.0, track.h + 2.0 * reach),
            warmth: Warmth::from_permille(permille),
        }
    }

    /// Strokes that hatch the load beyond the capacity: x of the lower and of the upper end.
    pub fn hatches(&self) -> Vec<(f64, f64)> {
        let Some(above) = self.above else { return Vec::new() };
        let count = ((above.w - above.h) / 4.0).floor().max(0.0) as u32 + 1;
        let stroke = |i: u32| {
            let from = above.x + 1.0 + 4.0 * f64::from(i);
            (from, (from + above.h).min(above.right()))
        };
        (0..count).map(stroke).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_steps_begin_at_their_thresholds() {
        let steps = [
            None,
            Some(599),
            Some(600),
            Some(799),
            Some(800),
            Some(1_000),
            Some(1_001),
        ]
        .map(Warmth::from_permille);
        use Warmth::{Cool, Hot, Over, Warm};
        assert_eq!(steps, [Cool, Cool, Warm, Warm, Hot, Hot, Over]);
        assert!(
            [Warm, Hot, Over].iter().all(|step| step.word().is_some()),
            "colour is never alone"
        );
    }

    #[test]
    fn load_beyond_the_capacity_is_hatched() {
        let track = Rect::new(10.0, 0.0, 90.0, 5.0);
        let half = HeatBar::new(track, Some(500));
        assert!((half.within.w - 30.0).abs() < 1e-9 && half.above.is_none() && half.hatches().is_empty());
        let over = HeatBar::new(track, Some(1_200));
        let above = over.above.expect("more than it can");
        assert!((over.within.right() - 70.0).abs() < 1e-9 && (above.w - 12.0).abs() < 1e-9);
        assert!(
            (over.capacity.centre().x - 70.0).abs() < 1e-9,
            "the line is where it was"
        );
        assert!(!over.hatches().is_empty());
        let far = HeatBar::new(track, Some(u32::MAX));
        assert!(far.above.is_some_and(|above| above.right() <= track.right() + 1e-9));
        assert!(far.hatches().iter().all(|(from, to)| *from >= 70.0 && *to <= 100.0));
    }

    #[test]
    fn a_load_has_at_most_three_digits() {
        let said = [Some(0), Some(1_404), Some(9_994), Some(u32::MAX), None].map(load);
        assert_eq!(
            said,
            ["0\u{a0}%", "140\u{a0}%", "999\u{a0}%", ">999\u{a0}%", "–"].map(str::to_owned)
        );
    }
}

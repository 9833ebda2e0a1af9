//! Shows a new salt one change at a time: the key splits, its hashes appear, and its ribbons swing out.

use crate::drawing::Sheet;
use partitura_run::derived::milestone::{About, MilestoneStep};

/// How far the picture has come in showing a salt. Outside the holds of a new one, all is done.
#[derive(Clone, Copy)]
pub(super) struct SaltProgress {
    /// How far the salted keys have moved apart, from 0 to 1.
    pub(super) split: f64,
    /// Whether they show their hashes and remainders.
    pub(super) is_hashed: bool,
    /// How far their ribbons have moved to their own partitions, from 0 to 1.
    pub(super) swing: f64,
}

impl SaltProgress {
    pub(super) fn new(sheet: &Sheet) -> Self {
        /// The share of its hold that a move takes. In the rest, the eye can take in its result.
        const MOVING_SHARE: f64 = 0.7;
        let hold = sheet.run.hold();
        let hold = hold.filter(|hold| matches!(hold.milestone.about, About::Salt { .. }));
        let progress = |kind: MilestoneStep| match &hold {
            Some(hold) if hold.step < kind => 0.0,
            Some(hold) if hold.step == kind => (hold.progress(sheet.now) / MOVING_SHARE).min(1.0),
            _ => 1.0,
        };
        Self {
            split: progress(MilestoneStep::KeySplit),
            is_hashed: progress(MilestoneStep::Hashed) > 0.0,
            swing: progress(MilestoneStep::Partitioned),
        }
    }
}

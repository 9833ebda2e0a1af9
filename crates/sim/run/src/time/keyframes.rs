//! The keyframes of a run. A jump in time starts at the nearest one, instead of at the start of the run.

use crate::derived::projections::Projections;
use partitura_engine::base::Micros;
use partitura_engine::sim::World;

/// The state of a run after everything that is due at one moment.
pub(crate) struct Keyframe {
    pub(crate) world: World,
    /// Number of the plan's actions, or of a journal's entries, that are done.
    pub(crate) done: usize,
    pub(crate) projections: Projections,
    /// The bytes of memory that the keyframe does not share with the run.
    pub(crate) bytes: usize,
}

impl Keyframe {
    pub(crate) fn at_us(&self) -> Micros {
        self.world.now()
    }

    pub(crate) fn events(&self) -> u64 {
        self.world.trace().count()
    }
}

/// Keyframes in the order of time. They are about an equal number of events apart, so each jump is about the same work.
#[derive(Default)]
pub(crate) struct Keyframes {
    all: Vec<Keyframe>,
    /// The memory budget of all keyframes; 0 if none are kept.
    max_bytes: usize,
    /// The virtual time up to which keyframes are planned. They are spaced so that they fit in `max_bytes` until then.
    until_us: Micros,
    /// The event count at which the next keyframe is due.
    next: u64,
}

impl Keyframes {
    /// The minimum number of events between two keyframes. A browser plays that many in about one frame.
    pub(crate) const MIN_SPACING: u64 = 20_000;
    /// The memory budget of all keyframes on the page. In a long run, a jump takes a time in inverse proportion to it.
    pub(crate) const MAX_BYTES: usize = 60_000_000;

    /// Sets the memory budget, to be spread over the run up to `until_us`. Drops keyframes if they no longer fit.
    pub(crate) fn allow(&mut self, max_bytes: usize, until_us: Micros) {
        let has_less = max_bytes < self.max_bytes;
        self.max_bytes = max_bytes;
        self.until_us = until_us;
        if has_less {
            self.thin_out();
        }
    }

    pub(crate) fn all(&self) -> &[Keyframe] {
        &self.all
    }

    pub(crate) fn bytes(&self) -> usize {
        self.all.iter().map(|keyframe| keyframe.bytes).sum()
    }

    /// Splits the keyframes into those at or before `at_us` and the later ones.
    pub(crate) fn split(&self, at_us: Micros) -> (&[Keyframe], &[Keyframe]) {
        self.all
            .split_at(self.all.partition_point(|keyframe| keyframe.at_us() <= at_us))
    }

    /// Whether that world is far enough beyond the last keyframe for another one.
    pub(crate) fn is_due(&self, world: &World) -> bool {
        self.max_bytes > 0 && world.trace().count() >= self.next.max(Self::MIN_SPACING)
    }

    /// Adds the newest keyframe, and plans the next one as if the run continued at the same pace.
    pub(crate) fn push(&mut self, keyframe: Keyframe) {
        // The whole run is expected to have this many times the events so far.
        let growth = self.until_us as f64 / keyframe.at_us().max(1) as f64;
        // A tenth of the memory is for errors of this estimate.
        let share_of_budget = keyframe.bytes as f64 / (self.max_bytes as f64 * 0.9);
        let spacing = keyframe.events() as f64 * growth.clamp(1.0, 1_000.0) * share_of_budget;
        self.next = keyframe.events() + (spacing as u64).max(Self::MIN_SPACING);
        self.all.push(keyframe);
        self.thin_out();
    }

    /// Adds a keyframe between the planned ones, unless there is one at its moment.
    pub(crate) fn insert(&mut self, keyframe: Keyframe) {
        if let Err(index) = self.all.binary_search_by_key(&keyframe.at_us(), Keyframe::at_us) {
            self.all.insert(index, keyframe);
            self.thin_out();
        }
    }

    /// Drops every other keyframe until the rest fit in the memory budget.
    fn thin_out(&mut self) {
        while self.bytes() > self.max_bytes {
            let mut stays = true;
            self.all.retain(|_| {
                stays = !stays;
                stays
            });
        }
    }

    /// Drops the keyframes at or after `at_us`, where a changed run diverges from them.
    pub(crate) fn forget_from(&mut self, at_us: Micros) {
        if let Some(first) = self.all.iter().position(|keyframe| keyframe.at_us() >= at_us) {
            self.next = self.all[first].events();
            self.all.truncate(first);
        }
        if self.all.is_empty() {
            self.next = 0;
        }
    }
}

//! The keyframes of a run. A jump in time starts at the nearest one, instead of at the start of the run.

use super::account::Account;
use partitura_engine::base::Micros;
use partitura_engine::world::World;

/// The state of a session after everything that is due at one moment.
pub(super) struct Keyframe {
    pub(super) world: World,
    /// Number of the plan's actions that are done.
    pub(super) done: usize,
    pub(super) account: Account,
    /// The memory that it does not share with the run.
    pub(super) bytes: usize,
}

impl Keyframe {
    pub(super) fn at_us(&self) -> Micros {
        self.world.now()
    }

    pub(super) fn events(&self) -> u64 {
        self.world.trace().count()
    }
}

/// Keyframes in the order of time. They are an equal number of events apart, so each jump is about the same work.
#[derive(Default)]
pub(super) struct Keyframes {
    all: Vec<Keyframe>,
    /// Events between two keyframes. `None` if none are kept.
    spacing: Option<u64>,
}

impl Keyframes {
    /// A browser plays this many events in about one frame.
    pub(super) const FIRST_SPACING: u64 = 20_000;
    /// The most memory of one run's keyframes. Two runs and their scouts then stay below 64 MB.
    pub(super) const MOST_BYTES: usize = 22_000_000;

    pub(super) fn start(&mut self) {
        self.spacing.get_or_insert(Self::FIRST_SPACING);
    }

    pub(super) fn all(&self) -> &[Keyframe] {
        &self.all
    }

    pub(super) fn bytes(&self) -> usize {
        self.all.iter().map(|keyframe| keyframe.bytes).sum()
    }

    /// The keyframes up to that moment, and the later ones.
    pub(super) fn split(&self, at_us: Micros) -> (&[Keyframe], &[Keyframe]) {
        self.all
            .split_at(self.all.partition_point(|keyframe| keyframe.at_us() <= at_us))
    }

    /// Whether that world is far enough beyond the last keyframe for another one.
    pub(super) fn is_due(&self, world: &World) -> bool {
        let last = self.all.last().map_or(0, Keyframe::events);
        self.spacing
            .is_some_and(|spacing| world.trace().count() >= last + spacing)
    }

    /// Adds the newest keyframe. If the memory is used up, every other one is dropped, and the spacing doubles.
    pub(super) fn push(&mut self, keyframe: Keyframe) {
        self.all.push(keyframe);
        while self.bytes() > Self::MOST_BYTES {
            let mut stays = true;
            self.all.retain(|_| {
                stays = !stays;
                stays
            });
            self.spacing = self.spacing.map(|spacing| spacing * 2);
        }
    }

    /// Drops the keyframes from that moment on, because the run is another one from there.
    pub(super) fn forget_from(&mut self, at_us: Micros) {
        self.all.retain(|keyframe| keyframe.at_us() < at_us);
        if self.all.is_empty() {
            self.spacing = self.spacing.map(|_| Self::FIRST_SPACING);
        }
    }
}

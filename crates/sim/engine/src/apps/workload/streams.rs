//! The random streams of a source of records.

use crate::base::Random;

/// What a source of records draws a random number for.
#[derive(Debug, Clone, Copy)]
pub(crate) enum TrafficDraw {
    Arrival,
    Subject,
    /// The salt of a key, or the second part of a compound key.
    Salt,
    /// Whether a record has a late timestamp.
    Lateness,
}

/// A random stream for each kind of draw, or none with `traffic.random=shared`. Separate streams give two runs the same
/// traffic, however many numbers their clients draw (common random numbers).
#[derive(Debug, Clone, Default)]
pub(crate) struct TrafficStreams(Option<Box<[Random; 4]>>);

impl TrafficStreams {
    /// Derives the streams from a [seed](crate::setup::Setup::traffic_seed).
    pub(crate) fn new(seed: Option<u64>) -> Self {
        let names = ["arrivals", "subjects", "salts", "lateness"];
        Self(seed.map(|seed| Box::new(names.map(|name| Random::named(seed, name)))))
    }

    pub(crate) fn are_own(&self) -> bool {
        self.0.is_some()
    }

    /// Returns the stream for `draw`. Without streams of its own, that is the node's `shared` one.
    #[inline(always)]
    pub(crate) fn of<'r>(&'r mut self, draw: TrafficDraw, shared: &'r mut Random) -> &'r mut Random {
        match &mut self.0 {
            Some(streams) => &mut streams[draw as usize],
            None => shared,
        }
    }
}

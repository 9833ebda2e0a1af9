//! Random numbers of a node.

use rand_pcg::Pcg64Mcg;
use rand_pcg::rand_core::{Rng, TryRng};
use std::convert::Infallible;
use xxhash_rust::xxh3::xxh3_128_with_seed;

/// A stream of random numbers that depends only on the run's seed and the node's name, so that other nodes do not
/// affect it. The generator (PCG XSL 128/64) gives the same numbers on every machine.
///
/// The engine draws only with this type's own methods, because digests and links must stay valid across versions of
/// `rand`. Code outside of a run uses the stream as a seeded generator for `rand`.
#[derive(Debug, Clone)]
pub struct Random(Pcg64Mcg, #[cfg(test)] std::collections::VecDeque<i32>);

impl Random {
    /// The stream for a seed and a name.
    pub fn named(seed: u64, name: &str) -> Self {
        Self(
            Pcg64Mcg::new(xxh3_128_with_seed(name.as_bytes(), seed)),
            #[cfg(test)]
            std::collections::VecDeque::new(),
        )
    }

    /// A stream whose [`Random::int`] first returns these numbers.
    #[cfg(test)]
    pub(crate) fn scripted(ints: impl IntoIterator<Item = i32>) -> Self {
        let mut random = Self::named(0, "scripted");
        random.1.extend(ints);
        random
    }

    /// Number of scripted numbers that are left.
    #[cfg(test)]
    pub(crate) fn scripted_left(&self) -> usize {
        self.1.len()
    }

    /// A nearly uniform number below `bound`; 0 if `bound` is 0.
    pub fn below(&mut self, bound: u32) -> u32 {
        // Lemire's multiply and shift without rejection. The bias is at most bound / 2^32.
        ((u64::from(self.0.next_u32()) * u64::from(bound)) >> 32) as u32
    }

    /// Like [`Random::below`], for time spans and other large bounds.
    pub fn below_u64(&mut self, bound: u64) -> u64 {
        ((u128::from(self.0.next_u64()) * u128::from(bound)) >> 64) as u64
    }

    /// 64 random bits.
    pub fn bits(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// 32 random bits, like Java's `nextInt()`.
    pub fn int(&mut self) -> i32 {
        #[cfg(test)]
        if let Some(given) = self.1.pop_front() {
            return given;
        }
        self.0.next_u32().cast_signed()
    }
}

impl TryRng for Random {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        self.0.try_next_u32()
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        self.0.try_next_u64()
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        self.0.try_fill_bytes(bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn streams_are_independent_and_repeatable() {
        let draw = |seed, name: &str| {
            let mut random = Random::named(seed, name);
            [random.bits(), random.bits()]
        };
        assert_eq!(draw(1, "p1"), draw(1, "p1"));
        assert_ne!(draw(1, "p1"), draw(1, "p2"));
        assert_ne!(draw(1, "p1"), draw(2, "p1"));
    }
}

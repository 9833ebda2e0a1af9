//! A port of Java's random number generator, for the decisions of Kafka that depend on it.

const MULTIPLIER: u64 = 0x5_deec_e66d;
const INCREMENT: u64 = 0xb;
const MASK: u64 = (1 << 48) - 1;

/// `java.util.Random`: the 48-bit linear congruential generator of its specification.
///
/// Used only for replica placement, so that a seed places replicas where Kafka would. All other randomness in the
/// engine comes from the nodes' own streams.
#[derive(Clone, Debug)]
pub struct JavaRandom {
    state: u64,
}

impl JavaRandom {
    /// The generator of `new Random(seed)`.
    pub fn new(seed: i64) -> Self {
        Self {
            state: (seed.cast_unsigned() ^ MULTIPLIER) & MASK,
        }
    }

    /// A number from 0 to `bound` − 1 (`Random.nextInt(int)`).
    ///
    /// Returns 0 without drawing if the bound is not positive, where Java throws.
    pub(crate) fn next_int_bound(&mut self, bound: i32) -> i32 {
        if bound <= 0 {
            return 0;
        }
        if bound & (bound - 1) == 0 {
            // A power of two uses the high bits, which are more random in this generator.
            return ((i64::from(bound) * i64::from(self.next_31_bits())) >> 31) as i32;
        }
        loop {
            let bits = self.next_31_bits();
            let drawn = bits % bound;
            // The 31 bits fall into blocks of `bound` values, and this one begins at `bits - drawn`. If its end
            // overflows, it is the last, incomplete block, which would favour small numbers. Then draw again.
            if (bits - drawn).checked_add(bound - 1).is_some() {
                return drawn;
            }
        }
    }

    /// Shuffles like `Collections.shuffle(list, random)`: from the end, swapping each element with one at or before it.
    pub fn shuffle<T>(&mut self, list: &mut [T]) {
        for unplaced in (2..=list.len()).rev() {
            let bound = i32::try_from(unplaced).unwrap_or(i32::MAX);
            list.swap(unplaced - 1, self.next_int_bound(bound) as usize);
        }
    }

    fn next_31_bits(&mut self) -> i32 {
        self.state = self.state.wrapping_mul(MULTIPLIER).wrapping_add(INCREMENT) & MASK;
        (self.state >> 17) as i32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn draws_what_java_draws() {
        let mut random = JavaRandom::new(42);
        let drawn: Vec<i32> = (0..8).map(|_| random.next_int_bound(10)).collect();
        assert_eq!(drawn, [0, 3, 8, 4, 0, 5, 5, 8]);
    }

    #[test]
    fn an_impossible_bound_draws_nothing() {
        let mut random = JavaRandom::new(1);
        assert_eq!((random.next_int_bound(0), random.next_int_bound(-5)), (0, 0));
        assert_eq!(random.next_int_bound(1000), JavaRandom::new(1).next_int_bound(1000));
    }
}

//! The colours of keys.

/// One of the eight colours of keys, or the neutral one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Colour(u8);

impl Colour {
    /// Further keys are neutral, so that no two keys have the same colour.
    pub const COUNT: usize = 8;
    /// For keys outside of the workload.
    pub const NONE: Colour = Colour(Self::COUNT as u8);
    /// The neutral one is last.
    pub fn all() -> [Self; Self::COUNT + 1] {
        std::array::from_fn(|index| Self(index as u8))
    }

    /// The colour of the key of that rank, from 0.
    pub fn for_key(rank: usize) -> Self {
        Self(rank.min(Self::COUNT) as u8)
    }

    /// The colours in turn, for things that are no keys.
    pub fn from_rank(rank: usize) -> Self {
        Self((rank % Self::COUNT) as u8)
    }

    /// The colour's place in [`Colour::all`], from 0 to [`Colour::COUNT`].
    pub fn index(self) -> usize {
        self.0 as usize
    }

    /// The colour's CSS class: `k0` to `k7`, or `kn` for the neutral one.
    pub fn class(self) -> &'static str {
        ["k0", "k1", "k2", "k3", "k4", "k5", "k6", "k7", "kn"][self.index()]
    }

    /// The custom property in `theme.css`.
    pub fn token(self) -> &'static str {
        [
            "--key-0",
            "--key-1",
            "--key-2",
            "--key-3",
            "--key-4",
            "--key-5",
            "--key-6",
            "--key-7",
            "--key-none",
        ][self.index()]
    }
}

/// How a key and its records look, everywhere on the page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyMark {
    /// The letters of the key: `G` for `cart-7`, `D` for `dora`. Empty for a record without a key.
    pub letters: String,
    /// Neutral after eight keys.
    pub colour: Colour,
}

impl KeyMark {
    /// Neutral and without letters, for an offset that has no record.
    pub fn blank() -> Self {
        Self {
            letters: String::new(),
            colour: Colour::NONE,
        }
    }
}

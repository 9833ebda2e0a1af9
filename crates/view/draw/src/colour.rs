//! The colours that distinguish record keys in the diagrams.

/// One of the eight colours for record keys, or the neutral colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Colour(u8);

impl Colour {
    /// The number of key colours. Any further keys get the neutral colour, so that no two keys share one of these.
    pub const COUNT: usize = 8;
    /// The neutral colour, used for keys that are not part of the workload.
    pub const NONE: Colour = Colour(Self::COUNT as u8);
    /// Returns all key colours, followed by the neutral colour.
    pub fn all() -> [Self; Self::COUNT + 1] {
        std::array::from_fn(|index| Self(index as u8))
    }

    /// Returns the colour of the key with the zero-based `rank`. Keys beyond the first eight get the neutral colour.
    pub fn for_key(rank: usize) -> Self {
        Self(rank.min(Self::COUNT) as u8)
    }

    /// Returns a colour for an item that is not a key. The colours repeat after eight ranks.
    pub fn from_rank(rank: usize) -> Self {
        Self((rank % Self::COUNT) as u8)
    }

    /// The colour's index in [`Colour::all`], from 0 to [`Colour::COUNT`].
    pub fn index(self) -> usize {
        self.0 as usize
    }

    /// The colour's CSS class: `k0` to `k7`, or `kn` for the neutral one.
    pub fn class(self) -> &'static str {
        ["k0", "k1", "k2", "k3", "k4", "k5", "k6", "k7", "kn"][self.index()]
    }

    /// The colour's CSS custom property in `theme.css`, such as `--key-0`.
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

    /// The custom property for a record of this colour that has been read, such as `--read-0`.
    pub(crate) fn read_token(self) -> &'static str {
        [
            "--read-0",
            "--read-1",
            "--read-2",
            "--read-3",
            "--read-4",
            "--read-5",
            "--read-6",
            "--read-7",
            "--read-none",
        ][self.index()]
    }
}

/// The letters and colour that identify a key and its records everywhere on the page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyMark {
    /// The letters of the key: `G` for `cart-7`, `D` for `dora`. Empty for a record without a key.
    pub letters: String,
    /// The key's colour. Keys beyond the first eight get the neutral colour.
    pub colour: Colour,
}

impl KeyMark {
    /// Returns a neutral mark without letters, for an offset that has no record.
    pub fn blank() -> Self {
        Self {
            letters: String::new(),
            colour: Colour::NONE,
        }
    }
}

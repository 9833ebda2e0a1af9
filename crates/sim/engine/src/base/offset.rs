//! Positions in a log, and the distances between them.

use serde::{Deserialize, Serialize};
use std::cmp::Ordering;
use std::fmt;
use std::ops::{Add, AddAssign, Sub};

/// A position in a partition's log.
///
/// It has no default, because an offset that is not known is not the first one:
///
/// ```compile_fail
/// let committed: Option<partitura_engine::base::Offset> = None;
/// committed.unwrap_or_default();
/// ```
///
/// The difference of two offsets is an [`OffsetSpan`], and not a number of records:
///
/// ```compile_fail
/// # use partitura_engine::base::Offset;
/// let records: u64 = Offset(7) - Offset(4);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Offset(pub u64);

/// The distance between two offsets, in which Kafka measures a lag.
///
/// Transaction markers, aborted records and the gaps of compaction all take offsets. So only a [`Log`](crate::log::Log)
/// can tell how many records a span has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct OffsetSpan(u64);

impl Offset {
    /// The first offset of a new partition.
    pub const ZERO: Self = Self(0);
    /// An offset beyond the end of any log.
    pub const MAX: Self = Self(u64::MAX);

    /// Returns the span from `earlier` to this offset. It is empty if `earlier` is not before it.
    #[inline]
    #[must_use]
    pub const fn since(self, earlier: Self) -> OffsetSpan {
        OffsetSpan(self.0.saturating_sub(earlier.0))
    }

    /// Returns the offset that is `offsets` before this one, or the first offset.
    #[inline]
    #[must_use]
    pub const fn saturating_sub(self, offsets: u64) -> Self {
        Self(self.0.saturating_sub(offsets))
    }

    /// Returns the offset that is `offsets` after this one, or [`Offset::MAX`].
    #[inline]
    #[must_use]
    pub const fn saturating_add(self, offsets: u64) -> Self {
        Self(self.0.saturating_add(offsets))
    }

    /// Returns the offset before this one. The first offset has none.
    #[inline]
    #[must_use]
    pub fn previous(self) -> Option<Self> {
        self.0.checked_sub(1).map(Self)
    }

    /// Returns the offset as Kafka's protocol and tools have it.
    #[inline]
    #[must_use]
    pub const fn signed(self) -> i64 {
        self.0.cast_signed()
    }

    /// Iterates from this offset to the one before `end`.
    #[inline]
    pub fn until(self, end: Self) -> impl DoubleEndedIterator<Item = Self> + Clone {
        (self.0..end.0).map(Self)
    }
}

impl OffsetSpan {
    /// The number of offsets in the span.
    #[inline]
    #[must_use]
    pub const fn offsets(self) -> u64 {
        self.0
    }

    /// The number of offsets in the span, or `u32::MAX` if it has more.
    #[inline]
    #[must_use]
    pub fn to_u32(self) -> u32 {
        u32::try_from(self.0).unwrap_or(u32::MAX)
    }
}

impl Add<u64> for Offset {
    type Output = Self;

    #[inline]
    fn add(self, offsets: u64) -> Self {
        Self(self.0 + offsets)
    }
}

impl AddAssign<u64> for Offset {
    #[inline]
    fn add_assign(&mut self, offsets: u64) {
        self.0 += offsets;
    }
}

impl Sub<u64> for Offset {
    type Output = Self;

    #[inline]
    fn sub(self, offsets: u64) -> Self {
        Self(self.0 - offsets)
    }
}

impl Sub for Offset {
    type Output = OffsetSpan;

    #[inline]
    fn sub(self, earlier: Self) -> OffsetSpan {
        OffsetSpan(self.0 - earlier.0)
    }
}

/// Lets both types be compared with a number, and be written as one. Traces also show the `Debug` form.
macro_rules! like_a_number {
    ($($name:ident),*) => {$(
        impl PartialEq<u64> for $name {
            #[inline]
            fn eq(&self, number: &u64) -> bool {
                self.0 == *number
            }
        }

        impl PartialOrd<u64> for $name {
            #[inline]
            fn partial_cmp(&self, number: &u64) -> Option<Ordering> {
                Some(self.0.cmp(number))
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }
    )*};
}

like_a_number!(Offset, OffsetSpan);

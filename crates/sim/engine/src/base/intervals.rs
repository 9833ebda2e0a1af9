//! A set of numbers, stored as ranges.

use roaring::RoaringBitmap;
use std::iter;
use std::ops::Range;

/// A set with more ranges than this becomes a bitmap.
const MAX_RANGES: usize = 256;

/// A set of numbers. New numbers usually follow the last ones, so there is usually one range.
///
/// Some sets have a gap after almost every number, such as the sequence numbers of a salted key in one partition.
/// These are stored as a bitmap.
#[derive(Debug, Clone, Default)]
pub struct Intervals {
    /// The ranges, ascending. They neither overlap nor touch. Empty if there is a bitmap.
    ranges: Vec<Range<u32>>,
    bitmap: Option<Box<RoaringBitmap>>,
    count: u64,
}

impl PartialEq for Intervals {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Intervals {}

impl Intervals {
    /// Number of elements.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.count
    }

    /// Whether the set contains the number.
    #[must_use]
    pub fn contains(&self, number: u32) -> bool {
        if let Some(bitmap) = &self.bitmap {
            return bitmap.contains(number);
        }
        let after = self.ranges.partition_point(|range| range.end <= number);
        self.ranges.get(after).is_some_and(|range| range.start <= number)
    }

    /// The ranges, ascending.
    pub fn iter(&self) -> impl Iterator<Item = Range<u32>> {
        self.common(&(0..u32::MAX))
    }

    /// Adds a range. Returns how many of its numbers are new.
    pub fn add(&mut self, added: Range<u32>) -> u64 {
        if added.is_empty() {
            return 0;
        }
        // The set is stored as sorted ranges, or as a bitmap once it has too many. Usually the new range continues the
        // last one.
        let new = match (self.ranges.last_mut(), &mut self.bitmap) {
            (Some(last), _) if last.end == added.start => {
                last.end = added.end;
                length(&added)
            }
            (_, Some(bitmap)) if added.len() == 1 => bitmap.insert(added.start).into(),
            (_, Some(bitmap)) => bitmap.insert_range(added),
            (_, None) => self.merge(added),
        };
        self.count += new;
        new
    }

    /// Adds a range that may overlap or touch others. Returns how many of its numbers are new.
    fn merge(&mut self, mut added: Range<u32>) -> u64 {
        // The ranges in `from..to` overlap or touch the new one, and are replaced by their union with it.
        let from = self.ranges.partition_point(|range| range.end < added.start);
        let to = self.ranges.partition_point(|range| range.start <= added.end);
        let replaced = &self.ranges[from..to];
        if let (Some(first), Some(last)) = (replaced.first(), replaced.last()) {
            added = added.start.min(first.start)..added.end.max(last.end);
        }
        let new = length(&added) - replaced.iter().map(length).sum::<u64>();
        self.ranges.splice(from..to, [added]);

        // A set with many gaps becomes a bitmap for good.
        if self.ranges.len() > MAX_RANGES {
            let bitmap = self.bitmap.insert(Box::default());
            for range in std::mem::take(&mut self.ranges) {
                bitmap.insert_range(range);
            }
        }
        new
    }

    /// Removes the numbers from `end` on.
    pub fn truncate(&mut self, end: u32) {
        for range in std::mem::take(self).common(&(0..end)) {
            self.add(range);
        }
    }

    /// The parts of `within` that are in this set, ascending.
    pub fn common<'a>(&'a self, within: &Range<u32>) -> impl Iterator<Item = Range<u32>> + use<'a> {
        let Range { start, end } = *within;
        // The set is stored either in `ranges` or in `bitmap`, never in both. Skip the ranges that end before `start`.
        let mut ranges = self.ranges[self.ranges.partition_point(|range| range.end <= start)..].iter();
        let mut numbers = self
            .bitmap
            .as_ref()
            .map(|bitmap| Box::new(bitmap.range(start..end.max(start))));
        iter::from_fn(move || {
            if let Some(numbers) = &mut numbers {
                // The bitmap's ranges are inclusive.
                return numbers.next_range().map(|range| *range.start()..range.end() + 1);
            }
            let range = ranges.next().filter(|range| range.start < end)?;
            Some(range.start.max(start)..range.end.min(end))
        })
    }

    /// The parts of this set that are not in `other`, ascending.
    pub fn without<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = Range<u32>> + 'a {
        // Usually nothing is missing, and two bitmaps can tell that quickly.
        let is_subset = matches!((&self.bitmap, &other.bitmap), (Some(ours), Some(theirs)) if ours.is_subset(theirs));
        self.iter()
            .take_while(move |_| !is_subset)
            .flat_map(|range| other.gaps(range))
    }

    /// The parts of `within` that are not in this set.
    fn gaps(&self, within: Range<u32>) -> impl Iterator<Item = Range<u32>> {
        let mut gap_start = within.start;
        let present = self.common(&within).chain(iter::once(within.end..within.end));
        present
            .map(move |range| std::mem::replace(&mut gap_start, range.end)..range.start)
            .filter(|gap| !gap.is_empty())
    }
}

fn length(range: &Range<u32>) -> u64 {
    (range.end - range.start).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    #[test]
    fn a_set_with_many_gaps_becomes_a_bitmap_and_keeps_its_ranges() {
        // The bitmap has a container for each 65,536 numbers, and some of these ranges span two.
        let ranges = || (0..2_000).map(|index| index * 100..index * 100 + 1 + index % 99);
        let mut set = Intervals::default();
        for range in ranges() {
            assert_eq!(set.common(&range).count(), 0);
            set.add(range);
        }
        assert!(set.bitmap.is_some() && set.iter().eq(ranges()));
        for range in ranges() {
            let gaps: Vec<u32> = set.gaps(range.start..range.start + 100).flatten().collect();
            assert!(gaps.into_iter().eq(range.end..range.start + 100), "{range:?}");
        }

        set.truncate(1_000);
        assert!(set.iter().eq(ranges().take(10)));
        assert_eq!(set.count(), 55);
    }

    proptest! {
        #[test]
        fn behaves_like_a_btree_set(
            ranges in proptest::collection::vec((0u32..60, 0u32..12), 0..30),
            others in proptest::collection::vec((0u32..60, 0u32..12), 0..8),
            has_bitmap in any::<[bool; 2]>(),
        ) {
            let [mut ours, mut other] = has_bitmap.map(|has| Intervals {
                bitmap: has.then(Box::default),
                ..Intervals::default()
            });
            let mut theirs = BTreeSet::new();
            for (start, length) in ranges {
                let common: Vec<u32> = ours.common(&(start..start + length)).flatten().collect();
                let their_common: Vec<u32> = (start..start + length).filter(|n| theirs.contains(n)).collect();
                prop_assert_eq!(common, their_common);
                let new = (start..start + length).filter(|n| theirs.insert(*n)).count();
                prop_assert_eq!(ours.add(start..start + length), new as u64);
            }
            let mut their_other = BTreeSet::new();
            for (start, length) in others {
                other.add(start..start + length);
                their_other.extend(start..start + length);
            }
            prop_assert_eq!(ours.count(), theirs.len() as u64);
            prop_assert_eq!(ours.iter().flatten().collect::<Vec<_>>(), theirs.iter().copied().collect::<Vec<_>>());
            prop_assert!((0..80).all(|n| ours.contains(n) == theirs.contains(&n)));
            let stretches: Vec<_> = ours.iter().collect();
            prop_assert!(stretches.windows(2).all(|pair| pair[0].end < pair[1].start));
            let difference: Vec<u32> = ours.without(&other).flatten().collect();
            prop_assert_eq!(difference, theirs.difference(&their_other).copied().collect::<Vec<_>>());
        }
    }
}

//! Infers the meaning of unnamed numeric columns: timestamp, partition or offset.

use super::column::{Column, is_number};
use super::form::is_null;
use crate::distinct::distinct;
use crate::pattern::FieldKind;
use crate::placed::{MAX_GUESSED_PARTITIONS, is_placed};

/// Infers the kind of each unnamed numeric column. The entry is `None` for other columns, and where the kind is
/// unclear.
pub(super) fn columns(columns: &[Column]) -> Vec<Option<FieldKind>> {
    let is_unnamed = |column: &Column| match column.kind {
        None => column.is_unnamed(),
        kind => kind == Some(FieldKind::Other),
    };
    let indices: Vec<usize> = (0..columns.len())
        .filter(|index| is_unnamed(&columns[*index]) && columns[*index].is_mostly(|text| text.parse::<i64>().is_ok()))
        .collect();
    // The first column with text is the likely key. It helps to recognise a column of partitions.
    let key = columns.iter().find(|column| !column.is_mostly(is_number));

    // A row counts only if it has a number in each of these columns.
    let rows = columns.first().map_or(0, |column| column.cells.len());
    let mut numbers = vec![Vec::new(); indices.len()];
    let mut keys = Vec::new();
    for row in 0..rows {
        let cell = |column: &Column| column.cells.get(row)?.clone();
        let in_row: Option<Vec<i64>> = indices
            .iter()
            .map(|index| cell(&columns[*index])?.parse().ok())
            .collect();
        let Some(in_row) = in_row else { continue };
        keys.push(key.and_then(cell).unwrap_or_default());
        for (column, number) in numbers.iter_mut().zip(in_row) {
            column.push(number);
        }
    }

    let mut kinds = vec![None; columns.len()];
    for (index, kind) in indices.iter().zip(of_numbers(&numbers, &keys)) {
        kinds[*index] = kind;
    }
    kinds
}

/// Infers the kind of each numeric column, where possible. `keys` holds the candidate key of each row.
pub(super) fn of_numbers(columns: &[Vec<i64>], keys: &[String]) -> Vec<Option<FieldKind>> {
    let mut kinds: Vec<Option<FieldKind>> = columns
        .iter()
        .map(|column| is_times(column).then_some(FieldKind::Timestamp))
        .collect();
    let undecided = |kinds: &[Option<FieldKind>]| {
        (0..columns.len())
            .filter(|index| kinds[*index].is_none())
            .collect::<Vec<_>>()
    };

    // A partition and an offset confirm each other, so pairs come before single columns.
    for partition in undecided(&kinds) {
        for offset in undecided(&kinds) {
            if partition != offset && kinds[partition].is_none() && are_offsets(&columns[partition], &columns[offset]) {
                kinds[partition] = Some(FieldKind::Partition);
                kinds[offset] = Some(FieldKind::Offset);
            }
        }
    }

    for index in undecided(&kinds) {
        let column = &columns[index];
        if is_counting(column) {
            kinds[index] = Some(FieldKind::Offset);
        } else if !kinds.contains(&Some(FieldKind::Partition)) && is_partition_of(column, keys) {
            kinds[index] = Some(FieldKind::Partition);
        }
    }
    kinds
}

/// Returns whether the numbers are milliseconds between 2001 and 2096, as all tools write timestamps, or -1 for none.
fn is_times(column: &[i64]) -> bool {
    let is_time = |number: &i64| (1_000_000_000_000..4_000_000_000_000).contains(number);
    column.iter().any(is_time) && column.iter().all(|number| is_time(number) || *number == -1)
}

/// Returns whether the offsets go up within each partition.
fn are_offsets(partitions: &[i64], offsets: &[i64]) -> bool {
    let mut last_offsets: Vec<Option<i64>> = Vec::new();
    let mut steps = 0;
    for (partition, offset) in partitions.iter().zip(offsets) {
        // A larger number is not taken for a partition. The limit also bounds `last_offsets`.
        let Some(partition) = usize::try_from(*partition).ok().filter(|partition| *partition < 10_000) else {
            return false;
        };
        if last_offsets.len() <= partition {
            last_offsets.resize(partition + 1, None);
        }
        match last_offsets[partition].replace(*offset) {
            Some(before) if *offset <= before => return false,
            Some(_) => steps += 1,
            None => {}
        }
    }
    // Fewer than five steps can go up by chance. Offsets also go up for each key, if the keys are numbers. So the first
    // column must look like partitions: it has a low number, and no more distinct values than the offsets.
    let begins_low = partitions
        .iter()
        .any(|partition| *partition < MAX_GUESSED_PARTITIONS.into());
    let has_own_offsets = !runs_through_all(partitions, offsets);
    steps >= 5 && begins_low && has_own_offsets && distinct(partitions).len() <= distinct(offsets).len()
}

/// Returns whether the numbers go up from row to row while the partitions take turns, as ids and times do. Those also go
/// up for each value of any other column.
fn runs_through_all(partitions: &[i64], numbers: &[i64]) -> bool {
    let take_turns = partitions.chunk_by(|one, next| one == next).count() > distinct(partitions).len();
    // The offsets of partitions that get their records in turn are sorted, too, but each comes several times.
    take_turns && numbers.is_sorted() && 3 * distinct(numbers).len() > 2 * numbers.len()
}

/// Returns whether the numbers go up by one, such as 7, 8, 9: the offsets of a single partition.
fn is_counting(column: &[i64]) -> bool {
    column.len() >= 3 && column.windows(2).all(|pair| pair[1] == pair[0].saturating_add(1))
}

fn is_partition_of(column: &[i64], keys: &[String]) -> bool {
    let pairs = column
        .iter()
        .zip(keys)
        .filter(|(_, key)| !is_null(key))
        .map(|(number, key)| Some((key.as_bytes(), u32::try_from(*number).ok()?)));
    pairs
        .collect::<Option<Vec<_>>>()
        .is_some_and(|pairs| is_placed(&pairs, 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(columns: &[&[i64]], keys: &[&str]) -> Vec<Option<FieldKind>> {
        let columns: Vec<Vec<i64>> = columns.iter().map(|column| column.to_vec()).collect();
        let keys: Vec<String> = keys.iter().map(|key| (*key).to_owned()).collect();
        of_numbers(&columns, &keys)
    }

    #[test]
    fn partitions_and_offsets_are_recognised_by_ascending_offsets() {
        let partitions = [4, 5, 4, 5, 3, 3, 4, 5, 3];
        let offsets = [0, 0, 1, 1, 7, 8, 2, 5, 9];
        let both = [Some(FieldKind::Partition), Some(FieldKind::Offset)];
        assert_eq!(found(&[&partitions, &offsets], &[]), both);
        assert_eq!(found(&[&offsets, &partitions], &[]), [both[1], both[0]]);
        assert_eq!(found(&[&[7, 8, 9, 10]], &[]), [Some(FieldKind::Offset)]);
        assert_eq!(found(&[&[1_765_900_000_000, -1]], &[]), [Some(FieldKind::Timestamp)]);
        assert_eq!(found(&[&[3, 3, 3, 9], &[5, 4, 5, 4]], &[]), [None, None]);
    }

    #[test]
    fn a_partition_without_offsets_is_recognised_by_a_clients_hash() {
        let keys = ["cart-1", "cart-2", "cart-3", "cart-4", "cart-5", "cart-1"];
        assert_eq!(found(&[&[3, 4, 5, 5, 2, 3]], &keys), [Some(FieldKind::Partition)]);
        assert_eq!(found(&[&[3, 4, 5, 5, 3, 3]], &keys), [None]);
    }
}

//! Chooses the partitions that get a row of their own.

use crate::drawing::Sheet;
use crate::target::Target;
use crate::views::flow::layout::{comfortable_pitch, min_pitch};
use crate::views::flow::sources::{first_partitions, is_keyless, partition_of};
use crate::views::flow::{Flow, names};
use crate::worst_first::{rank, sort_by_cached_key};
use partitura_engine::observe::PartitionView;
use tiny_sort::stable::sort;

/// The most partitions that all get a row.
const MAX_ROWS: usize = 12;
/// The most rows beside the overview of all other partitions.
const MAX_BESIDE_OVERVIEW: usize = 4;

/// Returns the partitions whose rows fit into `height`, in their order. If not all fit, the highlighted and the
/// worst ones get a row.
pub(in crate::views::flow) fn choose_rows(sheet: &Sheet, flow: &Flow, height: f64) -> Vec<u16> {
    let highlighted = highlighted_partitions(sheet, flow);
    let mut partitions: Vec<&PartitionView> = flow.view.partitions.iter().collect();
    // The highlighted partitions come first, and then the others, the worst first.
    sort_by_cached_key(&mut partitions, |partition| {
        (!highlighted.contains(&partition.index), rank(partition, &flow.symptoms))
    });

    // Half a pixel is allowed for rounding.
    let all_fit = partitions.len() <= MAX_ROWS && partitions.len() as f64 * min_pitch(sheet) <= height + 0.5;
    if !all_fit {
        // The other partitions share an overview, which takes about as much space as two rows.
        let rows = ((height / comfortable_pitch(sheet)) as usize).saturating_sub(2);
        partitions.truncate(rows.max(highlighted.len()).clamp(1, MAX_BESIDE_OVERVIEW));
    }

    let mut rows = Vec::from_iter(partitions.iter().map(|partition| partition.index));
    sort(&mut rows);
    rows
}

/// Returns the partitions that the step points at, and those of the named records, the typed key and the highlighted
/// keys.
fn highlighted_partitions(sheet: &Sheet, flow: &Flow) -> Vec<u16> {
    let count = flow.view.partitions.len() as u16;
    let pointed = sheet.shown.pointed.targets.iter().filter_map(|target| match target {
        Target::Partition(index) => Some(*index),
        _ => None,
    });
    let named = names::named(sheet, flow).into_iter().map(|record| record.partition);
    let typed = sheet.request.choices.key.as_deref();
    // A record that is sent without its key has no partition of its own.
    let keys = if is_keyless(sheet, flow) {
        &[][..]
    } else {
        &sheet.highlighted_keys
    };
    let keys = keys.iter().map(|key| sheet.shown.palette.text(*key));
    // Each key has its current partition and, if partitions were added, the one under the initial partition count.
    let of_keys = typed
        .into_iter()
        .chain(keys)
        .flat_map(|key| [count, first_partitions(sheet)].map(|count| partition_of(sheet, flow, key, count)));

    let mut partitions = Vec::new();
    for index in pointed.chain(named).chain(of_keys.flatten()) {
        if !partitions.contains(&index) {
            partitions.push(index);
        }
    }
    partitions
}

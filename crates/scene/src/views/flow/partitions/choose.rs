//! Chooses the partitions that get a row of their own, and those among them that stay large.

use crate::drawing::Sheet;
use crate::target::Target;
use crate::views::flow::layout::{comfortable_pitch, min_pitch};
use crate::views::flow::sources::{first_partitions, is_keyless, partition_of};
use crate::views::flow::{Flow, names};
use crate::worst_first::{rank, sort_by_cached_key};
use partitura_engine::observe::PartitionView;
use partitura_run::symptom::SymptomArea;
use tiny_sort::stable::sort_by_key;

/// The most partitions that all get a row.
const MAX_ROWS: usize = 12;
/// The most rows that are larger than the others.
const MAX_LARGE: usize = 3;
/// The most rows beside the overview of all other partitions.
const MAX_BESIDE_OVERVIEW: usize = 4;

/// A partition that gets a row.
pub(in crate::views::flow) struct ChosenRow {
    pub(in crate::views::flow) partition: u16,
    /// Whether the step or the user points at the partition, or it has a symptom that most others do not have.
    pub(in crate::views::flow) matters: bool,
    pub(in crate::views::flow) is_lagging: bool,
}

/// Returns the rows that fit into `height`, in the order of their partitions. If not all fit, the highlighted and the
/// worst ones get a row.
pub(in crate::views::flow) fn choose_rows(sheet: &Sheet, flow: &Flow, height: f64) -> Vec<ChosenRow> {
    let highlighted = highlighted_partitions(sheet, flow);
    let has_symptom = |partition: &PartitionView| flow.symptoms.of_partition(partition.index).is_some();
    let mut partitions: Vec<&PartitionView> = flow.view.partitions.iter().collect();
    // A symptom makes a row large only if few partitions have one.
    let symptoms_stand_out = partitions.iter().filter(|partition| has_symptom(partition)).count() <= MAX_LARGE;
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

    let row = |(position, partition): (usize, &PartitionView)| {
        let index = partition.index;
        let stands_out = highlighted.contains(&index) || (has_symptom(partition) && symptoms_stand_out);
        ChosenRow {
            partition: index,
            // A row that matters may be drawn larger. Beside an overview, each row was chosen because it matters.
            matters: !all_fit || (stands_out && position < MAX_LARGE),
            is_lagging: flow.symptoms.of_partition_in(index, SymptomArea::Reading).is_some(),
        }
    };
    let mut rows: Vec<ChosenRow> = partitions.into_iter().enumerate().map(row).collect();
    sort_by_key(&mut rows, |row| row.partition);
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

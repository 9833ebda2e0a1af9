//! Symptoms of the topic's share groups.

use super::{Observed, Severity, Symptom, SymptomKind, partition_names, records_wait};
use partitura_engine::base::Micros;
use partitura_engine::observe::{ShareGroupView, SharePartitionView};
use partitura_format::counted;

/// How long a record may wait beyond its processing time. A new group needs about half of this to start.
const BEHIND_AFTER_US: Micros = 10_000_000;

/// Adds the symptoms of share groups that are behind, have lost dead letters, or have skipped records.
pub(super) fn find(observed: &Observed, list: &mut Vec<Symptom>) {
    let groups = observed.focus.share_groups();
    list.extend(groups.iter().filter_map(|group| behind(observed, group)));

    // The counts are sums over the groups.
    let subject = if groups.len() == 1 {
        "a share group has"
    } else {
        "share groups have"
    };
    let lost = observed.focus.lost_share_dead_letters();
    if lost > 0 {
        let sentence = format!("{subject} lost {}", counted(lost, "dead letter"));
        list.push(Symptom::new(SymptomKind::LostAfterFailure, Severity::Fault, &sentence).with_size(lost));
    }

    // Every new group starts at the end of the log by default, so what `auto.offset.reset` skips is no symptom.
    let never_read = observed.focus.never_read_by_share_groups();
    let missed = never_read.records - never_read.skipped_by_reset;
    // Add the records that the groups have read, but have given up after a failure.
    let skipped = observed.focus.skipped_by_share_groups() + missed;
    if skipped > 0 {
        let sentence = format!("{subject} skipped {}", counted(skipped, "record"));
        list.push(Symptom::new(SymptomKind::RecordsSkipped, Severity::Warning, &sentence).with_size(skipped));
    }
}

/// Returns a symptom if records of the group have waited for `BEHIND_AFTER_US` beyond the processing time.
fn behind(observed: &Observed, group: &ShareGroupView) -> Option<Symptom> {
    let focus = observed.focus;
    let max_wait_us = BEHIND_AFTER_US + focus.group().application.processing_us;
    let is_behind =
        |partition: &&SharePartitionView| partition.lag > 0 && focus.share_wait_us(partition) >= max_wait_us;
    let behind = group.partitions.iter().filter(is_behind);
    let partitions: Vec<u16> = behind.clone().map(|partition| partition.partition).collect();
    if partitions.is_empty() {
        return None;
    }

    let records = behind.map(|partition| partition.lag).sum();
    let sentence = format!(
        "the share group “{}” is behind in {}: {}",
        group.id,
        partition_names(&partitions),
        records_wait(records)
    );
    Some(Symptom::new(SymptomKind::ShareGroupBehind, Severity::Warning, &sentence).with_size(records))
}

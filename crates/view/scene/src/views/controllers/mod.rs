//! The view *Controllers*: the quorum with its metadata logs, and the brokers that fetch from it. Below them flow the
//! records of one partition, which never pass through a controller.

mod brokers;
mod layout;
mod log;
mod quorum;
mod records;
#[cfg(test)]
mod tests;

use crate::drawing::Sheet;
use layout::ControllersLayout;
use log::MetadataLog;
use partitura_engine::observe::{ClusterView, PartitionView};

pub(crate) fn draw(sheet: &mut Sheet) {
    let view = sheet.shown.own_view(sheet.run);
    let Some(partition) = partition(sheet, &view) else {
        return sheet.nothing_to_show("The topic does not exist.");
    };
    let layout = ControllersLayout::new(sheet, &view, partition);
    let mut log = MetadataLog::new(sheet, layout.slots);
    quorum::draw(sheet, &view, &layout, &mut log);
    records::draw(sheet, &view, partition, &layout);
    brokers::draw(sheet, &view, partition, &layout, &mut log);
    log.draw_entries(sheet);
}

/// The partition whose records are drawn: the first one with a symptom, or else the first one.
fn partition<'v>(sheet: &Sheet, view: &'v ClusterView) -> Option<&'v PartitionView> {
    let symptoms = sheet.shown.marked_symptoms();
    let with_symptom = view
        .partitions
        .iter()
        .find(|row| symptoms.of_partition(row.index).is_some());
    with_symptom.or(view.partitions.first())
}

//! The view *Controllers*: the quorum with its metadata logs, and the brokers that fetch from it. Below them flow the
//! records of one partition, which never pass through a controller.

mod brokers;
mod log;
mod places;
mod quorum;
mod records;
#[cfg(test)]
mod tests;
mod zookeeper;

use crate::drawing::Sheet;
use log::MetadataLog;
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_lesson::Detail;
use places::Places;

pub(crate) fn draw(sheet: &mut Sheet) {
    let view = sheet.shown.own_view(sheet.run);
    let Some(partition) = partition(sheet, &view) else {
        return sheet.nothing_to_show("The topic does not exist.");
    };
    let details = sheet.shown.details.chosen();
    let has_past = details.is_some_and(|details| details.has(Detail::ZooKeeper));
    let places = Places::new(sheet, &view, partition, has_past);
    let mut log = MetadataLog::new(sheet, places.slots);
    quorum::draw(sheet, &view, &places, &mut log);
    records::draw(sheet, &view, partition, &places);
    brokers::draw(sheet, &view, partition, &places, &mut log);
    log.draw_flights(sheet);
    if let Some(bounds) = places.past {
        zookeeper::draw(sheet, bounds);
    }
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

//! Asks the producers' partitioners where a key goes.

use crate::drawing::Sheet;
use crate::views::flow::Flow;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{KeyId, NodeId};
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_run::derived::projections::traffic::RouteKey;

/// Returns the distinct partitioners that the producers use.
pub(in crate::views::flow) fn partitioners(sheet: &Sheet, flow: &Flow) -> Vec<PartitionerClass> {
    let mut classes = Vec::new();
    for producer in &flow.view.producers {
        if let NodeId::Producer(number) = producer.node
            && let class = sheet.focus.partitioner_of(number)
            && !classes.contains(&class)
        {
            classes.push(class);
        }
    }
    classes
}

/// Returns the partition that the first producer chooses for `key`, or `None` if its partitioner does not hash keys.
pub(in crate::views::flow) fn partition_of(sheet: &Sheet, flow: &Flow, key: &str, partitions: u16) -> Option<u16> {
    partition_by(partitioners(sheet, flow).first()?, key, partitions)
}

/// Returns the partition that `class` chooses for `key`, or `None` if it does not hash keys.
pub(in crate::views::flow) fn partition_by(class: &PartitionerClass, key: &str, partitions: u16) -> Option<u16> {
    if partitions == 0 {
        return None;
    }
    let hash = class.by_key().hash()?;
    u16::try_from(hash.partition(class.part_of(key).as_bytes(), partitions.into())?).ok()
}

/// The topic's initial partition count. In a lesson, this is the scenario's count, even if a change has restarted the
/// run.
pub(in crate::views::flow) fn first_partitions(sheet: &Sheet) -> u16 {
    match sheet.run.scenario().setup.topics.get(sheet.focus.topic.0) {
        Some(topic) if sheet.style.is_simplified => topic.partitions,
        _ => sheet.focus.topic().partitions,
    }
}

/// Returns the key of the record that was sent last.
pub(in crate::views::flow) fn newest_key(flow: &Flow) -> Option<KeyId> {
    let last = flow.view.producers.iter().filter_map(|producer| producer.last);
    last.max_by_key(|last| last.at_us)?.key
}

/// Whether most records have no key.
pub(in crate::views::flow) fn is_keyless(sheet: &Sheet, flow: &Flow) -> bool {
    let routes = || flow.traffic.routes.all(sheet.now);
    let keyless = || routes().filter(|route| route.key == RouteKey::None);
    let total_per_s: f64 = routes().map(|route| route.per_s).sum();

    // The measured rates lag behind a change of the key rule.
    let is_mostly_keyless = 2.0 * keyless().map(|route| route.per_s).sum::<f64>() >= total_per_s;
    let has_keys_again = newest_key(flow).is_some() && !sheet.focus.topic().producer.partitioner_ignore_keys;
    keyless().next().is_some() && (*sheet.focus.key_rule() == KeyRule::None || (is_mostly_keyless && !has_keys_again))
}

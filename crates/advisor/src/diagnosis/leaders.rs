//! Diagnoses a broker that leads far more than its share of partitions. A leader takes all writes of its partition, and
//! usually all reads.

use super::{Cause, Diagnosis, Health};
use crate::cluster::NodeNumber;
use crate::phrases::count;
use crate::state::{ClusterState, PartitionNow, TopicOrigin, TopicState};
use partitura_format::for_count;
use partitura_run::symptom::Heat;
use std::collections::{BTreeMap, BTreeSet};

/// The minimum number of partitions for this diagnosis. Fewer can have the same leader by chance.
const MIN_PARTITIONS: usize = 3;

/// Diagnoses leader skew across the whole cluster. If there is none, checks each topic whose partitions all have the
/// same leader.
pub(super) fn uneven(state: &ClusterState) -> Vec<Diagnosis> {
    let topics = topics_with_leaders(state);
    if let Some(diagnosis) = of_topics(&topics) {
        return vec![diagnosis];
    }
    let has_one_leader =
        |topic: &&&TopicState| led(topic, topic.partitions[0].leader).count() == topic.partitions.len();
    let alone = topics.iter().filter(has_one_leader);
    alone.filter_map(|topic| of_topics(&[topic])).collect()
}

/// Returns the topics for which the pasted text shows the leader of every partition.
pub(crate) fn topics_with_leaders(state: &ClusterState) -> Vec<&TopicState> {
    let is_shown = |topic: &&TopicState| topic.origin == TopicOrigin::Described && topic.knows_isr && topic.is_whole();
    state.topics.iter().filter(is_shown).collect()
}

/// The broker that occurs most often among these leaders, and how often.
pub(crate) fn most_led(leaders: impl Iterator<Item = NodeNumber>) -> Option<(NodeNumber, usize)> {
    let mut counts = BTreeMap::new();
    leaders.for_each(|leader| *counts.entry(leader).or_default() += 1);
    counts.into_iter().rev().max_by_key(|(_, count)| *count)
}

fn led(topic: &TopicState, leader: Option<NodeNumber>) -> impl Iterator<Item = &PartitionNow> {
    topic
        .partitions
        .iter()
        .filter(move |partition| partition.leader == leader)
}

fn of_topics(topics: &[&TopicState]) -> Option<Diagnosis> {
    let partitions = topics.iter().flat_map(|topic| &topic.partitions);
    let partitions = partitions.filter(|partition| partition.leader.is_some());
    let leaders = partitions.clone().filter_map(|partition| partition.leader);
    let all = leaders.clone().count();
    let (broker, max_led) = most_led(leaders.clone())?;
    // A broker that is in no ISR cannot lead, and is reported separately.
    let able: BTreeSet<NodeNumber> = partitions.clone().flat_map(|one| one.isr.iter().copied()).collect();
    let brokers = able.len().min(all) as u64;
    let heat = Heat::from_fair_shares(1_000 * max_led as u64 * brokers / all as u64, brokers);
    let waiting = partitions.filter_map(|partition| {
        let preferred = *partition.replicas.first()?;
        (partition.leader != Some(preferred) && partition.isr.contains(&preferred)).then_some(preferred)
    });
    let leading: BTreeSet<NodeNumber> = leaders.collect();
    // This is typical after a restart: the broker is back, but leads nothing.
    let has_idle_broker = heat >= Heat::Warm && waiting.clone().any(|preferred| !leading.contains(&preferred));
    let can_move = |topic: &&TopicState| led(topic, Some(broker)).any(|one| one.isr.len() > 1);
    if all < MIN_PARTITIONS || !(heat.is_hot() || has_idle_broker) || !topics.iter().any(can_move) {
        return None;
    }
    let which = if max_led == all {
        "all".to_owned()
    } else {
        format!("{max_led} of")
    };
    let only = topics.first().filter(|_| topics.len() == 1);
    let of = only.map(|topic| format!(" of {}", topic.name)).unwrap_or_default();
    let own = only.into_iter().flat_map(|topic| led(topic, Some(broker)));
    let remedy = match waiting.count() {
        0 => {
            "No other broker that is in sync is a preferred leader, so a preferred election changes nothing.".to_owned()
        }
        waiting => format!(
            "{} {} not with {} preferred leader. A preferred election gives {} back.",
            count(waiting, "partition"),
            for_count(waiting, "is", "are"),
            for_count(waiting, "its", "their"),
            for_count(waiting, "it", "them"),
        ),
    };
    Some(Diagnosis {
        cause: Cause::UnevenLeaders,
        health: Health::Warning,
        group: None,
        topic: only.map(|topic| topic.name.clone()).unwrap_or_default(),
        partitions: own.map(|partition| partition.index).collect(),
        text: format!(
            "Broker {broker} leads {which} {}{of}. {remedy}",
            count(all, "partition")
        ),
        root_causes: Vec::new(),
        doubt:
            "The paste does not show how busy that broker is. With auto.leader.rebalance.enable=true, the controller \
                holds a preferred election by itself, every 5 minutes by default."
                .to_owned(),
    })
}

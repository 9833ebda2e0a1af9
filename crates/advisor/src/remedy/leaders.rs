//! The remedies for uneven leadership: a preferred leader election, if necessary after reordering the replicas.

use super::{Effect, FirstAndLastReading, Gauge, Remedies, Remedy};
use crate::cluster::NodeNumber;
use crate::diagnosis::{Diagnosis, most_led, topics_with_leaders};
use crate::instructions::SERVER;
use crate::report::Report;
use crate::stage::{READY_MS, Stage, StageSelection};
use crate::state::{PartitionNow, TopicState};
use partitura_format::joined;
use partitura_run::remedy::RemedyKind;
use partitura_run::trial::Reading;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of simulated partitions. Each needs up to three actions, and a run allows 500.
const MAX_PARTITIONS: usize = 100;
const ELECT: &str = "elect:preferred";

pub(super) fn remedies(report: &Report, diagnosis: &Diagnosis) -> Result<Remedies, String> {
    let mut topics = topics_with_leaders(&report.state);
    topics.retain(|topic| diagnosis.topic.is_empty() || topic.name == diagnosis.topic);
    let first = *topics.first().ok_or("The topic is not known.")?;
    let all = topics.iter().flat_map(|topic| {
        topic
            .partitions
            .iter()
            .map(|partition| (topic.name.as_str(), partition))
    });
    let all: Vec<(&str, &PartitionNow)> = all.collect();
    // A run has one topic, which gets the partitions of all topics, numbered consecutively.
    let numbered = |(index, (_, partition)): (u32, &(_, &PartitionNow))| PartitionNow {
        index,
        ..(*partition).clone()
    };
    let topic = &TopicState {
        name: if topics.len() == 1 { &first.name } else { "all-topics" }.to_owned(),
        partitions: (0..).zip(&all).take(MAX_PARTITIONS).map(numbered).collect(),
        min_isr: None,
        ..first.clone()
    };
    let partitions = topic.partitions.iter().map(|partition| (partition, [].as_slice()));
    let cast = StageSelection {
        partitions: partitions.collect(),
        quorum: None,
    };
    let stage = Stage::new(&report.state, topic, &cast)?;
    // A `Stage` lists each leader as the first replica. Restoring the real order of the replicas moves no leader.
    let mut present = stage.script.clone();
    for (number, partition) in stage.partitions.iter().enumerate() {
        if partition.leader.is_some() && partition.leader != partition.replicas.first().copied() {
            present.act(READY_MS - 1_000, reassign(number, &partition.replicas));
        }
    }
    let election = format!("kafka-leader-election.sh {SERVER} --election-type PREFERRED --all-topic-partitions");
    let mut remedies = vec![Remedy {
        label: "a preferred election".to_owned(),
        command: Some(election.clone()),
        actions: vec![ELECT.to_owned()],
        ..Remedy::new(RemedyKind::PreferredElection)
    }];
    let orders = even_orders(&all);
    let max_preferred = |orders: Vec<&Vec<NodeNumber>>| {
        most_led(orders.into_iter().filter_map(|order| order.first().copied())).map_or(0, |(_, max_led)| max_led)
    };
    let now = max_preferred(all.iter().map(|(_, partition)| &partition.replicas).collect());
    if max_preferred(orders.iter().collect()) < now - now / 5 {
        let played = stage.partitions.iter().enumerate();
        let actions = played.map(|(number, partition)| reassign(number, &orders[partition.index as usize]));
        remedies.push(Remedy {
            label: "a new order of the replicas, and then a preferred election".to_owned(),
            command: Some(format!("{}\n{election}", reassignment(&all, &orders))),
            actions: actions.chain([ELECT.to_owned()]).collect(),
            ..Remedy::new(RemedyKind::ReorderReplicas)
        });
    }
    let played = stage.partitions.len();
    let all = all.len();
    let mut notes = Vec::new();
    if played < all {
        notes.push(format!("The runs have {played} of the {all} partitions."));
    }
    Ok(Remedies {
        diagnosis: diagnosis.clone(),
        notes,
        cases: vec![("", present.clone())],
        seconds: 10,
        gauge: Gauge::Leaders,
        present,
        remedies,
    })
}

fn reassign(number: usize, replicas: &[NodeNumber]) -> String {
    format!("reassign:{number}:{}", joined(replicas, ","))
}

/// Returns a replica order for each partition that balances the preferred leaders. The in-sync replica that has been
/// first least often goes first.
fn even_orders(all: &[(&str, &PartitionNow)]) -> Vec<Vec<NodeNumber>> {
    let mut led: BTreeMap<NodeNumber, usize> = BTreeMap::new();
    let order = |(_, partition): &(&str, &PartitionNow)| {
        let mut replicas = partition.replicas.clone();
        let rank = |id: &NodeNumber| (!partition.isr.contains(id), led.get(id).copied());
        if let Some(first) = (0..replicas.len()).min_by_key(|index| rank(&replicas[*index])) {
            replicas.rotate_left(first);
            *led.entry(replicas[0]).or_default() += 1;
        }
        replicas
    };
    all.iter().map(order).collect()
}

fn reassignment(all: &[(&str, &PartitionNow)], orders: &[Vec<NodeNumber>]) -> String {
    let changed = all
        .iter()
        .zip(orders)
        .filter(|((_, partition), order)| partition.replicas != **order);
    let line = |((topic, partition), order): (&(&str, &PartitionNow), &Vec<NodeNumber>)| {
        let index = partition.index;
        let replicas = joined(order, ",");
        format!(r#"  {{"topic":"{topic}","partition":{index},"replicas":[{replicas}]}}"#)
    };
    format!(
        "cat > order.json <<'END'\n{{\"version\":1,\"partitions\":[\n{}\n]}}\nEND\n\
         kafka-reassign-partitions.sh {SERVER} --reassignment-json-file order.json --execute",
        joined(changed.map(line), ",\n")
    )
}

/// Compares the busiest broker's leader count with and without a remedy. Returns the effect, and a clause with the
/// numbers.
pub(super) fn judge([_, as_it_is]: FirstAndLastReading, [_, remedied]: FirstAndLastReading) -> (Effect, String) {
    let max_led =
        |end: &Reading| most_led(end.partitions.iter().filter_map(|one| one.leader)).map_or(0, |(_, max_led)| max_led);
    let before = max_led(as_it_is);
    let after = max_led(remedied);
    let all = remedied.partitions.len();
    let brokers: BTreeSet<&NodeNumber> = remedied.partitions.iter().flat_map(|one| &one.isr).collect();
    let fair = all.div_ceil(brokers.len().max(1));
    if after >= before {
        return (
            Effect::DoesNotHelp,
            format!("one broker still leads {after} of {all} partitions"),
        );
    }
    let effect = if after <= fair + fair / 5 {
        Effect::Helps
    } else {
        Effect::NotEnough
    };
    (
        effect,
        format!("the busiest broker leads {after} of {all} partitions instead of {before}"),
    )
}

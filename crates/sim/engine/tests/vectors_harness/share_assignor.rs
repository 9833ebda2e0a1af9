//! `share_assignor.json`: the assignments of `SimpleAssignor` while members join and leave.

use crate::files;
use crate::tally::Tally;
use partitura_engine::assignor::simple::{Subscriber, assign};
use partitura_engine::base::{PartitionId, TopicId};
use serde::Deserialize;

const FILE: &str = "share_assignor.json";

#[derive(Deserialize)]
struct Step {
    /// The partition count of each topic.
    partitions: Vec<u16>,
    members: Vec<Member>,
}

#[derive(Deserialize)]
struct Member {
    id: u32,
    topics: Vec<TopicId>,
    /// The partitions that Kafka assigned, by topic.
    assigned: Vec<Vec<u16>>,
}

fn partition_ids(by_topic: impl IntoIterator<Item = impl IntoIterator<Item = u16>>) -> Vec<PartitionId> {
    let mut ids = Vec::new();
    for (topic, indexes) in (0..).map(TopicId).zip(by_topic) {
        ids.extend(indexes.into_iter().map(|index| topic.partition_at(index)));
    }
    ids
}

#[test]
fn share_assignor() {
    if files::is_left_out(FILE) {
        return;
    }
    let assigned = |member: &Member| partition_ids(member.assigned.clone());
    let mut tally = Tally::new(FILE);
    for (case, steps) in files::json::<Vec<Step>>(FILE).iter().enumerate() {
        let mut before: &[Member] = &[];
        for (number, step) in steps.iter().enumerate() {
            let subscriber = |member: &Member| Subscriber {
                topics: member.topics.clone(),
                owned: before
                    .iter()
                    .filter(|old| old.id == member.id)
                    .flat_map(assigned)
                    .collect(),
            };
            let members: Vec<_> = step.members.iter().map(subscriber).collect();
            let mut partitions = partition_ids(step.partitions.iter().map(|count| 0..*count));
            partitions.retain(|id| members.iter().any(|member| member.topics.contains(&id.topic)));

            let expected = step.members.iter().map(assigned).collect();
            tally.case(
                &format!("case {case}, step {number}"),
                &expected,
                &assign(&partitions, &members),
            );
            before = &step.members;
        }
    }
    tally.finish();
}

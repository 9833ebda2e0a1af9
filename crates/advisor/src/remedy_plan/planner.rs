//! Plans the steps of a remedy, in an order that stops no writes.

use super::{Change, Move, RemedyPlan, Step, Subject};
use crate::cluster::NodeNumber;
use crate::failure::zones;
use crate::state::{ClusterState, PartitionNow, TopicOrigin, TopicState};
use partitura_engine::setup::Setting;
use partitura_engine::wire::effective_min_isr;
use std::cell::OnceCell;
use std::collections::BTreeMap;

const MINIMUM: &Setting = Setting::MIN_INSYNC_REPLICAS;

/// Plans the remedies for one risk rule, and spreads their new replicas over the brokers.
pub(crate) struct Planner<'s> {
    state: &'s ClusterState,
    /// The zone index of each broker.
    zones: OnceCell<BTreeMap<NodeNumber, usize>>,
    /// The number of new replicas assigned to each broker so far.
    added: BTreeMap<NodeNumber, usize>,
}

impl<'s> Planner<'s> {
    pub(crate) fn new(state: &'s ClusterState) -> Self {
        Self {
            state,
            zones: OnceCell::new(),
            added: BTreeMap::new(),
        }
    }

    pub(crate) fn remedy(&mut self, subject: Subject, change: &Change) -> RemedyPlan {
        let mut remedy = RemedyPlan::default();
        let offsets_replication_factor = change
            .value(Setting::OFFSETS_TOPIC_REPLICATION_FACTOR)
            .and_then(|replica_count| replica_count.parse().ok());
        let missing = change
            .min_replicas
            .or(offsets_replication_factor)
            .unwrap_or(0)
            .saturating_sub(self.state.brokers.ids.len());
        let new_brokers = self.state.brokers.free_ids(missing);
        if missing > 0 {
            remedy.steps.push(Step::AddBrokers(new_brokers.clone()));
        }
        match subject {
            Subject::Topic(index) => self.remedy_topic(&mut remedy, index, change, &new_brokers),
            Subject::Controllers if let Some(minimum) = change.value(MINIMUM) => {
                remedy.steps.push(Step::SetClusterMinIsr(minimum.to_owned()));
            }
            Subject::Controllers => remedy.steps.push(Step::AddControllers),
            Subject::Librdkafka => remedy.steps.push(Step::HashLikeJava),
            Subject::Brokers | Subject::Client(_) => {
                self.check_topics(&mut remedy, subject, change);
                remedy.steps.extend(settings(subject, change, false));
            }
        }
        remedy
    }

    /// Records in `remedy` the partitions whose writes a broker restart or a switch to `acks=all` would stop. Adds a
    /// repair step first if needed.
    fn check_topics(&self, remedy: &mut RemedyPlan, subject: Subject, change: &Change) {
        let mut is_unwell = false;
        for topic in self
            .state
            .topics
            .iter()
            .filter(|topic| topic.origin == TopicOrigin::Described)
        {
            for partition in &topic.partitions {
                let needed = topic.required_isr(partition, self.state.version);
                if change.sets(Setting::ACKS) && partition.leader.is_some() && partition.isr.len() < needed {
                    remedy.would_stop.push(&topic.name, partition.index);
                }
                if subject == Subject::Brokers && partition.replica_count() <= needed {
                    remedy.stopped_by_restart.push(&topic.name, partition.index);
                }
                is_unwell |= !partition.is_healthy();
            }
        }
        if is_unwell && (subject == Subject::Brokers || !remedy.would_stop.is_empty()) {
            remedy.steps.insert(0, Step::Repair { topic: None });
        }
    }

    fn remedy_topic(&mut self, remedy: &mut RemedyPlan, index: usize, change: &Change, new_brokers: &[NodeNumber]) {
        let topic = &self.state.topics[index];
        let subject = Subject::Topic(index);
        let exists = topic.origin == TopicOrigin::Described;
        let settled = topic.after_reassignment(&self.state.brokers);
        let moves = change.min_replicas.map_or_else(Vec::new, |replica_count| {
            self.moves(&settled, replica_count, new_brokers)
        });
        let minimum = change
            .value(MINIMUM)
            .and_then(|minimum| minimum.parse().ok())
            .unwrap_or(topic.min_isr_or_default());
        if exists && self.needs_repair(remedy, topic, &moves, minimum) {
            remedy.steps.insert(0, Step::Repair { topic: Some(index) });
        }
        let mut settings: Vec<Step> = settings(subject, change, exists).collect();
        let set_minimum = |value: usize| Step::Set {
            subject,
            name: MINIMUM.name,
            value: value.to_string(),
            is_dynamic: true,
        };
        // A new replica raises the effective minimum ISR at once, long before it is in sync
        // (`Partition.effectiveMinIsr`).
        let fewest = moves.iter().map(|one| one.before.len()).min();
        if let Some(fewest) = fewest.filter(|fewest| exists && *fewest < topic.min_isr_or_default()) {
            remedy.steps.push(set_minimum(fewest.min(minimum)));
            settings.retain(|step| *step != set_minimum(minimum));
            settings.extend((fewest < minimum).then(|| set_minimum(minimum)));
        }
        if let Some(replica_count) = change.min_replicas {
            remedy.steps.push(Step::AddReplicas {
                topic: index,
                replica_count,
                is_reassignment: exists,
                moves,
            });
        }
        remedy.steps.extend(settings);
    }

    /// Whether the remedy must first wait for brokers to start and replicas to catch up. Records in `remedy` the
    /// partitions that would otherwise stop or stay offline.
    fn needs_repair(&self, remedy: &mut RemedyPlan, topic: &TopicState, moves: &[Move], minimum: usize) -> bool {
        let mut must_wait = false;
        for partition in &topic.partitions {
            let moved = moves
                .binary_search_by_key(&partition.index, |one| one.index)
                .ok()
                .map(|index| &moves[index]);
            let added_replicas = moved.map_or(&[][..], |moved| &moved.after[moved.before.len()..]);
            let running = added_replicas
                .iter()
                .filter(|id| !self.state.brokers.is_down(**id))
                .count();
            let needed = effective_min_isr(minimum, partition.replicas.len() + added_replicas.len());
            let accepts =
                partition.leader.is_some() && partition.isr.len() >= topic.required_isr(partition, self.state.version);
            if accepts && partition.isr.len() + running < needed {
                remedy.would_stop.push(&topic.name, partition.index);
            }
            // A reassignment ends only when all its replicas are in sync.
            must_wait |= moved.is_some() && (!partition.is_healthy() || running < added_replicas.len());
            must_wait |= partition.is_moving && (minimum != topic.min_isr_or_default() || !moves.is_empty());
            // Each change of `min.insync.replicas` makes the controller forget the eligible leader replicas (KIP-966).
            if minimum != topic.min_isr_or_default() || !moves.is_empty() {
                must_wait |= partition.leader.is_none() || !partition.elr.is_empty();
                if partition.leader.is_none() && !partition.elr.is_empty() && minimum != topic.min_isr_or_default() {
                    remedy.would_stay_offline.push(&topic.name, partition.index);
                }
            }
        }
        must_wait || !remedy.would_stop.is_empty()
    }

    /// Assigns new replicas until each partition has `replica_count`. Prefers running brokers, then those in other
    /// zones, then those with the fewest new replicas.
    fn moves(&mut self, topic: &TopicState, replica_count: usize, new_brokers: &[NodeNumber]) -> Vec<Move> {
        let zone_of = self.zones.get_or_init(|| {
            let numbered = zones(self.state).into_iter().enumerate();
            numbered
                .flat_map(|(number, zone)| zone.brokers.into_iter().map(move |id| (id, number)))
                .collect()
        });
        let brokers = &self.state.brokers;
        let added = &mut self.added;
        let filled = |partition: &PartitionNow| {
            let before: Vec<NodeNumber> = partition
                .replicas
                .iter()
                .copied()
                .filter(|id| !partition.adding.contains(id))
                .collect();
            let mut after = before.clone();
            while after.len() < replica_count {
                let is_near = |id| {
                    zone_of
                        .get(id)
                        .is_some_and(|zone| after.iter().any(|own| zone_of.get(own) == Some(zone)))
                };
                let free = brokers.ids.iter().chain(new_brokers).filter(|id| !after.contains(id));
                let Some(&next) = free.min_by_key(|id| (brokers.is_down(**id), is_near(*id), added.get(*id).copied()))
                else {
                    break;
                };
                *added.entry(next).or_default() += 1;
                after.push(next);
            }
            Move {
                index: partition.index,
                before,
                after,
            }
        };
        topic
            .partitions
            .iter()
            .filter(|partition| partition.replica_count() < replica_count)
            .map(filled)
            .collect()
    }
}

fn settings(subject: Subject, change: &Change, is_dynamic: bool) -> impl Iterator<Item = Step> {
    change.settings.iter().map(move |(name, value)| Step::Set {
        subject,
        name,
        value: value.clone(),
        is_dynamic,
    })
}

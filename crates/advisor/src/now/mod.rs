//! The report section *Now*: what was broken in the cluster when the pasted output was taken.

mod declared;
mod replicas;

pub use crate::diagnosis::Health;
pub use replicas::BrokerReplicas;

use crate::client_check;
use crate::cluster::{Cluster, KafkaVersion};
use crate::diagnosis::Diagnosis;
use crate::load::GroupLoad;
use crate::partition_list::PartitionList;
use crate::phrases::{self, count};
use crate::state::{ClusterState, PartitionShape, TopicOrigin, TopicState};
use partitura_format::{capitalised, for_count};
use tiny_sort::stable::sort_by_key;

/// The current health of a cluster: its unhealthy partitions, and all findings.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Now {
    /// The partitions without a leader.
    pub offline: PartitionList,
    /// The partitions that have a leader, and fewer in-sync replicas than `min.insync.replicas`.
    pub under_min_isr: PartitionList,
    /// The partitions that have a leader, and a replica that is not in sync.
    pub under_replicated: PartitionList,
    /// The partitions with fewer replicas than `min.insync.replicas`. The version of the brokers decides whether they
    /// take writes.
    pub below_minimum_replicas: PartitionList,
    /// The diagnoses of consumer lag and uneven load. Each is also in `findings`.
    pub diagnoses: Vec<Diagnosis>,
    /// All findings, the most severe first.
    pub findings: Vec<Finding>,
}

/// One statement about the cluster's current health.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// The severity of the finding.
    pub health: Health,
    /// The finding, in one or two sentences.
    pub text: String,
    /// The affected partitions.
    pub partitions: PartitionList,
}

impl Now {
    /// Finds all that is broken.
    pub fn new(cluster: &Cluster, state: &ClusterState, groups: &[GroupLoad]) -> Self {
        let mut now = Self::default();
        let mut moving = PartitionList::default();
        for topic in state.placed_topics() {
            now.count(topic, state.version, &mut moving);
        }
        now.about_brokers(state);
        now.about_partitions(state);
        for (health, text) in declared::findings(cluster, state) {
            now.add_finding(health, text);
        }
        for client in cluster.clients.iter() {
            if let Some(reason) = client_check::refusal(client) {
                now.add_finding(
                    Health::Broken,
                    format!("{} {reason}.", capitalised(&phrases::client(client))),
                );
            }
        }
        now.diagnoses = Diagnosis::all(state, groups, cluster.keys.is_some());
        for diagnosis in now.diagnoses.clone() {
            // The caveat of a more severe diagnosis is shown with its remedies instead.
            let doubt = if diagnosis.health == Health::Note {
                &diagnosis.doubt
            } else {
                ""
            };
            now.add_finding(
                diagnosis.health,
                format!("{} {doubt}", diagnosis.text).trim_end().to_owned(),
            );
        }
        if !cluster.deleted_topics.is_empty() {
            let names = phrases::and_list(&cluster.deleted_topics);
            now.add_finding(
                Health::Note,
                format!("Marked for deletion, and so not checked for risks: {names}."),
            );
        }
        now.about_health(state);
        let text = format!("A reassignment of {} is under way.", count(moving.len(), "partition"));
        now.add_partition_finding(Health::Note, text, moving);
        sort_by_key(&mut now.findings, |finding| finding.health);
        now
    }

    /// Whether something does not work.
    pub fn is_broken(&self) -> bool {
        self.findings.iter().any(|finding| finding.health == Health::Broken)
    }

    /// Whether something does not work, or works badly.
    pub fn is_unhealthy(&self) -> bool {
        self.findings.iter().any(|finding| finding.health <= Health::Warning)
    }

    fn count(&mut self, topic: &TopicState, version: Option<KafkaVersion>, moving: &mut PartitionList) {
        for partition in &topic.partitions {
            let needed = topic.required_isr(partition, version);
            if partition.replicas.len() < topic.min_isr_or_default() {
                self.below_minimum_replicas.push(&topic.name, partition.index);
            }
            if partition.is_moving {
                moving.push(&topic.name, partition.index);
            }
            // Most partitions are healthy, and need no closer look.
            if topic.origin != TopicOrigin::Described || (partition.is_healthy() && partition.isr.len() >= needed) {
                continue;
            }
            let state = PartitionShape::from_partition(partition).state();
            let lists = [
                (state.leader.is_none(), &mut self.offline),
                (state.is_under_min_isr(needed), &mut self.under_min_isr),
                (state.is_under_replicated(), &mut self.under_replicated),
            ];
            for (_, list) in lists.into_iter().filter(|(counts, _)| *counts) {
                list.push(&topic.name, partition.index);
            }
        }
    }

    fn about_brokers(&mut self, state: &ClusterState) {
        let brokers = &state.brokers;
        let down = &state.brokers.down;
        if let Some(silent) = brokers
            .quorum
            .as_ref()
            .map(|quorum| &quorum.silent)
            .filter(|silent| !silent.is_empty())
        {
            let who = for_count(silent.len(), "Controller", "Controllers");
            let does = for_count(silent.len(), "does", "do");
            self.add_finding(
                Health::Broken,
                format!("{who} {} {does} not answer.", phrases::and_list(silent)),
            );
        }
        if !brokers.disputed.is_empty() {
            let which = phrases::brokers(&brokers.disputed);
            let text = format!(
                "One text has {which} down, and another in sync. They are from different moments, so paste both \
                 again. The answers follow the second."
            );
            self.add_finding(Health::Broken, text);
        }
        if !brokers.knows_down || down.is_empty() {
            return;
        }
        let who = capitalised(&phrases::brokers(down));
        let are = for_count(down.len(), "is", "are");
        let they_are = for_count(down.len(), "It is", "They are");
        let is_filtered = |topic: &TopicState| {
            topic.origin == TopicOrigin::Described && (topic.partition_count.is_none() || !topic.is_whole())
        };
        let text = match (brokers.is_down_inferred, state.topics.iter().any(is_filtered)) {
            (false, _) => format!("{who} {are} down."),
            (true, false) => format!("{who} {are} down, or far behind. {they_are} in sync nowhere."),
            (true, true) => format!(
                "{who} may be down. {they_are} in sync in none of these partitions, but the paste lacks others."
            ),
        };
        self.add_finding(Health::Broken, text);
        if !brokers.has_controller_without(&[]) {
            self.add_finding(
                Health::Broken,
                "If so, the controllers have no majority, and no leader is elected.".to_owned(),
            );
        }
    }

    fn about_partitions(&mut self, state: &ClusterState) {
        let all = described_partitions(state);
        let subject = |list: &PartitionList| match list.len() {
            1 => "1 partition is".to_owned(),
            2 if all == 2 => "Both partitions are".to_owned(),
            some if some == all => format!("All {} are", count(some, "partition")),
            some => format!("{} are", count(some, "partition")),
        };
        let it = |list: &PartitionList, one, several| for_count(list.len(), one, several);
        let offline = self.offline.clone();
        let under_min = self.under_min_isr.clone();
        let under = self.under_replicated.clone();
        let text = format!(
            "{} offline. {} cannot be read or written.",
            subject(&offline),
            it(&offline, "It", "They")
        );
        self.add_partition_finding(Health::Broken, text, offline);
        let refuses = it(&under_min, "It refuses", "They refuse");
        let text = format!(
            "{} below min.insync.replicas. {refuses} writes with acks=all.",
            subject(&under_min)
        );
        self.add_partition_finding(Health::Broken, text, under_min);
        let text = format!("{} under-replicated: a replica is not in sync.", subject(&under));
        self.add_partition_finding(Health::Broken, text, under);

        let below = self.below_minimum_replicas.clone();
        let fact = format!(
            "In {}, min.insync.replicas is above the number of replicas.",
            count(below.len(), "partition")
        );
        let (health, version) = match state.version {
            Some(KafkaVersion::Before37) => (Health::Broken, "Yours seem to be that old."),
            Some(KafkaVersion::Since37) => (
                Health::Note,
                "Yours are newer: they take writes while all replicas are in sync.",
            ),
            None => (
                Health::Note,
                "Newer ones need all replicas instead. The paste does not show your version.",
            ),
        };
        let text = format!("{fact} Brokers before Kafka 3.7 refuse every write with acks=all there. {version}");
        self.add_partition_finding(health, text, below);
    }

    fn about_health(&mut self, state: &ClusterState) {
        let is_shown = |topic: &&TopicState| topic.knows_isr;
        let shown: usize = state
            .topics
            .iter()
            .filter(is_shown)
            .map(|topic| topic.partitions.len())
            .sum();
        if shown == 0 && !state.topics.is_empty() && self.offline.is_empty() {
            self.add_finding(
                Health::Note,
                "The paste does not say which replicas are in sync now.".to_owned(),
            );
        } else if shown > 0 && !self.is_unhealthy() {
            let have = for_count(shown, "has", "have");
            let text = format!(
                "Nothing is broken. {} {have} a leader, and no replica has fallen behind.",
                count(shown, "partition")
            );
            self.add_finding(Health::Well, text);
        }
    }

    fn add_finding(&mut self, health: Health, text: String) {
        self.findings.push(Finding {
            health,
            text,
            partitions: PartitionList::default(),
        });
    }

    fn add_partition_finding(&mut self, health: Health, text: String, partitions: PartitionList) {
        if !partitions.is_empty() {
            self.findings.push(Finding {
                health,
                text,
                partitions,
            });
        }
    }
}

fn described_partitions(state: &ClusterState) -> usize {
    let described = state
        .topics
        .iter()
        .filter(|topic| topic.origin == TopicOrigin::Described);
    described.map(|topic| topic.partitions.len()).sum()
}

//! Topics and partitions, as a text describes them.

use super::{NodeNumber, Notation, Role, SettingValue, Settings, Syntax, ValueOrigin};
use tiny_sort::stable::sort_by_key;

/// What is known about a topic.
#[derive(Debug, Clone, PartialEq)]
pub struct Topic {
    /// The topic's name, which is always valid in Kafka.
    pub name: String,
    /// The number of partitions that the text states. A filtered output lists fewer.
    pub partition_count: Option<u32>,
    /// The replication factor that the text states.
    pub replication_factor: Option<u32>,
    /// The partitions that the text lists, by their index. A topic that is only declared has none.
    pub partitions: Vec<Partition>,
    /// The topic's settings. Their notation says where a remedy must change them: with a tool, or in the file that
    /// manages the topic.
    pub settings: Settings,
    /// Whether every missing setting is known to have Kafka's default. `kafka-topics --describe` prints all non-default
    /// settings, including inherited ones. `kcat -L` prints none.
    pub has_all_settings: bool,
    /// Whether all topic-level overrides are known and marked [`ValueOrigin::Written`], as after
    /// `kafka-configs --describe`. Any other value is then inherited.
    pub has_all_overrides: bool,
    /// The topic as a file declares it, if a tool has described it too. The other fields then hold the tool's output.
    pub declared: Option<Box<Topic>>,
}

/// What is known about a partition.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Partition {
    pub index: u32,
    pub leader: Leader,
    /// The partition's replicas in assignment order, including those that a reassignment adds. The list has no
    /// duplicates and is never empty.
    pub replicas: Vec<NodeNumber>,
    /// The in-sync replicas, if the text gives them. All are in `replicas`, and so is the leader.
    pub isr: Option<Vec<NodeNumber>>,
    /// The eligible leader replicas (KIP-966).
    pub elr: Vec<NodeNumber>,
    /// The replicas that a reassignment adds.
    pub adding: Vec<NodeNumber>,
    /// The replicas that a reassignment removes.
    pub removing: Vec<NodeNumber>,
}

/// The leader of a partition.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Leader {
    /// The text does not name the leader, as in a reassignment plan.
    #[default]
    Unknown,
    /// The partition has no leader, so it is offline.
    None,
    /// The broker with this id is the leader.
    Broker(NodeNumber),
}

impl Partition {
    /// Fills in a missing leader or ISR from an earlier description, unless the partition has changed in between.
    pub(crate) fn complete_from(&mut self, earlier: &Self) {
        if self.replicas != earlier.replicas || ![Leader::Unknown, earlier.leader].contains(&self.leader) {
            return;
        }
        match &self.isr {
            None => self.clone_from(earlier),
            Some(_) if self.isr == earlier.isr && earlier.leader != Leader::None => self.leader = earlier.leader,
            Some(_) => {}
        }
    }

    /// Returns the brokers that are known to be running: the leader and the ISR. Empty for an offline partition.
    pub(crate) fn running_replicas(&self) -> impl Iterator<Item = NodeNumber> {
        let leader = match self.leader {
            Leader::Broker(leader) => Some(leader),
            _ => None,
        };
        let isr = self.isr.iter().flatten().filter(|_| self.leader != Leader::None);
        isr.copied().chain(leader)
    }
}

impl Topic {
    /// A topic of which only the name is known. `notation` is that of its settings.
    pub fn new(name: &str, notation: Notation) -> Self {
        Self {
            name: name.to_owned(),
            partition_count: None,
            replication_factor: None,
            partitions: Vec::new(),
            settings: Settings::new(Role::Topic, notation),
            has_all_settings: false,
            has_all_overrides: false,
            declared: None,
        }
    }

    /// Adds what a later text says about the same topic.
    pub(crate) fn merge(&mut self, mut later: Self) {
        // A file gives the desired state, and a tool the actual state. The tool wins, whichever came first.
        if !self.partitions.is_empty() && later.is_declaration() {
            std::mem::swap(self, &mut later);
        }
        if self.is_declaration() && !later.partitions.is_empty() {
            self.declared = Some(Box::new(self.clone()));
            self.replication_factor = None;
        } else if later.declared.is_some() {
            self.declared = later.declared.take();
        }
        self.replication_factor = later.replication_factor.or(self.replication_factor);
        self.merge_partitions(later.partitions, later.partition_count);
        self.merge_settings(later.settings, later.has_all_settings, later.has_all_overrides);
    }

    fn is_declaration(&self) -> bool {
        let says_more = self.settings.notation.syntax != Syntax::Output || self.replication_factor.is_some();
        self.partitions.is_empty() && !self.has_all_settings && says_more
    }

    fn merge_partitions(&mut self, mut later: Vec<Partition>, count: Option<u32>) {
        let find = |partitions: &[Partition], index| partitions.binary_search_by_key(&index, |one| one.index).ok();
        for new in &mut later {
            let is_plan = new.leader == Leader::Unknown && new.isr.is_none();
            match find(&self.partitions, new.index).map(|position| &self.partitions[position]) {
                Some(old) if is_plan && old.replicas.len() != new.replicas.len() => self.replication_factor = None,
                Some(old) => new.complete_from(old),
                None => {}
            }
        }
        self.partitions
            .retain(|old| count.is_none_or(|count| old.index < count) && find(&later, old.index).is_none());
        self.partitions.append(&mut later);
        sort_by_key(&mut self.partitions, |partition| partition.index);
        let covers_all_partitions = |count: &u32| self.partitions.last().is_none_or(|last| last.index < *count);
        self.partition_count = count.or(self.partition_count).filter(covers_all_partitions);
    }

    /// Merges in later settings. `kafka-topics` prints values without their origin, and `kafka-configs` prints only the
    /// topic's overrides. Together, in either order, they show what is inherited.
    fn merge_settings(&mut self, mut later: Settings, has_all_settings: bool, has_all_overrides: bool) {
        if has_all_settings {
            // A value that has changed shows that the settings were altered in between.
            let is_unchanged = |(name, old): (_, &SettingValue)| later.value(name) == Some(&old.value);
            self.has_all_overrides &= self.settings.iter().all(is_unchanged);
            self.settings.retain(|name, old| later.value(name) == Some(&old.value));
            self.has_all_settings = true;
        }
        if has_all_overrides {
            self.settings.retain(|name, old| {
                let is_missing = later.get(name).is_none() && old.notation.syntax == Syntax::Output;
                if is_missing && old.origin == ValueOrigin::Printed {
                    old.origin = ValueOrigin::Inherited;
                }
                // The override was deleted, and no text has shown the value that the topic inherits now.
                let is_deleted = is_missing && old.origin == ValueOrigin::Written;
                self.has_all_settings &= !is_deleted;
                !is_deleted
            });
            self.has_all_overrides = true;
        }
        later.retain(|name, new| match self.settings.get(name) {
            _ if new.origin != ValueOrigin::Printed => true,
            Some(old) => old.value != new.value,
            None => {
                if self.has_all_overrides {
                    new.origin = ValueOrigin::Inherited;
                }
                true
            }
        });
        self.settings.merge(later);
        // The topic already exists, so editing the file that only creates it would have no effect.
        if !self.partitions.is_empty() && self.settings.notation.only_creates() {
            self.settings.notation = Notation::default();
        }
    }
}

//! The small picture on the start page: partitions by brokers, with the last records of each copy.

use crate::palette::{KeyMark, Palette};
use crate::process::ProcessStatus;
use partitura_engine::observe::{BrokerView, ClusterView, ReplicaView};

/// The picture of one moment.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LivePicture {
    /// Number of each broker, and the state of its process.
    pub brokers: Vec<(u8, ProcessStatus)>,
    /// For each partition, its copies in the order of the brokers.
    pub partitions: Vec<Vec<LiveCopy>>,
}

/// One copy of a partition.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LiveCopy {
    /// Whether it leads, and its broker runs.
    pub leads: bool,
    /// Whether its broker runs.
    pub lives: bool,
    /// Letters and colours of its last records, the oldest first.
    pub records: Vec<KeyMark>,
}

/// Most records of a copy.
const RECORDS: usize = 6;

impl LivePicture {
    /// The picture of that view.
    pub fn from_view(view: &ClusterView, palette: &Palette) -> Self {
        let runs = |id, broker: &BrokerView| broker.id == id && ProcessStatus::from(broker.process).runs();
        let lives = |id| view.brokers.iter().any(|broker| runs(id, broker));
        let copy = |partition: u16, broker| {
            let is_here = |replica: &&ReplicaView| (replica.partition, replica.broker) == (partition, broker);
            let replica = view.replicas.iter().find(is_here);
            let Some(replica) = replica else {
                return LiveCopy::default();
            };
            let last = &replica.last[replica.last.len().saturating_sub(RECORDS)..];
            let row = view.partitions.iter().find(|row| row.index == partition);
            let leader = row.and_then(|row| row.leader);
            LiveCopy {
                leads: leader == Some(broker) && lives(broker),
                lives: lives(broker),
                records: last.iter().map(|record| palette.mark(record.subject)).collect(),
            }
        };
        let partitions = view.partitions.iter().map(|partition| {
            let brokers = view.brokers.iter();
            brokers.map(|broker| copy(partition.index, broker.id)).collect()
        });
        Self {
            brokers: view.brokers.iter().map(|b| (b.id.0, b.process.into())).collect(),
            partitions: partitions.collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::sim::World;
    use partitura_lesson::Scenario;

    #[test]
    fn after_a_crash_another_copy_leads() {
        let mut world = World::new(&Scenario::built_in("broker-dies").unwrap().setup);
        let mut leaders = |at_us| {
            world.run_until(at_us);
            let palette = Palette::new(world.dictionary(), world.first().known_keys());
            let picture = LivePicture::from_view(&world.first().view(), &palette);
            picture
                .partitions
                .iter()
                .map(|copies| copies.iter().position(|copy| copy.leads))
                .collect::<Vec<_>>()
        };
        assert_eq!(leaders(5_900_000), [Some(2), Some(0), Some(1)]);
        assert_eq!(leaders(6_100_000), [None, Some(0), Some(1)]);
        assert_eq!(leaders(15_000_000), [Some(0), Some(0), Some(1)]);
    }
}

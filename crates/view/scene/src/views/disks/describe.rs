//! The legend and the screen reader text of the view *Disks*.

use super::machine::{Machine, ReplicaRole};
use super::scene::DisksScene;
use partitura_format::{counted, grouped};

impl DisksScene {
    /// Returns the legend: how many records a block represents, and how many partitions are not drawn.
    pub(super) fn legend(&self) -> String {
        // A disk that shows only its fill level has no squares to explain.
        if self.machines.iter().any(Machine::has_only_level) {
            return "Each colour is a partition.".to_owned();
        }
        let mut legend = format!("A square is {}.", counted(self.records_per_block, "record"));
        // The lane without a partition stands for all other topics.
        if self
            .machines
            .iter()
            .flat_map(|machine| &machine.lanes)
            .any(|lane| lane.partition.is_none())
        {
            legend += " Grey is another topic.";
        }
        if self.left_out > 0 {
            legend += &format!(" Not drawn: {}.", counted(self.left_out as u64, "partition"));
        }
        legend
    }

    /// Describes the whole picture for screen readers.
    pub(super) fn description(&self, hides_losses: bool) -> String {
        let receipts = self.receipts.iter().map(|receipts| {
            let acknowledged = counted(receipts.acknowledged, "acknowledged record");
            if hides_losses {
                format!("The producers have {acknowledged}.")
            } else {
                format!("The producers have {acknowledged}; lost: {}.", grouped(receipts.lost))
            }
        });
        let machines = self.machines.iter().map(Machine::description);
        let sentences: Vec<String> = machines.chain(receipts).collect();
        sentences.join(" ")
    }
}

impl Machine {
    /// Describes the machine: its replicas of the topic, where their records are, and how full its disk is.
    pub(super) fn description(&self) -> String {
        let topic_lanes = || self.lanes.iter().filter(|lane| lane.partition.is_some());
        let replicas = topic_lanes().filter_map(|lane| {
            let role = match lane.role {
                ReplicaRole::Leader => " (leads)",
                ReplicaRole::CatchingUp => " (catches up)",
                ReplicaRole::Follower => "",
            };
            Some(format!("P{}{role}", lane.partition?))
        });
        let name = format!("{} ({})", self.name, self.state);
        let replicas = Vec::from_iter(replicas);
        if replicas.is_empty() {
            return format!("{name} has no replica of the topic.");
        }

        // `lane.records` has these three counts, in this order.
        let [on_disk, in_memory, lost] =
            [0, 1, 2].map(|index| topic_lanes().map(|lane| lane.records[index]).sum::<u64>());
        let mut text = format!("{name} has {}: {}", replicas.join(", "), counted(on_disk, "record"));
        if self.layout.memory.is_some() {
            text += &format!(" on its disk, and {} only in memory", grouped(in_memory));
        }
        if lost > 0 {
            text += &format!(". The power cut has taken {}", grouped(lost));
        }
        if let Some(level) = &self.level {
            let used = level.percent;
            let deleted = level.deleted_percent;
            text += &format!(". Its disk is {used} % full, and deleted files take {deleted} %");
        }
        text + "."
    }
}

//! Kafka's metrics that count a partition, as badges.

use super::label::{Badge, Kind};
use partitura_engine::observe::PartitionView;

partitura_run::table! {
    /// A metric, with the kind of its badge, its name from long to short, its name in JMX, and its meaning.
    pub(super) enum Metric: (Kind, [&'static str; 3], &'static str, &'static str) {
        Offline = (Kind::Bad, ["Offline", "Offline", "Off"],
            "kafka.controller:type=KafkaController,name=OfflinePartitionsCount", "no leader"),
        UnderMinIsr = (Kind::Bad, ["UnderMinIsr", "<MinIsr", "<min"],
            "kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount", "fewer in sync than min.insync.replicas"),
        UnderReplicated = (Kind::Warn, ["UnderReplicated", "UnderRepl.", "URP"],
            "kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions", "not all replicas in sync"),
        Reassigning = (Kind::Quiet, ["Reassigning", "Reassign.", "Re"],
            "kafka.server:type=ReplicaManager,name=ReassigningPartitions", "moving to other brokers"),
        AtMinIsr = (Kind::Quiet, ["AtMinIsr", "=MinIsr", "=min"],
            "kafka.server:type=ReplicaManager,name=AtMinIsrPartitionCount", "only min.insync.replicas in sync"),
    }
}

/// The metrics that count this partition, the worst first. `AtMinIsr` is left out while all replicas are in sync.
pub(super) fn metrics(view: &PartitionView) -> Vec<Metric> {
    let counts = |metric: &Metric| match metric {
        Metric::Offline => view.offline,
        Metric::UnderMinIsr => view.under_min_isr,
        Metric::UnderReplicated => view.under_replicated,
        Metric::Reassigning => view.reassigning,
        Metric::AtMinIsr => view.at_min_isr && view.under_replicated,
    };
    Metric::ALL.into_iter().filter(counts).collect()
}

impl Metric {
    pub(super) fn kind(self) -> Kind {
        self.row().0
    }

    pub(super) fn meaning(self) -> &'static str {
        self.row().3
    }

    /// The last part of the name in JMX.
    pub(super) fn short_name(self) -> &'static str {
        let name = self.row().2;
        name.rsplit('=').next().unwrap_or(name)
    }

    /// The badge with its right end at `right`, in the longest word that fits.
    pub(super) fn badge(self, left: f64, right: f64, baseline: f64) -> Option<Badge> {
        let (kind, words, name, meaning) = self.row();
        let word = words.into_iter().find(|word| Badge::width(word) <= right - left)?;
        let title = format!("{name}: {meaning}");
        Some(Badge::new(right - Badge::width(word), baseline, kind, word, title))
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    #[test]
    fn the_worst_metric_is_first_and_a_full_isr_at_the_minimum_is_left_out() {
        let mut view = sample::view(1, 3, 0, 3).partitions.remove(0);
        view.at_min_isr = true;
        assert!(metrics(&view).is_empty());
        (view.under_replicated, view.under_min_isr, view.at_min_isr) = (true, true, false);
        let names: Vec<_> = metrics(&view).into_iter().map(Metric::short_name).collect();
        assert_eq!(names, ["UnderMinIsrPartitionCount", "UnderReplicatedPartitions"]);
    }

    #[test]
    fn a_badge_has_the_longest_word_that_fits() {
        let word = |space| {
            Metric::UnderReplicated
                .badge(0.0, space, 0.0)
                .map(|badge| badge.label.text)
        };
        assert_eq!(word(120.0).as_deref(), Some("UnderReplicated"));
        assert_eq!(word(80.0).as_deref(), Some("UnderRepl."));
        assert_eq!(word(30.0).as_deref(), Some("URP"));
        assert_eq!(word(10.0), None);
    }
}

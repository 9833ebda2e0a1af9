//! The summary of a sizing result: a verdict, six metrics, and a bar for each factor that can set the number of
//! brokers.

use crate::load::PartitionNeed;
use crate::numbers::speed;
use crate::resource::BrokerResource;
use crate::size::ClusterSize;
use partitura_format::{bytes_rounded, capitalised, dollars_rounded, four_digits_rounded, grouped, round_to_digits};

/// One headline number of a sizing result, formatted for display.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SizeMetric {
    /// The name of the metric, such as `Brokers`.
    pub name: &'static str,
    /// The formatted value, with its unit.
    pub value: String,
    /// A few words that follow the value: `set by the disk space`.
    pub detail: String,
}

/// A bar in the sizing chart: how many brokers one resource requires, or the replication factor does.
#[derive(Debug, Clone, PartialEq)]
pub struct BrokerBar {
    /// The label of the bar, such as `Disk space`.
    pub name: String,
    /// The number of brokers, with at most two decimals.
    pub value: String,
    /// The bar's number of brokers as a share of all brokers, from 0 to 1.
    pub share: f64,
    /// The fraction of all brokers that is kept spare for a failure. 0 for the bar of the replication factor.
    pub spare_share: f64,
    /// Whether this bar determines the number of brokers. Exactly one bar does.
    pub is_decisive: bool,
}

impl ClusterSize {
    /// Returns sentences that say whether the brokers are needed for capacity or for fault tolerance, with warnings if
    /// the numbers alone would mislead.
    pub fn verdict(&self) -> String {
        let warnings = [self.slow_work_warning(), self.uneven_failover_warning()];
        let sentences: Vec<String> = [self.short_verdict()]
            .into_iter()
            .chain(warnings.into_iter().flatten())
            .collect();
        sentences.join(" ")
    }

    fn slow_work_warning(&self) -> Option<String> {
        let is_for_work = self.brokers_set_by() == Some(BrokerResource::Partitions)
            && self.partitions_set_by() == Some(PartitionNeed::Work);
        if !is_for_work {
            return None;
        }
        let warning = "But slow work sets the partitions, and they set the brokers. The usual answer is a share \
                       group, or parallel work inside each consumer. Both need far fewer partitions.";
        Some(warning.to_owned())
    }

    /// Returns a warning if a failover would overload a broker. Leadership moves in whole partitions, so one broker can
    /// get more than its share even with the best spread.
    fn uneven_failover_warning(&self) -> Option<String> {
        // Only a cluster without replication has no spare broker, and it has no failover.
        if self.spare_brokers == 0 {
            return None;
        }
        let leaders_before = self.partitions / self.brokers;
        let leaders_after = self.partitions.div_ceil(self.brokers - 1);
        let leader_resources = [BrokerResource::Cpu, BrokerResource::Records, BrokerResource::Network];
        // A broker that leads n of the partitions needs n ÷ partitions of what the whole load needs, which must not
        // exceed one broker. Rounding to 12 digits removes float errors.
        let is_overloaded =
            |resource| round_to_digits(self.brokers_for(resource) * leaders_after as f64, 12) > self.partitions as f64;
        if !leader_resources.into_iter().any(is_overloaded) {
            return None;
        }
        Some(format!(
            "But leaders move whole. After a failure, a broker leads {} partitions instead of {}, and that can \
                 be too much at peak. Take several times more partitions.",
            grouped(leaders_after),
            grouped(leaders_before)
        ))
    }

    /// Returns the verdict without its warnings: whether one broker carries the load, and whether one may fail.
    pub(crate) fn short_verdict(&self) -> String {
        let brokers = grouped(self.brokers);
        let is_one_enough = self.is_one_broker_enough();
        let load = if is_one_enough {
            "One broker would carry this load.".to_owned()
        } else {
            format!(
                "One broker is not enough. The {} runs out first.",
                self.bottleneck.name()
            )
        };
        if self.spare_brokers == 0 {
            format!("{load} With one replica, a failed broker takes its partitions offline.")
        } else if is_one_enough {
            format!("{load} You need {brokers} for failures, not for power.")
        } else {
            format!("{load} With {brokers} brokers, one can fail.")
        }
    }

    /// Returns the name of the factor that determines the number of brokers: a resource, or the replication factor.
    fn brokers_reason(&self) -> &'static str {
        self.brokers_set_by().map_or("replication factor", BrokerResource::name)
    }

    /// Returns the name of the factor that determines the number of partitions, such as `work` or `brokers`.
    pub fn partitions_reason(&self) -> &'static str {
        self.partitions_set_by().map_or("brokers", PartitionNeed::name)
    }

    /// Returns the main results, each with a name, a value and a line of detail.
    pub fn metrics(&self) -> [SizeMetric; 6] {
        let load = &self.load;
        let brokers_by = self.brokers_reason();
        let partitions_by = self.partitions_reason();
        let consumers = if self.inputs.processing_ms > 0.0 {
            "in each group"
        } else {
            "in each group, if records take no time"
        };
        let stored = format!(
            "for {} of records; {} with tiered storage",
            bytes_rounded(load.stored),
            bytes_rounded(load.tiered_disk)
        );
        let incoming = format!("at peak; {} in", speed(load.network_in));
        [
            ("Brokers", grouped(self.brokers), format!("set by the {brokers_by}")),
            (
                "Partitions",
                grouped(self.partitions),
                format!("set by the {partitions_by}"),
            ),
            ("Consumers", grouped(self.consumers), consumers.to_owned()),
            ("Disk", bytes_rounded(load.disk), stored),
            ("Network out", speed(load.network_out), incoming),
            ("Cost of retention", dollars_rounded(load.cost), "a month".to_owned()),
        ]
        .map(|(name, value, detail)| SizeMetric { name, value, detail })
    }

    /// Returns a bar for each broker resource, and one for the replication factor.
    pub fn broker_bars(&self) -> Vec<BrokerBar> {
        let brokers = self.brokers as f64;
        // `None` stands for the replication factor.
        let bar = |resource: Option<BrokerResource>| {
            // The number of brokers that this factor alone needs. It can be a fraction.
            let need = resource.map_or(self.inputs.copies, |resource| self.brokers_for(resource));
            BrokerBar {
                name: capitalised(resource.map_or("replicas", BrokerResource::name)),
                value: match need {
                    ..=0.0 => "0".to_owned(),
                    ..0.01 => "< 0.01".to_owned(),
                    _ => four_digits_rounded((need * 100.0).round() / 100.0),
                },
                share: round_to_digits(need / brokers, 6).min(1.0),
                // The bar of the replication factor shows no spare broker.
                spare_share: resource.map_or(0.0, |_| self.spare_brokers as f64 / brokers),
                is_decisive: resource == self.brokers_set_by(),
            }
        };
        BrokerResource::ALL
            .map(Some)
            .into_iter()
            .chain([None])
            .map(bar)
            .collect()
    }
}

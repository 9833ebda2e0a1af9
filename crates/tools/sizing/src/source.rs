//! The documents that the calculator's metrics and formulas come from.

/// A published document from which the sizing calculator takes a formula or a default.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SizingSource {
    /// The document's author or publisher.
    pub name: &'static str,
    /// The document's address.
    pub url: &'static str,
}

impl SizingSource {
    /// The source of the formulas for network and CPU, of 20 MB/s per vCPU, and of an average utilization of 50 %.
    pub const GOOGLE: Self = Self {
        name: "Google Cloud",
        url: "https://docs.cloud.google.com/managed-service-for-apache-kafka/docs/plan-cluster-size",
    };
    /// The source of the formulas for the number of partitions.
    pub const RAO: Self = Self {
        name: "Jun Rao, Confluent",
        url: "https://www.confluent.io/blog/how-choose-number-topics-partitions-kafka-cluster/",
    };
    pub(crate) const MSK_PARTITIONS: Self = Self {
        name: "Amazon MSK",
        url: "https://docs.aws.amazon.com/msk/latest/developerguide/bestpractices.html",
    };
    pub(crate) const MSK_ALERTS: Self = Self {
        name: "Amazon MSK",
        url: "https://docs.aws.amazon.com/msk/latest/developerguide/cluster-alerts.html",
    };
    pub(crate) const EBS: Self = Self {
        name: "Amazon EBS",
        url: "https://aws.amazon.com/ebs/pricing/",
    };
}

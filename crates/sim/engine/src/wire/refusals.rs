//! Kafka's checks and messages for requests about topics, for the controller and for the console's tools
//! (`ReplicationControlManager`, `LogValidator`).

use super::{AdminRefusal, MetadataImage};
use crate::base::ErrorCode;
use std::fmt::Display;

/// Checks whether a topic can grow to `count` partitions. `manual_replica_counts` has the number of replicas of each
/// new partition in a manual assignment, and is `None` for automatic placement.
///
/// # Errors
/// Kafka's error and message.
pub fn check_new_partitions(
    topic: &str,
    count: i64,
    manual_replica_counts: Option<&[usize]>,
    image: &MetadataImage,
) -> Result<(), AdminRefusal> {
    let (id, state) = image.topic(topic).ok_or(ErrorCode::UnknownTopicOrPartition)?;
    let before = i64::from(state.partitions);
    if count <= before {
        let message = if count == before {
            format!("Topic already has {count} partition(s).")
        } else {
            format!("The topic {topic} currently has {before} partition(s); {count} would not be an increase.")
        };
        return Err(AdminRefusal::new(ErrorCode::InvalidPartitions, message));
    }

    let Some(replica_counts) = manual_replica_counts else {
        return Ok(());
    };
    let replication_factor = image
        .partitions_of(id)
        .next()
        .map_or(0, |(_, first)| first.replicas.len());
    let wanted = count - before;
    let given = replica_counts.len() as i64;
    let message = if given != wanted {
        format!("Attempted to add {wanted} additional partition(s), but only {given} assignment(s) were specified.")
    } else if let Some(other) = replica_counts.iter().find(|replicas| **replicas != replication_factor) {
        format!(
            "The manual partition assignment includes a partition with {other} replica(s), but this is not consistent \
             with previous partitions, which have {replication_factor} replica(s)."
        )
    } else {
        return Ok(());
    };
    Err(AdminRefusal::new(ErrorCode::InvalidReplicaAssignment, message))
}

impl AdminRefusal {
    /// Creates the refusal, with Kafka's message, for an `error` from placing `replication_factor` replicas of each new
    /// partition.
    pub fn of_placement(error: ErrorCode, replication_factor: i64, image: &MetadataImage) -> Self {
        match error {
            ErrorCode::InvalidReplicationFactor => {
                let why = too_few_brokers(replication_factor, image.brokers.len());
                Self::new(
                    error,
                    format!("Unable to replicate the partition {replication_factor} time(s): {why}"),
                )
            }
            ErrorCode::InvalidPartitions => {
                Self::new(error, "Number of partitions was set to an invalid non-positive value.")
            }
            _ => error.into(),
        }
    }

    /// Creates the refusal for a manual assignment that names an unregistered broker. `broker` is a text such as
    /// `broker 7`.
    pub fn of_unknown_broker(broker: &str) -> Self {
        let message = format!("The manual partition assignment includes {broker}, but no such broker is registered.");
        Self::new(ErrorCode::InvalidReplicaAssignment, message)
    }

    /// Creates the refusal for a dynamic update of configs that a broker reads only at startup (`DynamicBrokerConfig`).
    pub fn of_static_configs(names: &str) -> Self {
        let message = format!("Cannot update these configs dynamically: [{names}]");
        Self::new(ErrorCode::InvalidRequest, message)
    }
}

/// Checks a change of `min.insync.replicas` for one broker, or for all if `broker` is empty, while the cluster has
/// eligible leader replicas (KIP-966, `ConfigurationControlManager`).
///
/// # Errors
/// Kafka's error and message.
pub fn check_min_isr_with_elr(broker: &str, is_removed: bool) -> Result<(), AdminRefusal> {
    let message = match (broker, is_removed) {
        ("", false) => return Ok(()),
        ("", true) => "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.",
        _ => "Broker-level min.insync.replicas cannot be altered while ELR is enabled.",
    };
    Err(AdminRefusal::new(ErrorCode::InvalidConfig, message))
}

/// Checks a change of the broker config `name` from the value `current` to `wanted`. A thread pool can at most be
/// doubled or halved in one change (`DynamicThreadPool.validateReconfiguration`).
///
/// # Errors
/// Kafka's error and message.
pub fn check_thread_count(name: &str, wanted: &str, current: &str) -> Result<(), AdminRefusal> {
    const POOLS: [&str; 4] = [
        "num.io.threads",
        "num.replica.fetchers",
        "num.recovery.threads.per.data.dir",
        "background.threads",
    ];
    if !POOLS.contains(&name) {
        return Ok(());
    }

    // A `wanted` value that is no positive number passes here: that is for the check of the config's type and range.
    let current: u64 = current.parse().unwrap_or(1);
    let rule = match wanted.trim().parse::<u64>() {
        Ok(wanted) if wanted > current.saturating_mul(2) => "should not be greater than double",
        Ok(wanted @ 1..) if wanted < current / 2 => "should be at least half",
        _ => return Ok(()),
    };
    let message = format!(
        "Invalid value org.apache.kafka.common.config.ConfigException: Dynamic thread count update validation failed \
         for {name}={wanted}, value {rule} the current value {current} for configuration Invalid dynamic configuration"
    );
    Err(AdminRefusal::new(ErrorCode::InvalidRequest, message))
}

/// Returns the error message of `StripedReplicaPlacer` for a replication factor above the number of brokers.
pub fn too_few_brokers(replication_factor: i64, brokers: usize) -> String {
    format!(
        "The target replication factor of {replication_factor} cannot be reached because only {brokers} broker(s) are registered \
         or some brokers have all their log directories cordoned."
    )
}

/// Returns Kafka's error message for a record without a key in a compacted topic. `partition` is a name such as
/// `orders-0`.
pub fn key_is_required(partition: impl Display) -> String {
    format!("Compacted topic cannot accept message without key in topic partition {partition}")
}

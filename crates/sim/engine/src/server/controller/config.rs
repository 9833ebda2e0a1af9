//! The controllers' settings, with Kafka's names and defaults.

use crate::base::{Micros, config};
use crate::wire::{FeatureLevels, KafkaVersion, ShareConfig};

config! {
    /// The controllers' settings (`QuorumConfig`, `ReplicationControlManager`, `ServerConfigs`).
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct ControllerConfig as controller_settings {
        /// How long a controller waits for votes before it asks again. Shorter finds a leader sooner. If it is too
        /// short, votes are split.
        #[setting(310, controller.quorum.election.timeout.ms, Cluster, millis(1, HOUR_MS))]
        pub election_timeout_us: Micros = 1_000_000,
        /// How long the active controller may be silent before the others elect a new one, and the others before it
        /// resigns. Shorter causes elections that are not needed.
        #[setting(320, controller.quorum.fetch.timeout.ms, Cluster, millis(1, HOUR_MS))]
        pub fetch_timeout_us: Micros = 2_000_000,
        /// `controller.quorum.election.backoff.max.ms`.
        pub election_backoff_max_us: Micros = 1_000_000,
        /// `controller.quorum.request.timeout.ms`.
        pub request_timeout_us: Micros = 2_000_000,
        /// How long a broker may miss heartbeats before the controller fences it. Shorter ends an outage sooner, but a
        /// pause can look like a crash.
        #[setting(
            300, broker.session.timeout.ms, Cluster, millis(1, HOUR_MS),
            then(|setup| setup.broker.session_timeout_us = setup.controller.broker_session_timeout_us),
            section(BrokerFailures, 2)
        )]
        pub broker_session_timeout_us: Micros = 9_000_000,
        /// Whether the controller gives partitions back to their preferred leaders. That evens out the load, but
        /// changes the leader once more.
        #[setting(270, auto.leader.rebalance.enable, Cluster, Switch)]
        pub auto_leader_rebalance: bool = true,
        /// How often the controller looks for partitions to give back to their preferred leaders. Until then, a broker
        /// that came back leads nothing.
        #[setting(
            280, leader.imbalance.check.interval.seconds, Cluster, number(1, 3_600),
            via(
                |setup| setup.controller.leader_imbalance_check_interval_us / 1_000_000,
                |setup, seconds| setup.controller.leader_imbalance_check_interval_us = seconds * 1_000_000
            )
        )]
        pub leader_imbalance_check_interval_us: Micros = 300_000_000,
        /// Whether a replica outside the ISR may lead when no replica in it is alive. The partition is back sooner, but
        /// the records that this replica lacks are lost.
        #[setting(
            240, unclean.leader.election.enable, Topic, Switch,
            live(on => Command::Unclean(on)), per_topic(unclean_leader_election), section(BrokerFailures, 1)
        )]
        pub unclean_leader_election: bool = false,
        /// How often the controller looks for partitions that need an unclean election. More often ends their outage
        /// sooner.
        #[setting(250, unclean.leader.election.interval.ms, Cluster, millis(1, HOUR_MS))]
        pub unclean_election_interval_us: Micros = 300_000_000,
        /// Whether the controller remembers replicas that left the ISR with every committed record (KIP-966): 0 is off,
        /// 1 is on. They may lead without loss. If off, the last replica of the ISR must come back.
        #[setting(
            260, eligible.leader.replicas.version, Cluster, Choice(&["0", "1"]),
            live(on => Command::EligibleLeaderReplicas(on))
        )]
        pub eligible_leader_replicas: bool = true,
        /// `min.insync.replicas`: decides when the ISR is too small, and members go to the ELR.
        pub min_insync_replicas: u8 = 1,
        /// min.insync.replicas in the file of a controller that has its own process. An upgrade from 4.0 or earlier
        /// makes it the value of the cluster when it is finalized. That beats the value in the files of the brokers.
        #[setting(
            2210, controller.min.insync.replicas, Systems, number(1, Limits::MAX_BROKERS as u64),
            label("min.insync.replicas of the controllers")
        )]
        pub own_min_insync_replicas: u8 = 1,
        /// The Kafka version of the controller's binary. Set by `World`.
        pub version: KafkaVersion = KafkaVersion::V4_4,
        /// The feature levels that the cluster was formatted with. Set by `World`.
        pub formatted: FeatureLevels = FeatureLevels::default(),
        /// The brokers' share group settings, which are the defaults for each group's own. Set by `World`.
        pub sharing: ShareConfig = ShareConfig::default(),
        /// `remote.log.storage.system.enable`.
        pub has_remote_store: bool = false,
    }
}

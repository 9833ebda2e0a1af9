//! Latency and bandwidth of the network.

use crate::base::{Micros, config};

/// Latency and bandwidth of the links, by kind.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NetworkConfig {
    /// The links between a client and a broker.
    pub client: LinkConfig,
    /// The links between two brokers.
    pub broker: LinkConfig,
    /// The links between a broker and the controller.
    pub controller: LinkConfig,
}

config! {
    /// The latency and bandwidth of one kind of network link. The defaults are those within a data centre.
    #[derive(Debug, Clone, Copy, PartialEq, Eq)]
    pub struct LinkConfig as link_settings {
        /// How long a message takes one way, on every link. acks=all waits for it four times: to the leader, for two
        /// fetches of a follower, and back.
        #[setting(
            500, network.latency.ms, Network,
            Millis { min_us: LinkConfig::MIN_LATENCY_US, max_us: 10_000_000, is_optional: false },
            then(|setup| setup.network.copy(|link, broker| link.latency_us = broker.latency_us)),
            label("network latency (ms)")
        )]
        pub latency_us: Micros = 500,
        /// How much longer a message can take, at random.
        #[setting(
            510, network.jitter.ms, Network, millis(0, 10_000),
            then(|setup| setup.network.copy(|link, broker| link.jitter_us = broker.jitter_us)),
            label("network jitter (ms)")
        )]
        pub jitter_us: Micros = 100,
        /// Capacity of a link: 125 000 000 is 1 Gbit/s. On a slower one, a large batch takes longer.
        #[setting(
            520, network.bytes.per.second, Network, number(1_000, 1_000_000_000_000),
            then(|setup| setup.network.copy(|link, broker| link.bytes_per_s = broker.bytes_per_s)),
            label("network bandwidth (bytes/s)")
        )]
        pub bytes_per_s: u64 = 125_000_000,
    }
}

impl LinkConfig {
    /// The minimum latency. With zero latency, a fetch that never waits would be answered and resent forever, without
    /// time advancing.
    pub(crate) const MIN_LATENCY_US: Micros = 10;
}

impl NetworkConfig {
    /// Copies a value from the broker links to the client and controller links, by calling `to(target, broker)`.
    pub(crate) fn copy(&mut self, to: fn(&mut LinkConfig, &LinkConfig)) {
        to(&mut self.client, &self.broker);
        to(&mut self.controller, &self.broker);
    }
}

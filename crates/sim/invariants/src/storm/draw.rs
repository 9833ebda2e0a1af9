//! Generates a random storm from its seed.
//!
//! Each storm uses only some features, and prefers one kind of fault (swarm testing). Rare paths are reached through
//! random settings and faults: the engine has no hooks like FoundationDB's `BUGGIFY`.

use super::applications::Applications;
use super::groups::Groups;
use super::keys::Keys;
use super::sharing::Sharing;
use super::target::StormTarget;
use super::{
    Storm, clients, faults, groups, logs, machines, pipelines, removals, retries, systems, target, timestamps, topics,
};
use partitura_engine::apps::workload::{KeyRule, Rate};
use partitura_engine::assignor::Strategy;
use partitura_engine::base::{Micros, Random};
use partitura_engine::setup::{Setting, Setup};
use partitura_engine::wire::Acks;
use rand::RngExt;
use rand::seq::IndexedRandom;

/// The kind of fault that a storm prefers, so that rare faults coincide often enough.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Theme {
    /// All kinds of faults are mixed.
    Mixed,
    /// Frequent leader changes: leaders are killed, paused, cut off and moved.
    Leaders,
    /// Lost disks, and processes that restart at once.
    Disks,
    /// Followers that fall behind, because of slow disks, and network partitions and delays between brokers.
    Followers,
    /// Controllers that are killed, paused or cut off from each other.
    Controllers,
    /// Administrators who reassign partitions, add partitions and change settings.
    Administrators,
    /// Clients that are cut off from brokers, lost responses and retries.
    Clients,
}

impl Theme {
    /// All themes, in order.
    pub const ALL: [Self; 7] = [
        Self::Mixed,
        Self::Leaders,
        Self::Disks,
        Self::Followers,
        Self::Controllers,
        Self::Administrators,
        Self::Clients,
    ];

    /// The theme's name in reports.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Mixed => "mixed",
            Self::Leaders => "leaders",
            Self::Disks => "disks",
            Self::Followers => "followers",
            Self::Controllers => "controllers",
            Self::Administrators => "administrators",
            Self::Clients => "clients",
        }
    }
}

pub(super) struct StormRng(Random);

impl StormRng {
    /// Creates an independent random stream from the seed and a name.
    pub(super) fn named(seed: u64, name: &str) -> Self {
        Self(Random::named(seed, name))
    }

    /// Returns a random number below `bound`, or 0 if `bound` is 0.
    pub(super) fn below(&mut self, bound: u32) -> u32 {
        self.0.random_range(0..bound.max(1))
    }

    /// Returns a random number from `min` to `max`, both included.
    pub(super) fn between(&mut self, min: u64, max: u64) -> u64 {
        self.0.random_range(min..=max)
    }

    pub(super) fn small(&mut self, min: u8, max: u8) -> u8 {
        u8::try_from(self.between(min.into(), max.into())).unwrap_or(max)
    }

    /// `true` with a probability of `percent` in 100.
    pub(super) fn percent(&mut self, percent: u32) -> bool {
        self.below(100) < percent
    }

    pub(super) fn one_of<T: Clone>(&mut self, choices: &[T]) -> T {
        choices.choose(&mut self.0).expect("there is a choice").clone()
    }

    /// Returns a random time in µs. The bounds `min` and `max` are in milliseconds, and both are included.
    pub(super) fn millis(&mut self, min: u64, max: u64) -> Micros {
        self.between(min, max) * 1000
    }
}

/// Draws a storm. With `always_fails`, its applications are certain to have failures.
pub(super) fn storm(seed: u64, always_fails: bool) -> Storm {
    let mut draw = StormRng::named(seed, "storm");
    // The theme is the kind of fault that the storm prefers.
    let theme = if draw.percent(25) {
        Theme::Mixed
    } else {
        draw.one_of(&Theme::ALL)
    };
    let mut setup = Setup::new(seed, target::TOPIC);
    cluster(&mut setup, theme, &mut draw);
    timing(&mut setup, &mut draw);
    producers(&mut setup, theme, &mut draw);
    consumers(&mut setup, &mut draw);
    membership(&mut setup);
    workload(&mut setup, &mut draw);

    // Each feature has a random stream of its own, but reads the setup so far. So their order matters.
    let keys = Keys::draw(seed, &mut setup);
    let groups = Groups::draw(seed, &mut setup);
    let applications = Applications::draw(seed, always_fails, &mut setup);
    let sharing = Sharing::draw(seed, &mut setup);
    // Keep only what a scenario file can hold, so that the storm can be opened in the app.
    let mut setup = expressible(&setup);

    // The faults last until `calm_us`. After that, the cluster has `patience_us` to recover.
    let calm_us = draw.millis(14_000, 26_000);
    let mut faults = faults::draw(&setup, theme, calm_us, &mut draw);
    if let Some(keys) = keys {
        keys.add_changes(&setup, calm_us, &mut faults);
    }
    if let Some(groups) = groups {
        groups.add_faults(&setup, calm_us, &mut faults);
    }
    if let Some(applications) = applications {
        applications.add_faults(&setup, calm_us, &mut faults);
    }
    if let Some(sharing) = sharing {
        sharing.add_faults(&setup, calm_us, &mut faults);
    }

    // These features add their settings and faults in one go. The `fit_` functions adjust earlier settings to them.
    logs::add(&mut setup, calm_us, &mut faults);
    topics::add(&mut setup, calm_us, &mut faults);
    systems::add(&mut setup, calm_us, &mut faults);
    pipelines::add(&mut setup, calm_us, &mut faults);
    machines::add(&mut setup, calm_us, &mut faults);
    clients::add(&mut setup, calm_us, &mut faults);
    timestamps::add(&mut setup);
    retries::add(&mut setup);
    pipelines::fit_transactions(&mut setup);
    super::quirks::add(&mut setup);
    groups::fit_brokers(&mut setup);
    let patience_us = Storm::RECOVERY_TIMEOUT_US + systems::extra_patience_us(&setup);
    removals::add(&mut setup, calm_us, &mut faults);
    super::upgrades::add(&mut setup, calm_us, &mut faults);
    super::tiers::add(&mut setup, calm_us, &mut faults);
    super::permissions::add(&mut setup, calm_us, &mut faults);
    super::mistakes::add(&mut setup);
    super::retry_topics::add(&mut setup, calm_us, &mut faults);
    Storm {
        theme,
        calm_setup: setup,
        faults,
        calm_us,
        until_us: calm_us + patience_us,
    }
}

/// Returns the setup with only the settings that a scenario file can hold, so that every storm can be opened in the
/// app.
fn expressible(setup: &Setup) -> Setup {
    let mut written = Setup::new(setup.seed, target::TOPIC);
    for setting in Setting::all() {
        let applied = setting.apply(&setting.read(setup), &mut written);
        debug_assert!(
            applied.is_ok(),
            "invariant storm-is-within-the-settings is broken: {applied:?}"
        );
    }
    written
}

/// Draws the servers, the replication of the main topic, and how leaders are elected.
fn cluster(setup: &mut Setup, theme: Theme, draw: &mut StormRng) {
    setup.brokers = match theme {
        Theme::Mixed => draw.small(1, 5),
        _ => draw.one_of(&[2, 3, 3, 3, 4, 5]),
    };
    setup.controllers = match theme {
        Theme::Controllers => 3,
        _ => draw.one_of(&[1, 1, 3]),
    };
    // In combined mode, each controller shares a process with a broker.
    setup.combined = setup.brokers >= setup.controllers && draw.percent(30);

    let racks = if draw.percent(25) {
        draw.small(1, setup.brokers)
    } else {
        0
    };
    if racks > 0 {
        // The brokers take turns in the racks `a`, `b`, and so on.
        setup.racks = (0..setup.brokers)
            .map(|n| char::from(b'a' + n % racks).to_string())
            .collect();
    }

    setup.stormy_topic_mut().partitions = draw.between(1, 3) as u16;
    setup.stormy_topic_mut().replication_factor = match draw.below(10) {
        0 => draw.small(1, setup.brokers),
        1..4 => setup.brokers.min(2),
        _ => setup.brokers.min(3),
    };
    let replication_factor = setup.stormy_topic().replication_factor;
    let min_isr = if draw.percent(60) {
        replication_factor.min(2)
    } else {
        draw.small(1, replication_factor)
    };
    setup.broker.min_insync_replicas = min_isr;
    setup.controller.min_insync_replicas = min_isr;

    setup.controller.eligible_leader_replicas = draw.percent(75);
    setup.controller.unclean_leader_election = draw.percent(8);
    setup.controller.auto_leader_rebalance = draw.percent(60);
    setup.broker.controlled_shutdown = draw.percent(90);
    setup.broker.groups.offsets_topic_partitions = draw.between(1, 2) as u16;
    setup.broker.groups.offsets_topic_replication_factor = setup.brokers.min(3);
}

/// Shortens all timeouts, so that a minute is enough to recover, and varies them.
fn timing(setup: &mut Setup, draw: &mut StormRng) {
    let broker = &mut setup.broker;
    broker.heartbeat_interval_us = draw.millis(200, 700);
    broker.session_timeout_us = broker.heartbeat_interval_us * draw.between(3, 5);
    broker.replica_lag_time_max_us = draw.millis(600, 4_000);
    // An idle follower's fetch must be back well before the follower counts as lagging.
    broker.replica_fetch_wait_max_us = draw.millis(50, 500).min(broker.replica_lag_time_max_us / 2);
    broker.replica_fetch_backoff_us = draw.millis(50, 1_000);
    broker.replica_socket_timeout_us = draw.millis(1_000, 5_000);
    broker.high_watermark_checkpoint_interval_us = draw.millis(500, 5_000);
    if draw.percent(30) {
        broker.replica_fetch_max_bytes = draw.between(200, 5_000) as u32;
    }

    let controller = &mut setup.controller;
    controller.broker_session_timeout_us = setup.broker.session_timeout_us;
    controller.election_timeout_us = draw.millis(300, 1_000);
    controller.fetch_timeout_us = draw.millis(600, 2_000);
    controller.election_backoff_max_us = draw.millis(200, 1_000);
    controller.request_timeout_us = draw.millis(600, 2_000);
    controller.leader_imbalance_check_interval_us = draw.between(2, 10) * 1_000_000;
    controller.unclean_election_interval_us = draw.between(1, 5) * 1_000_000;

    let latency = draw.one_of(&[500, 500, 2_000, 10_000]);
    let jitter = draw.one_of(&[100, 1_000, 5_000]);
    for link in [
        &mut setup.network.client,
        &mut setup.network.broker,
        &mut setup.network.controller,
    ] {
        link.latency_us = latency;
        link.jitter_us = jitter;
    }
}

/// Draws the number of the main topic's producers, and their settings.
fn producers(setup: &mut Setup, theme: Theme, draw: &mut StormRng) {
    setup.stormy_topic_mut().producers = draw.small(1, 3);
    setup.stormy_topic_mut().producers_start_us = draw.millis(1_000, 2_500);
    let producer = &mut setup.stormy_topic_mut().producer;
    producer.acks = match draw.below(10) {
        0 => Acks::None,
        1 | 2 => Acks::Leader,
        _ => Acks::All,
    };
    producer.enable_idempotence = draw.percent(if theme == Theme::Clients { 85 } else { 65 });
    producer.max_in_flight = draw.one_of(&[1, 2, 5, 5, 5]);
    producer.linger_us = draw.one_of(&[0, 5_000, 50_000]);
    producer.batch_size = draw.one_of(&[300, 1_000, 16_384]);
    producer.request_timeout_us = draw.millis(500, 4_000);
    // Kafka requires at least `request.timeout.ms` plus `linger.ms`.
    producer.delivery_timeout_us = Some(producer.request_timeout_us + producer.linger_us + draw.millis(500, 20_000));
    producer.retry_backoff_us = draw.millis(20, 200);
    producer.retry_backoff_max_us = producer.retry_backoff_us * draw.between(1, 8);
    producer.reconnect_backoff_us = draw.millis(20, 100);
    producer.reconnect_backoff_max_us = draw.millis(100, 1_000);
    producer.metadata_max_age_us = draw.millis(2_000, 20_000);
    producer.max_block_us = draw.millis(500, 10_000);
}

/// Draws the number of the main group's consumers, and their settings.
fn consumers(setup: &mut Setup, draw: &mut StormRng) {
    setup.stormy_group_mut().consumers = draw.small(0, 3);
    setup.stormy_group_mut().consumers_start_us = draw.millis(500, 3_000);
    let groups = &mut setup.broker.groups;
    groups.initial_rebalance_delay_us = draw.millis(0, 500);
    groups.min_session_timeout_us = 1_000;
    // All clients get the producer's `request.timeout.ms`. An empty fetch must be back by then, or the consumer closes
    // the connection, with all requests behind that fetch (`NetworkClient.handleTimedOutRequests`). So leave three
    // times the link's delay, which is more than a round trip.
    let link = &setup.network.client;
    let longest_wait_us = setup.stormy_topic().producer.request_timeout_us - 3 * (link.latency_us + link.jitter_us);
    let consumer = &mut setup.stormy_group_mut().consumer;
    consumer.heartbeat_interval_us = draw.millis(200, 600);
    consumer.session_timeout_us = consumer.heartbeat_interval_us * draw.between(3, 8);
    consumer.max_poll_interval_us = draw.millis(3_000, 6_000);
    consumer.max_poll_records = draw.one_of(&[5, 20, 500]);
    // The setting is in whole milliseconds, so the limit is rounded down.
    consumer.fetch_max_wait_us = draw.millis(50, 500).min(longest_wait_us / 1000 * 1000);
    consumer.request_timeout_us = draw.millis(1_000, 5_000);
    consumer.default_api_timeout_us = 4 * consumer.request_timeout_us;
    consumer.retry_backoff_us = draw.millis(50, 200);
    setup.stormy_group_mut().application.processing_us = draw.one_of(&[0, 100, 1_000]);
}

/// Picks random assignment strategies and static membership for the main group. Uses a random stream of its own, so
/// that the rest of the storm does not change.
fn membership(setup: &mut Setup) {
    let mut draw = StormRng::named(setup.seed, "storm membership");
    setup.stormy_group_mut().consumer.strategies = match draw.below(5) {
        0 => vec![Strategy::CooperativeSticky],
        1 => vec![Strategy::CooperativeSticky, Strategy::Sticky],
        2 => vec![Strategy::RoundRobin],
        _ => return,
    };
    if draw.percent(40) {
        setup.stormy_group_mut().consumer.instance_id = "worker".into();
    }
}

fn workload(setup: &mut Setup, draw: &mut StormRng) {
    setup.stormy_topic_mut().workload.keys = (1..=8).map(|number| format!("key-{number}")).collect();
    setup.stormy_topic_mut().workload.key = if draw.percent(80) {
        KeyRule::Subject
    } else {
        KeyRule::None
    };
    setup.stormy_topic_mut().workload.value_bytes = draw.one_of(&[10, 100, 400]);
    setup.stormy_topic_mut().workload.rate = Rate {
        per_second: draw.one_of(&[5, 15, 30, 60]),
        bursts: Vec::new(),
    };
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::setup::validate;

    #[test]
    fn every_storm_is_valid_and_reproducible() {
        assert_valid_and_reproducible(0..30);
    }

    fn assert_valid_and_reproducible(seeds: std::ops::Range<u64>) {
        for seed in seeds {
            let storm = Storm::from_seed(seed);
            assert_eq!(storm, Storm::from_seed(seed));
            assert_eq!(validate(&storm.setup()), Ok(()), "seed {seed}");
            assert!(storm.faults.is_sorted_by_key(|(at, _)| *at));
            assert!(storm.faults.iter().all(|(at, _)| *at < storm.calm_us), "seed {seed}");
        }
    }

    /// Tests and findings name storms by their seeds. If another version of `rand` fails here, those are other storms.
    #[test]
    fn a_seed_keeps_its_storm() {
        let mut draw = StormRng::named(7, "storm");
        let mut known = Random::named(7, "storm");
        for bound in 0..1_000 {
            assert_eq!(draw.below(bound), known.below(bound));
            let most = u64::from(bound) * 100_000;
            assert_eq!(draw.between(5, 5 + most), 5 + known.below_u64(most + 1));
            assert_eq!(draw.one_of(&[0, 1, 2]), known.below(3));
        }
    }

    mod sweep {
        #[test]
        fn every_storm_is_valid_and_reproducible() {
            super::assert_valid_and_reproducible(30..300);
        }
    }
}

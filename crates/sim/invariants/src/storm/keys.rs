//! Keys, partitioners, capacities and quotas in a storm. Drawn from a random stream of its own, so that the rest of the
//! storm does not change.

use super::draw::StormRng;
use super::target::StormTarget;
use partitura_engine::apps::workload::{KeyDistribution, KeyRule, SendLimit, SourceKind, SubjectRouting, ZipfExponent};
use partitura_engine::base::Micros;
use partitura_engine::client::producer::partitioner_class::{NamedPartitioner, PartitionerClass};
use partitura_engine::setup::{Setup, TopicSetup};
use partitura_engine::sim::Command;
use partitura_engine::wire::QuotaType;

/// The percentage of storms with random keys, partitioners, capacities and quotas.
const PERCENT: u32 = 40;

const CLASSES: [&str; 9] = [
    "default",
    "default",
    "round-robin",
    "uniform-sticky",
    "default-2.4",
    "consistent_random",
    "murmur2_random",
    "fnv1a_random",
    "prefix:5",
];

/// Among the storms with random key settings, the percentage whose producers use the partitioners of other client
/// libraries.
const OTHER_CLIENTS_PERCENT: u32 = 30;

/// The generator of random keys, partitioners, capacities and quotas for a storm.
pub(super) struct Keys {
    draw: StormRng,
    /// Whether client quotas change during the run.
    quotas: bool,
    /// Whether the send limits of the source change during the run.
    limits: bool,
}

impl Keys {
    /// Gives `setup` random keys, partitioners, capacities and quotas, derived from `seed`. Returns `None` if this
    /// storm leaves them unchanged.
    pub(super) fn draw(seed: u64, setup: &mut Setup) -> Option<Self> {
        let mut draw = StormRng::named(seed, "storm-keys");
        if !draw.percent(PERCENT) {
            return None;
        }
        let quotas = draw.percent(40);
        let limits = draw.percent(40);
        let mut keys = Self { draw, quotas, limits };
        keys.producers(setup);
        other_clients(seed, setup);
        keys.capacity(setup);
        keys.workload(setup);
        Some(keys)
    }

    fn producers(&mut self, setup: &mut Setup) {
        let draw = &mut self.draw;
        let classes = (0..draw.small(1, 3)).filter_map(|_| PartitionerClass::parse(draw.one_of(&CLASSES)));
        setup.stormy_topic_mut().producer.partitioners = classes.collect();
        let producer = &mut setup.stormy_topic_mut().producer;
        producer.partitioner_ignore_keys = draw.percent(15);
        producer.partitioner_availability_timeout_us = draw.one_of(&[0, 0, 200_000, 2_000_000]);
    }

    /// Picks a low broker capacity and low quotas, which the load exceeds at times. A rate of 0 means no limit. The
    /// capacity stays in force after the faults end, so it must be enough to clear the backlog within
    /// [`super::Storm::RECOVERY_TIMEOUT_US`]. Quotas are lifted when the faults end, but a running throttle time stays.
    /// So the lowest quota is one that the highest rate uses up in a minute.
    fn capacity(&mut self, setup: &mut Setup) {
        let draw = &mut self.draw;
        if draw.percent(30) {
            setup.broker.records_per_s = draw.one_of(&[0, 200, 1_000]);
            setup.broker.bytes_per_s = draw.one_of(&[0, 40_000, 200_000]);
        }
        if setup.broker.bytes_per_s > 0 {
            // A full batch must reach the disks of the leader and its followers before its request times out. Otherwise
            // the producer retries it again and again, and each retry takes capacity.
            let producer = &setup.stormy_topic().producer;
            // This capacity writes four full batches within one request timeout.
            let min_bytes_per_s = 4 * u64::from(producer.batch_size) * 1_000_000 / producer.request_timeout_us.max(1);
            setup.broker.bytes_per_s = setup.broker.bytes_per_s.max(min_bytes_per_s);
        }
        if self.quotas {
            setup.broker.producer_byte_rate = draw.one_of(&[0, 6_000, 20_000]);
            setup.broker.consumer_byte_rate = draw.one_of(&[0, 2_000, 6_000]);
            setup.broker.quota_window_num = draw.one_of(&[2, 4, 11]);
        }
    }

    /// Draws the keys of the main topic, who sends them, and what happens while `send()` blocks. Sometimes also lets
    /// the main group put records back in order (`order.repair`).
    fn workload(&mut self, setup: &mut Setup) {
        let rule = self.rule();
        let draw = &mut self.draw;
        let TopicSetup { workload, producer, .. } = setup.stormy_topic_mut();
        workload.key = rule;
        if draw.percent(40) {
            workload.subjects = SubjectRouting::All;
        }
        if draw.percent(40) {
            workload.source = SourceKind::Queues;
        } else if draw.percent(40) {
            // With so little memory a slow broker blocks `send()`. A queue in front of `send()` would take minutes to
            // empty: while one record waits for memory, the others leave one by one (`RecordAccumulator.batchReady`).
            producer.buffer_memory = u64::from(producer.batch_size.max(500)) * draw.one_of(&[2, 10]);
        }
        if draw.percent(50) {
            workload.distribution = KeyDistribution::Hot { percent: 60 };
        }
        if draw.percent(40) {
            setup.stormy_group_mut().order_repair = true;
            setup.stormy_group_mut().order_timeout_us = draw.one_of(&[300_000, 3_000_000, 30_000_000]);
        }
        if self.limits {
            setup.stormy_topic_mut().workload.limits = self.limits();
        }
    }

    /// Draws how a record's key is made from its subject: no key, the subject itself, with a salt for all subjects or
    /// for one, or combined with a region.
    fn rule(&mut self) -> KeyRule {
        let draw = &mut self.draw;
        match draw.below(6) {
            0 => KeyRule::None,
            1 | 2 => KeyRule::Subject,
            3 => KeyRule::Salt {
                shards: draw.between(2, 8) as u32,
                only: Vec::new(),
            },
            4 => {
                let shards = draw.between(2, 8) as u32;
                let salt = |only| KeyRule::Salt { shards, only };
                // The random `shards` serves as a draw: an odd number also gives a second key a compound key.
                if shards.is_multiple_of(2) {
                    return salt(vec!["key-1".to_owned()]);
                }
                let compound = KeyRule::Compound {
                    part: "region".to_owned(),
                    count: 3,
                    distribution: KeyDistribution::Uniform,
                };
                KeyRule::PerSubject(vec![
                    ("key-1".to_owned(), salt(Vec::new())),
                    ("key-2".to_owned(), compound),
                ])
            }
            _ => KeyRule::Compound {
                part: "region".to_owned(),
                count: draw.between(2, 6) as u32,
                distribution: draw.one_of(&[KeyDistribution::Uniform, KeyDistribution::Zipf(ZipfExponent::One)]),
            },
        }
    }

    fn limits(&mut self) -> Vec<SendLimit> {
        let limit = |subject: &str, per_second| SendLimit {
            subject: subject.to_owned(),
            per_second,
        };
        match self.draw.below(3) {
            0 => Vec::new(),
            1 => vec![limit("key-1", self.draw.one_of(&[1, 5, 1_000]))],
            _ => vec![limit("key-1", 3), limit("key-2", self.draw.one_of(&[1, 50]))],
        }
    }

    /// Adds random changes of keys, quotas and send limits, and some manual sends, to the faults before `calm_us`.
    pub(super) fn add_changes(mut self, setup: &Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
        let mut at = setup.stormy_topic().producers_start_us + self.draw.millis(500, 4_000);
        while at < calm_us {
            let change = self.change();
            faults.push((at, change));
            at += self.draw.millis(200, 5_000);
        }
        faults.sort_by_key(|(at, _)| *at);
    }

    /// Draws an action that changes the keys, a quota or the send limits, or that sends one record by hand.
    fn change(&mut self) -> Command {
        match self.draw.below(8) {
            0 | 1 => Command::Key(self.rule()),
            2 if self.quotas => {
                let quota = self.draw.one_of(&[QuotaType::Produce, QuotaType::Fetch]);
                Command::ClientQuota(quota, self.draw.one_of(&[0, 20_000, 60_000]))
            }
            3 if self.limits => Command::SendLimits(self.limits()),
            4 => Command::Distribution(self.draw.one_of(&[
                KeyDistribution::Uniform,
                KeyDistribution::Hot { percent: 80 },
                KeyDistribution::Zipf(ZipfExponent::One),
            ])),
            5 => Command::Keys((1..=self.draw.small(1, 10)).map(|n| format!("key-{n}")).collect()),
            _ => Command::Send {
                key: self.draw.percent(70).then(|| format!("given-{}", self.draw.below(3))),
                value: "by hand".to_owned(),
                // The partition may not exist, or not yet.
                partition: Some(self.draw.below(5) as u16),
            },
        }
    }
}

/// Lets the producers use the partitioners of other clients. Drawn from a random stream of its own, so that the other
/// storms do not change.
fn other_clients(seed: u64, setup: &mut Setup) {
    let mut draw = StormRng::named(seed, "storm-clients");
    if draw.percent(OTHER_CLIENTS_PERCENT) {
        let all: Vec<NamedPartitioner> = NamedPartitioner::all().collect();
        let classes = (0..draw.small(1, 3)).map(|_| PartitionerClass::Named(draw.one_of(&all)));
        setup.stormy_topic_mut().producer.partitioners = classes.collect();
    }
}

#[cfg(test)]
mod sweep {
    use crate::Storm;
    use partitura_engine::base::NodeId;
    use partitura_engine::sim::World;
    use partitura_engine::trace::Fact;

    #[test]
    fn storms_reach_the_settings_that_they_draw() {
        const NAMES: [&str; 6] = [
            "a producer is held back",
            "a consumer is held back",
            "a limit of the source holds something back",
            "the merge step holds something",
            "the merge step gives something up",
            "a total has several counts",
        ];
        let mut seen = [0; NAMES.len()];
        for seed in 0..120 {
            let mut world = World::new(&Storm::from_seed(seed).setup());
            let mut last_event = 0;
            let mut in_this_storm = [false; NAMES.len()];
            while world.now() < 20_000_000 && world.step() {
                for event in world.trace().since(last_event) {
                    match event.fact {
                        Fact::Throttled {
                            client: NodeId::Producer(_),
                            ..
                        } => in_this_storm[0] = true,
                        Fact::Throttled {
                            client: NodeId::Consumer(_),
                            ..
                        } => in_this_storm[1] = true,
                        Fact::SourceQueued { .. } => in_this_storm[2] = true,
                        _ => {}
                    }
                }
                last_event = world.trace().count();
            }
            let merged = world.first().reads().merge_metrics(world.now()).unwrap_or_default();
            in_this_storm[3] = merged.max_held > 0;
            in_this_storm[4] = merged.given_up > 0;
            in_this_storm[5] = world.first().reads().max_partials() > 1;
            for (seen, in_this_storm) in seen.iter_mut().zip(in_this_storm) {
                *seen += u32::from(in_this_storm);
            }
        }
        for (seen, name) in seen.iter().zip(NAMES) {
            assert!(*seen > 1, "{name}: {seen} of 120 storms");
        }
    }
}

//! Random groups with a known fault, and what `kafka-consumer-groups` prints about them.

use partitura_console::{Stream, Terminal};
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::setup::Setting;
use partitura_format::joined;
use partitura_run::console::ConsoleRun;
use partitura_run::link::Link;
use partitura_run::trial::Script;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};

/// The group is healthy until then, unless its fault is a setting.
const FAULT_MS: u64 = 15_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fault {
    None,
    HotKey,
    HotKeyBesideCold,
    SlowMember,
    SlowRecords,
    TooFewConsumers,
    PoisonPill,
    RetryDelay,
    MissingCommits,
    RebalanceLoop,
    CatchingUp,
}

impl Fault {
    const ALL: [Self; 11] = [
        Self::None,
        Self::HotKey,
        Self::HotKeyBesideCold,
        Self::SlowMember,
        Self::SlowRecords,
        Self::TooFewConsumers,
        Self::PoisonPill,
        Self::RetryDelay,
        Self::MissingCommits,
        Self::RebalanceLoop,
        Self::CatchingUp,
    ];
}

pub(super) struct Scenario {
    pub(super) fault: Fault,
    random: Xoshiro256PlusPlus,
    script: Script,
    /// The group to describe.
    group: String,
    keys: Vec<String>,
    partitions: u32,
    consumers: u32,
    /// Records per second.
    rate: f64,
    first_reading_ms: u64,
    interval_seconds: u64,
}

impl Scenario {
    pub(super) fn from_seed(seed: u64) -> Self {
        let fault = Fault::ALL[seed as usize % Fault::ALL.len()];
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        let partitions = pick(&mut random, &[2, 3, 4, 6, 8, 12, 16]);
        let consumers = match fault {
            Fault::HotKey => partitions,
            Fault::HotKeyBesideCold | Fault::TooFewConsumers => random.random_range(1..=partitions / 2),
            Fault::SlowMember => random.random_range(2..=partitions),
            _ => random.random_range(1..=partitions),
        };
        let key_count = partitions * pick(&mut random, &[20, 100]);
        let mut scenario = Self {
            fault,
            script: Script::default(),
            group: pick(&mut random, &["billing", "search.indexer", "ETL_7"]).to_owned(),
            keys: (0..key_count).map(|number| format!("{seed}-{number}")).collect(),
            partitions,
            consumers,
            rate: f64::from(partitions * pick(&mut random, &[4, 10, 25, 60, 150])),
            first_reading_ms: random.random_range(60_000..120_000),
            interval_seconds: pick(&mut random, &[15, 30, 60, 60, 120]),
            random,
        };
        scenario.script.seed = seed;
        scenario.set_up();
        scenario.add_fault();
        scenario
    }

    fn set_up(&mut self) {
        let Self { script, random, .. } = self;
        // The brokers play no part in these faults, and a run with one is faster.
        for setting in [
            Setting::BROKERS,
            Setting::CONTROLLERS,
            Setting::OFFSETS_TOPIC_REPLICATION_FACTOR,
            Setting::REPLICATION_FACTOR,
            Setting::MIN_INSYNC_REPLICAS,
        ] {
            script.set(setting, 1);
        }
        script.set(Setting::LINGER_MS, 100);
        script.set(Setting::TOPIC, pick(random, &["orders", "web.clicks.v2", "AUDIT_LOG"]));
        script.set(Setting::PARTITIONS, self.partitions);
        script.set(Setting::OWN_KEYS, joined(&self.keys, ","));
        script.set(Setting::VALUE_BYTES, pick(random, &[100, 1_000]));
        script.set(Setting::RATE, self.rate);

        script.set(Setting::GROUP_ID, &self.group);
        script.set(Setting::CONSUMERS, self.consumers);
        let clients = [
            "none",
            "java",
            "confluent-kafka",
            "kafka-python",
            "kafkajs",
            "franz-go",
            "sarama",
        ];
        // Some libraries have no max.poll.interval.ms, or commit a record before it has failed.
        let needs_java = matches!(self.fault, Fault::RebalanceLoop | Fault::RetryDelay);
        script.set(
            Setting::CONSUMER_CLIENT,
            pick(random, if needs_java { &clients[..2] } else { &clients }),
        );
        let load = random.random_range(0.05..0.6);
        self.set_load(load);
    }

    /// The records per second of a consumer with the most partitions, if the keys are even.
    fn member_rate(&self) -> f64 {
        self.rate * f64::from(self.partitions.div_ceil(self.consumers)) / f64::from(self.partitions)
    }

    /// Sets the time per record, so that such a consumer is busy for this fraction of its time.
    fn set_load(&mut self, load: f64) {
        self.script.set(
            Setting::PROCESSING_MS,
            format!("{:.3}", 1_000.0 * load / self.member_rate()),
        );
    }

    fn add_fault(&mut self) {
        let overload = self.random.random_range(1.4..3.0);
        match self.fault {
            Fault::None => {}
            Fault::HotKey | Fault::HotKeyBesideCold => {
                let percent = self.random.random_range(50..90);
                self.set_load(overload * self.member_rate() / (self.rate * f64::from(percent) / 100.0));
                self.script.act(FAULT_MS, format!("keys:hot:{percent}"));
            }
            Fault::SlowMember => {
                let number = self.random.random_range(1..=self.consumers);
                let least_rate = self.rate * f64::from(self.partitions / self.consumers) / f64::from(self.partitions);
                let record_ms = (1_000.0 * overload / least_rate).ceil();
                self.script.act(FAULT_MS, format!("slow:c{number}:{record_ms}"));
            }
            Fault::SlowRecords => {
                let (which, rate) = if self.random.random() {
                    (format!("key:{}", self.keys[0]), self.rate / self.keys.len() as f64)
                } else {
                    ("percent:5".to_owned(), 0.05 * self.member_rate())
                };
                self.script.set(
                    Setting::SLOW_RECORDS,
                    format!("{which}:{:.0}", 1_000.0 * overload / rate),
                );
            }
            Fault::TooFewConsumers => self.set_load(overload),
            Fault::PoisonPill => {
                let partition = partition_for_key(self.keys[0].as_bytes(), self.partitions);
                let offset = 20.0 * self.rate / f64::from(self.partitions);
                self.script
                    .set(Setting::POISON, format!("offset:{partition}:{offset:.0}"));
            }
            Fault::RetryDelay => {
                self.script.set(Setting::FAILURE_POLICY, "retry-topics");
                self.script
                    .set(Setting::FAILURE_PERCENT, self.random.random_range(5..20));
                self.script.set(
                    Setting::RETRY_DELAYS_MS,
                    pick(&mut self.random, &[30_000, 60_000, 600_000]),
                );
                self.group += "-retry-1";
            }
            Fault::MissingCommits => {
                self.script.set(Setting::ENABLE_AUTO_COMMIT, true);
                self.script.set(Setting::AUTO_COMMIT_INTERVAL_MS, 3_600_000);
            }
            Fault::RebalanceLoop => self.add_rebalance_loop(overload),
            Fault::CatchingUp => self.add_outage(),
        }
    }

    /// The work gets so slow that a full poll takes longer than `max.poll.interval.ms`.
    fn add_rebalance_loop(&mut self, overload: f64) {
        let interval_ms = pick(&mut self.random, &[6_000, 10_000, 20_000]);
        self.script.set(Setting::MAX_POLL_INTERVAL_MS, interval_ms);
        let record_ms = overload * (f64::from(interval_ms) / 500.0).max(2_000.0 / self.member_rate());
        for number in 1..=self.consumers {
            self.script.act(FAULT_MS, format!("slow:c{number}:{record_ms:.0}"));
        }
    }

    /// The consumers are down for so long that they have not caught up by the second reading.
    fn add_outage(&mut self) {
        let load = self.random.random_range(0.45..0.65);
        self.set_load(load);
        let end_ms = FAULT_MS + 2_000 * (self.interval_seconds + 30);
        for number in 1..=self.consumers {
            self.script.act(FAULT_MS, format!("stop:c{number}"));
            self.script.act(end_ms, format!("start:c{number}"));
        }
        self.first_reading_ms = end_ms + 20_000;
    }

    /// Plays the scenario, and returns the terminal's text with two readings.
    pub(super) fn paste(&self) -> String {
        let plan = self.script.plan().unwrap();
        let mut run = ConsoleRun::open(&Link::from_plan(&plan, None, Some(self.first_reading_ms * 1_000))).unwrap();
        let first = self.describe(&mut run);
        run.wait(self.interval_seconds * 1_000_000);
        format!("{first}$ sleep {}\n{}", self.interval_seconds, self.describe(&mut run))
    }

    fn describe(&self, run: &mut ConsoleRun) -> String {
        let command = format!(
            "kafka-consumer-groups --bootstrap-server localhost:9092 --describe --group {}",
            self.group
        );
        let mut terminal = Terminal::default();
        terminal.enter(&command);
        terminal.poll(run);
        while terminal.is_busy() {
            run.wait(5_000);
            terminal.poll(run);
        }

        let mut text = format!("$ {command}\n");
        for (stream, printed) in terminal.take_output() {
            if matches!(stream, Stream::Out | Stream::Err) {
                text += &printed;
            }
        }
        text
    }
}

fn pick<T: Copy>(random: &mut Xoshiro256PlusPlus, choices: &[T]) -> T {
    choices[random.random_range(0..choices.len())]
}

//! Carries out the steps of a recording in two regions.

use super::Results;
use crate::cluster::{SECOND, moment};
use crate::program::{MS, Needs, fields, items, text};
use crate::results::{one_node, set, written};
use partitura_engine::base::{Micros, Offset};
use partitura_engine::command::Region::{self, East, West};
use partitura_engine::setup::parse_action;
use partitura_engine::sim::{Command, World};
use serde_json::{Value, json};

pub(super) const SOURCE: &str = "orders";
pub(super) const COPY: &str = "east.orders";
pub(super) const GROUP: &str = "billing";
/// The time between two samples.
const SAMPLE_US: Micros = 370 * MS;

/// A recording as one of its groups sees it.
pub(super) struct Player<'a> {
    recording: &'a Value,
    /// The group's place in the `offsets` of each `commit`.
    group: usize,
    pub(super) world: World,
    /// The offsets that were set for the group in the source.
    pub(super) commits: Vec<Offset>,
    /// The records that the copy had when the source was last made again.
    pub(super) old_in_copy: u64,
    /// During the last `send` with a rate: the time since its start, and what a failover would have repeated.
    samples: Vec<(Micros, Option<u64>)>,
    /// The records per second of that `send`.
    rate: u64,
    /// The records of all such steps.
    pub(super) sent_at_a_rate: u64,
    /// The records that MirrorMaker copies between two flushes at that rate, once it has been killed.
    pub(super) unflushed: f64,
    pub(super) results: Results,
}

impl<'a> Player<'a> {
    pub(super) fn new(recording: &'a Value, group: usize, latency_ms: u64) -> Result<Self, Needs> {
        let mut setup = one_node()?;
        let has = |field: &str| items(&recording["steps"]).any(|step| step.get(field).is_some());
        let own = json!({
            "group.id": GROUP,
            "consumers": u8::from(has("group")),
            "group.initial.rebalance.delay.ms": 0,
            "mirror.topic": SOURCE,
            "mirror.latency.ms": latency_ms,
            "transactional.id": if has("transactions") { "story" } else { "" },
            "transaction.interval.ms": 0,
            // Each recorded `send` had a new producer, which knew all partitions.
            "metadata.max.age.ms": if has("to") { 100 } else { 300_000 },
        });
        let mut configs = Vec::new();
        for (name, value) in fields(&own).chain(fields(&recording["setup"])) {
            match name.as_str() {
                "direction" => set(&mut setup, "mirror.direction", value)?,
                "source.settings" => configs.push((East, SOURCE, value)),
                "copy.settings" => configs.push((West, COPY, value)),
                _ => set(&mut setup, name, value)?,
            }
        }
        let partitions = setup.topics[0].partitions;
        let remote = setup.topics.add("west.orders");
        (remote.partitions, remote.replication_factor, remote.producers) = (partitions, 1, 1);
        (remote.workload.rate, remote.producer) = Default::default();
        let mut player = Self {
            recording,
            group,
            world: World::new(&setup),
            commits: Vec::new(),
            old_in_copy: 0,
            samples: Vec::new(),
            rate: 0,
            sent_at_a_rate: 0,
            unflushed: 0.0,
            results: Results::new(),
        };
        player.switch_mirror("crash")?;
        player.wait(3 * SECOND);
        for (region, topic, settings) in configs {
            let entry = |(name, value): (&String, &Value)| format!("{name}={}", written(value).replace(',', "%2C"));
            let entries: Vec<String> = fields(settings).map(entry).collect();
            player.act(region, &format!("alter-configs:topics/{topic}:{}", entries.join(",")))?;
        }
        Ok(player)
    }

    pub(super) fn play(mut self) -> Result<Results, Needs> {
        for step in items(&self.recording["steps"]) {
            self.step(step)?;
            self.wait(500 * MS);
        }
        self.look("");
        Ok(self.results)
    }

    fn step(&mut self, step: &Value) -> Result<(), Needs> {
        let (region, topic) = match (text(&step["topic"]), text(&step["region"])) {
            ("copy", _) => (West, COPY),
            ("" | "source", "west") => (West, SOURCE),
            ("" | "source", _) => (East, SOURCE),
            (topic, region) => (if region == "west" { West } else { East }, topic),
        };
        match (text(&step["do"]), text(&step["who"])) {
            ("send", _) if topic == SOURCE => self.send(region, step)?,
            ("commit", _) => self.commit(region, topic, &step["offsets"][self.group])?,
            (how @ ("start" | "stop"), "mirror") => self.switch_mirror(how)?,
            ("kill", "mirror") => {
                let flush_interval_us = self.world.setup().systems.offset_flush_interval_us;
                self.unflushed = (self.rate * flush_interval_us / SECOND) as f64;
                self.switch_mirror("crash")?;
            }
            // The group reads only the region's own topic.
            ("start", "consumer in target") => self.act(West, "consumers:1")?,
            ("stop", "consumer in target") => self.act(West, "consumers:0")?,
            ("settle", _) => self.settle(),
            ("wait", _) if let Some(time) = moment(&step["seconds"]) => self.wait(time),
            ("look", _) => self.look(&format!("{}/", text(&step["name"]))),
            ("sample", _) => self.sum_up_samples(moment(&step["from_second"]).unwrap_or(0)),
            ("add-partitions", _) => {
                self.act(region, &format!("create-partitions:{topic}:partitions={}", step["to"]))?;
            }
            ("delete", _) => self.act(region, &format!("delete-topic:{topic}"))?,
            ("remake", _) => self.remake(region, topic)?,
            ("compact", _) => self.compact(region, topic)?,
            _ => return Err(format!("the step {step}")),
        }
        Ok(())
    }

    fn act(&mut self, region: Region, action: &str) -> Result<(), Needs> {
        let command = parse_action(action).map_err(|_| format!("the action {action}"))?;
        self.world.command_in(region, &command);
        Ok(())
    }

    fn wait(&mut self, time: Micros) {
        self.world.run_until(self.world.now() + time);
    }

    /// Acts on the MirrorMaker of each region that has one.
    fn switch_mirror(&mut self, how: &str) -> Result<(), Needs> {
        let regions = if self.world.mirror().is_some() {
            &[West, East][..]
        } else {
            &[West]
        };
        regions
            .iter()
            .try_for_each(|region| self.act(*region, &format!("{how}:mirror")))
    }

    /// Waits for a round of each timer that the recording has made short.
    fn settle(&mut self) {
        let systems = &self.world.setup().systems;
        let regions = &systems.regions;
        let intervals = [
            regions.refresh_topics_interval_s.max(regions.sync_configs_interval_s),
            (systems.offset_flush_interval_us / SECOND) as u32,
            regions.refresh_groups_interval_s,
            regions.checkpoint_interval_s,
            regions.sync_interval_s,
        ];
        let seconds: u32 = intervals.into_iter().filter(|interval| *interval < 60).sum();
        self.wait(Micros::from(seconds + 4) * SECOND);
    }

    fn send(&mut self, region: Region, step: &Value) -> Result<(), Needs> {
        if let Some((rate, time)) = step["rate"].as_u64().zip(moment(&step["seconds"])) {
            self.send_at(region, rate, time);
            return Ok(());
        }
        let keys: Vec<String> = match step["keys"].as_u64() {
            Some(count) => (0..count).map(|n| format!("k{n}")).collect(),
            None => items(&step["keys"]).map(written).collect(),
        };
        let listed = items(&step["values"]).count().max(items(&step["keys"]).count());
        let count = step["count"].as_u64().map_or(listed, |count| count as usize);
        let transactions = step["transactions"].as_u64();
        for number in 0..transactions.unwrap_or(1) {
            if transactions.is_some() {
                self.act(region, "begin:p1")?;
            }
            for index in 0..count {
                self.send_one(region, index.checked_rem(keys.len()).map(|key| keys[key].clone()));
            }
            self.wait(200 * MS);
            if transactions.is_some() {
                let is_aborted = match text(&step["abort"]) {
                    "" => false,
                    "every second" => number % 2 == 1,
                    "all" => true,
                    other => return Err(format!("an abort of {other}")),
                };
                self.act(region, if is_aborted { "abort:p1" } else { "commit:p1" })?;
                self.wait(200 * MS);
            }
        }
        Ok(())
    }

    fn send_one(&mut self, region: Region, key: Option<String>) {
        let value = "value".to_owned();
        let partition = None;
        self.world.command_in(region, &Command::Send { key, value, partition });
    }

    fn send_at(&mut self, region: Region, rate: u64, time: Micros) {
        (self.rate, self.samples) = (rate, Vec::new());
        let start = self.world.now();
        let count = rate * time / SECOND;
        self.sent_at_a_rate += count;
        for number in 0..count {
            let at = number * SECOND / rate;
            self.world.run_until(start + at);
            self.send_one(region, None);
            if at >= self.samples.len() as u64 * SAMPLE_US {
                let offsets = self.committed(East, SOURCE).zip(self.committed(West, COPY));
                self.samples
                    .push((at, offsets.map(|(source, remote)| source.since(remote).offsets())));
            }
        }
    }

    /// The extremes depend on where a failure falls between two pairs, and on half a second of requests.
    fn sum_up_samples(&mut self, from_us: Micros) {
        let late = self.samples.iter().filter(|(at, _)| *at >= from_us);
        // A sample without a translated offset leaves no result.
        let mut repeats: Vec<u64> = late
            .map(|(_, repeats)| *repeats)
            .collect::<Option<_>>()
            .unwrap_or_default();
        repeats.sort_unstable();
        let tolerance = (self.world.setup().systems.regions.offset_lag_max + self.rate / 2) as f64;
        let range = json!({ "min": repeats.first(), "max": repeats.last() });
        let median = json!(repeats.get(repeats.len() / 2));
        self.results.insert("repeats".to_owned(), (range, tolerance));
        self.results.insert("repeats_median".to_owned(), (median, tolerance));
    }

    fn commit(&mut self, region: Region, topic: &str, offset: &Value) -> Result<(), Needs> {
        let Some(offset) = offset.as_u64() else { return Ok(()) };
        if (region, topic) == (East, SOURCE) {
            self.commits.push(Offset(offset));
        }
        self.act(region, &format!("commit-offsets:{GROUP}:{topic}-0={offset}"))
    }

    fn remake(&mut self, region: Region, topic: &str) -> Result<(), Needs> {
        let partitions = self.logs(region, topic).len();
        self.old_in_copy = if region == East {
            self.records(West, COPY, false)
        } else {
            0
        };
        self.act(region, &format!("delete-topic:{topic}"))?;
        self.wait(SECOND);
        self.act(
            region,
            &format!("create-topic:{topic}:partitions={partitions},replication.factor=1"),
        )?;
        self.wait(SECOND);
        Ok(())
    }

    /// Lets the cleaner compact all that the topic has now.
    fn compact(&mut self, region: Region, topic: &str) -> Result<(), Needs> {
        let configs = "cleanup.policy=compact,min.cleanable.dirty.ratio=0,max.compaction.lag.ms=1000";
        self.act(region, &format!("alter-configs:topics/{topic}:{configs}"))?;
        self.wait(60 * SECOND);
        self.act(
            region,
            &format!("alter-configs:topics/{topic}:min.cleanable.dirty.ratio,max.compaction.lag.ms"),
        )
    }
}

//! Recordings about Kafka Connect. The database's log stands for the file of the recorded source connector.

use crate::Played;
use crate::cluster::{Cluster, SECOND, moment};
use crate::program::{MS, Needs, fields, items, text};
use crate::results::{agrees, one_node, set};
use partitura_engine::apps::systems::{Connect, Service};
use partitura_engine::base::{Micros, NodeId, System};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// A worker notices a rebalance at any moment between two heartbeats, and then needs a little time for it.
const TOLERANCE_S: f64 = 4.0;

pub(crate) fn play(recording: &Value) -> Played {
    Player::new(recording)
        .and_then(|player| player.play(recording))
        .map_or_else(Played::Needs, Played::from_differences)
}

struct Player {
    cluster: Cluster,
    /// The last stop or kill of the worker with the task.
    ended_us: Option<Micros>,
    /// The status of the task just after that.
    status_meanwhile: Option<&'static str>,
    /// The time from then until the task ran again.
    outage_us: Option<Micros>,
    results: BTreeMap<String, Value>,
}

impl Player {
    fn new(recording: &Value) -> Result<Self, Needs> {
        let mut setup = one_node()?;
        let has_second = items(&recording["steps"]).any(|step| step["who"] == "second worker");
        let own = json!({
            "service.topic": "orders",
            "service.writes": "outbox",
            "service.rate": 0,
            "connect.workers": if has_second { "several" } else { "one" },
        });
        for (name, value) in fields(&own).chain(fields(&recording["setup"])) {
            match name.as_str() {
                "connector" if text(value).ends_with("source") => {}
                "connector" => return Err(format!("a {} connector", text(value))),
                _ => set(&mut setup, name, value)?,
            }
        }
        let mut cluster = Cluster::new(&setup);
        // The model's worker runs from the start. Its clocks begin with the recording's first `start`.
        cluster.run_until(if has_second { 3 * SECOND } else { 0 });
        if !has_second {
            cluster.act("crash:connect")?;
            cluster.run_until(3 * SECOND);
        }
        Ok(Self {
            cluster,
            ended_us: None,
            status_meanwhile: None,
            outage_us: None,
            results: BTreeMap::new(),
        })
    }

    fn play(mut self, recording: &Value) -> Result<Vec<String>, Needs> {
        for step in items(&recording["steps"]) {
            self.act(step)?;
        }
        // The recording ends when the records flow again.
        self.settle();
        self.look("");
        let mut differences = Vec::new();
        for (name, recorded) in fields(&recording["seen"]) {
            let played = self.results.get(name).ok_or_else(|| format!("the result {name}"))?;
            if !agrees(
                played,
                recorded,
                if name.ends_with("seconds") { TOLERANCE_S } else { 0.0 },
            ) {
                differences.push(format!("{name}: {played}, not {recorded}"));
            }
        }
        Ok(differences)
    }

    fn act(&mut self, step: &Value) -> Result<(), Needs> {
        match (text(&step["do"]), text(&step["who"])) {
            ("start", "second worker") => {}
            ("start", _) => self.cluster.act("start:connect")?,
            (how @ ("stop" | "kill"), "worker" | "worker with the task") => {
                self.cluster
                    .act(if how == "stop" { "stop:connect" } else { "crash:connect" })?;
                (self.ended_us, self.outage_us) = (Some(self.cluster.world.now()), None);
                self.wait(SECOND);
                self.status_meanwhile = Some(self.status());
            }
            ("restart-task", _) if self.connect().has_failed() => self.cluster.act("start:connect")?,
            ("send", _) if let Some(count) = step["count"].as_u64() => self.send(count)?,
            ("wait", _) if let Some(time) = moment(&step["seconds"]) => self.wait(time),
            ("wait", _) if text(&step["until"]).contains("flush") => self.wait(self.flush_interval_us() + SECOND),
            ("settle", _) => self.settle(),
            ("look", _) => self.look(&format!("{}/", text(&step["name"]))),
            _ => return Err(format!("the step {step}")),
        }
        Ok(())
    }

    fn flush_interval_us(&self) -> Micros {
        self.cluster.world.setup().systems.offset_flush_interval_us
    }

    fn send(&mut self, count: u64) -> Result<(), Needs> {
        let requests = |cluster: &Cluster| cluster.world.service().map_or(0, Service::requests);
        let wanted = requests(&self.cluster) + count;
        self.cluster.act("service.rate:1000")?;
        while requests(&self.cluster) < wanted && self.cluster.world.step() {}
        self.cluster.act("service.rate:0")
    }

    fn connect(&self) -> &Connect {
        self.cluster.world.connect().expect("the setup has an outbox")
    }

    fn status(&self) -> &'static str {
        if self.connect().has_failed() {
            "FAILED"
        } else {
            "RUNNING"
        }
    }

    fn wait(&mut self, time: Micros) {
        let until = self.cluster.world.now() + time;
        while self.cluster.world.now() < until {
            let now = until.min(self.cluster.world.now() + 100 * MS);
            self.cluster.run_until(now);
            let runs = self.cluster.world.is_running(NodeId::System(System::Connect));
            if runs && self.connect().positions().is_some() {
                self.outage_us = self.outage_us.or(self.ended_us.map(|ended| now - ended));
            }
        }
    }

    fn settle(&mut self) {
        let moves = self.connect().reassigns_at().unwrap_or(0);
        self.wait(moves.saturating_sub(self.cluster.world.now()) + 3 * SECOND);
    }

    fn look(&mut self, prefix: &str) {
        let topic = self.cluster.world.agreement().unwrap_or_default();
        let delay_us = self.cluster.world.setup().systems.rebalance_delay_us;
        let results = json!({
            "repeats": topic.repeated,
            "records_out": topic.events + topic.repeated,
            "seconds": self.outage_us.map(|us| us as f64 / 1e6),
            "waits_for_rebalance_delay": self.outage_us.map(|us| us >= delay_us),
            "task_status": self.status(),
            "task_status_meanwhile": self.status_meanwhile,
        });
        let named = fields(&results).map(|(name, value)| (format!("{prefix}{name}"), value.clone()));
        self.results.extend(named);
    }
}

//! A simulated cluster that repeats the steps of a recorded one.

pub(crate) use partitura_engine::base::SECOND;
use partitura_engine::base::{BrokerId, Micros, NodeId, PartitionId};
use partitura_engine::observe::{ClusterView, Metric, PartitionView};
use partitura_engine::setup::{Setting, Setup, parse_action};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::{Event, Fact};
use serde_json::Value;

/// The setup for a recording's `cluster` and `settings`. [`Cluster::place`] applies `replicas` later.
///
/// # Errors
///
/// Names the setting that is not simulated.
pub(crate) fn setup_of(recording: &Value) -> Result<Setup, String> {
    let mut setup = Setup::new(1, "topic");
    setup.limits.trace_events = 4_000_000;
    (setup.topics[0].producers, setup.groups[0].consumers) = (1, 0);
    setup.topics[0].workload.keys = (1..=8).map(|n| format!("key-{n}")).collect();
    let cluster = &recording["cluster"];
    for (name, field) in [
        ("brokers", "brokers"),
        ("controllers", "controllers"),
        ("process.roles", "process.roles"),
    ] {
        if let Some(value) = cluster.get(field) {
            set(name, value, &mut setup)?;
        }
    }
    for (name, value) in recording["settings"].as_object().into_iter().flatten() {
        if name != "replicas" {
            set(name, value, &mut setup)?;
        }
    }
    Ok(setup)
}

fn set(name: &str, value: &Value, setup: &mut Setup) -> Result<(), String> {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let setting = Setting::find(name).ok_or_else(|| format!("the setting {name}"))?;
    setting
        .apply(&text, setup)
        .map_err(|message| format!("{name}={text} ({message})"))
}

/// Converts a time in a recording from seconds to microseconds.
pub(crate) fn moment(seconds: &Value) -> Option<Micros> {
    seconds.as_f64().map(|seconds| (seconds * 1e6).round() as Micros)
}

/// A run with common queries for comparisons.
pub(crate) struct Cluster {
    pub(crate) world: World,
}

impl Cluster {
    pub(crate) fn new(setup: &Setup) -> Self {
        Self {
            world: World::new(setup),
        }
    }

    pub(crate) fn run_until(&mut self, at: Micros) {
        self.world.run_until(at);
    }

    /// Carries out an action, written as in scenario files.
    pub(crate) fn act(&mut self, action: &str) -> Result<(), String> {
        let command = parse_action(action).map_err(|_| format!("\"{action}\""))?;
        self.world.command(&command);
        Ok(())
    }

    /// Carries out an action for each node of its list: `crash:b2,b3`.
    pub(crate) fn act_on_each(&mut self, action: &str) -> Result<(), String> {
        let (verb, nodes) = action.split_once(':').ok_or_else(|| format!("\"{action}\""))?;
        nodes
            .split(',')
            .try_for_each(|node| self.act(&format!("{verb}:{node}")))
    }

    /// Moves the partition to these brokers and elects the first one, the preferred leader.
    pub(crate) fn place(&mut self, replicas: &Value) {
        let wanted: Vec<BrokerId> = brokers(replicas).into_iter().map(BrokerId).collect();
        if wanted.is_empty() {
            return;
        }
        self.run_until(4 * SECOND);
        self.world.command(&Command::Reassign {
            partition: 0,
            replicas: wanted,
        });
        self.run_until(6 * SECOND);
        self.world.command(&Command::ElectLeaders { unclean: false });
    }

    pub(crate) fn view(&self) -> ClusterView {
        self.world.first().view()
    }

    pub(crate) fn partition(&self) -> PartitionView {
        let mut partitions = self.view().partitions;
        assert!(
            !partitions.is_empty(),
            "the topic must be there before the recording begins"
        );
        partitions.swap_remove(0)
    }

    pub(crate) fn leader(&self) -> Option<BrokerId> {
        self.partition().leader
    }

    /// The coordinator of the group.
    pub(crate) fn coordinator(&self) -> Option<BrokerId> {
        self.view().group.coordinator
    }

    /// A metric of the run, by its name in checkpoints.
    pub(crate) fn count(&self, name: &str) -> u64 {
        let metric = Metric::named(name).expect("the recording's reader must know its figures");
        metric.read(self.world.first(), None, None)
    }

    /// The events from a moment on.
    pub(crate) fn since(&self, at: Micros) -> impl DoubleEndedIterator<Item = &Event> {
        self.world.trace().since(0).filter(move |event| event.at >= at)
    }

    /// The time of the first matching event from a moment on.
    pub(crate) fn first(&self, from: Micros, is_it: impl Fn(&Event) -> bool) -> Option<Micros> {
        self.since(from).find(|event| is_it(event)).map(|event| event.at)
    }

    /// The longest time between `from` and `to` without a matching event.
    pub(crate) fn longest_gap(&self, (from, to): (Micros, Micros), is_it: impl Fn(&Event) -> bool) -> Micros {
        let mut last = from;
        let mut longest = 0;
        for event in self
            .since(from)
            .take_while(|event| event.at <= to)
            .filter(|event| is_it(event))
        {
            longest = longest.max(event.at - last);
            last = event.at;
        }
        longest.max(to.saturating_sub(last))
    }

    /// Number of records that the group has processed more than once.
    pub(crate) fn processed_again(&self) -> usize {
        let mut seen: Vec<(PartitionId, u64)> = self.since(0).filter_map(processed).collect();
        let all = seen.len();
        seen.sort_unstable();
        seen.dedup();
        all - seen.len()
    }
}

/// The partition and offset of the record, if the event is a `RecordProcessed`.
pub(crate) fn processed(event: &Event) -> Option<(PartitionId, u64)> {
    match event.fact {
        Fact::RecordProcessed { partition, offset, .. } => Some((partition, offset.0)),
        _ => None,
    }
}

/// Returns whether the event happened at that consumer.
pub(crate) fn is_at(event: &Event, consumer: u8) -> bool {
    event.node == NodeId::Consumer(consumer)
}

/// Broker ids in the order of the list.
pub(crate) fn brokers(list: &Value) -> Vec<u8> {
    let ids = list.as_array().into_iter().flatten().filter_map(Value::as_u64);
    ids.filter_map(|id| u8::try_from(id).ok()).collect()
}

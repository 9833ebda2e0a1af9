//! `partitura steps`: the state of the cluster and the groups at each step of a scenario, as data.

use crate::end::Failure;
use crate::input::read_scenario;
use crate::table;
use partitura_engine::base::{BrokerIds, Micros, Offset, OffsetSpan};
use partitura_engine::observe::{BrokerView, ClusterView, GroupView, PartitionView};
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::sim::{Focus, ProcessState, World};
use partitura_format::joined;
use partitura_lesson::Scenario;
use serde::Serialize;
use std::io::{self, Write};
use std::path::PathBuf;

/// Print the cluster and group state at each step of a scenario
#[derive(Debug, clap::Args)]
#[command(after_help = "Example: partitura steps order-pipeline --json")]
pub(crate) struct Args {
    /// Scenario file or built-in lesson name
    #[arg(value_name = "LESSON")]
    file: PathBuf,
    /// Print a JSON array with one object per step
    #[arg(long)]
    json: bool,
}

pub(crate) fn steps(args: &Args) -> Result<(), Failure> {
    let scenario = read_scenario(&args.file)?;
    let steps = played(&scenario);
    let text = if args.json {
        serde_json::to_string_pretty(&steps).map_err(|error| Failure::stdout(error.into()))? + "\n"
    } else {
        steps.iter().map(Step::text).collect::<Vec<_>>().join("\n")
    };
    io::stdout().lock().write_all(text.as_bytes()).map_err(Failure::stdout)
}

fn played(scenario: &Scenario) -> Vec<Step> {
    let mut world = World::new(&scenario.setup);
    let state_at = |(index, step): (usize, &partitura_lesson::Step)| {
        world.run_until(step.at_us);
        Step::of(index + 1, step.title.clone(), world.focus(&step.selection))
    };
    scenario.steps.iter().enumerate().map(state_at).collect()
}

/// The state of the cluster and its groups at one step of a scenario.
#[derive(Debug, Serialize)]
struct Step {
    /// The number of the step, from 1.
    step: usize,
    title: String,
    /// The virtual time.
    at_us: Micros,
    /// The topic that the step shows.
    topic: String,
    records: Records,
    brokers: Vec<Broker>,
    partitions: Vec<Partition>,
    groups: Vec<Group>,
}

/// The number of records so far.
#[derive(Debug, Serialize)]
struct Records {
    /// Records that `send()` accepted.
    produced: u64,
    acknowledged: u64,
    failed: u64,
    /// Records that the step's group has processed.
    processed: u64,
}

#[derive(Debug, Serialize)]
struct Broker {
    broker: u32,
    process: &'static str,
    /// Whether the controller has fenced the broker.
    fenced: bool,
    leads: u32,
    /// Whether this broker is the coordinator of the group that the step shows.
    coordinates: bool,
}

#[derive(Debug, Serialize)]
struct Partition {
    partition: u16,
    leader: Option<u32>,
    leader_epoch: u32,
    replicas: Vec<u32>,
    isr: Vec<u32>,
    /// The leader's log end; `None` if no leader is running.
    log_end: Option<Offset>,
    high_watermark: Option<Offset>,
}

#[derive(Debug, Serialize)]
struct Group {
    group: String,
    /// The state of the group, or an empty string if the group has no coordinator.
    state: &'static str,
    /// The generation, or the epoch of a group with the consumer protocol.
    generation: u32,
    coordinator: Option<u32>,
    members: Vec<Member>,
    offsets: Vec<Offsets>,
}

#[derive(Debug, Serialize)]
struct Member {
    consumer: u8,
    member_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    group_instance_id: Option<String>,
    assigned: Vec<u16>,
}

/// The offsets, as `kafka-consumer-groups --describe` shows them.
#[derive(Debug, Serialize)]
struct Offsets {
    partition: u16,
    current_offset: Option<Offset>,
    /// The log end offset. `None` if the partition has no leader to report it.
    log_end_offset: Option<Offset>,
    lag: Option<u64>,
    /// The consumer that considers itself the owner of the partition.
    owner: Option<u8>,
}

impl Step {
    /// Takes a snapshot of the cluster for the lesson step with this number and title.
    fn of(step: usize, title: String, focus: Focus) -> Self {
        let view = focus.view();
        Self {
            step,
            title,
            at_us: view.now_us,
            topic: focus.topic().name.clone(),
            records: Records::of(focus),
            brokers: view
                .brokers
                .iter()
                .map(|broker| Broker::of(broker, &view.broker_ids))
                .collect(),
            partitions: view.partitions.iter().map(|row| Partition::of(row, &view)).collect(),
            groups: view
                .groups
                .iter()
                .map(|group| Group::of(group, &view.broker_ids))
                .collect(),
        }
    }

    fn text(&self) -> String {
        let Records {
            produced,
            acknowledged,
            failed,
            processed,
        } = self.records;
        let head = format!(
            "{}. {}, at {} s\n{produced} records produced for {}, {acknowledged} acknowledged, {failed} failed, \
             {processed} processed\n",
            self.step,
            self.title,
            format_seconds(self.at_us),
            self.topic
        );
        let groups: String = self.groups.iter().map(Group::text).collect();
        format!("{head}\n{}\n{}\n{groups}", self.broker_table(), self.partition_table())
    }

    fn broker_table(&self) -> String {
        let row = |broker: &Broker| {
            let fenced = if broker.fenced { "fenced" } else { "unfenced" };
            let coordinates = if broker.coordinates { "coordinator" } else { "" };
            let cells = [broker.process, fenced, &broker.leads.to_string(), coordinates].map(str::to_owned);
            let mut row = vec![format!("b{}", broker.broker)];
            row.extend(cells);
            row
        };
        let rows: Vec<_> = self.brokers.iter().map(row).collect();
        table::render(&["broker", "process", "controller", "leads", ""], &rows)
    }

    fn partition_table(&self) -> String {
        let row = |row: &Partition| {
            vec![
                row.partition.to_string(),
                row.leader
                    .map_or_else(|| "none".to_owned(), |broker| format!("b{broker}")),
                row.leader_epoch.to_string(),
                joined(&row.replicas, ","),
                joined(&row.isr, ","),
                or_dash(row.log_end),
                or_dash(row.high_watermark),
            ]
        };
        let head = [
            "partition",
            "leader",
            "epoch",
            "replicas",
            "isr",
            "log end",
            "high watermark",
        ];
        let rows: Vec<_> = self.partitions.iter().map(row).collect();
        table::render(&head, &rows)
    }
}

impl Records {
    fn of(focus: Focus) -> Self {
        Self {
            produced: focus.writes().sent,
            acknowledged: focus.writes().acknowledged,
            failed: focus.writes().failed,
            processed: focus.reads().processed,
        }
    }
}

impl Broker {
    /// Describes a broker. `ids` maps the engine's broker numbers to the configured ids.
    fn of(view: &BrokerView, ids: &BrokerIds) -> Self {
        let process = match view.process {
            ProcessState::Running => "running",
            ProcessState::ShuttingDown => "shutting down",
            ProcessState::Stopped => "stopped",
            ProcessState::Crashed => "crashed",
            ProcessState::DiskLost => "crashed, disk lost",
            ProcessState::Paused => "paused",
            ProcessState::PoweredOff => "without power",
            ProcessState::Removed => "removed",
        };
        Self {
            broker: ids.of(view.id),
            process,
            fenced: !view.unfenced,
            leads: view.leads,
            coordinates: view.coordinates,
        }
    }
}

impl Partition {
    /// Describes a partition, with the offsets of its leader's replica. Brokers appear with their configured ids.
    fn of(row: &PartitionView, view: &ClusterView) -> Self {
        // A former leader may still believe that it leads, so the replica must also be the elected one.
        let is_leader = |replica: &&partitura_engine::observe::ReplicaView| {
            replica.partition == row.index && replica.is_leader && Some(replica.broker) == row.leader
        };
        let leader = view.replicas.iter().find(is_leader);
        let numbers = |brokers: &[partitura_engine::base::BrokerId]| {
            brokers.iter().map(|broker| view.broker_ids.of(*broker)).collect()
        };
        Self {
            partition: row.index,
            leader: row.leader.map(|broker| view.broker_ids.of(broker)),
            leader_epoch: row.leader_epoch,
            replicas: numbers(&row.replicas),
            isr: numbers(&row.isr),
            log_end: leader.map(|replica| replica.log_end),
            high_watermark: leader.map(|replica| replica.high_watermark),
        }
    }
}

impl Group {
    /// Describes a group with its members and offsets, like `kafka-consumer-groups --describe`.
    fn of(view: &GroupView, ids: &BrokerIds) -> Self {
        let members = view.member_list.iter().map(|member| Member {
            consumer: member.consumer,
            member_id: member.id.to_string(),
            group_instance_id: member.instance_id.as_ref().map(ToString::to_string),
            assigned: member.assigned.clone(),
        });
        let offsets = view.partitions.iter().map(|partition| Offsets {
            partition: partition.partition,
            current_offset: partition.committed,
            // Only a leader that runs can tell the end, and so the lag.
            log_end_offset: partition.end.filter(|_| partition.has_leader),
            lag: partition
                .committed_lag
                .filter(|_| partition.has_leader)
                .map(OffsetSpan::offsets),
            owner: partition.owner,
        });
        Self {
            group: view.id.clone(),
            state: view.state,
            generation: view.generation,
            coordinator: view.coordinator.map(|broker| ids.of(broker)),
            members: members.collect(),
            offsets: offsets.collect(),
        }
    }

    fn text(&self) -> String {
        let at = self
            .coordinator
            .map_or_else(String::new, |broker| format!(" at b{broker}"));
        let state = if self.state.is_empty() {
            "without a coordinator"
        } else {
            self.state
        };
        let mut text = format!("group {}: {state}{at}, generation {}\n", self.group, self.generation);
        for member in &self.members {
            let assigned: Vec<String> = member.assigned.iter().map(ToString::to_string).collect();
            text += &format!("  c{} is assigned [{}]\n", member.consumer, assigned.join(", "));
        }
        let row = |row: &Offsets| {
            vec![
                row.partition.to_string(),
                or_dash(row.current_offset),
                or_dash(row.log_end_offset),
                or_dash(row.lag),
                row.owner
                    .map_or_else(|| "-".to_owned(), |consumer| format!("c{consumer}")),
            ]
        };
        let head = ["partition", "current offset", "log end offset", "lag", "owner"];
        text + &table::render(&head, &self.offsets.iter().map(row).collect::<Vec<_>>())
    }
}

fn or_dash(number: Option<impl ToString>) -> String {
    number.map_or_else(|| "-".to_owned(), |number| number.to_string())
}

//! Text descriptions of the picture and its elements, for tooltips and screen readers.

use super::partition::PartitionRow;
use super::role::Role;
use crate::drains;
use crate::drawing::Sheet;
use crate::process::ProcessStatus;
use crate::real_clients::{LONG_NAME, client_name, producer_names};
use partitura_draw::Ink;
use partitura_engine::base::Micros;
use partitura_engine::observe::{
    BrokerView, ClusterView, ConsumerView, DrainTime, GroupView, PartitionProgress, PartitionView, ReplicaView,
};
use partitura_engine::sim::Focus;
use partitura_format::{counted, grouped, percent_rounded, seconds_down};
use partitura_run::derived::symptom::Heat;
use tiny_sort::stable::sort;

/// The shortest queueing delay of a broker's writes that its description mentions.
const QUEUE_TO_SAY_US: Micros = 50_000;

/// Adds the picture's text description, if one is wanted. `rows` are the partitions that are drawn, and `rolling` is a
/// sentence on a rolling restart.
pub(super) fn describe(sheet: &mut Sheet, rows: &[PartitionRow], rolling: Option<String>, has_consumers: bool) {
    if !sheet.request.wants_description {
        return;
    }

    let view = &*sheet.shown.view;
    let partitions = counted(view.partitions.len() as u64, "partition");
    let brokers = counted(view.brokers.len() as u64, "broker");
    let mut sentences = vec![format!("At {}: {partitions} on {brokers}.", seconds_down(view.now_us))];
    sentences.extend(sheet.shown.marked_symptoms().description());
    sentences.extend(rolling);

    let is_unusual = |broker: &&BrokerView| ProcessStatus::from_broker(broker, view) != ProcessStatus::Running;
    sentences.extend(
        view.brokers
            .iter()
            .filter(is_unusual)
            .map(|broker| of_broker(view, broker)),
    );
    if view.active_controller.is_none() && !view.controllers.is_empty() {
        sentences.push("No active controller: no new leaders.".to_owned());
    }

    sentences.extend(rows.iter().map(|row| of_row(sheet, row)));
    sentences.push(of_producers(sheet));
    if has_consumers {
        sentences.push(of_group(view));
        // To keep the text short, it describes only a few more consumers than there are partitions.
        sentences.extend(
            view.consumers
                .iter()
                .take(rows.len() + 4)
                .map(|consumer| of_consumer(sheet, consumer)),
        );
    }
    sheet.drawing.sentences.extend(sentences);
}

pub(super) fn load_ink(permille: u32) -> Ink {
    match Heat::from_load(Some(permille)) {
        Heat::Cool | Heat::Warm => Ink::Soft,
        Heat::Hot => Ink::Warn,
        Heat::Over => Ink::Bad,
    }
}

/// Formats a rack name, such as `rack a`, without repeating the word `rack`.
pub(super) fn rack(name: &str) -> String {
    if name.starts_with("rack") {
        name.to_owned()
    } else {
        format!("rack {name}")
    }
}

/// Formats a group's generation: `gen 3`, or `epoch 3` with the consumer protocol. `None` without a coordinator, because
/// only that knows it.
pub(super) fn generation(group: &GroupView) -> Option<String> {
    let name = if group.protocol == "consumer" { "epoch" } else { "gen" };
    group.coordinator.map(|_| format!("{name} {}", group.generation))
}

/// Describes a broker: its state, the partitions that it leads, its load, and its role as a controller.
pub(super) fn of_broker(view: &ClusterView, broker: &BrokerView) -> String {
    let status = ProcessStatus::from_broker(broker, view);
    let in_rack = broker
        .rack
        .as_deref()
        .map_or_default(|name| format!(" in {}", rack(name)));

    let facts = [
        // The state is mentioned only if it is worth a notice.
        status.notice().map(|_| status.broker_text(broker)),
        Some(format!(
            "leads {} of this topic",
            counted(broker.leads.into(), "partition")
        )),
        broker.coordinates.then(|| "coordinates the group".to_owned()),
        // A disk that writes nothing is full.
        broker
            .disk_bytes_per_s
            .map(|rate| if rate == 0 { "disk full" } else { "slow disk" }.to_owned()),
        broker
            .heat_permille
            .map(|permille| format!("load {} of what it can write", percent_rounded(permille.into()))),
        (broker.queue_us >= QUEUE_TO_SAY_US).then(|| format!("new writes wait {}", seconds_down(broker.queue_us))),
    ];

    let controller = broker
        .controller
        .map(|number| format!(" {}", of_controller(view, number)));
    let id = view.broker_ids.of(broker.id);
    let facts = Vec::from_iter(facts.into_iter().flatten());
    format!(
        "Broker {id}{in_rack}: {}.{}",
        facts.join(", "),
        controller.unwrap_or_default()
    )
}

/// Describes the controller `number`: its role in the quorum, or that it does not run.
pub(super) fn of_controller(view: &ClusterView, number: u8) -> String {
    let controller = view.controllers.iter().find(|one| one.number == number);
    match controller.map(|one| (one, ProcessStatus::from(one.process))) {
        Some((controller, status)) if status.runs() => {
            let active = if view.active_controller == Some(number) {
                "the active controller: "
            } else {
                ""
            };
            format!(
                "Controller {number} is {active}{} in quorum epoch {}.",
                controller.role.name(),
                controller.epoch
            )
        }
        Some((_, status @ (ProcessStatus::Paused | ProcessStatus::Stopped))) => {
            format!("Controller {number} is {}.", status.label())
        }
        _ => format!("Controller {number} is not running."),
    }
}

/// Describes a partition: its leader, its ISR, its load and its symptom.
pub(super) fn of_row(sheet: &Sheet, row: &PartitionRow) -> String {
    let view = &*sheet.shown.view;
    let partition = row.partition;
    let leader = partition.leader.map(|broker| view.broker_ids.of(broker));

    let facts = [
        Some(leader.map_or("no leader".to_owned(), |id| {
            format!("led by broker {id} in epoch {}", partition.leader_epoch)
        })),
        Some(format!(
            "{} of {} in sync",
            partition.isr.len(),
            partition.replicas.len()
        )),
        partition
            .heat_permille
            .map(|permille| format!("load {}", percent_rounded(permille.into()))),
        partition.reassigning.then(|| "moving to other brokers".to_owned()),
        Heat::from_partition(partition, view.partitions.len())
            .is_hot()
            .then(|| {
                format!(
                    "hot: {} of the latest records",
                    percent_rounded(partition.recent_permille.into())
                )
            }),
        partition
            .unavailable_since_us
            .map(|since| format!("no writes for {}", seconds_down(sheet.now.saturating_sub(since)))),
        (row.lost > 0).then(|| format!("{} lost", counted(row.lost, "acknowledged record"))),
    ];

    let symptoms = sheet.shown.marked_symptoms();
    let symptom = symptoms
        .of_partition(partition.index)
        .map(|symptom| format!(" {}.", symptom.sentence));
    let facts = Vec::from_iter(facts.into_iter().flatten());
    format!(
        "P{}: {}.{}",
        partition.index,
        facts.join(", "),
        symptom.unwrap_or_default()
    )
}

/// Describes a replica: its role, the group's committed offset, and any divergence from the leader.
pub(super) fn of_replica(view: &ClusterView, partition: &PartitionView, replica: &ReplicaView, role: Role) -> String {
    let (_, _, role_description) = role.row();
    let mut text = format!(
        "P{} on broker {}: {role_description}",
        replica.partition,
        view.broker_ids.of(replica.broker)
    );
    // The crown marks the replica that the controller considers the leader.
    if role.has_crown() {
        text += &format!(", epoch {}", partition.leader_epoch);
    }
    text.push('.');

    if let Some(committed) = partition.progress.committed {
        text += &format!(
            " Committed {}: the next record to read after a restart.",
            grouped(committed.0)
        );
    }
    if partition.progress.position.is_none() && partition.progress.committed.is_some() {
        text += " No consumer owns it now.";
    }

    // From `diverges_at` on, the replica's records differ from the leader's.
    if replica.diverges_at < replica.log_end {
        text += &format!(
            " The leader does not have the last {}.",
            replica.log_end - replica.diverges_at
        );
    }
    if let Some(truncation) = &replica.truncated {
        text += &format!(
            " Truncated to offset {}: {} deleted.",
            truncation.to,
            counted(truncation.records, "record")
        );
    }
    text
}

/// Describes the offsets of a replica that lags `behind` records behind the longest one. The text follows that of
/// [`of_replica`].
pub(super) fn offsets(partition: &PartitionView, replica: &ReplicaView, behind: u64) -> String {
    let mut text = format!(
        " Log {} to {}, high watermark {}.",
        replica.log_start, replica.log_end, replica.high_watermark
    );
    if behind > 0 {
        text += &format!(" It is {} behind.", grouped(behind));
    }
    if let Some(position) = partition.progress.position {
        text += &format!(" Position {}: the next one to process.", grouped(position.0));
    }
    text
}

/// Describes the producers of the shown topic: who they are, their rate, and what holds them back.
pub(super) fn of_producers(sheet: &Sheet) -> String {
    let focus = sheet.focus;
    let producers = &sheet.shown.view.producers;
    // Real clients have names, but no configured rate.
    let (senders, rate) = match producer_names(focus) {
        Some(names) => (names, focus.measured_rate()),
        None => (counted(producers.len() as u64, "producer"), focus.rate()),
    };
    let blocked = producers.iter().filter(|producer| producer.blocked).count();
    let is_throttled = producers
        .iter()
        .any(|producer| producer.throttled_until_us > Some(sheet.now));

    let facts = [
        Some(format!("{senders} · {} records/s", grouped(rate.into()))),
        focus
            .is_record_limit_reached()
            .then(|| format!("stopped at {} records", grouped(focus.setup().limits.records))),
        perf_test(focus),
        (blocked > 0).then(|| format!("send() blocks in {blocked}")),
        is_throttled.then(|| "throttled".to_owned()),
    ];

    let symptoms = sheet.shown.marked_symptoms();
    let symptom = symptoms
        .of_producers()
        .map(|symptom| format!(" {}.", symptoms.summed_up(symptom)));
    format!(
        "Producers: {}.{}",
        Vec::from_iter(facts.into_iter().flatten()).join(", "),
        symptom.unwrap_or_default()
    )
}

/// Describes the console's running performance test, with its acknowledged records per second since the start. `None`
/// if no test is running.
fn perf_test(focus: Focus) -> Option<String> {
    let producer = focus.console_producer()?;
    let report = producer.test()?.report();
    if report.has_ended {
        return None;
    }

    let total = &report.total;
    let rate = total.records * 1_000_000 / focus.now().saturating_sub(total.from_us).max(1);
    Some(format!(
        "{} records/s in a perf test · to {}",
        grouped(rate),
        producer.topic()
    ))
}

/// The other groups of the topic, each with its committed lag: `billing committed lag 4`.
pub(super) fn other_groups(view: &ClusterView) -> Option<String> {
    let lag = |group: &GroupView| grouped(PartitionProgress::total_committed_lag(&group.partitions));
    let others = view.groups.iter().filter(|group| group.id != view.group.id);
    let others = Vec::from_iter(others.map(|group| format!("{} committed lag {}", group.id, lag(group))));
    (!others.is_empty()).then(|| others.join(", "))
}

/// Describes the shown group: its members, its state and its generation, and the lag of the other groups.
pub(super) fn of_group(view: &ClusterView) -> String {
    let group = &view.group;
    let state = if group.state.is_empty() {
        "no coordinator"
    } else {
        group.state
    };
    let members = counted(view.consumers.len() as u64, "consumer");
    let others = other_groups(view);
    let others = others.map_or_default(|others| format!(" Other groups on the topic: {others}."));
    let generation = generation(group).map_or_else(String::new, |generation| format!(", {generation}"));
    format!("Group {}: {members}, {state}{generation}.{others}", group.id)
}

/// Describes a consumer: its partitions, its lag, its state, and when up to three of its backlogs will be gone.
pub(super) fn of_consumer(sheet: &Sheet, consumer: &ConsumerView) -> String {
    let number = consumer.node.number();
    let status = ProcessStatus::from_consumer(consumer);
    let mut owned: Vec<u16> = consumer.owned.iter().map(|owned| owned.partition).collect();
    sort(&mut owned);
    let assignment = match owned[..] {
        [] if consumer.owned_elsewhere > 0 => format!("{} elsewhere", consumer.owned_elsewhere),
        [] => "nothing".to_owned(),
        // Four or more consecutive partitions are written as a range.
        [first, _, _, .., last] if usize::from(last - first) + 1 == owned.len() => format!("P{first}–P{last}"),
        _ => Vec::from_iter(owned.iter().map(|index| format!("P{index}"))).join(" "),
    };

    let real_client = consumer
        .client_id
        .as_ref()
        .map(|id| format!(", the real client {}", client_name(&sheet.focus, id, LONG_NAME)));
    let state = status.notice().map_or_default(|word| format!(", {word}"));
    let mut text = format!(
        "Consumer {number}{}: owns {assignment}, lag {}{state}.",
        real_client.unwrap_or_default(),
        grouped(super::consumer::unprocessed(&sheet.shown.view, consumer))
    );
    text.extend(status.consumer_meaning().map(|meaning| format!(" {meaning}")));

    let backlogs =
        super::consumer::progress(&sheet.shown.view, consumer).filter(|progress| progress.drain != DrainTime::Empty);
    text.extend(
        backlogs
            .take(3)
            .map(|progress| format!(" P{}: {}.", progress.partition, drains::describe(progress))),
    );
    text
}

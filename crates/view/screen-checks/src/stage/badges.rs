//! The facts that each badge beside the stage's headline needs.

use super::evidence::{Evidence, broker_called, leader, partitions};
use super::sentence::split_numbers;
use partitura_engine::base::{BrokerId, Micros, NodeId, PartitionId, System};
use partitura_engine::client::consumer::Consumer;
use partitura_engine::command::Region;
use partitura_engine::sim::{Focus, ProcessState};
use partitura_engine::trace::GroupHistory;
use partitura_format::capitalised;

/// A write that takes longer than this waits for more than `linger.ms` and a round trip.
const WAITS_US: Micros = 50_000;

/// Whether the badge is true. `None` if its words are unknown.
pub(super) fn holds(label: &str, evidence: &Evidence, focus: Focus) -> Option<bool> {
    let (words, numbers) = split_numbers(label);
    of_partitions(&words, &numbers, evidence, focus)
        .or_else(|| of_processes(&words, &numbers, focus))
        .or_else(|| of_cluster(&words, &numbers, focus))
        .or_else(|| of_clients(&words, &numbers, evidence, focus))
}

/// Checks a badge that names one or two partitions, or counts them.
/// `words` has `#` in place of each of the `numbers`. Returns whether the badge is true, or `None` if it is of another
/// kind.
fn of_partitions(words: &str, numbers: &[u64], evidence: &Evidence, focus: Focus) -> Option<bool> {
    let subjects = ["P# and P# ", "P# ", "# partitions "];
    let (subject, verb) = subjects
        .into_iter()
        .find_map(|subject| Some((subject, words.strip_prefix(subject)?)))?;
    let is_owned = |id: PartitionId| {
        // A consumer that the coordinator has removed can still believe that it owns the partition.
        let group = focus.group_named(focus.group().name());
        let mut members = group.iter().flat_map(|(_, group)| group.members());
        members.any(|(node, ..)| {
            let mut owned = focus.consumer(node.number()).into_iter().flat_map(Consumer::owned);
            focus.process_state(node) == ProcessState::Running && owned.any(|owned| owned.partition == id)
        })
    };
    let is_affected = |id: PartitionId| match verb {
        "has no leader" | "have no leader" => Some(leader(focus, id).is_none()),
        "cannot be written" => {
            // No recent write was acknowledged, and the cluster has a fault that can explain it.
            let sent_us = evidence.acknowledged_send_us.get(&id.index);
            Some(sent_us.is_none_or(|at_us| at_us + WAITS_US < focus.now()) && !is_healthy(focus, id))
        }
        "has no consumer" | "have no consumer" => Some(!is_owned(id)),
        "falls behind" | "fall behind" => Some(evidence.falls_behind(id.index)),
        _ => None,
    };
    let mut affected = Vec::new();
    for id in partitions(focus) {
        if is_affected(id)? {
            affected.push(u64::from(id.index));
        }
    }
    // A badge that counts partitions must not overstate. One that names them must be right about each.
    Some(match subject {
        "# partitions " => affected.len() as u64 >= numbers[0],
        _ => numbers.iter().all(|index| affected.contains(index)),
    })
}

/// Whether all replicas of a partition run, are in sync, and can reach each other.
fn is_healthy(focus: Focus, id: PartitionId) -> bool {
    let state = &focus.authoritative_image().partitions[&id];
    let view = focus.view();
    // The leader learns of a larger ISR a moment after the controller.
    let isr = state.leader.and_then(|broker| focus.replica_at(broker, id)?.isr());
    let is_in_sync =
        |broker: &BrokerId| focus.is_running((*broker).into()) && isr.is_some_and(|isr| isr.contains(broker));
    let has_limits = !view.cuts.is_empty() || view.brokers.iter().any(|broker| broker.disk_bytes_per_s.is_some());
    state.replicas.iter().all(is_in_sync) && !has_limits && !view.partitions[usize::from(id.index)].under_min_isr
}

/// Checks a badge that gives the state of one process.
fn of_processes(words: &str, numbers: &[u64], focus: Focus) -> Option<bool> {
    let (node, state) = split_node(words, numbers, focus)?;
    let process = focus.process_of(node);
    Some(match state {
        "is down" | "crashed" => process == Some(ProcessState::Crashed),
        "is paused" => process == Some(ProcessState::Paused),
        "lost its disk" => process == Some(ProcessState::DiskLost),
        "has no power" => process == Some(ProcessState::PoweredOff),
        "hangs" => focus.view().consumers.iter().any(|one| one.node == node && one.stalled),
        "is cut off" => is_at_a_cut(focus, node),
        _ => return None,
    })
}

/// Returns the node that a badge begins with, such as `Broker #`, and the words after it. `words` has `#` in place of
/// each of the `numbers`.
fn split_node<'a>(words: &'a str, numbers: &[u64], focus: Focus) -> Option<(NodeId, &'a str)> {
    // A system, such as Kafka Connect, goes by its title. Any digits in that must become `#`, as they have in `words`.
    for system in System::ALL {
        let (title, _) = split_numbers(&capitalised(system.title()));
        if let Some(rest) = words.strip_prefix(&format!("{title} ")) {
            return Some((NodeId::System(system), rest));
        }
    }
    let (kind, rest) = words.split_once(" # ")?;
    let number = u8::try_from(numbers[0]).ok();
    let node = match kind {
        "Broker" => broker_called(focus, numbers[0])?.into(),
        "Controller" => NodeId::Controller(number?),
        "Producer" => NodeId::Producer(number?),
        "Consumer" => NodeId::Consumer(number?),
        "Share consumer" => NodeId::ShareConsumer(number?),
        _ => return None,
    };
    Some((node, rest))
}

fn is_at_a_cut(focus: Focus, node: NodeId) -> bool {
    let cuts = focus.view().cuts;
    cuts.iter().any(|cut| cut.from.contains(node) || cut.to.contains(node))
}

/// Checks a badge about the cluster as a whole. `words` has `#` in place of each of the `numbers`.
/// Returns whether the badge is true, or `None` if it is of another kind.
fn of_cluster(words: &str, numbers: &[u64], focus: Focus) -> Option<bool> {
    let brokers = || (1..=focus.setup().brokers).map(NodeId::Broker);
    let down = brokers().filter(|node| !focus.is_running(*node)).count() as u64;
    Some(match (words, numbers) {
        ("The cluster is down", []) => down == brokers().count() as u64,
        ("# brokers are down", &[count]) => {
            // A broker that was stopped, removed or only just added has not failed.
            use ProcessState::{Crashed, DiskLost, Paused, PoweredOff};
            let has_failed =
                |node: &NodeId| matches!(focus.process_state(*node), Crashed | DiskLost | Paused | PoweredOff);
            count == brokers().filter(has_failed).count() as u64
        }
        // The badge counts only the smaller side of a cut, but this counts both sides.
        ("# brokers are cut off", &[count]) => {
            brokers().filter(|node| is_at_a_cut(focus, *node)).count() as u64 >= count
        }
        ("No controller is active", []) => focus.active_controller().is_none(),
        // The simulator models a full disk as one with a throughput of 0.
        ("The disk of broker # is full", &[number]) => {
            let id = broker_called(focus, number)?;
            let brokers = focus.view().brokers;
            brokers
                .iter()
                .any(|broker| broker.id == id && broker.disk_bytes_per_s == Some(0))
        }
        ("Acknowledged records are lost", []) => {
            let ledgers = focus.ledger_by_partition();
            ledgers.iter().any(|ledger| ledger.outcomes.lost > 0)
        }
        ("The region west is down", []) => {
            let west = focus.world().region(Region::West)?;
            west.brokers().all(|broker| !west.is_running(broker.id().into()))
        }
        _ if words.starts_with("The network is cut") => !focus.view().cuts.is_empty(),
        _ => return None,
    })
}

/// Checks a badge about producers or consumers. `words` has `#` in place of each of the `numbers`. Returns whether the
/// badge is true, or `None` if it is of another kind.
fn of_clients(words: &str, numbers: &[u64], evidence: &Evidence, focus: Focus) -> Option<bool> {
    let group = focus.group().name();
    // A consumer that is closing reads nothing any more.
    let is_running = |number: u8| focus.process_state(NodeId::Consumer(number)) == ProcessState::Running;
    let failing = &evidence.unfinished;
    Some(match (words, numbers) {
        ("Writes wait", []) => {
            let mut oldest = evidence.unacknowledged.values().filter_map(|sends| sends.front());
            oldest.any(|sent_us| sent_us + WAITS_US < focus.now())
        }
        ("Records could not be sent", []) => evidence.has_failed_sends,
        ("Producer # is blocked in send()" | "# producers are blocked in send()", _) => evidence.has_blocked_sends,
        ("The service that the consumers call is down", []) => focus.is_sink_down(),
        (
            "A failing record blocks P#"
            | "A failing record blocks its key in P#"
            | "A failing record blocks the commits of P#",
            &[index],
        ) => evidence.is_blocked(focus, index as u16),
        ("Failing records block # partitions", &[count]) => {
            // A record blocks if it keeps failing, or if its write to a retry topic or the DLQ does.
            (failing.len() + focus.failed_retry_writes().len()) as u64 >= count
        }
        ("No consumer is running", []) => {
            // Another application can use the same group id for another topic.
            let mut numbers = focus.consumers_of(group).map(|(number, _)| number);
            !numbers.any(|number| is_running(number) && focus.shows(NodeId::Consumer(number)))
        }
        ("# consumers do not read their partitions", &[count]) => {
            let consumers = focus.view().consumers;
            let idle = consumers
                .iter()
                .filter(|one| one.stalled || !focus.is_running(one.node));
            idle.count() as u64 >= count
        }
        ("The group is still rebalancing", []) => focus.history().is_some_and(GroupHistory::is_rebalancing),
        // The engine's count is trusted here, because `screen-matches-logs` compares it with the logs.
        ("A failed record is lost" | "# failed records are lost", _) => {
            focus.lost_in_retry() == numbers.first().copied().unwrap_or(1)
        }
        ("No consumer reads the retries", []) => {
            let mut groups = focus
                .group()
                .side_roles()
                .into_iter()
                .map(|role| focus.group().name_for(role));
            groups.any(|group| {
                // A consumer reads only once it knows where to start.
                let mut running = focus.consumers_of(&group).filter(|(number, _)| is_running(*number));
                !running
                    .any(|(_, consumer)| consumer.owned().len() > 0 && consumer.owned().all(|owned| owned.has_position))
            })
        }
        // `he user` matches both `The user` and `the user`.
        _ if words.ends_with(" cannot authenticate") || words.contains("he user ") => evidence.has_refused_clients,
        _ if words.contains(", and blocks ") => !focus.failed_retry_writes().is_empty(),
        _ if words.starts_with("A failing record blocks ") => {
            // The badge ends with the partition's name, in which numbers are `#` too.
            let is_named = |id: PartitionId| {
                let (name, _) = split_numbers(&focus.names().partition(id));
                words.ends_with(&name)
            };
            failing.iter().any(|(partition, _)| is_named(*partition))
        }
        _ => return None,
    })
}

//! The facts that each headline about a changed setting needs.

use super::evidence::{Evidence, partitions};
use super::sentence::split_numbers;
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::NodeId;
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Focus};
use partitura_format::{grouped, time_exact};

/// Returns whether the headline `text` is true, or `None` if it is not about `command`.
pub(super) fn holds(text: &str, command: &Command, evidence: &Evidence, focus: Focus) -> Option<bool> {
    let setup = focus.desired_setup(focus.group);
    let application = &setup.groups[focus.group].application;
    let limits = &focus.topic().workload.limits;
    if let (Command::SendLimits(_), Some(rest)) = (command, text.strip_prefix("A producer sends the key ")) {
        let [limit] = &limits[..] else { return Some(false) };
        let most = grouped(limit.per_second.into());
        return Some(
            rest == format!(
                "{} at most {most} times a second, and holds back the rest",
                limit.subject
            ),
        );
    }
    if let (Command::RedeployConsumers(_), Some(fate)) =
        (command, text.strip_prefix("From now on, a record that fails is "))
    {
        let (way, backoff) = fate.split_once(", first after ").unzip();
        let policy = match way.unwrap_or(fate) {
            "skipped" => FailurePolicy::Skip,
            "retried without end" => FailurePolicy::Stop,
            "retried in its partition" => FailurePolicy::InPlace,
            "retried in a retry topic" => FailurePolicy::RetryTopics,
            _ => return None,
        };
        let first = application.delays.after(1).map(time_exact);
        return Some(application.policy == policy && (backoff.is_none() || backoff == first.as_deref()));
    }

    let (words, numbers) = split_numbers(text);
    // One and several have the same facts.
    let words = words
        .replace("records a", "record a")
        .replace("# keys", "# key")
        .replace("# replicas", "# replica");
    let count = partitions(focus).count() as u64;
    // The producers that run may still be closing.
    let acks = || match command {
        Command::RedeployProducers(fields) => fields
            .0
            .first()
            .and_then(|(_, value)| value.clone())
            .unwrap_or_default(),
        _ => String::new(),
    };
    let min_isr = || Setting::MIN_INSYNC_REPLICAS.read_of(Some(focus.topic.0), focus.setup());
    // `None` unless the node is the consumer with that number, and is down.
    let is_member = |node: NodeId, number: u64| {
        let (_, group) = focus.group_named(focus.group().name())?;
        let is_meant = node == NodeId::Consumer(number as u8) && !focus.is_alive(node);
        is_meant.then(|| group.members().any(|(member, ..)| member == node))
    };
    Some(match (command, &*words, &numbers[..]) {
        (Command::Rate(_), "The stream of records has stopped", []) => focus.rate() == 0,
        (Command::Weights(_), "The topic now gets # record a second, with # key", &[rate, keys]) => {
            (rate, keys) == (focus.rate().into(), focus.keys().len() as u64)
        }
        (Command::Key(_), "Without a key, records go to any partition, and can overtake each other", []) => {
            *focus.key_rule() == KeyRule::None
        }
        (Command::SendLimits(_), "No key is throttled any more", []) => limits.is_empty(),
        (Command::SendLimits(_), "The producers throttle # key, and hold back the rest", &[keys]) => {
            limits.len() as u64 == keys
        }
        (Command::AddPartitions(_), "The topic has # partitions, but its producer does not know that yet", &[all]) => {
            all == count && u64::from(focus.view().routing.partitions) < count
        }
        (Command::AddPartitions(_), "Hash mod # sends # of # key to another partition", &[all, moved, keys]) => {
            let home = |key, count: usize| partition_for_key(focus.dictionary().key_text(key).as_bytes(), count as u32);
            let moves = |key: &&_| home(**key, evidence.before.leaders.len().max(1)) != home(**key, all as usize);
            (all, keys) == (count, focus.keys().len() as u64)
                && focus.keys().iter().filter(moves).count() as u64 == moved
        }
        (Command::Reassign { partition, replicas }, "P# is to have # replica", &[index, all]) => {
            (index, all) == ((*partition).into(), replicas.len() as u64)
        }
        (Command::Reassign { .. }, "P# has # replica", &[index, all]) => {
            let id = partitions(focus).nth(index as usize)?;
            focus.authoritative_image().partitions[&id].replicas.len() as u64 == all
        }
        (Command::Send { value, .. }, "A record was sent for which the service fails twice", []) => {
            Setting::FAILURE_TIMES
                .read_of(Some(focus.group.0), focus.setup())
                .contains(&format!("{value}:2"))
        }
        (Command::RedeployProducers(_), "With acks=#, the producer waits for no broker", [0]) => acks() == "0",
        (Command::RedeployProducers(_), "With acks=#, the producer waits only for the leader", [1]) => acks() == "1",
        (Command::RedeployProducers(_), "With acks=all, the producer waits for each replica in the ISR", []) => {
            acks() == "all"
        }
        (Command::RedeployConsumers(_), "Each consumer can now process about # record a second", &[speed]) => {
            (1e6 / application.processing_us as f64 - speed as f64).abs() <= 0.5
        }
        (Command::MinInsyncReplicas(_), "The topic now needs # replica in sync for acks=all", &[needed]) => {
            min_isr() == needed.to_string()
        }
        (
            Command::MinInsyncReplicas(_),
            "The topic now needs # replica in sync, but __consumer_offsets still needs #",
            &[needed, other],
        ) => min_isr() == needed.to_string() && needed < other && other == u64::from(setup.broker.min_insync_replicas),
        (
            Command::Cut { .. } | Command::Send { .. },
            "The broker is cut off from the others, and is about to crash",
            [],
        ) => true,
        (
            Command::Process { node, .. },
            "Consumer # crashed, but stays in its group until its session runs out",
            &[number],
        ) => is_member(*node, number)?,
        (Command::Process { node, .. }, "Consumer # crashed, so its group goes on without it", &[number]) => {
            !is_member(*node, number)?
        }
        _ => return None,
    })
}

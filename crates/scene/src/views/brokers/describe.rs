//! The picture in words, for screen readers.

use super::label::{grouped, seconds};
use super::layout::Captions;
use super::metrics::metrics;
use super::rows::{is_hot, percent};
use super::strip::producers;
use super::warmth::{Warmth, load};
use super::{consumer_box as consumers, drains};
use crate::alerts::Lamp;
use crate::process::ProcessStatus;
use partitura_engine::observe::{BrokerView, ClusterView, Drains, PartitionView};
use partitura_engine::sim::ProcessState;
use partitura_run::format::{counted, time_left};

/// Up to this many rows, all are described; beyond, only the unusual ones.
const ROWS_IN_WORDS: usize = 8;

/// Describes a moment of the run in a few sentences.
pub fn describe(view: &ClusterView, captions: &Captions) -> String {
    let mut said = vec![format!(
        "At {}.{:03} seconds: {} on {}.",
        view.now_us / 1_000_000,
        view.now_us / 1_000 % 1_000,
        counted(view.partitions.len() as u64, "partition"),
        counted(view.brokers.len() as u64, "broker"),
    )];
    said.extend(captions.troubles.description());
    said.extend(captions.rolling.iter().map(|rolling| rolling.sentence(view)));
    said.extend(captions.lamps.iter().filter_map(Lamp::sentence));
    for broker in &view.brokers {
        let status = ProcessStatus::from_broker(broker, view);
        if let Some(word) = status.notice().filter(|_| status != ProcessStatus::Fenced) {
            said.push(format!("Broker {}: {word}.", view.broker_ids.of(broker.id)));
        }
    }
    said.extend(view.brokers.iter().filter_map(|broker| hot_broker(broker, view)));
    if view.active_controller.is_none() && !view.controllers.is_empty() {
        said.push("No active controller: no new leaders.".to_owned());
    }
    let fenced = view
        .brokers
        .iter()
        .filter(|broker| !broker.unfenced && broker.process != ProcessState::Removed);
    let fenced: Vec<String> = fenced.map(|broker| view.broker_ids.of(broker.id).to_string()).collect();
    if !fenced.is_empty() {
        said.push(format!("Fenced: broker {}.", fenced.join(", ")));
    }
    let rows = view.partitions.len();
    let all = rows <= ROWS_IN_WORDS;
    said.extend(
        view.partitions
            .iter()
            .filter(|partition| all || is_unusual(partition, rows))
            .map(|p| row(p, rows, view)),
    );
    let (idle, owners): (Vec<_>, Vec<_>) = view.consumers.iter().partition(|consumer| consumer.owned.is_empty());
    said.extend(owners.iter().map(|consumer| {
        let (number, owns) = (consumers::number(consumer), consumers::owns(consumer));
        let owned = consumer
            .owned
            .iter()
            .filter_map(|owned| captions.drain(owned.partition));
        let gone = match drains::last(owned.map(|drain| drain.when)) {
            Drains::In(us) => format!(", catches up in {}", time_left(us)),
            _ => String::new(),
        };
        let warmth = Warmth::from_permille(consumer.heat_permille);
        let asked = if warmth.is_hot() {
            format!(", load {}", load(consumer.heat_permille))
        } else {
            String::new()
        };
        format!("Consumer {number} {owns}, lag {}{gone}{asked}.", grouped(consumer.lag))
    }));
    said.extend(captions.drains.iter().filter_map(|drain| match drain.when {
        Drains::Never(_) => Some(format!("P{}: {}.", drain.partition, drains::said(drain))),
        _ => None,
    }));
    if !idle.is_empty() {
        let numbers: Vec<String> = idle
            .iter()
            .map(|consumer| consumers::number(consumer).to_string())
            .collect();
        said.push(format!("Without a partition: consumer {}.", numbers.join(", ")));
    }
    if view.consumers.is_empty() {
        said.push("No consumer.".to_owned());
    }
    let troubles = producers(view);
    if !troubles.is_empty() {
        said.push(format!("Producers: {}.", troubles.join(", ")));
    }
    said.join(" ")
}

/// Describes a broker that is near its capacity or above it.
fn hot_broker(broker: &BrokerView, view: &ClusterView) -> Option<String> {
    if !Warmth::from_permille(broker.heat_permille).is_hot() {
        return None;
    }
    let mut text = format!(
        "Broker {}: load {}",
        view.broker_ids.of(broker.id),
        load(broker.heat_permille)
    );
    if broker.queue_us >= 50_000 {
        text += &format!(", new writes wait {}", seconds(broker.queue_us));
    }
    text.push('.');
    Some(text)
}

fn is_unusual(partition: &PartitionView, rows: usize) -> bool {
    partition.leader.is_none()
        || partition.isr.len() < partition.replicas.len()
        || is_hot(partition, rows)
        || partition.unavailable_since_us.is_some()
}

fn row(partition: &PartitionView, rows: usize, view: &ClusterView) -> String {
    let leader = match partition.leader {
        Some(broker) => format!(
            "led by broker {} in epoch {}",
            view.broker_ids.of(broker),
            partition.leader_epoch
        ),
        None => "without a leader".to_owned(),
    };
    let counted: String = metrics(partition)
        .iter()
        .map(|m| format!(", {}", m.meaning()))
        .collect();
    let mut group = String::new();
    if let Some(committed) = partition.committed {
        group = format!(", committed up to {}", grouped(committed));
    }
    if let Some(position) = partition.position {
        group += &format!(", processed up to {}", grouped(position));
    }
    format!(
        "P{}: {leader}, {} of {} in sync, {} of the records{}{counted}{group}.",
        partition.index,
        partition.isr.len(),
        partition.replicas.len(),
        percent(partition.share_permille),
        match (is_hot(partition, rows), partition.heat_permille) {
            (true, asked @ Some(_)) => format!(", hot: load {}", load(asked)),
            (true, None) => ", hot".to_owned(),
            (false, _) => String::new(),
        },
    )
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    #[test]
    fn all_of_a_few_rows_are_described() {
        let view = sample::view(2, 2, 1, 2);
        assert_eq!(
            describe(&view, &Captions::default()),
            "At 12.350 seconds: 2 partitions on 2 brokers. P0: led by broker 1 in epoch 2, 2 of 2 in sync, 37\u{a0}% \
             of the records, committed up to 34, processed up to 36. P1: led by broker 2 in epoch 3, 2 of 2 in sync, \
             63\u{a0}% of the records, committed up to 51, processed up to 53. Consumer 1 owns P0 P1, lag 412."
        );
    }

    #[test]
    fn only_unusual_ones_of_many_rows_are_described() {
        let mut view = sample::view(40, 3, 0, 3);
        view.partitions[7].leader = None;
        let said = describe(&view, &Captions::default());
        assert!(
            said.contains(
                "Fenced: broker 3. P7: without a leader, 3 of 3 in sync, <1\u{a0}% of the records, \
                           committed up to 153, processed up to 155. P39:"
            ),
            "{said}"
        );
        assert!(
            said.ends_with(", hot, committed up to 697, processed up to 699. No consumer."),
            "{said}"
        );
    }

    #[test]
    fn hot_brokers_and_lags_that_never_drain_are_described() {
        let mut view = sample::heated(sample::view(2, 2, 1, 2));
        view.brokers[1].queue_us = 1_240_000;
        let captions = Captions {
            drains: sample::drains(&view),
            ..Captions::default()
        };
        let said = describe(&view, &captions).replace('\u{a0}', " ");
        assert!(said.contains("Broker 2: load 140 %, new writes wait 1.2 s."), "{said}");
        assert!(
            said.contains("63 % of the records, hot: load 140 %, committed up to 51,"),
            "{said}"
        );
        assert!(
            said.contains("P1: lag 412, never catches up: its consumer is no faster than the producers."),
            "{said}"
        );
        assert!(said.contains("lag 412, load 140 %."), "{said}");
    }
}

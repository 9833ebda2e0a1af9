//! Symptoms of records that the application could not process: they block others, wait too long, or are lost.

use super::blockage::{backlog, partition_name};
use super::{Observed, Severity, Symptom, SymptomKind, records_wait};
use crate::derived::projections::failed_records::BlockedScope;
use partitura_engine::apps::application::{ConsumerRole, Destination};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{ErrorCode, Micros, NodeId, PartitionId};

use partitura_format::counted;

/// How long a record must keep failing before it counts as blocking.
const BLOCKS_AFTER_US: Micros = 500_000;

pub(super) fn find(observed: &Observed, list: &mut Vec<Symptom>) {
    if observed.focus.reads().retries.failed_attempts == 0 {
        return;
    }
    blocked_partitions(observed, list);
    overdue_retries(observed, list);
    list.extend(lost_after_failure(observed));
    list.extend(never_processed(observed));
}

/// Adds one symptom for each blocked partition of the topic and its retry topics.
fn blocked_partitions(observed: &Observed, list: &mut Vec<Symptom>) {
    let Observed { focus, view, .. } = *observed;
    let mut reported = Vec::new();
    // `behind` is the number of records that wait behind the blocking one.
    let mut report = |partition: PartitionId, node: NodeId, mut sentence: String, behind: u64| {
        if reported.contains(&partition) {
            return;
        }
        reported.push(partition);
        if behind > 0 {
            sentence += &format!(": {} behind it", records_wait(behind));
        }
        // A partition of a retry topic is not marked in the picture of the topic.
        let index = (Some(partition.topic) == focus.topic_id()).then_some(partition.index);
        let symptom = Symptom::new(SymptomKind::PartitionBlocked, Severity::Fault, &sentence);
        // The size includes the blocking record.
        list.push(symptom.in_partitions(index).at_nodes([node]).with_size(behind + 1));
    };

    // Failed records that cannot be forwarded to a retry topic or the DLQ.
    for (node, write) in focus.failed_retry_writes() {
        let what = match write.to {
            Destination::DeadLetters => "a dead letter",
            _ => "a retry record",
        };
        let why = match write.error {
            ErrorCode::MessageTooLarge | ErrorCode::RecordListTooLarge => "is too large",
            _ => "cannot be written",
        };
        let sentence = format!("{what} {why}, and blocks {}", partition_name(focus, write.partition));
        let role = focus
            .consumer_app(node.number())
            .map_or(ConsumerRole::Main, ConsumerApp::role);
        // The backlog includes the failed record itself.
        let behind = backlog(focus, view, role, write.partition).saturating_sub(1);
        report(write.partition, node, sentence, behind);
    }

    // Records that keep failing in their consumer. A short failure is not reported.
    for blockage in &observed.blockages {
        let name = &blockage.partition_name;
        let sentence = match blockage.scope {
            BlockedScope::Consumer | BlockedScope::Partition(_) => format!("a failing record blocks {name}"),
            BlockedScope::Key(..) => format!("a failing record blocks its key in {name}"),
            BlockedScope::Commit => format!("a failing record blocks the commits of {name}"),
        };
        if view.now_us >= blockage.record.since_us + BLOCKS_AFTER_US {
            report(
                blockage.record.partition,
                blockage.record.node,
                sentence,
                blockage.behind,
            );
        }
    }
}

/// Adds a symptom for each retry topic whose records are past their due time. It is a fault if no one reads the topic.
fn overdue_retries(observed: &Observed, list: &mut Vec<Symptom>) {
    for overdue in observed.focus.retry_logs().overdue() {
        // `has_consumers` can miss the consumer of a partition without a leader, so `is_read` asks the consumers, too.
        let (severity, problem) = if overdue.has_consumers || is_read(observed, &overdue.topic) {
            (Severity::Warning, "retries are overdue")
        } else {
            (Severity::Fault, "no consumer reads the retries")
        };
        let sentence = format!("{problem}: {} in {}", records_wait(overdue.records), overdue.topic);
        list.push(
            Symptom::new(SymptomKind::RetriesOverdue, severity, &sentence)
                .in_group()
                .with_size(overdue.records),
        );
    }
}

/// Whether a running consumer has a position in this topic. The logs cannot tell while a partition has lost its leader.
fn is_read(observed: &Observed, topic: &str) -> bool {
    let focus = observed.focus;
    let is_in_topic = |partition: PartitionId| focus.names().topic(partition.topic) == topic;
    focus.group().side_roles().into_iter().any(|role| {
        let group = focus.group().name_for(role);
        let consumers = focus.consumers_of(&group);
        let running = consumers.filter(|(number, _)| focus.is_running(NodeId::Consumer(*number)));
        let mut owned = running.flat_map(|(_, consumer)| consumer.owned());
        owned.any(|owned| owned.has_position && is_in_topic(owned.partition))
    })
}

fn lost_after_failure(observed: &Observed) -> Option<Symptom> {
    let lost = observed.focus.lost_in_retry();
    let sentence = match lost {
        0 => return None,
        1 => "a failed record is lost: no retry topic or DLQ has it".to_owned(),
        _ => format!(
            "{} are lost: no retry topic or DLQ has them",
            counted(lost, "failed record")
        ),
    };
    Some(Symptom::new(SymptomKind::LostAfterFailure, Severity::Fault, &sentence).with_size(lost))
}

fn never_processed(observed: &Observed) -> Option<Symptom> {
    let records = observed.focus.reads().retries.skipped + observed.focus.effects().lost;
    if records == 0 {
        return None;
    }
    let sentence = format!("the group has skipped {}", counted(records, "record"));
    Some(Symptom::new(SymptomKind::RecordsSkipped, Severity::Warning, &sentence).with_size(records))
}

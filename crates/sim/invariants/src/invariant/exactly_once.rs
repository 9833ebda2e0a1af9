//! Helpers for the two exactly-once invariants: when the guarantee applies, and how results are matched to input
//! records.

use crate::history::History;
use crate::history::transactions::TransactionPart;
use crate::{CheckContext, PartitionHistory, Waiver};
use partitura_engine::apps::application::StreamOperation;
use partitura_engine::base::{KeyId, PartitionId, TopicIndex};
use partitura_engine::log::LogEntry;
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;

/// The subject and sequence number that identify a record. An input record and its result have the same ones, once the
/// name of the source is removed from the result's subject.
pub(crate) type RecordId = (KeyId, u32);

/// Whether the group must write exactly one result for each record: it uses `exactly_once_v2` and is stateless. The
/// results of a stateful application are not numbered like its input, so they are counted at the end of the storm.
pub(super) fn is_promised(focus: Focus) -> bool {
    let application = &focus.group().application;
    application.has_transactions() && !application.stream.is_stateful()
}

/// Whether the application must receive the records of this batch: each of its deployments so far would.
pub(crate) fn is_input(entry: &LogEntry, history: &PartitionHistory, focus: Focus) -> bool {
    let mut deployed = focus.group_so_far();
    deployed.all(|group| receives(group, entry, history, focus))
}

/// Whether any deployment of the application so far would receive the records of this batch.
pub(crate) fn may_be_input(entry: &LogEntry, history: &PartitionHistory, focus: Focus) -> bool {
    let mut deployed = focus.group_so_far();
    deployed.any(|group| receives(group, entry, history, focus))
}

/// An aborted batch only reaches a `read_uncommitted` group, and never its retry consumers.
fn receives(group: &GroupSetup, entry: &LogEntry, history: &PartitionHistory, focus: Focus) -> bool {
    let reads_all = !group.reads_committed() && history.topic() == focus.topic().name;
    reads_all || !history.removal().is_aborted(entry)
}

/// Returns the input records from the topic of `focus` whose results the group has written in this batch. `output` is
/// the index of the batch's topic in the setup.
pub(crate) fn results_of<'a>(
    entry: &'a LogEntry,
    output: TopicIndex,
    focus: Focus<'a>,
) -> impl Iterator<Item = RecordId> {
    let is_written_by_group = focus.application_of(entry.batch.producer) == Some(focus.group);
    // If `output` also has records from elsewhere, the subject of a result is that of its input, tagged with a `source`
    // name. Keep only the results with this tag, and remove it.
    let source = focus.setup().source_name(focus.group, focus.topic, output);
    let records = entry.batch.records().iter();
    let texts = focus.world().dictionary();
    records.filter(move |_| is_written_by_group).filter_map(move |record| {
        let subject = match &source {
            Some(source) => {
                let (untagged, _) = texts.source_of(record.subject).filter(|(_, tag)| tag == source)?;
                untagged
            }
            None => record.subject,
        };
        Some((subject, record.sequence))
    })
}

/// Returns the group's results among the batches that a transaction wrote to one partition, each with the index of its
/// output topic.
pub(super) fn results_in(part: &TransactionPart, context: &CheckContext, focus: Focus) -> Vec<(TopicIndex, RecordId)> {
    let setup = focus.setup();
    let topic = context.history.partition(part.partition);
    let mut outputs = setup.outputs_of(focus.group);
    let Some(output) = outputs.find(|output| topic.is_some_and(|topic| topic.topic() == setup.topics[*output].name))
    else {
        return Vec::new();
    };
    let results = part.batches.iter().flat_map(|entry| results_of(entry, output, focus));
    results.map(|record| (output, record)).collect()
}

/// Returns the waiver, if any, under which the records of this input partition need not have exactly one result each.
/// It applies if that partition, a partition of its results, or the log of the group or transaction coordinator has
/// lost records. With `transaction.version` 1, it also applies after a late request of one of the group's producers.
/// The group's retry and dead-letter topics count in the same way.
pub(crate) fn waiver(input: PartitionId, history: &History, focus: Focus) -> Option<Waiver> {
    let setup = focus.setup();
    let group = focus.group();
    // Without a stream operation, retry topics or a DLQ, a result goes to the partition with its input's index, so only
    // that one matters. Otherwise, or if it is tagged with a source name, it is hashed and can go to any partition.
    let keeps_index =
        group.application.stream.operation == StreamOperation::None && !group.application.forwards_records();
    let output_waiver = |output: TopicIndex| {
        let partitions = || history.topic(&setup.topics[output].name);
        let is_hashed = !keeps_index || setup.source_name(focus.group, focus.topic, output).is_some();
        let index = usize::from(input.index) % partitions().count().max(1);
        let mut targets = partitions().filter(|(id, _)| is_hashed || usize::from(id.index) == index);
        targets.find_map(|(_, partition)| partition.loss())
    };
    let side_topic_waiver = |role| {
        let topic = focus.topic_for(role);
        let of_topic = history.topic(&topic).find_map(|(_, own)| own.transaction_waiver());
        of_topic.or_else(|| history.commit_waiver(&group.name_for(role), focus.world()))
    };
    history
        .transaction_waiver(input)
        .or_else(|| setup.outputs_of(focus.group).find_map(output_waiver))
        .or_else(|| history.commit_waiver(group.name(), focus.world()))
        .or_else(|| group.side_roles().into_iter().find_map(side_topic_waiver))
}

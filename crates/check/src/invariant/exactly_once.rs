//! What both halves of exactly-once have in common: where it is promised, and what a result is.

use crate::checker::reads_committed;
use crate::history::transactions::Part;
use crate::{Moment, PartitionHistory, Waiver};
use partitura_engine::apps::application::{Guarantee, Operation};
use partitura_engine::base::{KeyId, PartitionId};
use partitura_engine::log::LogEntry;
use partitura_engine::sim::Focus;

/// An input record and its result have the same subject and sequence.
pub(super) type RecordId = (KeyId, u32);

/// Whether the group writes one result for each record, with `exactly_once_v2`. The results of an application with a
/// state are not numbered like its input. The end of a storm counts those.
pub(super) fn is_promised(focus: Focus) -> bool {
    let application = &focus.group().application;
    application.guarantee == Guarantee::ExactlyOnce
        && !application.output_topic.is_empty()
        && !application.stream.is_stateful()
}

/// Whether the application gets the records of this batch.
pub(super) fn is_input(entry: &LogEntry, history: &PartitionHistory, focus: Focus) -> bool {
    !reads_committed(focus.group()) || !history.removal().is_aborted(entry)
}

/// The group's results in the part of a transaction.
pub(super) fn results_in<'a>(
    part: &'a Part,
    moment: &Moment,
    focus: Focus,
) -> impl Iterator<Item = RecordId> + use<'a> {
    let topic = moment.history.partition(part.partition).map(PartitionHistory::topic);
    let is_output = topic == Some(&focus.group().application.output_topic);
    let batches = part.batches.iter().filter(move |_| is_output);
    let records = batches.flat_map(|entry| entry.batch.records());
    records.map(|record| (record.subject, record.sequence))
}

/// Why the records of this input partition need not have one result each: that partition, the partition of its results,
/// or the log of one of the group's two coordinators has lost records. With `transaction.version` 1, also a late
/// request of one of the group's producers.
pub(super) fn waiver(input: PartitionId, moment: &Moment, focus: Focus) -> Option<Waiver> {
    let (history, application) = (moment.history, &focus.group().application);
    let outputs = || history.topic(&application.output_topic);
    let count = outputs().count().max(1);
    let gets_results = |index: u16| {
        application.stream.operation != Operation::None || usize::from(index) == usize::from(input.index) % count
    };
    let mut outputs = outputs().filter(|(id, _)| gets_results(id.index));
    history
        .transaction_waiver(input)
        .or_else(|| outputs.find_map(|(_, output)| output.loss()))
        .or_else(|| history.commit_waiver(focus.group().name(), moment.world))
}

//! What both halves of exactly-once have in common: where it is promised, and what a result is.

use crate::history::History;
use crate::history::transactions::Part;
use crate::{Moment, PartitionHistory, Waiver};
use partitura_engine::apps::application::Operation;
use partitura_engine::base::{KeyId, PartitionId};
use partitura_engine::log::LogEntry;
use partitura_engine::sim::Focus;

/// An input record and its result have the same subject and sequence, apart from the name of the result's source.
pub(crate) type RecordId = (KeyId, u32);

/// Whether the group writes one result for each record, with `exactly_once_v2`. The results of an application with a
/// state are not numbered like its input. The end of a storm counts those.
pub(super) fn is_promised(focus: Focus) -> bool {
    let application = &focus.group().application;
    application.has_transactions() && !application.stream.is_stateful()
}

/// Whether the application gets the records of this batch. Its retry consumers get no aborted ones.
pub(crate) fn is_input(entry: &LogEntry, history: &PartitionHistory, focus: Focus) -> bool {
    let reads_all = !focus.group().reads_committed() && history.topic() == focus.topic().name;
    reads_all || !history.removal().is_aborted(entry)
}

/// The records of the focused topic whose results the group has written in this batch of the topic `output`.
pub(crate) fn results_of<'a>(entry: &'a LogEntry, output: usize, focus: Focus<'a>) -> impl Iterator<Item = RecordId> {
    let is_own = focus.application_of(entry.batch.producer) == Some(focus.group);
    let source = focus.setup().source_name(focus.group, focus.topic, output);
    let (records, texts) = (entry.batch.records().iter(), focus.world().dictionary());
    records.filter(move |_| is_own).filter_map(move |record| {
        let subject = match &source {
            Some(source) => texts.source_of(record.subject).filter(|(_, own)| own == source)?.0,
            None => record.subject,
        };
        Some((subject, record.sequence))
    })
}

/// The group's results in the part of a transaction, each with the index of its topic.
pub(super) fn results_in(part: &Part, moment: &Moment, focus: Focus) -> Vec<(usize, RecordId)> {
    let (setup, topic) = (focus.setup(), moment.history.partition(part.partition));
    let mut outputs = setup.outputs_of(focus.group);
    let Some(output) = outputs.find(|output| topic.is_some_and(|topic| topic.topic() == setup.topics[*output].name))
    else {
        return Vec::new();
    };
    let results = part.batches.iter().flat_map(|entry| results_of(entry, output, focus));
    results.map(|record| (output, record)).collect()
}

/// Why the records of this input partition need not have one result each: that partition, a partition of its results,
/// or the log of one of the group's two coordinators has lost records. With `transaction.version` 1, also a late
/// request of one of the group's producers. The same counts for its retries and dead letters.
pub(crate) fn waiver(input: PartitionId, history: &History, focus: Focus) -> Option<Waiver> {
    let (setup, group) = (focus.setup(), focus.group());
    let keeps_index = group.application.stream.operation == Operation::None && !group.application.sends_on();
    let of_output = |output: usize| {
        let partitions = || history.topic(&setup.topics[output].name);
        let is_hashed = !keeps_index || setup.source_name(focus.group, focus.topic, output).is_some();
        let index = usize::from(input.index) % partitions().count().max(1);
        let mut own = partitions().filter(|(id, _)| is_hashed || usize::from(id.index) == index);
        own.find_map(|(_, output)| output.loss())
    };
    let of_role = |role| {
        let topic = focus.topic_for(role);
        let of_topic = history.topic(&topic).find_map(|(_, own)| own.transaction_waiver());
        of_topic.or_else(|| history.commit_waiver(&group.name_for(role), focus.world()))
    };
    history
        .transaction_waiver(input)
        .or_else(|| setup.outputs_of(focus.group).find_map(of_output))
        .or_else(|| history.commit_waiver(group.name(), focus.world()))
        .or_else(|| group.side_roles().into_iter().find_map(of_role))
}

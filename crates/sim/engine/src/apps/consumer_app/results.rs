//! Routes a result to each topic of `output.topic`: chooses its partition there, and the name of its source.

use super::ConsumerApp;
use crate::apps::ctx::AppCtx;
use crate::base::murmur2::to_positive;
use crate::base::{Dictionary, NodeId, PartitionId};
use crate::local_call::{Destination, LocalCall, Partitioning, RelayedRecord};
use crate::log::{Record, Timestamp};
use std::sync::Arc;

/// A topic that an application writes its results to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutputTopic {
    /// For each topic of `group.topics`, the source name that distinguishes its results from other records in the
    /// output topic. `None` if there are no others.
    pub sources: Vec<Option<Arc<str>>>,
    /// The application's initial number of tasks, if a merge reads the output topic.
    pub merged_tasks: Option<u16>,
}

impl OutputTopic {
    /// Returns the partitioning of a result, and the name of its source, if this topic has several writers whose
    /// records must be told apart. `input` is the index of the topic that the result came from, and `usual` is the
    /// default partitioning.
    fn route(
        &self,
        (input, usual): (usize, Partitioning),
        record: &Record,
        dictionary: &Dictionary,
    ) -> (Partitioning, Option<Arc<str>>) {
        let source = self.sources.get(input).cloned().flatten();
        match (self.merged_tasks, usual) {
            // A later merge adds up the counts that `tasks` tasks write here. As in the repartition topic of
            // `KTable.groupBy`, all counts of a subject go to one partition: that of the `plain` subject, without salt.
            (Some(tasks), Partitioning::Index(task)) => {
                // A key is usually counted by the task that it hashes to. Another partitioner, or more partitions,
                // bring it to a second task. That count gets its own source name, so the merge adds it instead of
                // replacing the first.
                let usual_task = to_positive(dictionary.key_hash(record.subject)) % u32::from(tasks);
                let source = if usual_task == u32::from(task) {
                    source
                } else if let Some(source) = source {
                    Some(format!("{source}/P{task}").into())
                } else {
                    Some(format!("P{task}").into())
                };
                (Partitioning::ByHashOf(dictionary.plain(record.subject)), source)
            }
            // Only the hash brings the records of a key from several sources into one partition.
            _ if source.is_some() => (Partitioning::ByKey, source),
            _ => (usual, None),
        }
    }
}

impl ConsumerApp {
    /// Sends a result to each output topic. `from` is the input partition that the result comes from.
    pub(super) fn send_result(
        &mut self,
        (from, usual): (PartitionId, Partitioning),
        record: Record,
        timestamp: Option<Timestamp>,
        ctx: &mut AppCtx,
    ) {
        let input = self.consumer.topic_index(from.topic);
        for index in 0..self.config.outputs.len() {
            let route = self.config.outputs[index].route((input, usual), &record, ctx.dictionary());
            self.send_to(index, route, record, timestamp, ctx);
        }
    }

    /// Sends a record to the topic at `index` in `written_topics`.
    pub(super) fn send_to(
        &mut self,
        index: usize,
        (partition, source): (Partitioning, Option<Arc<str>>),
        record: Record,
        timestamp: Option<Timestamp>,
        ctx: &mut AppCtx,
    ) {
        let result = RelayedRecord {
            ticket: self.next_ticket(),
            to: Destination::Output(index as u8),
            partition,
            record,
            headers: None,
            timestamp,
            source,
        };
        // The relay is the producer in this consumer's process.
        let relay = NodeId::Relay(ctx.me().number());
        ctx.hand_over(relay, LocalCall::Send(Box::new(result)));
    }

    /// Returns a new id for the next `send()` of a result, a retry record or a dead letter.
    pub(super) fn next_ticket(&mut self) -> u32 {
        self.state.last_ticket = self.state.last_ticket.wrapping_add(1);
        self.state.last_ticket
    }
}

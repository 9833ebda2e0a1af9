//! The calls of a consumer.

use super::{MS, Program, SECOND};
use partitura_engine::apps::ConsumerCall;
use partitura_engine::apps::consumer_app::PolledRecord;
use partitura_engine::base::{ErrorCode, Micros, NodeId, Offset, PartitionId};
use partitura_engine::command::ProcessFault;
use partitura_engine::local_call::Exception;
use partitura_engine::trace::Fact;
use std::sync::Arc;

const TIMEOUT: Exception = Exception::Of(ErrorCode::RequestTimedOut);

impl Program {
    pub(crate) fn assign(&mut self, client: u8, partitions: Vec<PartitionId>) {
        let topics = &self.world.metadata().topics;
        let mut names: Vec<Arc<str>> = partitions
            .iter()
            .filter_map(|id| Some(topics.get(&id.topic)?.name.clone()))
            .collect();
        names.dedup();
        self.world
            .call_consumer(client, ConsumerCall::Assign(names, partitions));
    }

    /// Polls until there are this many records, or until the time is over.
    pub(crate) fn poll(&mut self, client: u8, wanted: usize, time_us: Micros) -> Result<Vec<PolledRecord>, Exception> {
        self.polling.push(client);
        self.until(time_us, |program| {
            let results = program.app(client).results();
            results.is_none_or(|results| results.records.len() >= wanted || results.thrown.is_some())
        });
        self.stop_polling(client)
    }

    /// Returns the records of all polls since the last time.
    pub(crate) fn stop_polling(&mut self, client: u8) -> Result<Vec<PolledRecord>, Exception> {
        self.polling.retain(|other| *other != client);
        if self.app(client).results().is_none() {
            return Err(self.fatal_error(client));
        }
        self.world.call_consumer(client, ConsumerCall::Return);
        let results = self.results(client);
        results
            .thrown
            .take()
            .map_or(Ok(std::mem::take(&mut results.records)), Err)
    }

    /// The exception of a consumer that the coordinator has refused for good. Its process has ended.
    fn fatal_error(&self, client: u8) -> Exception {
        let own = self
            .world
            .trace()
            .since(0)
            .filter(|event| event.node == NodeId::Consumer(client));
        let mut errors = own.filter_map(|event| match event.fact {
            Fact::CoordinatorRefused { error, .. } => Some(Exception::Of(error)),
            _ => None,
        });
        errors.next_back().unwrap_or(Exception::IllegalState)
    }

    pub(crate) fn position(&mut self, client: u8, partition: PartitionId) -> Result<Offset, Exception> {
        let known = |program: &mut Self| {
            let mut owned = program.consumer(client).owned();
            owned
                .find(|owned| owned.partition == partition && owned.has_position)
                .map(|owned| owned.position)
        };
        if known(self).is_none() {
            let time_us = self.consumer(client).config().default_api_timeout_us;
            self.world.call_consumer(client, ConsumerCall::Position);
            self.until(time_us, |program| {
                known(program).is_some() || program.results(client).thrown.is_some()
            });
            self.stop_polling(client)?;
        }
        known(self).ok_or(TIMEOUT)
    }

    /// `commitSync()`, of the positions if no offsets are given.
    pub(crate) fn commit(&mut self, client: u8, offsets: Option<Vec<(PartitionId, Offset)>>) -> Result<(), Exception> {
        self.world.call_consumer(client, ConsumerCall::Commit(offsets));
        let has_returned = self.until(60 * SECOND, |program| !program.app(client).is_in_call());
        has_returned.then_some(()).ok_or(TIMEOUT)
    }

    /// `committed()`. It asks again while an offset is unstable.
    pub(crate) fn committed(
        &mut self,
        client: u8,
        partitions: &[PartitionId],
        time_us: Micros,
    ) -> Result<Vec<Option<Offset>>, Exception> {
        let end = self.now() + time_us;
        while self.now() < end {
            self.results(client).committed = None;
            self.world.call_consumer(client, ConsumerCall::Committed);
            self.until(100 * MS, |program| program.results(client).committed.is_some());
            match self.results(client).committed.take() {
                Some(answer) if partitions.iter().all(|partition| !answer.unstable.contains(partition)) => {
                    let offset = |wanted: &PartitionId| {
                        answer
                            .offsets
                            .iter()
                            .find(|(of, _)| of == wanted)
                            .map(|(_, committed)| committed.offset)
                    };
                    return Ok(partitions.iter().map(offset).collect());
                }
                _ => self.wait(100 * MS),
            }
        }
        Err(TIMEOUT)
    }

    pub(crate) fn close(&mut self, client: u8) {
        self.fault(NodeId::Consumer(client), ProcessFault::Stop);
        self.wait(50 * MS);
    }
}

//! The client behind `kafka-consumer-groups --reset-offsets` and `--delete` (`ConsumerGroupCommand`,
//! `KafkaAdminClient`).
//!
//! A reset asks the leaders for the offsets of their logs, and commits them for the group. The commit has no
//! generation, so the coordinator accepts it only for a group without members.

use crate::base::{BrokerId, ErrorCode, EventId, GroupId, Micros, NodeId, Offset, PartitionId, ShortMap};
use crate::client::common::{
    Backoff, ClientConfig, ClientKind, CoordinatorLookup, InFlightRequest, Metadata, NetworkClient,
};
use crate::command::Command;
use crate::node::{ClientTimer, Ctx, Input, Timer};
use crate::trace::Fact;
use crate::wire::{
    Api, FindCoordinatorResponse, ListOffsetsRequest, Message, OffsetCommitRequest, OffsetSpec, RequestBody, ResetTo,
    Response, ResponseBody,
};
use std::collections::VecDeque;
use std::sync::Arc;

/// `retry.backoff.ms` of the admin client.
pub(crate) const RETRY_BACKOFF_US: Micros = 100_000;
/// `default.api.timeout.ms` of the admin client.
pub(crate) const API_TIMEOUT_US: Micros = 60_000_000;

/// An admin client that runs one call at a time, like a person at a terminal.
#[derive(Debug, Clone)]
pub(crate) struct AdminClient {
    requests: NetworkClient,
    metadata: Metadata,
    /// The queued calls, of which the first is in progress. Each action of the run adds at most one.
    calls: VecDeque<AdminTask>,
    /// The number of finished calls. Requests are tagged with it, so that late responses to an earlier call are
    /// ignored.
    round: u32,
    /// The time at which the call in progress times out.
    deadline_us: Micros,
    /// The coordinator of the group that the call in progress is about.
    coordinator: CoordinatorLookup,
    /// The offsets that the call in progress will commit: given by the caller, or listed by the partition leaders.
    offsets: ShortMap<PartitionId, Offset>,
    /// The commands of failed calls with their errors, kept until the `World` collects them.
    pub(crate) refused: Vec<(Command, ErrorCode)>,
}

/// The operation that an admin call performs on a consumer group.
#[derive(Debug, Clone)]
pub(crate) enum GroupOperation {
    /// Resets the group's offsets in these topics.
    Reset(Vec<Arc<str>>, ResetTo),
    Commit(Vec<(PartitionId, Offset)>),
    DeleteOffsets(Vec<PartitionId>),
    Delete,
    /// Only looks up the group's coordinator.
    Find,
}

/// An admin call about one consumer group.
#[derive(Debug, Clone)]
pub(crate) struct AdminTask {
    pub(crate) group: GroupId,
    pub(crate) work: GroupOperation,
    pub(crate) command: Command,
    /// The trace event of the command that started the call.
    pub(crate) cause: EventId,
}

impl AdminClient {
    /// A client with Kafka's defaults (`AdminClientConfig`).
    pub(crate) fn new(bootstrap: Arc<[BrokerId]>) -> Self {
        let config = ClientConfig {
            // An admin client reconnects as a consumer does.
            kind: ClientKind::Consumer,
            login: None,
            max_in_flight: 1,
            request_timeout_us: 30_000_000,
            retry: Backoff::new(RETRY_BACKOFF_US, 1_000_000),
            reconnect: Backoff::new(50_000, 1_000_000),
        };
        Self {
            requests: NetworkClient::new(config),
            metadata: Metadata::new(bootstrap),
            calls: VecDeque::new(),
            round: 0,
            deadline_us: 0,
            coordinator: CoordinatorLookup::default(),
            offsets: ShortMap::new(),
            refused: Vec::new(),
        }
    }

    /// Starts a call, or queues it behind the one in progress.
    pub(crate) fn call(&mut self, call: AdminTask, ctx: &mut Ctx) {
        self.calls.push_back(call);
        if self.calls.len() == 1 {
            self.begin(ctx);
            self.advance(ctx);
        }
    }

    /// Whether a call is in progress.
    pub(crate) fn is_busy(&self) -> bool {
        !self.calls.is_empty()
    }

    /// Begins the first call, if there is one.
    fn begin(&mut self, ctx: &mut Ctx) {
        let Some(call) = self.calls.front() else { return };
        ctx.set_cause(call.cause);
        if let GroupOperation::Commit(offsets) = &call.work {
            for &(partition, offset) in offsets {
                self.offsets.insert(partition, offset);
            }
        }
        self.deadline_us = ctx.now() + API_TIMEOUT_US;
        ctx.timer(self.deadline_us, ClientTimer::CallTimeout);
        self.metadata.request_update();
    }

    /// Handles one input.
    #[inline(never)]
    pub(crate) fn on(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            Input::Message { from, message } => match (from, message) {
                (_, Message::Response(response)) => self.on_response(*response, ctx),
                (NodeId::Broker(broker), Message::Accepted(channel)) => {
                    self.requests.accepted(BrokerId(broker), channel);
                }
                (NodeId::Broker(broker), Message::Disconnect(channel)) => {
                    let lost = self.requests.disconnected(BrokerId(broker), channel, ctx);
                    self.on_lost(&lost.unwrap_or_default(), ctx);
                }
                _ => {}
            },
            Input::Timer(Timer::Client(ClientTimer::RequestTimeout)) => {
                let lost = self.requests.close_overdue(ctx);
                self.on_lost(&lost, ctx);
            }
            Input::Timer(Timer::Client(ClientTimer::Reconnect)) => _ = self.requests.on_reconnect_timer(ctx),
            Input::Timer(Timer::Client(ClientTimer::Metadata)) => self.metadata.on_timer(ctx),
            _ => {}
        }
        self.advance(ctx);
    }

    /// Handles a response: stores the metadata, coordinator or offsets that the call in progress needs, or ends the
    /// call with its result.
    fn on_response(&mut self, response: Response, ctx: &mut Ctx) {
        let Some(asked) = self.requests.take(response.correlation) else {
            return;
        };
        match response.body {
            ResponseBody::Metadata(image) => self.metadata.update(image, None),
            // `round` counts the calls. Metadata is useful to any call, but other responses to an earlier one are
            // stale.
            _ if asked.round != self.round => {}
            ResponseBody::FindCoordinator(found) => self.on_coordinator(&found, ctx),
            ResponseBody::ListOffsets(listed) => {
                if listed.partitions.iter().any(|one| one.error != ErrorCode::None) {
                    return self.retry(ctx);
                }
                for one in &listed.partitions {
                    self.offsets.insert(one.partition, one.offset);
                }
            }
            ResponseBody::OffsetCommit(answer) => self.on_result(answer.error, ctx),
            ResponseBody::DeleteGroups(error) | ResponseBody::OffsetDelete(error) => self.on_result(error, ctx),
            _ => {}
        }
    }

    fn on_coordinator(&mut self, found: &FindCoordinatorResponse, ctx: &mut Ctx) {
        if self.coordinator.found(found, ctx).is_none() {
            self.retry(ctx);
        }
    }

    /// Retries the call after a coordinator error, and otherwise finishes it
    /// (`AlterConsumerGroupOffsetsHandler.handleError`, `DeleteGroupsHandler.handleError`).
    fn on_result(&mut self, error: ErrorCode, ctx: &mut Ctx) {
        match error {
            ErrorCode::CoordinatorLoadInProgress | ErrorCode::CoordinatorNotAvailable | ErrorCode::NotCoordinator => {
                self.retry(ctx);
            }
            _ => self.finish(error, ctx),
        }
    }

    fn on_lost(&mut self, lost: &[InFlightRequest], ctx: &mut Ctx) {
        if !lost.is_empty() && !self.calls.is_empty() {
            self.retry(ctx);
        }
    }

    /// Looks for the leaders and the coordinator again, after a backoff.
    fn retry(&mut self, ctx: &mut Ctx) {
        self.metadata.request_update();
        self.coordinator.forget();
        let at = self.coordinator.back_off(&self.requests, ctx);
        ctx.timer(at, ClientTimer::GroupRetry);
    }

    fn advance(&mut self, ctx: &mut Ctx) {
        while let Some(call) = self.calls.front().cloned()
            && let Err(error) = self.send_next(&call, ctx)
        {
            self.finish(error, ctx);
        }
    }

    /// Sends the requests that the call needs next, if they are not in flight: metadata, then the coordinator lookup,
    /// then the operation itself. Returns `Ok` while the call continues, and its result as `Err` once it is over, with
    /// `ErrorCode::None` for success.
    fn send_next(&mut self, call: &AdminTask, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let now = ctx.now();
        if now >= self.deadline_us {
            return Err(ErrorCode::RequestTimedOut);
        }
        self.metadata.refresh(&mut self.requests, ctx);
        if self.metadata.is_update_requested() {
            return Ok(());
        }

        self.coordinator
            .find(&call.group, self.round, &self.metadata, &mut self.requests, ctx);
        let Some(coordinator) = self.coordinator.broker() else {
            return Ok(());
        };

        let body = match &call.work {
            // A reset waits until the offsets of all its partitions are known.
            GroupOperation::Reset(topics, to) if !self.list_offsets(topics, *to, ctx)? => return Ok(()),
            // `commit` takes the lower of each known offset and its second argument. Here the known offsets are log
            // ends, so a requested offset beyond the end is lowered to it, as in `kafka-consumer-groups`.
            GroupOperation::Reset(_, ResetTo::Offset { offset, .. }) => self.commit(&call.group, *offset),
            GroupOperation::Reset(..) | GroupOperation::Commit(_) => self.commit(&call.group, Offset::MAX),
            GroupOperation::DeleteOffsets(partitions) => {
                RequestBody::OffsetDelete(Box::new((call.group.clone(), partitions.clone())))
            }
            GroupOperation::Delete => RequestBody::DeleteGroups(call.group.clone()),
            // The call only had to find the coordinator, so it has succeeded.
            GroupOperation::Find => return Err(ErrorCode::None),
        };
        if !self.requests.has_in_flight(body.api()) && self.requests.can_send_request(coordinator, body.api(), now) {
            self.requests.send(coordinator, self.round, body, ctx);
        }
        Ok(())
    }

    /// Sends ListOffsets to the leaders for the offsets that are still missing. Returns whether all are known, or an
    /// error if a partition has no leader or none of the partitions exists.
    fn list_offsets(&mut self, topics: &[Arc<str>], to: ResetTo, ctx: &mut Ctx) -> Result<bool, ErrorCode> {
        let Some(image) = self.metadata.image() else {
            return Ok(false);
        };
        let (spec, only_index) = match to {
            ResetTo::All(spec) => (spec, None),
            // The end of the log is needed as the upper limit of the requested offset.
            ResetTo::Offset { partition, .. } => (OffsetSpec::Latest, Some(partition)),
        };

        let mut missing: ShortMap<BrokerId, Vec<PartitionId>> = ShortMap::new();
        for (topic, _) in topics.iter().filter_map(|name| image.topic(name)) {
            for (id, state) in image.partitions_of(topic) {
                if only_index.is_none_or(|index| index == id.index) && !self.offsets.contains_key(&id) {
                    let leader = state.leader.ok_or(ErrorCode::LeaderNotAvailable)?;
                    missing.or_default(leader).push(id);
                }
            }
        }
        if missing.is_empty() && self.offsets.is_empty() {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }

        for (leader, partitions) in missing.iter() {
            if self.requests.can_send_request(*leader, Api::ListOffsets, ctx.now()) {
                let isolation = crate::wire::IsolationLevel::ReadUncommitted;
                let body = RequestBody::ListOffsets(ListOffsetsRequest::new(spec, isolation, partitions));
                self.requests.send(*leader, self.round, body, ctx);
            }
        }
        Ok(missing.is_empty())
    }

    /// Builds the request that commits the call's offsets, each limited to `max_offset`.
    fn commit(&self, group: &GroupId, max_offset: Offset) -> RequestBody {
        RequestBody::OffsetCommit(OffsetCommitRequest {
            group: group.clone(),
            member: "".into(),
            instance: None,
            generation: None,
            offsets: self
                .offsets
                .iter()
                .map(|(id, offset)| (*id, max_offset.min(*offset).into()))
                .collect(),
        })
    }

    /// Records the result of the call in progress, and begins the next one.
    fn finish(&mut self, error: ErrorCode, ctx: &mut Ctx) {
        debug_assert!(!self.calls.is_empty(), "only a call in progress can finish");
        let Some(call) = self.calls.pop_front() else { return };
        let partitions = self.offsets.len() as u32;
        // Requests are tagged with the round, so late responses to this call are ignored from now on.
        self.round += 1;
        self.coordinator = CoordinatorLookup::default();
        self.offsets = ShortMap::new();

        match (ctx.dictionary().find_key(&call.group), call.work, error) {
            // Not traced: a group that is not in the dictionary, which no event can name; a successful deletion, which
            // the coordinator traces; and the calls that have no event.
            (None, ..)
            | (_, GroupOperation::Delete, ErrorCode::None)
            | (_, GroupOperation::Find | GroupOperation::DeleteOffsets(_), _) => {}
            (Some(group), _, ErrorCode::None) => _ = ctx.record(Fact::OffsetsReset { group, partitions }),
            (Some(group), GroupOperation::Delete, _) => _ = ctx.record(Fact::GroupDeletionRefused { group, error }),
            (Some(group), ..) => _ = ctx.record(Fact::OffsetResetRefused { group, error }),
        }
        if error != ErrorCode::None {
            self.refused.push((call.command, error));
        }
        self.begin(ctx);
    }
}

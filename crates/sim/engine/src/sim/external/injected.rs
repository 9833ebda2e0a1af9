//! Errors that a test injects into the requests of real clients. The failing part of a request never reaches the
//! broker, so it has no effect.

use super::InjectedErrorReport;
use crate::base::{ErrorCode, NodeId};
use crate::sim::World;
use crate::trace::Fact;
use crate::wire::{Api, ExternalRequest, InjectedError, RefusedPartition, RequestBody, ResponseBody, SocketId};

/// The injected errors to merge into the broker's response to one request.
#[derive(Debug, Clone)]
pub(super) struct InjectedFailure {
    pub(super) correlation: u32,
    /// The API and the error, if the request fails as a whole.
    whole: Option<(Api, ErrorCode)>,
    partitions: Vec<RefusedPartition>,
}

impl InjectedFailure {
    pub(super) fn apply(self, response: &mut ResponseBody) {
        if let Some((api, error)) = self.whole {
            *response = ResponseBody::with_error(api, error);
        }
        self.partitions.into_iter().for_each(|one| response.add_error(one));
    }
}

impl World {
    /// Records an injected error in the trace and for the report. Then sends the `requests` of a real client, and fails
    /// those that the error applies to.
    pub(super) fn send_failing(&mut self, id: SocketId, requests: &[ExternalRequest], injected: &InjectedError) {
        let Some(socket) = self.externals.sockets.get(&id) else {
            return;
        };
        let client = NodeId::External(socket.client);
        let error = injected.error();
        let fact = Fact::ErrorInjected { client, error };
        // The event has no cause, for which 0 stands.
        self.trace.record(self.now, socket.broker.into(), 0, fact);

        let new = InjectedErrorReport {
            request: injected.request.to_string(),
            error: error.name(),
            client_id: self.dictionary.client_id(socket.client).to_string(),
            times: 1,
        };
        // The report lists equal errors once, with their count.
        let mut listed = self.externals.injected.iter_mut();
        match listed.find(|one| (&one.request, one.error, &one.client_id) == (&new.request, new.error, &new.client_id))
        {
            Some(same) => same.times += 1,
            None => self.externals.injected.push(new),
        }

        for request in requests {
            let fails = injected.is_for(request, self.image());
            self.send_request(id, request, fails.then_some(injected));
        }
    }

    /// Removes the failing partitions from a request, and returns their errors. A request that fails as a whole is
    /// replaced by ApiVersions, so that an unresponsive broker still gives no response.
    pub(super) fn fail(&self, body: &mut RequestBody, correlation: u32, injected: &InjectedError) -> InjectedFailure {
        let api = body.api();
        let error = injected.error();
        let requested = body.partitions().map_or_default(|(_operation, all)| all);
        // Only these APIs have an error for each partition. With any other, all partitions fail together.
        let is_by_partition = matches!(
            api,
            Api::Produce | Api::Fetch | Api::ShareFetch | Api::ListOffsets | Api::OffsetForLeaderEpoch
        );
        let fails = |partition| !is_by_partition || injected.is_for_partition(partition, self.image());
        let failing = requested.iter().enumerate().filter(|(_, partition)| fails(**partition));
        let partitions = Vec::from_iter(failing.map(|(index, &partition)| RefusedPartition {
            index,
            partition,
            error,
        }));
        // `leave_out` removes the failing partitions, or returns `false` if the request can only fail as a whole.
        let has_rest = partitions.len() < requested.len() && body.leave_out(&fails);
        // For a metadata request, the gateway puts the topic errors into the response.
        let whole = (!has_rest && api != Api::TopicMetadata).then_some((api, error));
        if whole.is_some() {
            *body = RequestBody::ApiVersions;
        }
        InjectedFailure {
            correlation,
            whole,
            partitions,
        }
    }
}

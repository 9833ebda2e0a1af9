//! Errors that a test injects into the requests of real clients.

use super::{ExternalRequest, MetadataImage, RequestBody, ResourceType};
use crate::base::{ErrorCode, PartitionId};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// An error that a test injects: a matching request of a real client gets it instead of the normal response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InjectedError {
    /// Kafka's name of the API to fail, such as `Produce`.
    pub request: Arc<str>,
    /// Kafka's numeric error code.
    pub code: i16,
    /// The topic to which the error is limited. With `None`, the whole request fails.
    pub topic: Option<Arc<str>>,
    /// The partition of `topic` to which the error is limited. With `None`, all partitions fail.
    pub partition: Option<u16>,
}

impl InjectedError {
    /// Returns the error for `code`, or `UNKNOWN_SERVER_ERROR` if Kafka has no such code.
    pub fn error(&self) -> ErrorCode {
        let known = ErrorCode::ALL.iter().find(|error| **error as i16 == self.code);
        known.copied().unwrap_or(ErrorCode::UnknownServerError)
    }

    /// Whether the error applies to `request`, or to a part of it. Never for a write with `acks=0`, which has no
    /// response to carry an error.
    pub fn is_for(&self, request: &ExternalRequest, image: &MetadataImage) -> bool {
        let Some(topic) = self.topic.as_deref() else {
            return request.gets_response() && !matches!(request, ExternalRequest::ApiVersions);
        };
        // A write is checked directly. `to_body` would need a closure to convert its batches, and no other request
        // calls that closure.
        let body: RequestBody = match request {
            ExternalRequest::Produce(produce) => {
                let mut partitions = produce.batches.iter().map(|(partition, _)| *partition);
                return request.gets_response() && partitions.any(|id| self.is_for_partition(id, image));
            }
            other => other.to_body(|_| unreachable!("invariant only-a-write-has-batches")),
        };
        // A request names the topic by its partitions, or in a permission that it needs.
        let partitions = body.partitions().map_or_default(|(_operation, all)| all);
        partitions.into_iter().any(|id| self.is_for_partition(id, image))
            || body
                .needs()
                .any(|need| need.resource_type == ResourceType::Topic && need.name == topic)
    }

    pub(crate) fn is_for_partition(&self, partition: PartitionId, image: &MetadataImage) -> bool {
        let is_own = |name| image.topic(name).is_some_and(|(id, _)| id == partition.topic);
        self.topic.as_deref().is_none_or(is_own) && self.partition.is_none_or(|index| index == partition.index)
    }
}

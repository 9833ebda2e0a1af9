//! An error that a test has ordered for a request of a real client.

use super::{ExternalRequest, MetadataImage, RequestBody, ResourceType};
use crate::base::{ErrorCode, PartitionId};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// What a request gets in the place of its answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InjectedError {
    /// Kafka's name of the request, such as `Produce`.
    pub request: Arc<str>,
    /// Kafka's number of the error.
    pub code: i16,
    /// Only what is about this topic fails. Without one, all fails.
    pub topic: Option<Arc<str>>,
    /// Only this partition of the topic fails.
    pub partition: Option<u16>,
}

impl InjectedError {
    /// Its error; `UNKNOWN_SERVER_ERROR` for a number that Kafka does not have.
    pub fn error(&self) -> ErrorCode {
        let known = ErrorCode::ALL.iter().find(|error| **error as i16 == self.code);
        known.copied().unwrap_or(ErrorCode::UnknownServerError)
    }

    /// Whether it is for this request, or for a part of it. A write with `acks=0` has no answer to carry an error.
    pub fn is_for(&self, request: &ExternalRequest, image: &MetadataImage) -> bool {
        let Some(topic) = self.topic.as_deref() else {
            return request.gets_response() && !matches!(request, ExternalRequest::ApiVersions);
        };
        let body: RequestBody = match request {
            ExternalRequest::Produce(produce) => {
                let mut partitions = produce.batches.iter().map(|(partition, _)| *partition);
                return request.gets_response() && partitions.any(|id| self.is_for_partition(id, image));
            }
            other => other.to_body(|_| unreachable!("invariant only-a-write-has-batches")),
        };
        let partitions = body.partitions().map(|(_, all)| all).unwrap_or_default();
        partitions.into_iter().any(|id| self.is_for_partition(id, image))
            || (body.needs()).any(|need| need.resource_type == ResourceType::Topic && need.name == topic)
    }

    pub(crate) fn is_for_partition(&self, partition: PartitionId, image: &MetadataImage) -> bool {
        let is_own = |name| image.topic(name).is_some_and(|(id, _)| id == partition.topic);
        self.topic.as_deref().is_none_or(is_own) && self.partition.is_none_or(|index| index == partition.index)
    }
}

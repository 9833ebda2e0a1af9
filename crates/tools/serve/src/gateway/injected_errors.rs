//! Error injection: keeps the errors that a test has requested until matching requests use them up.

use kafka_protocol::messages::ApiKey;
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::InjectedError;
use serde::{Deserialize, Serialize};

/// The APIs that support error injection with a topic filter.
const ABOUT_TOPICS: &[ApiKey] = &[
    ApiKey::Produce,
    ApiKey::Fetch,
    ApiKey::ListOffsets,
    ApiKey::Metadata,
    ApiKey::OffsetForLeaderEpoch,
    ApiKey::ShareFetch,
    ApiKey::ShareAcknowledge,
    ApiKey::OffsetCommit,
    ApiKey::OffsetDelete,
    ApiKey::TxnOffsetCommit,
    ApiKey::AddPartitionsToTxn,
    ApiKey::DeleteRecords,
    ApiKey::CreateTopics,
    ApiKey::DeleteTopics,
    ApiKey::CreatePartitions,
    ApiKey::AlterConfigs,
    ApiKey::IncrementalAlterConfigs,
];
/// The APIs that support error injection only for the request as a whole.
const OTHERS: &[ApiKey] = &[
    ApiKey::FindCoordinator,
    ApiKey::JoinGroup,
    ApiKey::SyncGroup,
    ApiKey::Heartbeat,
    ApiKey::LeaveGroup,
    ApiKey::ConsumerGroupHeartbeat,
    ApiKey::ShareGroupHeartbeat,
    ApiKey::OffsetFetch,
    ApiKey::DescribeGroups,
    ApiKey::ConsumerGroupDescribe,
    ApiKey::DeleteGroups,
    ApiKey::InitProducerId,
    ApiKey::AddOffsetsToTxn,
    ApiKey::EndTxn,
    ApiKey::ElectLeaders,
    ApiKey::AlterPartitionReassignments,
];
const MAX_WAITING: usize = 1_000;

/// An instruction to fail the next matching requests with an error. The part of a request that fails does not reach the
/// broker.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ErrorInjection {
    /// Kafka's name of the request, such as `Produce`.
    pub request: String,
    /// Kafka's name of the error, such as `NOT_ENOUGH_REPLICAS`.
    pub error: String,
    /// The number of requests to fail.
    #[serde(default = "once")]
    pub times: u32,
    /// If set, only requests that name this topic fail.
    pub topic: Option<String>,
    /// If set, only requests that name this partition of `topic` fail.
    pub partition: Option<u16>,
    /// If set, only requests from clients with this `client.id` fail.
    pub client_id: Option<String>,
}

fn once() -> u32 {
    1
}

impl ErrorInjection {
    /// Creates an injection that fails the next request of the API `request` with `error`, for any client and topic.
    pub fn new(request: &str, error: &str) -> Self {
        Self {
            request: request.to_owned(),
            error: error.to_owned(),
            times: once(),
            topic: None,
            partition: None,
            client_id: None,
        }
    }

    /// Validates the injection, and returns the API that it applies to, with the error to inject. An error message
    /// begins with the name of the invalid field.
    fn check(&self) -> Result<(ApiKey, InjectedError), String> {
        let request = &self.request;
        // The APIs that can get an error: those whose requests name topics, and the others.
        let kinds = [ABOUT_TOPICS, OTHERS].concat();
        let key = kinds.iter().find(|key| format!("{key:?}") == *request);
        let key = key.ok_or_else(|| format!("request: {request} is not one of {kinds:?}"))?;
        let mut errors = ErrorCode::ALL.iter().filter(|error| **error != ErrorCode::None);
        let error = errors.find(|error| error.name() == self.error).ok_or_else(|| {
            format!(
                "error: Kafka has no error {}. A name looks like NOT_ENOUGH_REPLICAS",
                self.error
            )
        })?;
        if self.times == 0 {
            return Err("times: it must be at least 1".to_owned());
        } else if self.partition.is_some() && self.topic.is_none() {
            return Err("partition: it needs a topic".to_owned());
        } else if self.topic.is_some() && OTHERS.contains(key) {
            return Err(format!(
                "topic: {request} gets its error as a whole, so leave the topic out"
            ));
        }
        let injected = InjectedError {
            request: request.as_str().into(),
            code: *error as i16,
            topic: self.topic.as_deref().map(Into::into),
            partition: self.partition,
        };
        Ok((*key, injected))
    }
}

/// The pending error injections, oldest first.
#[derive(Debug, Default)]
pub(crate) struct InjectedErrors(Vec<(ErrorInjection, ApiKey, InjectedError)>);

impl InjectedErrors {
    pub(super) fn add(&mut self, injection: ErrorInjection) -> Result<(), String> {
        let (key, injected) = injection.check()?;
        if self.0.len() >= MAX_WAITING {
            return Err(format!("{MAX_WAITING} errors wait already"));
        }
        self.0.push((injection, key, injected));
        Ok(())
    }

    /// Uses up one occurrence of the oldest injection that matches the API, the client and `is_for`, and returns its
    /// error. `None` if none matches.
    pub(crate) fn take(
        &mut self,
        key: ApiKey,
        client_id: &str,
        is_for: impl Fn(&InjectedError) -> bool,
    ) -> Option<InjectedError> {
        let (injection, _, injected) = self.0.iter_mut().find(|(injection, api, injected)| {
            *api == key && injection.client_id.as_ref().is_none_or(|id| id == client_id) && is_for(injected)
        })?;
        injection.times -= 1;
        let injected = injected.clone();
        self.0.retain(|(injection, ..)| injection.times > 0);
        Some(injected)
    }

    pub(crate) fn waiting(&self) -> Vec<ErrorInjection> {
        self.0.iter().map(|(injection, ..)| injection.clone()).collect()
    }
}

//! Translates each request of Kafka's protocol into requests for a simulated broker, and their responses back.

// All translations take their request by value, so that they fit into one table.
#![expect(clippy::needless_pass_by_value)]

/// Takes the broker's next response. Returns an error from the enclosing function if it is not of the API `$api`.
macro_rules! next {
    ($responses:ident, $api:ident) => {
        match $responses.next() {
            Some(partitura_engine::wire::ResponseBody::$api(response)) => response,
            _ => return Err(concat!("the broker has sent no ", stringify!($api), " response").to_owned()),
        }
    };
}

mod acls;
mod broker_configs;
mod classic_group;
mod config_resources;
mod configs;
mod consumer_group;
mod consumer_protocol;
mod context;
mod describe_groups;
mod describe_transactions;
mod features;
mod fetch;
mod fetch_session;
mod log_dirs;
mod metadata;
mod offsets;
mod operations;
mod produce;
mod quorum;
mod quotas;
mod sasl;
mod scram_credentials;
mod share_fetch;
mod share_group;
mod share_offsets;
mod share_session;
mod topics;
mod transactions;
mod validation;

pub(crate) use context::{ConnectionState, Context};

use crate::ServeLimits;
use crate::gateway::guard;
use bytes::{Buf, Bytes};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{ApiKey, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Encodable, HeaderVersion, Request};
use partitura_engine::wire::{ExternalRequest, InjectedError, MetadataImage, ResponseBody};
use std::ops::RangeInclusive;

/// The broker's responses to the requests of one call, in their order.
pub(crate) type Responses = std::vec::IntoIter<ResponseBody>;
/// A callback that builds the client's response from the broker's responses. By default the result is the encoded
/// frame.
pub(crate) type ResponseBuilder<R = Bytes> = Box<dyn FnOnce(Responses, &mut Context) -> Result<R, String>>;

/// A translated client request: the requests for the simulated broker, and the callback that builds the response.
pub(crate) struct TranslatedRequest<R = Bytes> {
    pub(crate) requests: Vec<ExternalRequest>,
    pub(crate) answer: ResponseBuilder<R>,
    /// The reason to close the connection after the requests are sent, as when an `acks=0` write has no response to
    /// carry its error.
    pub(crate) then_close: Option<String>,
    /// The error that a test has asked to inject into this request.
    pub(crate) injected: Option<InjectedError>,
}

impl<R> TranslatedRequest<R> {
    /// Creates a call that sends `requests` to the simulated broker, and then builds the client's response from their
    /// responses with `answer`.
    fn new(
        requests: impl IntoIterator<Item = ExternalRequest>,
        answer: impl FnOnce(Responses, &mut Context) -> Result<R, String> + 'static,
    ) -> Self {
        let mut requests = Vec::from_iter(requests);
        // An unresponsive broker must answer nothing. So even a call that needs no broker waits for a harmless request.
        if requests.is_empty() {
            requests.push(ExternalRequest::ApiVersions);
        }
        Self {
            requests,
            answer: Box::new(answer),
            then_close: None,
            injected: None,
        }
    }

    /// A call whose response is known already.
    fn answered(response: R) -> Self
    where
        R: 'static,
    {
        Self::new([], |_, _| Ok(response))
    }

    /// Returns a call that closes the connection, for a request for which Kafka has no error code.
    fn closing(why: String) -> Self {
        Self {
            requests: Vec::new(),
            answer: Box::new(|_, _| Err(String::new())),
            then_close: Some(why),
            injected: None,
        }
    }

    /// Returns a call whose response is built from the broker's metadata image.
    fn from_image(answer: impl FnOnce(&MetadataImage, &Context) -> R + 'static) -> Self {
        Self::new([ExternalRequest::Metadata], |mut responses, cx| {
            let image = next!(responses, Metadata);
            Ok(answer(&image, cx))
        })
    }
}

macro_rules! apis {
    ($($key:ident $versions:expr => $translate:path,)*) => {
        /// Returns the APIs that the server supports, each with its range of versions.
        pub fn offered_versions() -> Vec<(ApiKey, RangeInclusive<i16>)> {
            vec![$((ApiKey::$key, $versions),)*]
        }

        fn dispatch(key: ApiKey, body: Bytes, correlation_id: i32, cx: &mut Context) -> Option<Result<TranslatedRequest, String>> {
            match key {
                $(ApiKey::$key if $versions.contains(&cx.version) => Some(framed($translate, body, correlation_id, cx)),)*
                _ => None,
            }
        }
    };
}

apis! {
    Produce 3..=13 => produce::produce,
    Fetch 4..=18 => fetch::fetch,
    ListOffsets 1..=10 => fetch::list_offsets,
    Metadata 0..=13 => metadata::metadata,
    OffsetCommit 2..=9 => offsets::commit,
    OffsetFetch 1..=9 => offsets::fetch,
    FindCoordinator 0..=6 => metadata::find_coordinator,
    JoinGroup 0..=9 => classic_group::join,
    Heartbeat 0..=4 => classic_group::heartbeat,
    LeaveGroup 0..=5 => classic_group::leave,
    SyncGroup 0..=5 => classic_group::sync,
    DescribeGroups 0..=6 => describe_groups::describe_classic,
    ListGroups 0..=5 => describe_groups::list,
    SaslHandshake 0..=1 => sasl::handshake,
    ApiVersions 0..=4 => features::api_versions,
    CreateTopics 2..=7 => topics::create,
    DeleteTopics 1..=6 => topics::delete,
    DeleteRecords 0..=2 => topics::delete_records,
    InitProducerId 0..=5 => transactions::init_producer_id,
    OffsetForLeaderEpoch 2..=4 => fetch::offset_for_leader_epoch,
    AddPartitionsToTxn 0..=3 => transactions::add_partitions,
    AddOffsetsToTxn 0..=4 => transactions::add_offsets,
    EndTxn 0..=5 => transactions::end,
    WriteTxnMarkers 1..=1 => describe_transactions::write_markers,
    TxnOffsetCommit 0..=5 => transactions::commit_offsets,
    DescribeAcls 1..=3 => acls::describe,
    CreateAcls 1..=3 => acls::create,
    DeleteAcls 1..=3 => acls::delete,
    DescribeConfigs 1..=4 => configs::describe,
    AlterConfigs 0..=2 => configs::alter,
    AlterReplicaLogDirs 1..=2 => log_dirs::alter,
    DescribeLogDirs 1..=4 => log_dirs::describe,
    SaslAuthenticate 0..=2 => sasl::authenticate,
    CreatePartitions 0..=3 => topics::create_partitions,
    DeleteGroups 0..=2 => describe_groups::delete,
    ElectLeaders 0..=2 => topics::elect_leaders,
    IncrementalAlterConfigs 0..=1 => configs::alter_incrementally,
    AlterPartitionReassignments 0..=1 => topics::reassign,
    ListPartitionReassignments 0..=0 => topics::list_reassignments,
    OffsetDelete 0..=0 => offsets::delete,
    DescribeClientQuotas 0..=1 => quotas::describe,
    AlterClientQuotas 0..=1 => quotas::alter,
    DescribeUserScramCredentials 0..=0 => scram_credentials::describe,
    AlterUserScramCredentials 0..=0 => scram_credentials::alter,
    DescribeQuorum 0..=2 => quorum::describe,
    UpdateFeatures 0..=2 => features::update,
    DescribeCluster 0..=2 => metadata::describe_cluster,
    DescribeProducers 0..=0 => describe_transactions::describe_producers,
    DescribeTransactions 0..=0 => describe_transactions::describe,
    ListTransactions 0..=2 => describe_transactions::list,
    ListConfigResources 0..=1 => config_resources::list,
    ConsumerGroupHeartbeat 1..=1 => consumer_group::heartbeat,
    ConsumerGroupDescribe 0..=1 => describe_groups::describe_consumer,
    ShareGroupHeartbeat 1..=1 => share_group::heartbeat,
    ShareGroupDescribe 1..=1 => share_group::describe,
    ShareFetch 1..=2 => share_fetch::fetch,
    ShareAcknowledge 1..=2 => share_fetch::acknowledge,
    DescribeShareGroupOffsets 0..=1 => share_offsets::describe,
    AlterShareGroupOffsets 0..=0 => share_offsets::alter,
    DeleteShareGroupOffsets 0..=0 => share_offsets::delete,
    DescribeTopicPartitions 0..=0 => metadata::describe_topic_partitions,
}

/// Decodes a request frame, given without its size prefix, and translates it for the simulated broker.
///
/// # Errors
/// The reason why the server does not accept the frame.
pub(crate) fn translate(mut frame: Bytes, cx: &mut Context) -> Result<TranslatedRequest, String> {
    // After a SASL handshake of version 0, the tokens arrive without a request header.
    if cx.state.authentication.awaits_bare_message() {
        (cx.state.authentication).admit(ApiKey::SaslAuthenticate, frame.len(), cx.world.now())?;
        return Ok(sasl::bare(&frame, cx));
    }

    // The first three fields, in 8 bytes, are the same in every header. They tell how to decode the rest.
    let mut header_start = frame.get(..8).ok_or("the request is shorter than a header")?;
    let api_key = header_start.get_i16();
    let version = header_start.get_i16();
    let correlation_id = header_start.get_i32();
    let key = ApiKey::try_from(api_key).map_err(|()| format!("Kafka has no request with the key {api_key}"))?;
    if cx.users.must_authenticate() {
        // This refuses a request that the state of the SASL exchange does not allow.
        cx.state.authentication.admit(key, frame.len(), cx.world.now())?;
    }

    let header_version = key.request_header_version(version);
    // A flexible request, whose lengths are varints, has header version 2 (KIP-482).
    let is_flexible = header_version >= 2;
    let header: RequestHeader = guard::decode(&mut frame, header_version, is_flexible)
        .map_err(|why| format!("the header of {key:?} is damaged: {why}"))?;
    cx.state.note_client_id(header.client_id.as_deref());
    cx.version = version;

    match dispatch(key, frame, correlation_id, cx) {
        Some(Err(why)) => Err(format!("{key:?} version {version} is refused: {why}")),
        Some(Ok(mut call)) => {
            // Attach an error that was injected for such a request, if there is one. Metadata picks its own, because
            // only its translation knows which topics the request names.
            if key != ApiKey::Metadata {
                let image = cx.world.metadata();
                let is_for = |error: &InjectedError| call.requests.iter().any(|own| error.is_for(own, image));
                call.injected = cx.errors.take(key, &cx.state.client_id, is_for);
            }
            Ok(call)
        }
        // The client's version is too new. It learns the supported ones from an answer in version 0, and asks again
        // (KIP-511).
        None if key == ApiKey::ApiVersions => {
            let response = features::versions().with_error_code(ResponseError::UnsupportedVersion.code());
            Ok(TranslatedRequest::answered(frame_of(&response, correlation_id, 0)?))
        }
        None => Err(format!("Partitura does not offer {key:?} version {version}")),
    }
}

/// Decodes the body of a request, translates it, and makes its callback encode the response as a frame.
fn framed<Q: Request<Response: 'static>>(
    translate: fn(Q, &mut Context) -> TranslatedRequest<Q::Response>,
    mut body: Bytes,
    correlation_id: i32,
    cx: &mut Context,
) -> Result<TranslatedRequest, String> {
    let version = cx.version;
    // A flexible request, whose lengths are varints, has header version 2 (KIP-482).
    let is_flexible = Q::header_version(version) >= 2;
    let request = guard::decode(&mut body, version, is_flexible)?;
    let TranslatedRequest {
        requests,
        answer,
        then_close,
        injected,
    } = translate(request, cx);
    if requests.len() > ServeLimits::PARTS_OF_REQUEST {
        return Err(format!("it has more than {} parts", ServeLimits::PARTS_OF_REQUEST));
    }
    let answer = Box::new(move |responses, cx: &mut Context| {
        // Other requests may have changed the version in the meantime.
        cx.version = version;
        frame_of(&answer(responses, cx)?, correlation_id, version)
    });
    Ok(TranslatedRequest {
        requests,
        answer,
        then_close,
        injected,
    })
}

fn frame_of<R: Encodable + HeaderVersion>(response: &R, correlation_id: i32, version: i16) -> Result<Bytes, String> {
    let mut frame = vec![0; 4];
    let header = ResponseHeader::default().with_correlation_id(correlation_id);
    let encoded = header.encode(&mut frame, R::header_version(version));
    encoded
        .and_then(|()| response.encode(&mut frame, version))
        .map_err(|error| format!("{error:#}"))?;
    let size = frame.len() as u32 - 4;
    frame[..4].copy_from_slice(&size.to_be_bytes());
    Ok(frame.into())
}

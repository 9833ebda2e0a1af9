//! Authentication and authorization on a listener with `SASL_SSL`. The answers are those of a real broker:
//! `tests/measured/security.sh`.

use super::Broker;
use crate::base::ErrorCode;
use crate::node::{Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{
    Acks, Credentials, InitProducerIdResponse, ProduceResponse, ProducedPartition, RequestBody, ResponseBody,
};

impl Broker {
    /// Refuses a request if its credentials do not allow it. Returns whether it has.
    #[cold]
    pub(super) fn refuses(&mut self, to: ReplyTo, credentials: Credentials, body: &RequestBody, ctx: &mut Ctx) -> bool {
        let (why, response) = match (credentials, body) {
            // `SaslServerAuthenticator` closes the connection, and the client cannot tell why.
            (Credentials::NoPassword, _) => ("Unexpected Kafka request of type METADATA during SASL handshake", None),
            (Credentials::WrongPassword, _) => (
                "Authentication failed: Invalid username or password",
                Some(ResponseBody::SaslAuthenticate(credentials)),
            ),
            (Credentials::ExpiredCertificate, _) => (
                "SSL handshake failed",
                Some(ResponseBody::SaslAuthenticate(credentials)),
            ),
            // A producer id needs the right to write to some topic (`KafkaApis.handleInitProducerIdRequest`).
            (Credentials::ReadOnly, RequestBody::InitProducerId) => {
                let response = InitProducerIdResponse {
                    error: ErrorCode::ClusterAuthorizationFailed,
                    producer_id: 0,
                    epoch: 0,
                };
                (
                    "it may write to no topic, so it gets no producer id",
                    Some(ResponseBody::InitProducerId(response)),
                )
            }
            (Credentials::ReadOnly, RequestBody::Produce(request)) => {
                let denied = request.batches.iter().map(|(partition, _)| ProducedPartition {
                    partition: *partition,
                    error: ErrorCode::TopicAuthorizationFailed,
                    base_offset: 0,
                });
                let response = ResponseBody::Produce(ProduceResponse {
                    partitions: denied.collect(),
                    record_errors: Vec::new(),
                    throttle_ms: 0,
                });
                (
                    "Denied operation = WRITE",
                    Some(response).filter(|_| request.acks != Acks::None),
                )
            }
            _ => return false,
        };
        ctx.record_as_cause(Fact::ClientRefused { client: to.node, why });
        if let Some(response) = response {
            self.answer(to, response, ctx);
        } else {
            self.connections.close(to.node, to.channel);
            ctx.disconnect(to.node, to.channel);
        }
        true
    }
}

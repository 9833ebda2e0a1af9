//! Authorises a request (`KafkaApis`, `AuthHelper`).

use super::{Broker, RefusedPartition};
use crate::base::{ErrorCode, PartitionId};
use crate::node::{Bug, Ctx, ReplyTo};
use crate::trace::{Fact, Permission};
use crate::wire::{Acks, AclOperation, RequestBody, RequiredPermission, ResourceType, ResponseBody};

impl Broker {
    /// Authorizes a request, and returns it without the parts that the user is denied. If nothing is left, responds
    /// with the error and returns `None`.
    pub(super) fn authorize(
        &mut self,
        to: ReplyTo,
        user: &str,
        mut body: RequestBody,
        ctx: &mut Ctx,
    ) -> Option<RequestBody> {
        let permissions = self.authorizer().of_user(user);
        // Records a denial in the trace, and returns its error code.
        let deny = |permission: Permission, ctx: &mut Ctx| {
            ctx.record_as_cause(Fact::Denied {
                client: to.node,
                permission,
            });
            permission.resource_type.error()
        };

        // First the permissions for the request as a whole, such as on its group, and then those for each partition.
        let missing = body.needs().find(|need| !need.is_met(&permissions));
        let request_error = missing.map(|need| {
            let permission = Permission::new(user, need.operation, need.resource_type, need.name, ctx.dictionary());
            deny(permission, ctx)
        });

        // For a request without partitions, the operation is not used.
        let (operation, partitions) = body.partitions().unwrap_or((AclOperation::Describe, Vec::new()));
        // An injected bug asks for too weak a permission, to test that the invariants notice it.
        let operation = if ctx.has_bug(Bug::DescribeIsEnough) {
            AclOperation::Describe
        } else {
            operation
        };
        let mut refused: Vec<RefusedPartition> = Vec::new();
        for (index, &partition) in partitions.iter().enumerate() {
            // A denial of the whole request applies to each partition. Later partitions of a denied topic reuse its
            // error, so that the denial is recorded only once.
            let same_topic = refused.iter().find(|before| before.partition.topic == partition.topic);
            let error = request_error.or(same_topic.map(|before| before.error)).or_else(|| {
                // An unknown topic is left to the request handler to report.
                let name = &self.image.topics.get(&partition.topic)?.name;
                let permission = Permission::on_topic(user, operation, partition.topic, ctx.dictionary());
                if permissions.allows(operation, ResourceType::Topic, name) {
                    return None;
                }
                Some(deny(permission, ctx))
            });
            if let Some(error) = error {
                refused.push(RefusedPartition {
                    index,
                    partition,
                    error,
                });
            }
        }

        let mut withheld_topics = [].into();
        if let RequestBody::TopicMetadata(names) = &mut body {
            // The broker auto-creates missing topics, so remove those that the user may not create.
            let may_create = |name: &str| {
                let operation = AclOperation::Create;
                let resource_type = ResourceType::Topic;
                let need = RequiredPermission {
                    operation,
                    resource_type,
                    name,
                };
                permissions.allows(AclOperation::Describe, resource_type, name) && need.is_met(&permissions)
            };
            let is_withheld = |name: &str| self.image.topic(name).is_none() && !may_create(name);
            let (withheld, rest): (Vec<_>, Vec<_>) = names.iter().cloned().partition(|name| is_withheld(name));
            withheld_topics = withheld.into();
            *names = rest.into();
        }

        let is_refused = |id: PartitionId| refused.iter().any(|one| one.partition == id);
        let error = request_error.or(refused.first().map(|first| first.error));
        // The request goes on if nothing is denied, or if some partitions remain. `leave_out` removes the refused ones,
        // and returns `false` if the request can only fail as a whole.
        let has_rest = error.is_none() || (refused.len() < partitions.len() && body.leave_out(&is_refused));
        // The session keeps what was removed, so that the response can report it.
        let session = self.connections.session(to)?.as_mut()?;
        session.refused = refused;
        session.topics = withheld_topics;
        if has_rest {
            return Some(body);
        }

        match &body {
            // acks=0 has no response that could carry the error.
            RequestBody::Produce(request) if request.acks == Acks::None => self.hang_up(to, ctx),
            _ => self.answer(
                to,
                ResponseBody::with_error(body.api(), error.unwrap_or(ErrorCode::None)),
                ctx,
            ),
        }
        None
    }

    /// Whether authorization denied any partition of the connection's current request.
    pub(in crate::server::broker) fn has_refused_part(&mut self, to: ReplyTo) -> bool {
        let session = self.connections.session(to).and_then(|session| session.as_ref());
        session.is_some_and(|session| !session.refused.is_empty())
    }
}

//! What a consumer does when its user lacks a permission, or cannot authenticate. The recordings are in
//! `tests/conformance/recorded/security.json`.

use super::membership::{DeferredResponse, GroupMetadata};
use super::owned::PositionState;
use super::{Call, CommitResult, Consumer, ConsumerEvent};
use crate::base::{ErrorCode, EventId, TopicId};
use crate::client::defaults::Quirk;
use crate::node::Ctx;
use crate::trace::{Fact, FatalError, Permission};
use crate::wire::{AclOperation, Api, Channel, JoinGroupResponse, ResourceType};

/// A pending authorization or authentication exception, which the application gets from its current call or its next
/// `poll()`.
#[derive(Debug, Clone, Copy)]
pub(super) struct Refusal {
    error: ErrorCode,
    /// The missing permission; `None` if the consumer could not authenticate.
    permission: Option<Permission>,
    cause: EventId,
    /// Whether the error closes the consumer.
    is_fatal: bool,
}

impl Consumer {
    pub(super) fn has(&self, quirk: Quirk) -> bool {
        self.config.library.has(quirk)
    }

    /// Whether the next `poll()` throws an authorization or authentication exception.
    #[inline]
    pub(crate) fn is_refused(&self) -> bool {
        self.refusal.is_some()
    }

    /// Throws the pending authorization or authentication exception and returns its error code, or `None` if there is
    /// none. A fatal one closes the consumer.
    #[cold]
    pub(crate) fn throw(&mut self, ctx: &mut Ctx) -> Option<ErrorCode> {
        let Refusal {
            error,
            permission,
            cause,
            is_fatal,
        } = *self.refusal.take()?;
        let call = if self.call == Some(Call::CommitSync) {
            "commitSync"
        } else {
            "poll"
        };
        ctx.set_cause(cause);
        ctx.record_as_cause(match permission {
            Some(permission) => Fact::not_authorized(error, permission),
            None => Fact::cannot_authenticate(call),
        });

        if self.is_open() && (is_fatal || self.has(Quirk::ConsumerEnds)) {
            ctx.fatal_error(FatalError::Refused(error));
            // Without a generation, the partitions count as lost rather than revoked.
            self.membership.generation = None;
            self.end(ctx);
        }
        Some(error)
    }

    /// Stores an exception for the application, unless one is pending already. Returns the pending one.
    fn refuse(&mut self, error: ErrorCode, permission: Option<Permission>, ctx: &Ctx) -> &mut Refusal {
        self.refusal.get_or_insert(Box::new(Refusal {
            error,
            permission,
            cause: ctx.cause(),
            is_fatal: false,
        }))
    }

    #[cold]
    pub(super) fn raise_topic_refusal(&mut self, operation: AclOperation, topic: TopicId, ctx: &Ctx) {
        let permission = Permission::on_topic(self.requests.user(), operation, topic, ctx.dictionary());
        self.refuse(ErrorCode::TopicAuthorizationFailed, Some(permission), ctx);
    }

    fn raise_group_refusal(&mut self, ctx: &Ctx) -> &mut Refusal {
        // A consumer outside the group only looks up its offsets.
        let operation = if self.is_subscribed || self.call == Some(Call::CommitSync) {
            AclOperation::Read
        } else {
            AclOperation::Describe
        };
        let user = self.requests.user();
        let group = &self.config.group;
        let permission = Permission::new(user, operation, ResourceType::Group, group, ctx.dictionary());
        self.refuse(ErrorCode::GroupAuthorizationFailed, Some(permission), ctx)
    }

    /// Makes a `commitSync()` that is in progress throw the pending exception.
    fn refuse_commit(&mut self) {
        if self.call == Some(Call::CommitSync) {
            self.events
                .push_back(ConsumerEvent::CommitAnswered(CommitResult::Refused));
        }
    }

    /// Returns the first of the consumer's topics that its user is not authorized to describe.
    pub(super) fn hidden_topic(&self) -> Option<TopicId> {
        self.config.topics.iter().find_map(|name| self.metadata.hidden(name))
    }

    /// Handles metadata in which one of the consumer's topics is unauthorized. Java's consumer throws once, reads the
    /// other topics, and requests metadata again only after `metadata.max.age.ms`.
    pub(super) fn notice_hidden_topic(&mut self, ctx: &Ctx) {
        let Some(topic) = self.hidden_topic() else { return };
        // `commitSync()` does not look at the metadata.
        if self.is_subscribed || self.call != Some(Call::CommitSync) {
            self.raise_topic_refusal(AclOperation::Read, topic, ctx);
        }
        if self.has(Quirk::AsksForHiddenTopics) {
            self.metadata.request_update();
        }
    }

    /// Handles an authorization error from FindCoordinator. A subscribed consumer always throws it. After `assign()`,
    /// it is thrown only if a commit or a missing position needs the coordinator.
    pub(super) fn on_coordinator_refused(&mut self, ctx: &Ctx) {
        let lacks_position = self
            .fetcher
            .owned
            .iter()
            .any(|owned| owned.position_state == PositionState::Unknown);
        if self.is_subscribed || lacks_position || self.call == Some(Call::CommitSync) {
            if self.call == Some(Call::CommitSync) {
                // `commitSync()` throws the group's exception, even if another one is pending.
                self.refusal = None;
            }
            self.raise_group_refusal(ctx);
            self.refuse_commit();
        }
    }

    /// Handles a request that the coordinator has refused for a missing permission.
    #[cold]
    pub(super) fn on_group_refusal(&mut self, api: Api, error: ErrorCode, ctx: &mut Ctx) {
        let refused = ctx.record_as_cause(Fact::CoordinatorRefused { api, error });
        let is_group_denied = error == ErrorCode::GroupAuthorizationFailed;
        let is_heartbeat_or_commit = matches!(api, Api::Heartbeat | Api::OffsetCommit);
        // Some client libraries drop their partitions and join again.
        let rejoins = is_heartbeat_or_commit && is_group_denied && self.has(Quirk::RejoinsWhenRefused);
        if rejoins {
            let forget_member_id = false;
            self.membership.reset(forget_member_id, refused);
        }

        // Java only logs a refused heartbeat or automatic commit. Some libraries even hide it from `commitSync()`.
        let fails_commit_sync =
            api == Api::OffsetCommit && self.call == Some(Call::CommitSync) && !self.has(Quirk::HidesRefusedCommits);
        if is_heartbeat_or_commit && !fails_commit_sync && !rejoins {
            return;
        }

        // Keep the exception, for the application's current or next call to throw.
        if is_group_denied {
            // A denied ConsumerGroupHeartbeat is fatal (`AbstractHeartbeatRequestManager.handleFatalFailure`).
            self.raise_group_refusal(ctx).is_fatal |= api == Api::ConsumerGroupHeartbeat;
        } else {
            // The response does not say which topic it is. Blame the committed one, or else one that the user may not
            // describe, or else the first.
            let committed = match self.commit.offsets.first() {
                Some((id, _)) if fails_commit_sync => Some(id.topic),
                _ => None,
            };
            let first = || {
                let (topics, ..) = self.metadata.subscribed(&self.config.topics)?;
                topics.first().copied()
            };
            if let Some(topic) = committed.or(self.hidden_topic()).or_else(first) {
                self.raise_topic_refusal(AclOperation::Read, topic, ctx);
            }
        }

        // Try again after a backoff. With the consumer protocol, the next heartbeat must have all fields again.
        if !is_heartbeat_or_commit {
            if let Some(modern) = &mut self.modern {
                modern.start_over();
            }
            self.back_off_coordinator(ctx);
        }
    }

    /// Makes sure that a group leader has the metadata of the other members' topics before it assigns partitions
    /// (`ConsumerCoordinator.updateGroupSubscription`). Returns the JoinGroup response if the leader may continue, or
    /// `None` if it must wait for metadata or a topic is unauthorized.
    #[cold]
    pub(super) fn describe_topics_of_others(
        &mut self,
        joined: JoinGroupResponse,
        ctx: &mut Ctx,
    ) -> Option<JoinGroupResponse> {
        let (subscribed, _) = self.metadata.subscribed(&self.config.topics).unwrap_or_default();
        let all = joined.members.iter().flat_map(|member| member.metadata.topics.iter());
        let others: Vec<TopicId> = all.copied().filter(|topic| !subscribed.contains(topic)).collect();
        // The leader defers the response until metadata has arrived, and is then called with it a second time.
        let is_fresh = std::mem::take(&mut self.membership.group_metadata) == GroupMetadata::Received;
        if !others.is_empty() && !is_fresh {
            self.metadata.request_update();
            self.metadata.refresh(&mut self.requests, ctx);
            self.membership.group_metadata = GroupMetadata::Requested;
            self.membership.deferred_response = Some(DeferredResponse::Joined(joined));
            return None;
        }

        // A topic that the leader may not describe fails the join, unless its client library just skips such topics.
        let is_hidden = |topic: &TopicId| {
            let mut hidden = self.metadata.image().into_iter().flat_map(|image| &image.unauthorized);
            hidden.any(|(_, id)| *id == Some(*topic)) && !self.has(Quirk::LeaderSkipsHiddenTopics)
        };
        let Some(topic) = others.into_iter().find(is_hidden) else {
            return Some(joined);
        };
        self.raise_topic_refusal(AclOperation::Describe, topic, ctx);
        // The join has failed. The next JoinGroup reports this generation in its subscription. The coordinator takes
        // that for changed metadata, and rebalances again.
        self.membership.member = joined.member;
        self.membership.assigned_in = Some(joined.generation);
        self.membership.join_failed(ctx.cause());
        None
    }

    /// Handles a failed authentication at a broker, and closes the connection.
    #[cold]
    pub(super) fn on_authentication_failed(&mut self, correlation: u32, ctx: &mut Ctx) {
        let Some(asked) = self.requests.find(correlation) else {
            return;
        };
        if !self.has(Quirk::WaitsForAuthentication) {
            self.refuse(ErrorCode::SaslAuthenticationFailed, None, ctx);
            self.refuse_commit();
        }
        let lost = self.requests.close(asked.to, asked.channel, ctx);
        if asked.channel == Channel::Coordinator {
            self.forget_coordinator(asked.to, ctx);
        }
        self.on_lost(&lost, ctx);
    }
}

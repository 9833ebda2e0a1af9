//! The vote on the assignor (`ClassicGroup.selectProtocol`): each member lists the assignors that it supports, by
//! preference.

use super::group::{ClassicGroupMember, Group};
use super::partition_for::java_hash;
use super::runtime::ShardContext;
use crate::base::Subscription;
use crate::trace::Fact;
use crate::wire::JoinGroupRequest;
use std::sync::Arc;

impl Group {
    /// Chooses the assignor of the next generation. The trace records this only if a member supports several assignors
    /// and the result has changed.
    pub(super) fn choose_protocol(&mut self, turn: &mut ShardContext) {
        let chosen = self.select_protocol();
        let before = std::mem::replace(&mut self.protocol, chosen);
        let had_choice = self.members.iter().any(|member| member.protocols.len() > 1);
        if had_choice
            && self.protocol != before
            && let Some(chosen) = &self.protocol
        {
            turn.ctx.record(Fact::GroupProtocolChosen {
                group: turn.ctx.dictionary().find_key(&self.id),
                protocol: known_name(chosen),
            });
        }
    }

    /// Returns the assignor with the most votes among those that all members support, or `None` in an empty group. Each
    /// member votes for the first of these in its own list.
    ///
    /// On a tie Kafka takes the first in a Java `HashMap`. The order of its buckets is reproduced here.
    pub(super) fn select_protocol(&self) -> Option<Arc<str>> {
        let mut best: Option<(usize, &Arc<str>)> = None;
        // An assignor that all support is in any member's list, so the first list will do.
        for candidate in self.members.first()?.protocols.iter() {
            let name = &candidate.name;
            if !self.is_known_to_all(name) {
                continue;
            }
            let votes = self
                .members
                .iter()
                .filter(|member| self.vote(member) == Some(name))
                .count();
            let is_better = best.is_none_or(|(max_votes, other)| {
                votes > max_votes || (votes == max_votes && bucket(name) < bucket(other))
            });
            if is_better {
                best = Some((votes, name));
            }
        }
        best.map(|(_, name)| name.clone())
    }

    /// Whether a joining member is compatible: it has the group's protocol type, and a protocol that all members
    /// support (`ClassicGroup.supportsProtocols`).
    pub(super) fn supports(&self, request: &JoinGroupRequest) -> bool {
        let mut protocols = request.protocols.iter();
        if self.members.is_empty() {
            return !request.protocol_type.is_empty() && protocols.len() > 0;
        }
        request.protocol_type == self.protocol_type && protocols.any(|protocol| self.is_known_to_all(&protocol.name))
    }

    fn is_known_to_all(&self, name: &str) -> bool {
        self.members.iter().all(|member| member.metadata(name).is_some())
    }

    /// The member's preferred assignor among those that all members support.
    fn vote<'a>(&self, member: &'a ClassicGroupMember) -> Option<&'a Arc<str>> {
        let mut names = member.protocols.iter().map(|protocol| &protocol.name);
        names.find(|name| self.is_known_to_all(name))
    }
}

impl ClassicGroupMember {
    /// Returns the member's subscription for an assignor, or `None` if the member does not support it.
    pub(super) fn metadata(&self, protocol: &str) -> Option<&Subscription> {
        let named = self.protocols.iter().find(|known| &*known.name == protocol);
        named.map(|known| &known.metadata)
    }
}

/// Maps an assignor's name to a `'static` string, as trace events require. Custom assignors share one label.
fn known_name(protocol: &str) -> &'static str {
    let known = ["range", "roundrobin", "sticky", "cooperative-sticky"];
    known
        .into_iter()
        .find(|known| *known == protocol)
        .unwrap_or("an assignor of its own")
}

/// The bucket of a text in a small `java.util.HashMap`.
fn bucket(name: &str) -> u32 {
    let hash = java_hash(name).cast_unsigned();
    (hash ^ (hash >> 16)) & 15
}

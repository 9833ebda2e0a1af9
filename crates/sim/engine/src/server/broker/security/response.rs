//! Applies authorization to a response: adds the errors of denied partitions, and removes what the user may not see.

use super::Broker;
use crate::base::PartitionId;
use crate::node::ReplyTo;
use crate::wire::{AclOperation, MetadataImage, Permissions, ResourceType, ResponseBody};
use std::sync::Arc;

impl Broker {
    /// Adds the errors of denied partitions to a response, and removes what the connection's user may not see.
    #[cold]
    #[inline(never)]
    pub(in crate::server::broker) fn complete_for_user(&mut self, to: ReplyTo, body: &mut ResponseBody) {
        // There is nothing to do if the connection is closed, or has not authenticated.
        let Some(Some(session)) = self.connections.session(to) else {
            return;
        };

        let login = session.login.clone();
        // The missing topics that a Metadata request has named, but that the user may not create.
        let withheld = std::mem::take(&mut session.topics);
        for refused in std::mem::take(&mut session.refused) {
            body.add_error(refused);
        }

        let user = self.authorizer().of_user(&login.user);
        match body {
            ResponseBody::Metadata(image) | ResponseBody::TopicMetadata(image) => {
                hide_topics(image, &user);
                // A withheld topic is reported as unauthorized, and not as unknown, in two cases: the broker would have
                // created it automatically, or the user may not learn whether it exists. It has no topic id.
                let is_unauthorized = |name: &&Arc<str>| self.config.auto_create_topics || !may_see(&user, name);
                for name in withheld.iter().filter(is_unauthorized) {
                    Arc::make_mut(image).unauthorized.push((name.clone(), None));
                }
            }
            ResponseBody::OffsetFetch(response) => {
                let is_hidden = |id: PartitionId| {
                    let topic = self.image.topics.get(&id.topic);
                    topic.is_some_and(|topic| !may_see(&user, &topic.name))
                };
                let hidden = response.offsets.extract_if(.., |(id, _)| is_hidden(*id));
                response.unauthorized = hidden.map(|(id, _)| id).collect();
            }
            // `Describe` on the cluster shows all groups. Otherwise it is needed on each group.
            ResponseBody::ListGroups(groups) if !user.allows_on_cluster(AclOperation::Describe) => {
                groups.retain(|one| user.allows(AclOperation::Describe, ResourceType::Group, &one.group));
            }
            _ => {}
        }
    }
}

fn may_see(user: &Permissions, topic: &str) -> bool {
    user.allows(AclOperation::Describe, ResourceType::Topic, topic)
}

/// Leaves out the topics that a user may not describe.
fn hide_topics(image: &mut Arc<MetadataImage>, user: &Permissions) {
    let hidden = image.topics.iter().filter(|(_, topic)| !may_see(user, &topic.name));
    let hidden: Vec<_> = hidden.map(|(id, topic)| (topic.name.clone(), Some(*id))).collect();
    if !hidden.is_empty() {
        let image = Arc::make_mut(image);
        let is_shown = |id| hidden.iter().all(|(_, hidden)| *hidden != Some(id));
        image.topics.retain(|id, _| is_shown(*id));
        image.partitions.retain(|id, _| is_shown(id.topic));
        image.unauthorized = hidden;
    }
}

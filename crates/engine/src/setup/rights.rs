//! The users of a setup, and the least rights that they need.

use super::Setup;
use crate::apps::application::Role;
use crate::wire::AclOperation::{Read, Write};
use crate::wire::ResourceType::{Group, Topic, TransactionalId};
use crate::wire::{Acl, ConfigEntry, Credentials, Login, MetadataRecord};
use std::sync::Arc;

impl Setup {
    /// The user of a topic's producers: their `sasl.username`, or else `orders-producer`.
    #[must_use]
    pub fn user_of_producers(&self, topic: usize) -> String {
        match &*self.topics[topic].producer.user {
            "" => format!("{}-producer", self.topics[topic].name),
            user => user.to_owned(),
        }
    }

    /// The user of a group's application, with its retries and its results: its `sasl.username`, or else the name of
    /// the group.
    #[must_use]
    pub fn user_of_group(&self, group: usize) -> &str {
        match &*self.groups[group].consumer.user {
            "" => self.groups[group].name(),
            user => user,
        }
    }

    /// What a client of this user shows; `None` if the cluster does not ask.
    pub(crate) fn login(&self, user: &str, credentials: Credentials) -> Option<Arc<Login>> {
        self.broker.is_secured.then(|| Login::with(user, credentials))
    }

    /// The least rights of a topic's producers. Write also lets them describe the topic, and get a producer id.
    #[must_use]
    pub fn rights_of_producers(&self, topic: usize) -> Vec<Acl> {
        let (user, own) = (self.user_of_producers(topic), &self.topics[topic]);
        let mut acls = vec![Acl::allow(&user, Write, Topic, &own.name)];
        match &*own.producer.transactional_id {
            "" => {}
            id if own.producer.numbers_transactional_id => {
                acls.push(Acl::allow(&user, Write, TransactionalId, &format!("{id}-")).prefixed());
            }
            id => acls.push(Acl::allow(&user, Write, TransactionalId, id)),
        }
        acls
    }

    /// The least rights of a group's application.
    #[must_use]
    pub fn rights_of_group(&self, group: usize) -> Vec<Acl> {
        let (user, own) = (self.user_of_group(group), &self.groups[group]);
        let read = self.topics_of(group).into_iter().map(|topic| &self.topics[topic].name);
        let mut acls: Vec<Acl> = read.map(|topic| Acl::allow(user, Read, Topic, topic)).collect();
        acls.push(Acl::allow(user, Read, Group, own.name()));
        for role in own.side_roles() {
            let topic = self.topic_for(group, role);
            acls.push(Acl::allow(user, Write, Topic, &topic));
            acls.push(Acl::allow(user, Read, Topic, &topic));
            acls.push(Acl::allow(user, Read, Group, &own.name_for(role)));
            if role == Role::DeadLetter {
                let redriven_to = self.topic_for(group, own.application.redrives_to());
                acls.push(Acl::allow(user, Write, Topic, &redriven_to));
            }
        }
        for topic in own.application.written_topics() {
            acls.push(Acl::allow(user, Write, Topic, topic));
        }
        if own.application.has_transactions() {
            acls.push(Acl::allow(user, Write, TransactionalId, &format!("{}-", own.name())).prefixed());
        }
        acls
    }

    /// The least rights of all clients, each once, in the order of topics and groups.
    #[must_use]
    pub fn least_rights(&self) -> Vec<Acl> {
        let mut all: Vec<Acl> = Vec::new();
        let producers = (0..self.topics.len()).filter(|topic| self.topics[*topic].producers > 0);
        all.extend(producers.flat_map(|topic| self.rights_of_producers(topic)));
        all.extend((0..self.groups.len()).flat_map(|group| self.rights_of_group(group)));
        for (topic, group) in self.share_groups() {
            all.push(Acl::allow(&group.name, Read, Topic, &self.topics[topic].name));
            all.push(Acl::allow(&group.name, Read, Group, &group.name));
        }
        let mut acls = Vec::new();
        for acl in all {
            if !acls.contains(&acl) {
                acls.push(acl);
            }
        }
        acls
    }

    /// The users and ACLs with which a secured cluster starts: the least rights, except for `credentials=read-only`.
    pub(crate) fn first_access(&self) -> Vec<MetadataRecord> {
        if !self.broker.is_secured {
            return Vec::new();
        }
        let mut acls = self.least_rights();
        for (topic, own) in self.topics.iter().enumerate() {
            if own.producer.credentials == Credentials::ReadOnly {
                let needed = self.rights_of_producers(topic);
                acls.retain(|acl| !needed.contains(acl));
                acls.push(Acl::allow(&self.user_of_producers(topic), Read, Topic, &own.name));
            }
        }
        let mut users: Vec<&str> = Vec::new();
        let mut records = Vec::new();
        for acl in &acls {
            if !users.contains(&acl.user()) {
                users.push(acl.user());
                records.push(MetadataRecord::Config(ConfigEntry::password(
                    acl.user(),
                    Some(Login::PASSWORD),
                )));
            }
            let (acl, is_added) = (acl.clone().into(), true);
            records.push(MetadataRecord::AccessControlEntry { acl, is_added });
        }
        records
    }
}
